// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.plan;

import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Desired state of every partition of a topic. Immutable.
 *
 * @param before newest record of each partition when this was written: a record that is unchanged since then does not reflect the desired
 *     state
 */
public record Goal(String topic, long generation, Desired desired, Map<Integer, EffectId> before) {
    /** Returns the goal for a desired state that is written now; existing records may be older than it. */
    public static Goal fresh(String topic, long generation, Desired desired, SortedMap<Integer, Recorded> states) {
        var before = new TreeMap<Integer, EffectId>();
        states.forEach((partition, state) -> before.put(partition, state.id()));
        return new Goal(topic, generation, desired, before);
    }

    /** Returns the goal for a desired state that is already recorded. */
    public static Goal standing(String topic, long generation, Desired desired) {
        return new Goal(topic, generation, desired, Map.of());
    }

    /** Returns the state that completes the request for a partition. */
    public StateName target() {
        return switch (desired) {
            case MIRRORING -> StateName.MIRRORING;
            case PAUSED -> StateName.PAUSED;
            case STOPPED -> StateName.STOPPED;
        };
    }
}
