// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.monitoring.metrics;

import io.kmirrord.statemachine.StateName;
import java.util.Comparator;

/**
 * A mirror partition that the local broker leads. Immutable; ordered by mirror, topic and partition.
 *
 * @param partition number of the partition, 0 or more
 * @param lagRecords offsets from the end of the mirror partition to the source's high watermark, or {@link #UNKNOWN}
 * @param lagMs replication lag in milliseconds, or {@link #UNKNOWN}
 * @param sourceAwayMs how long the source has not responded, in milliseconds; 0 while it responds
 * @param verified the results of comparisons with the source
 */
public record PartitionRow(
        String mirror,
        String topic,
        int partition,
        StateName state,
        long lagRecords,
        long lagMs,
        long sourceAwayMs,
        Verified verified)
        implements Comparable<PartitionRow> {
    /** The value of an unknown lag. */
    public static final long UNKNOWN = -1;

    /**
     * Comparison of a mirror partition with its source.
     *
     * @param offset all records below it were compared at least once, or {@link #UNKNOWN}
     * @param fullAgeMs since the last full comparison began, or {@link #UNKNOWN} if there was none
     * @param differences that the last comparison found, 0 or more
     */
    public record Verified(long offset, long fullAgeMs, int differences) {
        /** Never compared. */
        public static final Verified NEVER = new Verified(UNKNOWN, UNKNOWN, 0);
    }

    private static final Comparator<PartitionRow> ORDER = Comparator.comparing(PartitionRow::mirror)
            .thenComparing(PartitionRow::topic)
            .thenComparingInt(PartitionRow::partition);

    @Override
    public int compareTo(PartitionRow other) {
        return ORDER.compare(this, other);
    }
}
