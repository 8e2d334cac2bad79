// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.reader;

import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.statetopic.kafka.Problems;
import io.kmirrord.statetopic.kafka.Transactions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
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
 * again. Thread-safe; blocks.
 */
record HangingTransactions(Cluster cluster, String topic) {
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
     * @return whether any was aborted; a failure is logged
     */
    boolean abort(Map<Integer, Long> oldEnds) {
        try {
            Map<TopicPartition, List<ProducerState>> first = open(oldEnds);
            Set<Long> ids = withoutMarkerDue(first);
            // Listing waits for dead brokers. Meanwhile a producer may have started its next transaction.
            return !ids.isEmpty() && abort(first, open(oldEnds), ids);
        } catch (RuntimeException e) {
            LOG.warn(
                    "Partitions {} of topic {} have records blocked by an open transaction that cannot be aborted: {}",
                    oldEnds.keySet(),
                    topic,
                    Problems.text(Objects.requireNonNullElse(e.getCause(), e)));
            return false;
        }
    }

    /** Returns the producers with an old open transaction. A partition that does not respond waits for the next check. */
    private Map<TopicPartition, List<ProducerState>> open(Map<Integer, Long> oldEnds) {
        Map<TopicPartition, List<ProducerState>> open = new HashMap<>(cluster.producers(oldEnds.keySet().stream()
                        .map(partition -> new TopicPartition(topic, partition))
                        .toList())
                .found());
        open.replaceAll(
                (partition, producers) -> openBelow(oldEnds.getOrDefault(partition.partition(), 0L), producers));
        return open;
    }

    private static List<ProducerState> openBelow(long end, List<ProducerState> producers) {
        return producers.stream()
                .filter(producer -> producer.currentTransactionStartOffset().orElse(end) < end)
                .toList();
    }

    /** Returns the producers for which no marker is due. Dead brokers do not respond, and coordinate nothing. */
    private Set<Long> withoutMarkerDue(Map<TopicPartition, List<ProducerState>> open) {
        Set<Long> ids = open.values().stream()
                .flatMap(List::stream)
                .map(ProducerState::producerId)
                .collect(Collectors.toSet());
        if (ids.isEmpty()) {
            return Set.of();
        }
        return cluster
                .transactions(
                        new ListTransactionsOptions().filterProducerIds(ids).filterStates(NO_MARKER_DUE))
                .found()
                .values()
                .stream()
                .flatMap(Collection::stream)
                .map(TransactionListing::producerId)
                .collect(Collectors.toSet());
    }

    /** Skips a producer that wrote between the two lookups: after a lost marker, its new records extend the old transaction. */
    private boolean abort(
            Map<TopicPartition, List<ProducerState>> first,
            Map<TopicPartition, List<ProducerState>> second,
            Set<Long> ids) {
        List<KafkaFuture<Void>> aborts = new ArrayList<>();
        second.forEach((partition, producers) -> producers.stream()
                .filter(producer -> ids.contains(producer.producerId()))
                .filter(first.getOrDefault(partition, List.of())::contains)
                .forEach(producer -> aborts.add(Transactions.abort(cluster.admin(), partition, producer))));
        if (!aborts.isEmpty()) {
            LOG.warn("Aborting transactions of producers {} in topic {}: they have exceeded their timeout", ids, topic);
        }
        aborts.forEach(abort -> cluster.await("aborting a transaction", abort));
        return !aborts.isEmpty();
    }
}
