// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.GroupOffset.Situation;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StopOffsetsTest {
    private static final int STOP_EPOCH = 1_000;
    private static final Position AT_10 = new Position("west", 3, 10, STOP_EPOCH, 0);
    private static final EffectId ID = new EffectId(1, STOP_EPOCH, 1);

    private static StopOffsets stop(Touch touch, long stoppedEnd, long mark) {
        Memory memory = Memory.beginning(null)
                .withTouch(touch)
                .withContact("west", 1)
                .withCuts(Cuts.NONE.stoppedAt(stoppedEnd));
        return StopOffsets.of(new Recorded(
                ID, StateName.STOPPING, "", StateName.STOPPING, memory, -1, AT_10, STOP_EPOCH, mark, null, 0, -1, 0));
    }

    @Test
    void onlyOffsetsThatTheStopAppendedCount() {
        assertThat(stop(Touch.MIRRORED, 0, 12)).isEqualTo(new StopOffsets(10, 13));
        assertThat(stop(Touch.MIRRORED, 0, 9)).as("unmarked").isEqualTo(StopOffsets.NONE);
        assertThat(stop(Touch.MIRRORED, 0, -1)).isEqualTo(StopOffsets.NONE);
        assertThat(stop(Touch.UNTOUCHED, 20, 5_010)).as("an earlier stop's gap").isEqualTo(StopOffsets.NONE);
        assertThat(stop(Touch.CUT, 20, 20)).as("a drill's records remain").isEqualTo(new StopOffsets(20, 21));
        assertThat(stop(Touch.CUT, 0, 20)).as("recorded by an older daemon").isEqualTo(StopOffsets.NONE);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # offset, log start, high watermark, truncated to, members, commit
            9,  0,  13, -1, false, -1
            10, 0,  13, -1, false, 13
            12, 0,  13, -1, false, 13
            13, 0,  13, -1, false, -1
            10, 0,  13, -1, true,  -1
            10, 0,  20, -1, false, 13
            15, 0,  20, -1, false, -1
            10, 0,  12, -1, false, -1
            2,  10, 13, -1, false, 13
            99, 0,  13, 10, false, 13
            13, 0,  13, 10, false, -1
            10, 0,  13, 9,  false, 9
            """)
    void aGroupMovesOnlyIfItHasNothingToRead(
            long offset, long start, long end, long cutTo, boolean active, long expected) {
        Situation now = new Situation(
                StateName.STOPPING, start, end, null, new GroupOffset.Committed(offset, -1), -1, active, cutTo);
        GroupOffset decided = new StopOffsets(10, 13).skip(now, GroupOffset.beforeOpening(now));
        assertThat(decided instanceof GroupOffset.Commit commit ? commit.offset() : -1)
                .isEqualTo(expected);
    }

    @Test
    void aNewStartDiscardsTheStopUnlessTheSourceHasReplicatedIt() {
        Memory started = Memory.beginning(AT_10)
                .withTouch(Touch.MIRRORED)
                .withContact("west", 1)
                .withSourceEpoch(3, STOP_EPOCH);
        Memory truncated =
                started.withCuts(new Cuts(1, 0, 70, List.of(new Cuts.Cut(ID, SalvageReason.PREPARING, 10, 11, 0, 70))));
        assertThat(DiscardedStop.of(started)).isEmpty();
        assertThat(DiscardedStop.of(truncated)).contains(new DiscardedStop(10, 11));
        assertThat(DiscardedStop.of(started.withAnchor(new Anchor(0, 0, 3))))
                .contains(new DiscardedStop(10, Long.MAX_VALUE));
        assertThat(DiscardedStop.of(truncated.withSourceEpoch(2 * STOP_EPOCH, 3 * STOP_EPOCH)))
                .isEmpty();
    }
}
