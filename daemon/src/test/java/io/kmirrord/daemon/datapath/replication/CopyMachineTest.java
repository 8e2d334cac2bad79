// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.daemon.source.SourceLeader;
import io.kmirrord.protocol.Backoff;
import io.kmirrord.statemachine.Divergence;
import io.kmirrord.statemachine.Tail;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Feeds events to the replication state machine and checks the state, effects and reason. */
final class CopyMachineTest {
    private static final Limits LIMITS =
            new Limits(2, 1000, new Backoff(Duration.ofMillis(100), Duration.ofSeconds(10)), 3, 1 << 20);
    private static final SourceLeader SOURCE = new SourceLeader(1, 5);

    private final CopyMachine machine = new CopyMachine(LIMITS);
    private CopyState state = CopyState.initial(15, -1);
    private List<CopyEffect> effects = List.of();
    private @Nullable String reason;

    private void play(CopyEvent event) {
        CopyStep step = machine.step(state, event, () -> 0L);
        state = step.next();
        effects = step.effects();
        reason = step.reason();
    }

    private long attempt() {
        return state.head().attempt();
    }

    private void reportSource(@Nullable SourceLeader source) {
        play(new CopyEvent.SourceChanged(new SourceStatus(source, null)));
    }

    private static CopyEffect seen(int epoch) {
        return new CopyEffect.Report(new CopyReport.EpochSeen(epoch));
    }

    private static CopyEffect progressed(long end) {
        return new CopyEffect.Report(new CopyReport.Progressed(end, true));
    }

    private static CopyEffect progressedBehind(long end) {
        return new CopyEffect.Report(new CopyReport.Progressed(end, false));
    }

    private CopyReport reported() {
        return effects.stream()
                .filter(CopyEffect.Report.class::isInstance)
                .map(effect -> ((CopyEffect.Report) effect).report())
                .reduce((first, second) -> second)
                .orElseThrow();
    }

    private Failure failure() {
        return ((CopyReport.Failed) reported()).failure();
    }

    private void begun(long start, long end, long highWatermark, int lastEpoch) {
        play(new CopyEvent.Begun(attempt(), 77, start, end, highWatermark, lastEpoch, -1));
    }

    /** Led at epoch 15, log [0, 100) up to epoch 4, replicated. */
    private void mirroring() {
        reportSource(SOURCE);
        begun(0, 100, 100, 4);
        play(new CopyEvent.TailChecked(attempt(), 4, 100, Tail.ABSENT));
        assertThat(state.phase()).isEqualTo(CopyPhase.COPYING);
    }

    private void fetched(long lastOffset, int epoch, int bytes) {
        play(new CopyEvent.Fetched(
                attempt(),
                new BatchRange(lastOffset, lastOffset, lastOffset + 1, epoch, epoch, bytes, 1, 0),
                1_000_000,
                0));
    }

    private void refused(Operation operation, ErrorCode code) {
        play(new CopyEvent.Refused(attempt(), operation, code, -1, "because"));
    }

    @Test
    void startsWhenLedLocallyAndTheSourceHasALeader() {
        reportSource(null);
        assertThat(state.phase()).isEqualTo(CopyPhase.WAITING);
        assertThat(effects).isEmpty();
        reportSource(SOURCE);
        assertThat(state.phase()).isEqualTo(CopyPhase.BEGINNING);
        assertThat(effects).containsExactly(seen(5), new CopyEffect.Begin(attempt(), 15, 5));
    }

    @Test
    void anEmptyLogIsFetchedFromItsEndImmediately() {
        reportSource(SOURCE);
        begun(0, 0, 0, -1);
        assertThat(state.phase()).isEqualTo(CopyPhase.COPYING);
        assertThat(effects).containsExactly(new CopyEffect.Fetch(attempt(), SOURCE, 0, -1));
    }

    @Test
    void theTailIsComparedBeforeTheFirstFetch() {
        reportSource(SOURCE);
        begun(0, 100, 100, 4);
        assertThat(effects).containsExactly(new CopyEffect.CheckTail(attempt(), 5, 4, 100));
        play(new CopyEvent.TailChecked(attempt(), 4, 170, Tail.ABSENT));
        assertThat(effects).containsExactly(new CopyEffect.Fetch(attempt(), SOURCE, 100, 4));
    }

    @Test
    void anotherBatchUnderTheSameEpochsIsADivergence() {
        reportSource(SOURCE);
        begun(0, 100, 100, 4);
        play(new CopyEvent.TailChecked(attempt(), 4, 170, Tail.DIFFERENT, 60));
        requireDiverged(Divergence.BATCHES);
    }

