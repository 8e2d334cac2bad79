// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Equality;
import io.kmirrord.it.fixture.LongLived;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.compare.Offsets;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.junit.Extent;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Measures the produce latency of a topic that is not mirrored on the destination's one broker: without a catch-up, with one that yields to
 * producers, and with one that does not. Prints the medians over all rounds; fails only if records are missing or differ.
 * {@code -Dlimits.rounds=} sets the number of rounds, {@code -Dlimits.seconds=} the duration of each phase, and {@code -Dlimits.records=}
 * the number of 1,000-byte records in each catch-up.
 */
@Tag("speed")
class OtherProducersIT {
    private static final int ROUNDS =
            Integer.getInteger("limits.rounds", Extent.current().choose(1, 3));
    private static final int RECORDS = Integer.getInteger("limits.records", 500_000);
    private static final Duration PHASE = Duration.ofSeconds(Integer.getInteger("limits.seconds", 10));
    private static final Duration COPIED = Duration.ofMinutes(10);
    private static final int PARTITIONS = 4;

    @RegisterExtension
    static final LongLived PROCESSES = new LongLived(128);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private enum Phase {
        NO_COPY,
        YIELDING,
        FULL_SPEED
    }

    private record Measured(double p50, double p99, double megabytesPerSecond) {}

    private final Map<Phase, List<Measured>> measured = new EnumMap<>(Phase.class);

    private static void write(KafkaCluster source, String topic) {
        Records.create(source, new NewTopic(topic, PARTITIONS, (short) 1));
        byte[] value = new byte[1_000];
        new Random(1).nextBytes(value);
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", source.bootstrapServers(), "linger.ms", 50),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            for (int i = 0; i < RECORDS; i++) {
                var _ = producer.send(new ProducerRecord<>(topic, i % PARTITIONS, null, value));
            }
        }
    }

    private static long copied(MirrorFixture mirror, String topic) {
        return mirror.destinationOffsets().of(List.of(topic)).values().stream()
                .mapToLong(Offsets::highWatermark)
                .sum();
    }

    private void measure(Phase phase, MirrorFixture mirror, String topic, SteadyProducer producer) {
        long first = copied(mirror, topic);
        long begun = System.nanoTime();
        producer.take();
        boolean ended = Poll.until(PHASE, () -> phase != Phase.NO_COPY && copied(mirror, topic) >= RECORDS);
        List<Long> took = producer.take();
        double speed = (copied(mirror, topic) - first) / 1e3 / ((System.nanoTime() - begun) / 1e9);
        assertThat(took)
                .as("records in %s, replication finished: %s", phase, ended)
                .isNotEmpty();
        Measured now = new Measured(took.get(took.size() / 2) / 1e6, took.get((int) (took.size() * 0.99)) / 1e6, speed);
        System.out.println(phase + " " + now);
        measured.computeIfAbsent(phase, one -> new ArrayList<>()).add(now);
    }

    /** Each phase needs its own topic, because a catch-up that harms no producer can end within the first phase. */
    private void measureCatchUp(Phase phase, MirrorFixture mirror, String topic, SteadyProducer producer) {
        CatchUpLimit.await(mirror, phase == Phase.YIELDING);
        mirror.startTopics(List.of(topic));
        // Waits until the work of the start itself is over.
        assertThat(Poll.until(COPIED, () -> copied(mirror, topic) > RECORDS / 50))
                .isTrue();
        measure(phase, mirror, topic, producer);
    }

    private static double median(List<Double> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }

    private void report() {
        double alone = median(Objects.requireNonNull(measured.get(Phase.NO_COPY)).stream()
                .map(Measured::p99)
                .toList());
        measured.forEach((phase, all) -> {
            double p99 = median(all.stream().map(Measured::p99).toList());
            System.out.printf(
                    "%-10s p50 %6.1f ms, p99 %6.1f ms, %5.2f of that without a copy; copied at %4.0f MB/s%n",
                    phase,
                    median(all.stream().map(Measured::p50).toList()),
                    p99,
                    p99 / alone,
                    median(all.stream().map(Measured::megabytesPerSecond).toList()));
        });
    }

    @Test
    void catchUpsYieldToProducersOfTheirBroker() throws Exception {
        MirrorFixture mirror =
                MirrorFixture.start(CLUSTERS, LongLived.broker(512), LongLived.broker(512), List.of(), Map.of());
        KafkaCluster source = mirror.source();
        DaemonFile file = DaemonFile.of(mirror);
        try (SteadyProducer producer = new SteadyProducer(mirror.destination())) {
            for (int round = 0; round < ROUNDS; round++) {
                write(source, "yielding-" + round);
                write(source, "unlimited-" + round);
                file.with("fetch.yields.to.clients=true");
                Records.create(mirror.destination(), "unused-" + round, 1, 1);
                measure(Phase.NO_COPY, mirror, "unused-" + round, producer);
                measureCatchUp(Phase.YIELDING, mirror, "yielding-" + round, producer);
                file.with("fetch.yields.to.clients=false");
                mirror.awaitMirrored(List.of("yielding-" + round), COPIED);
                measureCatchUp(Phase.FULL_SPEED, mirror, "unlimited-" + round, producer);
                List<String> topics = List.of("yielding-" + round, "unlimited-" + round);
                mirror.awaitMirrored(topics, COPIED);
                new Equality(mirror).requireEqualReplicas(topics);
            }
            assertThat(producer.failures()).isZero();
        }
        report();
    }
}
