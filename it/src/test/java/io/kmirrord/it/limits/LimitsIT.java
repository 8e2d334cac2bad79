// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Equality;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.compare.Offsets;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Changes the limits of a mirror and of its daemon while a topic is replicated. */
@Tag("speed")
class LimitsIT {
    private static final String TOPIC = "orders";
    private static final int PARTITIONS = 4;
    private static final int BATCHES = 20;
    private static final int BATCH_BYTES = 900_000;
    private static final long LIMIT = 2_000_000;
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final Duration WINDOW = Duration.ofSeconds(5);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static long copied(MirrorFixture mirror) {
        return mirror.destinationOffsets().of(List.of(TOPIC)).values().stream()
                        .mapToLong(Offsets::highWatermark)
                        .sum()
                * BATCH_BYTES;
    }

    /** Waits until replication progresses, and measures its throughput. Data that was in flight when a limit changed is excluded. */
    private static double bytesPerSecond(MirrorFixture mirror) {
        long before = copied(mirror);
        assertThat(Poll.until(SOON, () -> copied(mirror) > before)).isTrue();
        long first = copied(mirror);
        long begun = System.nanoTime();
        assertThat(Poll.until(WINDOW, () -> copied(mirror) >= first + 10 * LIMIT))
                .as("much more than the limit lets through")
                .isFalse();
        return (copied(mirror) - first) * 1e9 / (System.nanoTime() - begun);
    }

    private static List<String> findings(MirrorFixture mirror) {
        try {
            return Console.at(mirror.destination(), "describe", mirror.mirror(), "-o", "json")
                    .json()
                    .at("/mirrors/0/findings")
                    .findValuesAsText("code");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void describeNamesYieldingUntilItsSettingEndsTheLag() throws Exception {
        MirrorFixture mirror = MirrorFixture.start(
                CLUSTERS,
                KafkaCluster.builder().brokers(1),
                KafkaCluster.builder().brokers(1),
                List.of(),
                Map.of("fetch.bytes.per.second", String.valueOf(LIMIT)));
        Records.create(mirror.source(), TOPIC, 1, 1);
        DaemonFile file = DaemonFile.of(mirror);
        try (var writer =
                new KafkaProducer<>(mirror.source().client(), new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < 4_500; i++) {
                var _ = writer.send(new ProducerRecord<>(TOPIC, new byte[100_000]));
            }
        }
        mirror.startTopics(List.of(TOPIC));
        assertThat(Poll.until(SOON, () -> copied(mirror) > 0)).isTrue();
        // The limit doubles only for a catch-up that starts beside a producer. For a later producer, it grows by at
        // most 25% per second, so these 450 MB take more than 10 s.
        try (SteadyProducer producer = new SteadyProducer(mirror.destination())) {
            CatchUpLimit.await(mirror, true);
            mirror.define(Map.of());
            assertThat(Poll.until(SOON, () -> findings(mirror).contains("YIELDING")))
                    .isTrue();

            file.with("fetch.yields.to.clients=false");
            mirror.awaitMirrored(List.of(TOPIC));
            assertThat(Poll.until(SOON, () -> !findings(mirror).contains("YIELDING")))
                    .isTrue();
            assertThat(producer.failures()).isZero();
        }
        new Equality(mirror).requireEqualReplicas(List.of(TOPIC));
    }

    @Test
    void limitsApplyImmediatelyAndLoseNoRecord() throws Exception {
        KafkaCluster source =
                CLUSTERS.start("limited-source", KafkaCluster.builder().brokers(1));
        Records.create(source, TOPIC, PARTITIONS, 1);
        for (int i = 0; i < PARTITIONS * BATCHES; i++) {
            Records.write(source, new TopicPartition(TOPIC, i % PARTITIONS), 1, BATCH_BYTES);
        }
        MirrorFixture mirror = MirrorFixture.start(
                CLUSTERS,
                "limited-destination",
                source,
                KafkaCluster.builder().brokers(1),
                List.of(TOPIC),
                Map.of("fetch.bytes.per.second", String.valueOf(LIMIT)));
        assertThat(bytesPerSecond(mirror)).as("limit of the mirror").isLessThan(2.0 * LIMIT);

        DaemonFile file = DaemonFile.of(mirror);
        file.with("fetch.bytes.per.second=" + LIMIT);
        String read = "fetch.bytes.per.second=" + LIMIT;
        assertThat(Poll.until(SOON, () -> mirror.daemonLogs().contains(read))).isTrue();
        mirror.define(Map.of());
        assertThat(bytesPerSecond(mirror)).as("limit of the daemon").isLessThan(2.0 * LIMIT);

        long before = copied(mirror);
        assertThat(before).isLessThan((long) PARTITIONS * BATCHES * BATCH_BYTES);
        file.with("");
        mirror.awaitMirrored(List.of(TOPIC));
        new Equality(mirror).requireEqualReplicas(List.of(TOPIC));
    }
}
