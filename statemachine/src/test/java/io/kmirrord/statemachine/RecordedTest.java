// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.decision.PlannedCut;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The facts that commands and the coordinator derive from the record of a stop. */
final class RecordedTest {
    private static final int E = 1 << 20;

    private static Recorded recorded(Memory memory, @Nullable Position position, long mark) {
        return new Recorded(
                new EffectId(1, E, 1),
                StateName.STOPPED,
                "",
                StateName.STOPPED,
                memory,
                -1,
                position,
                E,
                mark,
                null,
                0,
                -1,
                1);
    }

    private static Recorded stop(long lmo, long mark, long contactMs) {
        return recorded(Memory.beginning(null), new Position("source-cluster", 5, lmo, E, contactMs), mark);
    }

    @Test
    void clientWritesFollowTheMarkWhichIsAtLmoUnlessItIsRecorded() {
        assertThat(stop(60, 62, 0).openedAt()).isEqualTo(63);
        assertThat(stop(60, -1, 0).openedAt()).isEqualTo(61);
        assertThat(stop(1, 0, 0).openedAt()).isEqualTo(1);
        assertThat(recorded(Memory.beginning(null), Position.NOTHING, -1).openedAt())
                .isZero();
        assertThat(stop(1, 0, 0).isUnmarked()).isTrue();
        assertThat(stop(60, 60, 0).isUnmarked()).isFalse();
    }

    @Test
    void aStopIsFailedBackOnceTheSourceMirrorsThisClusterOrHasReplicatedTheMark() {
        Recorded stop = stop(60, 60, 0);

        assertThat(List.of(
                        new SourcePosition.Loop(List.of("east")),
                        new SourcePosition.ReverseNotStopped("east", "MIRRORING"),
                        new SourcePosition.Known(E, 61, 0)))
                .allMatch(stop::isFailedBack);
        assertThat(List.of(
                        new SourcePosition.Absent(),
                        new SourcePosition.Unreadable("denied"),
                        new SourcePosition.Known(0, 70, 0)))
                .noneMatch(stop::isFailedBack);
    }

    @Test
    void theLmoOfAnExpiredLogShowsWhetherItHadReplicatedTheStop() {
        assertThat(stop(60, 60, 0).isReplicatedBy(-1, 61, -1)).isTrue();
        assertThat(stop(60, 60, 0).isReplicatedBy(-1, 60, -1)).isFalse();
        assertThat(recorded(Memory.beginning(null), Position.NOTHING, -1).isReplicatedBy(-1, 0, -1))
                .isFalse();
    }

    @Test
    void theEarliestKnownContactOfAnyPartitionCounts() {
        Recorded unfinished = recorded(Memory.beginning(null), null, -1);

        assertThat(Recorded.earliestContactMs(
                        List.of(stop(60, 60, 900), stop(60, 60, 0), stop(60, 60, 700), unfinished)))
                .isEqualTo(700);
        assertThat(Recorded.earliestContactMs(List.of(unfinished))).isZero();
    }

    @Test
    void aTruncationIsUnconfirmedFromItsSalvageUntilAllReplicasHaveTruncated() {
        Memory planned = Memory.beginning(null).withPlannedCut(new PlannedCut(60, false, 0, 1));
        Memory salvaged = planned.withCuts(new Cuts(1, 20, 200, List.of()));

        assertThat(recorded(salvaged, null, -1).isTruncating()).isTrue();
        assertThat(recorded(planned, null, -1).isTruncating()).isFalse();
        assertThat(recorded(salvaged.withPlannedCut(new PlannedCut(60, false, -1, 1)), null, -1)
                        .isTruncating())
                .isFalse();
    }

    @Test
    void theRecordsThatAStoppedStartHasNotTruncatedBeginAtItsTruncationOffsetOrAtLmo() {
        Memory stopped = Memory.beginning(null).withCuts(Cuts.NONE.stoppedAt(80));
        Position earlier = new Position("source-cluster", 5, 60, E, 0);

        assertThat(recorded(stopped, earlier, -1).untruncatedFrom()).isEqualTo(60);
        assertThat(recorded(stopped.withPlannedCut(new PlannedCut(50, false, 5, 6)), earlier, -1)
                        .untruncatedFrom())
                .isEqualTo(50);
        assertThat(recorded(stopped.withPlannedCut(new PlannedCut(0, true, 5, 6)), earlier, -1)
                        .untruncatedFrom())
                .isEqualTo(60);
        assertThat(recorded(stopped, null, -1).untruncatedFrom()).isEqualTo(-1);
    }

    @Test
    void aDrillIsDiscardedOnlyIfTheSourcesEpochIsBelowItsStop() {
        Memory restarted = Memory.beginning(new Position("source-cluster", 0, 60, E, 0))
                .withContact("source-cluster", 1)
                .withTouch(Touch.MIRRORED)
                .withCuts(new Cuts(
                        1,
                        20,
                        200,
                        List.of(new Cuts.Cut(new EffectId(2, E, 1), SalvageReason.PREPARING, 60, 80, 20, 200))));

        assertThat(DiscardedStop.of(restarted.withSourceEpoch(0, 2 * E))).contains(new DiscardedStop(60, 80));
        assertThat(DiscardedStop.of(restarted.withSourceEpoch(E, 2 * E))).isEmpty();
    }
}
