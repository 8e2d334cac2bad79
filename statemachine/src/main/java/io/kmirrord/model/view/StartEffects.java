// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import io.kmirrord.model.settings.NameList;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The effects of a start's truncations on the destination. Part of the response to a start or preview. Immutable.
 *
 * @param activeGroups groups with members that consume a truncated partition
 * @param idleGroups other groups whose offsets are past a truncation
 * @param truncations by partition, a description of the records to truncate
 * @param moreTruncations describes the partitions that are not listed; empty if all are
 * @param remarks details that are only displayed: the brokers' forecast, and those of a later release
 */
public record StartEffects(
        NameList activeGroups,
        NameList idleGroups,
        NameList uncheckedGroups,
        Map<String, String> truncations,
        String moreTruncations,
        Map<String, String> remarks) {
    private static final String TRUNCATION = "would cut ";

    public StartEffects {
        truncations = Map.copyOf(truncations);
        remarks = Map.copyOf(remarks);
    }

    static StartEffects of(Map<String, String> details) {
        Map<String, String> truncations = new HashMap<>();
        Map<String, String> remarks = new HashMap<>();
        details.forEach((key, text) -> {
            if (StartKey.of(key).isEmpty()) {
                partition(key).ifPresentOrElse(name -> truncations.put(name, text), () -> remarks.put(key, text));
            }
        });
        return new StartEffects(
                StartKey.ACTIVE_GROUPS.names(details),
                StartKey.IDLE_GROUPS.names(details),
                StartKey.UNCHECKED_GROUPS.names(details),
                truncations,
                StartKey.MORE_TRUNCATIONS.text(details),
                remarks);
    }

    /** Returns the partition whose truncation is stored under a key; empty for any other key. */
    public static Optional<String> partition(String key) {
        return key.startsWith(TRUNCATION) && StartKey.of(key).isEmpty()
                ? Optional.of(key.substring(TRUNCATION.length()))
                : Optional.empty();
    }

    /** Returns the part that a granted start reports. The partitions record their actual truncations themselves. */
    public StartEffects onlyGroups() {
        return new StartEffects(activeGroups, idleGroups, uncheckedGroups, Map.of(), "", Map.of());
    }

    /** Returns the stored form of the truncations alone. */
    public Map<String, String> truncationDetails() {
        Map<String, String> details = new TreeMap<>();
        truncations.forEach((partition, text) -> details.put(TRUNCATION + partition, text));
        StartKey.MORE_TRUNCATIONS.putUnlessEmpty(details, moreTruncations);
        return details;
    }

    /** Returns the stored form as a new, sorted map. */
    public Map<String, String> details() {
        Map<String, String> details = truncationDetails();
        details.putAll(remarks);
        StartKey.ACTIVE_GROUPS.putUnlessEmpty(details, activeGroups.stored());
        StartKey.IDLE_GROUPS.putUnlessEmpty(details, idleGroups.stored());
        StartKey.UNCHECKED_GROUPS.putUnlessEmpty(details, uncheckedGroups.stored());
        return details;
    }
}
