// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.sourcefaults;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Metrics;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.fault.FaultLink;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests what operators and producers see between the death of a source and the failover. */
@Tag("sources")
class SourceUnreachableIT {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final String MIRROR = MirrorFixture.MIRROR;
    private static final int COPIED = 100;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static KafkaCluster source;
    private static MirrorFixture fixture;

    @BeforeAll
    static void start() {
        fixture = MirrorFixture.start(
                CLUSTERS,
                KafkaCluster.builder().brokers(1),
                KafkaCluster.builder().brokers(1),
                List.of(),
                Map.of());
        source = fixture.source();
    }

    @AfterEach
    void theSourceIsBack() {
        if (!source.node(1).isAlive()) {
            source.node(1).start();
        }
    }

    private static void mirror(String topic) {
        Records.create(source, topic, 1, 1);
        Records.write(source, topic, 1, COPIED);
        fixture.startTopics(List.of(topic));
        fixture.awaitMirrored(List.of(topic));
    }

    private static void await(String what, BooleanSupplier condition) {
        assertThat(Poll.until(SOON, condition))
                .as(() -> what + "\n" + fixture.daemonLogs())
                .isTrue();
    }

    private static double metric(String name) {
        return Metrics.sum(fixture.daemons().byNode().values(), name + "{mirror=\"" + MIRROR + "\"}");
    }

    private static void awaitLevel() {
        await(
                "the lag of a topic without new records is known, and 0",
                () -> Metrics.sum(
                                        fixture.daemons().byNode().values(),
                                        "kmirrord_partitions{mirror=\"" + MIRROR + "\",state=\"MIRRORING\"}")
                                > 0
                        && metric("kmirrord_mirror_lag_unknown_partitions") == 0
                        && metric("kmirrord_mirror_lag_max_seconds") == 0
                        && metric("kmirrord_source_away_seconds") == 0);
    }

    private static JsonNode printed(String... command) {
        try {
            return Console.at(fixture.destination(), command).json().at("/mirrors/0");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static JsonNode idle() {
        return printed("describe", MIRROR, "--topics", "idle", "-o", "json").at("/topics/0/partitions/0");
    }

    @Test
    void theLagGrowsWhileTheSourceIsUnreachableAndEveryViewSaysSinceWhen() {
        mirror("idle");
        awaitLevel();
        // Replication resumes at its previous offset, in a fetch session to which the source has already sent
        // everything.
        fixture.destination().node(1).restart();
        awaitLevel();
        source.node(1).kill();
        await("the lag grows", () -> metric("kmirrord_mirror_lag_max_seconds") > 15);
        assertThat(metric("kmirrord_source_away_seconds")).isGreaterThan(10);
        await("list says so", () -> printed("list", "-o", "json").path("lagMs").asLong() > 10_000);
        assertThat(printed("list", "-o", "json").path("sourceAwaySince").asText())
                .startsWith("20");
        JsonNode partition = idle();
        assertThat(partition.path("sourceOffset").asLong()).as("last known").isEqualTo(COPIED);
        assertThat(partition.path("destinationOffset").asLong()).isEqualTo(COPIED);
        long lagMs = partition.path("lagMs").asLong();
        assertThat(lagMs).isGreaterThan(10_000);
        // A daemon that starts while its source is unreachable takes over the lag and source offset from its
        // predecessor.
        fixture.daemons().beside(1).kill();
        fixture.daemons().beside(1).start();
        await("the lag outlives the daemon", () -> idle().path("lagMs").asLong() > lagMs + 30_000);
        assertThat(idle().path("sourceOffset").asLong()).isEqualTo(COPIED);
        source.node(1).start();
        awaitLevel();
    }

    @Test
    void producersThatMoveBeforeTheFailoverWaitForItAndLoseNothing() throws Exception {
        mirror("moving");
        URI there = URI.create("kafka://" + source.node(1).address());
        URI here = URI.create("kafka://" + fixture.destination().node(1).address());
        // One name for both clusters, as in DNS.
        try (FaultLink name = FaultLink.open(new InetSocketAddress(there.getHost(), there.getPort()));
                Producer<String, String> producer = Clients.producer(
                        "127.0.0.1:" + name.address().getPort(),
                        "client.id",
                        "mover",
                        "delivery.timeout.ms",
                        120_000)) {
            Clients.send(producer, "moving", 0, "0");
            fixture.awaitMirrored(List.of("moving"));
            source.node(1).kill();
            name.target(new InetSocketAddress(here.getHost(), here.getPort()));
            List<Future<RecordMetadata>> sent = new ArrayList<>();
            for (int i = 1; i < 50; i++) {
                sent.add(producer.send(new ProducerRecord<>("moving", 0, null, String.valueOf(i))));
            }
            await("the producer is here", () -> brokerLog().contains("of client 'mover'"));
            assertThat(sent).as("neither written nor failed").noneMatch(Future::isDone);
            fixture.mirrors().request(MIRROR, List.of("moving"), Desired.STOPPED);
            fixture.mirrors().awaitState(MIRROR, "moving", 1, StateName.STOPPED, SOON);
            for (Future<RecordMetadata> record : sent) {
                record.get(60, TimeUnit.SECONDS);
            }
        }
        assertThat(values("moving", COPIED))
                .containsExactlyElementsOf(
                        IntStream.range(0, 50).mapToObj(String::valueOf).toList());
    }

    private static String brokerLog() {
        try {
            return Files.readString(fixture.destination().node(1).logFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> values(String topic, long from) {
        TopicPartition partition = new TopicPartition(topic, 0);
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", fixture.destination().bootstrapServers()),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, from);
            long end = fixture.destinationOffsets().require(partition).highWatermark();
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(200)).forEach(record -> values.add(record.value()));
            }
        }
        return values;
    }
}
