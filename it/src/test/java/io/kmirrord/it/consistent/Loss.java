// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.consistent;

/**
 * The loss of a round beyond its slowest partition.
 *
 * @param measuredMs by {@link LogTimes}
 * @param disturbedMs from the first fault that can keep the journal from proving a newer point, up to the kill; 0 without one
 */
record Loss(long measuredMs, long disturbedMs) {
    /** Two rounds and a chain of dependent transactions take 2 s in the model. Here they share the CPUs with up to five brokers. */
    private static final long UNDISTURBED_MS = 10_000;

    /** Returns the most that a round may lose. */
    long boundMs(Scenario scenario, boolean confirmed) {
        long windowMs = scenario.hasShortWindow() ? Testbed.SHORT_WINDOW.toMillis() : 60_000;
        // A disturbed recording can return to its last base, of which a window has four.
        long boundMs = UNDISTURBED_MS + (disturbedMs == 0 ? 0 : disturbedMs + windowMs / 4);
        return confirmed ? boundMs : Math.min(boundMs, windowMs);
    }
}
