// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.reader;

import io.kmirrord.statetopic.kafka.Answers;
import io.kmirrord.statetopic.kafka.Problems;
import io.kmirrord.statetopic.kafka.Transactions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeProducersOptions;
import org.apache.kafka.clients.admin.DescribeProducersResult;
import org.apache.kafka.clients.admin.DescribeProducersResult.PartitionProducerState;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Aborts transactions that a dead daemon left open in the state topic and that their coordinator cannot abort, because too few of its
 * replicas remain. They would hide all later records of their partitions until brokers return, and so block a failover. Also aborts those
 * whose marker the partition has lost, in a crash of its only in-sync replica or in an unclean election: no coordinator writes that marker
 * again. Never blocks. Thread-safe.
 *
 * @param timeoutMs of each request
 */
record HangingTransactions(Admin admin, String topic, int timeoutMs) {
    private static final Logger LOG = LoggerFactory.getLogger(HangingTransactions.class);

    /** In these states a coordinator owes no marker. In the others it has decided the outcome, and is writing the markers. */
    private static final Set<TransactionState> NO_MARKER_DUE = Set.of(
            TransactionState.ONGOING,
            TransactionState.COMPLETE_COMMIT,
            TransactionState.COMPLETE_ABORT,
            TransactionState.EMPTY);

    /**
     * Aborts the transactions for which their coordinators owe no marker. Others may have been committed: their coordinators complete them.
     *
     * @param oldEnds end offsets by partition, seen longer ago than a transaction may take. A transaction that started at or above one is
     *     skipped: its writer may be alive, and Kafka would acknowledge its commit although it was aborted
     * @return never fails
     */
    CompletableFuture<Void> abort(Map<Integer, Long> oldEnds) {
        return open(oldEnds)
                .thenCompose(first -> withoutMarkerDue(first)
                        // Listing waits for dead brokers. Meanwhile a producer may have started its next transaction.
                        .thenCompose(ids -> ids.isEmpty()
                                ? CompletableFuture.<Void>completedFuture(null)
                                : open(oldEnds).thenCompose(second -> abort(first, second, ids))))
                .exceptionally(problem -> {
                    LOG.warn(
                            "Partitions {} of topic {} have records blocked by an open transaction that cannot be aborted: {}",
                            oldEnds.keySet(),
                            topic,
                            Problems.text(Problems.unwrap(problem)));
                    return null;
                });
    }

    /** Returns the producers with an old open transaction. A partition that does not respond waits for the next check. */
    private CompletableFuture<Map<TopicPartition, List<ProducerState>>> open(Map<Integer, Long> oldEnds) {
        List<TopicPartition> names = oldEnds.keySet().stream()
                .map(partition -> new TopicPartition(topic, partition))
                .toList();
        DescribeProducersResult answers =
                admin.describeProducers(names, new DescribeProducersOptions().timeoutMs(timeoutMs));
        Map<TopicPartition, List<ProducerState>> open = new ConcurrentHashMap<>();
        List<CompletableFuture<?>> described = new ArrayList<>();
        oldEnds.forEach((partition, end) -> {
            TopicPartition name = new TopicPartition(topic, partition);
            described.add(Answers.future(answers.partitionResult(name))
                    .handle((state, problem) -> state == null ? null : open.put(name, openBelow(end, state))));
        });
        return CompletableFuture.allOf(described.toArray(CompletableFuture[]::new))
                .thenApply(all -> open);
    }

    private static List<ProducerState> openBelow(long end, PartitionProducerState state) {
        return state.activeProducers().stream()
                .filter(producer -> producer.currentTransactionStartOffset().orElse(end) < end)
                .toList();
    }

    /** Returns the producers for which no marker is due, according to the coordinators that respond. */
    private CompletableFuture<Set<Long>> withoutMarkerDue(Map<TopicPartition, List<ProducerState>> open) {
        Set<Long> ids = open.values().stream()
                .flatMap(List::stream)
                .map(ProducerState::producerId)
                .collect(Collectors.toSet());
        if (ids.isEmpty()) {
            return CompletableFuture.completedFuture(Set.of());
        }
        ListTransactionsOptions options = new ListTransactionsOptions()
                .filterProducerIds(ids)
                .filterStates(NO_MARKER_DUE)
                .timeoutMs(timeoutMs);
        Set<Long> found = new HashSet<>();
        return Answers.future(admin.listTransactions(options).byBrokerId())
                .thenCompose(answers -> allOf(answers.values()))
                .thenApply(listings -> {
                    listings.forEach(listing -> found.add(listing.producerId()));
                    return found;
                });
    }

    /** Dead brokers do not respond, and coordinate nothing. */
    private static CompletableFuture<List<TransactionListing>> allOf(
            Collection<KafkaFuture<Collection<TransactionListing>>> answers) {
        CompletableFuture<List<TransactionListing>> all = CompletableFuture.completedFuture(List.of());
        for (KafkaFuture<Collection<TransactionListing>> answer : answers) {
            CompletableFuture<Collection<TransactionListing>> some =
                    Answers.future(answer).exceptionally(problem -> List.of());
            all = all.thenCombine(
                    some,
                    (one, other) -> Stream.concat(one.stream(), other.stream()).toList());
        }
        return all;
    }

    /** Skips a producer that wrote between the two lookups: after a lost marker, its new records extend the old transaction. */
    private CompletableFuture<Void> abort(
            Map<TopicPartition, List<ProducerState>> first,
            Map<TopicPartition, List<ProducerState>> second,
            Set<Long> ids) {
        List<CompletableFuture<Void>> aborts = new ArrayList<>();
        second.forEach((partition, producers) -> producers.stream()
                .filter(producer -> ids.contains(producer.producerId()))
                .filter(first.getOrDefault(partition, List.of())::contains)
                .forEach(producer -> aborts.add(Answers.future(Transactions.abort(admin, partition, producer)))));
        if (!aborts.isEmpty()) {
            LOG.warn("Aborting transactions of producers {} in topic {}: they have exceeded their timeout", ids, topic);
        }
        return CompletableFuture.allOf(aborts.toArray(CompletableFuture[]::new));
    }
}
