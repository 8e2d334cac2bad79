// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import static io.kmirrord.statemachine.Walk.log;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.assessment.Loss;
import io.kmirrord.model.assessment.Quantity;
import io.kmirrord.model.assessment.SourceEnd;
import io.kmirrord.statemachine.decision.CutDecision;
import io.kmirrord.statemachine.decision.EpochExchange;
import io.kmirrord.statemachine.decision.EpochStart;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statemachine.decision.LocalLog;
import io.kmirrord.statemachine.decision.PlannedCut;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Epoch 0, offset 0 and equal values in the decisions that truncate or open a partition, or report a loss. */
final class BoundariesTest {
    private static Walk rewinding(long end, int lastEpoch, LocalLog log) {
        Rewind rewind =
                new Rewind(Map.of(Walk.PARTITION.partition(), new Rewind.Target(end, lastEpoch, List.of())), false);
        return Walk.mirroring()
                .request(new DesiredState(1, 1, Desired.STOPPED, false, false, Map.of(), Map.of(), rewind, 0))
                .stopAt(log.leo())
                .described(log);
    }

    private static void assertFailed(Walk walk, FailureCode code) {
        assertThat(walk.state())
                .isInstanceOfSatisfying(
                        PartitionState.Failed.class,
                        failed -> assertThat(failed.failure().code()).isEqualTo(code));
    }

    @Test
    void aRewindWithinEpochZeroTruncatesAndDoesNotEmptyTheLog() {
        Walk walk = rewinding(50, 0, log(80, new EpochStart(0, 0)));
        assertThat(walk.led().core().memory().plannedCut()).isEqualTo(new PlannedCut(50, false, 0, 1 << 20));
    }

    @ParameterizedTest
    @CsvSource({"0, 5", "5, 0"})
    void aRewindIsRejectedIfOnlyTheTargetOrOnlyTheLogHasEpochZero(int ofTarget, int ofLog) {
        assertFailed(rewinding(50, ofTarget, log(80, new EpochStart(ofLog, 0))), FailureCode.REWIND_REJECTED);
    }

    @Test
    void aTruncationWithinEpochZeroNeedsNoConsent() {
        CutDecision decision =
                CutDecision.decide(log(80, new EpochStart(0, 0)), 50, 0, new CutDecision.Consent(false, false, false));
        assertThat(decision).isEqualTo(new CutDecision.Cut(new PlannedCut(50, false, 0, -1)));
    }

    @Test
    void aPartitionDoesNotOpenInTheEpochOfItsLastMirroredBatch() {
        Walk walk = Walk.stopping()
                .result(id -> new Event.FencePut(id, 1 << 20))
                .result(id -> new Event.HighWatermarkReached(id, 60, 1 << 20));
        assertFailed(walk, FailureCode.EPOCH_LIMIT);
    }

    @ParameterizedTest
    @CsvSource({"0, 0, 0", "7, 0, 7"})
    void theLagOfAnEmptyLogIsExact(long sourceEnd, long destinationEnd, long lag) {
        SourceEnd source = new SourceEnd(0, sourceEnd, 1_000, SourceEnd.Basis.LIVE);
        assertThat(Loss.lag(source, destinationEnd)).isEqualTo(new Quantity.Exact(lag, 1_000));
        assertThat(Loss.lag(source, destinationEnd, OffsetGaps.NONE)).isEqualTo(new Quantity.Exact(lag, 1_000));
    }

    private static Walk failingBack(DesiredState desired, SourcePosition position, LocalLog log) {
        return new Walk().lead(20, desired).position(position, 6).fenced().described(log);
    }

    @Test
    void aRewindMayEndAtALogEndAboveTheHighWatermark() {
        Walk walk =
                Walk.mirroring().request(Walk.rewind(1, 80, false)).stopAt(70).described(log(80, new EpochStart(5, 0)));

        assertThat(walk.memory().plannedCut()).isEqualTo(new PlannedCut(80, false, 5, 1 << 20));
    }

