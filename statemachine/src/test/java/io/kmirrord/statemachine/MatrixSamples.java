// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import static io.kmirrord.statemachine.Walk.SETTINGS;
import static io.kmirrord.statemachine.Walk.desired;
import static io.kmirrord.statemachine.Walk.log;

import io.kmirrord.statemachine.decision.EpochStart;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statemachine.decision.LocalLog;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** States reached by events, and events of every kind, for the matrix. */
final class MatrixSamples {
    private static final int E = 1 << 20;

    private MatrixSamples() {}

    /** At least one state of each name; several where jobs or steps differ. */
    static List<PartitionState> states() {
        DesiredState start = desired(1, 0, Desired.MIRRORING);
        List<PartitionState> states = new ArrayList<>();
        states.add(new PartitionState.Unknown(Walk.PARTITION));
        Walk preparing = new Walk().lead(20, start);
        states.add(preparing.state());
        states.add(preparing.position(new SourcePosition.Known(5, 60, 0), 5).state());
        states.add(preparing.fenced().state());
        LocalLog local = log(80, new EpochStart(3, 0), new EpochStart(5, 40));
        states.add(preparing.described(local).state());
        states.add(preparing.result(id -> new Event.EpochAnswered(id, 5, 70)).state());
        states.add(preparing.tail(Tail.EQUAL).state());
        states.add(preparing.result(id -> new Event.CutMeasured(id, 100, 6)).state());
        states.add(preparing.result(id -> new Event.Salvaged(id, 80, 20, 200)).state());
        states.add(preparing.result(id -> new Event.CutDone(id, 60)).state());
        states.add(preparing.result(Event.BarrierReached::new).state());
        // The local log is empty, and the source starts above 0.
        states.add(new Walk()
                .lead(20, start)
                .result(id -> new Event.PositionRead(id, new SourcePosition.Absent(), "source-cluster", 5, 40, 100))
                .fenced()
                .state());
        // The source starts above the local log end offset.
        states.add(Walk.mirroring()
                .result(id -> new Event.GapFound(id, 80, 100))
                .result(id -> new Event.PositionRead(id, new SourcePosition.Absent(), "source-cluster", 5, 100, 200))
                .fenced()
                .described(local)
                .state());
        Walk low = new Walk()
                .lead(5, start)
                .position(new SourcePosition.Absent(), 5)
                .fenced()
                .described(Walk.EMPTY);
        states.add(low.state());
        states.add(low.tail(Tail.ABSENT).state());
        states.add(
                Walk.mirroring().result(id -> new Event.SourceEpochSeen(id, 20)).state());
        states.add(recovering().state());
        Walk recovering = recovering().described(local);
        states.add(recovering.state());
        states.add(recovering.result(id -> new Event.EpochAnswered(id, 5, 70)).state());
        states.add(recovering.tail(Tail.EQUAL).state());
        states.add(recovering.result(id -> new Event.CutMeasured(id, 100, 6)).state());
        states.add(recovering.result(id -> new Event.Salvaged(id, 80, 20, 200)).state());
        states.add(recovering.result(id -> new Event.CutDone(id, 70)).state());
        states.add(recovering.result(Event.BarrierReached::new).state());
        states.add(recovering.tail(Tail.EQUAL).state());
        states.add(Walk.mirroring().state());
        Walk pausing = Walk.mirroring().request(desired(1, 1, Desired.PAUSED));
        states.add(pausing.state());
        states.add(pausing.result(Event.FetcherStopped::new).state());
        Walk stopping = Walk.stopping();
        states.add(stopping.state());
        states.add(stopping.result(id -> new Event.FencePut(id, E)).state());
        states.add(
                stopping.result(id -> new Event.HighWatermarkReached(id, 60, 5)).state());
        stopping.lead(E, desired(1, 1, Desired.STOPPED)).result(id -> new Event.FencePut(id, E));
        states.add(stopping.state());
        states.add(
                stopping.result(id -> new Event.HighWatermarkReached(id, 60, 5)).state());
        states.add(stopping.result(Event.OpenAborted::new).state());
        states.add(stopping.result(id -> new Event.MarkPut(id, 61)).state());
        states.add(Walk.stopping().stopAt(60).fail(FailureCode.ALREADY_OPEN).state());
        states.add(Walk.stoppedAgain().state());
        states.addAll(rewinding());
        states.add(Walk.stopped().state());
        states.add(Walk.mirroring().fail(FailureCode.SOURCE_UNREACHABLE).state());
        states.add(Walk.mirroring().fail(FailureCode.SOURCE_TOPIC_DELETED).state());
        states.add(Walk.stopping().fail(FailureCode.NOT_ENOUGH_REPLICAS).state());
        return states;
    }

