// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.bridge.hold.MovedList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;

/**
 * The holds of the cluster at one metadata offset. Immutable.
 *
 * @param restricts whether any of them has an effect
 * @param moved the listeners and principals whose clients are redirected to another cluster
 */
record HoldTable(Map<Uuid, Hold> holds, boolean restricts, Set<String> moved) {
    static final HoldTable EMPTY = new HoldTable(Map.of(), false, Set.of());

    /**
     * Reads the configuration of the fence resource.
     *
     * @param problems receives one line per key or value that cannot be read
     */
    static HoldTable read(Map<String, String> configs, Predicate<Uuid> exists, List<String> problems) {
        Map<Uuid, Hold> holds = new HashMap<>();
        // The topics of a switchover share one value.
        Map<String, Hold> parsed = new HashMap<>();
        configs.forEach((key, text) -> {
            Uuid topicId =
                    key.startsWith(Hold.CONFIG_PREFIX) ? FenceTable.topicId(key, Hold.CONFIG_PREFIX, problems) : null;
            if (topicId != null) {
                holds.put(topicId, parsed.computeIfAbsent(text, value -> parse(topicId, value, problems)));
            }
        });
        boolean restricts = parsed.values().stream().anyMatch(hold -> hold.step() != Hold.Step.RELEASED);
        // Once all switched topics are deleted, no stop is left that would end the move.
        boolean moves = holds.entrySet().stream()
                .anyMatch(one -> one.getValue().step() == Hold.Step.COMMITTED && exists.test(one.getKey()));
        return new HoldTable(Map.copyOf(holds), restricts, moves ? moved(configs, problems) : Set.of());
    }

    private static Set<String> moved(Map<String, String> configs, List<String> problems) {
        try {
            return Set.copyOf(MovedList.parse(configs.getOrDefault(MovedList.CONFIG_KEY, "")));
        } catch (IllegalArgumentException e) {
            problems.add("no client is moved, because " + MovedList.CONFIG_KEY + " cannot be read: " + e.getMessage());
            return Set.of();
        }
    }

    private static Hold parse(Uuid topicId, String text, List<String> problems) {
        try {
            return Hold.parse(text);
        } catch (IllegalArgumentException e) {
            problems.add("topic " + topicId + " stays read-only because its hold cannot be read: " + e.getMessage());
            return Hold.UNREADABLE;
        }
    }

    /** Returns the topics whose hold is new or different in the other table. */
    Set<Uuid> changedIn(HoldTable other) {
        return other.holds.keySet().stream()
                .filter(topicId -> !Objects.equals(holds.get(topicId), other.holds.get(topicId)))
                .collect(Collectors.toSet());
    }
}
