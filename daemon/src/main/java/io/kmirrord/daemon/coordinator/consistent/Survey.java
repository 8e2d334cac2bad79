// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent;

import io.kmirrord.daemon.coordinator.consistent.journal.Contents;
import io.kmirrord.daemon.coordinator.consistent.journal.Decision;
import io.kmirrord.daemon.coordinator.consistent.journal.Scope;
import io.kmirrord.daemon.coordinator.consistent.plan.Links;
import io.kmirrord.daemon.coordinator.consistent.plan.Outline;
import io.kmirrord.daemon.coordinator.consistent.plan.Round;
import io.kmirrord.daemon.coordinator.consistent.plan.Span;
import io.kmirrord.daemon.coordinator.consistent.plan.Verdict;
import io.kmirrord.model.view.RecoveryPoint;
import io.kmirrord.model.view.RecoveryProblem;
import io.kmirrord.model.view.RecoverySets;
import io.kmirrord.statemachine.Rewind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * The result of a {@link Search}. Confined to the thread that reads the journal.
 *
 * @param verdicts in one series of recordings, for every set that has one of the topics
 * @param needed by topic, the oldest span that its newest point in any recording needs
 * @param ends the high watermarks of the partitions that hold the source's batches
 * @param limits their cleaner limits
 * @param preparing topics with an empty partition that has not started to replicate
 * @param newest the newest recording
 */
record Survey(
        List<Verdict> verdicts,
        Map<String, Span> needed,
        Map<TopicPartition, Long> ends,
        Map<TopicPartition, Long> limits,
        Set<String> preparing,
        Optional<Outline> newest,
        Contents contents) {
    List<Verdict.Point> points() {
        return verdicts.stream()
                .filter(Verdict.Point.class::isInstance)
                .map(Verdict.Point.class::cast)
                .toList();
    }

    List<Verdict.Blocked> blocked() {
        return verdicts.stream()
                .filter(Verdict.Blocked.class::isInstance)
                .map(Verdict.Blocked.class::cast)
                .toList();
    }

    /** Returns the failover of those topics that have a point. There must be one. */
    Decision decision(Scope scope, long expiresMs) {
        Map<String, Map<Integer, Rewind.Target>> targets = new HashMap<>();
        List<Decision.Offset> offsets = new ArrayList<>();
        Set<String> groups = new HashSet<>();
        for (Verdict.Point point : points()) {
            point.topics().forEach(topic -> targets.put(topic, new HashMap<>()));
            point.plan().targets().forEach((number, target) -> {
                TopicPartition partition = point.partitions().get(number);
                if (ends.containsKey(partition)) {
                    Objects.requireNonNull(targets.get(partition.topic())).put(partition.partition(), target);
                }
            });
            for (Round.Offset offset : point.plan().offsets()) {
                TopicPartition partition = point.partitions().get(offset.partition());
                if (ends.containsKey(partition)) {
                    offsets.add(new Decision.Offset(
                            offset.group(),
                            partition.topic(),
                            partition.partition(),
                            offset.offset(),
                            offset.metadata()));
                }
            }
            groups.addAll(point.plan().groups());
            point.sets().forEach(set -> groups.addAll(set.groups()));
        }
        Map<String, Decision.Topic> decided = new HashMap<>();
        targets.forEach((name, own) -> Optional.ofNullable(scope.topics().get(name))
                .ifPresent(topic -> decided.put(name, new Decision.Topic(topic.generation(), new Rewind(own, false)))));
        return new Decision(
                decided, offsets, groups, Set.copyOf(newest.orElseThrow().base().localGroups()), summary(), expiresMs);
    }

    /** Returns the sets of a decision, each with the groups that must have no members before it opens. */
    List<Decision.Part> parts(Decision decision) {
        Map<String, Set<String>> readers = decision.offsets().stream()
                .collect(Collectors.groupingBy(
                        Decision.Offset::topic, Collectors.mapping(Decision.Offset::group, Collectors.toSet())));
        List<Decision.Part> parts = new ArrayList<>();
        points().forEach(point -> point.sets().forEach(set -> {
            Set<String> groups = new HashSet<>(set.groups());
            set.topics().forEach(topic -> groups.addAll(readers.getOrDefault(topic, Set.of())));
            parts.add(new Decision.Part(set.topics(), groups));
        }));
        return parts;
    }

    /** Returns the ranges that the points truncate. */
    Map<TopicPartition, Offers.Range> truncations() {
        Map<TopicPartition, Offers.Range> all = new HashMap<>();
        points().forEach(point -> all.putAll(truncations(point)));
        return all;
    }

    private Map<TopicPartition, Offers.Range> truncations(Verdict.Point point) {
        Map<TopicPartition, Offers.Range> ranges = new HashMap<>();
        point.plan().targets().forEach((number, target) -> {
            TopicPartition partition = point.partitions().get(number);
            ranges.put(partition, new Offers.Range(target.end(), ends.getOrDefault(partition, 0L)));
        });
        return ranges;
    }

    private RecoveryPoint summary() {
        return RecoveryPoint.total(points().stream()
                .map(point -> point.plan()
                        .point()
                        .changing(
                                0,
                                point.deleted().stream()
                                        .sorted()
                                        .map(topic -> "topic " + topic
                                                + ", which was deleted on the source and opens as it is")
                                        .toList()))
                .toList());
    }

    /**
     * Describes the sets for the operator. Topics that no transaction uses are listed together if they have the same result.
     *
     * @param obstacle returns why a set cannot fail over although it has a point
     * @param explain adds to a reason
     */
    List<RecoverySets.TopicSet> sets(
            BiFunction<Verdict.Point, Links.TopicSet, Optional<RecoveryProblem>> obstacle,
            UnaryOperator<String> explain) {
        List<RecoverySets.TopicSet> sets = new ArrayList<>();
        for (Verdict.Blocked blocked : blocked()) {
            blocked.sets()
                    .forEach(set -> sets.add(RecoverySets.TopicSet.blocked(
                            set.topics(), set.groups(), blocked.problem().withText(explain.apply(blocked.reason())))));
        }
        for (Verdict.Point point : points()) {
            Map<String, Long> truncated = new HashMap<>();
            truncations(point)
                    .forEach((partition, range) ->
                            truncated.merge(partition.topic(), range.to() - range.from(), Long::sum));
            List<String> unlinked = new ArrayList<>();
            for (Links.TopicSet set : point.sets()) {
                Optional<RecoveryProblem> problem = obstacle.apply(point, set);
                if (problem.isPresent()) {
                    sets.add(RecoverySets.TopicSet.blocked(set.topics(), set.groups(), problem.get()));
                } else if (set.linked()) {
                    sets.add(described(point, set, truncated, explain));
                } else {
                    unlinked.addAll(set.topics());
                }
            }
            if (!unlinked.isEmpty()) {
                sets.add(described(point, new Links.TopicSet(unlinked, List.of(), false), truncated, explain));
            }
        }
        return sets;
    }

    private static RecoverySets.TopicSet described(
            Verdict.Point point, Links.TopicSet set, Map<String, Long> truncated, UnaryOperator<String> explain) {
        return new RecoverySets.TopicSet(
                point.caveat().isPresent() ? RecoverySets.Status.NEEDS_CONFIRMATION : RecoverySets.Status.READY,
                set.topics(),
                set.groups(),
                point.plan().point().atMs(),
                set.topics().stream()
                        .mapToLong(topic -> truncated.getOrDefault(topic, 0L))
                        .sum(),
                point.caveat().map(explain).orElse(""));
    }
}
