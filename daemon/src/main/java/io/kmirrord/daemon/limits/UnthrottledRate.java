// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.limits;

/**
 * Measures the throughput that catch-ups reach without yielding, by lifting their limit for a few seconds. That delays producers, so it
 * is rare, and it happens only after the limit has held a catch-up back for some time. No clock, no I/O; not thread-safe.
 */
final class UnthrottledRate {
    /** Longer than the limit of a harmless catch-up needs to grow out of its way. */
    static final int HELD_SECONDS = 10;

    static final int MEASURED_SECONDS = 4;
    /** At first, the leader appends faster than its followers replicate. */
    private static final int IGNORED_SECONDS = 2;
    /** Keeps the measurements, and the followers' lag after them, below one percent of the time. */
    static final int VALID_SECONDS = 1_200;
    /** Fetches are not spread evenly, so a throttled second can stay below its limit. */
    private static final double NEAR_THE_LIMIT = 0.7;
    /** Per second. An estimate that is too high would keep the limit from holding the catch-up back, and so prevent its measurement. */
    private static final double DECAY = 0.99;

    private boolean measuring;
    private int measuredSeconds;
    private double measuredSum;
    private int heldSeconds;
    private int ageSeconds = VALID_SECONDS;
    private double bytesPerSecond;

    /**
     * Takes the last second's figures, in bytes per second.
     *
     * @param speed of catch-ups beyond their allowances
     * @param paid within their allowances
     * @param limit of {@code speed}; 0 means none
     */
    void observe(double speed, double paid, double limit) {
        ageSeconds = Math.min(VALID_SECONDS, ageSeconds + 1);
        if (speed <= 0) {
            measuring = false;
            heldSeconds = 0;
            // An old rate would let the next catch-up start faster than the machine may allow by then.
            bytesPerSecond = isMeasured() ? bytesPerSecond : 0;
        } else if (measuring) {
            measure(speed + paid);
        } else if (!isMeasured()) {
            // Until the measurement, what a catch-up has reached is the best estimate.
            bytesPerSecond = Math.max(bytesPerSecond * DECAY, speed + paid);
            measuring = limit > 0 && speed >= NEAR_THE_LIMIT * limit && ++heldSeconds >= HELD_SECONDS;
            measuredSeconds = 0;
            measuredSum = 0;
        }
    }

    private void measure(double speed) {
        measuredSum += ++measuredSeconds > IGNORED_SECONDS ? speed : 0;
        if (measuredSeconds == MEASURED_SECONDS) {
            bytesPerSecond = measuredSum / (MEASURED_SECONDS - IGNORED_SECONDS);
            measuring = false;
            heldSeconds = 0;
            ageSeconds = 0;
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
