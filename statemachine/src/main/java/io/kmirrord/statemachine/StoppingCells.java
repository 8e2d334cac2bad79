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
    public Step on(Event event) {
        return switch (event) {
            case Event.DesiredStateChanged it -> DesiredStates.take(state, it, taken -> act(state.with(taken.core())));
            case Event.FencePut it -> fencePut(it);
            case Event.EpochRaised it -> epochRaised(it);
            case Event.HighWatermarkReached it -> highWatermarkReached(it);
            case Event.LogDescribed it ->
                rewind(StoppingStep.DESCRIBING, it, rewinder -> rewinder.logDescribed(it.log()));
            case Event.Salvaged it -> rewind(StoppingStep.SALVAGING, it, rewinder -> rewinder.salvaged(it));
            case Event.CutDone it -> rewind(StoppingStep.TRUNCATING, it, rewinder -> rewinder.cutDone(it));
            case Event.BarrierReached it -> rewind(StoppingStep.AWAITING_BARRIER, it, Rewinder::barrierReached);
            case Event.OpenAborted it ->
                state.step() == StoppingStep.ABORTING ? StoppingSteps.marking(state) : Step.reject(state, it);
            case Event.MarkPut it -> markPut(it);
            case Event.PartitionOpened it -> partitionOpened(it);
            case Event.EffectFailed it -> effectFailed(it);
            default -> LedCells.super.on(event);
        };
    }

    private Step act(PartitionState.Stopping taken) {
        Rewind.Target target = taken.core().target();
        boolean fenced = state.step() != StoppingStep.OPENING && state.step() != StoppingStep.FINDING_MARK;
        boolean affected = target == null ? state.step().rewinds() : fenced;
        if (affected && !Objects.equals(target, state.core().target())) {
            return Entry.stopping(taken, now, "the target of the stop changed");
        }
        if (fenced && taken.core().offsetGap() > Math.max(0, state.core().offsetGap())) {
            return Entry.stopping(taken, now, "the offset gap was raised");
        }
        return state.step() == StoppingStep.AWAITING_OPEN && taken.core().mayOpen()
                ? StoppingSteps.opening(taken, state.mark(), now)
                : Step.move(taken, "a stop always runs to completion");
    }

    private Step fencePut(Event.FencePut event) {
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

    private Step epochRaised(Event.EpochRaised event) {
        return state.step() == StoppingStep.RAISING_EPOCH
                ? Step.ignore(state, "the leadership that the raise makes ends this step")
                : Step.reject(state, event);
    }

    private Step highWatermarkReached(Event.HighWatermarkReached event) {
        if (state.step() != StoppingStep.AWAITING_HIGH_WATERMARK) {
            return Step.reject(state, event);
        }
        Rewind.Target target = state.core().target();
        return target == null
                ? StoppingSteps.reached(state, event, now)
                : new Rewinder(state, target, now).highWatermarkReached(event);
    }

    private Step rewind(StoppingStep step, Event event, Function<Rewinder, Step> job) {
        Rewind.Target target = state.core().target();
        return state.step() == step && target != null
                ? job.apply(new Rewinder(state, target, now))
                : Step.reject(state, event);
    }

    private Step markPut(Event.MarkPut event) {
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

    private Step partitionOpened(Event.PartitionOpened event) {
        Position position = state.position();
        return state.step() == StoppingStep.OPENING && position != null
                ? StoppingSteps.opened(state, position, now, "open")
                : Step.reject(state, event);
    }

    private Step effectFailed(Event.EffectFailed event) {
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
