// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.switchover;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Clients;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applications that keep running through switchovers: an idempotent producer, a transactional producer, an exactly-once
 * pipeline, and a group of each protocol. Only the transactional clients are ever recreated. Thread-safe.
 */
final class RunningClients implements AutoCloseable {
    static final String PLAIN = "app-plain";
    static final String TRANSACTIONS = "app-transactions";
    /** The pipeline's output: every record of {@link #PLAIN}. */
    static final String COPIES = "app-copies";

    static final List<String> PROTOCOLS = List.of("classic", "consumer");
    static final int PARTITIONS = 3;

    private static final Logger LOG = LoggerFactory.getLogger(RunningClients.class);
    private static final Duration POLL = Duration.ofMillis(200);

    /** The value of each acknowledged record, by partition and offset. */
    final Map<String, String> acknowledged = new ConcurrentHashMap<>();
    /** Values of the records of committed transactions. */
    final Set<String> committed = ConcurrentHashMap.newKeySet();
    /** The number of times that a group has read each value, by group protocol. */
    final Map<String, Map<String, Integer>> consumed = new ConcurrentHashMap<>();
    /** Errors that a client which is never recreated has reported. */
    final List<Throwable> failures = new CopyOnWriteArrayList<>();

    final AtomicLong copied = new AtomicLong();

    private final String bootstrap;
    private final CountDownLatch stopProducers = new CountDownLatch(1);
    private final CountDownLatch stopConsumers = new CountDownLatch(1);
    private final List<Thread> producers = new ArrayList<>();
    private final List<Thread> consumers = new ArrayList<>();
    private final AtomicLong longestWaitNs = new AtomicLong();

    RunningClients(String bootstrap) {
        this.bootstrap = bootstrap;
        producers.add(start("idempotent", this::produce));
        producers.add(start("transactional", () -> recreating(stopProducers, this::transact)));
        consumers.add(start("pipeline", () -> recreating(stopConsumers, this::copy)));
        for (String protocol : PROTOCOLS) {
            consumed.put(protocol, new ConcurrentHashMap<>());
            consumers.add(start(protocol, () -> consume(protocol)));
        }
    }

    private Thread start(String name, Runnable work) {
        Thread thread = new Thread(work, "application-" + name);
        thread.setUncaughtExceptionHandler((dead, error) -> failures.add(error));
        thread.start();
        return thread;
    }

    /** Waits; returns false if the latch was released. */
    private static boolean runsAfter(CountDownLatch stop, long ms) {
        try {
            return !stop.await(ms, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    private void produce() {
        try (Producer<String, String> producer = Clients.producer(bootstrap, "delivery.timeout.ms", 120_000)) {
            for (int i = 0; runsAfter(stopProducers, 25); i++) {
                String value = "p" + i;
                long sentNs = System.nanoTime();
                var _ = producer.send(new ProducerRecord<>(PLAIN, i % PARTITIONS, null, value), (at, error) -> {
                    if (error == null) {
                        longestWaitNs.accumulateAndGet(System.nanoTime() - sentNs, Math::max);
                        String earlier = acknowledged.put(at.partition() + "@" + at.offset(), value);
                        if (earlier != null) {
                            failures.add(new AssertionError(at + " was acknowledged for " + earlier + " and " + value));
                        }
                    } else {
                        failures.add(error);
                    }
                });
            }
        }
    }

    private void recreating(CountDownLatch stop, Runnable application) {
        while (runsAfter(stop, 100)) {
            try {
                application.run();
            } catch (KafkaException e) {
                LOG.info("recreating a transactional client after {}", e.toString());
            }
        }
    }

    /** Each transaction reaches its partitions one after the other, so that a hold usually finds one half done. */
    private void transact() {
        Producer<String, String> producer = Clients.producer(bootstrap, "transactional.id", "transfers");
        try {
            producer.initTransactions();
            while (runsAfter(stopProducers, 1)) {
                String id = "t" + UUID.randomUUID();
                List<String> values = IntStream.range(0, PARTITIONS)
                        .mapToObj(i -> id + "/" + i)
                        .toList();
                producer.beginTransaction();
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    var _ = producer.send(new ProducerRecord<>(TRANSACTIONS, partition, null, values.get(partition)));
                    producer.flush();
                    runsAfter(stopProducers, 80);
                }
                producer.commitTransaction();
                committed.addAll(values);
            }
        } finally {
            producer.close(Duration.ZERO);
        }
    }

    private void copy() {
        Producer<String, String> producer = Clients.producer(bootstrap, "transactional.id", "pipeline", "linger.ms", 5);
        try (Consumer<String, String> consumer = consumer(bootstrap, "pipeline", "classic", false)) {
            producer.initTransactions();
            consumer.subscribe(List.of(PLAIN));
            while (runsAfter(stopConsumers, 200)) {
                ConsumerRecords<String, String> records = consumer.poll(POLL);
                if (!records.isEmpty()) {
                    producer.beginTransaction();
                    for (ConsumerRecord<String, String> record : records) {
                        var _ = producer.send(new ProducerRecord<>(COPIES, record.partition(), null, record.value()));
                    }
                    producer.sendOffsetsToTransaction(records.nextOffsets(), consumer.groupMetadata());
                    producer.commitTransaction();
                    copied.addAndGet(records.count());
                }
            }
        } finally {
            producer.close(Duration.ZERO);
        }
    }

    private void consume(String protocol) {
        try (Consumer<String, String> consumer = consumer(bootstrap, protocol, protocol, true)) {
            consumer.subscribe(List.of(PLAIN, TRANSACTIONS));
            while (runsAfter(stopConsumers, 100)) {
                consumer.poll(POLL)
                        .forEach(record ->
                                Objects.requireNonNull(consumed.get(protocol)).merge(record.value(), 1, Integer::sum));
            }
        }
    }

    private static Consumer<String, String> consumer(
            String bootstrap, String group, String protocol, boolean autoCommit) {
        Map<String, Object> settings = new HashMap<>(Map.of(
                "bootstrap.servers",
                bootstrap,
                "group.id",
                group,
                "group.protocol",
                protocol,
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "earliest",
                "fetch.min.bytes",
                10_000,
                "enable.auto.commit",
                autoCommit,
                "auto.commit.interval.ms",
                500));
        if (protocol.equals("classic")) {
            settings.putAll(Map.of("session.timeout.ms", 6_000, "heartbeat.interval.ms", 1_000));
        }
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    /** Returns the progress of each application. */
    List<Long> progress() {
        List<Long> counts = new ArrayList<>(List.of((long) acknowledged.size(), (long) committed.size(), copied.get()));
        PROTOCOLS.forEach(protocol ->
                counts.add((long) Objects.requireNonNull(consumed.get(protocol)).size()));
        return counts;
    }

    /** Returns the longest time from a send to its acknowledgement since the last call. */
    Duration longestWait() {
        return Duration.ofNanos(longestWaitNs.getAndSet(0));
    }

    void stopProducers() {
        stopProducers.countDown();
        join(producers);
    }

    private static void join(List<Thread> threads) {
        assertThat(Poll.until(Duration.ofMinutes(3), () -> threads.stream().noneMatch(Thread::isAlive)))
                .as("the applications have stopped")
                .isTrue();
    }

    @Override
    public void close() {
        stopConsumers.countDown();
        stopProducers();
        join(consumers);
    }
}
