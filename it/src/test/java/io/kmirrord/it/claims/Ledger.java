// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** The writes that were acknowledged to the applications of one mirror, under west's topic names. Thread-safe. */
final class Ledger {
    /** The partition and offset of a record. */
    record Position(TopicPartition partition, long offset) {
        @Override
        public String toString() {
            return partition + "@" + offset;
        }
    }

    /** The group and partition of a committed offset. */
    record GroupPartition(String group, TopicPartition partition) {}

    /** A record. Its value is unique in the round; its key repeats only in a compacted topic. */
    record Written(Position position, String key, String value) {}

    private record Key(TopicPartition partition, String key) {}

    private final Map<Key, Written> latest = new HashMap<>();
    private final List<Written> setAside = new ArrayList<>();
    private final List<List<Written>> transactions = new ArrayList<>();
    private final Map<GroupPartition, Long> offsets = new HashMap<>();
    private final Set<GroupPartition> deletedOffsets = new HashSet<>();
    private final Map<String, Long> deletedTopics = new HashMap<>();

    /** Forgets the records that these replace, because compaction may remove them at any time. */
    synchronized void acknowledged(List<Written> records) {
        for (Written written : records) {
            latest.merge(
                    new Key(written.position().partition(), written.key()),
                    written,
                    (one, other) -> one.position().offset() > other.position().offset() ? one : other);
        }
    }

    synchronized void transactionCommitted(List<Written> records) {
        acknowledged(records);
        transactions.add(List.copyOf(records));
    }

    synchronized void committed(GroupPartition place, long offset) {
        offsets.put(place, offset);
        deletedOffsets.remove(place);
    }

    synchronized void groupDeleted(String group) {
        offsets.keySet().stream().filter(place -> place.group().equals(group)).forEach(deletedOffsets::add);
        offsets.keySet().removeAll(deletedOffsets);
    }

    /** The size is the sum of the topic's end offsets. */
    synchronized void topicDeleted(String topic, long size) {
        deletedTopics.put(topic, size);
        latest.keySet().removeIf(key -> isDeleted(key.partition().topic()));
        setAside.removeIf(written -> isDeleted(written.position().partition().topic()));
        offsets.keySet().removeIf(place -> isDeleted(place.partition().topic()));
        deletedOffsets.removeIf(place -> isDeleted(place.partition().topic()));
    }

    /** The selected records need no longer be on both clusters, but must still be conserved. */
    synchronized void setAside(BiPredicate<Position, String> selected) {
        latest.values().stream()
                .filter(written -> selected.test(written.position(), written.value()))
                .forEach(setAside::add);
        latest.values().removeIf(written -> selected.test(written.position(), written.value()));
    }

    /** The source's own retention has removed the records of these topics. */
    synchronized void expired(Set<String> topics) {
        latest.keySet().removeIf(key -> topics.contains(key.partition().topic()));
    }

    /** A failover promises neither the records that the destination lacks, nor any group offset. */
    synchronized void failedOver(Map<Position, String> replicated) {
        setAside((position, value) -> !value.equals(replicated.get(position)));
        offsets.clear();
        deletedOffsets.clear();
    }

    /** Returns the values that a complete mirror has on both clusters. */
    synchronized Map<Position, String> records() {
        return latest.values().stream().collect(Collectors.toMap(Written::position, Written::value));
    }

    /** Returns the records that must exist somewhere. */
    synchronized List<Written> conserved() {
        List<Written> all = new ArrayList<>(latest.values());
        all.addAll(setAside);
        return all;
    }

    /** Returns the conserved records of each committed transaction. */
    synchronized List<List<Written>> transactions() {
        Set<Written> conserved = Set.copyOf(conserved());
        return transactions.stream()
                .map(records -> records.stream().filter(conserved::contains).toList())
                .toList();
    }

    synchronized Map<GroupPartition, Long> offsets() {
        return Map.copyOf(offsets);
    }

    synchronized Set<GroupPartition> deletedOffsets() {
        return Set.copyOf(deletedOffsets);
    }

    synchronized boolean isDeleted(String topic) {
        return deletedTopics.containsKey(topic);
    }

    /** Returns the size of each deleted topic. */
    synchronized Map<String, Long> deletedTopics() {
        return Map.copyOf(deletedTopics);
    }
}
