// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.requests;

import io.kmirrord.daemon.sync.PartitionMaps;
import io.kmirrord.daemon.sync.PresentStates;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.view.StateView;
import io.kmirrord.statemachine.view.StateView.DesiredTopic;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;

/**
 * Topics to promote, as the state topic has them. Immutable.
 *
 * @param topics that are meant and whose desired state is MIRRORING
 * @param otherwise desired state of other topics that were named, empty if they are not the mirror's
 * @param states of the partitions of {@code topics}, of their present generation
 */
record PromotionFacts(Set<String> topics, Map<String, String> otherwise, Map<TopicPartition, StateName> states) {
    PromotionFacts {
        topics = Set.copyOf(topics);
        otherwise = Map.copyOf(otherwise);
        states = PartitionMaps.copyOf(states);
    }

    /**
     * Reads a view, on its thread; empty if the mirror does not exist.
     *
     * @param named topics; empty: all of the mirror whose desired state is MIRRORING
     */
    static Optional<PromotionFacts> read(StateView view, String mirror, List<String> named) {
        return view.mirror(mirror).map(definition -> {
            Map<String, DesiredTopic> desiredStates = view.topics(mirror);
            Set<String> topics = new TreeSet<>();
            Map<String, String> otherwise = new HashMap<>();
            for (String topic : named.isEmpty() ? desiredStates.keySet() : named) {
                DesiredTopic desired = desiredStates.get(topic);
                if (desired != null && desired.state() == Desired.MIRRORING) {
                    topics.add(topic);
                } else if (!named.isEmpty()) {
                    otherwise.put(topic, desired == null ? "" : desired.state().name());
                }
            }
            Map<TopicPartition, StateName> states = PresentStates.of(view, mirror, desiredStates);
            states.keySet().removeIf(partition -> !topics.contains(partition.topic()));
            return new PromotionFacts(topics, otherwise, states);
        });
    }
}
