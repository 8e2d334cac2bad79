// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.decision.EpochStart;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stops that a new leader or a retry repeats. */
final class RepeatedStopTest {
    private static final int E = 1 << 20;
    private static final DesiredState STOP = Walk.desired(1, 1, Desired.STOPPED);

    private static Walk repeated(DesiredState stop, long lmo, long mark) {
        return Walk.mirroring()
                .request(stop)
                .lead(E, stop)
                .stopAt(lmo)
                .result(Event.OpenAborted::new)
                .result(id -> new Event.MarkPut(id, mark))
                .lead(E + 1, stop)
                .stopAt(lmo);
    }

    @ParameterizedTest
    @CsvSource({"60, 60", "60, 62", "0, 0"})
    void itOpensWithoutASecondMark(long lmo, long mark) {
        Walk walk = repeated(STOP, lmo, mark);
        assertThat(walk.last().effects()).endsWith(new Effect.OpenPartition(walk.id(), E));

        Recorded stopped = walk.result(Event.PartitionOpened::new).recorded();
        assertThat(stopped.state()).isEqualTo(StateName.STOPPED);
        assertThat(stopped.openedAt()).isEqualTo(mark + 1);
        assertThat(StopOffsets.of(stopped)).isEqualTo(new StopOffsets(lmo, mark + 1));
    }

    @Test
    void itChecksARequestedOffsetGapBeforeItOpens() {
        Walk walk = repeated(
                new DesiredState(1, 1, Desired.STOPPED, false, false, Map.of(), Map.of(), null, 1_000), 60, 60);

        walk.result(Event.OpenAborted::new);

        assertThat(walk.last().effects()).containsExactly(new Effect.PutMark(walk.id(), 60, 1_000));
    }

    @Test
    void itMarksAgainAfterAConsistentFailoverThatAPlainStopHasReplaced() {
        Walk walk = Walk.mirroring()
                .request(Walk.rewind(1, 50, false))
                .lead(E, Walk.rewind(1, 50, false))
                .stopAt(80)
                .described(Walk.log(80, new EpochStart(5, 0)))
                .result(id -> new Event.Salvaged(id, 80, 30, 300))
                .result(id -> new Event.CutDone(id, 50))
                .result(Event.BarrierReached::new)
                .result(id -> new Event.HighWatermarkReached(id, 50, 5))
                .result(Event.OpenAborted::new)
                .result(id -> new Event.MarkPut(id, 51));

        walk.lead(E + 1, Walk.desired(1, 2, Desired.STOPPED)).stopAt(50);

        assertThat(walk.last().effects()).endsWith(new Effect.AbortOpen(walk.id()));
    }

    @Test
    void aLogThatMovedDuringTheTruncationOfAConsistentFailoverIsRetriedOnce() {
        Function<Walk, Walk> truncating = walk -> walk.stopAt(80)
                .described(Walk.log(80, new EpochStart(5, 0)))
                .result(id -> new Event.Salvaged(id, 80, 30, 300));
        Walk walk = truncating.apply(Walk.mirroring().request(Walk.rewind(1, 50, false)));
        assertThat(walk.fail(FailureCode.LOG_MOVED).failure()).isEqualTo(FailureCode.LOG_MOVED);

        walk = truncating.apply(walk.result(Event.RetryDue::new));
        assertThat(walk.fail(FailureCode.LOG_MOVED).failure()).isEqualTo(FailureCode.REWIND_REJECTED);
    }
}
