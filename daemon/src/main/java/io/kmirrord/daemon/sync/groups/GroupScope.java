// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.sync.groups;

import io.kmirrord.statemachine.settings.GroupSettings;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The groups that a mirror syncs, selected by the same rule as topics; excludes take precedence. Immutable. */
public final class GroupScope {
    /** Every group. */
    public static final GroupScope ALL = new GroupScope(new GroupSettings(List.of(".*"), List.of(), 0, false));

    private static final String OPERATORS = "\\.^$()[]+?*{";

    private final TopicPatterns includes;
    private final TopicPatterns excludes;

    /** @throws IllegalArgumentException naming an invalid pattern */
    public GroupScope(GroupSettings settings) {
        includes = TopicPatterns.parse(settings.includes());
        excludes = TopicPatterns.parse(settings.excludes());
    }

    public boolean means(String group) {
        return includes.matches(group) && !excludes.matches(group);
    }

    /** Returns the groups of a list that are in scope and of the type that was requested. */
    public Set<String> of(GroupList list) {
        return list.groups().entrySet().stream()
                .filter(group -> group.getValue() != GroupList.Kind.OTHER && means(group.getKey()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /**
     * An entry of {@code groups.include}.
     *
     * @param prefix of every group id that the entry matches; possibly shorter than the longest such prefix
     * @param literal the entry is one group id
     */
    record Entry(String text, String prefix, boolean literal) {}

    /** Returns the included entries, without those that are evidently excluded as a whole. */
    List<Entry> entries() {
        Set<String> literals = Set.copyOf(includes.literals());
        Set<String> excluded = Set.copyOf(excludes.texts());
        return includes.texts().stream()
                .filter(text -> !excluded.contains(".*") && !excluded.contains(text))
                .filter(text -> !literals.contains(text) || means(text))
                .map(text ->
                        literals.contains(text) ? new Entry(text, text, true) : new Entry(text, prefix(text), false))
                .toList();
    }

    private static String prefix(String pattern) {
        if (pattern.indexOf('|') >= 0) {
            return "";
        }
        StringBuilder prefix = new StringBuilder();
        int next = 0;
        while (next < pattern.length()) {
            boolean escaped = pattern.startsWith("\\.", next) || pattern.startsWith("\\-", next);
            if (!escaped && OPERATORS.indexOf(pattern.charAt(next)) >= 0) {
                break;
            }
            int character = pattern.codePointAt(escaped ? next + 1 : next);
            next += escaped ? 2 : Character.charCount(character);
            boolean optional = next < pattern.length() && "?*{".indexOf(pattern.charAt(next)) >= 0;
            if (!optional) {
                prefix.appendCodePoint(character);
            }
        }
        return prefix.toString();
    }
}
