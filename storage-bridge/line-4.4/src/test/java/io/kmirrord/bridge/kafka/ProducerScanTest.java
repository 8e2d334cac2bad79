// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.storage.internals.log.ProducerStateEntry;
import org.apache.kafka.storage.internals.log.ProducerStateManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A truncation after an advance scan leaves the same producer state as Kafka's own scan. */
final class ProducerScanTest {
    private static final int BATCHES = 30_000;

    @TempDir
    Path dir;

    enum History {
        ONE_SEGMENT,
        EARLIER_SNAPSHOT,
        CORRUPT_SNAPSHOT,
        SEGMENTS_WITHOUT_SNAPSHOTS,
        CLOSED_SEGMENT
    }

    /** Returns the truncation offset. One transaction is open at that offset and ends later. */
    private static long fill(RealLog real, History history) throws IOException {
        real.mirroredTransaction(3, 100, (short) 2, false, 0);
        for (int batch = 0; batch < BATCHES; batch++) {
            real.mirrored(3, batch % 7, 3 * (batch / 7));
            if (batch == BATCHES / 3 && history != History.ONE_SEGMENT) {
                long base = real.log.roll().baseOffset();
                ProducerStateManager producers = real.log.producerStateManager();
                if (history == History.CORRUPT_SNAPSHOT) {
                    Files.write(producers.fetchSnapshot(base).orElseThrow().toPath(), new byte[3]);
                } else if (history == History.SEGMENTS_WITHOUT_SNAPSHOTS) {
                    producers.deleteSnapshotsBefore(base + 1);
                }
            }
        }
        long offset = real.log.logEndOffset();
        real.mirroredMarker(3, 100, (short) 2, System.currentTimeMillis());
        if (history == History.CLOSED_SEGMENT) {
            real.log.roll();
        }
        real.mirroredTransaction(3, 101, (short) 2, false, 0);
        return offset;
    }

    private static Map<Long, List<Object>> producers(RealLog real) {
        return real.log.producerStateManager().activeProducers().values().stream()
                .collect(Collectors.toMap(
                        ProducerStateEntry::producerId,
                        one -> List.of(one.producerEpoch(), one.lastDataOffset(), one.currentTxnFirstOffset())));
    }

    @ParameterizedTest
    @EnumSource
    void theStateEqualsKafkas(History history) throws IOException {
        try (RealLog stock = new RealLog(dir, "stock");
                RealLog scanned = new RealLog(dir, "scanned")) {
            stock.log.truncateTo(fill(stock, history));
            long offset = fill(scanned, history);

            try (ProducerScan scan = new ProducerScan(scanned.log, offset)) {
                scan.run();
                scan.install(scanned.log);
            }

            assertThat(scanned.log.producerStateManager().fetchSnapshot(offset).isPresent())
                    .isEqualTo(history != History.CORRUPT_SNAPSHOT);
            scanned.log.truncateTo(offset);
            assertThat(producers(scanned)).hasSize(8).isEqualTo(producers(stock));
            assertThat(ProducerStates.firstOpenOffset(scanned.log)).hasValue(0L);
            assertThat(scanned.log.dir().listFiles(File::isDirectory)).isEmpty();
        }
    }

    @Test
    void aRejectedTruncationLeavesNothing() throws IOException {
        try (RealLog real = new RealLog(dir, "orders")) {
            long offset = fill(real, History.ONE_SEGMENT);

            try (ProducerScan scan = new ProducerScan(real.log, offset)) {
                scan.run();
            }

            assertThat(real.log.dir().list()).noneMatch(name -> name.contains("snapshot") || name.contains("kmirrord"));
            assertThat(producers(real)).hasSize(9);
        }
    }
}
