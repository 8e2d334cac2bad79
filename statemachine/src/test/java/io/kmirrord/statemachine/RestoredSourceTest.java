// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import static io.kmirrord.statemachine.Walk.log;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.PartitionState.Failed;
import io.kmirrord.statemachine.decision.EpochStart;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statemachine.decision.LocalLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Logs whose leader epochs agree further than their batches. */
final class RestoredSourceTest {
    private static final LocalLog LOG = log(200, new EpochStart(5, 0));

    private static Walk diverged(Settings settings) {
        return Walk.mirroring(settings).result(id -> new Event.SourceDiverged(id, Divergence.BATCHES, "other records"));
    }

    private static Walk recovering(long epochEnd) {
        return diverged(Walk.withUncleanSupport())
                .described(LOG)
                .result(id -> new Event.EpochAnswered(id, 5, epochEnd));
    }

    private static Walk failingBack(boolean overwriteLocal, long lmo) {
        return new Walk()
                .lead(20, new DesiredState(1, 0, Desired.MIRRORING, overwriteLocal, true))
                .position(new SourcePosition.Known(5, lmo, 0), 5)
                .fenced()
                .described(LOG)
                .result(id -> new Event.EpochAnswered(id, 5, lmo));
    }

    private static void requireUntouched(Walk walk, FailureCode code) {
        assertThat(((Failed) walk.state()).failure().code()).isEqualTo(code);
        assertThat(walk.steps().stream().flatMap(step -> step.effects().stream()))
                .noneMatch(effect -> effect instanceof Effect.Truncate || effect instanceof Effect.RestartAt);
    }

    private static Walk requireTruncatedTo120(Walk walk, SalvageReason reason) {
        walk.result(id -> new Event.CutMeasured(id, 500, 5));
        assertThat(walk.last().effects())
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields("origin")
                .containsExactly(new Effect.Salvage(walk.id(), 120, 500, reason, SalvageOrigin.NONE));
        walk.result(id -> new Event.Salvaged(id, 200, 80, 500));
        assertThat(walk.last().effects()).endsWith(new Effect.Truncate(walk.id(), 120, 200, 5));
        walk.result(id -> new Event.CutDone(id, 120));
        assertThat(walk.last().effects())
                .as("the epoch is reused, so no follower can find the truncation itself")
                .containsExactly(new Effect.AwaitBarrier(walk.id(), 120, true));
        return walk.result(Event.BarrierReached::new);
    }

    @Test
    void byDefaultThePartitionFailsAndKeepsItsRecords() {
        requireUntouched(diverged(Walk.SETTINGS), FailureCode.SOURCE_DIVERGED);
    }

    @ParameterizedTest
    @ValueSource(longs = {150, 200, 300})
    void aRecoveryTruncatesAfterTheLastEqualBatchWhereverTheEpochEnds(long epochEnd) {
        Walk walk = requireTruncatedTo120(recovering(epochEnd).differsFrom(120), SalvageReason.ULE_RECOVERY);
        assertThat(walk.tail(Tail.EQUAL).state().name()).isEqualTo(StateName.MIRRORING);
    }

    private static int recordedSourceEpoch(Walk walk) {
        return ((Effect.PersistState) walk.last().effects().get(0))
                .recorded()
                .memory()
                .highestSourceEpoch();
    }

    @Test
    void theHighestReplicableSourceEpochIsRecordedOnce() {
        Walk walk = Walk.mirroring();
        assertThat(recordedSourceEpoch(walk)).isEqualTo(5);
        assertThat(recordedSourceEpoch(walk.result(id -> new Event.SourceEpochSeen(id, 7))))
                .isEqualTo(7);
        assertThat(walk.result(id -> new Event.SourceEpochSeen(id, 7)).last().effects())
                .isEmpty();
        assertThat(walk.result(id -> new Event.SourceEpochSeen(id, 4)).last().effects())
                .isEmpty();
        assertThat(recordedSourceEpoch(walk.result(id -> new Event.SourceEpochSeen(id, 20))))
                .as("a client's write can have the DLE")
                .isEqualTo(7);
    }

