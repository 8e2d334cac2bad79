// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Response;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The bridge's reads of a log with many batches, producers or leader epochs. */
final class LongHistoryTest {
    private static final int STOP_EPOCH = 1 << 20;

    private final RealLog real;

    LongHistoryTest(@TempDir Path dir) throws IOException {
        real = new RealLog(dir, "orders");
    }

    @AfterEach
    void close() {
        real.close();
    }

    @ParameterizedTest
    @CsvSource({
        "STOPPING, 0, 15000, 1, true",
        "STOPPING, -1, 15000, 1, false",
        "STOPPED, 0, 15000, 1, false",
        "STOPPING, 0, 100, 1, false",
        "STOPPING, 0, 15000, 15000, false"
    })
    void aStopTakesASnapshotOnlyIfItAvoidsALongScan(
            String phase, int aboveStopEpoch, int batches, int producers, boolean taken) {
        for (int batch = 0; batch < batches; batch++) {
            real.mirrored(3, batch % producers, 3 * (batch / producers));
        }
        String fence = "v1;dr;1;" + phase + ";" + STOP_EPOCH + ";";
        new ProducerSnapshots()
                .atStop(
                        real.log,
                        new MirroredPart(new FenceEntry(fence, Fence.parse(fence)), 0, STOP_EPOCH + aboveStopEpoch));
        assertThat(real.log.producerStateManager().fetchSnapshot(3L * batches).isPresent())
                .isEqualTo(taken);
    }

    @Test
    void threeEpochsDescribeAStop() {
        PartitionLine line = TestedLine.create().partition();
        assertThat(line.epochsAround(real.log, -1)).isEmpty();
        for (int batch = 0; batch < 10; batch++) {
            real.mirrored(2 * batch, 1, 3 * batch);
        }
        Response.EpochEntry last = new Response.EpochEntry(18, 27);
        for (int stopEpoch : List.of(7, 8)) {
            assertThat(line.epochsAround(real.log, stopEpoch))
                    .containsExactly(new Response.EpochEntry(6, 9), new Response.EpochEntry(8, 12), last);
        }
        assertThat(line.epochsAround(real.log, STOP_EPOCH)).containsExactly(last);
        assertThat(line.epochsAround(real.log, -1)).containsExactly(new Response.EpochEntry(0, 0), last);
    }

    @Test
    void transactionsAreFoundWithoutCopyingTheProducers() {
        int producers = 20_000;
        for (int id = 0; id < producers; id++) {
            real.mirrored(3, id, 0);
        }
        assertThat(ProducerStates.firstOpenOffset(real.log)).isEmpty();
        real.mirroredTransaction(3, producers, (short) 2, false, 0);
        assertThat(ProducerStates.hasEndedTransaction(real.log)).isFalse();
        assertThat(ProducerStates.openTransactions(real.log))
                .containsExactly(new Response.OpenTransaction(producers, (short) 2, 3L * producers, -1));

        com.sun.management.ThreadMXBean threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        ProducerStates.openTransactions(real.log);
        ProducerStates.hasEndedTransaction(real.log);
        assertThat(threads.getCurrentThreadAllocatedBytes() - before)
                .as("bytes allocated")
                .isLessThan(producers);

        real.mirroredMarker(3, producers, (short) 2, 1);
        assertThat(ProducerStates.hasEndedTransaction(real.log)).isTrue();
        assertThat(ProducerStates.openTransactions(real.log)).isEmpty();
    }
}
