// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.rpo;

import io.kmirrord.it.fixture.Committed;
import io.kmirrord.testkit.cluster.KafkaCluster;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes to every partition with a default producer, and judges a cluster by the acknowledgements alone. Thread-safe. */
public final class WriteLedger implements AutoCloseable {
    record Write(int partition, long offset, String value, long sentNs, long acknowledgedNs) {}

    private final int perSecond;

    private final String topic;
    private final Producer<String, String> producer;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Queue<Write> writes = new ConcurrentLinkedQueue<>();
    private final Queue<Exception> failures = new ConcurrentLinkedQueue<>();
    private final AtomicInteger ticks = new AtomicInteger();
    private volatile int partitions;

    public WriteLedger(KafkaCluster cluster, String topic, int partitions) {
        this(cluster, topic, partitions, "all", 10);
    }

    WriteLedger(KafkaCluster cluster, String topic, int partitions, String acks, int perSecond) {
        this.perSecond = perSecond;
        Map<String, Object> settings = new HashMap<>(cluster.client());
        settings.put("acks", acks);
        this.topic = topic;
        this.partitions = partitions;
        this.producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        var _ = timer.scheduleWithFixedDelay(this::tick, 0, 1_000 / perSecond, TimeUnit.MILLISECONDS);
    }

    private void tick() {
        String value = "tick-" + ticks.incrementAndGet();
        for (int partition = 0; partition < partitions; partition++) {
            long sentNs = System.nanoTime();
            var _ = producer.send(new ProducerRecord<>(topic, partition, null, value), (stored, failure) -> {
                if (failure == null) {
                    writes.add(new Write(stored.partition(), stored.offset(), value, sentNs, System.nanoTime()));
                } else {
                    failures.add(failure);
                }
            });
        }
    }

    void growTo(int count) {
        partitions = count;
    }

    /** Runs an action while no request is in flight, so that it precedes the append of the next one. Blocks. */
    void betweenRequests(Runnable action) {
        CompletableFuture.runAsync(
                        () -> {
                            producer.flush();
                            action.run();
                        },
                        timer)
                .join();
    }

    /** Returns when the records of that many seconds have been sent, whether or not they are accepted. */
    void offer(int seconds) {
        int target = ticks.get() + perSecond * seconds;
        LinkedSites.await("the producer sends", () -> ticks.get() >= target);
    }

    /** Returns when every partition has acknowledged a new record. */
    public void awaitProgress() {
        long sinceNs = System.nanoTime();
        LinkedSites.await(
                "every partition accepts writes",
                () -> writes.stream()
                                .filter(one -> one.sentNs() - sinceNs > 0)
                                .map(Write::partition)
                                .distinct()
                                .count()
                        == partitions);
    }

    /** Stops sending, waits for all responses, and returns the failed sends. */
    public List<Exception> finish() {
        timer.shutdown();
        LinkedSites.await("the producer stops", timer::isTerminated);
        producer.flush();
        return List.copyOf(failures);
    }

    int acknowledged() {
        return writes.size();
    }

    /** Returns the acknowledged records that a cluster lacks. */
    List<Write> lost(KafkaCluster cluster) {
        Map<String, String> present = Committed.read(cluster, topic);
        return writes.stream()
                .filter(one -> !one.value().equals(present.get(one.partition() + "@" + one.offset())))
                .toList();
    }

    public Duration slowestSend() {
        return Duration.ofNanos(writes.stream()
                .mapToLong(one -> one.acknowledgedNs() - one.sentNs())
                .max()
                .orElseThrow());
    }

    /**
     * Returns the longest time over which a partition provably accepted lost records: from the first
     * acknowledgement of such a record to the last send of one.
     */
    static Duration widest(List<Write> records) {
        return Duration.ofNanos(records.stream().collect(Collectors.groupingBy(Write::partition)).values().stream()
                .mapToLong(lost -> lost.stream().mapToLong(Write::sentNs).max().orElseThrow()
                        - lost.stream().mapToLong(Write::acknowledgedNs).min().orElseThrow())
                .reduce(0, Math::max));
    }

    @Override
    public void close() {
        // A send to a dead cluster blocks while it waits for metadata.
        timer.shutdownNow();
        producer.close(Duration.ZERO);
    }
}
