// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.hold.Hold;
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
 * @param moved the listeners and principals whose clients are sent to another cluster
 */
record HoldTable(Map<Uuid, Hold> holds, boolean restricts, Set<String> moved) {
    static final HoldTable EMPTY = new HoldTable(Map.of(), false, Set.of());

    /**
     * Reads the configuration of the fence resource.
     *
     * @param problems takes one line per key or value that cannot be read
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
        return new HoldTable(Map.copyOf(holds), restricts, moved(holds, exists));
    }

    /** Clients are admitted again as soon as one topic of their switchover is writable here, or none of them exists. */
    private static Set<String> moved(Map<Uuid, Hold> holds, Predicate<Uuid> exists) {
        Set<Long> ended = holds.values().stream()
                .filter(hold -> hold.step() == Hold.Step.RELEASED)
                .map(Hold::attempt)
                .collect(Collectors.toSet());
        return holds.entrySet().stream()
                .filter(one -> exists.test(one.getKey()))
                .map(Map.Entry::getValue)
                .filter(hold -> hold.step() == Hold.Step.COMMITTED && !ended.contains(hold.attempt()))
                .flatMap(hold -> hold.moved().stream())
                .collect(Collectors.toUnmodifiableSet());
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
