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

    /** Names the position of the slowest write, which shows the step of a command that delayed it. */
    static String worst(long[] nanos) {
        int worst = 0;
        for (int index = 1; index < nanos.length; index++) {
            worst = nanos[index] > nanos[worst] ? index : worst;
        }
        return "the slowest write was number " + (worst + 1) + " of " + nanos.length;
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
