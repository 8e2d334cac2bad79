// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import io.kmirrord.statemachine.PartitionState.EpochFencing;
import io.kmirrord.statemachine.PartitionState.Failed;
import io.kmirrord.statemachine.PartitionState.Led;
import io.kmirrord.statemachine.PartitionState.Mirroring;
import io.kmirrord.statemachine.PartitionState.Paused;
import io.kmirrord.statemachine.PartitionState.Pausing;
import io.kmirrord.statemachine.PartitionState.Preparing;
import io.kmirrord.statemachine.PartitionState.Stopped;
import io.kmirrord.statemachine.PartitionState.Stopping;
import io.kmirrord.statemachine.PartitionState.UleRecovery;
import io.kmirrord.statemachine.decision.EpochBlocks;
import io.kmirrord.statemachine.decision.EpochLimitException;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the step that enters a state: the record to persist and the effects to request. The step is the same on first entry and on
 * re-entry.
 */
final class Entry {

    private static final long MAX_STOP_RETRY_MS = 10_000;

    private Entry() {}

    static Alignment recoveryStart() {
        return new Alignment.Describing(new Alignment.Base(new SourcePosition.Absent(), -1, -1, -1, true, false));
    }

    static Effect persist(Led state, Now now) {
        return new Effect.PersistState(state.core().effectId(), state.partition(), Records.of(state, now));
    }

    /** Records a step of a stop that has appended nothing yet. A plain stop does not wait for that record (decision 0014). */
    static Effect announceIfPlain(Stopping state, Now now) {
        return state.core().isPlainStop()
                ? new Effect.AnnounceState(state.core().effectId(), state.partition(), Records.of(state, now))
                : persist(state, now);
    }

    static Step preparing(Core from, Now now, String reason) {
        Preparing next = new Preparing(from.next(), new PreparingJob.CheckingSource());
        return Step.move(
                next,
                reason,
                persist(next, now),
                new Effect.ReadSourcePosition(next.core().effectId()));
    }

    /** Leaves MIRRORING, where a fetcher may still append. */
    static Step preparingAgain(Core from, Now now, String reason) {
        Preparing next = new Preparing(from.next(), new PreparingJob.CheckingSource());
        EffectId id = next.core().effectId();
        return Step.move(
                next, reason, persist(next, now), new Effect.StopFetcher(id), new Effect.ReadSourcePosition(id));
    }

    static Step uleRecovery(Core from, Now now, String reason) {
        UleRecovery next = new UleRecovery(from.next(), recoveryStart());
        EffectId id = next.core().effectId();
        return Step.move(next, reason, persist(next, now), new Effect.StopFetcher(id), new Effect.DescribeLog(id));
    }

    /** Enters MIRRORING, or the desired state if that changed in the meantime. */
    static Step mirroring(Core from, Now now, String reason) {
        Core aligned = from.withMemory(from.memory().withTouch(Touch.MIRRORED).withPlannedCut(null));
        if (aligned.mustStop()) {
            return stopping(aligned, now, reason + "; desired state STOPPED");
        }
        if (aligned.mustPause()) {
            return pausing(aligned, now, reason + "; desired state PAUSED");
        }
        Mirroring next = new Mirroring(aligned.next());
        EffectId id = next.core().effectId();
        return Step.move(
                next,
                reason,
                persist(next, now),
                new Effect.PutFence(id, FencePhase.MIRRORING, false),
                new Effect.StartFetcher(id));
    }

    /** Enters EPOCH_FENCING, or MIRRORING where the DLE is high enough already. */
    static Step epochFencing(Core from, int sourceLeaderEpoch, Now now, String reason) {
        if (!EpochBlocks.mustRaise(from.leaderEpoch(), sourceLeaderEpoch)) {
            return mirroring(from, now, "DLE " + from.leaderEpoch() + " is above SLE " + sourceLeaderEpoch);
        }
        EpochFencing next = new EpochFencing(from.next(), sourceLeaderEpoch);
        EffectId id = next.core().effectId();
        try {
            int target = EpochBlocks.nextRaise(from.leaderEpoch(), sourceLeaderEpoch);
            return Step.move(
                    next, reason, persist(next, now), new Effect.StopFetcher(id), new Effect.RaiseEpoch(id, target));
        } catch (EpochLimitException e) {
            return failed(next, epochLimit(e), now);
        }
    }

    static Failure gap(long leo, long sourceLogStart) {
        return new Failure(FailureCode.GAP, "offsets " + leo + ".." + sourceLogStart + " were deleted on the source");
    }

