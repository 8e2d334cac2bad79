// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.brokers;

import java.util.List;
import java.util.stream.Stream;

/** The relation that a destination's value must have to the source's, so that no client fails. Pure. */
enum Direction {
    SAME,
    AT_LEAST,
    AT_MOST,
    /** As {@link #AT_LEAST}, but 0 and negative values disable the limit. */
    AT_LEAST_OR_DISABLED,
    /** The destination's list has every element of the source's. */
    INCLUDES,
    /** As {@link #INCLUDES}, but an empty list permits everything. */
    INCLUDES_OR_EMPTY;

    /** A value that is not a number where one is expected is accepted only if it equals the source's. */
    boolean accepts(String source, String destination) {
        if (source.strip().equals(destination.strip())) {
            return true;
        }
        boolean numbers = Stream.of(source, destination).allMatch(Direction::isNumber);
        return switch (this) {
            case SAME -> false;
            case AT_LEAST -> numbers && number(destination) >= number(source);
            case AT_MOST -> numbers && number(destination) <= number(source);
            case AT_LEAST_OR_DISABLED ->
                numbers && (number(destination) <= 0 || (number(source) > 0 && number(destination) >= number(source)));
            case INCLUDES -> elements(destination).containsAll(elements(source));
            case INCLUDES_OR_EMPTY ->
                destination.isBlank() || (!source.isBlank() && INCLUDES.accepts(source, destination));
        };
    }

    /** Returns a value that accepts the source's clients. Lists and limits also keep accepting the destination's own. */
    String widened(String source, String destination) {
        if (accepts(source, destination)) {
            return destination;
        }
        if (this != INCLUDES && (this != INCLUDES_OR_EMPTY || source.isBlank())) {
            return source;
        }
        return String.join(",", elements(destination + "," + source));
    }

    static List<String> elements(String list) {
        return Stream.of(list.split(",", -1))
                .map(String::strip)
                .filter(element -> !element.isEmpty())
                .distinct()
                .toList();
    }

    private static boolean isNumber(String value) {
        return value.strip().matches("-?[0-9]{1,19}");
    }

    /** A double also holds the 19-digit values that overflow a long, and is exact for every practical limit. */
    private static double number(String value) {
        return Double.parseDouble(value);
    }
}
