// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.Settings.History;
import io.kmirrord.statemachine.decision.CutLimits;
import io.kmirrord.statemachine.decision.CutLimits.SalvageScope;
import io.kmirrord.statemachine.decision.EpochStart;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statemachine.decision.LocalLog;
import io.kmirrord.statemachine.decision.ReplicaLog;
import io.kmirrord.statemachine.decision.RetryPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Drives the state machine with events, as a shard would; tests create states in no other way. */
final class Walk {
    static final PartitionId PARTITION = new PartitionId("west", new UUID(1, 2), 3);
    static final long START_MS = 1_000_000;
    static final Settings SETTINGS = new Settings(
            new CutLimits(100, 10_000, SalvageScope.ALL),
            new RetryPolicy(1_000, 60_000, 3, 0.2),
            false,
            Settings.OnGap.CONTINUE,
            Settings.OnLongPause.FAIL,
            true,
            0,
            0,
            History.FOLLOWED);
    static final LocalLog EMPTY = new LocalLog(0, 0, 0, List.of(), false, false, List.of(new ReplicaLog(1, -1)));

    /** A log of 80 records that clients have written, with a follower. */
    static final LocalLog REPLICATED = new LocalLog(
            0,
            80,
            80,
            List.of(new EpochStart(5, 0)),
            false,
            true,
            List.of(new ReplicaLog(1, -1), new ReplicaLog(2, -1)));

    /** Fence of a mirror partition in its first generation. */
    static final FenceSeen COPIED = new FenceSeen(1, FencePhase.MIRRORING, -1);

    private PartitionState state = new PartitionState.Unknown(PARTITION);
    private final List<Step> steps = new ArrayList<>();
    long nowMs = START_MS;

    static DesiredState desired(long generation, int revision, Desired desired) {
        return new DesiredState(generation, revision, desired, false, false);
    }

    /** STOPPED in the first generation, with a target after a batch of epoch 5, at which producer 7 commits. */
    static DesiredState rewind(int revision, long end, boolean open) {
        Rewind rewind = new Rewind(Map.of(PARTITION.partition(), new Rewind.Target(end, 5, List.of(7L))), open);
        return new DesiredState(1, revision, Desired.STOPPED, false, false, Map.of(), Map.of(), rewind, 0);
    }

    static Settings withShrinkDelay() {
        return new Settings(
                SETTINGS.limits(),
                SETTINGS.retry(),
                false,
                SETTINGS.onGap(),
                SETTINGS.onLongPause(),
                true,
                1,
                0,
                History.KEPT);
    }

    static Settings withUncleanSupport() {
        return new Settings(
                SETTINGS.limits(),
                SETTINGS.retry(),
                true,
                SETTINGS.onGap(),
                SETTINGS.onLongPause(),
                false,
                0,
                0,
                History.FOLLOWED);
    }

    static LocalLog log(long leo, EpochStart... epochs) {
        return new LocalLog(0, leo, leo, List.of(epochs), false, false, List.of(new ReplicaLog(1, -1)));
    }

    PartitionState state() {
        return state;
    }

    PartitionState.Led led() {
        return (PartitionState.Led) state;
    }

    Effect measuring(long from) {
        return new Effect.MeasureCut(id(), from, led().core().memory().contactMs(), false, false);
    }

    EffectId id() {
        return led().core().effectId();
    }

    List<Step> steps() {
        return steps;
    }

    Step last() {
        return steps.get(steps.size() - 1);
    }

    /** Applies one event that must not be rejected. */
    Walk on(Event event) {
        Step step = Machine.step(state, event, new Now(nowMs, 0.5));
        assertThat(step.outcome()).as("%s", step).isNotEqualTo(Step.Outcome.REJECT);
        state = step.next();
        steps.add(step);
        nowMs += 10;
        return this;
    }

    /** Applies the result of the effect that the last transition requested. */
    Walk result(Function<EffectId, Event> event) {
        return on(event.apply(id()));
    }

