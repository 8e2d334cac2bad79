// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import java.util.stream.LongStream;

/**
 * Time from a producer's {@code send} to its acknowledgement or to a consumer, in milliseconds.
 *
 * @param half the median (p50)
 * @param most the 99th percentile (p99)
 */
record Latency(double half, double most) {
    private static final double NANOS = 1e6;

    static Latency of(long[] nanos) {
        return new Latency(percentile(nanos, 50), percentile(nanos, 99));
    }

    /** Returns milliseconds; percentile 100 is the maximum. */
    static double percentile(long[] nanos, int percent) {
        if (nanos.length == 0) {
            throw new IllegalStateException("no record arrived during the measurement");
        }
        long[] sorted = LongStream.of(nanos).sorted().toArray();
        return sorted[Math.min(sorted.length - 1, sorted.length * percent / 100)] / NANOS;
    }
}
