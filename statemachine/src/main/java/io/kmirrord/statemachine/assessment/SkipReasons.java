// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.assessment;

import java.util.Set;

/** Classifies the reasons for which a sync skips an item. Pure. */
public final class SkipReasons {

    /** The reasons that only repeat that the source is unreachable. */
    public static final Set<String> OUTAGE = Set.of("ROUND_FAILED", "SOURCE_UNREACHABLE");

    /** The source has records below the destination's log start offset, as the operator chose or as another item reports. */
    public static final String OLDER_ON_SOURCE = "OLDER_ON_SOURCE";

    /** The destination deleted records that the source has, by a config that the mirror's settings do not declare. */
    public static final String HISTORY_DELETED = "HISTORY_DELETED";

    /** The destination had a matching topic of its own while it was the standby. */
    public static final String LOCAL_TOPIC = "LOCAL_TOPIC";

    /** The destination keeps offsets that the source may have lost. */
    public static final String OFFSETS_VANISHED = "OFFSETS_VANISHED";

    /** The reasons of the items that count the records that only the source has. */
    public static final Set<String> SOURCE_ONLY = Set.of(OLDER_ON_SOURCE, HISTORY_DELETED);

    private SkipReasons() {}

    /** Returns whether items that are skipped for a reason need the operator's attention. */
    public static boolean isProblem(String reason) {
        return SyncReason.isProblem(reason);
    }
}