    Walk lead(int leaderEpoch, DesiredState desired) {
        return lead(leaderEpoch, desired, SETTINGS, null, null);
    }

    Walk lead(
            int leaderEpoch,
            DesiredState desired,
            Settings settings,
            @Nullable Recorded recorded,
            @Nullable FenceSeen fence) {
        return on(new Event.LeadershipGained(leaderEpoch, desired, settings, recorded, fence));
    }

    Walk position(SourcePosition position, int sourceLeaderEpoch) {
        return result(id -> new Event.PositionRead(id, position, "source-cluster", sourceLeaderEpoch, 0, 100));
    }

    Walk fenced() {
        return result(id -> new Event.FencePut(id, -1));
    }

    /** Steps 1 and 2 of a stop in block 2^20, of mirrored data that ends with epoch 5. */
    Walk stopAt(long end) {
        return result(id -> new Event.FencePut(id, 1 << 20)).result(id -> new Event.HighWatermarkReached(id, end, 5));
    }

    Walk described(LocalLog log) {
        return result(id -> new Event.LogDescribed(id, log));
    }

    Walk tail(Tail tail) {
        return result(id -> new Event.TailCompared(id, tail, -1));
    }

    /** The last batch differs, and the logs are equal below an offset. */
    Walk differsFrom(long commonEnd) {
        return result(id -> new Event.TailCompared(id, Tail.DIFFERENT, commonEnd));
    }

    Walk fail(FailureCode code) {
        return result(id -> new Event.EffectFailed(id, new Failure(code, "injected")));
    }

    Walk request(DesiredState desired) {
        return on(new Event.DesiredStateChanged(desired, led().core().settings()));
    }

    /** A new mirror of an empty topic, led at epoch 20 above source epoch 5. */
    static Walk mirroring() {
        return mirroring(SETTINGS);
    }

    static Walk mirroring(Settings settings) {
        return new Walk()
                .lead(20, desired(1, 0, Desired.MIRRORING), settings, null, null)
                .position(new SourcePosition.Absent(), 5)
                .fenced()
                .described(EMPTY)
                .tail(Tail.ABSENT);
    }

    /** A mirror whose stop was requested, at step 1. */
    static Walk stopping() {
        return mirroring().request(desired(1, 1, Desired.STOPPED));
    }

    /** Stopped with LME 5 and LMO 60 in block 2^20. */
    static Walk stopped() {
        Walk walk = stopping()
                .result(id -> new Event.FencePut(id, 1 << 20))
                .result(id -> new Event.HighWatermarkReached(id, 60, 5));
        return walk.lead(1 << 20, desired(1, 1, Desired.STOPPED))
                .result(id -> new Event.FencePut(id, 1 << 20))
                .result(id -> new Event.HighWatermarkReached(id, 60, 5))
                .result(Event.OpenAborted::new)
                .result(id -> new Event.MarkPut(id, 61))
                .result(Event.PartitionOpened::new);
    }

    /** About to open after a start that was stopped before it replicated. */
    static Walk stoppedAgain() {
        return stopped().request(desired(2, 1, Desired.STOPPED)).stopAt(70);
    }

    /** The record that the last persisting or announcing step wrote. */
    Recorded recorded() {
        Recorded found = null;
        for (Step step : steps) {
            for (Effect effect : step.effects()) {
                found = effect instanceof Effect.PersistState persist ? persist.recorded() : found;
                found = effect instanceof Effect.AnnounceState announce ? announce.recorded() : found;
            }
        }
        assertThat(found).isNotNull();
        return java.util.Objects.requireNonNull(found);
    }

    Memory memory() {
        return led().core().memory();
    }

    /** The code with which the partition is FAILED. */
    FailureCode failure() {
        assertThat(state).isInstanceOf(PartitionState.Failed.class);
        return ((PartitionState.Failed) state).failure().code();
    }
}
