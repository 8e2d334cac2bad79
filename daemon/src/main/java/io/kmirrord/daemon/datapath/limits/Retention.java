// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.limits;

/**
 * The retention of a source topic, which must not overtake a catch-up that yields. Immutable.
 *
 * @param ms its {@code retention.ms}; negative for no limit
 * @param bytes its {@code retention.bytes}; negative for no limit
 */
public record Retention(long ms, long bytes) {
    public static final Retention FOREVER = new Retention(-1, -1);
    /** For a topic whose configs cannot be read: any record may be deleted at any moment. */
    public static final Retention UNKNOWN = new Retention(0, 0);

    /** Covers the difference between the clocks, and the time until a lowered retention is read. */
    private static final long MARGIN_MS = 600_000;

    /**
     * Returns the bytes per second with which a partition replicates its whole lag in half of the time that its next record has left;
     * {@link Long#MAX_VALUE} if it must not wait at all.
     *
     * @param lagBytes an estimate, so only half of {@link #bytes} counts as safe
     * @param timestampMs of the last replicated batch. Kafka deletes segments in order, so no later record expires before it
     */
    public long neededBytesPerSecond(long lagBytes, long timestampMs, long nowMs) {
        if (bytes >= 0 && lagBytes > bytes / 2) {
            return Long.MAX_VALUE;
        }
        if (ms < 0) {
            return 0;
        }
        double leftMs = (double) Math.min(timestampMs, nowMs) + ms - nowMs - MARGIN_MS;
        return leftMs <= 0 ? Long.MAX_VALUE : (long) (2.0 * lagBytes * 1_000 / leftMs);
    }
}
