// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.decision.EpochBlocks;
import io.kmirrord.statemachine.decision.EpochStart;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statemachine.decision.LocalLog;
import io.kmirrord.statemachine.decision.ReplicaLog;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A log is emptied without {@code --overwrite-local} only if the mirror partition was empty at the stop. */
final class EmptyAtStopTest {
    private static final int E = EpochBlocks.BLOCK;
    private static final DesiredState START = Walk.desired(2, 0, Desired.MIRRORING);
    private static final SourcePosition ABSENT = new SourcePosition.Absent();

    private static Walk stopped(long lmo, int lme) {
        return Walk.stopping()
                .lead(E, Walk.desired(1, 1, Desired.STOPPED))
                .result(id -> new Event.FencePut(id, E))
                .result(id -> new Event.HighWatermarkReached(id, lmo, lme))
                .result(Event.OpenAborted::new)
                .result(id -> new Event.MarkPut(id, lmo))
                .result(Event.PartitionOpened::new);
    }

    private static LocalLog log(long start, long end, int epoch) {
        return new LocalLog(
                start, end, end, List.of(new EpochStart(epoch, start)), false, true, List.of(new ReplicaLog(1, -1)));
    }

    private static Walk restarted(Walk stopped, SourcePosition source, LocalLog log) {
        return stopped.request(START).position(source, 5).fenced().described(log);
    }

    private static Walk failedBack(SourcePosition source, LocalLog log) {
        return new Walk().lead(5, START).position(source, E).fenced().described(log);
    }

    private static SalvageOrigin afterOwnStop(long lmo) {
        return new SalvageOrigin(SalvageOrigin.START, lmo, -1, E);
    }

    private static void requireSalvagedAndEmptied(Walk walk, long end, SalvageOrigin origin) {
        long from = origin.lmo();
        walk.result(id -> new Event.CutMeasured(id, 900, 0));
        assertThat(walk.last().effects())
                .containsExactly(new Effect.Salvage(walk.id(), from, 900, SalvageReason.FULL_COPY, origin));
        walk.result(id -> new Event.Salvaged(id, end, end - from, 900));
        assertThat(walk.last().effects()).endsWith(new Effect.RestartAt(walk.id(), 0, end));
    }

    private static FailureCode failure(Walk walk) {
        return ((PartitionState.Failed) walk.state()).failure().code();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 60})
    void aDrillOfANewOrExpiredPartitionEnds(long lmo) {
        requireSalvagedAndEmptied(
                restarted(stopped(lmo, -1), ABSENT, log(lmo, lmo + 3, E)), lmo + 3, afterOwnStop(lmo));
    }

    @Test
    void theTestRecordsMayHaveBeenCompacted() {
        LocalLog log = new LocalLog(0, 9, 9, List.of(new EpochStart(E, 0)), true, true, List.of(new ReplicaLog(1, 7)));
        requireSalvagedAndEmptied(restarted(stopped(0, -1), ABSENT, log), 9, afterOwnStop(0));
    }

    @Test
    void aFailbackEmptiesAPartitionOfWhichNothingWasReplicated() {
        requireSalvagedAndEmptied(
                failedBack(new SourcePosition.Known(-1, 0, 0), log(0, 3, 5)),
                3,
                new SalvageOrigin(SalvageOrigin.FAILBACK, 0, -1, -1));
    }

    @Test
    void aDrillAfterAnEarlierFailbackIsJudgedByItsOwnStop() {
        SourcePosition earlier = new SourcePosition.Known(3, 20, 0);
        requireSalvagedAndEmptied(restarted(stopped(60, -1), earlier, log(60, 63, E)), 63, afterOwnStop(60));
    }

    @Test
    void aFailbackAfterAnEarlierStopOfThisClusterIsJudgedByTheSourcesStop() {
        SourcePosition later = new SourcePosition.Known(-1, 60, 0, 0, 2 * E, 0, OffsetGaps.NONE, null, false);
        requireSalvagedAndEmptied(
                restarted(stopped(20, 5), later, log(60, 63, E)),
                63,
                new SalvageOrigin(SalvageOrigin.FAILBACK, 60, -1, 2 * E));
    }

    @Test
    void mirroredRecordsThatWereDeletedAfterTheStopStillNeedConsent() {
        assertThat(failure(restarted(stopped(60, 5), ABSENT, log(60, 63, E)))).isEqualTo(FailureCode.CUT_TO_EMPTY);
        assertThat(failure(failedBack(new SourcePosition.Known(5, 60, 0), log(60, 63, 5))))
                .isEqualTo(FailureCode.CUT_TO_EMPTY);
    }

    @Test
    void anEmptyStopDoesNotCountAfterALaterOne() {
        SourcePosition later = new SourcePosition.Known(E, 60, 0);
        assertThat(failure(restarted(stopped(0, -1), later, log(70, 80, E)))).isEqualTo(FailureCode.CUT_TO_EMPTY);
        SourcePosition earlier = new SourcePosition.Known(-1, 0, 0);
        assertThat(failure(restarted(stopped(60, 5), earlier, log(60, 63, E)))).isEqualTo(FailureCode.CUT_TO_EMPTY);
    }

    @Test
    void recordsThatAnotherMirrorHasReplicatedSinceStillNeedConsent() {
        assertThat(failure(restarted(stopped(0, -1), ABSENT, log(0, 50, 5)))).isEqualTo(FailureCode.CUT_TO_EMPTY);
    }

    @Test
    void aCompactedHistoryBelowTheEmptyMirrorPartitionStillNeedsConsent() {
        LocalLog log =
                new LocalLog(0, 70, 70, List.of(new EpochStart(5, 0)), true, true, List.of(new ReplicaLog(1, 65)));
        Walk walk =
                failedBack(new SourcePosition.Known(-1, 60, 0), log).result(id -> new Event.EpochAnswered(id, 5, 60));
        assertThat(failure(walk)).isEqualTo(FailureCode.CUT_TO_EMPTY);
    }

    @Test
    void theLimitsAndTheConfirmedEndStillApply() {
        Walk large = restarted(stopped(0, -1), ABSENT, log(0, 500, E)).result(id -> new Event.CutMeasured(id, 900, 0));
        assertThat(failure(large)).isEqualTo(FailureCode.CUT_OVER_LIMIT);
        Walk late = stopped(0, -1)
                .request(new DesiredState(2, 0, Desired.MIRRORING, false, false, Map.of(3, 2L), Map.of(), null, 0))
                .position(ABSENT, 5)
                .fenced()
                .described(log(0, 3, E));
        assertThat(failure(late)).isEqualTo(FailureCode.CUT_OVER_LIMIT);
    }
}
