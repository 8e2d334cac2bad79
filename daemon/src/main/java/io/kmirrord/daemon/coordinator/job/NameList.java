// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.job;

import java.util.Collection;
import java.util.stream.Collectors;

/** Formats lists of names with a bounded length, for messages and records. Pure. */
public final class NameList {
    public static final int MOST = 500;

    private NameList() {}

    /** Returns the names in order, separated by commas; beyond {@link #MOST} only how many there are. */
    public static String of(Collection<String> names) {
        String shown = names.stream().sorted().limit(MOST).collect(Collectors.joining(","));
        return names.size() <= MOST ? shown : shown + ",and " + (names.size() - MOST) + " more";
    }
}
