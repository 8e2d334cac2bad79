// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.limits;

/** Spreads bytes over time. Not thread-safe; time is an argument. */
public final class Rate {
    private static final long SECOND = 1_000_000_000;
    private long dueNanos;

    /** @param nowNanos monotonic */
    public Rate(long nowNanos) {
        dueNanos = nowNanos;
    }

    /**
     * Accounts for bytes that were read.
     *
     * @param bytes negative for bytes that were counted earlier but did not arrive
     * @param bytesPerSecond above 0
     * @return nanoseconds to wait before more is read, 0 or more
     */
    public long after(long bytes, long bytesPerSecond, long nowNanos) {
        // Unused budget of a slow second is not carried over.
        long begin = Math.max(dueNanos, nowNanos - SECOND);
        dueNanos = begin + (long) ((double) bytes * SECOND / bytesPerSecond);
        return Math.max(0, dueNanos - nowNanos);
    }
}