    @Test
    void aSourceWithoutAnyCommonBatchHasLostItsData() {
        reportSource(SOURCE);
        begun(0, 100, 100, 4);
        play(new CopyEvent.TailChecked(attempt(), 4, 170, Tail.DIFFERENT));
        requireDiverged(Divergence.SHORTER);
    }

    @Test
    void aSourceBatchAcrossTheLogEndIsADivergence() {
        reportSource(SOURCE);
        begun(0, 100, 100, 4);
        play(new CopyEvent.TailChecked(attempt(), 4, 170, Tail.ABSENT));
        play(new CopyEvent.Fetched(attempt(), new BatchRange(90, 169, 170, 4, 4, 500, 1, 0), 170, 0));
        requireDiverged(Divergence.BATCHES);
    }

    private void requireDiverged(Divergence kind) {
        assertThat(state.phase()).isEqualTo(CopyPhase.ENDED);
        assertThat(reported())
                .isInstanceOfSatisfying(
                        CopyReport.Diverged.class,
                        diverged -> assertThat(diverged.divergence()).isEqualTo(kind));
    }

    @Test
    @DisplayName("Diverged log end: the end offset of a lower epoch is not a common tail")
    void epochAndEndOffsetMustBothMatch() {
        reportSource(SOURCE);
        begun(0, 100, 100, 4);
        play(new CopyEvent.TailChecked(attempt(), 3, 100, Tail.ABSENT));
        assertThat(state.phase()).isEqualTo(CopyPhase.ENDED);
        assertThat(reported()).isInstanceOfSatisfying(CopyReport.Diverged.class, diverged -> {
            assertThat(diverged.divergence()).isEqualTo(Divergence.EPOCHS);
            assertThat(diverged.detail())
                    .contains("leader epoch 3 ends at offset 100 on the source", "epoch 4 up to offset 100");
        });
    }

    @Test
    void appendsExactlyTheFetchedBatchesAndKeepsFetching() {
        mirroring();
        fetched(149, 5, 300);
        assertThat(effects)
                .containsExactly(
                        new CopyEffect.Append(attempt(), 77, 100), new CopyEffect.Fetch(attempt(), SOURCE, 150, 5));
        fetched(199, 5, 300);
        assertThat(effects)
                .as("two in flight are the limit")
                .containsExactly(new CopyEffect.Append(attempt(), 77, 150));
        play(new CopyEvent.Appended(attempt(), 150, 150));
        assertThat(effects).containsExactly(progressedBehind(200), new CopyEffect.Fetch(attempt(), SOURCE, 200, 5));
    }

    @Test
    void neverRunsFurtherAheadOfTheHighWatermarkThanTheBound() {
        mirroring();
        fetched(149, 5, 1000);
        assertThat(effects).containsExactly(new CopyEffect.Append(attempt(), 77, 100));
        play(new CopyEvent.Appended(attempt(), 150, 100));
        assertThat(effects).containsExactly(progressedBehind(150));
        assertThat(((CopyState.Copying) state).progress().wantsHighWatermark()).isTrue();
        play(new CopyEvent.HighWatermark(attempt(), 149));
        assertThat(effects).isEmpty();
        play(new CopyEvent.HighWatermark(attempt(), 150));
        assertThat(effects).containsExactly(new CopyEffect.Fetch(attempt(), SOURCE, 150, 5));
    }

    @Test
    void theFetchContinuesAfterAResponseWithoutData() {
        mirroring();
        play(new CopyEvent.Fetched(attempt(), null, 100, 0));
        assertThat(effects).containsExactly(progressed(100));
        assertThat(state.phase()).isEqualTo(CopyPhase.COPYING);
    }

    @Test
    void nothingIsAppendedAfterTombstonesThatMayBeMissing() {
        mirroring();
        play(new CopyEvent.TombstonesMissed(attempt(), 100));
        assertThat(effects)
                .containsExactly(
                        new CopyEffect.StopFetch(), new CopyEffect.Report(new CopyReport.TombstonesMissed(100)));
    }

    @Test
    void followsTheLogStartOfTheSourceUpToTheHighWatermark() {
        mirroring();
        play(new CopyEvent.Fetched(attempt(), null, 100, 40));
        assertThat(effects).as("not before it is allowed").containsExactly(progressed(100));
        play(new CopyEvent.LogStartAllowed(attempt(), 40));
        assertThat(effects).containsExactly(new CopyEffect.SetLogStart(attempt(), 15, 40));
        play(new CopyEvent.Fetched(attempt(), null, 100, 101));
        play(new CopyEvent.LogStartAllowed(attempt(), 101));
        assertThat(effects).as("one at a time").isEmpty();
        play(new CopyEvent.LogStartSet(attempt(), 40));
        assertThat(effects).as("101 is above the high watermark").isEmpty();
        play(new CopyEvent.HighWatermark(attempt(), 120));
        assertThat(effects).containsExactly(new CopyEffect.SetLogStart(attempt(), 15, 101));
        refused(Operation.SET_LOG_START, ErrorCode.ABOVE_HIGH_WATERMARK);
        assertThat(state.phase()).as("the rejection must not block replication").isEqualTo(CopyPhase.COPYING);
    }

