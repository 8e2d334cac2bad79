// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mm2;

import io.kmirrord.cli.base.io.CliError;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes secrets outside the properties that are meant to contain them, so that they are not printed. Pure. */
final class Secrets {
    /** All other properties have a dot, which a line of a PEM file never has. */
    private static final Set<String> KEYS_WITHOUT_DOT =
            Set.of("clusters", "topics", "groups", "name", "enabled", "listeners", "transforms", "predicates");

    private static final Pattern LINE = Pattern.compile("\\s*+([^\\s=:]++)\\s*+([=:]?)");
    private static final Pattern QUOTED = Pattern.compile("[\"';]");
    private static final Pattern SECRET_KEY =
            Pattern.compile("(password|secret|jaas\\.config|keystore\\.key|certificates|certificate\\.chain)$");
    private static final Pattern JOINED = Pattern.compile(
            "\\.(password|secret|jaas\\.config|keystore\\.key|user\\.info)\\s*+(=|:\\s)|-----(BEGIN|END) ");
    private static final Pattern CREDENTIALS = Pattern.compile(
            "(?i)(password|passwd|secret|token|key|sig|signature|code|assertion)\\s*+=|-----(BEGIN|END) ");
    private static final Pattern SECRET_NAME = Pattern.compile("(?i)pass|secret|token|key|credential|auth");

    private Secrets() {}

    /**
     * Returns how to name each property of a file. A line of a multiline secret that lacks its backslash is parsed as a property, so a key
     * that does not look like a property is named by its line number.
     */
    static Map<String, String> labels(String text, Map<String, String> properties) {
        Map<String, Integer> numbers = new HashMap<>();
        Map<String, Boolean> assigned = new HashMap<>();
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            Matcher line = LINE.matcher(lines.get(i));
            if (line.lookingAt()) {
                numbers.putIfAbsent(line.group(1), i + 1);
                assigned.merge(line.group(1), !line.group(2).isEmpty(), Boolean::logicalOr);
            }
        }
        Map<String, String> labels = new HashMap<>();
        properties.forEach((key, value) -> {
            boolean property = KEYS_WITHOUT_DOT.contains(key)
                    || (key.contains(".")
                            && !QUOTED.matcher(key).find()
                            && (assigned.getOrDefault(key, false) || !value.isEmpty()));
            String line = numbers.containsKey(key) ? "line " + numbers.get(key) : "a line";
            labels.put(key, property ? key : line + " (not shown; it may be part of a secret)");
        });
        return labels;
    }

    /**
     * Rejects a value that could be printed and has swallowed a secret, as happens after a stray backslash.
     *
     * @throws io.kmirrord.cli.base.io.CliException BAD_FILE
     */
    static void rejectJoined(String file, String key, String value) {
        if (!isSecretKey(key) && JOINED.matcher(value).find()) {
            throw CliError.BAD_FILE.withRemedy(
                    "remove the backslash at the end of its line, or move the secret to its own property",
                    file,
                    "the value of " + key + " contains PEM text or another property with a secret");
        }
    }

    /** Returns whether a property is meant to contain a secret, which can have any characters. */
    static boolean isSecretKey(String key) {
        return SECRET_KEY.matcher(key).find();
    }

    /** Returns whether a value of a source profile contains credentials, as {@code user:password@host} does. */
    static boolean isIn(String key, String value) {
        boolean address = key.equals("bootstrap.servers") || key.equals(ProfileConversion.TOKEN_URL);
        return (address && value.contains("@")) || CREDENTIALS.matcher(value).find();
    }

    /** Returns whether the name of a SASL extension suggests a secret. */
    static boolean isSecretName(String name) {
        return SECRET_NAME.matcher(name).find();
    }
}
