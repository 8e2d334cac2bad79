// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import static io.kmirrord.statemachine.Walk.desired;
import static io.kmirrord.statemachine.Walk.log;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.PartitionState.Failed;
import io.kmirrord.statemachine.PartitionState.Mirroring;
import io.kmirrord.statemachine.decision.EpochStart;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statemachine.decision.LocalLog;
import io.kmirrord.statemachine.decision.PlannedCut;
import io.kmirrord.statemachine.decision.ReplicaLog;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PreparingTest {
    private static final int E = 1 << 20;
    private static final DesiredState START = desired(1, 0, Desired.MIRRORING);

    private static FailureCode failure(Walk walk) {
        return ((Failed) walk.state()).failure().code();
    }

    @Test
    void anEmptyTopicIsMirroredWithoutTruncation() {
        Walk walk = Walk.mirroring();
        assertThat(walk.state()).isInstanceOf(Mirroring.class);
        assertThat(walk.steps().stream().flatMap(step -> step.effects().stream()))
                .noneMatch(effect -> effect instanceof Effect.Truncate || effect instanceof Effect.RestartAt);
    }

    @Test
    void anUnreadableSourcePositionIsNeverTreatedAsAbsent() {
        Walk walk = new Walk().lead(20, START).position(new SourcePosition.Unreadable("not authorized"), 5);
        assertThat(failure(walk)).isEqualTo(FailureCode.POSITION_UNREADABLE);
        assertThat(((Failed) walk.state()).nextRetryMs()).isPositive();
    }

    @Test
    void aStartThatMetALoopIsNeitherRetriedNorRecovered() {
        Walk walk = new Walk().lead(20, START).position(new SourcePosition.Loop(List.of("east")), 5);
        assertThat(((Failed) walk.state()).nextRetryMs()).isNegative();
        int before = walk.steps().size();

        walk.result(Event.RetryDue::new).request(desired(1, 1, Desired.MIRRORING));

        assertThat(failure(walk)).isEqualTo(FailureCode.MIRROR_LOOP);
        assertThat(walk.steps().stream().skip(before).flatMap(step -> step.effects().stream()))
                .isNotEmpty()
                .noneMatch(Effect.ReadSourcePosition.class::isInstance);
        assertThat(walk.request(desired(1, 2, Desired.STOPPED)).state()).isInstanceOf(PartitionState.Stopping.class);
    }

    @Test
    void loopAndReverseAreFoundBeforeAnyFence() {
        Walk loop = new Walk().lead(20, START).position(new SourcePosition.Loop(List.of("east", "south")), 5);
        assertThat(failure(loop)).isEqualTo(FailureCode.MIRROR_LOOP);
        Walk reverse = new Walk().lead(20, START).position(new SourcePosition.ReverseNotStopped("east", "PAUSED"), 5);
        assertThat(failure(reverse)).isEqualTo(FailureCode.REVERSE_NOT_STOPPED);
        assertThat(reverse.steps().stream().flatMap(step -> step.effects().stream()))
                .noneMatch(Effect.PutFence.class::isInstance);
    }

    @Test
    void localDataOfUnknownOriginIsNotEmptiedWithoutConsent() {
        Walk walk = new Walk()
                .lead(20, START)
                .position(new SourcePosition.Absent(), 5)
                .fenced()
                .described(log(80, new EpochStart(3, 0)));
        assertThat(failure(walk)).isEqualTo(FailureCode.CUT_TO_EMPTY);
        walk.request(new DesiredState(1, 1, Desired.MIRRORING, true, false))
                .position(new SourcePosition.Absent(), 5)
                .fenced()
                .described(log(80, new EpochStart(3, 0)))
                .result(id -> new Event.CutMeasured(id, 10, 5));
        assertThat(walk.last().effects())
                .containsExactly(new Effect.Salvage(
                        walk.id(), 0, 10, SalvageReason.FULL_COPY, SalvageOrigin.NONE.of(SalvageOrigin.START)));
    }

    @Test
    void failbackTruncatesOnlyTheTailAfterSalvagingIt() {
        Walk walk = new Walk()
                .lead(3, START)
                .position(new SourcePosition.Known(2, 6, 0), E)
                .fenced()
                .described(log(8, new EpochStart(0, 0), new EpochStart(2, 3)))
                .result(id -> new Event.EpochAnswered(id, 2, 6))
                .tail(Tail.EQUAL)
                .result(id -> new Event.CutMeasured(id, 200, E));
        assertThat(walk.last().effects())
                .containsExactly(new Effect.Salvage(
                        walk.id(),
                        6,
                        200,
                        SalvageReason.PREPARING,
                        new SalvageOrigin(SalvageOrigin.FAILBACK, 6, 2, -1)));
        EffectId saved = walk.id();
        walk.result(id -> new Event.Salvaged(id, 80, 20, 200));
        assertThat(walk.recorded().memory().cuts())
                .isEqualTo(new Cuts(1, 20, 200, List.of(new Cuts.Cut(saved, SalvageReason.PREPARING, 6, 80, 20, 200))));
        assertThat(walk.led().core().memory().plannedCut()).isEqualTo(new PlannedCut(6, false, 3, E));
        assertThat(walk.recorded().memory().plannedCut())
                .as("persisted before it runs")
                .isNotNull();
        assertThat(walk.last().effects())
                .as("no marker of a local coordinator may follow the cut")
                .endsWith(
                        new Effect.PutFence(walk.id(), FencePhase.MIRRORING, false),
                        new Effect.Truncate(walk.id(), 6, 80, E));
        walk.result(id -> new Event.CutDone(id, 6));
        assertThat(walk.last().effects())
                .as("a higher epoch follows: Kafka heals replicas that are away")
                .containsExactly(new Effect.AwaitBarrier(walk.id(), 6, false));
        walk.result(Event.BarrierReached::new).tail(Tail.EQUAL);
        assertThat(walk.last().effects()).containsExactly(new Effect.RaiseEpoch(walk.id(), E + 10));
    }

    @Test
    void onlyTheLeadershipThatARaiseCreatesContinuesWithoutAWrite() {
        Walk raised = raising().lead(E + 10, START);
        assertThat(raised.last().effects()).containsExactly(new Effect.ReadSourcePosition(raised.id()));

        assertThat(raised.lead(E + 11, START).last().effects())
                .as("an election during another job")
                .hasAtLeastOneElementOfType(Effect.PersistState.class);
        assertThat(raising()
                        .fail(FailureCode.BRIDGE_UNAVAILABLE)
                        .lead(E + 10, START)
                        .recorded()
                        .id()
                        .leaderEpoch())
                .as("after a failed raise")
                .isEqualTo(E + 10);
        assertThat(raising()
                        .lead(E + 10, new DesiredState(1, 1, Desired.STOPPED, false, false))
                        .state())
                .isInstanceOf(PartitionState.Stopping.class);
    }

    private static Walk raising() {
        Walk walk = new Walk()
                .lead(3, START)
                .position(new SourcePosition.Absent(), E)
                .fenced()
                .described(Walk.EMPTY)
                .tail(Tail.EQUAL);
        assertThat(walk.last().effects()).containsExactly(new Effect.RaiseEpoch(walk.id(), E + 10));
        return walk;
    }

    /** Partitions that did not exist when the operator chose the start offsets are replicated in full. */
    @ParameterizedTest
    @CsvSource({"3, 50, 50", "3, 5, 10", "3, 900, 80", "4, 50, 10"})
    void replicationStartsAtTheChosenOffsetIfTheSourceHasIt(int partition, long chosen, long begins) {
        DesiredState later =
                new DesiredState(1, 0, Desired.MIRRORING, false, false, Map.of(), Map.of(partition, chosen), null, 0);
        Walk walk = new Walk()
                .lead(20, later)
                .result(id -> new Event.PositionRead(id, new SourcePosition.Absent(), "source-cluster", 5, 10, 80))
                .fenced()
                .described(Walk.EMPTY);
        assertThat(walk.last().effects()).contains(new Effect.RestartAt(walk.id(), begins, 0));
    }

    @Test
    void aFailbackKnowsTheStartOffsetOfTheSourcesMirror() {
        Walk walk = new Walk()
                .lead(3, START)
                .position(new SourcePosition.Known(2, 6, 0, 4, -1, 0, OffsetGaps.NONE, null, false), E);
        assertThat(walk.led().core().memory().chosenStart()).isEqualTo(4);
        assertThat(walk.led().core().reborn(Position.NOTHING).memory().chosenStart())
                .as("whatever the source knows of it later")
                .isEqualTo(4);
    }

    @Test
    void recordsWrittenAfterTheConfirmationPromptAreNotTruncated() {
        DesiredState agreed = new DesiredState(1, 0, Desired.MIRRORING, true, true, Map.of(3, 7L), Map.of(), null, 0);
        Walk walk = new Walk()
                .lead(3, agreed)
                .position(new SourcePosition.Known(2, 6, 0), E)
                .fenced()
                .described(log(8, new EpochStart(0, 0), new EpochStart(2, 3)))
                .result(id -> new Event.EpochAnswered(id, 2, 6))
                .tail(Tail.EQUAL);
        assertThat(failure(walk)).isEqualTo(FailureCode.CUT_OVER_LIMIT);
        assertThat(((Failed) walk.state()).failure().detail())
                .startsWith("the confirmed truncation did not include 1 record, [7..8)");
        walk.request(new DesiredState(1, 1, Desired.MIRRORING, true, true))
                .position(new SourcePosition.Known(2, 6, 0), E)
                .fenced()
                .described(log(8, new EpochStart(0, 0), new EpochStart(2, 3)))
                .result(id -> new Event.EpochAnswered(id, 2, 6))
                .tail(Tail.EQUAL);
        assertThat(walk.last().effects()).containsExactly(walk.measuring(6));
    }

    @Test
    void aSuccessorRepeatsATruncationNotConfirmedByEveryReplica() {
        Walk first = new Walk()
                .lead(3, START)
                .position(new SourcePosition.Known(2, 6, 0), 2)
                .fenced()
                .described(log(8, new EpochStart(2, 0)))
                .result(id -> new Event.EpochAnswered(id, 2, 6))
                .tail(Tail.EQUAL)
                .result(id -> new Event.CutMeasured(id, 200, 2))
                .result(id -> new Event.Salvaged(id, 80, 20, 200));
        Walk second = new Walk()
                .lead(4, START, Walk.SETTINGS, first.recorded(), null)
                .position(new SourcePosition.Known(2, 6, 0), 2)
                .fenced()
                .described(log(6, new EpochStart(2, 0)))
                .result(id -> new Event.EpochAnswered(id, 2, 6));
        assertThat(second.last().effects()).endsWith(new Effect.Truncate(second.id(), 6, 6, Effect.Truncate.AGAIN));
        second.result(id -> new Event.CutDone(id, 6));
        assertThat(second.last().effects()).containsExactly(new Effect.AwaitBarrier(second.id(), 6, true));
    }

    @Test
    void aDrillTruncatesToItsOwnLastStopAgainstTheSameSource() {
        Walk walk = Walk.stopped().request(desired(2, 0, Desired.MIRRORING));
        walk.position(new SourcePosition.Absent(), 5)
                .fenced()
                .described(log(75, new EpochStart(5, 0), new EpochStart(E, 60)))
                .result(id -> new Event.EpochAnswered(id, 5, 90))
                .tail(Tail.EQUAL);
        assertThat(walk.last().effects()).containsExactly(walk.measuring(60));
    }

    @Test
    void aStopAgainstAnotherClusterIsNotTreatedAsADrill() {
        Walk walk = Walk.stopped().request(desired(2, 0, Desired.MIRRORING));
        walk.result(id -> new Event.PositionRead(id, new SourcePosition.Absent(), "other-cluster", 5, 0, 100))
                .fenced()
                .described(log(75, new EpochStart(5, 0), new EpochStart(E, 60)));
        assertThat(failure(walk)).isEqualTo(FailureCode.CUT_TO_EMPTY);
    }

    @Test
    void aStoppedFenceOverridesAStateTopicThatLostTheStop() {
        FenceSeen open = new FenceSeen(1, FencePhase.STOPPED, E);
        Walk nothing = new Walk().lead(E + 1, START, Walk.SETTINGS, null, open);
        assertThat(failure(nothing)).isEqualTo(FailureCode.STATE_ROLLED_BACK);
        Walk rolledBack =
                new Walk().lead(E + 1, START, Walk.SETTINGS, Walk.mirroring().recorded(), open);
        assertThat(failure(rolledBack)).isEqualTo(FailureCode.STATE_ROLLED_BACK);
        Walk later = new Walk().lead(E + 1, START, Walk.SETTINGS, null, new FenceSeen(4, FencePhase.MIRRORING, -1));
        assertThat(failure(later)).isEqualTo(FailureCode.STATE_ROLLED_BACK);
    }

    @Test
    void aDifferentLastBatchIsRejected() {
        Walk walk = new Walk()
                .lead(20, START)
                .position(new SourcePosition.Known(5, 60, 0), 5)
                .fenced()
                .described(log(60, new EpochStart(5, 0)))
                .result(id -> new Event.EpochAnswered(id, 5, 90))
                .tail(Tail.DIFFERENT);
        assertThat(failure(walk)).isEqualTo(FailureCode.TAIL_DIFFERS);
        assertThat(((Failed) walk.state()).nextRetryMs()).isEqualTo(-1);
    }

    private static Walk describedThatMayBeOverwritten() {
        return new Walk()
                .lead(20, START)
                .request(new DesiredState(1, 1, Desired.MIRRORING, true, true))
                .position(new SourcePosition.Known(5, 60, 0), 5)
                .fenced()
                .described(log(60, new EpochStart(5, 0)));
    }

    @Test
    void aDifferentLastBatchRestartsFromScratchIfOverwriteIsAllowed() {
        Walk walk = describedThatMayBeOverwritten()
                .result(id -> new Event.EpochAnswered(id, 5, 90))
                .tail(Tail.DIFFERENT);
        assertThat(walk.last().effects()).containsExactly(new Effect.DescribeLog(walk.id()));
        walk.described(log(60, new EpochStart(5, 0)));
        assertThat(walk.last().effects()).containsExactly(walk.measuring(0));
    }

    @Test
    void aTruncationInsideABatchIsHandledLikeADifferentLastBatch() {
        Walk walk = describedThatMayBeOverwritten()
                .result(id -> new Event.EpochAnswered(id, 5, 40))
                .tail(Tail.EQUAL)
                .result(id -> new Event.CutMeasured(id, 100, 5))
                .result(id -> new Event.Salvaged(id, 60, 20, 100))
                .result(id -> new Event.EffectFailed(id, new Failure(FailureCode.TAIL_DIFFERS, "inside a batch")));
        assertThat(walk.last().effects()).containsExactly(new Effect.DescribeLog(walk.id()));
        Walk again = new Walk()
                .lead(20, START)
                .position(new SourcePosition.Known(5, 60, 0), 5)
                .fenced()
                .described(log(60, new EpochStart(5, 0)))
                .result(id -> new Event.EffectFailed(id, new Failure(FailureCode.TAIL_DIFFERS, "inside a batch")));
        assertThat(failure(again)).isEqualTo(FailureCode.TAIL_DIFFERS);
    }

    @Test
    void anEmptyLogStartsAtTheSourcesLogStartOffset() {
        Walk walk = new Walk()
                .lead(20, START)
                .result(id ->
                        new Event.PositionRead(id, new SourcePosition.Absent(), "source-cluster", 5, 1_000, 2_000))
                .fenced()
                .described(Walk.EMPTY);
        assertThat(walk.last().effects()).endsWith(new Effect.RestartAt(walk.id(), 1_000, 0));
        // If the daemon dies now, the next one finds an empty log at the planned start offset, and later a log whose
        // first batch starts earlier.
        LocalLog emptied = new LocalLog(1_000, 1_000, 1_000, List.of(), false, false, List.of());
        Walk next = new Walk()
                .lead(21, START, Walk.SETTINGS, walk.recorded(), Walk.COPIED)
                .result(id ->
                        new Event.PositionRead(id, new SourcePosition.Absent(), "source-cluster", 5, 1_000, 2_000))
                .fenced()
                .described(emptied);
        assertThat(next.led().core().memory().copyStart(900)).isEqualTo(1_000);
        assertThat(next.led().core().memory().copyStart(1_100)).isEqualTo(1_100);
    }

    @Test
    void aLogWhosePlannedRestartDidNotHappenKeepsItsStartOffset() {
        Memory planned = Memory.beginning(null).withPlannedCut(new PlannedCut(1_000, true, -1, 0));
        assertThat(planned.withPlannedCut(new PlannedCut(900, false, -1, 0)).copyStart(5))
                .isEqualTo(5);
        assertThat(planned.withPlannedCut(null).copyStart(5)).isEqualTo(1_000);
    }

    @Test
    void aLogThatRetentionEmptiedStartsAtTheSourcesLogStartOffset() {
        LocalLog expired = new LocalLog(75, 75, 75, List.of(new EpochStart(E, 75)), false, true, List.of());
        Walk walk = Walk.stopped()
                .request(desired(2, 0, Desired.MIRRORING))
                .position(new SourcePosition.Absent(), 5)
                .fenced()
                .described(expired);
        assertThat(walk.last().effects())
                .as("what the source has between 60 and 75 is not what was here")
                .endsWith(new Effect.RestartAt(walk.id(), 0, 75));
        walk.result(id -> new Event.CutDone(id, 0));
        assertThat(walk.last().effects()).containsExactly(new Effect.AwaitBarrier(walk.id(), 0, true));
    }

    @Test
    void aLeftoverEpochOfAnEmptyLogIsRemoved() {
        LocalLog expired = new LocalLog(75, 75, 75, List.of(new EpochStart(E, 75)), false, true, List.of());
        Walk walk = new Walk()
                .lead(E, START)
                .result(id -> new Event.PositionRead(id, new SourcePosition.Absent(), "source-cluster", 5, 75, 100))
                .fenced()
                .described(expired);
        assertThat(walk.last().effects())
                .as("the source's records have lower epochs")
                .endsWith(new Effect.RestartAt(walk.id(), 75, 75));
    }

    @Test
    void aReplicaMayHaveMoreRecordsThanALeaderWithNothingToTruncate() {
        LocalLog open = new LocalLog(0, 0, 0, List.of(), false, true, List.of());
        Walk walk = new Walk()
                .lead(20, START)
                .position(new SourcePosition.Absent(), 5)
                .fenced()
                .described(open)
                .result(id -> new Event.CutMeasured(id, 0, 5));
        assertThat(walk.last().effects()).endsWith(new Effect.Truncate(walk.id(), 0, 0, 5));
        walk.result(id -> new Event.CutDone(id, 0));
        assertThat(walk.last().effects())
                .as("local epochs go up to 20: Kafka would not tell them from the source's")
                .containsExactly(new Effect.AwaitBarrier(walk.id(), 0, true));
    }

    @Test
    void aMarkerAppendedBeforeTheTruncationIsSalvagedFirst() {
        Walk walk = new Walk()
                .lead(20, START)
                .position(new SourcePosition.Known(5, 60, 0), 5)
                .fenced()
                .described(log(80, new EpochStart(5, 0)))
                .result(id -> new Event.EpochAnswered(id, 5, 90))
                .tail(Tail.EQUAL)
                .result(id -> new Event.CutMeasured(id, 100, 6))
                .result(id -> new Event.Salvaged(id, 80, 20, 200));
        assertThat(walk.last().effects()).endsWith(new Effect.Truncate(walk.id(), 60, 80, 6));
        walk.fail(FailureCode.LOG_MOVED).result(Event.RetryDue::new);
        assertThat(walk.state().name()).isEqualTo(StateName.PREPARING);
    }

    @Test
    void aNewLeadershipRestartsAtTheFirstJob() {
        LocalLog local = log(80, new EpochStart(5, 0));
        Walk walk = new Walk()
                .lead(20, START)
                .position(new SourcePosition.Known(5, 60, 0), 5)
                .fenced()
                .described(local)
                .lead(21, START);
        assertThat(walk.led())
                .isEqualTo(new PartitionState.Preparing(walk.led().core(), new PreparingJob.CheckingSource()));
    }

    /** The source still has the position of the failback before this mirror's last generation. */
    @ParameterizedTest
    @CsvSource({"2, 20, 60", "1048576, 70, 70"})
    void aStartKeepsTheLogUpToTheLaterOfBothStops(int lme, long lmo, long kept) {
        Walk walk = Walk.stopped()
                .request(desired(2, 0, Desired.MIRRORING))
                .position(new SourcePosition.Known(lme, lmo, 0), 5)
                .fenced()
                .described(log(80, new EpochStart(2, 0), new EpochStart(5, 20), new EpochStart(E, 60)));
        walk.result(id -> new Event.EpochAnswered(id, Math.max(lme, 5), 90));
        assertThat(walk.last().effects()).containsExactly(new Effect.CompareTail(walk.id(), kept));
    }

    @ParameterizedTest
    @CsvSource({"broker 2 has compacted it, 6, true", "broker 2 has compacted it, -1, true", "'', 6, false"})
    void aTruncationPreventedByAnyReplicasCompactionNeedsReplicationFromScratch(
            String compaction, long cleaned, boolean fullCopy) {
        List<EpochStart> epochs = List.of(new EpochStart(0, 0), new EpochStart(2, 3));
        Walk walk = new Walk()
                .lead(3, START)
                .position(new SourcePosition.Known(2, 6, 0), E)
                .fenced()
                .described(new LocalLog(0, 8, 8, epochs, true, true, List.of(new ReplicaLog(1, cleaned))))
                .result(id -> new Event.EpochAnswered(id, 2, 6))
                .tail(Tail.EQUAL)
                .result(id -> new Event.CutMeasured(id, 200, E, 0, compaction, 0));
        if (fullCopy) {
            assertThat(failure(walk)).isEqualTo(FailureCode.CUT_TO_EMPTY);
        } else {
            assertThat(walk.last().effects())
                    .containsExactly(new Effect.Salvage(
                            walk.id(),
                            6,
                            200,
                            SalvageReason.PREPARING,
                            new SalvageOrigin(SalvageOrigin.FAILBACK, 6, 2, -1)));
        }
    }

    @ParameterizedTest
    @CsvSource({"12, 0, 6", "6, 5, -1"})
    void aStopCountsAnUnfinishedTruncationOnlyIfTheLogShowsIt(long end, long records, long untruncatedFrom) {
        Walk walk = new Walk()
                .lead(3, START)
                .position(new SourcePosition.Known(2, 6, 0), E)
                .fenced()
                .described(log(12, new EpochStart(2, 0)))
                .result(id -> new Event.EpochAnswered(id, 2, 6))
                .tail(Tail.EQUAL)
                .result(id -> new Event.CutMeasured(id, 200, E))
                .result(id -> new Event.Salvaged(id, 12, 5, 200))
                .fail(FailureCode.REPLICAS_LAG);
        assertThat(walk.recorded().isTruncating()).isTrue();

        Recorded stopping =
                walk.request(Walk.desired(1, 1, Desired.STOPPED)).stopAt(end).recorded();
        assertThat(stopping.memory().cuts().records()).isEqualTo(records);
        assertThat(stopping.memory().cuts().stoppedEnd()).isEqualTo(end);
        assertThat(stopping.untruncatedFrom()).isEqualTo(untruncatedFrom);
    }
}