    /** Each step of a rewind, by truncation and by emptying the log. */
    private static List<PartitionState> rewinding() {
        List<PartitionState> states = new ArrayList<>();
        for (long end : List.of(50L, 0L)) {
            Walk walk = Walk.mirroring().request(Walk.rewind(1, end, false)).stopAt(80);
            states.add(walk.state());
            states.add(walk.described(log(80, new EpochStart(5, 0))).state());
            states.add(walk.result(id -> new Event.Salvaged(id, 80, 20, 200)).state());
            states.add(walk.result(id -> new Event.CutDone(id, end)).state());
        }
        Walk waiting = Walk.mirroring().request(Walk.rewind(1, 60, false)).stopAt(60);
        states.add(Walk.mirroring()
                .request(Walk.rewind(1, 60, false))
                .result(id -> new Event.FencePut(id, E))
                .state());
        states.add(waiting.lead(E, Walk.rewind(1, 60, false))
                .result(id -> new Event.FencePut(id, E))
                .state());
        states.add(waiting.result(id -> new Event.HighWatermarkReached(id, 60, 5))
                .result(Event.OpenAborted::new)
                .state());
        states.add(waiting.result(id -> new Event.MarkPut(id, 61)).state());
        return states;
    }

    private static Walk recovering() {
        Walk walk = new Walk()
                .lead(20, desired(1, 0, Desired.MIRRORING), Walk.withUncleanSupport(), null, null)
                .position(new SourcePosition.Absent(), 5)
                .fenced()
                .described(Walk.EMPTY)
                .tail(Tail.ABSENT);
        return walk.result(id -> new Event.SourceDiverged(id, Divergence.EPOCHS, "epoch 5 ends at 50"));
    }

    /** Events for a state; results carry the id that it expects. */
    static List<Event> events(PartitionState state) {
        List<Event> events = new ArrayList<>();
        int leaderEpoch = state instanceof PartitionState.Led led ? led.core().leaderEpoch() : 0;
        for (Desired desired : Desired.values()) {
            events.add(gained(leaderEpoch + 1, desired(1, 9, desired), null));
            events.add(new Event.DesiredStateChanged(desired(1, 9, desired), SETTINGS));
            events.add(new Event.DesiredStateChanged(desired(2, 0, desired), SETTINGS));
        }
        for (PartitionState other : reached()) {
            events.add(gained(E + 7, desired(1, 1, Desired.STOPPED), recordOf(other)));
            events.add(gained(E + 7, desired(1, 0, Desired.MIRRORING), recordOf(other)));
            events.add(gained(E + 7, desired(1, 0, Desired.PAUSED), recordOf(other)));
        }
        events.add(gained(leaderEpoch, desired(1, 0, Desired.MIRRORING), null));
        events.add(new Event.LeadershipGained(
                E + 7, desired(1, 0, Desired.MIRRORING), SETTINGS, null, new FenceSeen(1, FencePhase.STOPPED, E)));
        events.add(new Event.LeadershipGained(E + 7, null, SETTINGS, null, null));
        events.add(new Event.DesiredStateChanged(Walk.rewind(9, 60, true), SETTINGS));
        events.add(new Event.LeadershipLost());
        events.addAll(
                results(state instanceof PartitionState.Led led ? led.core().effectId() : new EffectId(1, 2, 3)));
        return events;
    }

