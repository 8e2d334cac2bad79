// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.daemon.datapath.replication.LimitedTopics;
import io.kmirrord.daemon.source.ChunkedDescribe;
import io.kmirrord.model.settings.StreamsTopics;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.DesiredState;
import io.kmirrord.statemachine.FencePhase;
import io.kmirrord.statemachine.FenceSeen;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.Settings;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Looks up the state of partitions that the local broker has started to lead. Thread-safe. */
final class LeadershipLookup {
    private final EngineParts parts;
    private final CompactedTopics compacted;

    LeadershipLookup(EngineParts parts, CompactedTopics compacted) {
        this.parts = parts;
        this.compacted = compacted;
    }

    /**
     * Result for a partition.
     *
     * @param desired null if there is no desired state any more
     * @param ownedByAnother the fence belongs to another mirror that is not older
     */
    record Found(
            @Nullable DesiredState desired,
            @Nullable Recorded recorded,
            @Nullable FenceSeen fence,
            boolean ownedByAnother) {}

    /**
     * Requests the fences from the bridge, and then reads the state topic to its end. The order matters: the fence takes precedence, and
     * the records that led to a fence were written before it.
     */
    CompletableFuture<Map<MirrorPartition, Found>> find(Set<MirrorPartition> partitions) {
        List<TopicIdPartition> ids =
                partitions.stream().map(MirrorPartition::bridgeId).distinct().toList();
        Set<Integer> where = new HashSet<>();
        partitions.forEach(partition -> where.addAll(StatePartitions.withMirror(partition.id())));
        return ChunkedDescribe.withoutEpochs(parts.bridge(), ids)
                .thenCompose(
                        description -> parts.topic().readToEnd(where, view -> join(partitions, view, description)));
    }

    private Map<MirrorPartition, Found> join(
            Set<MirrorPartition> partitions, StateView view, Response.Description description) {
        compacted.described(description);
        Map<MirrorPartition, Found> found = new HashMap<>();
        for (MirrorPartition partition : partitions) {
            DesiredState desired =
                    view.desired(partition.id().mirror(), partition.topic()).orElse(null);
            Fence fence = description.fences().get(partition.id().topicId());
            Recorded recorded = view.partition(partition.id()).orElse(null);
            if (fence == null || fence.mirror().equals(partition.id().mirror())) {
                FenceSeen seen =
                        fence == null ? null : seen(fence, partition.id().partition());
                found.put(partition, new Found(desired, recorded, seen, false));
            } else {
                boolean newer = desired == null || fence.generation() >= desired.generation();
                found.put(partition, new Found(desired, recorded, null, newer));
            }
        }
        return found;
    }

    private static FenceSeen seen(Fence fence, int index) {
        return new FenceSeen(
                fence.generation(), FencePhase.valueOf(fence.phaseOf(index).name()), fence.stopEpoch());
    }

    /** Returns the state machine's settings for a topic. */
    Settings settings(MirrorInfo info, String topic) {
        Settings settings = info.settings(compacted.isCompacted(topic));
        if (info.limited().contains(topic)) {
            settings = settings.retryingWithin(LimitedTopics.RETRY_MS);
        }
        if (StreamsTopics.isPurged(topic)) {
            return settings.followingDeletions();
        }
        return info.ownRetention().contains(topic) ? settings.withOwnRetention() : settings;
    }
}
