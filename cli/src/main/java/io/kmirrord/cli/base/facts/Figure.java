// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.facts;

import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.model.assessment.Quantity;
import io.kmirrord.model.settings.Plural;
import org.jspecify.annotations.Nullable;

/**
 * A quantity as {@code mirrorctl} prints it. Immutable.
 *
 * @param offsets null if unknown
 * @param asOf in UTC; null if unknown
 * @param reason why it is not exact; null if it is
 */
public record Figure(
        Quantity.Certainty certainty,
        @Nullable Long offsets,
        @Nullable String asOf,
        @Nullable String reason) {

    public static Figure of(Quantity quantity) {
        if (quantity instanceof Quantity.Exact exact) {
            return new Figure(exact.certainty(), exact.value(), Durations.utc(exact.asOfMs()), null);
        }
        if (quantity instanceof Quantity.AtLeast bound) {
            return new Figure(bound.certainty(), bound.value(), Durations.utc(bound.asOfMs()), bound.reason());
        }
        return new Figure(quantity.certainty(), null, null, ((Quantity.Unknown) quantity).reason());
    }

    /** Returns, for example, "at least 3 records, as of 2026-12-01T12:00:00Z" or "unknown". */
    public String text() {
        if (offsets == null) {
            return "unknown";
        }
        if (offsets == 0 && certainty != Quantity.Certainty.EXACT) {
            // Readers would interpret "at least 0" as "nothing".
            return "unknown; no record was known to be missing as of " + asOf;
        }
        return (certainty == Quantity.Certainty.EXACT ? "" : "at least ") + Plural.of(offsets, "record") + ", as of "
                + asOf;
    }
}
