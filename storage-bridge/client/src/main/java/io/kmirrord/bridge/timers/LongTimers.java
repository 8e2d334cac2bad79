// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.timers;

import java.time.Duration;

/**
 * Timers of minutes or more that have no setting. The test that simulates a year shortens them, so that each fires many times. Thread-safe.
 */
public final class LongTimers {
    /** The system property with the longest timer, in milliseconds. For tests only. */
    public static final String PROPERTY = "kmirrord.test.longest.timer.ms";

    private LongTimers() {}

    /** Returns {@code length}, or the value of {@link #PROPERTY} if that is shorter. */
    public static Duration of(Duration length) {
        return Duration.ofMillis(Math.min(length.toMillis(), Long.getLong(PROPERTY, Long.MAX_VALUE)));
    }
}
