// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.job;

import io.kmirrord.statetopic.kafka.Answers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterPartitionReassignmentsOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ElectionNotNeededException;

/** Changes the preferred leaders of partitions, and lets a reassignment in progress continue. Thread-safe; does not block. */
record Reordering(Admin admin) {
    /** Implements {@link DestinationAccess#prefer}. */
    CompletableFuture<Void> prefer(Map<TopicPartition, List<Integer>> orders) {
        return reassignments(orders.keySet()).thenCompose(running -> {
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
            CompletableFuture<Void> moved = order(moving, true);
            return CompletableFuture.allOf(
                    order(idle, false),
                    moved,
                    moved.handle((done, problem) -> true).thenCompose(ended -> cancelReadditions(running)));
        });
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
    private CompletableFuture<Void> cancelReadditions(Map<TopicPartition, PartitionReassignment> before) {
        return reassignments(before.keySet()).thenCompose(after -> {
            Map<TopicPartition, Optional<NewPartitionReassignment>> cancelled = new HashMap<>();
            before.forEach((partition, earlier) -> {
                PartitionReassignment later = after.get(partition);
                if (later != null
                        && later.removingReplicas().isEmpty()
                        && later.addingReplicas().equals(earlier.removingReplicas())) {
                    cancelled.put(partition, Optional.empty());
                }
            });
            return Answers.future(admin.alterPartitionReassignments(cancelled).all());
        });
    }

    private CompletableFuture<Map<TopicPartition, PartitionReassignment>> reassignments(
            Set<TopicPartition> partitions) {
        return partitions.isEmpty()
                ? CompletableFuture.completedFuture(Map.of())
                : Answers.future(admin.listPartitionReassignments(partitions).reassignments());
    }

    /** A rejected reordering, for example of a topic that was just deleted, does not prevent the elections of other partitions. */
    private CompletableFuture<Void> order(Map<TopicPartition, List<Integer>> replicas, boolean reassigning) {
        Map<TopicPartition, Optional<NewPartitionReassignment>> orders = new HashMap<>();
        replicas.forEach((partition, order) -> orders.put(partition, Optional.of(new NewPartitionReassignment(order))));
        Set<TopicPartition> ordered = ConcurrentHashMap.newKeySet();
        List<CompletableFuture<?>> answers = new ArrayList<>();
        admin.alterPartitionReassignments(
                        orders, new AlterPartitionReassignmentsOptions().allowReplicationFactorChange(reassigning))
                .values()
                .forEach((partition, answer) ->
                        answers.add(Answers.future(answer).thenRun(() -> ordered.add(partition))));
        CompletableFuture<Void> all = CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new));
        return all.handle((done, problem) -> Set.copyOf(ordered))
                .thenCompose(some -> some.isEmpty() ? all : elect(some).thenCompose(elected -> all));
    }

    private CompletableFuture<Void> elect(Set<TopicPartition> partitions) {
        return Answers.future(
                        admin.electLeaders(ElectionType.PREFERRED, partitions).partitions())
                .thenAccept(outcomes -> outcomes.forEach((partition, problem) -> {
                    if (problem.isPresent() && !(problem.get() instanceof ElectionNotNeededException)) {
                        throw new CompletionException(problem.get());
                    }
                }));
    }
}
