// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.site;

import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/** An idempotent producer with Kafka's default settings that remembers which values were acknowledged. Thread-safe. */
public final class OrderProducer implements AutoCloseable {
    private static final Duration ACKNOWLEDGED = Duration.ofMinutes(2);

    private final Producer<String, String> producer;
    private final String topic;
    private final int partitions;
    private final String prefix;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final AtomicInteger sent = new AtomicInteger();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
    private final AtomicLong longestWaitNs = new AtomicLong();

    /** @param prefix of its values, unique among the producers of the topic */
    public OrderProducer(Map<String, Object> settings, String topic, int partitions, String prefix) {
        this.producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        this.topic = topic;
        this.partitions = partitions;
        this.prefix = prefix;
    }

    /** Sends a number of records, and returns once they are acknowledged. */
    public Set<String> write(int count) {
        IntStream.range(0, count).forEach(index -> send());
        return awaitAcknowledged();
    }

    /** Sends 100 records per second to the partitions in turn, until {@link #finish}. */
    public void keepWriting() {
        var _ = timer.scheduleAtFixedRate(this::send, 0, 10, TimeUnit.MILLISECONDS);
    }

    private void send() {
        int number = sent.getAndIncrement();
        long sentNs = System.nanoTime();
        try {
            var _ = producer.send(
                    new ProducerRecord<>(topic, number % partitions, null, prefix + number), (at, error) -> {
                        if (error == null) {
                            longestWaitNs.accumulateAndGet(System.nanoTime() - sentNs, Math::max);
                            acknowledged.add(prefix + number);
                        } else {
                            failure.set(error);
                        }
                    });
        } catch (KafkaException e) {
            failure.set(e);
        }
    }

    /**
     * Waits for the records that have been sent so far, and returns all acknowledged values.
     *
     * @throws CliException if a send has failed
     */
    public Set<String> awaitAcknowledged() {
        int count = sent.get();
        boolean done = Poll.until(
                ACKNOWLEDGED,
                () -> failure.get() != null
                        || IntStream.range(0, count).allMatch(number -> acknowledged.contains(prefix + number)));
        if (!done || failure.get() != null) {
            throw new CliException(
                    ExitCode.INTERNAL, "a write to " + topic + " was not acknowledged: " + failure.get());
        }
        return Set.copyOf(acknowledged);
    }

    /** Returns the longest time from a send to its acknowledgement since the last call. */
    public Duration longestWait() {
        awaitAcknowledged();
        return Duration.ofNanos(longestWaitNs.getAndSet(0));
    }

    /** Stops writing, and returns all acknowledged values. */
    public Set<String> finish() {
        timer.shutdown();
        Poll.until(ACKNOWLEDGED, timer::isTerminated);
        return awaitAcknowledged();
    }

    @Override
    public void close() {
        timer.shutdownNow();
        producer.close(Duration.ZERO);
    }
}
