// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.model.permission.Grants;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Role;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The groups of a cluster. Immutable.
 *
 * @param groups by id
 * @param problems why some coordinators temporarily failed to list their groups
 * @param hidden entries of {@code groups.include} whose groups the cluster may omit because our principal lacks a permission; if there are
 *     neither problems nor such entries, the list is complete
 * @param configurable groups of the protocols that group configs apply to: share, consumer and streams
 * @param joined consumer groups that have or had members; the others only store offsets
 */
public record GroupList(
        Map<String, Kind> groups,
        List<String> problems,
        List<String> hidden,
        Set<String> configurable,
        Set<String> joined) {
    /** Explains an entry of {@link #hidden} on the source. */
    public static final String HIDDEN = "the source does not list groups that the mirror's principal cannot describe,"
            + " so groups that match this entry of groups.include can be missing";
    /** The remedy for {@link #HIDDEN} that needs no grant. */
    public static final String NARROW =
            "set groups.include to the group ids and prefixes (such as app-.*) that it can describe";

    public GroupList {
        groups = Map.copyOf(groups);
        problems = List.copyOf(problems);
        hidden = List.copyOf(hidden);
        configurable = Set.copyOf(configurable);
        joined = Set.copyOf(joined);
    }

    /** Returns the remedies for entries of {@link #hidden}. */
    public static String remedy(List<String> entries) {
        return new Grants(entries.stream()
                                .map(GroupScope::covering)
                                .map(Permission.DESCRIBE_GROUPS::on)
                                .distinct()
                                .toList())
                        .advice(Role.MIRROR)
                + ", or " + NARROW;
    }

    /** For classic groups. */
    public GroupList(Map<String, Kind> groups, List<String> problems, List<String> hidden) {
        this(groups, problems, hidden, Set.of(), Set.of());
    }

    GroupList withDoubts(List<String> newProblems, List<String> newHidden) {
        return new GroupList(groups, newProblems, newHidden, configurable, joined);
    }

    /** Returns whether a group that is in scope and not listed is known not to exist. */
    public boolean isComplete() {
        return problems.isEmpty() && hidden.isEmpty();
    }

    public enum Kind {
        /** The group has no members. */
        EMPTY,
        /** It has members, who commit their own offsets. */
        ACTIVE,
        /** Of another type than those that are requested. */
        OTHER
    }
}
