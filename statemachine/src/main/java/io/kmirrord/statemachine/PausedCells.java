// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

/** Handles events in PAUSED: waits for another desired state. */
record PausedCells(PartitionState.Paused state, Now now) implements LedCells {
    /**
     * Writes the state again if the pause continues. Otherwise a stalled former leader could still write the record that all readers see.
     */
    @Override
    public Step resume(String reason) {
        return state.core().mustPause()
                ? Entry.paused(state.core(), now, reason + "; still paused")
                : Entry.mirroring(state.core(), now, reason);
    }

    @Override
    public Step on(Event event) {
        return switch (event) {
            case Event.DesiredStateChanged it -> DesiredStates.take(state, it, this::act);
            default -> LedCells.super.on(event);
        };
    }

    private Step act(PartitionState.Led taken) {
        Core core = taken.core();
        if (core.mustStop()) {
            return Entry.stopping(core, now, "desired state STOPPED");
        }
        return core.mustPause()
                ? Step.move(taken, "still paused")
                : Entry.mirroring(core, now, "desired state MIRRORING");
    }
}
