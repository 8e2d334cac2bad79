// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.fault;

import java.time.Duration;
import java.util.Set;

/**
 * The delay, rate limit and packet loss of a connection. The delay and the rate apply to each direction separately.
 *
 * @param delay the delay of every byte; the order is preserved
 * @param bytesPerSecond the maximum rate, 0 for no limit
 * @param windowBytes the maximum bytes in flight in each direction of a connection, like the TCP window: with a delay, no more than this
 *     passes per delay period
 * @param silent the directions in which nothing passes, not even the end of the connection, as on a network that drops every packet: the
 *     sender only sees its window close. Bytes in flight are delivered once the direction is restored
 */
public record Conditions(Duration delay, long bytesPerSecond, long windowBytes, Set<Direction> silent) {
    private static final long MIB = 1 << 20;

    /** A network without faults. */
    public static final Conditions GOOD = new Conditions(Duration.ZERO, 0, MIB, Set.of());

    public Conditions {
        silent = Set.copyOf(silent);
        if (delay.isNegative() || bytesPerSecond < 0 || windowBytes <= 0) {
            throw new IllegalArgumentException(
                    "Delay and bytes per second must not be negative, and the window above 0: " + delay + ", "
                            + bytesPerSecond + ", " + windowBytes);
        }
    }

    public Conditions withDelay(Duration value) {
        return new Conditions(value, bytesPerSecond, windowBytes, silent);
    }

    public Conditions withBytesPerSecond(long value) {
        return new Conditions(delay, value, windowBytes, silent);
    }

    public Conditions withWindowBytes(long value) {
        return new Conditions(delay, bytesPerSecond, value, silent);
    }

    public Conditions withSilent(Set<Direction> directions) {
        return new Conditions(delay, bytesPerSecond, windowBytes, directions);
    }
}
