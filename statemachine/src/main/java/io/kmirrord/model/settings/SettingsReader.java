// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.settings;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads typed values from text properties and collects their problems. A getter that finds a problem records it and returns the default, so
 * that one pass finds all. Confined to one thread.
 */
public final class SettingsReader {
    /** An untrusted writer may have put thousands of keys into a record. */
    private static final int MOST_PROBLEMS = 50;

    private final Map<String, String> values;
    private final Set<String> known = new LinkedHashSet<>();
    private final List<String> prefixes = new ArrayList<>();
    private final List<SettingProblem> problems = new ArrayList<>();
    private Function<String, String> forwarding = key -> "";

    public SettingsReader(Map<String, String> values) {
        this.values = new TreeMap<>(values);
    }

    /** Returns the value of a setting, or its default. */
    public <T> T get(Setting<T> setting) {
        return setting.reading().apply(this);
    }

    /** Returns whether a key has a value, valid or not. */
    public boolean isSet(String key) {
        return text(key) != null;
    }

    /** An integer between two inclusive bounds. */
    public long number(String key, long otherwise, long min, long max) {
        String text = text(key);
        if (text == null) {
            return otherwise;
        }
        try {
            long value = Long.parseLong(text);
            if (value >= min && value <= max) {
                return value;
            }
        } catch (NumberFormatException e) {
            invalid(key, text, "a whole number" + unit(key) + " from " + min + " to " + max);
            return otherwise;
        }
        invalid(key, text, "from " + min + " to " + max);
        return otherwise;
    }

    public int integer(String key, int otherwise, int min, int max) {
        return (int) number(key, otherwise, min, max);
    }

    /** A required value. The parser throws IllegalArgumentException with the accepted values. */
    public <T> T required(String key, T placeholder, Function<String, T> parser) {
        if (text(key) == null) {
            missing(key);
            return placeholder;
        }
        return optional(key, placeholder, parser);
    }

    public <T> T optional(String key, T otherwise, Function<String, T> parser) {
        String text = text(key);
        if (text == null) {
            return otherwise;
        }
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException e) {
            problems.add(new SettingProblem(SettingProblem.Kind.UNPARSABLE, key, key + ": " + e.getMessage()));
            return otherwise;
        }
    }

    /** Either {@code true} or {@code false}. */
    public boolean flag(String key, boolean otherwise) {
        return optional(key, otherwise, Choices::bool);
    }

    /** All values whose key starts with a prefix, by the rest of the key. */
    public Map<String, String> prefixed(String prefix) {
        prefixes.add(prefix);
        Map<String, String> found = new LinkedHashMap<>();
        values.forEach((key, value) -> {
            if (key.startsWith(prefix) && key.length() > prefix.length()) {
                known.add(key);
                found.put(key.substring(prefix.length()), value.trim());
            }
        });
        return found;
    }

    /**
     * Suggests a prefix for an unknown key that resembles no setting.
     *
     * @param kind of the keys behind the prefix, such as {@code a topic config}
     */
    public void suggestPrefix(String prefix, String kind) {
        forwarding = key -> "; if it is " + kind + ", write " + prefix + key;
    }

    /** Records a problem that a change of this key would resolve. The text is the whole message. */
    public void problem(String key, String text) {
        problems.add(new SettingProblem(key, text));
    }

    /** Must be called last: also reports keys that were never read. */
    public void throwProblems() throws SettingsException {
        List<String> candidates = new ArrayList<>(known);
        candidates.addAll(prefixes);
        for (String key : values.keySet()) {
            if (!known.contains(key) && problems.size() < MOST_PROBLEMS) {
                problems.add(new SettingProblem(
                        SettingProblem.Kind.UNKNOWN_KEY, key, key + " is not a setting" + advice(key, candidates)));
            }
        }
        if (!problems.isEmpty()) {
            throw SettingsException.of(problems);
        }
    }

    private String advice(String key, List<String> candidates) {
        String nearest =
                Nearest.key(key, candidates).map(other -> "; nearest: " + other).orElse("");
        return nearest.isEmpty() && key.contains(".") ? forwarding.apply(key) : nearest;
    }

    private static String unit(String key) {
        if (key.endsWith(".ms")) {
            return " of milliseconds";
        }
        return key.endsWith(".bytes") ? " of bytes" : "";
    }

    private void missing(String key) {
        problem(key, key + " is missing; it has no default");
    }

    private @Nullable String text(String key) {
        known.add(key);
        String text = values.get(key);
        return text == null || text.isBlank() ? null : text.trim();
    }

    private void invalid(String key, String value, String accepted) {
        problem(key, key + " = '" + value + "'; accepted: " + accepted);
    }
}
