// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import io.kmirrord.statemachine.PartitionState.Led;

/** The state machine of a mirror partition. Pure and thread-safe. */
public final class Machine {

    private Machine() {}

    /**
     * Handles one event.
     *
     * <p>A result whose id is not that of the last transition is stale: it is ignored in every state.
     *
     * @param now wall clock and one random draw
     * @return the next state and the effects to execute, see {@link Effect} for the order; an event that cannot be caused by the effects of
     *     this state is rejected and changes nothing
     */
    public static Step step(PartitionState state, Event event, Now now) {
        if (event instanceof Event.Result result && isLate(state, result)) {
            return Step.ignore(state, "late: " + result.id() + " is not waited for");
        }
        return switch (state) {
            case Led led -> LedCells.of(led, now).on(event);
            case PartitionState.Unknown unknown ->
                event instanceof Event.LeadershipGained gained
                        ? Leadership.gained(unknown, gained, now)
                        : Step.ignore(state, "does not lead");
        };
    }

    private static boolean isLate(PartitionState state, Event.Result result) {
        return !(state instanceof Led led) || !result.id().equals(led.core().effectId());
    }
}
