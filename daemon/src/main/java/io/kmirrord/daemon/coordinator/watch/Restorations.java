// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.ReplicaOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Decides when a recorded replica order is restored, and when it is forgotten. Confined to one thread; time is an argument. */
final class Restorations {
    /** Outlasts stale metadata, a move in flight, and the 15 s for which a daemon that crashed again still counts as alive. */
    private static final long STABLE_NS = Duration.ofSeconds(30).toNanos();

    private static final int MAX_ELECTIONS = 100;

    private Map<Observed, Long> sinceNs = Map.of();

    private enum Action {
        WAIT,
        RESTORE,
        FORGET
    }

    private record Observed(RecordKey.ReplicaOrder key, ReplicaOrder order, Action action) {}

    /** The orders to request, and the records to remove. */
    record Due(Map<TopicPartition, List<Integer>> restore, List<RecordKey> forget) {}

    /** Returns the actions that every call of the last 30 s has found. One that has no effect is returned again after that time. */
    Due next(
            Map<RecordKey.ReplicaOrder, ReplicaOrder> recorded,
            DestinationAccess.Described cluster,
            IntPredicate live,
            long nowNs) {
        Due due = new Due(new HashMap<>(), new ArrayList<>());
        Map<Observed, Long> pending = new HashMap<>();
        recorded.forEach((key, stored) -> {
            DestinationAccess.Partition partition = find(key, cluster.topics().get(stored.topic()));
            ReplicaOrder order = partition == null ? stored : stored.within(partition.replicas());
            Observed observed = new Observed(key, order, action(key, order, cluster, live));
            long firstNs = sinceNs.getOrDefault(observed, nowNs);
            Action action = nowNs - firstNs < STABLE_NS ? Action.WAIT : observed.action();
            if (action == Action.FORGET) {
                due.forget().add(key);
            } else if (action == Action.RESTORE && due.restore().size() < MAX_ELECTIONS) {
                due.restore().put(new TopicPartition(order.topic(), key.partition()), order.original());
            } else {
                pending.put(observed, firstNs);
            }
        });
        sinceNs = pending;
        return due;
    }

    /** Restarts all delays, after a time without observations. */
    void reset() {
        sinceNs = Map.of();
    }

    private static Action action(
            RecordKey.ReplicaOrder key, ReplicaOrder order, DestinationAccess.Described cluster, IntPredicate live) {
        if (cluster.unreadable().containsKey(order.topic())) {
            return Action.WAIT;
        }
        DestinationAccess.Partition partition = find(key, cluster.topics().get(order.topic()));
        if (partition == null || !order.explains(partition.replicas())) {
            return Action.FORGET;
        }
        int preferred = order.original().get(0);
        if (!live.test(preferred) || !partition.inSync().contains(preferred)) {
            return Action.WAIT;
        }
        return partition.replicas().equals(order.original()) && partition.leader() == preferred
                ? Action.FORGET
                : Action.RESTORE;
    }

    /** Returns the partition of a record, or null if its topic was deleted or recreated. Pure. */
    static DestinationAccess.@Nullable Partition find(
            RecordKey.ReplicaOrder key, DestinationAccess.@Nullable Topic topic) {
        return topic != null
                        && topic.id().equals(key.topicId())
                        && key.partition() < topic.partitions().size()
                ? topic.partitions().get(key.partition())
                : null;
    }
}
