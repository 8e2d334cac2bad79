// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

/**
 * A row of the transition matrix: the event handlers of one state of a partition that this broker leads. Most rows share these defaults.
 */
public interface LedCells extends EventHandler<Step> {
    PartitionState.Led state();

    Now now();

    /** Enters the state again, see {@link Resume}. */
    Step resume(String reason);

    @Override
    default Step unexpected(Event event) {
        return Step.reject(state(), event);
    }

    @Override
    default Step leadershipGained(Event.LeadershipGained event) {
        return Leadership.gained(state(), event, now());
    }

    @Override
    default Step leadershipLost(Event.LeadershipLost event) {
        return Leadership.lost(state());
    }

    /** The default for a state that finishes its job before it acts on any change except a stop. */
    @Override
    default Step desiredStateChanged(Event.DesiredStateChanged event) {
        return DesiredStates.take(state(), event, taken -> DesiredStates.stopOrGoOn(taken, now()));
    }

    @Override
    default Step effectFailed(Event.EffectFailed event) {
        return Entry.failed(state(), event.failure(), now());
    }
}
