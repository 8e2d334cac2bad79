// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

/** Handles events in PAUSING: waits for the fetcher to stop. */
record PausingCells(PartitionState.Pausing state, Now now) implements LedCells {
    @Override
    public Step resume(String reason) {
        return state.core().mustPause()
                ? Entry.pausing(state.core(), now, reason)
                : Entry.mirroring(state.core(), now, reason);
    }

    @Override
    public Step on(Event event) {
        return switch (event) {
            case Event.FetcherStopped _ -> fetcherStopped();
            default -> LedCells.super.on(event);
        };
    }

    private Step fetcherStopped() {
        return state.core().mustPause()
                ? Entry.paused(state.core(), now, "fetcher removed")
                : Entry.mirroring(state.core(), now, "resumed before it was paused");
    }
}
