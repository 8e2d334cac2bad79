// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A log counts as transactional by its producers or by its last batch. */
final class LeaderLogsTest {
    private final PartitionLine line = TestedLine.create().partition();

    @TempDir
    Path dir;

    @Test
    void aTransactionIsFoundAfterItsProducerHasExpired() throws IOException {
        try (RealLog real = new RealLog(dir, "monthly")) {
            real.mirroredTransaction(3, 100, (short) 2, true, System.currentTimeMillis());
            real.log.producerStateManager().removeExpiredProducers(Long.MAX_VALUE);
            assertThat(ProducerStates.hasEndedTransaction(real.log)).isFalse();
            assertThat(LeaderLogs.hasTransactions(line, real.log)).isTrue();
        }
    }

    @Test
    void anEmptyLogPlainRecordsAndTheMarkAreNoTransactions() throws IOException {
        try (RealLog real = new RealLog(dir, "plain")) {
            assertThat(LeaderLogs.hasTransactions(line, real.log)).isFalse();
            real.mirrored(3, 100, 0);
            assertThat(LeaderLogs.hasTransactions(line, real.log)).isFalse();
            real.mark(4, System.currentTimeMillis());
            assertThat(LeaderLogs.hasTransactions(line, real.log)).isFalse();
        }
    }
}