    @Test
    @DisplayName("Missing agent: nothing is opened while DLE is not strictly above SLE")
    void waitsForAHigherLeaderEpoch() {
        reportSource(new SourceLeader(1, 15));
        assertThat(state.phase()).isEqualTo(CopyPhase.WAITING);
        assertThat(effects).containsExactly(seen(15));
        reportSource(new SourceLeader(1, 14));
        assertThat(effects).contains(new CopyEffect.Begin(attempt(), 15, 14));
        begun(0, 0, 0, -1);
        reportSource(new SourceLeader(1, 15));
        assertThat(state.phase()).isEqualTo(CopyPhase.WAITING);
        assertThat(effects).containsExactly(new CopyEffect.StopFetch(), seen(15));
    }

    @Test
    @DisplayName(
            "Corrupt leader epoch: a batch epoch that metadata does not confirm is fetched again, then ENDED, and raises nothing")
    void anUnconfirmedBatchEpochIsCorruption() {
        for (int round = 1; round <= 3; round++) {
            if (round > 1) {
                play(new CopyEvent.TimerFired(attempt()));
            } else {
                reportSource(SOURCE);
            }
            begun(0, 0, 0, -1);
            fetched(10, 6, 100);
            assertThat(effects).noneMatch(effect -> effect instanceof CopyEffect.Append);
            if (round < 3) {
                assertThat(state.phase()).isEqualTo(CopyPhase.WAITING);
                assertThat(effects).contains(new CopyEffect.RefreshSource());
            }
        }
        assertThat(state.phase()).isEqualTo(CopyPhase.ENDED);
        assertThat(reason).contains("leader epoch 6, above the source's leader epoch 5", "3 times");
    }

    @Test
    @DisplayName("Source data loss: a source that ends below the mirror partition fails it, and nothing is changed")
    void dataLossOnTheSourceIsNotReplicated() {
        mirroring();
        play(new CopyEvent.SourceFailed(attempt(), Errors.OFFSET_OUT_OF_RANGE, "x"));
        assertThat(effects).containsExactly(new CopyEffect.StopFetch(), new CopyEffect.ListOffsets(attempt(), 5));
        play(new CopyEvent.OffsetsListed(attempt(), 0, 60));
        assertThat(state.phase()).isEqualTo(CopyPhase.ENDED);
        assertThat(reported())
                .isEqualTo(new CopyReport.Diverged(
                        Divergence.SHORTER,
                        "the source ends at offset 60, below the destination's log end offset 100",
                        60));
        reportSource(new SourceLeader(2, 6));
        assertThat(state.phase())
                .as("a new source leader does not bring the data back")
                .isEqualTo(CopyPhase.ENDED);
    }

    @Test
    @DisplayName(
            "Source data loss: a source that was emptied, and possibly written to again, has lost data, because no election empties a log")
    void aSourceWithNoneOfTheReplicatedRecordsHasLostItsData() {
        reportSource(SOURCE);
        begun(20, 100, 100, 4);
        play(new CopyEvent.TailChecked(attempt(), 4, 20, Tail.ABSENT));
        assertThat(state.phase()).isEqualTo(CopyPhase.ENDED);
        assertThat(((CopyReport.Diverged) reported()).divergence()).isEqualTo(Divergence.SHORTER);
    }

    @Test
    void aGapIsReportedWithItsOffsets() {
        mirroring();
        play(new CopyEvent.SourceFailed(attempt(), Errors.OFFSET_OUT_OF_RANGE, "x"));
        play(new CopyEvent.OffsetsListed(attempt(), 140, 900));
        assertThat(state.phase()).isEqualTo(CopyPhase.ENDED);
        assertThat(reported()).isEqualTo(new CopyReport.Gap(100, 140));
    }

    @Test
    void aDivergingEpochFails() {
        mirroring();
        play(new CopyEvent.Diverged(attempt(), 3, 80));
        assertThat(state.phase()).isEqualTo(CopyPhase.ENDED);
        assertThat(reason).contains("leader epoch 3 ends at offset 80 on the source", "epoch 4 up to offset 100");
    }