    private static List<PartitionState> reached() {
        return List.of(
                Walk.mirroring().state(),
                Walk.mirroring().request(desired(1, 1, Desired.PAUSED)).state(),
                Walk.mirroring()
                        .request(desired(1, 1, Desired.PAUSED))
                        .result(Event.FetcherStopped::new)
                        .state(),
                Walk.mirroring().result(id -> new Event.SourceEpochSeen(id, 20)).state(),
                recovering().state(),
                Walk.stopping().state(),
                Walk.stopped().state(),
                Walk.mirroring().fail(FailureCode.SOURCE_UNREACHABLE).state());
    }

    private static Recorded recordOf(PartitionState state) {
        return Records.of((PartitionState.Led) state, new Now(Walk.START_MS, 0));
    }

    private static Event gained(int leaderEpoch, DesiredState desired, @Nullable Recorded recorded) {
        return new Event.LeadershipGained(
                leaderEpoch, desired, SETTINGS, recorded, recorded == null ? null : Walk.COPIED);
    }

    /** Every kind of result, with an id. */
    static List<Event> results(EffectId id) {
        List<Event> events = new ArrayList<>();
        for (SourcePosition position : List.of(
                new SourcePosition.Absent(),
                new SourcePosition.Known(5, 60, 0),
                new SourcePosition.Unreadable("not authorized"),
                new SourcePosition.Loop(List.of("east")),
                new SourcePosition.ReverseNotStopped("east", "MIRRORING"))) {
            events.add(new Event.PositionRead(id, position, "source-cluster", 5, 0, 100));
        }
        LocalLog local = log(80, new EpochStart(3, 0), new EpochStart(5, 40));
        events.addAll(Arrays.asList(
                new Event.FencePut(id, -1),
                new Event.FencePut(id, E),
                new Event.LogDescribed(id, Walk.EMPTY),
                new Event.LogDescribed(id, local),
                new Event.LogDescribed(id, Walk.REPLICATED),
                new Event.EpochAnswered(id, 5, 80),
                new Event.EpochAnswered(id, 5, 60),
                new Event.EpochAnswered(id, 3, 40),
                new Event.EpochAnswered(id, -1, -1),
                new Event.CutMeasured(id, 10, 6),
                new Event.CutMeasured(id, 1_000_000, 6),
                new Event.Salvaged(id, 80, 20, 200),
                new Event.CutDone(id, 60),
                new Event.BarrierReached(id),
                new Event.TailCompared(id, Tail.EQUAL, -1),
                new Event.TailCompared(id, Tail.DIFFERENT, -1),
                new Event.TailCompared(id, Tail.DIFFERENT, 50),
                new Event.EpochRaised(id),
                new Event.FetcherStopped(id),
                new Event.HighWatermarkReached(id, 60, 5),
                new Event.HighWatermarkReached(id, 80, 5),
                new Event.OpenAborted(id),
                new Event.MarkPut(id, 61),
                new Event.PartitionOpened(id),
                new Event.FetchProgressed(id, 70, true),
                new Event.SourceEpochSeen(id, 6),
                new Event.SourceEpochSeen(id, 18),
                new Event.SourceEpochSeen(id, 30),
                new Event.SourceDiverged(id, Divergence.EPOCHS, "epoch 5 ends at 50"),
                new Event.SourceDiverged(id, Divergence.SHORTER, "ends at 10"),
                new Event.GapFound(id, 60, 100),
                new Event.LogStartHeld(id, 1, 5),
                new Event.RetryDue(id)));
        for (FailureCode code : FailureCode.values()) {
            events.add(new Event.EffectFailed(id, new Failure(code, "injected")));
        }
        return events;
    }
}
