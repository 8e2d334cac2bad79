// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

/**
 * The whole batches of one fetch, without their bytes. At least one batch.
 *
 * @param baseOffset of the first batch: below the requested offset if that is inside a batch
 * @param firstLastOffset last offset of the first batch
 * @param nextOffset offset after the last batch
 * @param highestEpoch highest leader epoch of a batch
 * @param lastEpoch leader epoch of the last batch
 * @param bytes size, above 0
 * @param count number of batches, 1 or more
 * @param timestampMs the highest timestamp of the last batch
 */
public record BatchRange(
        long baseOffset,
        long firstLastOffset,
        long nextOffset,
        int highestEpoch,
        int lastEpoch,
        int bytes,
        int count,
        long timestampMs) {
    /** No real source log reaches this offset. Above it, sums of offsets could overflow. */
    public static final long MOST_OFFSET = 1L << 60;

    /** Returns whether a log may start or end at an offset. Sources report -1 for an unknown offset. */
    public static boolean isOffset(long offset) {
        return offset >= 0 && offset <= MOST_OFFSET;
    }

    double bytesPerOffset() {
        return (double) bytes / Math.max(1, nextOffset - baseOffset);
    }
}
