// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.drawing;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * A unit of Grafana. Immutable.
 *
 * @param scales by the smallest value that each is used for
 */
public record Unit(NavigableMap<Double, Scale> scales) {
    private static final Map<String, Unit> UNITS = Map.of(
            "none", of(Map.of(1.0, "")),
            "short", of(Map.of(1.0, "", 1e3, " K", 1e6, " Mil")),
            "s", of(Map.of(1e-3, " ms", 1.0, " s", 60.0, " min", 3600.0, " h", 86400.0, " days")),
            "bytes", of(Map.of(1.0, " B", 0x1p10, " KiB", 0x1p20, " MiB", 0x1p30, " GiB")),
            "binBps", of(Map.of(1.0, " B/s", 0x1p10, " KiB/s", 0x1p20, " MiB/s", 0x1p30, " GiB/s")),
            "ops", of(Map.of(1.0, " ops/s")),
            "percentunit", of(Map.of(0.01, " %")));

    /** Writes values as multiples of {@code one}, with a suffix. */
    public record Scale(double one, String suffix) {

        /** Returns a value with three digits or more. */
        public String text(double value) {
            double number = value / one;
            int decimals = Math.abs(number) >= 100 ? 0 : Math.abs(number) >= 10 ? 1 : 2;
            BigDecimal rounded = BigDecimal.valueOf(number).setScale(decimals, RoundingMode.HALF_UP);
            return rounded.stripTrailingZeros().toPlainString() + suffix;
        }
    }

    private static Unit of(Map<Double, String> suffixes) {
        NavigableMap<Double, Scale> scales = new TreeMap<>();
        suffixes.forEach((one, suffix) -> scales.put(one, new Scale(one, suffix)));
        return new Unit(scales);
    }

    /** Returns a unit by its name in dashboards. */
    public static Unit named(String name) {
        return Objects.requireNonNull(UNITS.get(name), () -> "unknown unit " + name);
    }

    /** Returns the scale that shows a value with the fewest digits before the point, but at least one. */
    public Scale scale(double value) {
        Map.Entry<Double, Scale> entry = scales.floorEntry(Math.abs(value));
        return entry == null || value == 0 ? base() : entry.getValue();
    }

    /** Returns the scale for zero and for values below all scales: 0 s, not 0 ms. */
    private Scale base() {
        return scales.getOrDefault(1.0, scales.firstEntry().getValue());
    }
}
