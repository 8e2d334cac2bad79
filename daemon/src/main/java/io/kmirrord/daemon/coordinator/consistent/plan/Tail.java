// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import java.util.List;

/**
 * The end of a destination partition's log. Immutable.
 *
 * @param from every offset from this one to {@code end} was read
 * @param gap the offset before {@code from} is missing, so reading further back does not help
 * @param end the highest offset that a failover can keep: the high watermark, or the first COMMIT marker that was not examined
 * @param endEpoch leader epoch of the batch before {@code end}; -1 if none was read
 * @param hole the first offset that is missing after one that is present; -1 if there is none
 * @param commits in the order of their markers
 * @param plain none unless the range is ordered
 */
public record Tail(
        long logStart,
        long from,
        boolean gap,
        long end,
        int endEpoch,
        List<Committed> commits,
        long hole,
        long highWatermark,
        PlainRecords plain) {
    public Tail {
        commits = List.copyOf(commits);
    }

    /**
     * The part of a log to read.
     *
     * @param needed every offset from {@code from} up to this one is evidence; a later one that is missing is not a gap
     * @param moreMs how long after {@code needed} COMMIT markers are examined, by their timestamps
     * @param skipTo the journal shows that the log has no COMMIT marker from {@code needed} up to this offset
     * @param ordered whether the partition is part of an {@link Ordering}
     */
    public record Range(long from, long needed, long moreMs, long skipTo, boolean ordered) {}

    /** Returns this tail as if nothing were missing from an offset on. */
    Tail completeFrom(long offset) {
        return new Tail(logStart, offset, false, end, endEpoch, commits, -1, highWatermark, plain);
    }

    /** Returns whether the log has no batch. */
    boolean isEmpty() {
        return logStart >= highWatermark;
    }

    /**
     * A COMMIT marker with the records that it commits. A marker without records is a retry, and is left out.
     *
     * @param epoch producer epoch of the marker
     * @param atMs of the marker, by the clock of the partition's leader on the source
     * @param first offset of the first record, and {@code last} of the last
     * @param epochBefore leader epoch of the batch before the marker
     */
    public record Committed(
            long producerId, short epoch, long atMs, long first, long last, long marker, int epochBefore) {}
}