    @Test
    @DisplayName("Two writers: an expired token restarts at the leader's log end, with a backoff if that repeats")
    void twoDaemonsDoNotInvalidateEachOthersTokenIndefinitely() {
        mirroring();
        fetched(149, 5, 10);
        refused(Operation.APPEND, ErrorCode.TOKEN_DEAD);
        assertThat(state.phase()).isEqualTo(CopyPhase.BEGINNING);
        assertThat(effects).contains(new CopyEffect.Begin(attempt(), 15, 5));
        begun(0, 0, 0, -1);
        fetched(49, 5, 10);
        refused(Operation.APPEND, ErrorCode.TOKEN_DEAD);
        assertThat(state.phase()).isEqualTo(CopyPhase.WAITING);
        assertThat(effects).contains(new CopyEffect.Schedule(attempt(), 200));
    }

    @Test
    void aSuccessfulAppendResetsTheConsecutiveFailures() {
        mirroring();
        fetched(149, 5, 10);
        refused(Operation.APPEND, ErrorCode.DISK_LOW);
        assertThat(state.head().failures()).isEqualTo(1);
        play(new CopyEvent.TimerFired(attempt()));
        begun(0, 100, 100, 4);
        play(new CopyEvent.TailChecked(attempt(), 4, 200, Tail.ABSENT));
        fetched(149, 5, 10);
        play(new CopyEvent.Appended(attempt(), 150, 150));
        assertThat(state.head().failures()).isZero();
    }

