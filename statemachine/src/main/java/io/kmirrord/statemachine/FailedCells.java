// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import io.kmirrord.statemachine.decision.FailureCode;

/** Handles events in FAILED: waits for a retry or an operator. */
record FailedCells(PartitionState.Failed state, Now now) implements LedCells {
    /**
     * Keeps the attempt count and the time of the next retry. That time may come from a host whose clock was ahead, so it is capped at the
     * delay of a new failure. The state is written again, for the same reason as a pause.
     */
    @Override
    public Step resume(String reason) {
        if (desiredSince(state.core())) {
            return act(state);
        }
        if (state.nextRetryMs() < 0) {
            PartitionState.Failed next = state.with(state.core().next());
            return Step.move(next, reason + "; still failed", Entry.persist(next, now));
        }
        long longestMs = Entry.retryDelayMs(
                state.previous(), state.attempt(), state.core().settings(), Math.nextDown(1.0));
        long delayMs = Math.min(Math.max(0, state.nextRetryMs() - now.epochMs()), longestMs);
        PartitionState.Failed next = new PartitionState.Failed(
                state.core().next(), state.failure(), state.previous(), state.attempt(), now.epochMs() + delayMs);
        return Step.move(
                next,
                reason + "; retry stays scheduled",
                Entry.persist(next, now),
                new Effect.ScheduleRetry(next.core().effectId(), delayMs));
    }

    /**
     * Returns whether the desired state is newer than the failure. That recovers the partition, even if it was written while the partition
     * had no leader.
     */
    private static boolean desiredSince(Core core) {
        int failed = core.memory().failedRevision();
        return failed >= 0
                && core.desired().generation() == core.generation()
                && core.desired().revision() > failed;
    }

    @Override
    public Step on(Event event) {
        return switch (event) {
            case Event.DesiredStateChanged it -> DesiredStates.take(state, it, this::act);
            // An earlier release can have scheduled the retry of such a start.
            case Event.RetryDue _
            when Entry.isVoidStart(state.previous(), state.failure()) -> Entry.failed(state, state.failure(), now);
            case Event.RetryDue _ -> Resume.of(state.previous().with(state.core()), now, "retry " + state.attempt());
            case Event.FetcherStopped _ -> Step.ignore(state, "as it should be");
            case Event.EffectFailed _ -> Step.ignore(state, "failed already");
            default -> LedCells.super.on(event);
        };
    }

    /** Acts on a newer desired state. The operator has checked the failure, so the attempt count is reset. */
    private Step act(PartitionState.Led taken) {
        Core core = taken.core().withMemory(taken.core().memory().withFailures(0));
        if (state.previous() instanceof PartitionState.Stopping stopping) {
            return Entry.stopping(stopping.with(core), now, "desired state written anew");
        }
        if (core.mustStop()) {
            return Entry.stopping(core, now, "desired state STOPPED");
        }
        if (Entry.isVoidStart(state.previous(), state.failure())) {
            return Entry.failed(state.with(core), state.failure(), now);
        }
        return state.previous() instanceof PartitionState.Mirroring && !core.mustPause()
                ? mirrorAgain(core)
                : Resume.of(state.previous().with(core), now, "desired state written anew");
    }

    /**
     * Continues in PREPARING if MIRRORING would only detect the same condition and return to PREPARING: a command that waits for MIRRORING
     * must not see that state too early.
     */
    private Step mirrorAgain(Core core) {
        FailureCode code = state.failure().code();
        if (code == FailureCode.LONG_PAUSE && LongPause.isRequested(core)) {
            return LongPause.copyAnew(core, state.failure(), now);
        }
        return code == FailureCode.GAP
                ? Entry.preparing(core, now, "desired state written anew behind a gap")
                : Entry.mirroring(core, now, "desired state written anew");
    }
}
