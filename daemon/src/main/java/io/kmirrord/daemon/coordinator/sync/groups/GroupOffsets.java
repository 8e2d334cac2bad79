// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;

/**
 * Committed offsets of groups. Immutable.
 *
 * @param offsets by group
 * @param failed why a group's offsets could not be read, by group
 * @param denied those that failed because our principal may not read them, until the permission is granted; the other failures are
 *     temporary
 */
public record GroupOffsets(
        Map<String, Map<TopicPartition, CommittedOffset>> offsets, Map<String, String> failed, Set<String> denied) {
    public GroupOffsets {
        offsets = Map.copyOf(offsets);
        failed = Map.copyOf(failed);
        denied = Set.copyOf(denied);
    }

    /** Creates a result in which all failures are temporary. */
    public GroupOffsets(Map<String, Map<TopicPartition, CommittedOffset>> offsets, Map<String, String> failed) {
        this(offsets, failed, Set.of());
    }

    /** Returns this result with temporary failures of further groups. */
    GroupOffsets withFailed(Set<String> groups, String why) {
        Map<String, String> all = new HashMap<>(failed);
        groups.forEach(group -> all.put(group, why));
        return new GroupOffsets(offsets, all, denied);
    }

    /** Returns the offsets by topic and group. */
    Map<String, Map<String, Map<TopicPartition, CommittedOffset>>> byTopic() {
        Map<String, Map<String, Map<TopicPartition, CommittedOffset>>> byTopic = new HashMap<>();
        offsets.forEach((group, committed) -> committed.forEach(
                (partition, offset) -> byTopic.computeIfAbsent(partition.topic(), _ -> new HashMap<>())
                        .computeIfAbsent(group, _ -> new HashMap<>())
                        .put(partition, offset)));
        return byTopic;
    }

    /** Groups whose offsets will become readable again without a new permission. */
    public Set<String> unreadNow() {
        Set<String> unread = new HashSet<>(failed.keySet());
        unread.removeAll(denied);
        return unread;
    }

    /** Returns the groups that have an offset in one of some partitions. */
    public Set<String> in(Predicate<TopicPartition> partitions) {
        Set<String> groups = new HashSet<>();
        offsets.forEach((group, committed) -> {
            if (committed.keySet().stream().anyMatch(partitions)) {
                groups.add(group);
            }
        });
        return groups;
    }
}
