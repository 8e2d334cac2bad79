// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.settings;

import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An item of the readiness report, the most urgent first. Its {@link #word} is stored, printed and typed by operators. */
public enum Precaution {
    HEALTH,
    SOURCE,
    REHEARSAL,
    PERMISSIONS,
    TOPICS,
    CONFIGS,
    ORDER,
    ACLS,
    USERS,
    BROKER_SETTINGS,
    AUTO_CREATE,
    QUOTAS,
    FAILBACK,
    SWITCHOVER,
    DRILL,
    /** Not in the report: dismissing it ends the alert about failed-over topics without a standby. */
    STANDBY;

    /** The mirror setting that lists the items whose risk the operator accepts. */
    public static final String DISMISSED = "check.dismissed";

    /** Precedes the key in an entry of {@link #DISMISSED} that dismisses one broker config or feature. */
    public static final String BROKER_KEY = "broker-settings:";

    /** Items of earlier releases, which {@link #DISMISSED} still accepts. */
    private static final Set<String> FORMER =
            Set.of("groups", "transactions", "min-isr", "state-logs", "offset-gap", "mark", "changelogs");

    /** Returns the name for operators, such as {@code auto-create}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns whether a mirror can be ready despite this item. */
    public boolean isDismissible() {
        return this != SOURCE && this != REHEARSAL && this != CONFIGS;
    }

    /** Returns the items that the coordinator evaluates. The others come from the assessment and from every daemon. */
    public static Set<Precaution> ofCoordinator() {
        return EnumSet.complementOf(EnumSet.of(HEALTH, SOURCE, REHEARSAL, PERMISSIONS, STANDBY));
    }

    /** Returns the items that a mirror's settings dismiss. No other setting needs to be valid. */
    public static Set<Precaution> dismissed(Map<String, String> config) {
        List<String> words = words(config.getOrDefault(DISMISSED, ""));
        return Stream.of(values())
                .filter(item -> item.isDismissible() && words.contains(item.word()))
                .collect(Collectors.toSet());
    }

    /** Returns the broker configs and features that a mirror's settings dismiss one by one, in their order. */
    public static Set<String> dismissedKeys(Map<String, String> config) {
        return words(config.getOrDefault(DISMISSED, "")).stream()
                .filter(Precaution::isBrokerKey)
                .map(word -> word.substring(BROKER_KEY.length()))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Any key is accepted, because a source can have those of plugins. */
    private static boolean isBrokerKey(String word) {
        return word.matches(BROKER_KEY + "[^\\s=]+");
    }

    static List<String> parse(String text) {
        List<String> accepted = Stream.of(values())
                .filter(Precaution::isDismissible)
                .map(Precaution::word)
                .toList();
        if (!words(text).stream()
                .allMatch(word -> accepted.contains(word) || FORMER.contains(word) || isBrokerKey(word))) {
            throw new IllegalArgumentException("'" + text + "'; accepted: one or more of " + String.join(", ", accepted)
                    + ", " + BROKER_KEY + "KEY, comma-separated");
        }
        return words(text);
    }

    private static List<String> words(String text) {
        return Stream.of(text.split(",", -1)).map(String::strip).toList();
    }
}
