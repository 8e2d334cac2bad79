// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.twin;

import io.kmirrord.it.fixture.AdminAnswers;
import io.kmirrord.testkit.cluster.KafkaCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/** A Java producer that writes each record to all partitions. It has Kafka's defaults except for timeouts. For one thread at a time. */
final class Application implements AutoCloseable {
    private final Producer<String, String> producer;
    private final Supplier<List<TopicPartition>> partitions;
    private final List<Future<RecordMetadata>> unacknowledged = new ArrayList<>();

    private Application(KafkaCluster cluster, Supplier<List<TopicPartition>> partitions, Map<String, Object> settings) {
        Map<String, Object> config = new HashMap<>(cluster.client());
        config.put("delivery.timeout.ms", Waits.LIMIT_MS);
        config.put("max.block.ms", Waits.LIMIT_MS);
        config.putAll(settings);
        this.producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
        this.partitions = partitions;
    }

    static Application idempotent(KafkaCluster cluster, Supplier<List<TopicPartition>> partitions) {
        return new Application(cluster, partitions, Map.of());
    }

    static Application transactional(KafkaCluster cluster, Supplier<List<TopicPartition>> partitions, String id) {
        Application application = new Application(
                cluster, partitions, Map.of("transactional.id", id, "transaction.timeout.ms", 4 * Waits.LIMIT_MS));
        application.producer.initTransactions();
        return application;
    }

    /** Sends without waiting. */
    void send(String key, @Nullable String value) {
        for (TopicPartition partition : partitions.get()) {
            unacknowledged.add(
                    producer.send(new ProducerRecord<>(partition.topic(), partition.partition(), key, value)));
        }
    }

    /** Fails unless everything sent so far is acknowledged. */
    void flush() {
        producer.flush();
        unacknowledged.forEach(AdminAnswers::answer);
        unacknowledged.clear();
    }

    /** Writes a record whose key is its value, and waits. */
    void write(String value) {
        send(value, value);
        flush();
    }

    void begin(String firstValue) {
        producer.beginTransaction();
        write(firstValue);
    }

    void end(boolean commit) {
        if (commit) {
            producer.commitTransaction();
        } else {
            producer.abortTransaction();
        }
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}
