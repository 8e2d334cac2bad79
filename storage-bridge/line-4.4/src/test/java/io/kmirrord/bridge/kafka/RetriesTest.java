// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.bridge.wire.Fence;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.image.ConfigurationImage;
import org.apache.kafka.image.ConfigurationsImage;
import org.apache.kafka.storage.internals.log.LogAppendInfo;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Retries against the broker's own log. */
final class RetriesTest {
    private static final int STOP_EPOCH = 1 << 20;
    private static final long NOW_MS = System.currentTimeMillis();
    private static final long PRODUCER = 50;

    @TempDir
    private Path dir;

    private final FenceView fences = new FenceView();
    private final BrokerLine line = TestedLine.create();
    private final Retries retries = new Retries(fences, new ResetKeeper(line.log()), line);

    private void metadata(@Nullable String phase, @Nullable String step) {
        Map<String, String> configs = new HashMap<>();
        if (phase != null) {
            int stopEpoch = phase.startsWith("STOP") ? STOP_EPOCH : -1;
            configs.put(Fence.CONFIG_PREFIX + RealLog.TOPIC_ID, "v1;dr;1;" + phase + ";" + stopEpoch + ";");
        }
        if (step != null) {
            configs.put(Hold.CONFIG_PREFIX + RealLog.TOPIC_ID, "v1;1;" + step + ";0;dr;east");
        }
        ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, Fence.RESOURCE_NAME);
        fences.load(new ConfigurationsImage(Map.of(resource, new ConfigurationImage(resource, configs))));
    }

    private static MemoryRecords batch(int sequence, long timeMs, String value) {
        SimpleRecord record = new SimpleRecord(timeMs, null, value.getBytes(StandardCharsets.UTF_8));
        return MemoryRecords.withIdempotentRecords(Compression.NONE, PRODUCER, (short) 0, sequence, record, record);
    }

    private static MemoryRecords batch(int sequence) {
        return batch(sequence, NOW_MS, "a");
    }

    private long offset(RealLog real, int leaderEpoch, MemoryRecords records) {
        Retries.Stored stored = retries.find(real.log, leaderEpoch, records);
        return stored == null ? -1 : stored.baseOffset();
    }

    @ParameterizedTest
    @CsvSource({
        ",,false",
        ",DRAINING,false",
        ",CLOSED,true",
        ",COMMITTED,true",
        ",RELEASED,false",
        "MIRRORING,COMMITTED,true",
        "PREPARING,CLOSED,false",
        "MIRRORING,CLOSED,false",
        "PREPARING,,false",
        "PREPARING,RELEASED,false",
        "MIRRORING,,false",
        "STOPPING,,false",
        "STOPPED,,true"
    })
    void nothingIsAcknowledgedWhereATruncationMayFollow(
            @Nullable String phase, @Nullable String step, boolean applies) {
        metadata(phase, step);
        assertThat(retries.appliesTo(RealLog.TOPIC_ID, 0)).isEqualTo(applies);
    }

    @Test
    void aClosedSourceDetectsTheSameDuplicatesAsKafkaEvenAfterRecompression() throws IOException {
        try (RealLog real = new RealLog(dir, "orders", Map.of("compression.type", "gzip"))) {
            real.log.appendAsLeader(batch(0), 3);
            real.log.appendAsLeader(batch(2), 3);
            metadata(null, "CLOSED");
            assertThat(retries.find(real.log, 3, batch(2))).isEqualTo(new Retries.Stored(2, 4, -1));
            assertThat(offset(real, 3, batch(0))).isZero();
            assertThat(offset(real, 3, batch(4))).as("a new batch").isEqualTo(-1);
            assertThat(offset(real, 3, batch(1))).as("other boundaries").isEqualTo(-1);
            assertThat(real.log.logEndOffset()).isEqualTo(4);
        }
    }

    @ParameterizedTest
    @CsvSource({"STOPPED,", "STOPPED,CLOSED", "MIRRORING,COMMITTED"})
    void anotherProducerWithTheSameIdIsNotMistakenForTheMirroredOne(String phase, @Nullable String step)
            throws IOException {
        try (RealLog real = new RealLog(dir, "orders")) {
            real.log.appendAsLeader(batch(0), 3);
            real.log.appendAsLeader(batch(2), 3);
            metadata(phase, step);
            assertThat(offset(real, STOP_EPOCH, batch(2, NOW_MS, "b"))).isEqualTo(-1);
            assertThat(offset(real, STOP_EPOCH, batch(2, NOW_MS + 1, "a"))).isEqualTo(-1);
            assertThat(offset(real, STOP_EPOCH, batch(2))).isEqualTo(2);
            assertThat(offset(real, STOP_EPOCH + 1, batch(0)))
                    .as("after an election")
                    .isZero();
        }
    }

    @Test
    void theResponseHasTheOriginalLogAppendTime() throws IOException {
        try (RealLog real = new RealLog(dir, "orders", Map.of("message.timestamp.type", "LogAppendTime"))) {
            LogAppendInfo first = real.log.appendAsLeader(batch(0, 7, "a"), 3);
            metadata("STOPPED", null);
            assertThat(retries.find(real.log, STOP_EPOCH, batch(0, 7, "a")))
                    .isEqualTo(new Retries.Stored(0, 2, first.logAppendTime()));
            assertThat(offset(real, STOP_EPOCH, batch(0, 8, "a"))).isEqualTo(-1);
        }
    }

    @Test
    void aBatchThatLeftTheLogIsNotAcknowledged() throws IOException {
        try (RealLog real = new RealLog(dir, "orders")) {
            real.log.appendAsLeader(batch(0), 3);
            real.log.appendAsLeader(batch(2), 3);
            metadata("STOPPED", null);
            assertThat(offset(real, STOP_EPOCH, batch(2))).isEqualTo(2);
            real.log.truncateTo(2);
            assertThat(offset(real, STOP_EPOCH, batch(2))).isEqualTo(-1);
            real.log.truncateFullyAndStartAt(100, Optional.empty());
            assertThat(offset(real, STOP_EPOCH, batch(0))).isEqualTo(-1);
        }
    }

    @Test
    void corruptAndTransactionalRequestsAreLeftToTheGate() throws IOException {
        try (RealLog real = new RealLog(dir, "orders")) {
            real.log.appendAsLeader(batch(0), 3);
            metadata(null, "CLOSED");
            ByteBuffer whole = batch(0).buffer();
            for (int length = 0; length < whole.limit(); length++) {
                assertThat(offset(real, 3, MemoryRecords.readableRecords(whole.slice(0, length))))
                        .isEqualTo(-1);
            }
            ByteBuffer two = ByteBuffer.allocate(2 * whole.limit())
                    .put(batch(0).buffer())
                    .put(batch(2).buffer());
            assertThat(offset(real, 3, MemoryRecords.readableRecords(two.flip())))
                    .isEqualTo(-1);
            SimpleRecord record = new SimpleRecord(new byte[1]);
            assertThat(offset(
                            real,
                            3,
                            MemoryRecords.withTransactionalRecords(
                                    Compression.NONE, PRODUCER, (short) 0, 0, record, record)))
                    .isEqualTo(-1);
        }
    }

    @Test
    void batchesOfRemovedProducersExpire() throws IOException {
        AtomicLong clockMs = new AtomicLong();
        ForgottenBatches forgotten = new ForgottenBatches(clockMs::get);
        BatchId id = new BatchId(PRODUCER, (short) 0, 0);
        try (RealLog real = new RealLog(dir, "orders")) {
            real.log.appendAsLeader(batch(0), 3);
            forgotten.keep(real.log, 2);
            clockMs.set(ForgottenBatches.KEEP_MS / 2);
            forgotten.expire();
            assertThat(forgotten.offsetOf(real.log.topicPartition(), id)).isZero();
            clockMs.set(ForgottenBatches.KEEP_MS);
            forgotten.expire();
            assertThat(forgotten.offsetOf(real.log.topicPartition(), id)).isNull();
        }
    }
}
