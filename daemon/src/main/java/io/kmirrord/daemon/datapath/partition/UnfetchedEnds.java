// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.daemon.datapath.replication.Blockers;
import io.kmirrord.daemon.datapath.replication.SourceStatus;
import io.kmirrord.daemon.source.SourceLeader;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.protocol.ListedOffset;
import io.kmirrord.protocol.OffsetSpec;
import io.kmirrord.statemachine.PartitionState;
import io.kmirrord.statemachine.Touch;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * Reads the source's end offsets of one mirror's partitions that are paused, failed or in a drill. No fetch reports them, and the loss of a
 * failover is counted from them once the source is lost. Confined to the shard's queue.
 */
final class UnfetchedEnds {
    private final EventQueue queue;
    private final MirrorRuntime mirror;

    /** The source brokers with a request in flight. Each has its own, so that a dead one delays only its partitions. */
    private final Set<Integer> inFlight = new HashSet<>();

    UnfetchedEnds(EventQueue queue, MirrorRuntime mirror) {
        this.queue = queue;
        this.mirror = mirror;
    }

    /** Returns whether a partition has replicated, does not now, and is still to be failed over. */
    static boolean concerns(PartitionActor actor, Set<String> drilled) {
        return switch (actor.state().name()) {
            case PAUSED, FAILED -> hasReplicated(actor);
            case STOPPED ->
                hasReplicated(actor) && drilled.contains(actor.partition().topic());
            default -> false;
        };
    }

    private static boolean hasReplicated(PartitionActor actor) {
        return actor.state() instanceof PartitionState.Led led
                && led.core().memory().touch() == Touch.MIRRORED;
    }

    /** Sends the requests. A response counts only for the actors that are still {@code wanted}. */
    void poll(List<PartitionActor> actors, Predicate<PartitionActor> wanted) {
        actors.stream().collect(Collectors.groupingBy(this::leader)).forEach((leader, led) -> {
            if (leader >= 0 && inFlight.add(leader)) {
                request(leader, led, wanted);
            }
        });
    }

    private void request(int leader, List<PartitionActor> actors, Predicate<PartitionActor> wanted) {
        Map<TopicPartition, OffsetSpec> latest = new HashMap<>();
        actors.forEach(actor -> latest.put(SourceEffects.name(actor.partition()), OffsetSpec.latest()));
        queue.then(mirror.source().client().listOffsets(latest), (ends, problem) -> {
            inFlight.remove(leader);
            // After a failure, the last offsets stay with their time, and the source's watcher reports the cause.
            for (PartitionActor actor : actors) {
                ListedOffset end = ends == null ? null : ends.get(SourceEffects.name(actor.partition()));
                if (end != null && end.error() == Errors.NONE && wanted.test(actor) && leader(actor) >= 0) {
                    actor.observed(end.offset());
                }
            }
        });
    }

    /** Returns -1 without a leader, and for a topic that is not allowed or not the replicated one. */
    private int leader(PartitionActor actor) {
        MirrorPartition partition = actor.partition();
        String cluster = actor.state() instanceof PartitionState.Led led
                ? led.core().memory().sourceClusterId()
                : null;
        SourceStatus status = Blockers.status(partition.bridgeId(), partition.topic(), cluster, mirror.view());
        SourceLeader leader = status.source();
        return leader == null || status.blocker() != null || mirror.source().blocked(partition.topic()) != null
                ? -1
                : leader.brokerId();
    }
}
