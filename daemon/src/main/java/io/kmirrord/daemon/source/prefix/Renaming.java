// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source.prefix;

import io.kmirrord.model.settings.TopicNames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * Applies a mapping of topic names to keys of one type. Immutable.
 *
 * @param toSource empty for a local key that no source topic maps to, which only a damaged state topic can contain
 * @param toLocal empty for a source key that the mirror cannot see
 */
record Renaming<K>(Function<K, Optional<K>> toSource, Function<K, Optional<K>> toLocal) {
    static Renaming<String> ofTopics(TopicNames names) {
        return new Renaming<>(names::source, names::local);
    }

    static Renaming<TopicPartition> ofPartitions(TopicNames names) {
        return new Renaming<>(
                local -> names.source(local.topic()).map(topic -> new TopicPartition(topic, local.partition())),
                source -> names.local(source.topic()).map(topic -> new TopicPartition(topic, source.partition())));
    }

    Set<K> source(Set<K> local) {
        return keys(local, toSource);
    }

    <V> Map<K, V> source(Map<K, V> local) {
        return entries(local, toSource);
    }

    Set<K> local(Set<K> source) {
        return keys(source, toLocal);
    }

    <V> Map<K, V> local(Map<K, V> source) {
        return entries(source, toLocal);
    }

    /** Translates a response, and adds {@code unknown} for each requested key that could not be sent to the source. */
    <V> Map<K, V> local(Map<K, V> source, Set<K> requested, V unknown) {
        Map<K, V> local = local(source);
        unmapped(requested).forEach(key -> local.put(key, unknown));
        return local;
    }

    List<K> unmapped(Set<K> local) {
        return local.stream().filter(key -> toSource.apply(key).isEmpty()).toList();
    }

    private Set<K> keys(Set<K> keys, Function<K, Optional<K>> rename) {
        return keys.stream().flatMap(key -> rename.apply(key).stream()).collect(Collectors.toSet());
    }

    private <V> Map<K, V> entries(Map<K, V> entries, Function<K, Optional<K>> rename) {
        Map<K, V> renamed = new HashMap<>();
        entries.forEach((key, value) -> rename.apply(key).ifPresent(other -> renamed.put(other, value)));
        return renamed;
    }
}
