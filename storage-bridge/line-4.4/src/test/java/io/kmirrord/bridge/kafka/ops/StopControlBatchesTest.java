// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.bridge.kafka.ProducerStates;
import io.kmirrord.bridge.kafka.RealLog;
import io.kmirrord.bridge.kafka.TestedLine;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.server.common.RequestLocal;
import org.apache.kafka.storage.internals.log.AppendOrigin;
import org.apache.kafka.storage.internals.log.VerificationGuard;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The control batches of a stop, on the broker's own log. */
final class StopControlBatchesTest {
    private static final int STOP_EPOCH = 1 << 20;
    private static final long HOUR = 3_600_000;
    private static final long TOMORROW = System.currentTimeMillis() + 86_400_000;

    @TempDir
    private Path dir;

    private static ByteBuffer abort() {
        return ControlBatch.abort(TOMORROW, 80, (short) 4, 0);
    }

    @Test
    void controlBatchesAreAppendedRegardlessOfTopicConfigs() throws IOException {
        Map<String, String> closed = Map.of("max.message.bytes", "1", "message.timestamp.type", "LogAppendTime");
        try (RealLog real = new RealLog(dir, "orders", closed)) {
            real.mirroredTransaction(3, 80, (short) 4, false, 0);
            assertThatThrownBy(() -> real.log.appendAsLeader(
                            MemoryRecords.readableRecords(abort()),
                            STOP_EPOCH,
                            AppendOrigin.COORDINATOR,
                            RequestLocal.noCaching(),
                            VerificationGuard.SENTINEL,
                            (short) 0))
                    .as("appended as a client's batch")
                    .isInstanceOf(RecordTooLargeException.class);
            assertThat(ProducerStates.openTransactions(real.log)).hasSize(1);

            for (ByteBuffer batch : List.of(abort(), ControlBatch.mark(TOMORROW, false))) {
                ByteBuffer placed = ControlBatch.at(real.log.logEndOffset(), STOP_EPOCH, batch);
                real.log.appendAsFollower(MemoryRecords.readableRecords(placed), STOP_EPOCH);
            }

            assertThat(real.log.logEndOffset()).isEqualTo(5);
            assertThat(ProducerStates.openTransactions(real.log)).isEmpty();
            assertThat(real.log.latestEpoch()).hasValue(STOP_EPOCH);
        }
    }

    private static void append(RealLog real, ByteBuffer batch) {
        ByteBuffer placed = ControlBatch.at(real.log.logEndOffset(), STOP_EPOCH, batch);
        real.log.appendAsFollower(MemoryRecords.readableRecords(placed), STOP_EPOCH);
    }

    private static ByteBuffer record(long timestampMs) {
        return MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(timestampMs, new byte[1]))
                .buffer();
    }

    /** Returns the log start offset after retention has run on a record, a stop of two hours ago, and another record. */
    private long startAfterRetention(String topic, long recordMs, ByteBuffer ofStop) throws IOException {
        try (RealLog real = new RealLog(dir, topic, Map.of("retention.ms", Long.toString(HOUR)))) {
            append(real, record(recordMs));
            append(real, ofStop);
            append(real, record(recordMs));
            real.log.updateHighWatermark(3);
            real.log.deleteOldSegments();
            return real.log.logStartOffset();
        }
    }

    @Test
    void recordsWithoutTimestampsOutliveAnOldStop() throws IOException {
        long stopMs = System.currentTimeMillis() - 2 * HOUR;
        assertThat(startAfterRetention("mark", -1, ControlBatch.mark(stopMs, false)))
                .isZero();
        assertThat(startAfterRetention("abort", -1, ControlBatch.abort(stopMs, 80, (short) 4, 0)))
                .isZero();
        assertThat(startAfterRetention("commit", -1, ControlBatch.commit(stopMs, 80, (short) 4, 0)))
                .isZero();
        assertThat(startAfterRetention("stamped", -1, ControlBatch.mark(stopMs, true)))
                .isEqualTo(3);
    }

    @Test
    void aStopDoesNotRetainExpiredRecords() throws IOException {
        long recordMs = System.currentTimeMillis() - 2 * HOUR;
        assertThat(startAfterRetention("mark", recordMs, ControlBatch.mark(TOMORROW, false)))
                .isEqualTo(3);
        assertThat(startAfterRetention("abort", recordMs, abort())).isEqualTo(3);
        assertThat(startAfterRetention("stamped", recordMs, ControlBatch.mark(TOMORROW, true)))
                .isZero();
    }

    /** The log has no other file than a rebuilt replica's. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theProducerResetFindsTheTimeOfTheStopInTheLog(boolean withMaxTimestamp) throws IOException {
        try (RealLog real = new RealLog(dir, "orders", Map.of())) {
            real.mirroredTransaction(3, 80, (short) 4, false, 0);
            append(real, ControlBatch.abort(1_000, 80, (short) 4, 0));
            append(real, ControlBatch.mark(2_000, withMaxTimestamp));

            assertThat(TestedLine.create().log().markTimestamp(real.log, 3)).isEqualTo(2_000);
            assertThat(real.log
                            .producerStateManager()
                            .lastEntry(80)
                            .orElseThrow()
                            .lastTimestamp())
                    .isEqualTo(1_000);
        }
    }
}
