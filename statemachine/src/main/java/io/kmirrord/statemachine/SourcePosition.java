// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Position of a partition in the source's own state topic, for a cluster that wants to mirror it from there. */
public sealed interface SourcePosition {

    /** Readable, and the source never mirrored this partition from us. */
    record Absent() implements SourcePosition {}

    /**
     * The source mirrored this partition from us and stopped.
     *
     * @param lme an epoch of our numbering, -1 if its log held none
     * @param lmo first offset that is not ours
     * @param contactMs when it last held all that we had, or began to read from us; 0 if not known
     * @param chosenStart where an operator let its copy begin, 0 if it is whole: we may hold records from before that
     * @param mirroredBelowEpoch see {@link Recorded#mirroredBelowEpoch}
     * @param unfollowedBelow below this offset it may have kept records that we had deleted before its stop
     * @param offsetGaps in its log
     * @param proof that its log had diverged from ours; null if it has none
     * @param unverified whether it stopped while its log was suspected to differ from ours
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
        /** Creates the position of a log that is not suspected to differ. */
        public Known(
                int lme,
                long lmo,
                long contactMs,
                long chosenStart,
                int mirroredBelowEpoch,
                long unfollowedBelow,
                OffsetGaps offsetGaps) {
            this(lme, lmo, contactMs, chosenStart, mirroredBelowEpoch, unfollowedBelow, offsetGaps, null, false);
        }

        /** Creates the position of a copy that is whole. */
        public Known(int lme, long lmo, long contactMs) {
            this(lme, lmo, contactMs, 0, -1, 0, OffsetGaps.NONE);
        }
    }

    /**
     * The source was not read, because a drill ends without it. The log returns to its own last stop, and is compared when the source
     * responds again, as after any outage.
     */
    record Skipped(long lmo) implements SourcePosition {}

    /** Anything that is not an answer. Never treated as absent (hazards.md#full-copy-after-a-drill). */
    record Unreadable(String detail) implements SourcePosition {}

    /** The source mirrors this topic from us, directly or through others. */
    record Loop(List<String> mirrors) implements SourcePosition {
        public Loop {
            mirrors = List.copyOf(mirrors);
        }
    }

    /** The reverse mirror at the source is not STOPPED for this partition. */
    record ReverseNotStopped(String mirror, String state) implements SourcePosition {}
}
