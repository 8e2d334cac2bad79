// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.decision;

import java.util.function.LongUnaryOperator;

/**
 * Log start up to which a copy follows its source. It follows at once, unless the source keeps less than half of what the copy
 * holds, or a setting of the source that keeps less is not applied here yet: then it waits as long as such a setting does, and
 * what a later mistake removes waits as long again. Retention by the settings in force here removes records at any time, as in
 * every topic. Immutable.
 *
 * @param heldSinceMs when the copy stopped to follow, 0 while it follows
 * @param dueStart how far it may follow when that is over
 * @param seenStart log start of the source when this was decided, -1 if that is not known
 * @param mayStartAt where the copy may begin now; -1: where it does
 */
public record FollowedStart(long heldSinceMs, long dueStart, long seenStart, long mayStartAt) {

    /**
     * First offsets of a copy and its source, and the offsets after their last ones.
     *
     * @param used returns an offset without the offset gaps below it, which would outweigh all records
     */
    public record Logs(long copyStart, long copyEnd, long sourceStart, long sourceEnd, LongUnaryOperator used) {
        /** Creates logs without offset gaps. */
        public Logs(long copyStart, long copyEnd, long sourceStart, long sourceEnd) {
            this(copyStart, copyEnd, sourceStart, sourceEnd, LongUnaryOperator.identity());
        }

        /** Returns whether the source keeps less than half of what the copy holds. */
        public boolean shrink() {
            long held = used.applyAsLong(copyEnd) - used.applyAsLong(copyStart);
            long kept = Math.max(0, used.applyAsLong(sourceEnd) - used.applyAsLong(Math.max(sourceStart, copyStart)));
            return kept < held - kept;
        }
    }

    /** A copy that begins where its source does. */
    public static final FollowedStart LEVEL = new FollowedStart(0, 0, -1, -1);

    /**
     * Returns what the leader before has recorded.
     *
     * @param heldStart log start of the source when the copy stopped to follow; 0 by earlier releases: all is due at once
     */
    public static FollowedStart recorded(long heldSinceMs, long heldStart) {
        return new FollowedStart(heldSinceMs, heldStart == 0 ? Long.MAX_VALUE : heldStart, -1, -1);
    }

    /**
     * Decides again, for a source that begins above its copy's log start.
     *
     * @param settingSinceMs when the newest setting that keeps less was first seen at the source and waits here, 0 for none
     * @param delayMs how long a copy is held back; 0: not at all, {@link Long#MAX_VALUE}: without end
     */
    public FollowedStart next(Logs logs, long settingSinceMs, long delayMs, long nowMs) {
        long sourceStart = logs.sourceStart();
        boolean settingWaits = settingSinceMs > 0 && nowMs - settingSinceMs < delayMs;
        if (delayMs == 0 || (heldSinceMs == 0 && !settingWaits && !logs.shrink())) {
            return new FollowedStart(0, sourceStart, sourceStart, sourceStart);
        }
        if (heldSinceMs == 0) {
            return held(sourceStart, nowMs);
        }
        // Small deletions right after the large one are due with it: else a copy would never be level again.
        // Records that are not copied yet do not count: after an outage there may be many.
        Logs since = new Logs(
                seenStart, logs.copyEnd(), sourceStart, Math.min(logs.copyEnd(), logs.sourceEnd()), logs.used());
        boolean small = seenStart == dueStart && !settingWaits && !since.shrink();
        long due = small ? sourceStart : Math.min(dueStart, sourceStart);
        if (nowMs - heldSinceMs < delayMs) {
            return new FollowedStart(heldSinceMs, due, sourceStart, -1);
        }
        return due > logs.copyStart()
                ? new FollowedStart(heldSinceMs, due, sourceStart, due)
                : held(sourceStart, nowMs);
    }

    /** The same for a copy that has no records before this offset, though its log begins earlier. */
    public FollowedStart to(long offset) {
        return new FollowedStart(heldSinceMs, dueStart, seenStart, offset);
    }

    private static FollowedStart held(long sourceStart, long nowMs) {
        return new FollowedStart(nowMs, sourceStart, sourceStart, -1);
    }
}
