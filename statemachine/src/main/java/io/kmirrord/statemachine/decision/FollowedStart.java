// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.decision;

import java.util.List;
import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;

/**
 * The log start offset up to which a mirror partition follows its source. It follows immediately, unless the source retains less than half
 * of the partition's records, or a source config that retains less is not yet applied on the destination. It then waits as long as such a
 * config does, and the deletions of a later mistake wait for the same delay again. Retention under the destination's current configs
 * deletes records at any time, as in every topic. Immutable.
 *
 * @param heldSinceMs when the partition stopped following, 0 while it follows
 * @param dueStart how far it may follow after the delay
 * @param seenStart log start of the source when this was decided, -1 if that is not known
 * @param mayStartAt the log start offset that the partition may advance to now; -1: unchanged
 */
public record FollowedStart(long heldSinceMs, long dueStart, long seenStart, long mayStartAt) {

    /** The offsets of a batch, of which compaction has left {@code records} used. */
    public record Batch(long baseOffset, long nextOffset, int records) {}

    /**
     * The log start and end offsets of a mirror partition and its source.
     *
     * @param used returns an offset without the unused offsets below it, which can outweigh all records
     */
    public record Logs(long copyStart, long copyEnd, long sourceStart, long sourceEnd, LongUnaryOperator used) {
        /**
         * Returns the same logs, measured by the records that the mirror partition has. Blocks if the reader does.
         *
         * @param reader returns the mirror partition's first batches from an offset on; none if they cannot be read
         */
        public Logs counted(LongFunction<List<Batch>> reader) {
            return new Logs(copyStart, copyEnd, sourceStart, sourceEnd, new RecordCounts(this, reader)::below);
        }

        /** Returns whether the source retains less than half of the mirror partition's records. */
        public boolean shrink() {
            long held = used.applyAsLong(copyEnd) - used.applyAsLong(copyStart);
            long kept = Math.max(0, used.applyAsLong(sourceEnd) - used.applyAsLong(Math.max(sourceStart, copyStart)));
            return kept < held - kept;
        }
    }

    /** A mirror partition with the same log start offset as its source. */
    public static final FollowedStart LEVEL = new FollowedStart(0, 0, -1, -1);

    /**
     * Returns the state that the previous leader recorded.
     *
     * @param heldStart log start of the source when the partition stopped following; 0 from earlier releases, where all deletions are due
     *     together
     */
    public static FollowedStart recorded(long heldSinceMs, long heldStart) {
        return new FollowedStart(heldSinceMs, heldStart == 0 ? Long.MAX_VALUE : heldStart, -1, -1);
    }

    /**
     * Decides again, for a source that starts above the mirror partition's log start offset.
     *
     * @param settingSinceMs when the newest pending config that retains less was first seen on the source, 0 for none
     * @param delayMs how long deletions are delayed; 0: not at all, {@link Long#MAX_VALUE}: indefinitely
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
        // Small deletions right after the large one are due with it; otherwise the log start offsets would never match
        // again. Unreplicated records do not count: after an outage there may be many.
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

    /** Returns the same for a mirror partition that has no records before this offset, although its log starts earlier. */
    public FollowedStart to(long offset) {
        return new FollowedStart(heldSinceMs, dueStart, seenStart, offset);
    }

    private static FollowedStart held(long sourceStart, long nowMs) {
        return new FollowedStart(nowMs, sourceStart, sourceStart, -1);
    }
}
