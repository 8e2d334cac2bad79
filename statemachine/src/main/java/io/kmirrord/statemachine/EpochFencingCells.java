// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

/** Handles events in EPOCH_FENCING: waits for leadership under the raised leader epoch. */
record EpochFencingCells(PartitionState.EpochFencing state, Now now) implements LedCells {
    @Override
    public Step resume(String reason) {
        return Entry.epochFencing(state.core(), state.sourceLeaderEpoch(), now, reason);
    }

    @Override
    public Step on(Event event) {
        return switch (event) {
            case Event.EpochRaised _ -> Step.ignore(state, "the leadership that the raise makes ends this state");
            default -> LedCells.super.on(event);
        };
    }
}
