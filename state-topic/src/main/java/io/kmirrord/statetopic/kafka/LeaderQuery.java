// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeConfigsResponse;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Timer;

/**
 * A query that each storage bridge serves for the partitions that its broker leads. The Admin client cannot send it to every broker.
 * Thread-safe; blocks.
 *
 * @param client the properties of Kafka's clients
 * @param resource the name of the query, as a resource of DescribeConfigs
 */
public record LeaderQuery(Map<String, Object> client, String resource) {
    private static final long POLL_MS = 20;

    /**
     * Returns the value of each partition that a broker reports in time. A frozen broker that leads none of them is not awaited.
     *
     * @throws org.apache.kafka.common.KafkaException if the client's properties cannot be used
     */
    public Map<TopicPartition, Boolean> send(Collection<Node> brokers, Set<TopicPartition> partitions, Duration limit) {
        return send(
                brokers,
                partitions,
                partitions.stream().map(TopicPartition::topic).distinct().toList(),
                limit);
    }

    /** As {@link #send(Collection, Set, Duration)}, for a query whose config keys are not the names of the topics. */
    public Map<TopicPartition, Boolean> send(
            Collection<Node> brokers, Set<TopicPartition> partitions, List<String> keys, Duration limit) {
        DescribeConfigsRequestData query = new DescribeConfigsRequestData();
        query.resources()
                .add(new DescribeConfigsResource()
                        .setResourceType(ConfigResource.Type.TOPIC.id())
                        .setResourceName(resource)
                        .setConfigurationKeys(keys));
        Map<String, TopicPartition> missing =
                new HashMap<>(partitions.stream().collect(Collectors.toMap(TopicPartition::toString, one -> one)));
        Map<TopicPartition, Boolean> found = new HashMap<>();
        try (NetworkClient network = RoutedClients.network(client)) {
            Set<Node> unsent = new HashSet<>(brokers);
            for (Timer timer = Time.SYSTEM.timer(limit);
                    timer.notExpired() && !missing.isEmpty() && (!unsent.isEmpty() || network.hasInFlightRequests());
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
                network.poll(POLL_MS, nowMs).stream()
                        .flatMap(LeaderQuery::values)
                        .forEach(value -> {
                            TopicPartition partition = missing.remove(value.name());
                            if (partition != null) {
                                found.put(partition, Boolean.valueOf(value.value()));
                            }
                        });
            }
        }
        return found;
    }

    private static Stream<DescribeConfigsResourceResult> values(ClientResponse response) {
        return response.responseBody() instanceof DescribeConfigsResponse described
                ? described.data().results().stream().flatMap(result -> result.configs().stream())
                : Stream.empty();
    }
}
