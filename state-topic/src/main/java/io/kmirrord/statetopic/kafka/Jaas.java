// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import java.util.Map;

/** The text of {@code sasl.jaas.config}. Pure. */
public final class Jaas {
    private Jaas() {}

    /** Returns the entry of a login module with its options, whose values may hold any character. */
    public static String entry(String module, Map<String, String> options) {
        StringBuilder text = new StringBuilder(module).append(" required");
        options.forEach(
                (name, value) -> text.append(' ').append(name).append('=').append(quoted(value)));
        return text.append(';').toString();
    }

    /** Quotes a value for the tokenizer of kafka-clients, in which a line break ends the text and a backslash escapes. */
    public static String quoted(String value) {
        return '"'
                + value.replace("\\", "\\\\")
                        .replace("\"", "\\\"")
                        .replace("\n", "\\n")
                        .replace("\r", "\\r")
                + '"';
    }
}
