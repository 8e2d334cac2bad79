// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/** A client on its own thread. It waits for a broker that restarts, and ends at its first exception. Thread-safe. */
final class Application {
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final Duration PACE = Duration.ofMillis(500);

    private final Thread thread;
    private final AtomicLong rounds = new AtomicLong();
    private volatile boolean running = true;
    private volatile @Nullable Exception failure;

    private interface Work {
        void run(Application self) throws Exception;
    }

    private Application(String name, Work work) {
        thread = Thread.ofPlatform().name(name).daemon().unstarted(() -> {
            try {
                work.run(this);
            } catch (Exception e) {
                failure = e;
            }
        });
    }

    private static Application start(String name, Work work) {
        Application application = new Application(name, work);
        application.thread.start();
        return application;
    }

    /** Starts a producer of unique values, which it adds to a thread-safe collection once they are acknowledged. */
    static Application producer(Map<String, Object> client, String topic, Collection<String> acknowledged) {
        return start(topic, self -> {
            KafkaProducer<String, String> producer = newProducer(client, Map.of());
            try {
                while (self.running) {
                    String value = UUID.randomUUID().toString();
                    producer.send(new ProducerRecord<>(topic, value, value)).get();
                    acknowledged.add(value);
                    self.endRound();
                }
            } finally {
                producer.close(Duration.ZERO);
            }
        });
    }

    /** Starts an exactly-once copier, whose name is that of its group and its transactional id. */
    static Application copier(Map<String, Object> client, String name, String input, String output) {
        Map<String, Object> reading = new HashMap<>(client);
        reading.putAll(Map.of(
                "group.id", name,
                "enable.auto.commit", "false",
                "auto.offset.reset", "earliest",
                "isolation.level", "read_committed",
                "default.api.timeout.ms", (int) PATIENCE.toMillis()));
        return start(name, self -> {
            KafkaProducer<String, String> producer = newProducer(
                    client, Map.of("transactional.id", name, "transaction.timeout.ms", (int) PATIENCE.toMillis()));
            try (var consumer = new KafkaConsumer<>(reading, new StringDeserializer(), new StringDeserializer())) {
                producer.initTransactions();
                consumer.subscribe(List.of(input));
                while (self.running) {
                    ConsumerRecords<String, String> records = consumer.poll(PACE);
                    if (!records.isEmpty()) {
                        producer.beginTransaction();
                        records.forEach(record -> {
                            // The commit reports a failure.
                            var _ = producer.send(new ProducerRecord<>(output, record.key(), record.value()));
                        });
                        producer.sendOffsetsToTransaction(records.nextOffsets(), consumer.groupMetadata());
                        producer.commitTransaction();
                        self.endRound();
                    }
                }
            } finally {
                producer.close(Duration.ZERO);
            }
        });
    }

    private static KafkaProducer<String, String> newProducer(Map<String, Object> client, Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(client);
        settings.put("delivery.timeout.ms", (int) PATIENCE.toMillis());
        settings.put("max.block.ms", PATIENCE.toMillis());
        settings.putAll(more);
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private void endRound() {
        rounds.incrementAndGet();
        LockSupport.parkNanos(PACE.toNanos());
    }

    /** Waits for more acknowledged writes, and fails if the application has failed. */
    void awaitProgress() {
        long before = rounds.get();
        Eventually.eventually(() -> assertThat(failure != null || rounds.get() > before + 1)
                .as("%s makes progress", thread.getName())
                .isTrue());
        assertThat(failure).as(thread.getName()).isNull();
    }

    /** Lets the application finish its write, and fails if it has failed. */
    void stop() throws InterruptedException {
        running = false;
        assertThat(thread.join(PATIENCE)).as("%s ends", thread.getName()).isTrue();
        assertThat(failure).as(thread.getName()).isNull();
    }

    /** Ends the application in the middle of its work, as the loss of its site does. */
    void kill() {
        running = false;
        thread.interrupt();
    }
}
