// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.decision.EpochStart;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statemachine.decision.LocalLog;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The logs diverge at offset 40, and the source then compacts the evidence away. */
final class ContinuityTest {
    private static final int STOP_EPOCH = 1 << 20;
    private static final LocalLog ONE_EPOCH = Walk.log(60, new EpochStart(5, 0));
    private static final LocalLog TWO_EPOCHS = Walk.log(60, new EpochStart(4, 0), new EpochStart(5, 40));

    private static Walk diverged(int epoch, long endOffset) {
        return Walk.mirroring()
                .result(id -> new Event.SourceDiverged(id, Divergence.EPOCHS, "election", endOffset, epoch));
    }

    private static Walk recoveredByAnotherLeader(Walk failed, Settings settings) {
        return new Walk().lead(21, Walk.desired(1, 1, Desired.MIRRORING), settings, failed.recorded(), Walk.COPIED);
    }

    private static Walk uncompared(Walk walk) {
        return walk.result(id -> new Event.SourceDiverged(id, Divergence.UNCOMPARED, "gone", 60, -1));
    }

    private static Walk remedied(Walk failed) {
        return uncompared(recoveredByAnotherLeader(failed, Walk.withUncleanSupport()));
    }

    private static Walk equalBelow(Walk walk, long commonEnd) {
        return walk.described(ONE_EPOCH)
                .result(id -> new Event.EpochAnswered(id, 5, 70))
                .result(id -> new Event.TailCompared(id, Tail.EQUAL, commonEnd));
    }

    private static Continuity recorded(Walk walk) {
        return walk.recorded().memory().continuity();
    }

    private static void requireTruncation(Walk walk, long offset) {
        assertThat(walk.last().effects()).containsExactly(walk.measuring(offset));
    }

    private static void requireFailed(Walk walk, FailureCode code) {
        assertThat(((PartitionState.Failed) walk.state()).failure().code()).isEqualTo(code);
    }

    @Test
    void aRecoverNeedsAnEqualLastBatch() {
        Walk walk = recoveredByAnotherLeader(diverged(5, 40), Walk.SETTINGS);
        assertThat(recorded(walk).allows(60, 40, true)).isFalse();
        assertThat(recorded(walk).allows(60, -1, false)).isFalse();
        assertThat(recorded(walk).allows(60, 60, true)).isTrue();
        requireFailed(uncompared(walk), FailureCode.SOURCE_DIVERGED);

        walk.request(Walk.desired(1, 2, Desired.MIRRORING)).result(id -> new Event.FetchProgressed(id, 60, false));
        assertThat(recorded(walk)).isEqualTo(Continuity.NONE);
    }

    @Test
    void aDisprovedEpochIsNotExcused() {
        Walk walk = remedied(diverged(4, 70))
                .described(TWO_EPOCHS)
                .result(id -> new Event.EpochAnswered(id, 4, 70, true))
                .result(id -> new Event.EpochAnswered(id, 4, 70))
                .tail(Tail.ABSENT);
        requireTruncation(walk, 40);
        walk.result(id -> new Event.CutMeasured(id, 500, 6)).result(id -> new Event.Salvaged(id, 60, 20, 500));
        assertThat(recorded(walk).proof()).isNotNull();
        walk.result(id -> new Event.CutDone(id, 40))
                .result(Event.BarrierReached::new)
                .tail(Tail.EQUAL);
        assertThat(recorded(walk)).isEqualTo(Continuity.NONE);
    }

    @Test
    void anEpochThatEndsLaterNowIsTruncatedWhereItEnded() {
        requireTruncation(equalBelow(remedied(diverged(5, 40)), 30), 40);
    }

    @Test
    void aFailureOfAnOlderReleaseKeepsOnlyEqualBatches() {
        requireTruncation(equalBelow(remedied(Walk.mirroring().fail(FailureCode.SOURCE_DIVERGED)), 30), 30);
    }

    private static SourcePosition stop(int stopEpoch, Continuity.@Nullable Proof proof, boolean unverified) {
        return new SourcePosition.Known(5, 60, 0, 0, stopEpoch, 0, OffsetGaps.NONE, proof, unverified);
    }

    private static Walk startedAgain(SourcePosition position) {
        DesiredState stop = Walk.desired(1, 1, Desired.STOPPED);
        return diverged(5, 40)
                .request(stop)
                .stopAt(60)
                .lead(STOP_EPOCH, stop)
                .stopAt(60)
                .result(Event.OpenAborted::new)
                .result(id -> new Event.MarkPut(id, 61))
                .result(Event.PartitionOpened::new)
                .request(Walk.desired(2, 0, Desired.MIRRORING))
                .position(position, 6)
                .fenced();
    }

