// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.cluster;

import io.kmirrord.bridge.wire.TransactionQuery;
import io.kmirrord.statetopic.kafka.RoutedClients;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeConfigsResponse;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Timer;

/** Sends {@link TransactionQuery} to every broker, which the Admin client cannot do. Stateless; blocks. */
final class TransactionalTopics {
    private static final long POLL_MS = 20;

    private TransactionalTopics() {}

    /** Returns the topics for which a broker reports a transactional producer in time. */
    static Set<String> read(
            Map<String, Object> client, Collection<Node> brokers, Collection<String> topics, Duration limit) {
        DescribeConfigsRequestData query = new DescribeConfigsRequestData();
        query.resources()
                .add(new DescribeConfigsResource()
                        .setResourceType(ConfigResource.Type.TOPIC.id())
                        .setResourceName(TransactionQuery.RESOURCE)
                        .setConfigurationKeys(List.copyOf(topics)));
        Set<String> found = new HashSet<>();
        try (NetworkClient network = RoutedClients.network(client)) {
            Set<Node> unsent = new HashSet<>(brokers);
            for (Timer timer = Time.SYSTEM.timer(limit);
                    timer.notExpired() && (!unsent.isEmpty() || network.hasInFlightRequests());
                    timer.update()) {
                long nowMs = timer.currentTimeMs();
                for (Node broker : List.copyOf(unsent)) {
                    if (network.connectionFailed(broker)) {
                        unsent.remove(broker);
                    } else if (network.ready(broker, nowMs)) {
                        unsent.remove(broker);
                        network.send(
                                network.newClientRequest(
                                        broker.idString(), new DescribeConfigsRequest.Builder(query), nowMs, true),
                                nowMs);
                    }
                }
                network.poll(POLL_MS, nowMs).forEach(response -> found.addAll(topics(response)));
            }
        }
        return found;
    }

    private static List<String> topics(ClientResponse response) {
        return response.responseBody() instanceof DescribeConfigsResponse described
                ? described.data().results().stream()
                        .flatMap(result -> result.configs().stream())
                        .filter(partition -> Boolean.parseBoolean(partition.value()))
                        .map(partition -> partition.name().replaceFirst("-[0-9]+$", ""))
                        .toList()
                : List.of();
    }
}
