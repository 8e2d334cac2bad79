// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.job;

import io.kmirrord.daemon.source.SourceListing;
import io.kmirrord.daemon.source.SourceTopic;
import io.kmirrord.daemon.source.SourceView;
import io.kmirrord.daemon.source.SourceViews;
import io.kmirrord.model.settings.Names;
import io.kmirrord.model.view.Clauses;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.statemachine.RefusalCode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The topics of a source that may be mirrored: internal topics are never included. Immutable.
 *
 * @param clusterId null only if the source has none
 * @param unavailable why a topic that exists cannot be used, by name
 * @param notAllowed the unavailable topics that the source's profile on this host does not allow
 * @param conflicts the unavailable topics that the destination cannot have under the mirror's name for them
 * @param copies why a topic is ignored, by name: it is the source's mirror of a destination topic, or a recovered topic that cannot follow
 * @param leftBehind see {@link Names#isLeftBehind}
 */
public record SourceTopics(
        @Nullable String clusterId,
        Map<String, SourceTopic> topics,
        Map<String, String> unavailable,
        Set<String> notAllowed,
        Map<String, Clauses> conflicts,
        Map<String, String> copies,
        Set<String> leftBehind) {

    public SourceTopics {
        topics = Map.copyOf(topics);
        unavailable = Map.copyOf(unavailable);
        notAllowed = Set.copyOf(notAllowed);
        conflicts = Map.copyOf(conflicts);
        copies = Map.copyOf(copies);
        leftBehind = Set.copyOf(leftBehind);
    }

    /** Returns the code for a topic that is not in {@link #topics}. */
    public RefusalCode code(String topic) {
        if (conflicts.containsKey(topic)) {
            return RefusalCode.NAME_CONFLICT;
        }
        return notAllowed.contains(topic) ? RefusalCode.TOPIC_NOT_ALLOWED : RefusalCode.NO_TOPIC;
    }

    /** Returns whether the source has another topic under the name of a mirror's topic. */
    public boolean hasReplaced(DesiredTopic own) {
        SourceTopic topic = topics.get(own.topic());
        return topic != null && own.topicId() != null && !topic.isMirroredAs(own.topicId(), clusterId);
    }

    /** Like {@link #mirroredAs}, for the topics that belong to a mirror. */
    public SourceTopics mirroredBy(Map<String, DesiredTopic> own) {
        return mirroredAs(own, DesiredTopic::topicId);
    }

    /**
     * Returns these topics with the derived id of each topic that was mirrored before the source assigned it an id, so that it is not
     * mistaken for a recreated one. See {@link SourceTopic#isMirroredAs}.
     *
     * @param local the destination's information about topics, by name
     */
    public <T> SourceTopics mirroredAs(Map<String, T> local, Function<T, @Nullable UUID> topicId) {
        Map<String, SourceTopic> mirrored = new HashMap<>(topics);
        local.forEach((name, known) -> {
            SourceTopic topic = topics.get(name);
            UUID id = topicId.apply(known);
            if (topic != null && id != null && !id.equals(topic.id()) && topic.isMirroredAs(id, clusterId)) {
                mirrored.put(name, new SourceTopic(name, id, false, topic.partitions()));
            }
        });
        return new SourceTopics(clusterId, mirrored, unavailable, notAllowed, conflicts, copies, leftBehind);
    }

    public static SourceTopics of(SourceListing listing) {
        ClusterMetadata answer = listing.answer();
        Set<String> internal = new HashSet<>();
        Set<String> leftBehind = new HashSet<>();
        for (ClusterMetadata.Topic topic : answer.topics()) {
            String name = topic.name();
            if (name != null && (topic.internal() || Names.isInternal(name))) {
                internal.add(name);
                if (!topic.internal() && Names.isLeftBehind(name)) {
                    leftBehind.add(name);
                }
            }
        }
        SourceView view = SourceViews.once(answer);
        Map<String, SourceTopic> topics = new HashMap<>(view.topics());
        Map<String, String> unavailable = new HashMap<>();
        view.unavailable().forEach((topic, why) -> unavailable.put(topic, why.detail()));
        topics.keySet().removeAll(internal);
        unavailable.keySet().removeAll(internal);
        Set<String> notAllowed = new HashSet<>();
        for (String topic : List.copyOf(topics.keySet())) {
            String refusal = listing.policy().refusal(topic);
            if (refusal != null) {
                topics.remove(topic);
                unavailable.put(topic, refusal);
                notAllowed.add(topic);
            }
        }
        return new SourceTopics(answer.clusterId(), topics, unavailable, notAllowed, Map.of(), Map.of(), leftBehind);
    }
}
