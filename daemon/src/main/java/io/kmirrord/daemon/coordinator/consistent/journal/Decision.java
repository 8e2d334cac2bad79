// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.journal;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.kmirrord.model.view.RecoveryPoint;
import io.kmirrord.statemachine.Rewind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * A consistent failover as it is stored in the journal before any log changes. A successor continues from it, because truncation destroys
 * the data that the plan was based on. Immutable. Component names are those of the stored JSON.
 *
 * @param topics by name
 * @param offsets all offsets that the mirror's groups have in these topics afterwards
 * @param groups that use these topics on the source
 * @param localGroups that only the destination has; their offsets stay
 * @param expiresMs wall clock; unless the failover has started by then, it is planned again
 * @param parts that open independently of each other; none if all topics open together
 * @param ceilings the highest offsets that groups may keep in the mirror's other topics that open
 * @param operation the command's entry in the history, which tells a failover from a stop; null for a failover of all sets or none
 */
public record Decision(
        Map<String, Topic> topics,
        List<Offset> offsets,
        Set<String> groups,
        Set<String> localGroups,
        RecoveryPoint point,
        long expiresMs,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<Part> parts,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<Offset> ceilings,

        @Nullable String operation) {
    public record Topic(long generation, Rewind rewind) {}

    public record Offset(String group, String topic, int partition, long offset, String metadata) {}

    /** A set of topics, with the groups that use it. */
    public record Part(List<String> topics, Set<String> groups) {
        public Part {
            topics = List.copyOf(topics);
            groups = Set.copyOf(groups);
        }
    }

    /** Creates a decision whose topics open together. */
    public Decision(
            Map<String, Topic> topics,
            List<Offset> offsets,
            Set<String> groups,
            Set<String> localGroups,
            RecoveryPoint point,
            long expiresMs) {
        this(topics, offsets, groups, localGroups, point, expiresMs, List.of(), List.of(), null);
    }

    public Decision {
        parts = List.copyOf(parts);
        ceilings = List.copyOf(ceilings);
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

    /** Returns the parts, which together have each topic once. */
    public List<Part> sets() {
        Set<String> rest = new TreeSet<>(topics.keySet());
        List<Part> sets = new ArrayList<>();
        parts.forEach(part ->
                sets.add(new Part(part.topics().stream().filter(rest::remove).toList(), part.groups())));
        sets.add(new Part(List.copyOf(rest), groups));
        return sets.stream().filter(part -> !part.topics().isEmpty()).toList();
    }

    /** Returns the decision of some topics and groups. */
    public Decision only(Set<String> names, Set<String> ownGroups) {
        Map<String, Topic> own = new HashMap<>(topics);
        own.keySet().retainAll(names);
        List<Offset> kept = offsets.stream()
                .filter(offset -> own.containsKey(offset.topic()))
                .toList();
        return new Decision(own, kept, ownGroups, localGroups, point, expiresMs, List.of(), ceilings, operation);
    }

    public Decision inParts(List<Part> others, String operationId) {
        return new Decision(topics, offsets, groups, localGroups, point, expiresMs, others, ceilings, operationId);
    }

    public Decision withOffsets(List<Offset> own, List<Offset> elsewhere) {
        return new Decision(topics, own, groups, localGroups, point, expiresMs, parts, elsewhere, operation);
    }

    /** Returns this decision with its effect on groups, as in {@link RecoveryPoint#changing}. */
    public Decision changing(long changedOffsets, List<String> notCovered) {
        return new Decision(
                topics,
                offsets,
                groups,
                localGroups,
                point.changing(changedOffsets, notCovered),
                expiresMs,
                parts,
                ceilings,
                operation);
    }
}
