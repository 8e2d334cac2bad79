// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic;

import java.util.List;

/**
 * Counters of a client of the state topic. Immutable.
 *
 * @param recordsRead records read since it was opened, unreadable ones included
 * @param unreadable records that were skipped
 * @param skipped those that are still in the topic and that no release of kmirrord wrote: their location, and why they cannot be used; up
 *     to 20
 * @param warnings settings of the topics that are weaker than they should be, as found when it was opened
 */
public record StateStats(long recordsRead, long unreadable, List<String> skipped, List<String> warnings) {
    public StateStats {
        skipped = List.copyOf(skipped);
        warnings = List.copyOf(warnings);
    }
}
