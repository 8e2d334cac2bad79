// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

/** A rate limiter for records, which returns how long a caller must wait. Thread-safe. */
final class Pacer {
    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    private final int perSecond;
    private long freeAtNanos;
    private boolean used;

    Pacer(int perSecond) {
        this.perSecond = perSecond;
    }

    /**
     * Reserves capacity for records.
     *
     * @param nowNanos monotonic time
     * @return how long the caller must wait before it continues
     */
    synchronized long reserve(int records, long nowNanos) {
        if (!used || freeAtNanos - nowNanos < 0) {
            freeAtNanos = nowNanos;
            used = true;
        }
        long wait = freeAtNanos - nowNanos;
        freeAtNanos += records * NANOS_PER_SECOND / perSecond;
        return wait;
    }
}
