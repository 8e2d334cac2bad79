// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.consistent.journal;

import io.kmirrord.statemachine.Rewind;
import io.kmirrord.statemachine.view.RecoveryPoint;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * A consistent failover as it is stored in the journal before any log changes. A successor continues from it, because truncation destroys
 * the data that the plan was based on. Immutable. Component names are those of the stored JSON.
 *
 * @param topics by name
 * @param offsets all offsets that the mirror's groups have in these topics afterwards
 * @param groups that use these topics on the source
 * @param localGroups that only the destination has; their offsets stay
 * @param expiresMs wall clock; unless the failover has started by then, it is planned again
 */
public record Decision(
        Map<String, Topic> topics,
        List<Offset> offsets,
        Set<String> groups,
        Set<String> localGroups,
        RecoveryPoint point,
        long expiresMs) {
    public record Topic(long generation, Rewind rewind) {}

    public record Offset(String group, String topic, int partition, long offset, String metadata) {}

    public Decision {
        topics = Map.copyOf(topics);
        offsets = List.copyOf(offsets);
        groups = Set.copyOf(groups);
        localGroups = Set.copyOf(localGroups);
    }

    /** Returns whether a partition has a target. Any other stops where it is, and keeps its group offsets. */
    public boolean hasTarget(TopicPartition partition) {
        Topic topic = topics.get(partition.topic());
        return topic != null && topic.rewind().partitions().containsKey(partition.partition());
    }

    /** Returns this decision without the given topics. */
    public Decision without(List<String> names) {
        Map<String, Topic> others = new HashMap<>(topics);
        names.forEach(others::remove);
        List<Offset> kept = offsets.stream()
                .filter(offset -> others.containsKey(offset.topic()))
                .toList();
        return new Decision(others, kept, groups, localGroups, point, expiresMs);
    }

    /** Returns this decision with its effect on groups, as in {@link RecoveryPoint#changing}. */
    public Decision changing(long changedOffsets, List<String> notCovered) {
        return new Decision(
                topics, offsets, groups, localGroups, point.changing(changedOffsets, notCovered), expiresMs);
    }
}
