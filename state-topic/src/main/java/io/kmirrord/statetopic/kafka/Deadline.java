// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import java.time.Duration;

/** A point in time on the monotonic clock. Immutable. */
public record Deadline(long nanoTime) {

    public static Deadline in(Duration timeout) {
        return new Deadline(System.nanoTime() + timeout.toNanos());
    }

    /** Returns the remaining time, or 0 after the deadline. */
    public Duration left() {
        return Duration.ofNanos(Math.max(0, nanoTime - System.nanoTime()));
    }

    public boolean passed() {
        return left().isZero();
    }
}
