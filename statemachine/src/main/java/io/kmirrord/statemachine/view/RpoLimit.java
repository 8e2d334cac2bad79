// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.view;

import java.util.UUID;

/**
 * The destination's record of a topic's RPO limit. While it exists, the daemons confirm the topic's progress to the source.
 * Immutable. Component names are those of the JSON.
 *
 * @param attempt of the limit that the source stores
 * @param discontinuities a count that grows with each gap and truncation of the generation, as it was before the proof
 * @param proven whether every source leader was seen to enforce and meet the limit, and none has been seen without it since
 */
public record RpoLimit(UUID topicId, long generation, long attempt, long maxMs, long discontinuities, boolean proven)
        implements RecordValue {
    /** Among the requests of a heartbeat: the daemon supports RPO limits. */
    public static final String CAPABILITY = "RpoLimit";

    public RpoLimit withProven(boolean value) {
        return new RpoLimit(topicId, generation, attempt, maxMs, discontinuities, value);
    }
}
