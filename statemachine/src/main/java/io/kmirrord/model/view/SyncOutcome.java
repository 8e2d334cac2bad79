// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import io.kmirrord.model.settings.NameList;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The response to a {@link DaemonRequest.SyncRequest}. Immutable.
 *
 * @param grown topics that gained partitions
 * @param notSynced by subject, the number of skipped items; a subject whose round failed is absent
 */
public record SyncOutcome(NameList started, NameList grown, NameList stopped, Map<String, Integer> notSynced) {
    private static final String STARTED = "started";
    private static final String GROWN = "grown";
    private static final String STOPPED = "stopped";

    public SyncOutcome {
        notSynced = Map.copyOf(notSynced);
    }

    /** Reads the stored form, and skips the details that this release does not know. */
    public static SyncOutcome of(Map<String, String> details) {
        Map<String, Integer> counts = new HashMap<>();
        details.forEach((subject, count) -> {
            if (!Set.of(STARTED, GROWN, STOPPED).contains(subject) && count.matches("[0-9]{1,9}")) {
                counts.put(subject, Integer.valueOf(count));
            }
        });
        return new SyncOutcome(
                NameList.parse(details.getOrDefault(STARTED, "")),
                NameList.parse(details.getOrDefault(GROWN, "")),
                NameList.parse(details.getOrDefault(STOPPED, "")),
                counts);
    }

    /** Returns the stored form of the lists that are not empty, sorted by key. */
    public Map<String, String> topics() {
        Map<String, String> topics =
                new TreeMap<>(Map.of(STARTED, started.stored(), GROWN, grown.stored(), STOPPED, stopped.stored()));
        topics.values().removeIf(String::isEmpty);
        return topics;
    }

    /** Returns the stored form. */
    public Map<String, String> details() {
        Map<String, String> details = topics();
        notSynced.forEach((subject, count) -> details.put(subject, count.toString()));
        return details;
    }
}
