// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.settings;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks the form of {@code topic.config.KEY} values before they are stored; brokers check their ranges. This is not part of
 * {@link MirrorSettings#parse}, because a stored mirror with an invalid value must continue to replicate. Pure.
 */
public final class TopicConfigValues {
    static final String PREFIX = "topic.config.";

    private static final Pattern DURATION = Pattern.compile("([0-9]{1,9}) ?(ms|s|m|h|d|w)");
    private static final Map<String, Long> UNIT_MS =
            Map.of("ms", 1L, "s", 1_000L, "m", 60_000L, "h", 3_600_000L, "d", 86_400_000L, "w", 604_800_000L);
    private static final Map<String, List<String>> WORDS = Map.of(
            "compression.type", List.of("producer", "uncompressed", "gzip", "snappy", "lz4", "zstd"),
            "message.timestamp.type", List.of("CreateTime", "LogAppendTime"));

    private TopicConfigValues() {}

    /** Returns a problem for each invalid value among the settings of a mirror. */
    public static List<SettingProblem> problems(Map<String, String> settings) {
        return new TreeMap<>(settings)
                .entrySet().stream()
                        .filter(setting -> setting.getKey().startsWith(PREFIX))
                        .flatMap(setting -> expected(
                                setting.getKey().substring(PREFIX.length()),
                                setting.getValue().trim())
                                .map(accepted -> Printable.shortLine(setting.getKey() + " = '" + setting.getValue())
                                        + "'; accepted: " + accepted)
                                .map(text -> new SettingProblem(setting.getKey(), text))
                                .stream())
                        .toList();
    }

    /** Returns the accepted form if the value is invalid. */
    private static Optional<String> expected(String key, String value) {
        if (key.endsWith(".ms")) {
            return unless(isLong(value), "a whole number of milliseconds" + inMilliseconds(value));
        } else if (key.endsWith(".bytes")) {
            return unless(isLong(value), "a whole number of bytes, such as 1073741824 for 1 GiB");
        } else if (key.endsWith(".level") || key.equals("min.insync.replicas") || key.equals("flush.messages")) {
            return unless(isLong(value), "a whole number");
        } else if (key.endsWith(".ratio")) {
            return unless(
                    value.matches("\\+?([0-9]+\\.?[0-9]*|\\.[0-9]+)([eE][-+]?[0-9]+)?"), "a fraction, such as 0.5");
        } else if (key.equals("preallocate") || key.equals("unclean.leader.election.enable")) {
            return unless(value.matches("(?i)true|false"), "true, false");
        } else if (key.equals("cleanup.policy")) {
            return unless(
                    value.isEmpty()
                            || Arrays.stream(value.split(",", -1))
                                    .allMatch(policy -> policy.trim().matches("compact|delete")),
                    "delete, compact, or both, comma-separated");
        }
        List<String> words = WORDS.get(key);
        return words == null ? Optional.empty() : unless(words.contains(value), String.join(", ", words));
    }

    private static String inMilliseconds(String value) {
        Matcher duration = DURATION.matcher(value.toLowerCase(Locale.ROOT));
        return duration.matches()
                ? "; write " + Long.parseLong(duration.group(1)) * UNIT_MS.getOrDefault(duration.group(2), 1L) + " for "
                        + value
                : ", such as 86400000 for one day";
    }

    private static boolean isLong(String value) {
        try {
            Long.parseLong(value);
            return true;
        } catch (NumberFormatException e) {
            return false;
        }
    }

    private static Optional<String> unless(boolean valid, String accepted) {
        return valid ? Optional.empty() : Optional.of(accepted);
    }
}
