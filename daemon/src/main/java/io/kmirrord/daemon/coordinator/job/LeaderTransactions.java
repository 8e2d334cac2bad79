// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.job;

import io.kmirrord.bridge.wire.MarkerQuery;
import io.kmirrord.bridge.wire.TransactionQuery;
import io.kmirrord.daemon.source.AdminTransactions;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.statetopic.kafka.Deadline;
import io.kmirrord.statetopic.kafka.LeaderQuery;
import io.kmirrord.statetopic.kafka.Problems;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/**
 * Queries the leaders for the transactions in mirror partitions. DescribeProducers returns every idempotent producer too, so it
 * serves only the partitions that no bridge reports. Thread-safe; blocks.
 *
 * @param client the settings of {@code cluster}, which cannot send this request to a chosen broker
 */
record LeaderTransactions(Cluster cluster, Map<String, Object> client) {
    private static final Duration MARKERS_TIMEOUT = Duration.ofSeconds(3);

    /** See {@link DestinationAccess#onlyMarkers}. */
    Map<TopicPartition, Boolean> onlyMarkers(Map<TopicPartition, MarkerQuery.Range> ranges) {
        Collection<Node> brokers = cluster.brokers();
        List<String> keys = ranges.entrySet().stream()
                .map(one -> MarkerQuery.key(one.getKey().topic(), one.getKey().partition(), one.getValue()))
                .toList();
        LeaderQuery query = new LeaderQuery(client, MarkerQuery.RESOURCE);
        return Calls.detached(() -> query.send(brokers, ranges.keySet(), keys, MARKERS_TIMEOUT));
    }

    /** See {@link AdminTransactions#partitions}. */
    Map<TopicPartition, Boolean> find(Set<TopicPartition> partitions, Duration timeout) {
        if (partitions.isEmpty()) {
            return Map.of();
        }
        Deadline deadline = Deadline.in(timeout);
        Collection<Node> brokers = cluster.within(timeout)
                .unless(Problems::isSilence, Cluster::brokers)
                .orElse(List.of());
        LeaderQuery query = new LeaderQuery(client, TransactionQuery.RESOURCE);
        Map<TopicPartition, Boolean> found = Calls.detached(() -> query.send(brokers, partitions, deadline.left()));
        Set<TopicPartition> rest = new HashSet<>(partitions);
        rest.removeAll(found.keySet());
        Duration left = deadline.left();
        if (!rest.isEmpty() && left.toMillis() > 0) {
            found.putAll(AdminTransactions.partitions(cluster.within(left), rest));
        }
        return found;
    }
}
