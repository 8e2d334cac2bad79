// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol;

/**
 * Offset to look up.
 *
 * @param timestampMs ms since 1970 (0 or more), or one of the negative values of ListOffsets
 * @param currentLeaderEpoch the epoch that the caller considers current, validated by the leader; -1: not checked
 */
public record OffsetSpec(long timestampMs, int currentLeaderEpoch) {

    private static final long LATEST = -1;
    private static final long EARLIEST = -2;

    public OffsetSpec {
        if (timestampMs < EARLIEST) {
            throw new IllegalArgumentException(
                    "timestamp " + timestampMs + "; accepted: 0 or more, -1 (latest), -2 (earliest)");
        }
    }

    /** Log start offset. */
    public static OffsetSpec earliest() {
        return new OffsetSpec(EARLIEST, -1);
    }

    /** High watermark. */
    public static OffsetSpec latest() {
        return new OffsetSpec(LATEST, -1);
    }

    /** Returns the same lookup, which a leader with a different epoch rejects. */
    public OffsetSpec fencedBy(int leaderEpoch) {
        return new OffsetSpec(timestampMs, leaderEpoch);
    }
}
