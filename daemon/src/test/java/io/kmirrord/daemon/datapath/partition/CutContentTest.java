// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.protocol.BatchHeader;
import io.kmirrord.statemachine.decision.EpochBlocks;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CutContentTest {
    private static final int STOP = EpochBlocks.BLOCK;

    private static BatchHeader batch(int epoch, int attributes, long producer, int records) {
        return new BatchHeader(
                0, 100, 0, epoch, 0, (short) attributes, records - 1, 0, 0, producer, (short) 0, 0, records);
    }

    private static BatchHeader data(int epoch, int records) {
        return batch(epoch, 0, 7, records);
    }

    private static BatchHeader marker(int epoch) {
        return batch(epoch, 0x30, 7, 1);
    }

    private static BatchHeader mark(int epoch) {
        return batch(epoch, 0x20, -1, 1);
    }

    /** Adds one batch at a time, as reads can end anywhere. */
    private static CutContent of(BatchHeader... batches) {
        CutContent content = new CutContent();
        List.of(batches).forEach(batch -> content.add(List.of(batch)));
        return content;
    }

    @Test
    void theMarkAndTheAbortsOfAStopAreNotCounted() {
        CutContent drill = of(marker(STOP), marker(STOP), mark(STOP + 1), data(STOP + 1, 6), marker(STOP + 1));
        assertThat(drill.records()).isEqualTo(7);
        assertThat(drill.ownRecords()).isEqualTo(3);
        assertThat(drill.bytes()).isEqualTo(500);
    }

    @Test
    void aClientsMarkerRightBeforeAStopIsCounted() {
        assertThat(of(data(3, 5), marker(3), marker(STOP), mark(STOP)).records())
                .isEqualTo(6);
    }

    @Test
    void anOffsetGapBelongsToTheStopButCompactedOffsetsBetweenTwoStopsDoNot() {
        assertThat(of(mark(STOP), markAt(5_000, STOP)).ownOffsets()).isEqualTo(5_001);
        assertThat(of(mark(STOP), markAt(5_000, 2 * STOP)).ownOffsets()).isEqualTo(2);
    }

    private static BatchHeader markAt(long offset, int epoch) {
        return new BatchHeader(0, 100, offset, epoch, 0, (short) 0x20, 0, 0, 0, -1, (short) 0, 0, 1);
    }
}
