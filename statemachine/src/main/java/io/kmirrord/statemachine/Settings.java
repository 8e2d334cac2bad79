// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import io.kmirrord.statemachine.decision.CutLimits;
import io.kmirrord.statemachine.decision.RetryPolicy;

/**
 * Settings of the mirror and the topic that decisions read. They come with events and are never persisted with a state. Immutable.
 *
 * @param limits largest truncation without confirmation
 * @param retry of failures
 * @param supportUncleanElection {@code mirror.support.unclean.leader.election}
 * @param onGap {@code on.gap}
 * @param onLongPause the reaction if the source removed tombstones before they were replicated (hazards.md#missed-tombstones)
 * @param compacted cleanup.policy of the topic contains {@code compact}
 * @param shrinkDelayMs how long a partition waits before it follows a source that retains much less; 0: follows immediately,
 *     {@link Long#MAX_VALUE}: never
 * @param consistentWindowMs how far a consistent failover can go back; 0 if the mirror does not enable it
 * @param history which records the topic keeps if this cluster is its former source
 */
public record Settings(
        CutLimits limits,
        RetryPolicy retry,
        boolean supportUncleanElection,
        OnGap onGap,
        OnLongPause onLongPause,
        boolean compacted,
        long shrinkDelayMs,
        long consistentWindowMs,
        History history) {

    /** A tombstone outlives two passes of the log cleaner, which backs off for 15 s after a pass that found nothing to do. */
    public static final long SHORTEST_TOMBSTONE_MS = 15_000;

    /** The maximum age of the recorded contact time while the partition is caught up. */
    private static final long CONTACT_MS = 900_000;

    /** Returns the settings of a topic that follows every deletion immediately. */
    public Settings followingDeletions() {
        return with(0, History.FOLLOWED);
    }

    /** Returns the settings of a topic that only its own retention shortens, unless it is to follow every deletion. */
    public Settings withOwnRetention() {
        return history == History.FOLLOWED ? this : with(shrinkDelayMs, History.OWN_RETENTION);
    }

    /** Returns the settings of a topic whose failures are retried within a time. */
    public Settings retryingWithin(long longestMs) {
        return new Settings(
                limits,
                retry.within(longestMs),
                supportUncleanElection,
                onGap,
                onLongPause,
                compacted,
                shrinkDelayMs,
                consistentWindowMs,
                history);
    }

    private Settings with(long delayMs, History kept) {
        return new Settings(
                limits,
                retry,
                supportUncleanElection,
                onGap,
                onLongPause,
                compacted,
                delayMs,
                consistentWindowMs,
                kept);
    }

    /** Treatments of the records of a former source (hazards.md#history-of-a-former-source). A shrink delay of 0 does not change it. */
    public enum History {
        /** Deleted as on the source: {@code on.source.shrink=apply}, or a topic that Kafka Streams purges. */
        FOLLOWED,
        /** Kept until the source deletes records after the reversal. */
        KEPT,
        /** Deleted by its own retention alone, because it retains more than the source, or because that is not known yet. */
        OWN_RETENTION
    }

    /** Reactions to retention on the source that overtook the mirror. */
    public enum OnGap {
        CONTINUE,
        FAIL
    }

    /**
     * Reactions to tombstones that the source removed before they were replicated: keys deleted on the source would remain on the
     * destination.
     */
    public enum OnLongPause {
        /** The partition is automatically replicated from scratch. */
        FULL_COPY,
        /** The partition is FAILED until an operator decides. */
        FAIL,
        /** Replication continues. */
        IGNORE
    }

    /**
     * Returns whether the source may have removed unreplicated tombstones of keys that the mirror partition contains
     * (hazards.md#missed-tombstones).
     *
     * @param contactMs when the partition was last caught up, or was empty; 0 if not known
     * @param lastMs how long the source retains a tombstone: its {@code delete.retention.ms}
     */
    public boolean tombstonesMayBeGone(long contactMs, long lastMs, long nowMs) {
        return onLongPause != OnLongPause.IGNORE
                && contactMs != 0
                && nowMs - contactMs > Math.max(lastMs, SHORTEST_TOMBSTONE_MS);
    }

    /** Returns whether a caught-up partition must record its contact time again. */
    boolean contactIsDue(Memory memory, long nowMs) {
        return memory.contactMs() <= 0 || memory.mayStartOver() || nowMs - memory.contactMs() > CONTACT_MS;
    }
}
