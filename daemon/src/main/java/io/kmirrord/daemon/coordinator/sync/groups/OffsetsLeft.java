// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.daemon.coordinator.sync.MirrorState;
import io.kmirrord.daemon.coordinator.sync.PresentStates;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.SyncedGroup;
import io.kmirrord.statemachine.StopOffsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds offsets of synced groups that the source no longer has and the destination still has. It needs no round of the
 * sync, so it also works after a stop. Blocks.
 *
 * @param list the source's groups
 * @param read their offsets
 */
public record OffsetsLeft(
        GroupType type, ClusterGroups source, ClusterGroups destination, GroupList list, GroupOffsets read) {

    /**
     * A group's offsets in one topic.
     *
     * @param synced they are the sync's to remove; otherwise a consumer may have committed them, or the source lost them
     */
    public record Left(String group, String topic, boolean synced) {}

    /**
     * Returns the offsets in some partitions, by topic and group. Groups that cannot be read are left out.
     *
     * @throws io.kmirrord.daemon.threads.NoAnswerException if a cluster or the state topic does not respond
     */
    public List<Left> find(MirrorState state, GroupScope scope, Set<TopicPartition> partitions) {
        Map<String, Set<TopicPartition>> byTopic =
                partitions.stream().collect(Collectors.groupingBy(TopicPartition::topic, Collectors.toSet()));
        Map<String, List<SyncedGroup>> recorded = state.readOwn(view -> recorded(view, state.mirror()));
        recorded.replaceAll((topic, entries) -> entries.stream()
                .filter(one -> scope.means(one.group())
                        && !missing(read, one, byTopic.getOrDefault(topic, Set.of()))
                                .isEmpty())
                .toList());
        Set<String> groups = recorded.values().stream()
                .flatMap(List::stream)
                .map(SyncedGroup::group)
                .collect(Collectors.toSet());
        if (groups.isEmpty()) {
            return List.of();
        }
        // In this order, an offset that the sync has just replicated is also seen on the source.
        GroupOffsets present = destination.offsets(groups);
        GroupOffsets committed = source.offsets(groups);
        Map<TopicPartition, StopOffsets> stops = state.readOwn(view -> PresentStates.stopOffsets(view, state.mirror()));
        List<Left> left = new ArrayList<>();
        recorded.forEach((topic, entries) -> entries.forEach(one -> {
            Map<TopicPartition, CommittedOffset> ours =
                    new HashMap<>(present.offsets().getOrDefault(one.group(), Map.of()));
            ours.keySet().removeIf(partition -> !partition.topic().equals(topic));
            if (!missing(committed, one, ours.keySet()).isEmpty()) {
                boolean synced = one.vanishedMs() == 0
                        && (one.digest().equals(TrackedOffsets.digest(ours))
                                || (!one.digest().isEmpty() && isMoved(ours, stops)));
                left.add(new Left(one.group(), topic, synced));
            }
        }));
        return Collections.unmodifiableList(left);
    }

    /**
     * Returns whether a stop can explain why offsets differ from those that the sync wrote. The digest cannot be checked without the
     * leader epochs that the stop dropped, so a consumer's commit in another partition is reported as left behind too.
     */
    private static boolean isMoved(
            Map<TopicPartition, CommittedOffset> offsets, Map<TopicPartition, StopOffsets> stops) {
        return offsets.entrySet().stream()
                .anyMatch(one -> one.getValue().leaderEpoch() < 0
                        && one.getValue().offset()
                                == stops.getOrDefault(one.getKey(), StopOffsets.NONE)
                                        .firstWritable());
    }

    private Set<TopicPartition> missing(GroupOffsets offsets, SyncedGroup one, Set<TopicPartition> partitions) {
        return DeletedOffsets.missing(type, list, offsets, one.group(), partitions);
    }

    private Map<String, List<SyncedGroup>> recorded(StateView view, String mirror) {
        Map<String, List<SyncedGroup>> recorded = new TreeMap<>();
        type.recorded(view, mirror)
                .forEach((key, sync) -> view.desiredTopic(mirror, key.topic())
                        .filter(desired -> desired.generation() == key.generation())
                        .ifPresent(desired -> recorded.put(key.topic(), sync.groups())));
        return recorded;
    }
}
