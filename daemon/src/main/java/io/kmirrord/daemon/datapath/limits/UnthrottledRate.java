// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.limits;

/**
 * Measures the throughput that catch-ups reach without yielding, by lifting their limit for a few seconds. That delays producers, so it
 * is rare, and it happens only after the limit has held a catch-up back for some time. The page cache can absorb those seconds, and even
 * a share of the result then saturates the disk. A measurement is therefore repeated once if producers become as slow as they were without
 * a limit. Only committed bytes count, because each partition's leader can run {@code append.unreplicated.max.bytes} ahead of its followers.
 * No clock, no I/O; not thread-safe.
 */
final class UnthrottledRate {
    /** Longer than the limit of a harmless catch-up needs to grow out of its way. */
    static final int HELD_SECONDS = 10;

    static final int MEASURED_SECONDS = 4;
    /** At first, the leader's appends take resources that its followers have later. */
    private static final int IGNORED_SECONDS = 2;
    /** Keeps the measurements, and the followers' lag after them, below one percent of the time. */
    static final int VALID_SECONDS = 1_200;
    /** Fetches are not spread evenly, so a throttled second can stay below its limit. */
    private static final double NEAR_THE_LIMIT = 0.7;
    /** Per second. An estimate that is too high would keep the limit from holding the catch-up back, and so prevent its measurement. */
    private static final double DECAY = 0.99;
    /** The share of the measurement's latency from which the limit does not protect producers, so that lifting it costs them little. */
    private static final double AS_SLOW = 0.75;

    private boolean measuring;
    private int measuredSeconds;
    private double highestSpeed;
    private double highestMs;
    private int heldSeconds;
    private int ageSeconds = VALID_SECONDS;
    private double bytesPerSecond;
    /** The latency that repeats the valid measurement; infinite after a repetition. */
    private double repeatingMs;

    /**
     * Takes the last second's figures, in bytes per second.
     *
     * @param speed of the fetches of catch-ups beyond their allowances
     * @param committed by all catch-ups
     * @param limit of {@code speed}; 0 means none
     * @param ms the latency of produce requests
     */
    void observe(double speed, double committed, double limit, double ms) {
        ageSeconds = Math.min(VALID_SECONDS, ageSeconds + 1);
        if (speed <= 0) {
            measuring = false;
            heldSeconds = 0;
            // An old rate would let the next catch-up start faster than the machine may allow by then.
            bytesPerSecond = isMeasured() ? bytesPerSecond : 0;
        } else if (measuring) {
            measure(committed, ms);
        } else if (isMeasured()) {
            heldSeconds = limit > 0 && ms >= repeatingMs ? heldSeconds + 1 : Math.max(0, heldSeconds - 1);
            measureIf(heldSeconds >= HELD_SECONDS);
        } else {
            // Until the measurement, what a catch-up has reached is the best estimate.
            bytesPerSecond = Math.max(bytesPerSecond * DECAY, committed);
            measureIf(limit > 0 && speed >= NEAR_THE_LIMIT * limit && ++heldSeconds >= HELD_SECONDS);
        }
    }

    private void measureIf(boolean due) {
        measuring = due;
        measuredSeconds = 0;
        highestSpeed = 0;
        highestMs = 0;
    }

    private void measure(double speed, double ms) {
        if (++measuredSeconds > IGNORED_SECONDS) {
            // A mean would be too low if the catch-up ends within the last second.
            highestSpeed = Math.max(highestSpeed, speed);
            highestMs = Math.max(highestMs, ms);
        }
        if (measuredSeconds == MEASURED_SECONDS) {
            measuring = false;
            heldSeconds = 0;
            // A follower that has stopped fetching commits nothing until it leaves the ISR.
            if (highestSpeed > 0) {
                bytesPerSecond = highestSpeed;
                repeatingMs = isMeasured() ? Double.POSITIVE_INFINITY : AS_SLOW * highestMs;
                ageSeconds = 0;
            }
        }
    }

    /** Returns whether the next second must have no limit. */
    boolean isMeasuring() {
        return measuring;
    }

    /** Returns whether the last measurement is still valid. */
    boolean isMeasured() {
        return ageSeconds < VALID_SECONDS;
    }

    /** Returns the last result or estimate; 0 if there is none. */
    double bytesPerSecond() {
        return bytesPerSecond;
    }
}
