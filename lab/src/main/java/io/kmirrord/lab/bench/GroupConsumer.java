// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** A Java consumer in a new group, which reads a topic from its start and otherwise has the default settings. Thread-safe. */
final class GroupConsumer implements AutoCloseable {
    private final AtomicLong records = new AtomicLong();
    private final CompletableFuture<Void> reading;
    private volatile boolean closed;

    GroupConsumer(Map<String, String> client, Topic topic) {
        Map<String, Object> settings = new HashMap<>(client);
        settings.put("group.id", "bench-" + UUID.randomUUID());
        settings.put("auto.offset.reset", "earliest");
        reading = CompletableFuture.runAsync(() -> read(settings, topic));
    }

    private void read(Map<String, Object> settings, Topic topic) {
        try (KafkaConsumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(List.of(topic.name()));
            while (!closed) {
                records.addAndGet(consumer.poll(Duration.ofMillis(200)).count());
            }
        }
    }

    long records() {
        return records.get();
    }

    /** Throws if the consumer has failed. */
    @Override
    public void close() {
        closed = true;
        reading.join();
    }
}
