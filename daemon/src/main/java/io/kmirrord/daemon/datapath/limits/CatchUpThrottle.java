// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.limits;

/**
 * Limits the throughput of catch-ups, so that they increase the produce latency of the local broker as little as possible. Each second it
 * compares the latency of recent produce requests with the baseline, which is measured while little is replicated. It uses the root mean
 * square, because a catch-up delays few requests, but those by a lot. The limit grows while latency is at the baseline, and falls in
 * proportion as latency rises. It never falls below a share of the {@link UnthrottledRate}, so that every catch-up finishes. The limit
 * applies only to the bytes that partitions fetch beyond their {@link Allowance}. No clock, no I/O; not thread-safe.
 */
final class CatchUpThrottle {
    /** Fewer requests do not indicate clients, because daemons write states and heartbeats. */
    static final int FEWEST_PER_SECOND = 10;
    /** A producer that waits for slow responses also sends few requests. It has left only if that lasts at the lowest limit. */
    static final int QUIET_SECONDS = 5;

    static final long LEAST_BYTES = 4_000_000;
    /** The lowest limit, as a share of the unthrottled rate. Latency rises steeply from about there. */
    static final double LEAST_SHARE = 0.43;

    /** The metric has whole milliseconds. */
    private static final double ROUNDING_MS = 0.5;
    /** The request latency at which the limit stays unchanged, as a multiple of the baseline. */
    private static final double ACCEPTED = 1.15;

    /** Damps the changes once a catch-up has its share. One second has too few requests to show what a higher rate does to their p99. */
    private static final double GAIN = 0.25;

    private static final double FASTEST_GROWTH = 1.25;
    private static final double FASTEST_FALL = 0.5;
    /** Applies from the start of a catch-up until requests first take longer, unless it starts at its share of a measured rate. */
    private static final double INITIAL_GROWTH = 2;
    /** Weight of the newest second. */
    private static final double NEWEST = 0.4;

    private static final double NEWEST_OF_USUAL = 0.15;
    /** The highest multiple of the baseline that counts. The creation of a mirror's topics delays requests just before their catch-up. */
    private static final double OUTLIER = 1.5;

    private final UnthrottledRate unthrottled = new UnthrottledRate();
    private double usualMs = -1;
    private double latestMs = -1;
    private double limit;
    /** An average, because the partitions that fell behind together also pay together. */
    private double paidSpeed;

    private int quietSeconds;
    private boolean starting = true;

    /**
     * Updates the limit with the measurements since the last call. To be called every second.
     *
     * @param seconds since the last call, above 0
     * @param requests produce requests that the broker has completed
     * @param squaredMs the sum of their squared latencies
     * @param bytes fetched by catch-ups beyond their allowances
     * @param paidBytes fetched by catch-ups within their allowances, which count towards the share
     * @param committedBytes of all catch-ups, which the in-sync replicas have received
     * @return the new limit of catch-ups, in bytes per second; 0: no limit
     */
    long next(double seconds, long requests, long squaredMs, long bytes, long paidBytes, long committedBytes) {
        double speed = bytes / seconds;
        paidSpeed += NEWEST_OF_USUAL * (paidBytes / seconds - paidSpeed);
        boolean wasLifted = unthrottled.isMeasuring();
        double ms = Math.sqrt((double) Math.max(0, squaredMs) / Math.max(1, requests)) + ROUNDING_MS;
        unthrottled.observe(speed, committedBytes / seconds, limit, ms);
        if (unthrottled.isMeasuring()) {
            return 0;
        }
        double least = Math.max(LEAST_BYTES, unthrottled.bytesPerSecond() * LEAST_SHARE - paidSpeed);
        if (wasLifted) {
            starting = false;
            limit = Math.max(limit, least);
        } else if (requests < FEWEST_PER_SECOND * seconds) {
            limit = limit > 0 && ++quietSeconds < QUIET_SECONDS ? least : 0;
            starting = false;
        } else if (limit == 0) {
            // Clients have arrived, and their baseline is measured first.
            quietSeconds = 0;
            usualMs = -1;
            limit = LEAST_BYTES;
        } else {
            quietSeconds = 0;
            limit = Math.max(least, follow(ms, speed));
        }
        return (long) limit;
    }

    /** Returns the limit that the latency allows; 0 for the lowest. */
    private double follow(double ms, double speed) {
        if (usualMs < 0) {
            usualMs = ms;
            latestMs = ms;
        } else if (speed < 1.1 * LEAST_BYTES) {
            usualMs *= Math.pow(Math.min(OUTLIER, ms / usualMs), NEWEST_OF_USUAL);
        }
        latestMs *= Math.pow(ms / latestMs, NEWEST);
        if (speed <= 0) {
            starting = !unthrottled.isMeasured();
            return 0;
        }
        double change = Math.pow(usualMs * ACCEPTED / latestMs, unthrottled.isMeasured() ? GAIN : 1);
        starting &= change >= 1;
        double growth = starting ? INITIAL_GROWTH : Math.max(FASTEST_FALL, Math.min(FASTEST_GROWTH, change));
        return Math.min(limit, 2 * speed) * growth;
    }
}
