// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source;

import io.kmirrord.statetopic.kafka.Answers;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeProducersOptions;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.common.TopicPartition;

/** The requests behind {@link SourceAdmin#transactionalProducers} and {@link SourceAdmin#transactionalIds}. Does not block. */
final class AdminTransactions {
    private AdminTransactions() {}

    static CompletableFuture<Set<Long>> producers(Admin admin, Set<TopicPartition> partitions, Duration timeout) {
        DescribeProducersOptions options = new DescribeProducersOptions().timeoutMs((int) timeout.toMillis());
        return Answers.future(admin.describeProducers(partitions, options).all())
                .thenApply(states -> states.values().stream()
                        .flatMap(state -> state.activeProducers().stream())
                        .filter(AdminTransactions::isTransactional)
                        .map(ProducerState::producerId)
                        .collect(Collectors.toSet()));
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
