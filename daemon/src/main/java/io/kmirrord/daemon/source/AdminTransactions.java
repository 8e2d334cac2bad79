// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source;

import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.statetopic.cluster.Results;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;

/** Requests the transactional producers of a cluster. Blocks. */
public final class AdminTransactions {
    private AdminTransactions() {}

    /**
     * The transactional producers of some partitions.
     *
     * @param failures one for each partition whose producers are missing from {@code ids}
     */
    public record Producers(Set<Long> ids, List<Throwable> failures) {}

    /** Waits for half of the time that is left, so that a partition without a leader leaves time for the others. */
    static Producers producers(Cluster cluster, Set<TopicPartition> partitions, Duration timeout) {
        Producers found = new Producers(new HashSet<>(), new ArrayList<>());
        ProducerChunks.forEach(partitions, timeout, (chunk, left) -> {
            Results<TopicPartition, List<ProducerState>> read =
                    cluster.within(half(left)).producers(chunk);
            List<ProducerState> listed =
                    read.found().values().stream().flatMap(List::stream).toList();
            listed.stream()
                    .filter(AdminTransactions::isTransactional)
                    .forEach(producer -> found.ids().add(producer.producerId()));
            found.failures().addAll(read.failed().values());
            return listed.size();
        });
        return found;
    }

    private static Duration half(Duration time) {
        return time.plusMillis(1).dividedBy(2);
    }

    /** Returns, for each partition that responds in time, whether it has one. Fails only for a missing permission. */
    public static Map<TopicPartition, Boolean> partitions(Cluster cluster, Set<TopicPartition> partitions) {
        return cluster.require(
                        "describing producers", cluster.producers(partitions), AuthorizationException.class::isInstance)
                .map(producers -> producers.stream().anyMatch(AdminTransactions::isTransactional));
    }

    /** Only a transaction marker sets the coordinator epoch, so a producer in its first transaction has none. */
    private static boolean isTransactional(ProducerState producer) {
        return producer.coordinatorEpoch().isPresent()
                || producer.currentTransactionStartOffset().isPresent();
    }

    /** Leaves out the ids of brokers that do not respond within half of the timeout, unless none responds. */
    static Map<Long, String> ids(Cluster cluster, Set<Long> producers, Duration timeout) {
        Results<Integer, Collection<TransactionListing>> listed =
                cluster.within(half(timeout)).transactions(new ListTransactionsOptions().filterProducerIds(producers));
        // Two brokers can list an id while its coordinator moves.
        Map<Long, String> ids = new HashMap<>();
        cluster.require("listing transactions", listed, _ -> listed.found().isEmpty())
                .found()
                .values()
                .forEach(listings -> listings.forEach(one -> ids.put(one.producerId(), one.transactionalId())));
        return ids;
    }
}
