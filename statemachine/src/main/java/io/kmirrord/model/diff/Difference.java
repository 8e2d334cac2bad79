// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.diff;

import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * An item that exists on only one side, or differs between the sides. Immutable. Holds no secret.
 *
 * @param name of the item, unique within the subject
 * @param source its value on the source, null if absent
 * @param destination its value on the destination, null if absent
 * @param note the cause, if known, and what will happen to the item; may be empty
 * @param intended the mirror is configured to differ, or the difference resolves automatically in normal operation
 */
public record Difference(
        Subject subject,
        String name,
        Kind kind,
        @Nullable String source,
        @Nullable String destination,
        String note,
        boolean intended) {
    /** Orders by subject, and within a subject puts unintended differences first. */
    public static final Comparator<Difference> ORDER = Comparator.comparing(Difference::subject)
            .thenComparing(Difference::intended)
            .thenComparing(Difference::name);

    /** The side on which the item exists. */
    public enum Kind {
        ONLY_SOURCE,
        ONLY_DESTINATION,
        DIFFERS
    }

    /** Returns the difference of two texts, of which one may be null. */
    public static Difference of(
            Subject subject,
            String name,
            @Nullable String source,
            @Nullable String destination,
            String note,
            boolean intended) {
        Kind kind = source == null ? Kind.ONLY_DESTINATION : destination == null ? Kind.ONLY_SOURCE : Kind.DIFFERS;
        return new Difference(subject, name, kind, source, destination, note, intended);
    }
}
