// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Writes to the partitions of a topic in turn, at a rate that does not depend on the responses. A value starts with the {@link System#nanoTime()}
 * of its send. One thread writes at a time; any thread may take the timings and close it.
 */
final class PacedProducer implements AutoCloseable {
    /** A rate that only the broker limits. */
    static final int UNLIMITED = Integer.MAX_VALUE;

    private final KafkaProducer<byte[], byte[]> producer;
    private final Topic topic;
    private final int recordBytes;
    private final Timings acknowledged = new Timings();
    private boolean jittered;
    private volatile boolean closed;

    /** @param settings those that differ from the defaults */
    PacedProducer(Map<String, Object> client, Map<String, Object> settings, Topic topic, int recordBytes) {
        Map<String, Object> all = new HashMap<>(client);
        all.putAll(settings);
        producer = new KafkaProducer<>(all, new ByteArraySerializer(), new ByteArraySerializer());
        this.topic = topic;
        this.recordBytes = recordBytes;
    }

    /** Sends each record at a random time within its period, so that it keeps no fixed phase to a mirror's fetches. Returns this. */
    PacedProducer jittered() {
        jittered = true;
        return this;
    }

    /** Returns the times from each send to its acknowledgement. */
    Timings acknowledged() {
        return acknowledged;
    }

    /** Takes the timings after waiting for the records in flight, which can be the slowest. */
    long[] flushAndTake() {
        producer.flush();
        return acknowledged.take();
    }

    /** Starts the {@code acks=all} producer of an unrelated topic, with ten records per second. It outlasts a stall of ten minutes. */
    static PacedProducer neighbour(Map<String, Object> client, Topic topic) {
        PacedProducer neighbour =
                new PacedProducer(client, Map.of("linger.ms", 0, "delivery.timeout.ms", 600_000), topic, 100);
        neighbour.prime();
        neighbour.jittered().keepWriting(10);
        return neighbour;
    }

    /** Writes an untimed record to each partition, because the first write opens connections and files. */
    void prime() {
        IntStream.range(0, topic.partitions()).forEach(this::send);
        flushAndTake();
    }

    /** Writes on a new thread until it is closed. */
    void keepWriting(int perSecond) {
        Thread thread = new Thread(
                () -> {
                    try {
                        write(perSecond, Duration.ofDays(1));
                    } catch (RuntimeException e) {
                        acknowledged.fail(e);
                    }
                },
                "bench-producer");
        thread.setDaemon(true);
        thread.start();
    }

    /** Writes for a time and waits for the responses. */
    void write(int perSecond, Duration duration) {
        long start = System.nanoTime();
        for (long count = 0; !closed && System.nanoTime() - start < duration.toNanos(); count++) {
            long jitter = jittered ? ThreadLocalRandom.current().nextLong(TimeUnit.SECONDS.toNanos(1)) : 0;
            long due = start + (TimeUnit.SECONDS.toNanos(count) + jitter) / perSecond;
            while (due - System.nanoTime() > 0) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            send((int) (count % topic.partitions()));
        }
        producer.flush();
    }

    /** Writes as fast as the broker allows, and returns the acknowledged records per second. */
    double flood(Duration duration) {
        long start = System.nanoTime();
        write(UNLIMITED, duration);
        double seconds = (System.nanoTime() - start) / 1e9;
        return acknowledged.take().length / seconds;
    }

    private void send(int partition) {
        long sent = System.nanoTime();
        ByteBuffer value = ByteBuffer.allocate(recordBytes).putLong(sent);
        var _ = producer.send(new ProducerRecord<>(topic.name(), partition, null, value.array()), (done, error) -> {
            if (error == null) {
                acknowledged.add(System.nanoTime() - sent);
            } else {
                acknowledged.fail(error);
            }
        });
    }

    @Override
    public void close() {
        closed = true;
        producer.close(Duration.ofSeconds(2));
    }
}
