// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent;

import io.kmirrord.daemon.coordinator.consistent.LocalLogs.Obstacle;
import io.kmirrord.daemon.coordinator.consistent.journal.Contents;
import io.kmirrord.daemon.coordinator.consistent.journal.Scope;
import io.kmirrord.daemon.coordinator.consistent.plan.Links.TopicSet;
import io.kmirrord.daemon.coordinator.consistent.plan.Outline;
import io.kmirrord.daemon.coordinator.consistent.plan.PointSearch;
import io.kmirrord.daemon.coordinator.consistent.plan.Round;
import io.kmirrord.daemon.coordinator.consistent.plan.Span;
import io.kmirrord.daemon.coordinator.consistent.plan.Verdict;
import io.kmirrord.daemon.coordinator.sync.groups.GroupScope;
import io.kmirrord.daemon.coordinator.topics.StartScope;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.view.RecoveryCause;
import io.kmirrord.model.view.RecoveryProblem;
import io.kmirrord.statetopic.TopicOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One search for the recovery points of topics in all recordings of a journal. It changes nothing. Blocks, and fails with
 * {@link NoAnswerException} if the destination cannot be read.
 */
final class Search {
    /** After this, no further plan is tried: the journal can have any number of recordings and sets. */
    private static final Duration MOST_TIME = Duration.ofMinutes(2);

    private final Scope scope;
    private final LocalLogs logs;
    private final Contents contents;

    /** Newest first. */
    private final List<Outline> outlines;

    private final PointSearch.Rules rules;

    /** See {@link Survey#needed}. */
    private final Map<String, Span> needed = new HashMap<>();

    /** @param contents read after the ends of the logs, so that it knows as many of their transactions as possible */
    Search(Scope scope, LocalLogs logs, Contents contents, TopicOrder order, long nowMs) {
        this.scope = scope;
        this.logs = logs;
        this.contents = contents;
        outlines = contents.outlines();
        outlines.forEach(logs::takeStarts);
        long deadlineNanos = System.nanoTime() + MOST_TIME.toNanos();
        rules = new PointSearch.Rules(
                new GroupScope(scope.settings().groups())::means,
                order,
                scope.settings().consistentWindowMs(),
                contents.spans().mapToLong(Span::lastMs).max().orElse(0),
                nowMs,
                () -> System.nanoTime() - deadlineNanos > 0);
    }

    /**
     * Searches. All points of one failover come from one series of recordings: a transaction between two series could connect any sets.
     *
     * @param wanted the topics that the failover is meant for, including those that the destination does not have
     * @param refusal why no recording may be used
     */
    Survey run(Predicate<String> wanted, Optional<String> refusal) {
        List<TopicSet> sets = sets(wanted);
        List<Verdict> verdicts = refusal.isEmpty() && !outlines.isEmpty()
                ? best(sets).stream()
                        .map(verdict -> verdict instanceof Verdict.Blocked blocked ? explained(blocked) : verdict)
                        .toList()
                : List.of(new Verdict.Blocked(
                        sets,
                        new RecoveryProblem(
                                RecoveryCause.NOT_RECORDED,
                                refusal.map(
                                                reason -> reason
                                                        + ". This refusal ends when the source has been recorded for consistent.failover.window.ms without such a record")
                                        .orElse("the journal is empty")),
                        false));
        return new Survey(
                verdicts,
                needed,
                logs.ends,
                logs.limits,
                logs.preparing,
                outlines.stream().findFirst(),
                contents);
    }

    /** Returns the verdicts of the newest among the series that have points for the most sets. */
    private List<Verdict> best(List<TopicSet> sets) {
        List<Verdict> best = List.of();
        for (List<Outline> series : outlines.stream()
                .collect(Collectors.groupingBy(Outline::series, LinkedHashMap::new, Collectors.toList()))
                .values()) {
            List<Verdict> verdicts = inSeries(series, sets);
            best = best.isEmpty() || covered(verdicts) > covered(best) ? verdicts : best;
            if (covered(best) == sets.size()) {
                break;
            }
        }
        return best;
    }

    /** Gives each set its point in the newest recording that has one. */
    private List<Verdict> inSeries(List<Outline> series, List<TopicSet> sets) {
        List<Verdict> points = new ArrayList<>();
        Map<TopicSet, List<Verdict.Blocked>> blocked = new LinkedHashMap<>();
        List<TopicSet> open = sets;
        for (Outline outline : series) {
            for (Verdict verdict : open.isEmpty() ? List.<Verdict>of() : verdicts(outline, open)) {
                if (verdict instanceof Verdict.Blocked one) {
                    blocked.computeIfAbsent(one.sets().get(0), set -> new ArrayList<>())
                            .add(one);
                } else {
                    points.add(verdict);
                    verdict.sets().forEach(blocked::remove);
                }
            }
            open = List.copyOf(blocked.keySet());
        }
        return Stream.concat(points.stream(), blocked.values().stream().map(Verdict.Blocked::ofRecordings))
                .toList();
    }

