// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.model.permission.Coverage;
import io.kmirrord.model.permission.Resource;
import io.kmirrord.model.settings.GroupSettings;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The groups that a mirror syncs, selected by the same rule as topics; excludes take precedence. Immutable. */
public final class GroupScope {
    /** Every group. */
    public static final GroupScope ALL = new GroupScope(new GroupSettings(List.of(".*"), List.of(), 0, false));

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
        List<Resource> covering = Coverage.of(Resource.Type.GROUP, pattern).resources();
        return covering.size() > 1 || covering.get(0).isWildcard()
                ? ""
                : covering.get(0).name();
    }

    /** Returns the resource on which DESCRIBE shows that a listing has all groups of an entry. */
    static Resource covering(String entry) {
        return TopicPatterns.parse(List.of(entry)).literals().isEmpty()
                ? Resource.prefix(Resource.Type.GROUP, prefix(entry))
                : Resource.literal(Resource.Type.GROUP, entry);
    }
}
