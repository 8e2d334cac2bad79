// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import static io.kmirrord.statemachine.Walk.desired;
import static io.kmirrord.statemachine.Walk.log;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.PartitionState.Failed;
import io.kmirrord.statemachine.PartitionState.Mirroring;
import io.kmirrord.statemachine.decision.EpochStart;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statemachine.decision.LocalLog;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class MirroringTest {
    private static final DesiredState START = desired(1, 0, Desired.MIRRORING);

    private static Walk withUncleanSupport() {
        return new Walk()
                .lead(20, START, Walk.withUncleanSupport(), null, null)
                .position(new SourcePosition.Absent(), 5)
                .fenced()
                .described(Walk.EMPTY)
                .tail(Tail.ABSENT);
    }

    private static Failed failed(Walk walk) {
        return (Failed) walk.state();
    }

    @Test
    void aSourceEpochThatReachesTheLocalEpochIsFencedFirst() {
        Walk walk = Walk.mirroring().result(id -> new Event.SourceEpochSeen(id, 20));
        assertThat(walk.last().effects())
                .containsSubsequence(new Effect.StopFetcher(walk.id()), new Effect.RaiseEpoch(walk.id(), 30));
        walk.result(Event.EpochRaised::new);
        assertThat(walk.state().name()).isEqualTo(StateName.EPOCH_FENCING);
        walk.lead(30, START);
        assertThat(walk.state()).isInstanceOf(Mirroring.class);
    }

    @Test
    void theEpochIsRaisedDuringReplicationWhenTheSourceEpochApproachesIt() {
        Walk walk = Walk.mirroring().result(id -> new Event.SourceEpochSeen(id, 17));
        assertThat(walk.state()).isInstanceOf(Mirroring.class);
        assertThat(walk.last().effects()).hasSize(2).startsWith(new Effect.RaiseEpoch(walk.id(), 27));
        assertThat(walk.last().effects().get(1)).isInstanceOf(Effect.PersistState.class);
        walk.result(id -> new Event.SourceEpochSeen(id, 16));
        assertThat(walk.last().effects()).isEmpty();
    }

    @Test
    void dataLossOnTheSourceLeavesTheLogUnchanged() {
        Walk off = Walk.mirroring().result(id -> new Event.SourceDiverged(id, Divergence.SHORTER, "ends at 0"));
        assertThat(failed(off).failure().code()).isEqualTo(FailureCode.SOURCE_LOST_DATA);
        assertThat(failed(off).nextRetryMs()).isEqualTo(-1);
        Walk on = withUncleanSupport()
                .result(id -> new Event.SourceDiverged(id, Divergence.SHORTER, "ends at 0"))
                .described(log(80, new EpochStart(5, 0)))
                .result(id -> new Event.EpochAnswered(id, -1, -1));
        assertThat(failed(on).failure().code()).isEqualTo(FailureCode.SOURCE_LOST_DATA);
        assertThat(on.steps().stream().flatMap(step -> step.effects().stream()))
                .noneMatch(effect -> effect instanceof Effect.Truncate || effect instanceof Effect.RestartAt);
    }

    @Test
    void anUncleanElectionOnTheSourceIsFollowedOnlyIfConfigured() {
        Walk off = Walk.mirroring().result(id -> new Event.SourceDiverged(id, Divergence.EPOCHS, "5 ends at 50"));
        assertThat(failed(off).failure().code()).isEqualTo(FailureCode.SOURCE_DIVERGED);
        Walk on = withUncleanSupport()
                .result(id -> new Event.SourceDiverged(id, Divergence.EPOCHS, "5 ends at 50"))
                .described(log(80, new EpochStart(5, 0)))
                .result(id -> new Event.EpochAnswered(id, 5, 50))
                .tail(Tail.EQUAL)
                .result(id -> new Event.CutMeasured(id, 500, 7));
        assertThat(on.last().effects())
                .containsExactly(new Effect.Salvage(on.id(), 50, 500, SalvageReason.ULE_RECOVERY, SalvageOrigin.NONE));
        on.result(id -> new Event.Salvaged(id, 80, 20, 200))
                .result(id -> new Event.CutDone(id, 50))
                .result(Event.BarrierReached::new)
                .tail(Tail.EQUAL);
        assertThat(on.state()).isInstanceOf(Mirroring.class);
    }

    @Test
    void anUnconfirmedDivergenceIsRetriedWithBackoff() {
        LocalLog empty = new LocalLog(2, 2, 2, List.of(), false, false, List.of());
        Walk walk = withUncleanSupport()
                .result(id -> new Event.SourceDiverged(id, Divergence.SHORTER, "ends at 1"))
                .described(empty);
        assertThat(failed(walk).failure().code()).isEqualTo(FailureCode.SOURCE_UNSTABLE);
        assertThat(walk.result(Event.RetryDue::new).state()).isInstanceOf(Mirroring.class);
    }

    @Test
    void anEpochSeenOnlyInABatchIsCorruption() {
        Walk walk = Walk.mirroring().fail(FailureCode.CORRUPT_EPOCH);
        assertThat(failed(walk).nextRetryMs()).isPositive();
        assertThat(walk.last().effects()).noneMatch(Effect.RaiseEpoch.class::isInstance);
    }

    /** Otherwise transactions that ended in the gap would stay open permanently on the destination. */
    @Test
    void nothingIsReplicatedAfterAGapUntilTheLogRestarts() {
        Walk walk = Walk.mirroring();
        walk.result(id -> new Event.GapFound(id, 60, 100));
        assertThat(walk.last().effects())
                .endsWith(new Effect.StopFetcher(walk.id()), new Effect.ReadSourcePosition(walk.id()));
        behindGap(walk, 0, 60, 100);
        assertThat(walk.last().effects())
                .startsWith(new Effect.ReportGap(before(walk), 60, 100))
                .endsWith(new Effect.RestartAt(walk.id(), 100, 60));
        assertThat(gaps(walk)).isEqualTo(new Gaps(1, 40, 60, 100));
        walk.result(id -> new Event.CutDone(id, 100))
                .result(Event.BarrierReached::new)
                .result(id -> new Event.TailCompared(id, Tail.ABSENT, -1));
        assertThat(walk.state()).isInstanceOf(Mirroring.class);
    }

    /** mirrorctl waits for MIRRORING, so that state must not be reached before the log has restarted. */
    @Test
    void allowingAGapDoesNotReportMirroringBeforeTheLogRestarts() {
        assertThat(afterAGap(Desired.MIRRORING)).isEqualTo(StateName.PREPARING);
        assertThat(afterAGap(Desired.PAUSED)).isEqualTo(StateName.PAUSING);
    }

    private static StateName afterAGap(Desired desired) {
        Settings on = Walk.SETTINGS;
        Settings noGaps = new Settings(
                on.limits(),
                on.retry(),
                false,
                Settings.OnGap.FAIL,
                on.onLongPause(),
                on.compacted(),
                on.shrinkDelayMs(),
                0,
                on.history());
        Walk walk = Walk.mirroring(noGaps).result(id -> new Event.GapFound(id, 60, 100));
        assertThat(failed(walk).failure().code()).isEqualTo(FailureCode.GAP);
        return walk.request(desired(1, 1, desired)).state().name();
    }

    /** Returns the id of the second-to-last transition. */
    private static EffectId before(Walk walk) {
        EffectId id = walk.id();
        return new EffectId(id.generation(), id.leaderEpoch(), id.step() - 1);
    }

    /** Supplies the results of the next check of the source. */
    private static void behindGap(Walk walk, long logStart, long leo, long sourceLogStart) {
        behindGap(walk, logStart, leo, sourceLogStart, sourceLogStart + 10);
    }

    private static void behindGap(Walk walk, long logStart, long leo, long sourceLogStart, long sourceEnd) {
        walk.result(id -> new Event.PositionRead(
                        id, new SourcePosition.Absent(), "source-cluster", 5, sourceLogStart, sourceEnd))
                .fenced()
                .described(new LocalLog(
                        logStart, leo, leo, List.of(new EpochStart(5, logStart)), false, false, List.of()));
        while (walk.last().effects().get(0) instanceof Effect.AskSourceEpoch) {
            walk.result(id -> new Event.EpochAnswered(id, 5, sourceLogStart));
        }
    }

    @Test
    void gapsAreRecordedEachOnce() {
        Walk walk = Walk.mirroring().result(id -> new Event.GapFound(id, 60, 100));
        behindGap(walk, 0, 60, 100);
        // A leader dies between the record and the restart; the next leader finds the same gap.
        walk.lead(21, START);
        behindGap(walk, 0, 60, 100);
        assertThat(gaps(walk)).isEqualTo(new Gaps(1, 40, 60, 100));
        assertThat(walk.last().effects()).noneMatch(Effect.ReportGap.class::isInstance);
        // A leader dies between the two halves of the restart, while the source continues to delete records.
        walk.lead(22, START);
        behindGap(walk, 0, 0, 120);
        assertThat(gaps(walk)).as("grown").isEqualTo(new Gaps(1, 60, 60, 120));
        Effect.PersistState written = (Effect.PersistState) walk.last().effects().stream()
                .filter(Effect.PersistState.class::isInstance)
                .findFirst()
                .orElseThrow();
        assertThat(written.recorded().memory().gaps()).isEqualTo(gaps(walk));
    }

    @Test
    void aLogThatTheSourceHasFullyDeletedIsSalvagedBeforeItRestarts() {
        Walk walk = Walk.mirroring(Walk.withShrinkDelay()).result(id -> new Event.GapFound(id, 60, 100));
        behindGap(walk, 0, 60, 100);
        assertThat(walk.last().effects()).endsWith(walk.measuring(0));
        walk.result(id -> new Event.CutMeasured(id, 600, 5));
        assertThat(walk.last().effects())
                .containsExactly(new Effect.Salvage(
                        walk.id(), 0, 600, SalvageReason.FULL_COPY, new SalvageOrigin("", 60, -1, -1)));
        walk.result(id -> new Event.Salvaged(id, 60, 60, 600));
        assertThat(walk.last().effects()).endsWith(new Effect.RestartAt(walk.id(), 100, 60));
    }

    /** The source was emptied by mistake and has grown again: the held records are still salvaged. */
    @Test
    void aLogWithAHeldLogStartIsSalvagedBeforeItRestarts() {
        Walk walk = Walk.mirroring(Walk.withShrinkDelay())
                .result(id -> new Event.LogStartHeld(id, 7_000, 50))
                .result(id -> new Event.GapFound(id, 60, 100));
        behindGap(walk, 0, 60, 100, 1_000);
        assertThat(walk.last().effects()).endsWith(walk.measuring(0));
    }

    @Test
    void aHeldLogStartIsRememberedByTheNextLeader() {
        Walk walk = Walk.mirroring().result(id -> new Event.LogStartHeld(id, 7_000, 50));
        assertThat(walk.state()).isInstanceOf(Mirroring.class);
        Walk next = new Walk().lead(21, START, Walk.SETTINGS, walk.recorded(), Walk.COPIED);
        assertThat(next.led().core().memory().heldSinceMs()).isEqualTo(7_000);
        assertThat(next.led().core().memory().heldStart()).isEqualTo(50);
    }

    private static Gaps gaps(Walk walk) {
        return walk.led().core().memory().gaps();
    }

    @Test
    void failuresAreCountedUntilProgressAndThenEnd() {
        Walk walk = Walk.mirroring();
        for (int attempt = 1; attempt <= 3; attempt++) {
            walk.fail(FailureCode.SOURCE_UNREACHABLE);
            assertThat(failed(walk).attempt()).isEqualTo(attempt);
            assertThat(failed(walk).nextRetryMs()).isPositive();
            walk.result(Event.RetryDue::new);
        }
        walk.fail(FailureCode.SOURCE_UNREACHABLE);
        assertThat(failed(walk).nextRetryMs()).as("attempts are used up").isEqualTo(-1);
        walk.request(desired(1, 1, Desired.MIRRORING)).fail(FailureCode.SOURCE_UNREACHABLE);
        assertThat(failed(walk).attempt())
                .as("a newer desired state, as recover writes it, begins to count anew")
                .isEqualTo(1);
        walk.result(Event.RetryDue::new)
                .result(id -> new Event.FetchProgressed(id, 10, false))
                .fail(FailureCode.SOURCE_UNREACHABLE);
        assertThat(failed(walk).attempt()).as("progress too").isEqualTo(1);
    }

    @Test
    void aFailureKeepsItsPreviousStateAcrossLeaders() {
        Walk walk = Walk.mirroring().fail(FailureCode.SOURCE_UNREACHABLE);
        Walk next = new Walk().lead(21, START, Walk.SETTINGS, walk.recorded(), Walk.COPIED);
        assertThat(failed(next).nextRetryMs()).isEqualTo(failed(walk).nextRetryMs());
        assertThat(failed(next).attempt()).isEqualTo(1);
        assertThat(next.result(Event.RetryDue::new).state()).isInstanceOf(Mirroring.class);
    }

    @ParameterizedTest
    @EnumSource(
            names = {
                "SOURCE_OTHER_CLUSTER",
                "SOURCE_UNAUTHORIZED",
                "RECORD_TOO_LARGE",
                "OLD_MESSAGE_FORMAT",
                "TIERED_STORAGE",
                "BRIDGE_REFUSED"
            })
    void aTransientFailureNeedsNoOperator(FailureCode code) {
        Walk walk = Walk.mirroring().fail(code);
        assertThat(failed(walk).nextRetryMs()).isPositive();
        assertThat(walk.result(Event.RetryDue::new).state()).isInstanceOf(Mirroring.class);
    }

    @Test
    void aRetryIsNotDelayedByThePreviousLeadersClock() {
        for (Walk walk : List.of(Walk.mirroring(), Walk.stopping())) {
            walk.nowMs += 3_600_000;
            walk.fail(FailureCode.BRIDGE_UNAVAILABLE);
            Walk next = new Walk();
            next.lead(21, walk.led().core().desired(), Walk.SETTINGS, walk.recorded(), Walk.COPIED);
            assertThat(failed(next).nextRetryMs() - next.nowMs).isBetween(0L, 2_000L);
        }
    }

    @Test
    void aDesiredStateWrittenWhileLeaderlessRecoversThePartition() {
        Walk walk = Walk.mirroring().fail(FailureCode.SOURCE_TOPIC_DELETED);
        Walk same = new Walk().lead(21, START, Walk.SETTINGS, walk.recorded(), Walk.COPIED);
        assertThat(failed(same).nextRetryMs()).isEqualTo(-1);
        Walk asked = new Walk().lead(22, desired(1, 1, Desired.MIRRORING), Walk.SETTINGS, walk.recorded(), Walk.COPIED);
        assertThat(asked.state()).isInstanceOf(Mirroring.class);
        asked.fail(FailureCode.SOURCE_TOPIC_DELETED);
        Walk again =
                new Walk().lead(23, desired(1, 1, Desired.MIRRORING), Walk.SETTINGS, asked.recorded(), Walk.COPIED);
        assertThat(failed(again).nextRetryMs()).as("a desired recovers once").isEqualTo(-1);
    }

    @Test
    void pauseAndResume() {
        Walk walk = Walk.mirroring().request(desired(1, 1, Desired.PAUSED)).result(Event.FetcherStopped::new);
        assertThat(walk.state()).isInstanceOf(PartitionState.Paused.class);
        Walk moved = new Walk().lead(30, desired(1, 1, Desired.PAUSED), Walk.SETTINGS, walk.recorded(), Walk.COPIED);
        assertThat(moved.last().effects())
                .as("written under the new leadership, so that a sleeper of the old one loses")
                .singleElement()
                .isInstanceOf(Effect.PersistState.class);
        assertThat(walk.request(desired(1, 2, Desired.MIRRORING)).state()).isInstanceOf(Mirroring.class);
    }

    @Test
    void aLateResultOfAnOldLeadershipIsDropped() {
        Walk walk = Walk.mirroring();
        EffectId old = walk.id();
        walk.lead(21, START);
        Step step = Machine.step(
                walk.state(), new Event.SourceDiverged(old, Divergence.SHORTER, "ends at 0"), new Now(1, 0));
        assertThat(step.outcome()).isEqualTo(Step.Outcome.IGNORE);
        assertThat(step.next()).isEqualTo(walk.state());
    }
}
