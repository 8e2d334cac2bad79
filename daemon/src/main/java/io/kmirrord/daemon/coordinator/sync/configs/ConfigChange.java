// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A change of a topic's configs. Immutable.
 *
 * @param set by key
 * @param removed keys whose topic-level value is deleted
 */
public record ConfigChange(Map<String, String> set, Set<String> removed) {
    public ConfigChange {
        set = Map.copyOf(set);
        removed = Set.copyOf(removed);
    }

    public boolean isEmpty() {
        return set.isEmpty() && removed.isEmpty();
    }

    boolean concerns(String key) {
        return set.containsKey(key) || removed.contains(key);
    }

    /** Returns the change split by key, in order. */
    NavigableMap<String, ConfigChange> singly() {
        NavigableMap<String, ConfigChange> single = new TreeMap<>();
        set.forEach((key, value) -> single.put(key, new ConfigChange(Map.of(key, value), Set.of())));
        removed.forEach(key -> single.put(key, new ConfigChange(Map.of(), Set.of(key))));
        return single;
    }

    @Override
    public String toString() {
        return "set " + new TreeMap<>(set) + ", removed " + new TreeSet<>(removed);
    }
}
