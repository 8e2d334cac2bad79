// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.year;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kmirrord.it.fixture.Committed;
import io.kmirrord.testkit.cluster.NewTopics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes to the permanent topics on one cluster at a time, and keeps a ledger of the acknowledgements. For one calling thread. */
final class SteadyLoad implements AutoCloseable {
    static final String TOPIC = "orders-ledger";
    static final int PARTITIONS = 3;
    private static final String EXPIRING = "orders-expiring";
    private static final String COMPACTED = "orders-compacted";
    private static final String PREFIX = "load-";

    record Write(int partition, long offset, String value, long acknowledgedNs) {}

    private final Queue<Write> ledger = new ConcurrentLinkedQueue<>();
    private final AtomicLong sent = new AtomicLong();
    private Runnable stop = () -> {};

    static void createTopics(AgingSite site) {
        NewTopics.create(
                site.admin(),
                YearIT.SOON,
                new NewTopic(TOPIC, PARTITIONS, (short) 1),
                new NewTopic(EXPIRING, 1, (short) 1).configs(Map.of("segment.ms", "20000", "retention.ms", "120000")),
                new NewTopic(COMPACTED, 1, (short) 1)
                        .configs(Map.of(
                                "segment.ms",
                                "20000",
                                "cleanup.policy",
                                "compact",
                                "min.compaction.lag.ms",
                                "120000")));
    }

    /** Restarts the producer on a cluster, and returns once that has acknowledged the records of a second. */
    void startOn(AgingSite site) {
        close();
        Producer<String, String> producer =
                new KafkaProducer<>(site.cluster().client(), new StringSerializer(), new StringSerializer());
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        Future<?> ticks = timer.scheduleWithFixedDelay(() -> tick(producer), 0, 100, TimeUnit.MILLISECONDS);
        stop = () -> {
            ticks.cancel(true);
            timer.shutdown();
            producer.close(Duration.ZERO);
        };
        awaitProgress();
    }

    void awaitProgress() {
        int target = ledger.size() + 10 * PARTITIONS;
        await("acknowledged writes").atMost(YearIT.SOON).until(() -> ledger.size() >= target);
    }

    private void tick(Producer<String, String> producer) {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            String value = PREFIX + sent.incrementAndGet();
            var _ = producer.send(new ProducerRecord<>(TOPIC, partition, null, value), (stored, failure) -> {
                // A switchover and the disaster reject writes, which are then not owed.
                if (failure == null) {
                    ledger.add(new Write(stored.partition(), stored.offset(), value, System.nanoTime()));
                }
            });
        }
        for (String topic : List.of(EXPIRING, COMPACTED)) {
            var _ = producer.send(new ProducerRecord<>(topic, "key-" + sent.get() % 10, PREFIX + sent.get()));
        }
    }

    int acknowledged() {
        return ledger.size();
    }

    /** Returns the acknowledged records that a cluster lacks at their offsets. Fails for a hole, a duplicate or a drill's record. */
    List<Write> lost(AgingSite site) {
        Map<String, String> present = Committed.read(site.cluster(), TOPIC);
        assertThat(present.values().stream().filter(value -> !value.startsWith(PREFIX)))
                .as("foreign records")
                .isEmpty();
        assertThat(present.size() - new HashSet<>(present.values()).size())
                .as("duplicates")
                .isZero();
        List<Write> lost = new ArrayList<>();
        for (Write write : ledger) {
            if (write.value().equals(present.get(write.partition() + "@" + write.offset()))) {
                assertThat(lost).as("lost before %s", write).noneMatch(one -> one.partition() == write.partition());
            } else {
                lost.add(write);
            }
        }
        return lost;
    }

    /** Stops writing until the next start. */
    @Override
    public void close() {
        stop.run();
        stop = () -> {};
    }
}
