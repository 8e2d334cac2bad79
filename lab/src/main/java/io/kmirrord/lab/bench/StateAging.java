// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Gives the state topic and the progress topic the contents that they have after a long time, by repeating the records that
 * daemons write periodically. No daemon may run meanwhile. Not thread-safe.
 */
record StateAging(KafkaCluster cluster) {
    private static final String STATE = StateTopicConfig.DEFAULT_STATE_TOPIC;
    private static final String PROGRESS = StateTopicConfig.DEFAULT_PROGRESS_TOPIC;

    /** The defaults of heartbeats, and of group sync and progress reports. */
    private static final Duration HEARTBEAT = Duration.ofSeconds(5);

    private static final Duration SYNC = Duration.ofSeconds(10);

    /** The longest period that remains uncompacted: a segment of one hour, plus min.compaction.lag.ms. */
    private static final Duration UNCOMPACTED = Duration.ofMinutes(70);

    private static final Duration PROGRESS_RETENTION = Duration.ofHours(1);

    /** The brokers set the timestamps, so the waits of the cleaner are shortened instead. */
    private static final Map<String, String> HURRIED = Map.of("min.compaction.lag.ms", "0", "segment.ms", "1000");

    /** Writes the records of that period, and returns when the cleaner has removed those that it would have. */
    void addRecordsOf(Duration period) {
        List<ConsumerRecord<byte[], byte[]>> state = read(STATE);
        List<ConsumerRecord<byte[], byte[]>> heartbeats = newest(state, "\"type\":\"Heartbeat\"");
        List<ConsumerRecord<byte[], byte[]>> syncs = newest(state, "\"type\":\"GroupSync\"");
        Map<String, String> original = configure(STATE, HURRIED);
        List<Integer> brokers = cluster.brokers().stream().map(KafkaNode::id).toList();
        try (Topics topics = new Topics(cluster);
                KafkaProducer<byte[], byte[]> producer =
                        producer(Map.of("compression.type", "lz4", "batch.size", 500_000, "linger.ms", 100))) {
            repeat(producer, heartbeats, period.dividedBy(HEARTBEAT));
            repeat(producer, syncs, period.dividedBy(SYNC));
            Topics.await("the cleaner has compacted " + STATE, () -> {
                // A segment is rolled only by a write.
                repeat(producer, heartbeats, 1);
                repeat(producer, syncs, 1);
                // Includes followers, whose cleaners would otherwise run during the measurement.
                return topics.logBytes(STATE, brokers).max().orElseThrow() < 100_000;
            });
        }
        configure(STATE, original);
        // Daemons write each record in a batch of its own.
        try (KafkaProducer<byte[], byte[]> producer = producer(Map.of("batch.size", 0, "linger.ms", 0))) {
            repeat(producer, heartbeats, UNCOMPACTED.dividedBy(HEARTBEAT));
            repeat(producer, syncs, UNCOMPACTED.dividedBy(SYNC));
        }
        replaceProgress();
    }

    /** Commands find the reports of a period by their timestamps, so these are spread over the last hour. */
    private void replaceProgress() {
        List<ConsumerRecord<byte[], byte[]>> reports = newest(read(PROGRESS), "");
        try (Admin admin = cluster.admin()) {
            Topics.result(admin.deleteRecords(reports.stream()
                            .map(report -> new TopicPartition(PROGRESS, report.partition()))
                            .distinct()
                            .collect(Collectors.toMap(
                                    partition -> partition, partition -> RecordsToDelete.beforeOffset(-1))))
                    .all());
        }
        Map<String, String> original = configure(PROGRESS, Map.of("message.timestamp.type", "CreateTime"));
        long firstMs = System.currentTimeMillis() - PROGRESS_RETENTION.toMillis();
        try (KafkaProducer<byte[], byte[]> producer =
                producer(Map.of("compression.type", "lz4", "batch.size", 0, "linger.ms", 0))) {
            Writes.all(
                    producer,
                    LongStream.range(0, PROGRESS_RETENTION.dividedBy(SYNC))
                            .boxed()
                            .flatMap(round -> reports.stream()
                                    .map(report -> new ProducerRecord<>(
                                            PROGRESS,
                                            report.partition(),
                                            firstMs + round * SYNC.toMillis(),
                                            report.key(),
                                            report.value(),
                                            report.headers()))));
        }
        configure(PROGRESS, original);
    }

    private KafkaProducer<byte[], byte[]> producer(Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(cluster.client());
        all.putAll(settings);
        return new KafkaProducer<>(all, new ByteArraySerializer(), new ByteArraySerializer());
    }

    private static void repeat(
            KafkaProducer<byte[], byte[]> producer, List<ConsumerRecord<byte[], byte[]>> records, long times) {
        Writes.all(
                producer,
                LongStream.range(0, times)
                        .boxed()
                        .flatMap(time -> records.stream())
                        .map(record -> new ProducerRecord<>(
                                record.topic(), record.partition(), record.key(), record.value())));
    }

    /** Returns the last record of each key that contains a text. */
    private static List<ConsumerRecord<byte[], byte[]>> newest(
            List<ConsumerRecord<byte[], byte[]>> records, String text) {
        Map<String, ConsumerRecord<byte[], byte[]>> byKey = new HashMap<>();
        records.forEach(record -> byKey.put(new String(record.key(), StandardCharsets.UTF_8), record));
        byKey.entrySet()
                .removeIf(entry ->
                        !entry.getKey().contains(text) || entry.getValue().value() == null);
        if (byKey.isEmpty()) {
            throw new IllegalStateException("the daemons have written no record whose key contains '" + text + "'");
        }
        return List.copyOf(byKey.values());
    }

    private List<ConsumerRecord<byte[], byte[]>> read(String topic) {
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        try (KafkaConsumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(cluster.client(), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            List<TopicPartition> partitions = consumer.partitionsFor(topic).stream()
                    .map(info -> new TopicPartition(topic, info.partition()))
                    .toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            Topics.await(topic + " is read", () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(records::add);
                return ends.entrySet().stream().allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
            });
        }
        return records;
    }

    /** Sets configs of a topic, and returns their previous values. */
    private Map<String, String> configure(String name, Map<String, String> configs) {
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, name);
        try (Admin admin = cluster.admin()) {
            Config before = Objects.requireNonNull(
                    Topics.result(admin.describeConfigs(List.of(topic)).all()).get(topic));
            List<AlterConfigOp> changes = configs.entrySet().stream()
                    .map(config -> new AlterConfigOp(
                            new ConfigEntry(config.getKey(), config.getValue()), AlterConfigOp.OpType.SET))
                    .toList();
            Topics.result(admin.incrementalAlterConfigs(Map.of(topic, changes)).all());
            return configs.keySet().stream()
                    .collect(Collectors.toMap(key -> key, key -> before.get(key).value()));
        }
    }
}
