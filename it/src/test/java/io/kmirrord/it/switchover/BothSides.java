// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.switchover;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.Producer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tries to write to both clusters all the time, with {@code acks=1} and without retries. Thread-safe. */
final class BothSides implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BothSides.class);

    private final String topic;
    private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(2);
    private final List<Producer<String, String>> producers = new ArrayList<>();
    private final List<Write> writes = new CopyOnWriteArrayList<>();

    private record Write(String cluster, long sentNs, long acknowledgedNs, String position, String value) {}

    BothSides(TwoSites sites, String topic, int partitions) {
        this.topic = topic;
        for (String cluster : List.of("west", "east")) {
            Producer<String, String> producer = Clients.producer(
                    sites.cluster(cluster).bootstrapServers(),
                    "acks",
                    "1",
                    "enable.idempotence",
                    false,
                    "retries",
                    0,
                    "max.block.ms",
                    1_000,
                    "request.timeout.ms",
                    2_000,
                    "delivery.timeout.ms",
                    2_000);
            producers.add(producer);
            AtomicInteger count = new AtomicInteger();
            var _ = timer.scheduleWithFixedDelay(
                    () -> write(cluster, producer, count.getAndIncrement() % partitions), 0, 25, TimeUnit.MILLISECONDS);
        }
    }

    private void write(String cluster, Producer<String, String> producer, int partition) {
        long sentNs = System.nanoTime();
        String value = cluster + sentNs;
        try {
            long offset = Clients.send(producer, topic, partition, value);
            writes.add(new Write(cluster, sentNs, System.nanoTime(), partition + "@" + offset, value));
        } catch (Exception e) {
            LOG.debug("{} did not accept a record", cluster, e);
        }
    }

    private List<Write> on(String cluster) {
        return writes.stream().filter(write -> write.cluster().equals(cluster)).toList();
    }

    void awaitWrite(String cluster) {
        assertThat(Poll.until(Duration.ofMinutes(1), () -> !on(cluster).isEmpty()))
                .as(cluster + " accepts writes")
                .isTrue();
    }

    /** Requires that the old source accepted nothing once the new one had, and that the new one has every acknowledged record. */
    void requireHandover(TwoSites sites, String active) {
        awaitWrite(active);
        long openedNs = on(active).get(0).acknowledgedNs();
        assertThat(on(TwoSites.other(active)))
                .allMatch(write -> write.sentNs() - openedNs < 0, "sent before " + active + " opened");
        Map<String, String> acknowledged = writes.stream().collect(Collectors.toMap(Write::position, Write::value));
        assertThat(Committed.read(sites.cluster(active), topic)).containsAllEntriesOf(acknowledged);
    }

    @Override
    public void close() {
        timer.shutdown();
        assertThat(Poll.until(Duration.ofMinutes(2), timer::isTerminated)).isTrue();
        producers.forEach(producer -> producer.close(Duration.ZERO));
    }
}
