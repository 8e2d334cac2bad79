// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.job;

import io.kmirrord.daemon.coordinator.sync.configs.DestinationConfigs;
import io.kmirrord.daemon.coordinator.sync.configs.ReplicaViews;
import io.kmirrord.daemon.coordinator.sync.configs.TopicConfigs;
import io.kmirrord.daemon.coordinator.sync.groups.Brokers;
import io.kmirrord.daemon.coordinator.sync.groups.NetworkBrokers;
import io.kmirrord.statetopic.cluster.Cluster;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsSynonym;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeConfigsResponse;

/**
 * Reads the configs of topics from every running broker that has a replica. Thread-safe; blocks.
 *
 * @param client the settings of the Admin client, which cannot send this request to a chosen broker
 * @param plainTopic see {@link DestinationConfigs}
 */
record ReplicaConfigs(Map<String, Object> client, String plainTopic) {
    private static final int TOPICS_PER_REQUEST = 200;
    private static final byte OWN = DescribeConfigsResponse.ConfigSource.TOPIC_CONFIG.id();

    /** Returns an entry for each topic. */
    Map<String, ReplicaViews> read(Collection<DestinationAccess.Topic> topics, Collection<Node> running) {

        List<Node> responding = new ArrayList<>(running);
        Map<String, ReplicaViews> found = new HashMap<>();
        try (Brokers brokers = new NetworkBrokers(client, "kmirrord-configs", running)) {
            for (List<DestinationAccess.Topic> part : Cluster.parts(topics, TOPICS_PER_REQUEST)) {
                Map<String, Map<Integer, TopicConfigs>> read = exchange(brokers, responding, part);
                for (DestinationAccess.Topic topic : part) {
                    Map<Integer, TopicConfigs> views = read.getOrDefault(topic.name(), Map.of());
                    boolean complete = running.stream()
                            .allMatch(broker -> !hasReplica(broker, topic) || views.containsKey(broker.id()));
                    found.put(topic.name(), ReplicaViews.of(views, complete));
                }
            }
        }
        return found;
    }

    /** Removes the brokers that do not respond from {@code responding}, so that a frozen one costs a single timeout. */
    private Map<String, Map<Integer, TopicConfigs>> exchange(
            Brokers brokers, List<Node> responding, List<DestinationAccess.Topic> topics) {
        Map<String, Brokers.Call> calls = new HashMap<>();
        for (Node broker : responding) {
            DescribeConfigsRequestData request = new DescribeConfigsRequestData().setIncludeSynonyms(true);
            topics.stream()
                    .filter(topic -> hasReplica(broker, topic))
                    .forEach(topic -> request.resources().add(resource(topic.name())));
            if (!request.resources().isEmpty()) {
                request.resources().add(resource(plainTopic));
                calls.put(broker.idString(), new Brokers.Call(broker, new DescribeConfigsRequest.Builder(request)));
            }
        }
        Map<String, AbstractResponse> responses = brokers.exchange(calls, 1);
        responding.removeIf(
                broker -> calls.containsKey(broker.idString()) && !responses.containsKey(broker.idString()));
        Map<String, Map<Integer, TopicConfigs>> read = new HashMap<>();
        responses.forEach((broker, response) -> {
            Map<String, TopicConfigs> configs = configs((DescribeConfigsResponse) response);
            TopicConfigs plain = configs.remove(plainTopic);
            configs.forEach((topic, view) -> read.computeIfAbsent(topic, name -> new HashMap<>())
                    .put(Integer.valueOf(broker), plain == null ? view : DestinationConfigs.completed(view, plain)));
        });
        return read;
    }

    private static boolean hasReplica(Node broker, DestinationAccess.Topic topic) {
        return topic.partitions().stream()
                .anyMatch(partition -> partition.replicas().contains(broker.id()));
    }

    private static DescribeConfigsResource resource(String topic) {
        return new DescribeConfigsResource()
                .setResourceType(ConfigResource.Type.TOPIC.id())
                .setResourceName(topic)
                .setConfigurationKeys(null);
    }

    private static Map<String, TopicConfigs> configs(DescribeConfigsResponse response) {
        Map<String, TopicConfigs> topics = new HashMap<>();
        for (DescribeConfigsResult result : response.data().results()) {
            Map<String, String> own = new HashMap<>();
            Map<String, String> inherited = new HashMap<>();
            for (DescribeConfigsResourceResult config : result.configs()) {
                String value = Objects.requireNonNullElse(config.value(), "");
                if (config.configSource() == OWN) {
                    own.put(config.name(), value);
                }
                inherited.put(config.name(), config.configSource() == OWN ? fallback(config) : value);
            }
            if (result.errorCode() == Errors.NONE.code()) {
                topics.put(result.resourceName(), new TopicConfigs(own, inherited));
            }
        }
        return topics;
    }

    private static String fallback(DescribeConfigsResourceResult config) {
        return config.synonyms().stream()
                .filter(synonym -> synonym.source() != OWN)
                .map(DescribeConfigsSynonym::value)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse("");
    }
}
