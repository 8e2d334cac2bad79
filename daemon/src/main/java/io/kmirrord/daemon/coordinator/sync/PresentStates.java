// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync;

import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.StopOffsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.common.TopicPartition;

/** States of a mirror's partitions. Pure. */
public final class PresentStates {
    private PresentStates() {}

    /**
     * Returns the states of partitions in their topic's current generation; those without one are left out.
     *
     * @param desiredStates newest ones of the mirror, by topic
     */
    public static Map<TopicPartition, StateName> of(
            StateView view, String mirror, Map<String, DesiredTopic> desiredStates) {
        Map<TopicPartition, StateName> states = new HashMap<>();
        recorded(view, mirror, desiredStates).forEach((partition, recorded) -> states.put(partition, recorded.state()));
        return states;
    }

    /** As above, with the complete recorded state. */
    public static Map<TopicPartition, Recorded> recorded(
            StateView view, String mirror, Map<String, DesiredTopic> desiredStates) {
        Map<UUID, DesiredTopic> byId = new HashMap<>();
        desiredStates.values().forEach(desired -> {
            if (desired.topicId() != null) {
                byId.put(desired.topicId(), desired);
            }
        });
        Map<TopicPartition, Recorded> found = new HashMap<>();
        for (PartitionId id : view.partitions()) {
            DesiredTopic desired = id.mirror().equals(mirror) ? byId.get(id.topicId()) : null;
            if (desired != null) {
                view.partition(id)
                        .filter(recorded -> recorded.id().generation() == desired.generation())
                        .ifPresent(
                                recorded -> found.put(new TopicPartition(desired.topic(), id.partition()), recorded));
            }
        }
        return found;
    }

    /** Returns the offsets that the stops of the current generations have used; partitions without any are left out. */
    public static Map<TopicPartition, StopOffsets> stopOffsets(StateView view, String mirror) {
        Map<TopicPartition, StopOffsets> stops = new HashMap<>();
        recorded(view, mirror, view.topics(mirror))
                .forEach((partition, state) -> stops.put(partition, StopOffsets.of(state)));
        stops.values().removeIf(StopOffsets.NONE::equals);
        return stops;
    }

    /** Returns the start offsets that operators chose for partitions that are not replicated in full. */
    public static Map<TopicPartition, Long> chosenStarts(Collection<DesiredTopic> topics) {
        Map<TopicPartition, Long> starts = new HashMap<>();
        topics.forEach(topic -> topic.desired()
                .chosenStarts()
                .forEach((partition, offset) -> starts.put(new TopicPartition(topic.topic(), partition), offset)));
        return starts;
    }
}
