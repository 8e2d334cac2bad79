// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.cluster;

/**
 * Offsets of a partition. Immutable.
 *
 * @param start the log start offset
 * @param end the high watermark
 * @param firstSince the offset of the first record with the requested timestamp or a later one; -1 if there is none
 * @param leaderEpoch the partition's current one; -1 if it is unknown
 */
public record LogOffsets(long start, long end, long firstSince, int leaderEpoch) {
    public LogOffsets(long start, long end, long firstSince) {
        this(start, end, firstSince, -1);
    }
}
