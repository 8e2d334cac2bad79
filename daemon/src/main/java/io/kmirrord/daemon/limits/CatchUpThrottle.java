// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.limits;

/**
 * Decides how fast copies that are far behind may fetch, so that the local broker's producers do not wait longer because of them. Each
 * second it compares the times of the latest produce requests with the usual ones, which are those while little is copied. It takes the root
 * of their mean square, since copies delay few requests, and these much. The limit grows while they are the same, and falls the more, the longer requests take; so it settles where copies cost little, whatever chance does to the
 * times. It never falls below a tenth of the highest speed seen. If requests take long at that speed too, copies are not the reason: that becomes
 * the usual time, and the limit grows again. The limit applies only to what partitions fetch beyond their {@link Allowance}.
 * No clock, no I/O; not thread-safe.
 */
final class CatchUpThrottle {
    /** Fewer are not taken for clients: daemons write states and heartbeats. */
    static final int FEWEST_PER_SECOND = 10;

    /** A producer that waits for slow responses also sends few requests. It has left only if that lasts at the lowest limit. */
    static final int QUIET_SECONDS = 5;

    static final long LEAST_BYTES = 4_000_000;
    private static final double LEAST_PART = 0.1;

    /** The metric has whole milliseconds. */
    private static final double ROUNDING_MS = 0.5;

    /** Time of a request at which the limit stays as it is, in usual times. */
    private static final double ACCEPTED = 1.15;

    private static final double FASTEST_GROWTH = 1.25;
    private static final double FASTEST_FALL = 0.5;

    /** Applies from the start of a catch-up until requests first take longer. */
    private static final double INITIAL_GROWTH = 2;
    /** Weight of the newest second. */
    private static final double NEWEST = 0.4;

    private static final double NEWEST_OF_USUAL = 0.15;

    /** The usual time is measured anew so often, by copying little for a while. */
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
     * Takes up what happened since the last call; to be called every second.
     *
     * @param seconds since then, above 0
     * @param requests to produce that the broker has answered
     * @param squaredMs how long it took for each, squared and added up
     * @param bytes that copies which are far behind have fetched beyond their allowances
     * @return what these copies may fetch in a second from now on; 0: no limit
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
            // The next copy begins slowly.
            calls = MEASURED_FOR;
            starting = true;
            limit = least;
        } else if (limit == 0) {
            // Clients came while copies had no limit: what is usual for them is measured first.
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
