// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.limits;

/**
 * The share of the recent time in which one partition's fetch waited only for the local broker's producers. Thread-safe. Times are
 * monotonic nanoseconds, of the clock of {@link FetchPace}.
 */
public final class YieldedTime {
    /** With this memory, the three slow seconds of each minute in {@link CatchUpThrottle} stay below {@link #SIGNIFICANT}. */
    private static final double MEMORY_NANOS = 20e9;

    private static final double SIGNIFICANT = 0.25;
    private static final long RECENT_NANOS = 5_000_000_000L;

    private long countedTotal;
    private double share;
    private long waitedNanos;

    /** Returns whether yielding slows the partition down: it has waited for a quarter of the recent time, and within the last 5 s. */
    public synchronized boolean isSignificant(long nowNanos) {
        return nowNanos - waitedNanos < RECENT_NANOS && share(nowNanos) >= SIGNIFICANT;
    }

    /** @param total the time that the partition's mirror has yielded so far */
    synchronized void startWaiting(long total) {
        countedTotal = total;
    }

    /** Counts the time that the mirror has yielded since the last call of this method or of {@link #startWaiting}. */
    synchronized void waitedUntil(long total, long nowNanos) {
        if (total > countedTotal) {
            share = share(nowNanos) + (total - countedTotal) / MEMORY_NANOS;
            waitedNanos = nowNanos;
            countedTotal = total;
        }
    }

    private double share(long nowNanos) {
        return share * Math.exp(-Math.max(0, nowNanos - waitedNanos) / MEMORY_NANOS);
    }
}
