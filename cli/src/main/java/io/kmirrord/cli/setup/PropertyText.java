// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import java.util.Map;
import java.util.stream.Collectors;

/** Writes properties in ASCII, which Kafka's tools and kmirrord read alike. Escapes less than the JDK, for reviewers. Pure. */
final class PropertyText {
    private PropertyText() {}

    /** Returns one line for each property, with a prefix before each key. */
    static String of(String prefix, Map<String, String> properties) {
        StringBuilder text = new StringBuilder();
        properties.forEach((key, value) -> text.append(line(prefix + key, value)));
        return text.toString();
    }

    static String line(String key, String value) {
        return escaped(key).replaceAll("[ =:#!]", "\\\\$0") + "="
                + escaped(value).replaceFirst("^ ", "\\\\ ") + "\n";
    }

    private static String escaped(String text) {
        return text.chars()
                .mapToObj(next -> next == '\\'
                        ? "\\\\"
                        : next == '\n'
                                ? "\\n"
                                : next < ' ' || next > '~' ? "\\u%04x".formatted(next) : Character.toString(next))
                .collect(Collectors.joining());
    }
}
