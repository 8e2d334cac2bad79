// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import java.util.Locale;
import java.util.stream.DoubleStream;

/** A median and its distribution-free 95% confidence interval; the bounds are NaN if there are too few values. */
record Interval(double median, double low, double high) {

    static Interval of(double[] values) {
        double[] sorted = DoubleStream.of(values).sorted().toArray();
        double median = Results.median(DoubleStream.of(sorted));
        // The number of values below the true median is binomial; this is its normal approximation.
        int rank = (int) Math.floor((sorted.length + 1 - 1.96 * Math.sqrt(sorted.length)) / 2);
        return rank < 1
                ? new Interval(median, Double.NaN, Double.NaN)
                : new Interval(median, sorted[rank - 1], sorted[sorted.length - rank]);
    }

    String text() {
        return Double.isNaN(low) ? "too few rounds" : String.format(Locale.ROOT, "%.3f (%.3f–%.3f)", median, low, high);
    }
}