    @Test
    void aRecoveryTruncatesAnEpochThatTheSourceHasNotReachedAgain() {
        Walk walk = diverged(Walk.withUncleanSupport())
                .described(log(200, new EpochStart(5, 0), new EpochStart(7, 120)))
                .result(id -> new Event.EpochAnswered(id, -1, -1))
                .result(id -> new Event.EpochAnswered(id, 5, 300))
                .tail(Tail.EQUAL);
        requireTruncatedTo120(walk, SalvageReason.ULE_RECOVERY);
    }

    @Test
    void theLimitsApplyToTheWholeTruncation() {
        Walk walk = recovering(190).differsFrom(50).result(id -> new Event.CutMeasured(id, 500, 5));
        requireUntouched(walk, FailureCode.CUT_OVER_LIMIT);
    }

    @Test
    void aRecoveryNeverEmptiesTheLog() {
        requireUntouched(recovering(300).differsFrom(-1), FailureCode.SOURCE_LOST_DATA);
    }

    @Test
    void aSecondRestoreDuringTheRecoveryIsFollowedByARetry() {
        Walk walk = requireTruncatedTo120(recovering(300).differsFrom(120), SalvageReason.ULE_RECOVERY)
                .differsFrom(110);
        assertThat(((Failed) walk.state()).failure().code()).isEqualTo(FailureCode.SOURCE_UNSTABLE);
        assertThat(walk.result(Event.RetryDue::new).state().name()).isEqualTo(StateName.ULE_RECOVERY);
    }

    @ParameterizedTest
    @ValueSource(longs = {150, 200})
    void aFailbackTruncatesBelowTheConfirmedOffsetOnlyWithConsent(long lmo) {
        requireUntouched(failingBack(false, lmo).differsFrom(120), FailureCode.TAIL_DIFFERS);
        requireTruncatedTo120(failingBack(true, lmo).differsFrom(120), SalvageReason.PREPARING);
    }

    @Test
    void theSalvageOfAWholeLogRecordsWhereTheLogsPartInsteadOfTheStopsLmo() {
        Walk walk = failingBack(true, 150)
                .differsFrom(120)
                .result(id -> new Event.CutMeasured(id, 500, 5, 0, "the cleaner has passed it", 0))
                .result(id -> new Event.CutMeasured(id, 900, 5));

        assertThat(walk.last().effects())
                .containsExactly(new Effect.Salvage(
                        walk.id(),
                        0,
                        900,
                        SalvageReason.FULL_COPY,
                        new SalvageOrigin(SalvageOrigin.FAILBACK, 120, 5, -1)));
    }

    private static Walk failingBackOverAMissingEpoch(long nextEpochStart, boolean compacted) {
        return new Walk()
                .lead(20, new DesiredState(1, 0, Desired.MIRRORING, false, true))
                .position(new SourcePosition.Known(7, 180, 0), 9)
                .fenced()
                .described(log(200, new EpochStart(5, 0), new EpochStart(7, 120)))
                .result(id -> new Event.EpochAnswered(id, 5, nextEpochStart, compacted));
    }

    @Test
    void aFailbackKeepsAnEpochOnlyIfTheSourceCompactedAllOfItAway() {
        Walk kept = failingBackOverAMissingEpoch(180, true);
        assertThat(kept.last().effects()).containsExactly(new Effect.CompareTail(kept.id(), 180));
        Walk unproven = failingBackOverAMissingEpoch(180, false);
        assertThat(unproven.last().effects()).containsExactly(new Effect.AskSourceEpoch(unproven.id(), 5));
        Walk overwritten = failingBackOverAMissingEpoch(179, true);
        assertThat(overwritten.last().effects()).containsExactly(new Effect.AskSourceEpoch(overwritten.id(), 5));
    }
}
