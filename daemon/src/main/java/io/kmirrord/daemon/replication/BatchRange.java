// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.replication;

/**
 * The whole batches of one fetch, without their bytes. At least one batch.
 *
 * @param baseOffset of the first batch: below the offset requested where that lies inside a batch
 * @param firstLastOffset last offset of the first batch
 * @param nextOffset offset after the last batch
 * @param highestEpoch highest leader epoch of a batch
 * @param lastEpoch leader epoch of the last batch
 * @param bytes size, above 0
 * @param count number of batches, 1 or more
 */
public record BatchRange(
        long baseOffset, long firstLastOffset, long nextOffset, int highestEpoch, int lastEpoch, int bytes, int count) {
    /** No log of a real source comes there; above it offsets could not be added up any more. */
    public static final long MOST_OFFSET = 1L << 60;

    /** Returns whether a log may begin or end there. Sources report -1 where they do not know. */
    public static boolean isOffset(long offset) {
        return offset >= 0 && offset <= MOST_OFFSET;
    }

    double bytesPerOffset() {
        return (double) bytes / Math.max(1, nextOffset - baseOffset);
    }
}
