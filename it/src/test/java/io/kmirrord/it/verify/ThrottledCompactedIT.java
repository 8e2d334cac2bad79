// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.verify;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.LogBytes;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Quotas;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.compare.LogBatch;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Records are legitimately absent from compacted topics, so an empty, throttled response could pass for a valid one. */
@Tag("sources")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ThrottledCompactedIT {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final int CRC_AT = 17;
    /** Above the 15 s for which the daemon assumes that every tombstone is retained. */
    private static final long BEHIND_MS = 17_000;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static MirrorFixture fixture;

    @BeforeAll
    static void start() {
        fixture = MirrorFixture.start(
                CLUSTERS,
                KafkaCluster.builder().property("log.cleaner.backoff.ms", "300"),
                KafkaCluster.builder(),
                List.of(),
                Map.of());
    }

    @AfterEach
    void removeQuota() {
        Quotas.limitConsumers(fixture.sourceOffsets().admin(), null);
    }

    private static void put(TopicPartition partition, String key, byte @Nullable [] value) {
        Records.write(
                fixture.source(),
                List.of(new ProducerRecord<>(partition.topic(), 0, key.getBytes(StandardCharsets.UTF_8), value)));
    }

    private static void mirror(TopicPartition partition) {
        fixture.startTopics(List.of(partition.topic()));
        fixture.awaitMirrored(List.of(partition.topic()));
    }

    /** Changes a byte of the last value and corrects the checksum, so that only a comparison with the source finds it. */
    private static void alter(LogBatch batch) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(batch.bytes().remaining())
                .put(batch.bytes().duplicate())
                .flip();
        bytes.put(bytes.limit() - 10, (byte) 1);
        bytes.putInt(CRC_AT, new LogBatch(batch.header(), bytes, batch.segment(), batch.position()).computedCrc());
        try (RandomAccessFile file = new RandomAccessFile(batch.segment().toFile(), "rw")) {
            file.seek(batch.position());
            file.write(bytes.array());
        }
    }

    @Test
    @Order(2)
    void anAlteredValueIsFound() throws Exception {
        TopicPartition table = new TopicPartition("table", 0);
        Records.create(
                fixture.source(),
                new NewTopic(table.topic(), 1, (short) 1).configs(Map.of("cleanup.policy", "compact")));
        // Kafka allows a burst of ten seconds' quota; this is almost twice as much.
        for (int key = 0; key < 20; key++) {
            put(table, "key-" + key, new byte[900_000]);
        }
        mirror(table);
        alter(LogBytes.batches(fixture.destination().node(1), table).get(19));
        Quotas.limitConsumers(fixture.sourceOffsets().admin(), 1_000_000.0);

        Console verify =
                Console.at(fixture.destination(), "verify", fixture.mirror(), "--topics", table.topic(), "-o", "json");

        assertThat(verify.exitCode()).as(verify + fixture.daemonLogs()).isEqualTo(ExitCode.DIFFERENCES);
        assertThat(verify.json().at("/differences/0/difference").asText()).contains("record 19 has a different value");
        assertThat(verify.json().path("excusedByCompaction").asInt()).isZero();
    }

    /** Runs first: traffic of the last seconds counts against a new quota, and would cause minutes of throttle time. */
    @Test
    @Order(1)
    void aTombstoneThatExpiresWhileFetchesAreThrottledIsNoticed() throws Exception {
        TopicPartition keys = new TopicPartition("keys", 0);
        Records.create(
                fixture.source(),
                new NewTopic(keys.topic(), 1, (short) 1)
                        .configs(Map.of(
                                "cleanup.policy",
                                "compact",
                                "segment.ms",
                                "500",
                                "delete.retention.ms",
                                "1000",
                                "min.cleanable.dirty.ratio",
                                "0.0001")));
        put(keys, "deleted", new byte[1]);
        mirror(keys);
        Quotas.limitConsumers(fixture.sourceOffsets().admin(), 1_000.0);
        // This batch exceeds the burst, so every response to a fetch of it is throttled and empty.
        put(keys, "large", new byte[15_000]);
        put(keys, "deleted", null);
        long tombstone = 2;

        assertThat(Poll.until(SOON, () -> {
                    // The cleaner skips the active segment.
                    put(keys, "filler", new byte[1]);
                    return LogBytes.batches(fixture.source().node(1), keys).stream()
                            .noneMatch(batch -> batch.header().baseOffset() == tombstone
                                    && batch.header().recordCount() > 0);
                }))
                .as("the source removed the tombstone")
                .isTrue();
        assertThat(Poll.until(SOON, () -> lag(keys).path("behindMs").asLong() > BEHIND_MS))
                .as(() -> "throttled responses do not count as caught up: " + lag(keys))
                .isTrue();
        assertThat(lag(keys).path("records").asLong()).isGreaterThan(tombstone);
        assertThat(fixture.destinationOffsets().require(keys).highWatermark()).isEqualTo(1);
        Quotas.limitConsumers(fixture.sourceOffsets().admin(), null);

        assertThat(fixture.mirrors().awaitFailed(fixture.mirror(), keys.topic(), 1, FailureCode.LONG_PAUSE, SOON))
                .contains("delete.retention.ms was as low as 1000 on the source");
    }

    private static JsonNode lag(TopicPartition partition) {
        try {
            return Console.at(
                            fixture.destination(), "lag", fixture.mirror(), "--topics", partition.topic(), "-o", "json")
                    .json()
                    .path("total");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
