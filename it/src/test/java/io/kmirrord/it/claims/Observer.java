// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import static io.kmirrord.it.fixture.AdminAnswers.answer;

import io.kmirrord.it.claims.Ledger.GroupPartition;
import io.kmirrord.it.claims.Ledger.Position;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Reads the topics of one round from one cluster, as an application would. Not thread-safe. */
final class Observer {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final String bootstrapServers;
    private final Admin admin;
    private final String prefix;

    /** The admin client stays the caller's. */
    Observer(String bootstrapServers, Admin admin, String prefix) {
        this.bootstrapServers = bootstrapServers;
        this.admin = admin;
        this.prefix = prefix;
    }

    Map<TopicPartition, Long> highWatermarks() {
        try (KafkaConsumer<String, String> consumer = consumer(IsolationLevel.READ_UNCOMMITTED)) {
            return consumer.endOffsets(partitions(consumer), TIMEOUT);
        }
    }

    Map<Position, String> records(IsolationLevel isolation) {
        Map<Position, String> values = new HashMap<>();
        try (KafkaConsumer<String, String> consumer = consumer(isolation)) {
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions(consumer), TIMEOUT);
            consumer.assign(ends.keySet());
            long deadline = System.nanoTime() + TIMEOUT.toNanos();
            while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
                if (System.nanoTime() - deadline > 0) {
                    throw new AssertionError("Cannot read " + ends + " from " + bootstrapServers);
                }
                for (ConsumerRecord<String, String> read : consumer.poll(Duration.ofMillis(100))) {
                    values.put(
                            new Position(new TopicPartition(read.topic(), read.partition()), read.offset()),
                            read.value());
                }
            }
        }
        return values;
    }

    Map<GroupPartition, Long> offsets(Set<GroupPartition> places) {
        Map<GroupPartition, Long> offsets = new HashMap<>();
        for (String group : places.stream().map(GroupPartition::group).collect(Collectors.toSet())) {
            answer(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata())
                    .forEach((partition, committed) ->
                            offsets.put(new GroupPartition(group, partition), committed.offset()));
        }
        return offsets;
    }

    private List<TopicPartition> partitions(KafkaConsumer<String, String> consumer) {
        return consumer.listTopics(TIMEOUT).values().stream()
                .flatMap(List::stream)
                .filter(info -> info.topic().startsWith(prefix))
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
