// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Sites;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Measures {@code failover --consistent} against a plain failover. It must undo a transaction in every partition. A truncation makes Kafka rebuild the producer state from the start of the active
 * segment, so that segment is nearly full. System properties: {@code rewind.partitions}, {@code rewind.segment.mib} and {@code
 * rewind.brokers}, which is also the replication factor of the destination.
 */
@Tag("scale")
class RewindScaleIT {
    private static final int PARTITIONS = Integer.getInteger("rewind.partitions", 1_000);
    private static final int SEGMENT_BYTES = Integer.getInteger("rewind.segment.mib", 2) << 20;
    private static final int BROKERS = Integer.getInteger("rewind.brokers", 3);
    private static final int BATCH_BYTES = 16 << 10;
    private static final int BATCHES = SEGMENT_BYTES / (BATCH_BYTES + 100) - 1;
    private static final String PAUSED = "paused";
    private static final String TOPIC = "wide";
    private static final Duration PATIENCE = Duration.ofMinutes(15);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void measuresTheTimeUntilAllPartitionsAreOpen() throws Exception {
        MirrorFixture fixture = MirrorFixture.start(
                CLUSTERS,
                Sites.oneBroker(),
                KafkaCluster.builder().brokers(BROKERS).heapMb(1024),
                List.of(),
                Map.of("consistent.failover", "true"));
        Records.create(
                fixture.source(),
                new NewTopic(TOPIC, PARTITIONS, (short) 1)
                        .configs(Map.of("segment.bytes", Integer.toString(SEGMENT_BYTES))));
        fill(fixture.source());
        Records.create(fixture.source(), PAUSED, 1, 1);
        try (Producer<String, String> producer =
                Clients.transactional(fixture.source().bootstrapServers(), "wide")) {
            // The consistent failover comes first, because a restart leaves a producer snapshot near the log end.
            mirror(fixture);
            assertThat(Poll.until(
                            PATIENCE,
                            () -> run(fixture, "plan", "failover", "--consistent")
                                            .exitCode()
                                    == 0))
                    .isTrue();
            seconds(fixture, "pause", "--topics", PAUSED);
            producer.beginTransaction();
            for (int partition = 0; partition < PARTITIONS; partition++) {
                var _ = producer.send(new ProducerRecord<>(TOPIC, partition, null, "undone"));
            }
            Clients.send(producer, PAUSED, 0, "missing");
            producer.commitTransaction();
        }
        assertThat(Poll.until(PATIENCE, () -> fixture.sourceOffsets().everyTransactionHasItsMarker(List.of(TOPIC))))
                .isTrue();
        fixture.awaitMirrored(List.of(TOPIC), PATIENCE);
        double consistent = seconds(fixture, "failover", "--consistent", "--yes");
        requireLmo(fixture, BATCHES + 1);

        mirror(fixture);
        double plain = seconds(fixture, "failover", "--yes", "--accept", "TORN_TRANSACTIONS");
        requireLmo(fixture, BATCHES + 2);
        System.out.printf(
                Locale.ROOT,
                "Failover of %d partitions of %d MiB on %d brokers: consistent %.1f s, plain %.1f s%n",
                PARTITIONS,
                SEGMENT_BYTES >> 20,
                BROKERS,
                consistent,
                plain);
    }

    /** Each record is a batch. */
    private static void fill(KafkaCluster source) throws Exception {
        Map<String, Object> configs =
                Map.of("bootstrap.servers", source.bootstrapServers(), "batch.size", 1, "max.request.size", 8 << 20);
        byte[] value = new byte[BATCH_BYTES];
        try (var producer = new KafkaProducer<>(configs, new ByteArraySerializer(), new ByteArraySerializer())) {
            List<Future<RecordMetadata>> responses = new ArrayList<>();
            for (int batch = 0; batch < BATCHES; batch++) {
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    responses.add(producer.send(new ProducerRecord<>(TOPIC, partition, null, value)));
                }
            }
            for (Future<RecordMetadata> response : responses) {
                response.get();
            }
        }
    }

    private static void mirror(MirrorFixture fixture) {
        fixture.startTopics(List.of(TOPIC, PAUSED));
        fixture.mirrors().awaitState(fixture.mirror(), TOPIC, PARTITIONS, StateName.MIRRORING, PATIENCE);
        fixture.awaitMirrored(List.of(TOPIC), PATIENCE);
    }

    private static Console run(MirrorFixture fixture, String... command) {
        return Console.at(
                fixture.destination(),
                Stream.concat(Stream.of(command), Stream.of(fixture.mirror())).toArray(String[]::new));
    }

    private static double seconds(MirrorFixture fixture, String... command) {
        long startNanos = System.nanoTime();
        Console console = run(
                fixture,
                Stream.concat(Stream.of(command), Stream.of("--timeout", PATIENCE.toSeconds() + "s"))
                        .toArray(String[]::new));
        assertThat(console.exitCode()).as(console::toString).isZero();
        return (System.nanoTime() - startNanos) / 1e9;
    }

    private static void requireLmo(MirrorFixture fixture, long lmo) {
        assertThat(fixture.mirrors().states(fixture.mirror(), TOPIC).values())
                .hasSize(PARTITIONS)
                .allSatisfy(state -> assertThat(
                                Objects.requireNonNull(state.position()).lmo())
                        .isEqualTo(lmo));
    }
}
