// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.requests;

import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.daemon.coordinator.job.MirrorFacts;
import io.kmirrord.daemon.coordinator.job.Refusal;
import io.kmirrord.daemon.coordinator.job.SourceTopics;
import io.kmirrord.daemon.coordinator.sync.groups.LogRange;
import io.kmirrord.daemon.coordinator.sync.groups.LogRanges;
import io.kmirrord.daemon.coordinator.sync.groups.LogStarts;
import io.kmirrord.daemon.coordinator.topics.DiscoveryJob;
import io.kmirrord.daemon.coordinator.topics.StartScope;
import io.kmirrord.daemon.coordinator.topics.TopicIdentity;
import io.kmirrord.daemon.source.SourceTopic;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.model.survey.SourceSurvey;
import io.kmirrord.model.view.Clauses;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.RefusalCode;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Selects the topics of a survey, and explains those that are not replicated. Immutable; pure. */
final class SurveyedTopics {
    private final MirrorFacts facts;
    private final SourceTopics source;
    private final StartScope scope;
    private final Set<String> names = new TreeSet<>();
    private final Map<String, Skipped> skipped = new HashMap<>();
    private final boolean discovered;
    private final @Nullable Skipped ofMirror;

    /** Offsets of the source. */
    record Offsets(LogStarts stable, LogRanges logs) {}

    /**
     * @param patterns empty: all topics that the mirror has or matches
     * @param found null if discovery did not complete
     * @throws IllegalArgumentException naming a pattern of the mirror that is invalid
     */
    SurveyedTopics(MirrorFacts facts, TopicPatterns patterns, SourceTopics source, DiscoveryJob.@Nullable Found found) {
        this.facts = facts;
        this.source = source;
        this.scope = StartScope.of(facts.definition());
        this.discovered = found != null;
        names.addAll(facts.own().keySet());
        Stream.concat(source.topics().keySet().stream(), source.unavailable().keySet().stream())
                .filter(scope::means)
                .forEach(names::add);
        names.removeIf(name -> !patterns.isEmpty() && !patterns.matches(name));
        List<Skipped> notes = found == null ? List.of() : found.skipped();
        notes.stream().filter(one -> one.kind().equals("topic")).forEach(one -> skipped.put(one.name(), one));
        ofMirror = notes.stream()
                .filter(one -> one.kind().equals("mirror"))
                .findFirst()
                .orElse(null);
    }

    /** Returns the source's partitions that have a leader. A request for another would wait for its timeout. */
    Set<TopicPartition> readable() {
        Set<TopicPartition> partitions = new HashSet<>();
        names.stream()
                .map(source.topics()::get)
                .filter(Objects::nonNull)
                .forEach(topic -> topic.partitions().forEach((number, partition) -> {
                    if (partition.leaderId() >= 0) {
                        partitions.add(new TopicPartition(topic.name(), number));
                    }
                }));
        return partitions;
    }

    /** Returns the ids of the topics that belong to the mirror, by name. */
    Map<String, UUID> mirrored() {
        Map<String, UUID> ids = new HashMap<>();
        facts.own().forEach((name, desired) -> {
            if (names.contains(name) && desired.topicId() != null) {
                ids.put(name, desired.topicId());
            }
        });
        return ids;
    }

    SourceSurvey survey(Offsets offsets, DestinationAccess.Described described, LogRanges destination, long nowMs) {
        Map<String, SourceSurvey.Topic> topics = new HashMap<>();
        names.forEach(name -> topics.put(name, topic(name, offsets, described, destination)));
        topics.entrySet().removeIf(one -> one.getValue().skipped() != null && isEndedFollower(one.getKey()));
        return new SourceSurvey(topics, nowMs);
    }

    private boolean isEndedFollower(String name) {
        DesiredTopic own = facts.own().get(name);
        return own != null && own.state() == Desired.STOPPED && facts.isFollower(name);
    }

