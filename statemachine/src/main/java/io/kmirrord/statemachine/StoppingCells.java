// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;

/** Handles events in STOPPING: runs its steps in order. */
record StoppingCells(PartitionState.Stopping state, Now now) implements LedCells {
    @Override
    public Step resume(String reason) {
        return Entry.stopping(state, now, reason);
    }

    @Override
    public Step desiredStateChanged(Event.DesiredStateChanged event) {
        return DesiredStates.take(state, event, taken -> Step.move(taken, "a stop goes on to its end"));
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
        Position recorded = state.position();
        Position position = recorded != null ? recorded : StopPositions.of(state, event.leo(), event.lastEpoch());
        PartitionState.Stopping next =
                new PartitionState.Stopping(state.core(), state.step(), position, state.stopEpoch(), state.mark());
        return StoppingSteps.afterPosition(next, position, now);
    }

    @Override
    public Step openAborted(Event.OpenAborted event) {
        return state.step() == StoppingStep.ABORTING
                ? StoppingSteps.go(state, StoppingStep.MARKING, now, "no transaction is open", Effect.PutMark::new)
                : Step.reject(state, event);
    }

    @Override
    public Step markPut(Event.MarkPut event) {
        return state.step() == StoppingStep.MARKING
                ? StoppingSteps.opening(state, event.offset(), now)
                : Step.reject(state, event);
    }

    @Override
    public Step partitionOpened(Event.PartitionOpened event) {
        Position position = state.position();
        return state.step() == StoppingStep.OPENING && position != null
                ? Entry.stopped(state, position, now, "open")
                : Step.reject(state, event);
    }

    @Override
    public Step effectFailed(Event.EffectFailed event) {
        Failure failure = event.failure();
        Position position = state.position();
        if (failure.code() == FailureCode.ALREADY_OPEN && position != null) {
            return Entry.stopped(state, position, now, "another daemon had opened it");
        }
        return failure.code() == FailureCode.GENERATION_OVERTAKEN
                        && state.core().hasNextGeneration()
                ? StoppingSteps.overtaken(state, now)
                : Entry.failed(state, failure, now);
    }
}
