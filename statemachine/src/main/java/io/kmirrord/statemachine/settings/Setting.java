// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.settings;

import java.util.function.Function;

/**
 * One row of a {@link SettingsTable}. Immutable.
 *
 * @param key as it is written in a file; with {@code KEY} at its end, all keys with that prefix
 * @param byDefault value that applies if none is set, as it would be written; empty if there is none
 * @param accepted range or choices; empty if the meaning says it
 * @param meaning for the guide, in Markdown
 * @param reading gets the value from a reader, or the default
 */
public record Setting<T>(
        String key, String byDefault, String accepted, String meaning, Function<SettingsReader, T> reading) {}
