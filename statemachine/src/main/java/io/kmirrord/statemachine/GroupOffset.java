// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import org.jspecify.annotations.Nullable;

/**
 * Decides on the committed offset of one consumer group in one partition of the destination (I5, hazards.md#stale-group-offsets). Pure.
 *
 * <p>{@link #decide} is a round of the mirror-level owner. The decision holds only under the producer epoch of the mirror's transactional
 * id: first InitProducerId, then read the state topic to its end, then decide, then commit. A stop takes that epoch over while its
 * partition is STOPPING, so that a commit decided earlier is rejected; then it calls {@link #beforeOpening}, and only then opens the
 * partition to clients.
 *
 * <p>A transactional commit without a member id is accepted by a group that has members. One with generation -1 and an unknown member id is
 * rejected by such a group and accepted by an empty one: it closes the window between the check of the members and the commit.
 */
public sealed interface GroupOffset {

    /**
     * Commits an offset on the destination.
     *
     * @param offset in {@code [log start, HW]}
     * @param asAtSource the source's leader epoch and metadata are committed too; both would be wrong for any offset but the source's
     */
    record Commit(long offset, boolean asAtSource) implements GroupOffset {}

    /** Leaves the offset unchanged. */
    record Leave(Reason reason) implements GroupOffset {}

    /** Reasons why an offset is left as it is, for the operator's list of skipped items. */
    enum Reason {
        /** The partition is not MIRRORING: it is PAUSED, STOPPED and owned by the clients, or not part of a mirror. */
        NOT_MIRRORING,
        /** The group has members on the destination, which own the offset. */
        GROUP_ACTIVE,
        /** The log start is above the high watermark: the two were read at different times, or the log has just restarted. */
        LOG_MOVED,
        /** The group has committed nothing for this partition on the source. */
        NOT_AT_SOURCE,
        /** Nothing would change. */
        UP_TO_DATE,
        /** The group is ahead on the destination, and its offset on the source did not move backwards. */
        LOCAL_AHEAD,
        /** The log contains the records that the group has read. */
        WITHIN_LOG
    }

    /**
     * A committed offset.
     *
     * @param offset at least 0
     * @param leaderEpoch epoch of the last record read, -1 if it was committed without one
     */
    record Committed(long offset, int leaderEpoch) {}

    /**
     * Input of a decision.
     *
     * @param state of the partition on the destination
     * @param logStart first offset of the destination's log
     * @param highWatermark of the destination
     * @param source the group's commit on the source, null if there is none
     * @param local its commit on the destination, null if there is none
     * @param lastSynced the source's offset at the last sync in this generation of the mirror topic, -1 before the first: at the first
     *     sync, the local offset refers to an earlier generation of the log and may move backwards. Also -1 for an owner that has taken
     *     over the producer epoch and does not know which offset its predecessor saw, because a group that was reset on the source
     *     meanwhile would otherwise stay ahead permanently. For a group that is known to have its own offsets on the destination, however,
     *     it is the source's offset
     * @param active the group has members on the destination
     * @param cutTo lowest log end offset after a truncation that no decision has applied to this group yet, -1 if there is none. It is
     *     applied only once, or consumers on the destination could never be ahead again. That is recorded under the same producer epoch as
     *     the commit, or a commit decided before the truncation could still arrive
     */
    record Situation(
            StateName state,
            long logStart,
            long highWatermark,
            @Nullable Committed source,
            @Nullable Committed local,
            long lastSynced,
            boolean active,
            long cutTo) {

        private boolean cutBelow(Committed local) {
            return cutTo >= 0 && cutTo < local.offset();
        }

        private long within(long offset) {
            return Math.max(logStart, Math.min(offset, highWatermark));
        }
    }

    /** Decides the offset in a sync round of the mirror's owner. */
    static GroupOffset decide(Situation now) {
        if (now.state() != StateName.MIRRORING) {
            return new Leave(Reason.NOT_MIRRORING);
        }
        Leave untouchable = untouchable(now);
        if (untouchable != null) {
            return untouchable;
        }
        Committed source = now.source();
        Committed local = now.local();
        if (source == null) {
            return local != null && now.cutBelow(local)
                    ? new Commit(now.within(now.cutTo()), false)
                    : new Leave(Reason.NOT_AT_SOURCE);
        }
        long offset = now.within(source.offset());
        boolean asAtSource = offset == source.offset();
        if (local == null) {
            return new Commit(offset, asAtSource);
        }
        boolean sameEpoch = !asAtSource || local.leaderEpoch() == source.leaderEpoch();
        if (offset == local.offset() && sameEpoch) {
            return new Leave(Reason.UP_TO_DATE);
        }
        boolean mayGoBack = now.lastSynced() < 0 || source.offset() < now.lastSynced() || now.cutBelow(local);
        return offset < local.offset() && !mayGoBack ? new Leave(Reason.LOCAL_AHEAD) : new Commit(offset, asAtSource);
    }

    /**
     * Decides which offset a stop commits after it has fenced the owner and before it opens the partition. An offset beyond the log end, or
     * above a truncation that no round has applied, would skip the first local records (hazards.md#stale-group-offsets). With an offset
     * below the log start, consumers would either reset to the end and skip the whole log, or fail.
     */
    static GroupOffset beforeOpening(Situation now) {
        if (now.state() != StateName.STOPPING) {
            return new Leave(Reason.NOT_MIRRORING);
        }
        Leave untouchable = untouchable(now);
        if (untouchable != null) {
            return untouchable;
        }
        Committed local = now.local();
        if (local == null) {
            return new Leave(Reason.WITHIN_LOG);
        }
        long offset = now.within(now.cutBelow(local) ? now.cutTo() : local.offset());
        return offset == local.offset() ? new Leave(Reason.WITHIN_LOG) : new Commit(offset, false);
    }

    private static @Nullable Leave untouchable(Situation now) {
        if (now.active()) {
            return new Leave(Reason.GROUP_ACTIVE);
        }
        return now.logStart() > now.highWatermark() ? new Leave(Reason.LOG_MOVED) : null;
    }
}
