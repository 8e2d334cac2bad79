// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import io.kmirrord.statemachine.PartitionState.Led;
import io.kmirrord.statemachine.PartitionState.Preparing;
import io.kmirrord.statemachine.PartitionState.Stopped;
import io.kmirrord.statemachine.PartitionState.Stopping;
import io.kmirrord.statemachine.PartitionState.Unknown;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import org.jspecify.annotations.Nullable;

/** Handles gained and lost leadership, the same in every state. */
final class Leadership {

    private Leadership() {}

    static Step lost(Led state) {
        return Step.move(
                new Unknown(state.partition()),
                "leadership " + state.core().leaderEpoch() + " ended",
                new Effect.StopFetcher(state.core().effectId()));
    }

    static Step gained(Led state, Event.LeadershipGained event, Now now) {
        if (event.leaderEpoch() <= state.core().leaderEpoch()) {
            return Step.ignore(state, "leader epoch " + event.leaderEpoch() + " is not new");
        }
        DesiredState desired =
                event.desired() != null && event.desired().replaces(state.core().desired())
                        ? event.desired()
                        : state.core().desired();
        return begin(newest(state, believed(event), desired, event.settings()), desired, event, now);
    }

    static Step gained(Unknown state, Event.LeadershipGained event, Now now) {
        DesiredState desired = event.desired();
        if (desired == null) {
            return Step.ignore(state, "no desired state of this topic");
        }
        Recorded recorded = believed(event);
        if (recorded != null && isOfLaterLeader(recorded, event)) {
            return Step.ignore(
                    state, "the state topic knows leader epoch " + recorded.id().leaderEpoch());
        }
        Led base = recorded == null
                ? fresh(state.partition(), desired, event)
                : Records.restore(state.partition(), recorded, desired, event.settings());
        return begin(base, desired, event, now);
    }

    /**
     * The topic may have been recreated between two generations, and a partition that is added to it later starts at leader epoch 0.
     * A former leader that passes this test does no harm: the real one also enters the fence's generation, with a higher epoch.
     */
    private static boolean isOfLaterLeader(Recorded recorded, Event.LeadershipGained event) {
        FenceSeen fence = event.fence();
        boolean overtaken = fence != null && fence.generation() > recorded.id().generation();
        return !overtaken && recorded.id().leaderEpoch() > event.leaderEpoch();
    }

    /**
     * Returns the recorded state, but ignores a claim of mirroring that the fence does not confirm. Otherwise any principal with write
     * access to the state topic could have a clients' log truncated or appended to like a mirror partition. A daemon that dies between the
     * record and the fence has changed nothing.
     */
    private static @Nullable Recorded believed(Event.LeadershipGained event) {
        Recorded recorded = event.recorded();
        boolean ending =
                recorded != null && (recorded.resume() == StateName.STOPPING || recorded.resume() == StateName.STOPPED);
        if (recorded == null || ending || !recorded.memory().claimsCopy() || copies(event.fence(), recorded)) {
            return recorded;
        }
        return recorded.ofLocalLog();
    }

    /** A fence of a later generation is sufficient: this generation can then only end. */
    private static boolean copies(@Nullable FenceSeen fence, Recorded recorded) {
        long generation = recorded.id().generation();
        return fence != null
                && (fence.generation() > generation
                        || (fence.generation() == generation && fence.phase() != FencePhase.PREPARING));
    }

    private static Led newest(Led own, @Nullable Recorded recorded, DesiredState desired, Settings settings) {
        return recorded != null && recorded.id().compareTo(own.core().effectId()) > 0
                ? Records.restore(own.partition(), recorded, desired, settings)
                : own;
    }

    private static Led fresh(PartitionId partition, DesiredState desired, Event.LeadershipGained event) {
        Memory memory = Memory.beginning(null);
        Core core =
                new Core(partition, desired.generation(), event.leaderEpoch(), 0, desired, event.settings(), memory);
        return new Preparing(core, new PreparingJob.CheckingSource());
    }

    private static Step begin(Led base, DesiredState desired, Event.LeadershipGained event, Now now) {
        Led led = base.with(base.core().led(event.leaderEpoch()).withDesired(desired, event.settings()));
        String reason = "leadership " + event.leaderEpoch();
        FenceSeen fence = event.fence();
        if (led.core().generation() > desired.generation()) {
            return Entry.failed(led, rolledBack(led, desired), now);
        }
        if (fence == null) {
            return Resume.of(led, now, reason);
        }
        boolean open = fence.phase() == FencePhase.STOPPED
                && fence.generation() == led.core().generation();
        Led ending = led instanceof PartitionState.Failed failed ? failed.previous() : led;
        if (open && ending instanceof Stopping stopping && stopping.position() != null) {
            Position position = stopping.position();
            return StoppingSteps.opened(stopping.with(led.core()), position, now, "found open: the stop had ended");
        }
        // A stop of an open partition changes nothing in the log. It only records LME and LMO.
        boolean stops = desired.state() == Desired.STOPPED && desired.generation() == fence.generation();
        boolean behind = fence.generation() > desired.generation() || (open && !stops && !(led instanceof Stopped));
        return behind ? Entry.failed(led, rolledBack(fence, led), now) : Resume.of(touched(led, fence), now, reason);
    }

    /**
     * A fence past PREPARING proves that the log can contain mirrored transactions, even if the state topic has lost that
     * record. The stop must then abort them and write the mark (hazards.md#state-topic-rollback).
     */
    private static Led touched(Led led, FenceSeen fence) {
        Core core = led.core();
        boolean mirrored = fence.generation() == core.generation()
                && (fence.phase() == FencePhase.MIRRORING || fence.phase() == FencePhase.STOPPING);
        return mirrored ? led.with(core.withMemory(core.memory().withTouch(Touch.CUT))) : led;
    }

    private static Failure rolledBack(Led led, DesiredState desired) {
        return new Failure(
                FailureCode.STATE_ROLLED_BACK,
                "the newest desired state is of generation " + desired.generation()
                        + ", the partition is in generation " + led.core().generation());
    }

    private static Failure rolledBack(FenceSeen fence, Led led) {
        return new Failure(
                FailureCode.STATE_ROLLED_BACK,
                "the fence of generation " + fence.generation() + " is " + fence.phase() + ", but the state topic has "
                        + led.name() + " in generation " + led.core().generation());
    }
}
