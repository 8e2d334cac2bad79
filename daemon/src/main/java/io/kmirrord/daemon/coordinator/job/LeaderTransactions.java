// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.job;

import io.kmirrord.bridge.wire.TransactionQuery;
import io.kmirrord.daemon.source.AdminTransactions;
import io.kmirrord.statetopic.kafka.Answers;
import io.kmirrord.statetopic.kafka.LeaderQuery;
import io.kmirrord.statetopic.kafka.Threads;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;

/**
 * Queries the leaders for which mirror partitions have a transactional producer. DescribeProducers returns every idempotent producer too,
 * so it serves only the partitions that no bridge reports. Thread-safe; does not block.
 */
public final class LeaderTransactions {
    private final Admin admin;
    private final LeaderQuery query;

    /** @param client the settings of {@code admin}, which cannot send this request to a chosen broker */
    public LeaderTransactions(Admin admin, Map<String, Object> client) {
        this.admin = admin;
        query = new LeaderQuery(client, TransactionQuery.RESOURCE);
    }

    /** See {@link AdminTransactions#partitions}. */
    CompletableFuture<Map<TopicPartition, Boolean>> find(Set<TopicPartition> partitions, Duration timeout) {
        if (partitions.isEmpty()) {
            return CompletableFuture.completedFuture(Map.of());
        }
        long endNs = System.nanoTime() + timeout.toNanos();
        Supplier<Duration> left = () -> Duration.ofNanos(Math.max(0, endNs - System.nanoTime()));
        return Answers.future(admin.describeCluster().nodes())
                .completeOnTimeout(List.of(), timeout.toNanos(), TimeUnit.NANOSECONDS)
                .thenApplyAsync(
                        brokers -> query.send(brokers, partitions, left.get()),
                        task -> Threads.start("kmirrord-transactions", task))
                .thenCompose(found -> withTheRest(found, partitions, left.get()));
    }

    private CompletableFuture<Map<TopicPartition, Boolean>> withTheRest(
            Map<TopicPartition, Boolean> found, Set<TopicPartition> partitions, Duration left) {
        Set<TopicPartition> rest = new HashSet<>(partitions);
        rest.removeAll(found.keySet());
        if (rest.isEmpty() || left.toMillis() <= 0) {
            return CompletableFuture.completedFuture(found);
        }
        return AdminTransactions.partitions(admin, rest, left).thenApply(listed -> {
            found.putAll(listed);
            return found;
        });
    }
}
