// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import static io.kmirrord.statemachine.Walk.desired;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.PartitionState.Failed;
import io.kmirrord.statemachine.PartitionState.Stopped;
import io.kmirrord.statemachine.PartitionState.Stopping;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class StoppingTest {
    private static final int E = 1 << 20;

    private static List<String> names(Step step) {
        return step.effects().stream()
                .map(effect -> effect.getClass().getSimpleName())
                .toList();
    }

    @Test
    void stopIsAcceptedInEveryStateExceptStopped() {
        for (PartitionState state : MatrixSamples.states()) {
            if (!(state instanceof PartitionState.Led led)
                    || state instanceof Stopping
                    || state instanceof Stopped
                    || led.core().mustStop()) {
                continue;
            }
            DesiredState stop = new DesiredState(1, 9, Desired.STOPPED, false, false);
            Step step = Machine.step(state, new Event.DesiredStateChanged(stop, Walk.SETTINGS), new Now(1, 0));
            assertThat(step.next().name()).as("%s", state).isEqualTo(StateName.STOPPING);
            String record = led.core().memory().touch() == Touch.MIRRORED ? "AnnounceState" : "PersistState";
            assertThat(names(step)).startsWith(record, "StopFetcher", "PutFence");
        }
    }

    @Test
    void theStepsComeInOrder() {
        Walk walk = Walk.stopped();
        assertThat(walk.steps().stream().skip(Walk.mirroring().steps().size()).map(StoppingTest::names))
                .containsExactly(
                        List.of("AnnounceState", "StopFetcher", "PutFence"),
                        List.of("AwaitHighWatermark"),
                        List.of("AnnounceState", "RaiseEpoch"),
                        List.of("PersistState", "StopFetcher", "PutFence"),
                        List.of("AwaitHighWatermark"),
                        List.of("AbortOpen"),
                        List.of("PutMark"),
                        List.of("PersistState", "OpenPartition"),
                        List.of("PersistState"));
        assertThat(((Stopped) walk.state()).mark()).isEqualTo(61);
        assertThat(((Stopped) walk.state()).position())
                .isEqualTo(new Position("source-cluster", 5, 60, E, Walk.START_MS + 40));
    }

    @Test
    void everyOtherStopWaitsForAllItsRecords() {
        Walk rewound = Walk.mirroring().request(Walk.rewind(1, 60, false)).stopAt(60);
        DesiredState withoutTarget = new DesiredState(
                1, 1, Desired.STOPPED, false, false, Map.of(), Map.of(), new Rewind(Map.of(), false), 0);
        Walk besideARewind = Walk.mirroring().request(withoutTarget).stopAt(60);
        Walk untouched = new Walk().lead(20, desired(1, 1, Desired.STOPPED)).stopAt(60);
        Walk overtaken =
                Walk.mirroring().request(desired(2, 0, Desired.STOPPED)).stopAt(60);
        for (Walk walk : List.of(rewound, besideARewind, untouched, overtaken)) {
            assertThat(names(walk.last())).containsExactly("PersistState", "RaiseEpoch");
            assertThat(walk.steps()).flatMap(StoppingTest::names).doesNotContain("AnnounceState");
        }
    }

    @Test
    void aRetryWaitsForThePositionThatWasOnlyAnnounced() {
        Walk walk =
                Walk.stopping().stopAt(60).fail(FailureCode.BRIDGE_UNAVAILABLE).result(Event.RetryDue::new);
        assertThat(names(walk.last())).containsExactly("PersistState", "StopFetcher", "PutFence");
        assertThat(Objects.requireNonNull(walk.recorded().position()).lmo()).isEqualTo(60);
    }

    @Test
    void positionIsRecordedOnlyAfterTheHighWatermarkReachedTheEnd() {
        Walk walk = Walk.stopping().result(id -> new Event.FencePut(id, E));
        assertThat(walk.recorded().position()).isNull();
        walk.result(id -> new Event.HighWatermarkReached(id, 60, 5));
        Position position = Objects.requireNonNull(walk.recorded().position());
        assertThat(position.lmo()).isEqualTo(60);
    }

    @Test
    void aLeaderAtTheStopEpochRecordsAMissingPositionBeforeItAppends() {
        Walk walk = new Walk()
                .lead(
                        E,
                        desired(1, 1, Desired.STOPPED),
                        Walk.SETTINGS,
                        Walk.stopping().recorded(),
                        null)
                .result(id -> new Event.FencePut(id, E))
                .result(id -> new Event.HighWatermarkReached(id, 60, 5));
        assertThat(names(walk.last())).containsExactly("PersistState", "AbortOpen");
        assertThat(Objects.requireNonNull(walk.recorded().position()).lmo()).isEqualTo(60);
    }

    @Test
    void theFirstPositionOfAGenerationIsKeptByEverySuccessor() {
        Walk first = Walk.stopping()
                .result(id -> new Event.FencePut(id, E))
                .result(id -> new Event.HighWatermarkReached(id, 60, 5));
        Walk second = new Walk()
                .lead(E + 4, desired(1, 1, Desired.STOPPED), Walk.SETTINGS, first.recorded(), null)
                .result(id -> new Event.FencePut(id, E))
                .result(id -> new Event.HighWatermarkReached(id, 63, E));
        Position position = second.recorded().position();
        assertThat(position).isEqualTo(first.recorded().position());
    }

    @Test
    void anEmptyLogStopsWithoutAnEpochButWithItsOffset() {
        Walk walk = Walk.stopping()
                .result(id -> new Event.FencePut(id, E))
                .result(id -> new Event.HighWatermarkReached(id, 40, -1));
        Position position = Objects.requireNonNull(walk.recorded().position());
        assertThat(position.lme()).isEqualTo(-1);
        assertThat(position.lmo()).isEqualTo(40);
    }

    @Test
    void aStopBeforeTheTruncationLeavesLocalTransactionsToTheirCoordinators() {
        Walk walk = new Walk().lead(E + 1, desired(1, 0, Desired.MIRRORING)).request(desired(1, 1, Desired.STOPPED));
        assertThat(walk.last().effects()).contains(new Effect.PutFence(walk.id(), FencePhase.PREPARING, true));
        walk.result(id -> new Event.FencePut(id, E)).result(id -> new Event.HighWatermarkReached(id, 40, 7));
        assertThat(names(walk.last())).containsExactly("PersistState", "OpenPartition");
        Position position = Objects.requireNonNull(walk.recorded().position());
        assertThat(position.isKnown())
                .as("nothing of this log is known to be the source's")
                .isFalse();
    }

    @Test
    void aPartitionFoundOpenAfterItsStopWasAlmostDoneIsStopped() {
        Walk first = Walk.stopping()
                .result(id -> new Event.FencePut(id, E))
                .result(id -> new Event.HighWatermarkReached(id, 60, 5));
        FenceSeen open = new FenceSeen(1, FencePhase.STOPPED, E);
        Walk second = new Walk()
                .lead(E + 4, desired(1, 1, Desired.STOPPED), Walk.SETTINGS, first.recorded(), open)
                .result(id -> new Event.MarkPut(id, -1));
        assertThat(second.state()).isInstanceOf(Stopped.class);
        assertThat(names(second.last())).containsExactly("PersistState");
    }

    @Test
    void aPartitionThatWasOpenedWithoutTheStateTopicGetsItsPositionRecorded() {
        FenceSeen open = new FenceSeen(1, FencePhase.STOPPED, E);
        Recorded outdated = Walk.mirroring().recorded();
        Walk walk = new Walk()
                .lead(E + 1, desired(1, 1, Desired.STOPPED), Walk.SETTINGS, outdated, open)
                .result(id -> new Event.FencePut(id, E))
                .result(id -> new Event.HighWatermarkReached(id, 60, 5))
                .fail(FailureCode.ALREADY_OPEN)
                .result(id -> new Event.MarkPut(id, -1));
        Position position = ((Stopped) walk.state()).position();
        assertThat(List.of(position.lme(), position.lmo(), position.stopEpoch()))
                .isEqualTo(List.of(5, 60L, E));
    }

    @Test
    void aMirroredPartitionWhoseRecordWasLostStillHasItsTransactionsAborted() {
        for (FencePhase phase : List.of(FencePhase.MIRRORING, FencePhase.STOPPING)) {
            Walk walk = new Walk()
                    .lead(E, desired(1, 1, Desired.STOPPED), Walk.SETTINGS, null, new FenceSeen(1, phase, E))
                    .result(id -> new Event.FencePut(id, E))
                    .result(id -> new Event.HighWatermarkReached(id, 60, 5));
            assertThat(names(walk.last())).as("%s", phase).contains("AbortOpen");
        }
    }

    @Test
    void anOpenPartitionIsNeverStoppedAgain() {
        Walk walk = Walk.stopping()
                .result(id -> new Event.FencePut(id, E))
                .result(id -> new Event.HighWatermarkReached(id, 60, 5))
                .lead(E, desired(1, 1, Desired.STOPPED))
                .fail(FailureCode.ALREADY_OPEN)
                .result(id -> new Event.MarkPut(id, -1));
        assertThat(walk.state()).isInstanceOf(Stopped.class);
    }

    @Test
    void aFailedStopIsRetriedQuicklyUntilItSucceeds() {
        Walk walk = Walk.stopping();
        for (int attempt = 1; attempt <= 30; attempt++) {
            walk.fail(FailureCode.NOT_ENOUGH_REPLICAS);
            Failed failed = (Failed) walk.state();
            assertThat(failed.attempt()).isEqualTo(attempt);
            assertThat(failed.nextRetryMs() - walk.nowMs).isLessThanOrEqualTo(10_000);
            walk.result(Event.RetryDue::new);
            assertThat(walk.state()).isInstanceOf(Stopping.class);
        }
    }

    @Test
    void aPartitionThatIsAddedToARecreatedTopicIgnoresTheEpochOfItsPredecessor() {
        DesiredState started = desired(2, 0, Desired.MIRRORING);
        FenceSeen fence = new FenceSeen(2, FencePhase.MIRRORING, -1);
        Walk afterStop =
                new Walk().lead(0, started, Walk.SETTINGS, Walk.stopped().recorded(), fence);
        Walk withoutStop = new Walk()
                .lead(0, started, Walk.SETTINGS, Walk.mirroring().recorded(), fence)
                .fail(FailureCode.GENERATION_OVERTAKEN)
                .result(id -> new Event.HighWatermarkReached(id, 0, -1));

        for (Walk added : List.of(afterStop, withoutStop)) {
            assertThat(added.recorded().state()).isEqualTo(StateName.PREPARING);
            assertThat(added.recorded().id().generation()).isEqualTo(2);
        }
    }

    @Test
    void aFormerLeaderDoesNotStartTheNextGeneration() {
        FenceSeen fence = new FenceSeen(1, FencePhase.STOPPED, E);
        Recorded stopped = Walk.stopped().recorded();
        Walk former = new Walk().lead(20, desired(2, 0, Desired.MIRRORING), Walk.SETTINGS, stopped, fence);
        assertThat(former.last().outcome()).isEqualTo(Step.Outcome.IGNORE);
    }

    @Test
    void aPartitionThatMissedItsStopEndsItsGenerationWithoutOpening() {
        Walk missed = new Walk()
                .lead(
                        40,
                        desired(2, 0, Desired.MIRRORING),
                        Walk.SETTINGS,
                        Walk.mirroring().recorded(),
                        new FenceSeen(2, FencePhase.PREPARING, -1))
                .fail(FailureCode.GENERATION_OVERTAKEN)
                .result(id -> new Event.HighWatermarkReached(id, 60, 5));
        assertThat(names(missed.last())).containsExactly("PersistState", "PersistState", "ReadSourcePosition");
        PartitionState.Led led = missed.led();
        assertThat(led.core().generation()).isEqualTo(2);
        assertThat(led.core().memory().touch())
                .as("its mirrored transactions are still open")
                .isEqualTo(Touch.CUT);
        Position lastStop = Objects.requireNonNull(led.core().memory().lastStop());
        assertThat(lastStop.lmo()).isEqualTo(60);
    }

    @Test
    void aLeaderChangeDoesNotRestartAStoppedPartition() {
        Recorded stopped = Walk.stopped().recorded();
        for (int leaderEpoch = E + 1; leaderEpoch < E + 100; leaderEpoch++) {
            Walk walk = new Walk()
                    .lead(
                            leaderEpoch,
                            desired(1, 1, Desired.STOPPED),
                            Walk.SETTINGS,
                            stopped,
                            new FenceSeen(1, FencePhase.STOPPED, E));
            assertThat(walk.state()).isInstanceOf(Stopped.class);
            assertThat(walk.last().effects()).isEmpty();
        }
    }
}