    @Test
    void aTruncationToTheLogStartOffsetNeedsConsentAlthoughAnEpochPrecedesIt() {
        LocalLog log = new LocalLog(50, 80, 80, List.of(new EpochStart(5, 0)), false, true, List.of());

        assertThat(CutDecision.decide(log, 50, 0, new CutDecision.Consent(false, true, false)))
                .isInstanceOf(CutDecision.Refused.class);
    }

    @Test
    void aLastMirrorEpochOfZeroBoundsTheCommonRecords() {
        Walk walk = failingBack(
                Walk.desired(1, 0, Desired.MIRRORING),
                new SourcePosition.Known(0, 60, 0),
                log(80, new EpochStart(0, 0), new EpochStart(1, 40)));

        assertThat(walk.last().effects()).containsExactly(new Effect.AskSourceEpoch(walk.id(), 0));
    }

    @Test
    void aConfirmationCoversTheLastRecordThatTheOperatorWasShown() {
        DesiredState confirmed = new DesiredState(
                1, 0, Desired.MIRRORING, false, true, Map.of(Walk.PARTITION.partition(), 80L), Map.of(), null, 0);
        Function<Long, Walk> endingAt =
                end -> failingBack(confirmed, new SourcePosition.Known(5, 60, 0), log(end, new EpochStart(5, 0)))
                        .result(id -> new Event.EpochAnswered(id, 5, 60))
                        .tail(Tail.EQUAL);

        Walk walk = endingAt.apply(80L);
        assertThat(walk.last().effects()).containsExactly(walk.measuring(60));
        assertFailed(endingAt.apply(81L), FailureCode.CUT_OVER_LIMIT);
    }

    @Test
    void anEmptyStopAtTheSameOffsetOnTheSourceCountsAndAFullOneDoesNot() {
        LocalLog written = new LocalLog(60, 63, 63, List.of(new EpochStart(1 << 20, 60)), false, true, List.of());

        assertThat(wasEmptyAtStop(5, -1, written)).isTrue();
        assertThat(wasEmptyAtStop(-1, 5, written)).isTrue();
        assertThat(wasEmptyAtStop(5, 5, written)).isFalse();
    }

    private static boolean wasEmptyAtStop(int ownLme, int sourceLme, LocalLog log) {
        Memory memory = Memory.beginning(new Position("source-cluster", ownLme, 60, 1 << 20, 0))
                .withContact("source-cluster", 0);
        return new CommonBounds(
                        memory, new Alignment.Base(new SourcePosition.Known(sourceLme, 60, 0), 5, 0, 100, false, false))
                .wasEmptyAtStop(log);
    }

    @Test
    void theFenceOfLeaderEpochZeroIsRecordedOnce() {
        DesiredState start = Walk.desired(1, 0, Desired.MIRRORING);
        Walk walk = new Walk()
                .lead(0, start)
                .position(new SourcePosition.Absent(), 5)
                .fenced();

        walk.lead(1, start).position(new SourcePosition.Absent(), 5).fenced();

        assertThat(walk.memory().openEpoch()).isZero();
    }

    @Test
    void aSourceEpochThatEqualsTheLocalOneCannotExcuseAClientsBatch() {
        Memory memory = Memory.beginning(null).withSourceEpoch(19, 20);

        assertThat(memory.withSourceEpoch(20, 20).highestSourceEpoch()).isEqualTo(19);
    }

    @Test
    void aProofOfTheStopEpochOutlastsThatStop() {
        Continuity proven = new Continuity(new Continuity.Proof(40, 5, 7), 0, 0);

        assertThat(proven.after(7)).isEqualTo(proven);
        assertThat(proven.after(8)).isEqualTo(Continuity.NONE);
    }

    @Test
    void theLowerOfTwoProofsCountsAlsoAtOffsetAndEpochZero() {
        Continuity proven = new Continuity(new Continuity.Proof(40, 5, 7), 0, 0);

        assertThat(proven.diverged(new Continuity.Proof(0, 0, 6)).proof()).isEqualTo(new Continuity.Proof(0, 0, 7));
        assertThat(Continuity.NONE
                        .diverged(new Continuity.Proof(0, 0, 6))
                        .diverged(proven.proof())
                        .proof())
                .isEqualTo(new Continuity.Proof(0, 0, 7));
        assertThat(new Continuity.Proof(60, 0, 7).start(log(80, new EpochStart(0, 0), new EpochStart(1, 40))))
                .isEqualTo(40);
    }

