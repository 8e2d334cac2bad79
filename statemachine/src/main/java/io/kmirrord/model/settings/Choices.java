// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.settings;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** Constants as settings spell them: in lower case, with hyphens. Pure. */
final class Choices {
    private Choices() {}

    /**
     * Parses a constant.
     *
     * @throws IllegalArgumentException naming the text and the accepted values
     */
    static <E extends Enum<E>> E of(String text, Class<E> type) {
        for (E value : type.getEnumConstants()) {
            if (word(value).equalsIgnoreCase(text)) {
                return value;
            }
        }
        throw new IllegalArgumentException("'" + text + "'; accepted: " + words(type));
    }

    /**
     * Reads true or false.
     *
     * @throws IllegalArgumentException naming the text and the accepted values
     */
    static boolean bool(String text) {
        if (text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false")) {
            return text.equalsIgnoreCase("true");
        }
        throw new IllegalArgumentException("'" + text + "'; accepted: true, false");
    }

    /** Returns all constants of a type, comma-separated. */
    static <E extends Enum<E>> String words(Class<E> type) {
        return Arrays.stream(type.getEnumConstants()).map(Choices::word).collect(Collectors.joining(", "));
    }

    static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
