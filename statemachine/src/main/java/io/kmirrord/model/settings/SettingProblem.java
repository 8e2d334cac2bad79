// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.settings;

/**
 * One reason why settings cannot be used. Immutable.
 *
 * @param key the setting to correct; empty if there is no single one
 * @param text for operators; can quote the value
 */
public record SettingProblem(Kind kind, String key, String text) {
    /** The check that failed. */
    public enum Kind {
        /** No setting has the key. */
        UNKNOWN_KEY,
        /** The setting's parser rejected the value, and the text ends with the parser's message. */
        UNPARSABLE,
        OTHER
    }

    public SettingProblem(String key, String text) {
        this(Kind.OTHER, key, text);
    }
}