    /** Adds the remaining options for a set, and keeps the point of its recorded topics until the whole set has one. */
    private Verdict explained(Verdict.Blocked blocked) {
        if (needed.keySet().containsAll(blocked.topics())) {
            return new Verdict.Blocked(
                    blocked.sets(),
                    new RecoveryProblem(
                            RecoveryCause.JOURNAL_GAP,
                            "the journal has a gap between their recovery point and that of the other topics. They can have a consistent failover of their own"
                                    + " if no transaction connects them to the others"),
                    false);
        }
        String reason = blocked.reason();
        for (Outline outline : outlines) {
            Map<String, Round.Topic> recorded = byName(outline.base().topics());
            Map<Boolean, List<String>> usable = blocked.topics().stream()
                    .collect(Collectors.partitioningBy(topic ->
                            obstacle(topic, recorded.get(topic), outline).isEmpty()));
            List<String> part = Objects.requireNonNull(usable.get(true));
            if (!part.isEmpty()
                    && part.size() < blocked.topics().size()
                    && covered(verdicts(outline, List.of(new TopicSet(part, List.of(), true)))) > 0) {
                reason +=
                        ". The others have a recovery point if only these are excluded, whose transactions and order are then not covered: "
                                + NameList.of(Objects.requireNonNull(usable.get(false)))
                                        .stored();
                break;
            }
        }
        return new Verdict.Blocked(
                blocked.sets(),
                blocked.problem().withText(reason),
                blocked.undecided() || !Collections.disjoint(logs.slow, blocked.topics()));
    }

    private static long covered(List<Verdict> verdicts) {
        return verdicts.stream()
                .filter(Verdict.Point.class::isInstance)
                .mapToLong(verdict -> verdict.sets().size())
                .sum();
    }

    /** A topic that the mirror selects but has not started counts as empty, or its transactions would be torn. */
    private List<TopicSet> sets(Predicate<String> wanted) {
        Set<String> own = new HashSet<>(logs.local.keySet());
        own.addAll(logs.obstacles.keySet());
        Set<String> names = new HashSet<>(own);
        StartScope selected = StartScope.of(scope.definition());
        outlines.stream()
                .findFirst()
                .ifPresent(outline -> outline.base().topics().stream()
                        .map(Round.Topic::name)
                        .filter(name -> !scope.topics().containsKey(name) && selected.means(name) && wanted.test(name))
                        .filter(name -> outline.last().absence(name) != Round.Absence.DELETED)
                        .forEach(names::add));
        return contents.links().sets(names, scope.settings().topicNames(), rules.order()).stream()
                .filter(set -> set.topics().stream().anyMatch(own::contains))
                .toList();
    }

    private static Map<String, Round.Topic> byName(List<Round.Topic> topics) {
        return topics.stream().collect(Collectors.toMap(Round.Topic::name, topic -> topic, (one, more) -> one));
    }

    /** Searches in one recording. Each blocked verdict has one set. */
    private List<Verdict> verdicts(Outline outline, List<TopicSet> sets) {
        List<Round.Topic> topics = withNewer(
                outline, outline.last().id().equals(outlines.get(0).last().id()));
        Map<String, Round.Topic> recorded = byName(topics);
        List<Verdict> verdicts = new ArrayList<>();
        List<TopicSet> covered = new ArrayList<>();
        for (TopicSet set : sets) {
            set.topics().stream()
                    .map(topic -> obstacle(topic, recorded.get(topic), outline))
                    .flatMap(Optional::stream)
                    .findFirst()
                    .ifPresentOrElse(
                            one -> verdicts.add(new Verdict.Blocked(List.of(set), one.problem(), one.undecided())),
                            () -> covered.add(set));
        }
        verdicts.addAll(new PointSearch(outline, topics, contents.links(), logs, rules).find(covered));
        for (Verdict verdict : verdicts) {
            if (verdict instanceof Verdict.Point point) {
                point.topics().forEach(topic -> needed.putIfAbsent(topic, point.needed()));
            }
        }
        return verdicts;
    }

    /** Adds the partitions that were created after a recording's last base. No transaction of the recording has used them. */
    private List<Round.Topic> withNewer(Outline outline, boolean newest) {
        Round.Checkpoint checkpoint = outline.base().checkpoint();
        boolean selectsAll =
                newest && checkpoint != null && checkpoint.selection().equals(scope.selection());
        List<Round.Topic> topics = new ArrayList<>(outline.base().topics());
        Map<String, Round.Topic> totals = new HashMap<>();
        topics.forEach(topic -> totals.merge(
                topic.name(), topic, (one, more) -> withPartitions(one, one.partitions() + more.partitions())));
        for (Round.Topic topic : logs.local.values()) {
            Round.Topic total = totals.get(topic.name());
            if (total == null && selectsAll && outline.last().absence(topic.name()) == null) {
                topics.add(topic);
            } else if (total != null && total.partitions() < topic.partitions()) {
                topics.add(withPartitions(total, topic.partitions() - total.partitions()));
            }
        }
        return topics;
    }

    private static Round.Topic withPartitions(Round.Topic topic, int partitions) {
        return new Round.Topic(topic.name(), topic.id(), topic.generation(), partitions);
    }

    private Optional<Obstacle> obstacle(String name, Round.@Nullable Topic recorded, Outline outline) {
        Round.Topic own = logs.local.get(name);
        boolean same = recorded != null
                && (own == null
                        || recorded.id().equals(Round.Topic.NOT_STARTED)
                        || withPartitions(own, recorded.partitions()).equals(recorded));
        return Optional.ofNullable(logs.obstacles.get(name))
                .or(() -> same && !hasReturned(name, outline)
                        ? Optional.empty()
                        : Optional.of(new Obstacle(
                                new RecoveryProblem(
                                        RecoveryCause.NOT_RECORDED,
                                        name,
                                        "the journal has not recorded topic '" + name + "' since it was started"),
                                false)));
    }

    /** Returns whether a recording treated a topic as deleted, and so left it out of its plans, although the newest one has it. */
    private boolean hasReturned(String name, Outline outline) {
        Span newest = outlines.get(0).last();
        return outline.last().absence(name) == Round.Absence.DELETED
                && (newest.absence(name) == null || newest.absence(name) == Round.Absence.OPEN_TRANSACTION)
                && newest.topics().stream().anyMatch(topic -> topic.name().equals(name));
    }
}
