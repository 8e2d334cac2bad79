// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import io.kmirrord.model.view.RecordValue.ConfigSync;
import io.kmirrord.model.view.Skipped;
import java.util.List;
import java.util.Map;

/**
 * Decides on the configs of one mirror topic. Immutable; {@link #of} is pure.
 *
 * @param memory to be recorded before the change; the existing record if nothing is to be recorded
 * @param setBack synced keys that were changed externally on the destination, for the log
 * @param skipped the configs that differ from the source's, in order
 */
public record ConfigPlan(ConfigChange change, ConfigSync memory, List<String> setBack, List<Skipped> skipped) {
    /** The record before any config was synced. */
    public static final ConfigSync NOTHING_TAKEN = new ConfigSync(0, Map.of(), Map.of(), false, 0);

    public ConfigPlan {
        setBack = List.copyOf(setBack);
        skipped = List.copyOf(skipped);
    }

    /**
     * Computes the plan.
     *
     * <p>Keys that the source has set on the topic, and keys that the mirror's settings name, are synced: the topic gets the value, and
     * loses the key when the source does. Any other key that was never synced is the destination's own. A change that makes the mirror
     * topic retain less is delayed, unless the mirror's settings request it.
     */
    public static ConfigPlan of(ConfigSituation situation) {
        return new ConfigPlanner(situation).plan();
    }
}
