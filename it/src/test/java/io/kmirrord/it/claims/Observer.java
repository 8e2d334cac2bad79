// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import static io.kmirrord.it.fixture.AdminAnswers.answer;

import io.kmirrord.it.claims.Ledger.GroupPartition;
import io.kmirrord.it.claims.Ledger.Position;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Reads the topics of one mirror from one cluster, as an application would. Arguments and results have west's topic names.
 *
 * @param name the cluster's name for {@code mirrorctl}
 * @param admin remains owned by the caller
 * @param topicPrefix the prefix that this cluster adds to west's topic names
 * @param selected the topics of the mirror
 */
record Observer(String name, String bootstrapServers, Admin admin, String topicPrefix, Predicate<String> selected) {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Returns this cluster's name of a topic. */
    String local(String topic) {
        return topicPrefix + topic;
    }

    TopicPartition local(TopicPartition partition) {
        return new TopicPartition(local(partition.topic()), partition.partition());
    }

    private TopicPartition original(String topic, int partition) {
        return new TopicPartition(topic.substring(topicPrefix.length()), partition);
    }

    List<TopicPartition> partitions() {
        try (KafkaConsumer<String, String> consumer = consumer(IsolationLevel.READ_UNCOMMITTED)) {
            return localPartitions(consumer).stream()
                    .map(partition -> original(partition.topic(), partition.partition()))
                    .toList();
        }
    }

    Map<TopicPartition, Long> highWatermarks() {
        try (KafkaConsumer<String, String> consumer = consumer(IsolationLevel.READ_UNCOMMITTED)) {
            return consumer.endOffsets(localPartitions(consumer), TIMEOUT).entrySet().stream()
                    .collect(Collectors.toMap(
                            end -> original(end.getKey().topic(), end.getKey().partition()), Map.Entry::getValue));
        }
    }

    long offset(TopicPartition partition, OffsetSpec spec) {
        return answer(admin.listOffsets(Map.of(local(partition), spec)).partitionResult(local(partition)))
                .offset();
    }

    Map<Position, String> records(IsolationLevel isolation) {
        Map<Position, String> values = new HashMap<>();
        try (KafkaConsumer<String, String> consumer = consumer(isolation)) {
            Map<TopicPartition, Long> ends = consumer.endOffsets(localPartitions(consumer), TIMEOUT);
            consumer.assign(ends.keySet());
            long deadline = System.nanoTime() + TIMEOUT.toNanos();
            while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
                if (System.nanoTime() - deadline > 0) {
                    throw new AssertionError("Cannot read " + ends + " from " + name);
                }
                for (ConsumerRecord<String, String> read : consumer.poll(Duration.ofMillis(100))) {
                    values.put(new Position(original(read.topic(), read.partition()), read.offset()), read.value());
                }
            }
        }
        return values;
    }

    /** Returns all offsets of the groups in these group partitions. */
    Map<GroupPartition, Long> offsets(Set<GroupPartition> places) {
        Map<GroupPartition, Long> offsets = new HashMap<>();
        for (String group : places.stream().map(GroupPartition::group).collect(Collectors.toSet())) {
            answer(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata())
                    .forEach((partition, committed) -> {
                        // Null for the offset -1, with which the sync removes an offset.
                        if (committed != null) {
                            offsets.put(
                                    new GroupPartition(group, original(partition.topic(), partition.partition())),
                                    committed.offset());
                        }
                    });
        }
        return offsets;
    }

    /** Returns the values that apply to a topic, whether it sets or inherits them. */
    Map<String, String> configs(String topic) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, local(topic));
        Map<String, String> values = new TreeMap<>();
        answer(admin.describeConfigs(List.of(resource)).all())
                .values()
                .forEach(config ->
                        config.entries().forEach(entry -> values.put(entry.name(), String.valueOf(entry.value()))));
        return values;
    }

    /** Returns the keys that are set on a topic. */
    List<String> ownConfigs(String topic) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, local(topic));
        return answer(admin.describeConfigs(List.of(resource)).all()).values().stream()
                .flatMap(config -> config.entries().stream())
                .filter(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                .map(ConfigEntry::name)
                .toList();
    }

    static List<String> topics(Collection<TopicPartition> partitions) {
        return partitions.stream().map(TopicPartition::topic).distinct().toList();
    }

    private List<TopicPartition> localPartitions(KafkaConsumer<String, String> consumer) {
        return consumer.listTopics(TIMEOUT).values().stream()
                .flatMap(List::stream)
                .filter(info -> info.topic().startsWith(topicPrefix)
                        && selected.test(info.topic().substring(topicPrefix.length())))
                .map(info -> new TopicPartition(info.topic(), info.partition()))
                .toList();
    }

    private KafkaConsumer<String, String> consumer(IsolationLevel isolation) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                bootstrapServers,
                "isolation.level",
                isolation.toString(),
                "auto.offset.reset",
                "earliest",
                "allow.auto.create.topics",
                false,
                "enable.metrics.push",
                false,
                "fetch.max.wait.ms",
                50);
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }
}
