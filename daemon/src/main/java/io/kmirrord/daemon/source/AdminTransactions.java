// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source;

import io.kmirrord.statetopic.kafka.Answers;
import io.kmirrord.statetopic.kafka.Problems;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeProducersOptions;
import org.apache.kafka.clients.admin.DescribeProducersResult;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;

/** Requests the transactional producers of a cluster. Does not block. */
public final class AdminTransactions {
    private AdminTransactions() {}

    static CompletableFuture<Set<Long>> producers(Admin admin, Set<TopicPartition> partitions, Duration timeout) {
        Set<Long> found = ConcurrentHashMap.newKeySet();
        return ProducerChunks.forEach(
                        partitions,
                        timeout,
                        (chunk, options) -> Answers.future(
                                        admin.describeProducers(chunk, options).all())
                                .thenApply(states -> {
                                    List<ProducerState> all = states.values().stream()
                                            .flatMap(state -> state.activeProducers().stream())
                                            .toList();
                                    all.stream()
                                            .filter(AdminTransactions::isTransactional)
                                            .forEach(producer -> found.add(producer.producerId()));
                                    return all.size();
                                }))
                .thenApply(done -> found);
    }

    /** Returns, for each partition that responds in time, whether it has one. Fails only for a missing permission. */
    public static CompletableFuture<Map<TopicPartition, Boolean>> partitions(
            Admin admin, Set<TopicPartition> partitions, Duration timeout) {
        DescribeProducersResult result =
                admin.describeProducers(partitions, new DescribeProducersOptions().timeoutMs((int) timeout.toMillis()));
        Map<TopicPartition, Boolean> found = new ConcurrentHashMap<>();
        List<CompletableFuture<?>> responses = new ArrayList<>();
        for (TopicPartition partition : partitions) {
            responses.add(Answers.future(result.partitionResult(partition)).handle((state, problem) -> {
                if (problem == null) {
                    found.put(partition, state.activeProducers().stream().anyMatch(AdminTransactions::isTransactional));
                } else if (Problems.unwrap(problem) instanceof AuthorizationException denied) {
                    throw denied;
                }
                return partition;
            }));
        }
        return CompletableFuture.allOf(responses.toArray(new CompletableFuture<?>[0]))
                .thenApply(done -> found);
    }

    /** Only a transaction marker sets the coordinator epoch, so a producer in its first transaction has none. */
    private static boolean isTransactional(ProducerState producer) {
        return producer.coordinatorEpoch().isPresent()
                || producer.currentTransactionStartOffset().isPresent();
    }

    static CompletableFuture<Map<Long, String>> ids(Admin admin, Set<Long> producers, Duration timeout) {
        ListTransactionsOptions options =
                new ListTransactionsOptions().filterProducerIds(producers).timeoutMs((int) timeout.toMillis());
        // Two brokers can list an id while its coordinator moves.
        return Answers.future(admin.listTransactions(options).all())
                .thenApply(listings -> listings.stream()
                        .collect(Collectors.toMap(
                                TransactionListing::producerId,
                                TransactionListing::transactionalId,
                                (one, same) -> one)));
    }
}
