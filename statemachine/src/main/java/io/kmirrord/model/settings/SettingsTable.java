// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * All settings of one kind, in the order of their guide: parsers read them from here, and the guide's table is written from it.
 * Rows are added while the class that declares them is loaded, and never later.
 */
public final class SettingsTable {
    private final List<Setting<?>> rows;
    private final Setting.Form form;

    /** Creates an empty table. */
    public SettingsTable() {
        this(new ArrayList<>(), Setting.Form.TEXT);
    }

    private SettingsTable(List<Setting<?>> rows, Setting.Form form) {
        this.rows = rows;
        this.form = form;
    }

    /** Returns a view of this table that adds a setting whose value is a list. */
    SettingsTable list() {
        return new SettingsTable(rows, Setting.Form.LIST);
    }

    private SettingsTable word() {
        return new SettingsTable(rows, Setting.Form.WORD);
    }

    /** An integer between two inclusive bounds. */
    public Setting<Long> number(String key, long byDefault, long min, long max, String meaning) {
        String range = max == Long.MAX_VALUE ? "from " + min : min + " to " + max;
        return add(key, Long.toString(byDefault), range, meaning, reader -> reader.number(key, byDefault, min, max));
    }

    public Setting<Integer> integer(String key, int byDefault, int min, int max, String meaning) {
        return add(
                key,
                Integer.toString(byDefault),
                min + " to " + max,
                meaning,
                reader -> reader.integer(key, byDefault, min, max));
    }

    /** Either {@code true} or {@code false}. */
    public Setting<Boolean> flag(String key, boolean byDefault, String meaning) {
        return word().add(
                        key,
                        Boolean.toString(byDefault),
                        "true, false",
                        meaning,
                        reader -> reader.flag(key, byDefault));
    }

    /** As {@link #flag}, for a setting that the product decides unless it is set. */
    Setting<Optional<Boolean>> optionalFlag(String key, String meaning) {
        return word().add(
                        key,
                        "",
                        "true, false",
                        meaning,
                        reader -> reader.optional(key, Optional.empty(), text -> Optional.of(Choices.bool(text))));
    }

    /** One of the constants of a type. */
    public <E extends Enum<E>> Setting<E> choice(String key, E byDefault, String meaning) {
        Class<E> type = byDefault.getDeclaringClass();
        return word().add(
                        key,
                        Choices.word(byDefault),
                        Choices.words(type),
                        meaning,
                        reader -> reader.optional(key, byDefault, text -> Choices.of(text, type)));
    }

    /** A text with a default. The parser throws IllegalArgumentException with the accepted values. */
    public <T> Setting<T> text(String key, String byDefault, Function<String, T> parser, String meaning) {
        T value = parser.apply(byDefault);
        return add(key, byDefault, "", meaning, reader -> reader.optional(key, value, parser));
    }

    /** A text that may be missing, as {@link #text}. */
    public <T> Setting<T> optional(String key, T missing, Function<String, T> parser, String meaning) {
        return add(key, "", "", meaning, reader -> reader.optional(key, missing, parser));
    }

    /** A required text, as {@link #text}. */
    public <T> Setting<T> required(String key, T placeholder, Function<String, T> parser, String meaning) {
        return add(key, "", "", meaning, reader -> reader.required(key, placeholder, parser));
    }

    /** All keys that begin with a prefix, by the rest of the key. */
    public Setting<Map<String, String>> prefixed(String prefix, String meaning) {
        return add(prefix + "KEY", "", "", meaning, reader -> reader.prefixed(prefix));
    }

    /** Returns the rows in the order of the guide. */
    public List<Setting<?>> rows() {
        return List.copyOf(rows);
    }

    /** Returns whether a key is that of a row with a form. */
    public boolean hasForm(String key, Setting.Form wanted) {
        return rows.stream().anyMatch(row -> row.key().equals(key) && row.form() == wanted);
    }

    private <T> Setting<T> add(
            String key, String byDefault, String accepted, String meaning, Function<SettingsReader, T> reading) {
        Setting<T> setting = new Setting<>(key, byDefault, accepted, meaning, form, reading);
        rows.add(setting);
        return setting;
    }
}
