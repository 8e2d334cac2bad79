// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import java.util.Map;

/**
 * A coordinator's report on its periodic work for one mirror. Ages are measured on its own monotonic clock, in milliseconds. Immutable.
 * Component names are those of the JSON.
 *
 * @param leaseAgeMs since this daemon became the coordinator
 * @param rounds by subject: {@link #DISCOVERY} and each sync
 * @param pointAgeMs of the newest consistent recovery point that includes all topics, on the wall clock; -1 if none is known
 */
public record Coordinated(long leaseAgeMs, Map<String, Round> rounds, long pointAgeMs, ReadinessSummary readiness) {

    /** The subject of topic discovery, here and in its {@link RecordValue.SyncReport}. */
    public static final String DISCOVERY = "topics";

    /** The subject of the sync of consumer groups. */
    public static final String GROUPS = "groups";

    /**
     * The last successful round of a subject.
     *
     * @param ageMs since it started; -1 if none has succeeded under this lease
     * @param intervalMs the configured pause between rounds
     */
    public record Round(long ageMs, long intervalMs) {}

    public Coordinated {
        rounds = Map.copyOf(rounds);
    }

    /** Creates the report of a mirror without a recovery point. */
    public Coordinated(long leaseAgeMs, Map<String, Round> rounds) {
        this(leaseAgeMs, rounds, -1, ReadinessSummary.NONE);
    }
}
