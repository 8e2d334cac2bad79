// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.limits;

/**
 * Limits the throughput of catch-ups, so that they do not increase the produce latency of the local broker. Each second it compares the
 * latency of recent produce requests with the baseline, which is measured while little is replicated. It uses the root mean square, because
 * a catch-up delays few requests, but those by a lot. The limit grows while latency is at the baseline, and falls in proportion as latency
 * rises, so it settles where catch-ups cost little, despite noise. It never falls below a tenth of the highest observed throughput. If
 * latency is high at that throughput too, catch-ups are not the cause: that latency becomes the baseline, and the limit grows again. The
 * limit applies only to the bytes that partitions fetch beyond their {@link Allowance}. No clock, no I/O; not thread-safe.
 */
final class CatchUpThrottle {
    /** Fewer requests do not indicate clients, because daemons write states and heartbeats. */
    static final int FEWEST_PER_SECOND = 10;

    /** A producer that waits for slow responses also sends few requests. It has left only if that lasts at the lowest limit. */
    static final int QUIET_SECONDS = 5;

    static final long LEAST_BYTES = 4_000_000;
    private static final double LEAST_PART = 0.1;

    /** The metric has whole milliseconds. */
    private static final double ROUNDING_MS = 0.5;

    /** The request latency at which the limit stays unchanged, as a multiple of the baseline. */
    private static final double ACCEPTED = 1.15;

    private static final double FASTEST_GROWTH = 1.25;
    private static final double FASTEST_FALL = 0.5;

    /** Applies from the start of a catch-up until requests first take longer. */
    private static final double INITIAL_GROWTH = 2;
    /** Weight of the newest second. */
    private static final double NEWEST = 0.4;

    private static final double NEWEST_OF_USUAL = 0.15;

    /** The baseline is measured again at this interval, by replicating little for a while. */
    private static final int MEASURED_EVERY = 60;

    private static final int MEASURED_FOR = 3;

    private double usualMs = -1;
    private double latestMs = -1;
    private double fastest;
    private double limit;
    private int calls;
    private int quietSeconds;
    private boolean starting = true;

    /**
     * Updates the limit with the measurements since the last call. To be called every second.
     *
     * @param seconds since the last call, above 0
     * @param requests produce requests that the broker has completed
     * @param squaredMs the sum of their squared latencies
     * @param bytes fetched by catch-ups beyond their allowances
     * @return the new limit of catch-ups, in bytes per second; 0: no limit
     */
    long next(double seconds, long requests, long squaredMs, long bytes) {
        double speed = bytes / seconds;
        fastest = Math.max(fastest, speed);
        double least = Math.max(LEAST_BYTES, fastest * LEAST_PART);
        if (requests < FEWEST_PER_SECOND * seconds) {
            limit = limit > 0 && ++quietSeconds < QUIET_SECONDS ? least : 0;
            starting = false;
            return (long) limit;
        }
        quietSeconds = 0;
        double ms = Math.sqrt((double) Math.max(0, squaredMs) / requests) + ROUNDING_MS;
        if (usualMs < 0) {
            usualMs = ms;
            latestMs = ms;
        } else if (speed < 1.1 * least) {
            usualMs *= Math.pow(ms / usualMs, NEWEST_OF_USUAL);
        }
        latestMs *= Math.pow(ms / latestMs, NEWEST);
        if (bytes <= 0) {
            // The next catch-up starts slowly.
            calls = MEASURED_FOR;
            starting = true;
            limit = least;
        } else if (limit == 0) {
            // Clients arrived while catch-ups were unlimited, so their baseline is measured first.
            usualMs = -1;
            calls = 0;
        } else if (!measures()) {
            double change = usualMs * ACCEPTED / latestMs;
            starting &= change >= 1;
            double growth = starting ? INITIAL_GROWTH : Math.max(FASTEST_FALL, Math.min(FASTEST_GROWTH, change));
            limit = Math.min(limit, 2 * speed) * growth;
        }
        limit = Math.max(limit, least);
        calls++;
        return (long) (measures() ? least : limit);
    }

    private boolean measures() {
        return calls % MEASURED_EVERY < MEASURED_FOR;
    }
}
