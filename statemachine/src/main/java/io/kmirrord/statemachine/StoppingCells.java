// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.Objects;
import java.util.function.Function;

/** Handles events in STOPPING: runs its steps in order. */
record StoppingCells(PartitionState.Stopping state, Now now) implements LedCells {
    @Override
    public Step resume(String reason) {
        return Entry.stopping(state, now, reason);
    }

    @Override
    public Step desiredStateChanged(Event.DesiredStateChanged event) {
        return DesiredStates.take(state, event, taken -> act(state.with(taken.core())));
    }

    private Step act(PartitionState.Stopping taken) {
        Rewind.Target target = taken.core().target();
        boolean fenced = state.step() != StoppingStep.OPENING && state.step() != StoppingStep.FINDING_MARK;
        boolean affected = target == null ? state.step().rewinds() : fenced;
        if (affected && !Objects.equals(target, state.core().target())) {
            return Entry.stopping(taken, now, "the target of the stop changed");
        }
        if (fenced && taken.core().offsetGap() > state.core().offsetGap()) {
            return Entry.stopping(taken, now, "the offset gap was raised");
        }
        return state.step() == StoppingStep.AWAITING_OPEN && taken.core().mayOpen()
                ? StoppingSteps.opening(taken, state.mark(), now)
                : Step.move(taken, "a stop always runs to completion");
    }

    @Override
    public Step fencePut(Event.FencePut event) {
        if (state.step() != StoppingStep.REMOVING_FETCHER) {
            return Step.reject(state, event);
        }
        Core core = state.core().next();
        return Step.move(
                new PartitionState.Stopping(
                        core, StoppingStep.AWAITING_HIGH_WATERMARK, state.position(), event.stopEpoch(), state.mark()),
                "clients wait; E is " + event.stopEpoch(),
                new Effect.AwaitHighWatermark(core.effectId()));
    }

    @Override
    public Step epochRaised(Event.EpochRaised event) {
        return state.step() == StoppingStep.RAISING_EPOCH
                ? Step.ignore(state, "the leadership that the raise makes ends this step")
                : Step.reject(state, event);
    }

    @Override
    public Step highWatermarkReached(Event.HighWatermarkReached event) {
        if (state.step() != StoppingStep.AWAITING_HIGH_WATERMARK) {
            return Step.reject(state, event);
        }
        Rewind.Target target = state.core().target();
        return target == null
                ? StoppingSteps.reached(state, event, now)
                : new Rewinder(state, target, now).highWatermarkReached(event);
    }

    @Override
    public Step logDescribed(Event.LogDescribed event) {
        return rewind(StoppingStep.DESCRIBING, event, rewinder -> rewinder.logDescribed(event.log()));
    }

    @Override
    public Step salvaged(Event.Salvaged event) {
        return rewind(StoppingStep.SALVAGING, event, rewinder -> rewinder.salvaged(event));
    }

    @Override
    public Step cutDone(Event.CutDone event) {
        return rewind(StoppingStep.TRUNCATING, event, rewinder -> rewinder.cutDone(event));
    }

    @Override
    public Step barrierReached(Event.BarrierReached event) {
        return rewind(StoppingStep.AWAITING_BARRIER, event, Rewinder::barrierReached);
    }

    private Step rewind(StoppingStep step, Event event, Function<Rewinder, Step> job) {
        Rewind.Target target = state.core().target();
        return state.step() == step && target != null
                ? job.apply(new Rewinder(state, target, now))
                : Step.reject(state, event);
    }

    @Override
    public Step openAborted(Event.OpenAborted event) {
        return state.step() == StoppingStep.ABORTING ? StoppingSteps.marking(state) : Step.reject(state, event);
    }

    @Override
    public Step markPut(Event.MarkPut event) {
        Memory memory = state.core().memory();
        PartitionState.Stopping marked = state.with(state.core()
                .withMemory(memory.withOffsetGaps(memory.offsetGaps().withOwn(event.gap()))));
        Position position = state.position();
        if (state.step() == StoppingStep.FINDING_MARK && position != null) {
            return Entry.stopped(marked.withMark(event.offset()), position, now, "open");
        }
        return state.step() == StoppingStep.MARKING
                ? StoppingSteps.opening(marked, event.offset(), now)
                : Step.reject(state, event);
    }

    @Override
    public Step partitionOpened(Event.PartitionOpened event) {
        Position position = state.position();
        return state.step() == StoppingStep.OPENING && position != null
                ? StoppingSteps.opened(state, position, now, "open")
                : Step.reject(state, event);
    }

    @Override
    public Step effectFailed(Event.EffectFailed event) {
        Failure failure = event.failure();
        Position position = state.position();
        if (state.step() == StoppingStep.FINDING_MARK && position != null) {
            // A mark that counts as a record costs a confirmation. The opposite mistake would truncate a record.
            return Entry.stopped(
                    state.withMark(position.lmo() - 1), position, now, "open; no mark is assumed: " + failure.detail());
        }
        if (failure.code() == FailureCode.ALREADY_OPEN && position != null) {
            return StoppingSteps.opened(state, position, now, "another daemon had opened it");
        }
        if ((failure.code() == FailureCode.UPLOADED_DATA && state.core().target() != null)
                || (state.step() == StoppingStep.TRUNCATING && isPermanent(failure))) {
            return rewind(state.step(), event, rewinder -> rewinder.rejected(failure.detail()));
        }
        return failure.code() == FailureCode.GENERATION_OVERTAKEN
                        && state.core().hasNextGeneration()
                ? StoppingSteps.overtaken(state, now)
                : Entry.failed(state, failure, now);
    }

    /**
     * Returns whether the bridge will never accept a truncation. Its usual codes would promise that a retry succeeds, or recommend
     * overwriting the log. LOG_MOVED is retried once, because the last request of a killed daemon can cause it.
     */
    private boolean isPermanent(Failure failure) {
        return failure.code() == FailureCode.TAIL_DIFFERS
                || (failure.code() == FailureCode.LOG_MOVED
                        && state.core().memory().failures() > 0);
    }
}
