// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.limits;

import io.kmirrord.it.fixture.Records;
import io.kmirrord.testkit.cluster.KafkaCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Writes a record every 5 ms to a topic that no mirror has, whether the last one was acknowledged or not. Thread-safe. */
final class SteadyProducer implements AutoCloseable {
    private static final String TOPIC = "open";
    private static final long EVERY_NANOS = 5_000_000;

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final KafkaProducer<byte[], byte[]> producer;
    private final AtomicInteger failures = new AtomicInteger();
    private List<Long> tookNanos = new ArrayList<>();
    private long dueNanos;

    SteadyProducer(KafkaCluster cluster) {
        Records.create(cluster, TOPIC, 1, 1);
        producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "linger.ms", 0, "acks", "all"),
                new ByteArraySerializer(),
                new ByteArraySerializer());
        dueNanos = System.nanoTime();
        var _ = timer.scheduleAtFixedRate(this::send, 0, EVERY_NANOS, TimeUnit.NANOSECONDS);
    }

    private void send() {
        long due = dueNanos;
        dueNanos += EVERY_NANOS;
        var _ = producer.send(new ProducerRecord<>(TOPIC, new byte[100]), (written, problem) -> {
            if (problem == null) {
                took(System.nanoTime() - due);
            } else {
                failures.incrementAndGet();
            }
        });
    }

    private synchronized void took(long nanos) {
        tookNanos.add(nanos);
    }

    /** Returns the latencies since the last call, from when each record was due, in nanoseconds, ascending. */
    synchronized List<Long> take() {
        List<Long> taken = tookNanos.stream().sorted().toList();
        tookNanos = new ArrayList<>();
        return taken;
    }

    int failures() {
        return failures.get();
    }

    @Override
    public void close() {
        timer.shutdownNow();
        producer.close();
    }
}
