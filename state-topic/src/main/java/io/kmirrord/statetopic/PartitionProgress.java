// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic;

import io.kmirrord.statemachine.PartitionId;

/**
 * Figures of a mirror partition, for operators; no decision depends on them. Immutable.
 *
 * @param topic name of the topic
 * @param leaderEpoch under which the daemon acts; the highest is the newest, whatever the clocks of two hosts say
 * @param sourceLogStart log start offset on the source as last known, -1 unknown
 * @param sourceEnd HW on the source as last known, -1 unknown
 * @param localEnd LEO on the destination, -1 unknown
 * @param localHighWatermark HW on the destination, -1 unknown
 * @param lagMs since the partition was last caught up; 0 while it is, -1 unknown
 * @param sourceAwaySinceMs wall clock of the daemon when the source last responded to it; -1 while it responds
 * @param bytesAppended by this daemon since it began to mirror the partition
 * @param note additional information; empty if there is none
 * @param atMs wall clock of the daemon
 * @param snapshot whether its daemon repeats it every few seconds; daemons of earlier releases write only changes
 * @param yielding whether yielding to the destination's producers slows its replication down; false from earlier releases
 * @param confirmation of {@code sourceEnd}
 */
public record PartitionProgress(
        PartitionId partition,
        String topic,
        int leaderEpoch,
        long sourceLogStart,
        long sourceEnd,
        long localEnd,
        long localHighWatermark,
        long lagMs,
        long sourceAwaySinceMs,
        long bytesAppended,
        String note,
        long atMs,
        boolean snapshot,
        Activity activity,
        boolean yielding,
        Confirmation confirmation) {

    /**
     * The source's last confirmation of its end offset. Neither a throttled response nor a value that is carried over
     * from an earlier report is one.
     *
     * @param nodeId of the daemon that received it, -1 if unknown
     * @param atMs wall clock of that daemon, -1 if unknown
     * @param current whether the daemon keeps receiving confirmations; it writes a new report when that ends
     */
    public record Confirmation(int nodeId, long atMs, boolean current) {
        /** Also stands for reports of releases that did not record confirmations. */
        public static final Confirmation NONE = new Confirmation(-1, -1, false);
    }

    /** Creates a report without rates and without a confirmation. */
    public PartitionProgress(
            PartitionId partition,
            String topic,
            int leaderEpoch,
            long sourceLogStart,
            long sourceEnd,
            long localEnd,
            long localHighWatermark,
            long lagMs,
            long sourceAwaySinceMs,
            long bytesAppended,
            String note,
            long atMs,
            Confirmation confirmation) {
        this(
                partition,
                topic,
                leaderEpoch,
                sourceLogStart,
                sourceEnd,
                localEnd,
                localHighWatermark,
                lagMs,
                sourceAwaySinceMs,
                bytesAppended,
                note,
                atMs,
                false,
                Activity.UNKNOWN,
                false,
                confirmation);
    }

    /** Creates a report without a confirmation. */
    public PartitionProgress(
            PartitionId partition,
            String topic,
            int leaderEpoch,
            long sourceLogStart,
            long sourceEnd,
            long localEnd,
            long localHighWatermark,
            long lagMs,
            long sourceAwaySinceMs,
            long bytesAppended,
            String note,
            long atMs) {
        this(
                partition,
                topic,
                leaderEpoch,
                sourceLogStart,
                sourceEnd,
                localEnd,
                localHighWatermark,
                lagMs,
                sourceAwaySinceMs,
                bytesAppended,
                note,
                atMs,
                Confirmation.NONE);
    }

    /** Returns this as part of a snapshot. */
    public PartitionProgress inSnapshot(Activity measured) {
        return with(true, measured);
    }

    /** Returns this with other rates. */
    public PartitionProgress with(Activity measured) {
        return with(snapshot, measured);
    }

    private PartitionProgress with(boolean repeated, Activity measured) {
        return new PartitionProgress(
                partition,
                topic,
                leaderEpoch,
                sourceLogStart,
                sourceEnd,
                localEnd,
                localHighWatermark,
                lagMs,
                sourceAwaySinceMs,
                bytesAppended,
                note,
                atMs,
                repeated,
                measured,
                yielding,
                confirmation);
    }

    /** Returns this with a later end offset of the source. */
    public PartitionProgress withSourceEnd(long offset, Confirmation read) {
        return new PartitionProgress(
                partition,
                topic,
                leaderEpoch,
                sourceLogStart,
                offset,
                localEnd,
                localHighWatermark,
                lagMs,
                sourceAwaySinceMs,
                bytesAppended,
                note,
                atMs,
                snapshot,
                activity,
                yielding,
                read);
    }

    /** Returns the wall clock at which {@code sourceEnd} was last known to be true. */
    public long sourceEndAtMs() {
        if (confirmation.atMs() >= 0) {
            return confirmation.atMs();
        }
        return sourceAwaySinceMs >= 0 ? Math.min(sourceAwaySinceMs, atMs) : atMs;
    }

    /**
     * Returns this, with the offsets and the lag of an earlier report where this one has none: its daemon has not reached the source yet.
     * The lag has grown since by the time between the two reports, which usually come from the same host's clock.
     */
    public PartitionProgress after(PartitionProgress before) {
        return sourceEnd >= 0
                ? this
                : new PartitionProgress(
                        partition,
                        topic,
                        leaderEpoch,
                        before.sourceLogStart,
                        before.sourceEnd,
                        before.localEnd,
                        before.localHighWatermark,
                        before.lagMs < 0 ? lagMs : before.lagMs + Math.max(0, atMs - before.atMs),
                        sourceAwaySinceMs,
                        bytesAppended,
                        note,
                        atMs,
                        snapshot,
                        activity.after(before.activity),
                        yielding,
                        new Confirmation(
                                before.confirmation.nodeId(),
                                before.sourceEnd < 0 ? -1 : before.sourceEndAtMs(),
                                false));
    }
}
