// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.decision.EpochBlocks;
import io.kmirrord.statemachine.decision.EpochStart;
import io.kmirrord.statemachine.decision.LocalLog;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A source that starts above a mirror partition of 100 records may owe its many offsets to an offset gap. */
final class UnreportedGapTest {
    private static final LocalLog LOG = Walk.log(100, new EpochStart(5, 0));
    private static final long END = 2_000_000_200;

    private static boolean salvages(Memory memory, SourcePosition position, int sourceLeaderEpoch, long sourceEnd) {
        Alignment.Base base = new Alignment.Base(position, sourceLeaderEpoch, 150, sourceEnd, false, false);
        return new CommonBounds(memory, base).mayRetainLess(LOG, 150);
    }

    @Test
    void theLogIsSalvagedIfTheSourceHasHadAStopSince() {
        Memory mirrored = Memory.beginning(null).withTouch(Touch.MIRRORED);
        assertThat(salvages(mirrored, new SourcePosition.Absent(), EpochBlocks.BLOCK, END))
                .isTrue();
        assertThat(salvages(mirrored, new SourcePosition.Absent(), 6, END)).isFalse();
        assertThat(salvages(mirrored, new SourcePosition.Absent(), EpochBlocks.BLOCK, 900))
                .isFalse();
    }

    @Test
    void aReverseMirrorSubtractsTheGapsThatItsSourceReports() {
        SourcePosition known = new SourcePosition.Known(5, 100, 0);
        Memory fresh = Memory.beginning(null);
        OffsetGaps gaps = new OffsetGaps(List.of(new OffsetGaps.Range(160, END - 1)), 0);
        assertThat(salvages(fresh, known, EpochBlocks.BLOCK, END)).isFalse();
        assertThat(salvages(fresh.withOffsetGaps(gaps), known, EpochBlocks.BLOCK, END))
                .isTrue();
    }
}
