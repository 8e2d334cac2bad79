// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.daemon.coordinator.job.MirrorFacts;
import io.kmirrord.daemon.coordinator.job.Refusal;
import io.kmirrord.daemon.coordinator.job.SourceTopics;
import io.kmirrord.daemon.source.SourceTopic;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.RefusalCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Differences between the source, the destination and the desired states. Immutable; {@link #of} is pure.
 *
 * @param start matching topics without any desired state. Empty unless the mirror is mirroring a topic or its start has matched none yet,
 *     so that no topic starts automatically after all were stopped or paused
 * @param create topics with a desired state that the destination lacks and that never had a state
 * @param grow topics with fewer partitions on the destination than on the source, with the source's count
 * @param stop topics that were deleted on the source and whose partitions have all FAILED for that reason, if the mirror's settings stop
 *     such topics; and recovered topics that were deleted or replaced on either cluster
 * @param refused topics that differ from the source's, with the reason
 */
record DiscoveryPlan(
        List<SourceTopic> start,
        List<SourceTopic> create,
        Map<String, Integer> grow,
        List<DesiredTopic> stop,
        Map<String, Refusal> refused) {

    DiscoveryPlan {
        start = List.copyOf(start);
        create = List.copyOf(create);
        grow = Map.copyOf(grow);
        stop = List.copyOf(stop);
        refused = Map.copyOf(refused);
    }

    static DiscoveryPlan of(
            MirrorFacts facts,
            MirrorSettings settings,
            StartScope scope,
            SourceTopics source,
            DestinationAccess.Described described) {
        Map<String, DestinationAccess.Topic> destination = described.topics();
        List<SourceTopic> start = new ArrayList<>();
        List<SourceTopic> create = new ArrayList<>();
        Map<String, Integer> grow = new TreeMap<>();
        List<DesiredTopic> stop = new ArrayList<>();
        Map<String, Refusal> refused = new TreeMap<>(TopicCheck.unreadable(described));
        Set<String> unreadable = Set.copyOf(refused.keySet());
        facts.own().forEach((name, own) -> {
            SourceTopic topic = source.topics().get(name);
            DestinationAccess.Topic there = destination.get(name);
            Refusal changed = TopicIdentity.check(facts, own, scope.means(name), source, described);
            if (changed != null
                    && facts.isFollower(name)
                    && changed.code() != RefusalCode.MORE_PARTITIONS_AT_DESTINATION) {
                if (own.state() != Desired.STOPPED) {
                    stop.add(own);
                }
            } else if (changed != null) {
                refused.put(name, changed);
            } else if (own.state() == Desired.STOPPED || unreadable.contains(name)) {
                return;
            } else if (topic == null && stops(facts, settings, source, own, there)) {
                stop.add(own);
            } else if (topic == null
                    && own.desired().state() == Desired.MIRRORING
                    && !source.unavailable().containsKey(name)) {
                refused.put(name, notListed(name, settings));
            } else if (topic == null || !topic.id().equals(own.topicId())) {
                return;
            } else if (there == null && topic.highestEpoch() >= 0) {
                create.add(topic);
            } else if (there != null
                    && topic.partitions().size() > there.partitions().size()) {
                if (own.state() == Desired.MIRRORING) {
                    grow.put(name, topic.partitions().size());
                } else {
                    refused.put(name, narrower(topic, there));
                }
            }
        });
        scope.missing(facts.mirror(), source).forEach((name, refusal) -> {
            if (!facts.own().containsKey(name) && !scope.excludes(name)) {
                refused.put(name, refusal);
            }
        });
        boolean mirrors = mirrors(facts);
        if (!facts.isOver()) {
            scope.leftBehind(source).forEach(name -> refused.put(name, StartScope.leftBehind(facts.mirror(), name)));
            for (SourceTopic topic : scope.topics(source)) {
                if (facts.own().containsKey(topic.name()) || unreadable.contains(topic.name())) {
                    continue;
                }
                DestinationAccess.Topic there = destination.get(topic.name());
                Refusal refusal = TopicCheck.of(facts, topic, there);
                if (refusal != null) {
                    refused.put(topic.name(), refusal);
                } else if (there != null) {
                    refused.put(topic.name(), existsHere(topic.name()));
                } else if (mirrors) {
                    start.add(topic);
                } else {
                    refused.put(topic.name(), paused(facts.mirror(), topic.name()));
                }
            }
        }
        return new DiscoveryPlan(start, create, grow, stop, refused);
    }

    /** A start that matched nothing yet left no desired state, but the source's id in the definition. */
    static boolean mirrors(MirrorFacts facts) {
        return awaitsFirst(facts)
                || facts.own().values().stream()
                        .map(DesiredTopic::desired)
                        .anyMatch(desired -> desired.state() == Desired.MIRRORING);
    }

    /** Returns whether the mirror was started and none of its patterns has matched a topic yet. */
    static boolean awaitsFirst(MirrorFacts facts) {
        RecordValue.Mirror definition = facts.definition();
        return facts.own().isEmpty()
                && definition.sourceClusterId() != null
                && !definition.started().isEmpty();
    }

    /** One check that misses the topic is not enough: the leader of each partition must have reported it missing for a while. */
    private static boolean stops(
            MirrorFacts facts,
            MirrorSettings settings,
            SourceTopics source,
            DesiredTopic own,
            DestinationAccess.@Nullable Topic there) {
        return (settings.onSourceDelete() == MirrorSettings.OnSourceDelete.STOP || facts.isFollower(own.topic()))
                && own.desired().state() == Desired.MIRRORING
                && !source.unavailable().containsKey(own.topic())
                && own.topicId() != null
                && there != null
                && facts.deletedAtSource().getOrDefault(own.topicId(), 0)
                        == there.partitions().size();
    }

    /** Kafka's list of topics leaves out those that may not be described. */
    private static Refusal notListed(String topic, MirrorSettings settings) {
        return Refusal.topic(
                        RefusalCode.NO_TOPIC,
                        topic,
                        "is not listed by the source: it was deleted, or is hidden from the mirror")
                .advising(Permission.ifHidden(topic, settings.topicNames()) + "; otherwise stop the topic");
    }

    private static Refusal paused(String mirror, String topic) {
        return Refusal.topic(
                        RefusalCode.NOT_STARTED,
                        topic,
                        "is new on the source, and does not start while the mirror is paused")
                .advising("run `mirrorctl resume " + mirror + "`, or exclude it");
    }

    private static Refusal narrower(SourceTopic topic, DestinationAccess.Topic there) {
        return Refusal.topic(
                        RefusalCode.PARTITIONS_NOT_ADDED,
                        topic.name(),
                        "has " + topic.partitions().size() + " partitions on the source and "
                                + there.partitions().size() + " on the destination, because it is paused")
                .advising("resume it");
    }

    /** Mirroring over local data requires an explicit request from the operator. */
    private static Refusal existsHere(String topic) {
        return Refusal.topic(
                        RefusalCode.EXISTS_AT_DESTINATION,
                        topic,
                        "exists on the destination and was never part of the mirror")
                .advising("start it by name, or exclude it");
    }
}