    @Test
    void aForeignEpochMayBeDueToStaleSourceMetadata() {
        reportSource(SOURCE);
        refused(Operation.BEGIN, ErrorCode.FOREIGN_WRITE);
        assertThat(state.phase()).isEqualTo(CopyPhase.WAITING);
        assertThat(effects).contains(new CopyEffect.RefreshSource());
        reportSource(new SourceLeader(2, 6));
        refused(Operation.BEGIN, ErrorCode.FOREIGN_WRITE);
        play(new CopyEvent.TimerFired(attempt()));
        refused(Operation.BEGIN, ErrorCode.FOREIGN_WRITE);
        assertThat(state.phase()).isEqualTo(CopyPhase.ENDED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSourceThatReturnsWithALowerEpochHasDiverged(boolean seenByAnEarlierCopy) {
        if (seenByAnEarlierCopy) {
            state = CopyState.initial(15, 5);
        } else {
            mirroring();
        }
        reportSource(new SourceLeader(1, 3));
        for (int doubt = 1; doubt < LIMITS.doubtfulAttempts(); doubt++) {
            assertThat(effects).contains(new CopyEffect.Begin(attempt(), 15, 5));
            begun(0, 100, 100, 4);
            assertThat(effects).as("the metadata may be stale").contains(new CopyEffect.RefreshSource());
            play(new CopyEvent.TimerFired(attempt()));
        }
        begun(0, 100, 100, 4);
        assertThat(effects).containsExactly(new CopyEffect.CheckTail(attempt(), 3, 3, 100));
        play(new CopyEvent.TailChecked(attempt(), 3, 170, Tail.DIFFERENT, 60));
        assertThat(((CopyReport.Diverged) reported()).divergence()).isEqualTo(Divergence.EPOCHS);
    }

    @Test
    void aSourceEpochThatWasNeverReplicatedDoesNotHideAForeignWrite() {
        reportSource(new SourceLeader(1, 15));
        reportSource(SOURCE);
        assertThat(effects).contains(new CopyEffect.Begin(attempt(), 15, 5));
    }

    @Test
    void otherFailuresDoNotExhaustTheRetriesForSuspectedCorruption() {
        reportSource(SOURCE);
        for (int i = 0; i < 10; i++) {
            play(new CopyEvent.Unanswered(attempt(), Operation.BEGIN, "no bridge"));
            play(new CopyEvent.TimerFired(attempt()));
        }
        refused(Operation.BEGIN, ErrorCode.FOREIGN_WRITE);
        assertThat(state.phase()).isEqualTo(CopyPhase.WAITING);
    }

    @Test
    void theStartOffsetOfALogThatStartsInsideABatchIsSetAgain() {
        reportSource(SOURCE);
        begun(40, 40, 40, -1);
        play(new CopyEvent.Fetched(attempt(), new BatchRange(37, 44, 45, 5, 5, 100, 1, 0), 90, 40));
        assertThat(effects).contains(new CopyEffect.Append(attempt(), 77, 40));
        assertThat(effects).noneMatch(CopyEffect.SetLogStart.class::isInstance);
        play(new CopyEvent.Appended(attempt(), 45, 45));
        assertThat(effects).contains(new CopyEffect.SetLogStart(attempt(), 15, 40));
    }

    @Test
    void aBlockerIsReported() {
        mirroring();
        Failure blocker = new Failure(FailureCode.SOURCE_TOPIC_RECREATED, "another topic id");
        play(new CopyEvent.SourceChanged(new SourceStatus(SOURCE, blocker)));
        assertThat(state.phase()).isEqualTo(CopyPhase.ENDED);
        assertThat(failure()).isEqualTo(blocker);
        reportSource(SOURCE);
        assertThat(state.phase()).isEqualTo(CopyPhase.ENDED);
    }

    @Test
    void anOldMessageFormatFailsWithARemedy() {
        mirroring();
        play(new CopyEvent.Unusable(attempt(), FailureCode.OLD_MESSAGE_FORMAT, "message format 1"));
        assertThat(state.phase()).isEqualTo(CopyPhase.ENDED);
        assertThat(failure().code()).isEqualTo(FailureCode.OLD_MESSAGE_FORMAT);
        assertThat(failure().detail()).contains("message format 1");
    }

    @Test
    void aBatchTooLargeForTheSegmentFailsWithARemedy() {
        mirroring();
        fetched(149, 5, 10);
        refused(Operation.APPEND, ErrorCode.TOO_LARGE);
        assertThat(state.phase()).isEqualTo(CopyPhase.ENDED);
        assertThat(failure().code()).isEqualTo(FailureCode.RECORD_TOO_LARGE);
    }

    @Test
    void outcomesOfAnotherAttemptAreIgnored() {
        mirroring();
        CopyState before = state;
        play(new CopyEvent.Refused(attempt() - 1, Operation.APPEND, ErrorCode.TOO_LARGE, -1, "late"));
        play(new CopyEvent.TimerFired(attempt() - 1));
        play(new CopyEvent.Fetched(attempt() + 1, new BatchRange(1, 1, 2, 5, 5, 5, 1, 0), 10, 0));
        assertThat(state).isEqualTo(before);
    }

    private void anchorEndsAt(int epoch, long endOffset) {
        reportSource(SOURCE);
        play(new CopyEvent.Begun(attempt(), 77, 200, 200, 200, -1, 3));
        assertThat(effects).containsExactly(new CopyEffect.CheckTail(attempt(), 5, 3, 200));
        play(new CopyEvent.TailChecked(attempt(), epoch, endOffset, Tail.ABSENT));
    }

    @Test
    void anEmptyLogDetectsThatTheSourceReusedOffsetsBelowIt() {
        anchorEndsAt(2, 100);
        assertThat(reported()).isInstanceOfSatisfying(CopyReport.Diverged.class, diverged -> {
            assertThat(diverged.divergence()).isEqualTo(Divergence.BELOW_START);
            assertThat(diverged.offset()).isEqualTo(100);
        });
    }

    @Test
    void anEmptyLogContinuesAfterACleanElection() {
        anchorEndsAt(2, 200);
        assertThat(effects).containsExactly(new CopyEffect.Fetch(attempt(), SOURCE, 200, -1));
    }

    @Test
    void nothingIsFetchedAfterAnUncomparedBatchUnlessTheLogIsEmpty() {
        reportSource(SOURCE);
        begun(100, 100, 100, 4);
        play(new CopyEvent.TailUncompared(attempt(), new CopyEvent.TailCompacted(attempt(), 3)));
        assertThat(effects).containsExactly(new CopyEffect.Fetch(attempt(), SOURCE, 100, 3));

        play(new CopyEvent.Diverged(attempt(), 2, 150));
        play(new CopyEvent.TimerFired(attempt()));
        begun(0, 100, 100, 4);
        play(new CopyEvent.TailUncompared(attempt(), new CopyEvent.TailCompacted(attempt(), 2)));
        assertThat(state.phase()).isEqualTo(CopyPhase.ENDED);
        assertThat(reported())
                .isEqualTo(new CopyReport.Diverged(
                        Divergence.UNCOMPARED,
                        "the batch before offset 100 can no longer be compared with the source",
                        100));
    }

    @Test
    void anEpochThatDisappearsDuringReplicationIsComparedAndReplacedByTheListedOne() {
        mirroring();
        play(new CopyEvent.Diverged(attempt(), 3, 150));
        play(new CopyEvent.TimerFired(attempt()));
        begun(0, 100, 100, 4);
        play(new CopyEvent.TailCompacted(attempt(), 3));
        assertThat(effects).containsExactly(new CopyEffect.Fetch(attempt(), SOURCE, 100, 3));
    }
}
