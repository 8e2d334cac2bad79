// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.bridge.kafka.ProducerStates;
import io.kmirrord.bridge.kafka.RealLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.server.common.RequestLocal;
import org.apache.kafka.storage.internals.log.AppendOrigin;
import org.apache.kafka.storage.internals.log.VerificationGuard;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The control batches of a stop, on the broker's own log. */
final class StopControlBatchesTest {
    private static final int STOP_EPOCH = 1 << 20;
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

            for (ByteBuffer batch : List.of(abort(), ControlBatch.mark(TOMORROW))) {
                ByteBuffer placed = ControlBatch.at(real.log.logEndOffset(), STOP_EPOCH, batch);
                real.log.appendAsFollower(MemoryRecords.readableRecords(placed), STOP_EPOCH);
            }

            assertThat(real.log.logEndOffset()).isEqualTo(5);
            assertThat(ProducerStates.openTransactions(real.log)).isEmpty();
            assertThat(real.log.latestEpoch()).hasValue(STOP_EPOCH);
        }
    }
}
