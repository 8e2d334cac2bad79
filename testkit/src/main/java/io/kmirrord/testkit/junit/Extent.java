// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.junit;

import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Selects the long or the short form of an expensive test. Use it in the class that has the shard's tag, because
 * {@code .ci/history} looks there to learn that a shard has a short form. Immutable.
 *
 * @param turn the number of short passes since the shard's last long one; empty for the long form
 */
public record Extent(OptionalInt turn) {
    private static final String VARIABLE = "KMIRRORD_TEST_TURN";

    /**
     * Returns the long form, unless {@code .ci/run} has set {@value #VARIABLE}.
     *
     * @throws IllegalArgumentException if the variable is not a turn
     */
    public static Extent current() {
        return parse(System.getenv(VARIABLE));
    }

    static Extent parse(@Nullable String text) {
        if (text == null || text.isEmpty()) {
            return new Extent(OptionalInt.empty());
        }
        if (!text.matches("[0-9]{1,9}")) {
            throw new IllegalArgumentException(
                    VARIABLE + " is '" + text + "'; set it to a number from 0, or unset it for the long form");
        }
        return new Extent(OptionalInt.of(Integer.parseInt(text)));
    }

    /** Returns the value for this form. */
    public <T> T choose(T shortForm, T longForm) {
        return turn.isPresent() ? shortForm : longForm;
    }

    /**
     * Returns all cases in the long form, and one of {@code parts} shares in the short form. That many successive turns cover every
     * case.
     *
     * @throws IllegalArgumentException if a share would be empty
     */
    public <T> List<T> share(List<T> cases, int parts) {
        if (parts < 1 || parts > cases.size()) {
            throw new IllegalArgumentException(
                    parts + " shares; accepted: 1 to " + cases.size() + ", the number of cases");
        }
        return IntStream.range(0, cases.size())
                .filter(index -> turn.isEmpty() || index % parts == turn.getAsInt() % parts)
                .mapToObj(cases::get)
                .toList();
    }
}
