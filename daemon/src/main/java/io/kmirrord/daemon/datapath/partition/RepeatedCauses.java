// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Limits warnings to one per minute for each cause. One slow broker affects thousands of partitions simultaneously, and a warning for each
 * would hide all others. Thread-safe.
 */
final class RepeatedCauses {
    private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Map<String, Long> warnedNanos = new HashMap<>();

    /**
     * Returns whether a warning is due, and if so starts the next interval.
     *
     * @param cause the same text for all partitions that it affects
     * @param nowNanos of a monotonic clock
     */
    synchronized boolean shouldWarn(String cause, long nowNanos) {
        warnedNanos.values().removeIf(warned -> nowNanos - warned >= INTERVAL_NANOS);
        return warnedNanos.putIfAbsent(cause, nowNanos) == null;
    }
}
