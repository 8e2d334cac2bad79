// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.sync.groups;

import java.util.List;
import java.util.Map;

/**
 * The groups of a cluster. Immutable.
 *
 * @param groups by id
 * @param problems why some coordinators did not list theirs; empty: this is all
 */
public record GroupList(Map<String, Kind> groups, List<String> problems) {
    public GroupList {
        groups = Map.copyOf(groups);
        problems = List.copyOf(problems);
    }

    public enum Kind {
        /** Nobody is a member of it. */
        EMPTY,
        /** It has members, who commit their own offsets. */
        ACTIVE,
        /** Of another type than those that are requested. */
        OTHER
    }
}
