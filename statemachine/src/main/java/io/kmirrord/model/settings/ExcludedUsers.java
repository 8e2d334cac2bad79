// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.settings;

import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The SCRAM users in which the clusters may differ. Immutable.
 *
 * @param names user names, or {@code *} for all users
 */
public record ExcludedUsers(Set<String> names) {
    public static final ExcludedUsers NONE = new ExcludedUsers(Set.of());

    public ExcludedUsers {
        names = Set.copyOf(names);
    }

    static ExcludedUsers parse(String text) {
        Set<String> names = Arrays.stream(text.split(",", -1)).map(String::trim).collect(Collectors.toSet());
        if (names.contains("")) {
            throw new IllegalArgumentException(
                    "'" + text + "'; accepted: user names, comma-separated, none of them empty, or * for all users");
        }
        return new ExcludedUsers(names);
    }

    public boolean isAll() {
        return names.contains("*");
    }

    public boolean contains(String user) {
        return isAll() || names.contains(user);
    }
}
