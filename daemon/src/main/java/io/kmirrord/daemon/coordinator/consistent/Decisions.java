// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent;

import io.kmirrord.bridge.wire.JournalTopics;
import io.kmirrord.daemon.coordinator.consistent.journal.CleanerLimits;
import io.kmirrord.daemon.coordinator.consistent.journal.Decision;
import io.kmirrord.daemon.coordinator.consistent.journal.Journal;
import io.kmirrord.daemon.coordinator.consistent.journal.Scope;
import io.kmirrord.daemon.coordinator.consistent.plan.Links;
import io.kmirrord.daemon.coordinator.consistent.plan.NoRecoveryPoint;
import io.kmirrord.daemon.coordinator.consistent.plan.Outline;
import io.kmirrord.daemon.coordinator.consistent.plan.Verdict;
import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.sync.groups.GroupType;
import io.kmirrord.daemon.coordinator.sync.groups.LocalGroups;
import io.kmirrord.daemon.source.DestinationClient;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.codec.RecordSize;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.settings.OrderSetting;
import io.kmirrord.model.settings.Printable;
import io.kmirrord.model.view.RecoveryCause;
import io.kmirrord.model.view.RecoveryProblem;
import io.kmirrord.model.view.RecoverySets;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statetopic.BadPatternException;
import io.kmirrord.statetopic.TopicOrder;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes, stores and finds the decisions of a mirror. Blocks, and fails with {@link NoAnswerException} if the destination fails. */
record Decisions(MirrorCalls calls, Clients clients, Journal journal, CleanerLimits limits) {
    private static final int MOST_GROUPS_NAMED = 20;

    /** The maximum clock skew between two coordinators. */
    private static final long CLOCKS_MS = 300_000;

    /** If a decision were valid for longer, the log start offsets of a mirror whose source is alive could pass the plan. */
    private static final Duration VALID = Duration.ofSeconds(15);

    /** @param decision empty if a set is blocked */
    record Preview(List<RecoverySets.TopicSet> all, Optional<Decision> decision) {
        RecoverySets sets() {
            return RecoverySets.of(all);
        }
    }

    /**
     * Searches for the recovery points of topics that are not stopped, and changes nothing.
     *
     * @param wanted see {@link Search#run}
     */
    Survey survey(Scope scope, List<DesiredTopic> topics, Predicate<String> wanted) throws NoRecoveryPoint {
        return survey(scope, topics, wanted, new TailCache(0));
    }

    /** As above, without reading the batches that earlier searches have left in a cache. */
    Survey survey(Scope scope, List<DesiredTopic> topics, Predicate<String> wanted, TailCache cache)
            throws NoRecoveryPoint {
        if (scope.settings().consistentWindowMs() == 0) {
            throw new NoRecoveryPoint(RecoveryCause.NOT_ENABLED, "the mirror has no journal");
        }
        try (DestinationClient destination = open()) {
            LocalLogs logs = new LocalLogs(scope, topics, journal, limits, destination.client(), cache);
            return new Search(scope, logs, journal.read(destination.client()), order(scope), calls.nowMs())
                    .run(wanted, journal.refusal());
        }
    }

    private static TopicOrder order(Scope scope) throws NoRecoveryPoint {
        try {
            return new TopicOrder(scope.settings().order());
        } catch (BadPatternException e) {
            throw new NoRecoveryPoint(
                    RecoveryCause.BAD_SETTINGS,
                    OrderSetting.KEY + " has the invalid pattern '" + e.pattern() + "': " + e.why()
                            + "; correct it with mirrorctl config");
        }
    }

    /** Returns a line for the topics that an order places before those of a failover, but that are not part of it. */
    private static Optional<String> unordered(Scope scope, Decision decision) throws NoRecoveryPoint {
        Set<String> omitted = order(scope)
                .omittedBefore(decision.topics().keySet(), scope.topics().keySet());
        return omitted.isEmpty()
                ? Optional.empty()
                : Optional.of("the order after these topics, which are no part of this failover: "
                        + NameList.of(omitted).stored());
    }

