// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

/** Handles events in UNKNOWN: acts only when the broker becomes the leader. */
record UnknownCells(PartitionState.Unknown state, Now now) implements EventHandler<Step> {
    @Override
    public Step unexpected(Event event) {
        return Step.reject(state, event);
    }

    @Override
    public Step leadershipGained(Event.LeadershipGained event) {
        return Leadership.gained(state, event, now);
    }

    @Override
    public Step leadershipLost(Event.LeadershipLost event) {
        return Step.ignore(state, "does not lead");
    }

    @Override
    public Step desiredStateChanged(Event.DesiredStateChanged event) {
        return Step.ignore(state, "does not lead");
    }
}
