// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.io;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Sizes as tables print them. Pure. */
public final class Sizes {
    private static final int STEP = 1_000;
    private static final List<String> UNITS = List.of("B", "kB", "MB", "GB", "TB");

    private Sizes() {}

    /** Returns a number of bytes in its largest decimal unit, such as 1.2 MB; - if unknown. */
    public static String text(@Nullable Long bytes) {
        if (bytes == null) {
            return "-";
        }
        double value = bytes;
        var unit = 0;
        while (value >= STEP && unit < UNITS.size() - 1) {
            value /= STEP;
            unit++;
        }
        return String.format(Locale.ROOT, unit == 0 || value >= 100 ? "%.0f %s" : "%.1f %s", value, UNITS.get(unit));
    }
}
