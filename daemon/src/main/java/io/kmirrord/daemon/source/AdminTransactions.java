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
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeProducersOptions;
import org.apache.kafka.clients.admin.DescribeProducersResult;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;

/** Requests the transactional producers of a cluster. Does not block. */
public final class AdminTransactions {
    private AdminTransactions() {}

    /**
     * The transactional producers of some partitions.
     *
     * @param failures one for each partition whose producers are missing from {@code ids}
     */
    public record Producers(Set<Long> ids, List<Throwable> failures) {}

    /** Waits for half of the time that is left, so that a partition without a leader leaves time for the others. */
    static CompletableFuture<Producers> producers(Admin admin, Set<TopicPartition> partitions, Duration timeout) {
        Set<Long> found = ConcurrentHashMap.newKeySet();
        Map<TopicPartition, Throwable> failed = new ConcurrentHashMap<>();
        return ProducerChunks.forEach(partitions, timeout, (chunk, options) -> {
                    DescribeProducersResult result =
                            admin.describeProducers(chunk, options.timeoutMs((options.timeoutMs() + 1) / 2));
                    AtomicInteger listed = new AtomicInteger();
                    return CompletableFuture.allOf(chunk.stream()
                                    .map(partition -> Answers.future(result.partitionResult(partition))
                                            .thenAccept(state -> {
                                                listed.addAndGet(
                                                        state.activeProducers().size());
                                                state.activeProducers().stream()
                                                        .filter(AdminTransactions::isTransactional)
                                                        .forEach(producer -> found.add(producer.producerId()));
                                            })
                                            .exceptionally(problem -> {
                                                failed.put(partition, Problems.unwrap(problem));
                                                return null;
                                            }))
                                    .toArray(CompletableFuture<?>[]::new))
                            .thenApply(_ -> listed.get());
                })
                .thenApply(_ -> new Producers(found, List.copyOf(failed.values())));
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

    /** Leaves out the ids of brokers that do not respond within half of the timeout, unless none responds. */
    static CompletableFuture<Map<Long, String>> ids(Admin admin, Set<Long> producers, Duration timeout) {
        ListTransactionsOptions options = new ListTransactionsOptions()
                .filterProducerIds(producers)
                .timeoutMs((int) (timeout.toMillis() + 1) / 2);
        // Two brokers can list an id while its coordinator moves.
        Map<Long, String> ids = new ConcurrentHashMap<>();
        return Answers.future(admin.listTransactions(options).byBrokerId()).thenCompose(brokers -> {
            List<CompletableFuture<Void>> responses = brokers.values().stream()
                    .map(response -> Answers.future(response)
                            .thenAccept(listings ->
                                    listings.forEach(one -> ids.put(one.producerId(), one.transactionalId()))))
                    .toList();
            return CompletableFuture.allOf(responses.toArray(CompletableFuture<?>[]::new))
                    .handle((_, problem) -> {
                        if (problem != null
                                && responses.stream().allMatch(CompletableFuture::isCompletedExceptionally)) {
                            throw new CompletionException(Problems.unwrap(problem));
                        }
                        return ids;
                    });
        });
    }
}
