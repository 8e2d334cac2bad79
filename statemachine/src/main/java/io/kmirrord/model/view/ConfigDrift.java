// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import java.util.List;
import java.util.Map;

/**
 * The facts by which the coordinator judges the configs of a mirror topic without its source. Immutable.
 *
 * @param expected the values that decide what the topic retains and accepts, as of the last sync; empty before the first. A key
 *     that is absent may have any value
 * @param removals configs that may have removed records which the source retains
 */
public record ConfigDrift(Map<String, String> expected, List<Removal> removals) {
    public static final ConfigDrift NONE = new ConfigDrift(Map.of(), List.of());

    public ConfigDrift {
        expected = Map.copyOf(expected);
        removals = List.copyOf(removals);
    }

    /**
     * A config that is or was in effect on the destination.
     *
     * @param compacts it removes records by compaction, not by advancing the log start offset
     * @param endedMs wall clock at which its repair was first seen; 0 while it is in effect
     */
    public record Removal(String key, String value, boolean compacts, long endedMs) {}
}
