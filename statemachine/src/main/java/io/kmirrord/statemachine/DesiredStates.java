// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import io.kmirrord.statemachine.PartitionState.Led;
import java.util.function.Function;

/** Applies changes of the desired state, in every state of a led partition. */
final class DesiredStates {

    private DesiredStates() {}

    /** Applies a newer desired state and lets the state act on it; otherwise applies only the settings. */
    static Step take(Led state, Event.DesiredStateChanged event, Function<Led, Step> act) {
        Core core = state.core();
        boolean newer = event.desired().replaces(core.desired());
        Led taken = state.with(core.withDesired(newer ? event.desired() : core.desired(), event.settings()));
        if (newer) {
            return act.apply(taken);
        }
        return core.settings().equals(event.settings())
                ? Step.ignore(state, "the desired state is known already")
                : Step.move(taken, "settings changed");
    }

    /** Handles a stop immediately. Any other change waits until the state has finished its job. */
    static Step stopOrGoOn(Led taken, Now now) {
        return taken.core().mustStop()
                ? Entry.stopping(taken.core(), now, "desired state STOPPED")
                : Step.move(
                        taken, "desired state " + taken.core().desired().state() + ": acted on when this job is done");
    }
}