    @Test
    void theProofOutlastsAStopUntilTheSourceHasMirroredThisLog() {
        requireFailed(equalBelow(startedAgain(new SourcePosition.Absent()), 30), FailureCode.TAIL_DIFFERS);
        requireFailed(equalBelow(startedAgain(stop(10, null, false)), 30), FailureCode.TAIL_DIFFERS);
        Walk back = equalBelow(startedAgain(stop(2 * STOP_EPOCH, null, false)), 30);
        assertThat(back.state().name()).isEqualTo(StateName.MIRRORING);
        assertThat(recorded(back)).isEqualTo(Continuity.NONE);
    }

    private static Walk failback(SourcePosition position, boolean overwriteLocal) {
        return new Walk()
                .lead(20, new DesiredState(1, 0, Desired.MIRRORING, overwriteLocal, true))
                .position(position, 6)
                .fenced();
    }

    @Test
    void aFailbackInheritsTheProofAndTheSuspicion() {
        SourcePosition proven = stop(6, new Continuity.Proof(40, 5, 5), false);
        requireFailed(equalBelow(failback(proven, false), 30), FailureCode.TAIL_DIFFERS);
        requireTruncation(equalBelow(failback(proven, true), 30), 40);
        assertThat(recorded(equalBelow(failback(stop(6, null, true), false), 60))
                        .excusedMs())
                .isPositive();
    }

    @Test
    void aDifferenceFoundWhilePreparingSurvivesARetry() {
        SourcePosition position = stop(6, null, false);
        Walk walk = failback(position, false)
                .described(ONE_EPOCH)
                .result(id -> new Event.EpochAnswered(id, 5, 70))
                .differsFrom(40);
        walk.request(Walk.desired(1, 1, Desired.MIRRORING))
                .position(position, 6)
                .fenced();
        requireFailed(equalBelow(walk, 30), FailureCode.TAIL_DIFFERS);
    }

    @Test
    void anExcuseIsRecordedBeforeTheFetcherStartsAndCoversOneLogEnd() {
        Walk walk = uncompared(Walk.mirroring());
        assertThat(walk.last().effects())
                .hasExactlyElementsOfTypes(Effect.PersistState.class, Effect.PutFence.class, Effect.StartFetcher.class);
        assertThat(recorded(walk).allows(60, 40, true)).isTrue();
        assertThat(recorded(walk).allows(61, 40, true)).isFalse();
    }

    @Test
    void aFailbackBelowTheDisputedRecordsNeedsNoConsentAndNoComparableBatch() {
        SourcePosition proven = stop(6, new Continuity.Proof(60, 5, 5), false);
        Walk walk = equalBelow(failback(proven, false), -1);

        assertThat(walk.state().name()).isEqualTo(StateName.MIRRORING);
    }

    @Test
    void anEqualLastBatchRefutesTheProof() {
        Walk walk = equalBelow(failback(stop(6, new Continuity.Proof(40, 5, 5), false), false), 60)
                .tail(Tail.EQUAL);

        assertThat(walk.state().name()).isEqualTo(StateName.MIRRORING);
        assertThat(recorded(walk)).isEqualTo(Continuity.NONE);
    }

    @Test
    void aCompactedEpochIsExcusedUpToTheFirstDisputedOffset() {
        Walk walk = failback(stop(6, new Continuity.Proof(60, -1, 5), false), false)
                .described(TWO_EPOCHS)
                .result(id -> new Event.EpochAnswered(id, 4, 70, true));

        assertThat(walk.last().effects())
                .containsExactly(new Effect.CompareTail(walk.id(), Effect.CompareTail.LOG_END));
    }

    @Test
    void aSalvageThatIsRepeatedBeforeTheTruncationCountsOnce() {
        Walk walk = equalBelow(remedied(diverged(5, 40)), 30)
                .result(id -> new Event.CutMeasured(id, 500, 6))
                .result(id -> new Event.Salvaged(id, 60, 20, 500))
                .lead(22, Walk.desired(1, 1, Desired.MIRRORING), Walk.withUncleanSupport(), null, null);

        equalBelow(walk, 30)
                .result(id -> new Event.CutMeasured(id, 500, 6))
                .result(id -> new Event.Salvaged(id, 60, 20, 500));

        assertThat(walk.memory().cuts()).extracting(Cuts::count, Cuts::records).containsExactly(1, 20L);
    }
}
