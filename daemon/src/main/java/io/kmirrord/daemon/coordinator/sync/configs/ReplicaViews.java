// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The configs of one topic on each running broker that has a replica. Brokers disagree if their defaults differ, or if one applies the
 * configs of a deleted topic (hazards.md#configs-of-a-deleted-topic). Immutable.
 *
 * @param brokers the ids of the brokers that report each set of configs
 * @param complete false if the topic or one of those brokers could not be read
 */
public record ReplicaViews(Map<TopicConfigs, Set<Integer>> brokers, boolean complete) {
    public static final ReplicaViews UNREAD = new ReplicaViews(Map.of(), false);

    public ReplicaViews {
        brokers = Map.copyOf(brokers);
    }

    /** Groups the responses by their content. */
    public static ReplicaViews of(Map<Integer, TopicConfigs> responses, boolean complete) {
        return new ReplicaViews(
                responses.entrySet().stream()
                        .collect(Collectors.groupingBy(
                                Map.Entry::getValue,
                                Collectors.mapping(Map.Entry::getKey, Collectors.toUnmodifiableSet()))),
                complete);
    }

    /** Returns the distinct sets of configs. */
    public Set<TopicConfigs> views() {
        return brokers.keySet();
    }

    /** Returns the brokers whose configs satisfy a condition, in order. */
    public Set<Integer> where(Predicate<TopicConfigs> condition) {
        return brokers.entrySet().stream()
                .filter(view -> condition.test(view.getKey()))
                .map(Map.Entry::getValue)
                .flatMap(Collection::stream)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns whether only some of the brokers report a key as set on the topic. */
    public boolean disagreeOn(String key) {
        return views().stream()
                        .map(view -> view.own().containsKey(key))
                        .distinct()
                        .count()
                > 1;
    }
}