    /** Returns a note for each recovered topic that a move leaves on the source. */
    List<String> leftBehind() {
        Map<String, String> left = new TreeMap<>(source.copies());
        facts.own().forEach((name, own) -> {
            if (isEndedFollower(name) && source.hasReplaced(own)) {
                left.put(
                        name,
                        "this recovered topic stays on the source, because it replaced the one that was mirrored");
            }
        });
        return left.entrySet().stream()
                .filter(one -> facts.isFollower(one.getKey()))
                .map(one -> one.getKey() + ": " + one.getValue())
                .toList();
    }

    private SourceSurvey.Topic topic(
            String name, Offsets offsets, DestinationAccess.Described described, LogRanges destination) {
        SourceTopic topic = source.topics().get(name);
        int count = topic == null ? 0 : topic.partitions().size();
        List<SourceSurvey.Partition> partitions = new ArrayList<>();
        String unread = "";
        for (int number = 0; number < count; number++) {
            TopicPartition partition = new TopicPartition(name, number);
            LogRange log = offsets.logs().ranges().get(partition);
            LogRange local = destination.ranges().get(partition);
            partitions.add(new SourceSurvey.Partition(
                    log == null ? SourceSurvey.UNKNOWN : log.start(),
                    offsets.stable().starts().getOrDefault(partition, SourceSurvey.UNKNOWN),
                    log == null ? SourceSurvey.UNKNOWN : log.end(),
                    local == null ? SourceSurvey.UNKNOWN : local.end()));
            if (log == null && unread.isEmpty()) {
                String why = offsets.stable().failed().getOrDefault(partition, "it has no leader");
                unread = "the offsets of " + partition + " cannot be read on the source: "
                        + offsets.logs().failed().getOrDefault(partition, why);
            }
        }
        return new SourceSurvey.Topic(
                topic == null ? null : topic.id(),
                scope.means(name),
                partitions,
                skipped(name, topic, described),
                unread);
    }

    private @Nullable Skipped skipped(String name, @Nullable SourceTopic topic, DestinationAccess.Described described) {
        DesiredTopic own = facts.own().get(name);
        if (own != null && source.hasReplaced(own)) {
            return skipped(name, TopicIdentity.recreated(own));
        }
        if (skipped.containsKey(name)) {
            return skipped.get(name);
        }
        // Discovery may not have completed, and does not run once every topic is stopped.
        Refusal changed = own == null ? null : TopicIdentity.check(facts, own, scope.means(name), source, described);
        if (changed != null) {
            return skipped(name, changed);
        }
        if (topic == null) {
            RefusalCode code =
                    source.notAllowed().contains(name) ? RefusalCode.TOPIC_NOT_ALLOWED : RefusalCode.NO_TOPIC;
            String why = source.unavailable().get(name);
            return why == null
                    ? skipped(
                            name,
                            code.name(),
                            "cannot be read on the source: it was deleted, or is hidden from the mirror",
                            Permission.ifHidden(
                                    name, TopicNames.of(facts.definition().config())))
                    : skipped(name, code.name(), "cannot be read on the source: " + why, "");
        }
        return own == null ? notStarted(name) : null;
    }

    private Skipped notStarted(String name) {
        if (!discovered) {
            return skipped(name, SourceSurvey.DISCOVERY_PENDING, "has not been handled by discovery yet", "");
        }
        return ofMirror == null
                ? skipped(
                        name,
                        SourceSurvey.NOT_STARTED,
                        "matches the mirror but was never started",
                        "run `mirrorctl start " + facts.mirror() + " --topics " + name + "`, or exclude it")
                : skipped(name, ofMirror.reason(), "is not started: " + ofMirror.text(), "");
    }

    private static Skipped skipped(String name, String reason, String predicate, String advice) {
        Clauses clauses = new Clauses(predicate, advice);
        return Skipped.topic(name, reason, "topic '" + name + "' " + clauses.joined(), clauses);
    }

    private static Skipped skipped(String name, Refusal why) {
        return why.skipped("topic", name);
    }
}
