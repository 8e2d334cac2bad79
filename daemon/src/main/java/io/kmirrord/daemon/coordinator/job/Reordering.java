// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.job;

import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.statetopic.cluster.Results;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.AlterPartitionReassignmentsOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ElectionNotNeededException;

/** Changes the preferred leaders of partitions, and lets a reassignment in progress continue. Thread-safe; blocks. */
record Reordering(Cluster cluster) {
    /** Implements {@link DestinationAccess#prefer}. */
    void prefer(Map<TopicPartition, List<Integer>> orders) {
        Map<TopicPartition, PartitionReassignment> running = reassignments(orders.keySet());
        Map<TopicPartition, List<Integer>> idle = new HashMap<>();
        Map<TopicPartition, List<Integer>> moving = new HashMap<>();
        orders.forEach((partition, order) -> {
            PartitionReassignment reassignment = running.get(partition);
            if (reassignment == null) {
                idle.put(partition, order);
            } else {
                target(order, reassignment).ifPresent(target -> moving.put(partition, target));
            }
        });
        Future<?> reordered = Calls.start(() -> order(idle, false));
        try {
            order(moving, true);
        } finally {
            cancelReadditions(running);
        }
        Calls.await(() -> reordered);
    }

    /**
     * Returns the request that reorders the replicas of a partition under reassignment; empty if the order has other replicas. Kafka keeps
     * its lists of adding and removing replicas unless a request implies new ones, and puts the replicas that a request omits last. Pure.
     */
    static Optional<List<Integer>> target(List<Integer> order, PartitionReassignment running) {
        if (!Set.copyOf(order).equals(Set.copyOf(running.replicas()))) {
            return Optional.empty();
        }
        int kept = order.size() - running.removingReplicas().size();
        // The shorter request is also correct if the reassignment completes first.
        return Optional.of(
                order.subList(kept, order.size()).equals(running.removingReplicas()) ? order.subList(0, kept) : order);
    }

    /** Kafka has no conditional reassignment: if one completed just before our request, the request adds the removed replicas again. */
    private void cancelReadditions(Map<TopicPartition, PartitionReassignment> before) {
        Map<TopicPartition, PartitionReassignment> after = reassignments(before.keySet());
        Map<TopicPartition, Optional<NewPartitionReassignment>> cancelled = new HashMap<>();
        before.forEach((partition, earlier) -> {
            PartitionReassignment later = after.get(partition);
            if (later != null
                    && later.removingReplicas().isEmpty()
                    && later.addingReplicas().equals(earlier.removingReplicas())) {
                cancelled.put(partition, Optional.empty());
            }
        });
        cluster.call(
                "cancelling reassignments",
                admin -> admin.alterPartitionReassignments(cancelled).all());
    }

    private Map<TopicPartition, PartitionReassignment> reassignments(Set<TopicPartition> partitions) {
        return partitions.isEmpty()
                ? Map.of()
                : cluster.call(
                        "listing reassignments",
                        admin -> admin.listPartitionReassignments(partitions).reassignments());
    }

    /** A rejected reordering, for example of a topic that was just deleted, does not prevent the elections of other partitions. */
    private Results<TopicPartition, Void> order(Map<TopicPartition, List<Integer>> replicas, boolean reassigning) {
        Map<TopicPartition, Optional<NewPartitionReassignment>> orders = new HashMap<>();
        replicas.forEach((partition, order) -> orders.put(partition, Optional.of(new NewPartitionReassignment(order))));
        String what = "reordering replicas";
        AlterPartitionReassignmentsOptions options =
                new AlterPartitionReassignmentsOptions().allowReplicationFactorChange(reassigning);
        Results<TopicPartition, Void> ordered = cluster.each(
                what,
                cluster.admin().alterPartitionReassignments(orders, options).values());
        if (!ordered.found().isEmpty()) {
            elect(ordered.found().keySet());
        }
        return cluster.require(what, ordered, _ -> true);
    }

    private void elect(Set<TopicPartition> partitions) {
        String what = "electing leaders";
        for (Optional<Throwable> problem : cluster.call(
                        what,
                        admin -> admin.electLeaders(ElectionType.PREFERRED, partitions)
                                .partitions())
                .values()) {
            if (problem.isPresent() && !(problem.get() instanceof ElectionNotNeededException)) {
                throw Calls.failure(what, problem.get());
            }
        }
    }
}