    static Failure epochLimit(EpochLimitException e) {
        return new Failure(FailureCode.EPOCH_LIMIT, String.valueOf(e.getMessage()));
    }

    static Step pausing(Core from, Now now, String reason) {
        Pausing next = new Pausing(from.next());
        return Step.move(
                next,
                reason,
                persist(next, now),
                new Effect.StopFetcher(next.core().effectId()));
    }

    static Step paused(Core from, Now now, String reason) {
        Paused next = new Paused(from.withMemory(from.memory().withFailures(0)).next());
        return Step.move(next, reason, persist(next, now));
    }

    static Step stopping(Core from, Now now, String reason) {
        return stopping(new Stopping(from, StoppingStep.REMOVING_FETCHER, null, -1, -1), now, reason);
    }

    /** Restarts STOPPING at its first step, and keeps the recorded values. */
    static Step stopping(Stopping from, Now now, String reason) {
        Stopping next = new Stopping(
                from.core().next(), StoppingStep.REMOVING_FETCHER, from.position(), from.stopEpoch(), from.mark());
        EffectId id = next.core().effectId();
        // An untouched partition still has its own transactions: their markers must be appended until it opens
        // (hazards.md#markers-at-a-fence).
        FencePhase phase = next.core().memory().touch() == Touch.UNTOUCHED ? FencePhase.PREPARING : FencePhase.STOPPING;
        // The position may only have been announced so far, and this leadership's appends depend on it (I7).
        Effect record = next.position() == null ? announceIfPlain(next, now) : persist(next, now);
        return Step.move(next, reason, record, new Effect.StopFetcher(id), new Effect.PutFence(id, phase, true));
    }

    /** Enters STOPPED and, where the operator has already started again, the next generation. */
    static Step stopped(Stopping from, Position position, Now now, String reason) {
        Core core = from.core();
        Stopped next =
                new Stopped(core.withMemory(core.memory().withFailures(0)).next(), position, from.mark());
        Step step = Step.move(next, reason, persist(next, now));
        return next.core().hasNextGeneration() ? nextGeneration(next, now).after(step.effects()) : step;
    }

    /** Starts the generation that the desired state names. */
    static Step nextGeneration(Stopped from, Now now) {
        Core reborn = from.core().reborn(from.position());
        return reborn.mustStop()
                ? stopping(reborn, now, "generation " + reborn.generation() + " was stopped before it began")
                : preparing(reborn, now, "generation " + reborn.generation() + " begins");
    }

    /** Returns the delay before a retry, with its jitter. A stop is retried quickly, because the operator waits for it in a disaster. */
    static long retryDelayMs(Led failed, int attempt, Settings settings, double random) {
        long delayMs = settings.retry().delayMs(attempt, random);
        return failed instanceof Stopping ? Math.min(delayMs, MAX_STOP_RETRY_MS) : delayMs;
    }

    /**
     * Returns whether a start has met a loop before it changed the log. It may be on the active cluster, which it would close whenever the
     * loop ends, so only a new start with the coordinator's checks can follow.
     */
    static boolean isVoidStart(Led previous, Failure failure) {
        return failure.code() == FailureCode.MIRROR_LOOP
                && previous instanceof Preparing
                && previous.core().memory().touch() == Touch.UNTOUCHED;
    }

    static Step failed(Led from, Failure failure, Now now) {
        Led previous = from instanceof Failed it ? it.previous() : from;
        Core core = from.core();
        Settings settings = core.settings();
        int attempt = core.memory().failures() + 1;
        // A stop is repeated until it succeeds.
        boolean again = failure.code().retryable()
                && !isVoidStart(previous, failure)
                && (previous instanceof Stopping || settings.retry().allows(attempt));
        long delayMs = retryDelayMs(previous, attempt, settings, now.random());
        Memory memory = core.memory()
                .withFailures(attempt)
                .withFailedRevision(core.desired().revision());
        Core failedCore = core.withMemory(memory).next();
        Failed next = new Failed(failedCore, failure, previous, attempt, again ? now.epochMs() + delayMs : -1);
        EffectId id = failedCore.effectId();
        List<Effect> effects = new ArrayList<>(
                List.of(persist(next, now), new Effect.StopFetcher(id), new Effect.ReportFailure(id, failure)));
        if (again) {
            effects.add(new Effect.ScheduleRetry(id, delayMs));
        }
        return new Step(next, effects, Step.Outcome.MOVE, failure.code() + ": " + failure.detail());
    }
}
