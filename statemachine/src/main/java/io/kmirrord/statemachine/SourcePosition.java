// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Position of a partition in the source's own state topic, for a cluster that wants to mirror it from that source. */
public sealed interface SourcePosition {

    /** The state topic is readable, and the source never mirrored this partition from this cluster. */
    record Absent() implements SourcePosition {}

    /**
     * The source mirrored this partition from this cluster and stopped.
     *
     * @param lme a leader epoch of this cluster, -1 if the source's log had none
     * @param lmo first offset that was not mirrored from this cluster
     * @param contactMs when the source was last caught up, or started to replicate; 0 if not known
     * @param chosenStart the operator's start offset for that mirror, 0 if it replicated in full; this cluster may have earlier records
     * @param mirroredBelowEpoch see {@link Recorded#mirroredBelowEpoch}
     * @param unfollowedBelow below this offset the source may have kept records that this cluster had deleted before the stop
     * @param offsetGaps in the source's log
     * @param proof that the source's log had diverged from this cluster's; null if it has none
     * @param unverified whether the source stopped while its log was suspected to differ from this cluster's
     */
    record Known(
            int lme,
            long lmo,
            long contactMs,
            long chosenStart,
            int mirroredBelowEpoch,
            long unfollowedBelow,
            OffsetGaps offsetGaps,
            Continuity.@Nullable Proof proof,
            boolean unverified)
            implements SourcePosition {
        /** Creates the position of a log that was replicated in full. */
        public Known(int lme, long lmo, long contactMs) {
            this(lme, lmo, contactMs, 0, -1, 0, OffsetGaps.NONE, null, false);
        }

        /** See {@link Position#wasEmpty}. */
        public boolean wasEmpty() {
            return lmo >= 0 && lme < 0;
        }
    }

    /**
     * The source was not read, because a drill ends without it. The log returns to its own last stop, and is compared when the source
     * responds again, as after any outage.
     */
    record Skipped(long lmo) implements SourcePosition {}

    /** The position could not be determined. Never treated as absent (hazards.md#full-copy-after-a-drill). */
    record Unreadable(String detail) implements SourcePosition {}

    /** The source mirrors this topic from this cluster, directly or through other clusters. */
    record Loop(List<String> mirrors) implements SourcePosition {
        public Loop {
            mirrors = List.copyOf(mirrors);
        }
    }

    /** The reverse mirror on the source is not STOPPED for this partition. */
    record ReverseNotStopped(String mirror, String state) implements SourcePosition {}
}