    /**
     * Computes a decision without changing anything.
     *
     * @param explain adds to the reason of a set
     */
    Preview preview(Scope scope, Survey survey, UnaryOperator<String> explain) throws NoRecoveryPoint {
        if (survey.points().isEmpty()) {
            return new Preview(survey.sets((point, set) -> Optional.empty(), explain), Optional.empty());
        }
        Decision decision = survey.decision(scope, calls.nowMs() + VALID.toMillis());
        Failover failover = failover(decision);
        Optional<String> oversized = failover.oversized(scope.running().stream()
                .filter(topic -> decision.topics().containsKey(topic.topic()))
                .toList());
        if (oversized.isPresent()) {
            throw new NoRecoveryPoint(
                    RecoveryCause.TOO_LARGE,
                    "the plan for topic '" + oversized.get() + "' exceeds the " + RecordSize.MAX_BYTES
                            + " bytes of a state record; accepted: about 10,000 partitions in one topic");
        }
        GroupReset.Changes changes = failover.groups().changes(decision, scope);
        Map<String, Set<String>> topicsByGroup = decision.offsets().stream()
                .collect(Collectors.groupingBy(
                        Decision.Offset::group, Collectors.mapping(Decision.Offset::topic, Collectors.toSet())));
        List<RecoverySets.TopicSet> sets = survey.sets(
                (point, set) -> GroupReset.obstacle(activeIn(point, set, changes.active(), topicsByGroup))
                        .map(text -> new RecoveryProblem(RecoveryCause.ACTIVE_GROUP, text)),
                explain);
        List<String> unknown = changes.deletions().keySet().stream()
                .filter(group -> !decision.groups().contains(group))
                .sorted()
                .limit(MOST_GROUPS_NAMED)
                .map(group -> "group " + Printable.shortLine(group)
                        + ", which is newer than the recovery point and loses its offsets")
                .toList();
        return new Preview(
                sets,
                Optional.of(decision.changing(
                                changes.count(),
                                Stream.concat(unordered(scope, decision).stream(), unknown.stream())
                                        .toList()))
                        .filter(all -> sets.stream().noneMatch(set -> set.status() == RecoverySets.Status.BLOCKED)));
    }

    /** Returns the active groups that use a set. One without an offset in the plan counts for every set of the point. */
    private static Set<String> activeIn(
            Verdict.Point point, Links.TopicSet set, Set<String> active, Map<String, Set<String>> topicsByGroup) {
        return active.stream()
                .filter(group -> set.groups().contains(group)
                        || Optional.ofNullable(topicsByGroup.get(group))
                                .map(topics -> !Collections.disjoint(topics, set.topics()))
                                .orElseGet(() -> point.plan().groups().contains(group)))
                .collect(Collectors.toSet());
    }

    /**
     * Returns the decision of a survey's points, in which no group runs ahead of its output or leaves its own offsets.
     *
     * @param opens whether a topic outside the decision is stopped, or is about to be
     */
    Decision forGroups(Decision decision, Survey survey, Predicate<String> opens) {
        Decision lowered;
        try (DestinationClient destination = open()) {
            lowered = OffsetCeilings.read(survey, journal, destination.client()).apply(decision, opens);
        }
        Map<String, Set<String>> local = new HashMap<>(
                calls.state().readOwn(view -> LocalGroups.recorded(view, calls.mirror(), GroupType.CONSUMER)));
        local.keySet().removeAll(survey.contents().links().groups());
        DestinationGroups groups = new DestinationGroups(calls.parts().groups());
        return groups.keeping(
                groups.notAdvancing(lowered, survey.contents().links().plainGroups()), local);
    }

    /**
     * Returns the newest recording, unless the journal has a {@code Refusal}, because a continuation would encounter the unreadable record
     * again.
     */
    Optional<Outline> lastRecording() {
        try (DestinationClient destination = open()) {
            return journal.read(destination.client()).outlines().stream()
                    .findFirst()
                    .filter(any -> journal.refusal().isEmpty());
        }
    }

    Failover failover(Decision decision) {
        return new Failover(calls.state(), GroupReset.of(calls, clients.cluster()), decision);
    }

    /**
     * Stores a decision, and returns the one to carry out. If a former coordinator is starting a failover of the same topics, both
     * take the decision that is first in the journal.
     */
    Decision store(Decision own) throws NoRecoveryPoint {
        journal.write(own);
        Decision first = stored().stream()
                .filter(other -> other.expiresMs() > calls.nowMs() && competes(own, other))
                .findFirst()
                .orElseThrow(() -> new NoAnswerException("the plan expired before it was stored"));
        if (!first.topics().keySet().equals(own.topics().keySet())) {
            throw new NoRecoveryPoint(
                    RecoveryCause.IN_PROGRESS, "another consistent failover of some of these topics is starting");
        }
        return first;
    }

    /**
     * Returns whether a stored decision can be that of a concurrent coordinator. Any principal with WRITE on the journal could
     * otherwise leave one that never expires, and that takes the place of every plan.
     */
    static boolean competes(Decision own, Decision other) {
        return other.expiresMs() <= own.expiresMs() + CLOCKS_MS && overlap(own, other);
    }

    private static boolean overlap(Decision one, Decision other) {
        return one.topics().entrySet().stream().anyMatch(topic -> {
            Decision.Topic same = other.topics().get(topic.getKey());
            return same != null && same.generation() == topic.getValue().generation();
        });
    }

    /** Returns the decision by which a topic was stopped. Several can have the same rewind, and the newest was carried out. */
    Optional<Decision> of(DesiredTopic topic) {
        return stored().stream()
                .filter(decision -> Failover.follows(topic, decision))
                .reduce((older, newer) -> newer);
    }

    private List<Decision> stored() {
        try (DestinationClient destination = open()) {
            return journal.read(destination.client()).decisions();
        }
    }

    private DestinationClient open() {
        return DestinationClient.open(
                clients.destination().clientProperties(), JournalTopics.CLIENT_ID_PREFIX, clients.network());
    }
}
