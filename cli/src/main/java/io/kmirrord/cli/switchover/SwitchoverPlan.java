// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.switchover;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.plan.Patterns;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.failback.Direction;
import io.kmirrord.cli.failback.MirrorTopic;
import io.kmirrord.cli.failback.ReverseMirror;
import io.kmirrord.cli.failback.Side;
import io.kmirrord.cli.mirror.DesiredStatePlan;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The remaining steps of a switchover. They follow from the state of both clusters alone, so an interrupted command can be
 * run again. Immutable.
 *
 * @param open topics that the source has not committed yet, with their ids
 * @param committed topics whose hold is committed, with their ids
 * @param mirrored topics that the destination still mirrors
 */
public record SwitchoverPlan(
        String mirror,
        Direction direction,
        ReverseMirror reverse,
        SortedMap<String, UUID> open,
        SortedMap<String, UUID> committed,
        List<String> mirrored) {

    /**
     * Computes the plan.
     *
     * @param patterns empty: all topics of the mirror
     * @param profile the destination for the source's daemons
     * @throws CliException NO_SWITCHOVER, UNKNOWN_MIRROR, NO_TOPIC_MATCHES, and those of {@link ReverseMirror#of}
     */
    public static SwitchoverPlan of(
            Side destination, Side source, SourceHolds holds, String mirror, TopicPatterns patterns, String profile) {
        MirrorSnapshot forward = destination
                .mirror(mirror)
                .orElseThrow(() -> MirrorSnapshot.unknown(
                        mirror,
                        destination.mirrors().stream()
                                .map(MirrorSnapshot::mirror)
                                .toList()));
        if (forward.topicNames().hasPrefix()) {
            throw CliError.NO_SWITCHOVER.withRemedy(
                    "stop the applications, run `mirrorctl promote " + mirror + Commands.TOPICS
                            + "`, start them with the destination's topic" + " names, then run `mirrorctl failback "
                            + mirror + Commands.TOPICS + "`",
                    mirror,
                    "it has " + forward.topicNames().text()
                            + ", and running clients cannot move to topics with other names");
        }
        source.requireSourceOf(forward, CliError.NO_SWITCHOVER);
        List<String> selected = selected(forward, patterns, destination, source);
        Direction direction = Direction.afterSwitchover(destination, source, selected);
        CliError error = isUnfinished(forward, selected, direction, holds)
                ? CliError.SWITCHOVER_INCOMPLETE
                : CliError.NO_SWITCHOVER;
        direction.requireNoDrill(mirror, error);
        requireComplete(mirror, direction, error);
        SortedMap<String, UUID> open = new TreeMap<>();
        SortedMap<String, UUID> committed = new TreeMap<>();
        for (MirrorTopic topic : direction.pending()) {
            UUID topicId = Objects.requireNonNull(destination.existing().get(topic.name()))
                    .topicId();
            Optional<String> committedTo = holds.committedTo(topicId);
            requireSwitchable(topic, committedTo, direction);
            (committedTo.isPresent() ? committed : open).put(topic.name(), topicId);
        }
        for (MirrorTopic topic : direction.following()) {
            UUID topicId = topic.desired().topicId();
            if (topicId != null && holds.committedTo(topicId).isPresent()) {
                committed.put(topic.name(), topicId);
            }
        }
        if (open.isEmpty() && committed.isEmpty() && !direction.following().isEmpty()) {
            throw CliError.NO_SWITCHOVER.withRemedy(
                    "to make " + source.name() + " the source, run `mirrorctl --cluster " + source.name()
                            + " switchover "
                            + direction.following().get(0).mirror().mirror() + Commands.TOPICS + "`",
                    mirror,
                    "it was failed over, and " + source.name() + " already mirrors " + destination.name());
        }
        requireCount(mirror, open.size() + committed.size());
        List<String> mirrored = Direction.names(
                direction.pending().stream().filter(MirrorTopic::isFollowing).toList());
        return new SwitchoverPlan(
                mirror, direction, ReverseMirror.of(direction, profile, error), open, committed, mirrored);
    }

    /** After an earlier run's commit, an error must not say that nothing was changed: the source is read-only. */
    private static boolean isUnfinished(
            MirrorSnapshot forward, List<String> selected, Direction direction, SourceHolds holds) {
        Set<String> reversed = Set.copyOf(Direction.names(direction.following()));
        return selected.stream()
                .filter(topic -> !reversed.contains(topic))
                .flatMap(topic -> Stream.ofNullable(
                        Objects.requireNonNull(forward.topics().get(topic)).topicId()))
                .flatMap(topicId -> holds.committedTo(topicId).stream())
                .anyMatch(direction.active().clusterId()::equals);
    }

    private static void requireComplete(String mirror, Direction direction, CliError error) {
        direction.leftOut().stream().findFirst().ifPresent(topic -> {
            throw error.withRemedy(topic.remedy(), mirror, "topic " + topic.topic() + ": " + topic.reason());
        });
    }

    /** A stopped topic that was excluded or deleted is no longer part of the mirror. */
    private static List<String> selected(
            MirrorSnapshot forward, TopicPatterns patterns, Side destination, Side source) {
        TopicPatterns excluded = Patterns.parse(forward.definition().excludes());
        return DesiredStatePlan.matching(forward, patterns).stream()
                .filter(topic -> topic.state() != Desired.STOPPED
                        || (!excluded.matches(topic.topic())
                                && source.existing().containsKey(topic.topic())
                                && destination.existing().containsKey(topic.topic())))
                .map(StateView.DesiredTopic::topic)
                .toList();
    }

    private static void requireSwitchable(MirrorTopic topic, Optional<String> committedTo, Direction direction) {
        String mirror = topic.mirror().mirror();
        String source = direction.returned().name();
        String others = "select the other topics with --topics";
        if (committedTo.isPresent()
                && !committedTo.get().equals(direction.active().clusterId())) {
            throw CliError.NO_SWITCHOVER.withRemedy(
                    others,
                    mirror,
                    "topic " + topic.name() + " has been switched over to cluster " + committedTo.get());
        }
        if (committedTo.isEmpty() && !topic.isFollowing()) {
            throw CliError.NO_SWITCHOVER.withRemedy(
                    "run `mirrorctl plan failback " + mirror + Commands.TOPICS + "`, or " + others,
                    mirror,
                    "topic " + topic.name() + " was stopped without a switchover, so it is writable on both clusters");
        }
        for (MirrorSnapshot upstream : direction.returned().mirrors()) {
            StateView.DesiredTopic desired = upstream.topics().get(topic.name());
            if (desired != null && desired.state() != Desired.STOPPED) {
                throw CliError.NO_SWITCHOVER.withRemedy(
                        others,
                        mirror,
                        source + " itself mirrors topic " + topic.name() + ", with mirror " + upstream.mirror());
            }
        }
    }

    private static void requireCount(String mirror, int topics) {
        if (topics == 0) {
            throw CliError.NO_SWITCHOVER.withRemedy(
                    "run `mirrorctl describe " + mirror + " --all` to see its topics",
                    mirror,
                    "it replicates none of the selected topics");
        }
        if (topics > Hold.MAX_TOPICS) {
            throw CliError.NO_SWITCHOVER.withRemedy(
                    "switch over in several steps with --topics",
                    mirror,
                    topics + " topics are selected; accepted: up to " + Hold.MAX_TOPICS);
        }
    }

    /** Returns the reverse mirror of the same topics for a later state of the clusters. */
    public ReverseMirror reverse(Side destination, Side source, String profile) {
        List<String> topics = new ArrayList<>(direction.topics());
        topics.addAll(Direction.names(direction.following()));
        Direction now = Direction.afterSwitchover(destination, source, topics);
        requireComplete(mirror, now, CliError.SWITCHOVER_INCOMPLETE);
        return ReverseMirror.of(now, profile, CliError.SWITCHOVER_INCOMPLETE);
    }

    /** Returns the ids of all topics that have a hold, or will have one. */
    public List<UUID> topicIds() {
        return Stream.concat(open.values().stream(), committed.values().stream())
                .toList();
    }

    /**
     * Returns the steps, each as a verb phrase.
     *
     * @param clients the listeners and principals to move
     */
    public List<String> steps(List<String> clients) {
        String source = direction.returned().name();
        String destination = direction.active().name();
        List<String> steps = new ArrayList<>();
        if (!open.isEmpty()) {
            steps.add("let open transactions finish, then make these topics read-only on " + source + ": "
                    + Texts.some(open.keySet()));
        }
        if (!mirrored.isEmpty()) {
            steps.add("replicate the remaining records and group offsets, then make the topics writable on "
                    + destination);
        }
        if (!clients.isEmpty()) {
            steps.add("have these clients of " + source + " bootstrap again: " + Texts.some(clients));
        }
        reverse.create().ifPresent(create -> steps.add("create mirror " + create.mirror() + " on " + source));
        if (!direction.topics().isEmpty()) {
            steps.add("replicate " + Texts.some(reverse.includes().texts()) + " from " + destination + " to " + source);
        }
        return steps;
    }

    /** Returns the details of the report that name the clusters. */
    public Map<String, String> roles() {
        return Map.of(
                "old source", direction.returned().name(),
                "new source", direction.active().name(),
                "reverse mirror", reverse.name());
    }
}
