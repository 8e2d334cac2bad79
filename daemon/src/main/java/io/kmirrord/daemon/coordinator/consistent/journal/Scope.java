// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.journal;

import io.kmirrord.daemon.coordinator.consistent.plan.Links;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.Touch;
import io.kmirrord.statetopic.Consistency;
import io.kmirrord.statetopic.TopicOrder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * A mirror as a consistent failover sees it in the state topic. Immutable.
 *
 * @param settings those in effect, see {@link Consistency#settings}
 * @param topics all topics of the mirror, by name
 * @param states of their partitions in the current generation
 */
public record Scope(
        RecordValue.Mirror definition,
        MirrorSettings settings,
        Map<String, DesiredTopic> topics,
        Map<TopicPartition, Recorded> states) {

    /** Reads a view, on its thread; empty if the mirror does not exist or its settings are invalid. */
    public static Optional<Scope> read(StateView view, String mirror) {
        return Consistency.of(view, mirror).map(consistency -> of(view, mirror, consistency));
    }

    /** As {@link #read}, for a caller that has read the mirror's {@link Consistency} from the same view. */
    public static Scope of(StateView view, String mirror, Consistency consistency) {
        Map<String, DesiredTopic> topics = view.topics(mirror);
        Map<UUID, DesiredTopic> byId = new HashMap<>();
        topics.values().forEach(topic -> Optional.ofNullable(topic.topicId()).ifPresent(id -> byId.put(id, topic)));
        Map<TopicPartition, Recorded> states = new HashMap<>();
        for (PartitionId id : view.partitions()) {
            DesiredTopic topic = id.mirror().equals(mirror) ? byId.get(id.topicId()) : null;
            if (topic != null) {
                view.partition(id)
                        .filter(state -> state.id().generation() == topic.generation())
                        .ifPresent(state -> states.put(new TopicPartition(topic.topic(), id.partition()), state));
            }
        }
        return new Scope(view.mirror(mirror).orElseThrow(), consistency.settings(), topics, states);
    }

    /** Returns the same without the order that the names of the topics suggest; empty if no such order applies. */
    public Optional<Scope> withoutDerivedOrder() {
        Map<String, String> config = new HashMap<>(definition.config());
        config.put(MirrorSettings.CONSISTENT, Boolean.toString(settings.consistentWindowMs() > 0));
        return MirrorSettings.usable(config)
                .filter(own -> !own.order().equals(settings.order()))
                .map(own -> new Scope(definition, own, topics, states));
    }

    /** Returns the topics that are not stopped, by name in order. */
    public List<DesiredTopic> running() {
        return topics.values().stream()
                .filter(topic -> topic.state() != Desired.STOPPED)
                .toList();
    }

    /** Returns the names of the topics that the operator has paused. */
    public Set<String> paused() {
        return topics.values().stream()
                .filter(topic -> topic.state() == Desired.PAUSED)
                .map(DesiredTopic::topic)
                .collect(Collectors.toSet());
    }

    /** Returns the sets of this mirror's topics that transactions connect. */
    public List<List<String>> sets(Links links) {
        return links.sets(topics.keySet(), settings.topicNames(), TopicOrder.NONE).stream()
                .filter(Links.TopicSet::linked)
                .map(Links.TopicSet::topics)
                .toList();
    }

    /** Returns whether there is anything to record. */
    public boolean isRecorded() {
        return settings.consistentWindowMs() > 0 && !running().isEmpty();
    }

    /** Returns the source cluster and a digest of the patterns of topics and groups. A recording lasts only while it is the same. */
    public String selection() {
        // No pattern has a line break or a tab.
        String text = Stream.of(
                        definition.includes(),
                        definition.excludes(),
                        settings.groups().includes(),
                        settings.groups().excludes())
                .map(patterns -> String.join("\t", patterns))
                .collect(Collectors.joining("\n"));
        return definition.sourceClusterId() + "/" + UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns whether another {@link #selection} has the same source cluster. */
    boolean hasSourceOf(String selection) {
        return selection.startsWith(definition.sourceClusterId() + "/");
    }

    /** Returns whether a recording must follow a change from another state of the mirror. */
    boolean differsFrom(Scope other) {
        return !definition.equals(other.definition)
                || !topics.equals(other.topics)
                || states.keySet().stream().anyMatch(one -> isAligned(one) != other.isAligned(one));
    }

    /** Returns whether a partition is known to hold the source's batches and no others. */
    public boolean isAligned(TopicPartition partition) {
        Recorded state = states.get(partition);
        return state != null
                && state.memory().touch() == Touch.MIRRORED
                && state.resume() != StateName.PREPARING
                && state.resume() != StateName.ULE_RECOVERY;
    }
}
