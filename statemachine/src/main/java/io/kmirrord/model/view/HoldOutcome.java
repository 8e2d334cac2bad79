// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The response to a {@link DaemonRequest.HoldRequest} without topics. Immutable.
 *
 * @param holds topic ids by the stored form of their hold; a released hold appears only if it has the highest attempt, and has no ids
 * @param listeners whose clients can be moved
 */
public record HoldOutcome(Map<String, List<UUID>> holds, List<String> listeners) {
    private static final String LISTENERS = "listeners";

    public HoldOutcome {
        holds = Map.copyOf(holds);
        listeners = List.copyOf(listeners);
    }

    /**
     * Reads the stored form.
     *
     * @throws IllegalArgumentException if it is malformed or was shortened
     */
    public static HoldOutcome of(Map<String, String> details) {
        Map<String, List<UUID>> holds = new HashMap<>();
        details.forEach((key, ids) -> {
            if (!key.equals(LISTENERS)) {
                holds.put(key, items(ids).map(UUID::fromString).toList());
            }
        });
        return new HoldOutcome(holds, items(details.getOrDefault(LISTENERS, "")).toList());
    }

    private static Stream<String> items(String list) {
        return Stream.of(list.split(",", -1)).filter(item -> !item.isEmpty());
    }

    /** Returns the stored form. */
    public Map<String, String> details() {
        Map<String, String> details = new HashMap<>();
        holds.forEach((hold, ids) ->
                details.put(hold, ids.stream().map(UUID::toString).collect(Collectors.joining(","))));
        details.put(LISTENERS, String.join(",", listeners));
        return details;
    }
}