    @Test
    void aLogWithoutAComparableBatchContinuesOnlyIfItIsNotCompacted() {
        assertThat(Continuity.NONE.allows(60, -1, false)).isTrue();
        assertThat(Continuity.NONE.allows(60, -1, true)).isFalse();
        assertThat(Continuity.NONE.allows(60, 0, false)).isFalse();
    }

    @Test
    void anAnchorOfEpochZeroDetectsAnElection() {
        assertThat(new Anchor(50, 40, 0).wanted(50)).isEqualTo(40);
        assertThat(new Anchor(0, 0, 3).epochAt(0)).isEqualTo(-1);
    }

    @Test
    void aRestartedDaemonContinuesInItsOwnLeaderEpoch() {
        Walk walk = new Walk()
                .lead(
                        20,
                        Walk.desired(1, 0, Desired.MIRRORING),
                        Walk.SETTINGS,
                        Walk.mirroring().recorded(),
                        Walk.COPIED);

        assertThat(walk.state().name()).isEqualTo(StateName.MIRRORING);
    }

    @Test
    void aStopAfterABatchOfEpochZeroWasNotEmpty() {
        assertThat(new Position("source-cluster", 0, 60, 1 << 20, 0).wasEmpty()).isFalse();
    }

    @Test
    void anEpochThatEndsOnTheSourceBeforeItBeginsLocallyIsNotCommon() {
        LocalLog log = log(80, new EpochStart(3, 0), new EpochStart(5, 40));

        assertThat(EpochExchange.answer(log, new EpochExchange.Ask(5, 80), 5, 30))
                .isEqualTo(new EpochExchange.Ask(3, 30));
    }

    @Test
    void theGenerationOrdersRecordsBeforeTheLeaderEpochDoes() {
        assertThat(new EffectId(1, 2, 1)).isGreaterThan(new EffectId(1, 1, 9)).isLessThan(new EffectId(2, 0, 0));
    }

    @Test
    void aRecordedGapCoversNoOtherOffsets() {
        Gaps gaps = Gaps.NONE.with(80, 100, OffsetGaps.NONE);

        assertThat(gaps.holds(80, 100)).isTrue();
        assertThat(gaps.holds(80, 101)).isFalse();
        assertThat(gaps.holds(70, 100)).isFalse();
    }

    @Test
    void anEmptyLogRestartsOnlyIfTheSourceHasReusedOffsetsBelowIt() {
        LocalLog empty = new LocalLog(50, 50, 50, List.of(), false, false, List.of());
        LocalLog expired = new LocalLog(50, 50, 50, List.of(new EpochStart(0, 50)), false, false, List.of());

        assertThat(restartsBelow(empty, 0)).isTrue();
        assertThat(restartsBelow(empty, 50)).isFalse();
        assertThat(restartsBelow(expired, 0)).isFalse();
    }

    private static boolean restartsBelow(LocalLog log, long anchored) {
        Memory memory = Memory.beginning(null).withTouch(Touch.MIRRORED).withAnchor(new Anchor(50, anchored, 3));
        return new CommonBounds(memory, new Alignment.Base(new SourcePosition.Absent(), 5, 0, 100, false, false))
                .beginsElsewhere(log, 0);
    }

    @Test
    void aFailureThatNoFenceConfirmsStaysAFailureOfALocalLog() {
        Recorded failed = Walk.mirroring().fail(FailureCode.SOURCE_DIVERGED).recorded();

        Walk walk = new Walk().lead(21, Walk.desired(1, 0, Desired.MIRRORING), Walk.SETTINGS, failed, null);

        assertThat(walk.failure()).isEqualTo(FailureCode.SOURCE_DIVERGED);
        assertThat(walk.memory().touch()).isEqualTo(Touch.UNTOUCHED);
    }
}
