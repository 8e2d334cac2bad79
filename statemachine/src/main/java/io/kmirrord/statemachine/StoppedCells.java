// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

/** Handles events in STOPPED: waits for the next generation. */
record StoppedCells(PartitionState.Stopped state, Now now) implements LedCells {
    /** Writes nothing: only a later generation leaves this state, and its desired state reaches this leader too. */
    @Override
    public Step resume(String reason) {
        return state.core().hasNextGeneration()
                ? Entry.nextGeneration(state, now)
                : Step.move(state, reason + "; still stopped");
    }

    @Override
    public Step on(Event event) {
        return switch (event) {
            case Event.DesiredStateChanged it -> DesiredStates.take(state, it, this::act);
            case Event.EffectFailed _ -> Step.ignore(state, "this state requests no effect");
            default -> LedCells.super.on(event);
        };
    }

    private Step act(PartitionState.Led taken) {
        PartitionState.Stopped stopped = state.with(taken.core());
        return taken.core().hasNextGeneration()
                ? Entry.nextGeneration(stopped, now)
                : Step.move(stopped, "a stopped generation never goes on");
    }
}
