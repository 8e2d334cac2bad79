// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import io.kmirrord.daemon.coordinator.consistent.plan.Links.TopicSet;
import io.kmirrord.daemon.coordinator.consistent.plan.Slices.Slice;
import io.kmirrord.model.settings.StreamsTopics;
import io.kmirrord.model.view.RecoveryCause;
import io.kmirrord.model.view.RecoveryProblem;
import io.kmirrord.statetopic.TopicOrder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds the newest recovery point of each set of topics in one recording. Sets that lag by less than the window share one point
 * if they can, which also orders inputs that no transaction names. A set without a recent point gets an older one. For one search.
 */
public final class PointSearch {
    /** How many rounds before the recovery point the tails start, in successive attempts. */
    private static final List<Integer> DEPTHS = List.of(8, 32, Integer.MAX_VALUE);

    /** After this many attempts that end just before a hole, the search takes growing steps. */
    private static final int SMALL_STEPS = 3;

    private final List<Span> spans;
    private final List<Round.Topic> topics;
    private final List<TopicPartition> partitions;
    private final Map<String, List<Integer>> numbers = new HashMap<>();
    private final Logs logs;
    private final Rules rules;
    private final Slices slices;
    private final Set<String> inputs;
    private final Set<String> outputs;
    private final Set<String> transactional;

    /** By partition, the first hole that the last attempt encountered. */
    private final Map<Integer, Long> holes = new HashMap<>();

    /**
     * The conditions of a search.
     *
     * @param groups whose offsets the failover sets
     * @param newestMs wall clock time of the last round of any recording
     * @param nowMs wall clock time of the search
     * @param late whether the time for the search is over
     */
    public record Rules(
            Predicate<String> groups,
            TopicOrder order,
            long windowMs,
            long newestMs,
            long nowMs,
            BooleanSupplier late) {}

    /** @param topics those of the newest base, followed by the partitions that were created since */
    public PointSearch(Outline outline, List<Round.Topic> topics, Links links, Logs logs, Rules rules) {
        this.spans = outline.spans();
        this.topics = topics;
        this.logs = logs;
        this.rules = rules;
        partitions = History.partitions(topics);
        for (int number = 0; number < partitions.size(); number++) {
            numbers.computeIfAbsent(partitions.get(number).topic(), name -> new ArrayList<>())
                    .add(number);
        }
        slices = new Slices(spans, logs, rules.windowMs());
        inputs = links.inputs();
        outputs = links.outputs();
        transactional = links.groups();
    }

    /** Returns a verdict for every set. The recording must have all their topics. */
    public List<Verdict> find(List<TopicSet> sets) {
        Map<Integer, List<TopicSet>> bySpan = new TreeMap<>(Comparator.reverseOrder());
        for (TopicSet set : sets) {
            int span = replicated(set.topics(), Map.of(), newest());
            boolean recent =
                    span >= 0 && spans.get(newest()).atMs() - spans.get(span).atMs() <= rules.windowMs();
            bySpan.computeIfAbsent(recent ? newest() : span, key -> new ArrayList<>())
                    .add(set);
        }
        List<Verdict> verdicts = new ArrayList<>();
        bySpan.forEach((span, together) -> {
            if (span < 0) {
                together.forEach(set -> verdicts.add(alone(set)));
            } else {
                find(together, span == newest(), verdicts);
            }
        });
        return verdicts;
    }

    private int newest() {
        return spans.size() - 1;
    }

    private void find(List<TopicSet> sets, boolean recent, List<Verdict> verdicts) {
        if (sets.size() == 1) {
            verdicts.add(alone(sets.get(0)));
            return;
        }
        Optional<Verdict.Point> shared =
                together(sets).filter(point -> !recent || point.caveat().isEmpty());
        if (shared.isPresent()) {
            verdicts.add(shared.get());
        } else {
            find(sets.subList(0, sets.size() / 2), recent, verdicts);
            find(sets.subList(sets.size() / 2, sets.size()), recent, verdicts);
        }
    }

    private Optional<Verdict.Point> together(List<TopicSet> sets) {
        int span = replicated(names(sets), Map.of(), newest());
        if (span < 0 || rules.late().getAsBoolean()) {
            return Optional.empty();
        }
        try {
            return Optional.of(plan(sets, span, Map.of(), Optional.empty()));
        } catch (NoRecoveryPoint e) {
            // The search continues with fewer sets, and reports the reason for the set that has it.
            return Optional.empty();
        }
    }

    /** Goes back until a plan succeeds. The reason of the first attempt is the one that keeps the set from a newer point. */
    private Verdict alone(TopicSet set) {
        Map<Integer, Long> usable = new HashMap<>();
        Optional<RecoveryProblem> reason = Optional.empty();
        int span = replicated(set.topics(), usable, newest());
        // A set that lags is old for that reason, regardless of other problems in its first attempts.
        Optional<RecoveryProblem> lags =
                span >= 0 && isOld(spans.get(span).atMs()) ? Optional.of(lag(set.topics(), span)) : Optional.empty();
        for (int attempt = 0; span >= 0; attempt++) {
            if (rules.late().getAsBoolean()) {
                return new Verdict.Blocked(
                        List.of(set),
                        reason.orElse(new RecoveryProblem(RecoveryCause.TIMED_OUT, RecoveryCause.TIMED_OUT.text())),
                        true);
            }
            try {
                return plan(List.of(set), span, usable, lags.isPresent() ? lags : reason);
            } catch (NoRecoveryPoint e) {
                reason = Optional.of(reason.orElse(
                        e.longerTailsMayHelp() && !isAboveLimits(set, spans.get(span))
                                ? outrun(lag(set.topics(), span))
                                : new RecoveryProblem(e.kind(), e.reason())));
            }
            if (holes.isEmpty() || attempt >= SMALL_STEPS) {
                int earlier = earlier(set, span, attempt);
                if (earlier >= 0) {
                    endAt(earlier + 1, set, usable);
                    span = earlier;
                } else if (holes.isEmpty()) {
                    break;
                }
            }
            holes.forEach((partition, hole) -> usable.merge(partition, hole, Math::min));
            span = replicated(set.topics(), usable, span);
        }
        return new Verdict.Blocked(List.of(set), reason.orElseGet(() -> lag(set.topics(), 0)), false);
    }

    private static RecoveryProblem outrun(RecoveryProblem lag) {
        return lag.withText(lag.text() + "; a connected topic is no longer kept for a point that old");
    }

    /** Returns the span to try next, without passing the one in which the cleaner limits show the last point that was found. */
    private int earlier(TopicSet set, int span, int attempt) {
        int oldest = 0;
        while (oldest < span && !isAboveLimits(set, spans.get(oldest))) {
            oldest++;
        }
        int kept = oldest;
        while (kept < span && spans.get(kept).atMs() - spans.get(oldest).atMs() <= rules.windowMs()) {
            kept++;
        }
        if (span == oldest) {
            return -1;
        }
        return span > kept ? Math.max(kept, span - (1 << Math.min(20, Math.max(0, attempt - 1)))) : span - 1;
    }

    private boolean isAboveLimits(TopicSet set, Span span) {
        return numbers(set.topics()).stream()
                .allMatch(number -> span.floor(number) >= logs.limit(partitions.get(number)));
    }

    /** Treats the logs as if they ended where the source's did at the base of a span. */
    private void endAt(int span, TopicSet set, Map<Integer, Long> usable) {
        for (int number : numbers(set.topics())) {
            long end = spans.get(span).end(number);
            if (end != Round.UNKNOWN) {
                usable.merge(number, end, Math::min);
            }
        }
    }

    private static List<String> names(List<TopicSet> sets) {
        return sets.stream().flatMap(set -> set.topics().stream()).toList();
    }

    private List<Integer> numbers(Collection<String> names) {
        return names.stream()
                .flatMap(name -> Objects.requireNonNull(numbers.get(name)).stream())
                .toList();
    }

    private long end(int partition, Map<Integer, Long> usable) {
        return Math.min(logs.end(partitions.get(partition)), usable.getOrDefault(partition, Long.MAX_VALUE));
    }

    /** Returns the newest span up to {@code most} whose base is replicated; -1 if there is none. */
    private int replicated(List<String> names, Map<Integer, Long> usable, int most) {
        List<Integer> own = numbers(names);
        int span = most;
        while (span >= 0 && missing(own, usable, spans.get(span)).isPresent()) {
            span--;
        }
        return span;
    }

    private Optional<Integer> missing(List<Integer> own, Map<Integer, Long> usable, Span span) {
        return own.stream()
                .filter(number -> !isDeleted(partitions.get(number).topic(), span))
                .filter(number -> span.end(number) == Round.UNKNOWN || span.end(number) > end(number, usable))
                .findFirst();
    }

    private static boolean isDeleted(String topic, Span span) {
        return span.absence(topic) == Round.Absence.DELETED;
    }

    /** Returns why the topics have no point in the span {@code from} or later. */
    private RecoveryProblem lag(List<String> names, int from) {
        List<Integer> own = numbers(names);
        Span last = spans.get(newest());
        for (int number : own) {
            TopicPartition partition = partitions.get(number);
            if (last.end(number) == Round.UNKNOWN && !isDeleted(partition.topic(), last)) {
                return absence(partition, last);
            }
        }
        for (Span span : spans.subList(from, spans.size())) {
            for (int number : own) {
                TopicPartition partition = partitions.get(number);
                if (span.end(number) > logs.end(partition)) {
                    return isStarted(partition.topic())
                            ? new RecoveryProblem(
                                    RecoveryCause.LAG,
                                    partition.topic(),
                                    "partition " + partition + " ends at offset " + logs.end(partition)
                                            + " on the destination, and the source had reached offset "
                                            + span.end(number)
                                            + " at "
                                            + Instant.ofEpochMilli(span.atMs()))
                            : new RecoveryProblem(
                                    RecoveryCause.NOT_REPLICATED,
                                    partition.topic(),
                                    "topic '" + partition.topic() + "' matches the mirror but is not replicated");
                }
            }
        }
        return new RecoveryProblem(
                RecoveryCause.NOT_RECORDED, "the recording ends at " + Instant.ofEpochMilli(last.lastMs()));
    }

    private boolean isStarted(String name) {
        return topics.stream()
                .anyMatch(topic -> topic.name().equals(name) && !topic.id().equals(Round.Topic.NOT_STARTED));
    }

    private static RecoveryProblem absence(TopicPartition partition, Span span) {
        Round.Absence absence = span.absence(partition.topic());
        if (absence == Round.Absence.RECREATED) {
            return new RecoveryProblem(
                    RecoveryCause.NOT_REPLICATED,
                    partition.topic(),
                    "topic '" + partition.topic()
                            + "' was recreated on the source, and the new topic is not replicated");
        }
        return absence == Round.Absence.OPEN_TRANSACTION
                ? new RecoveryProblem(
                        RecoveryCause.OPEN_TRANSACTION,
                        partition.topic(),
                        "a transaction that uses partition " + partition + " has been open since the recording started;"
                                + " kafka-transactions.sh describe-producers names its producer")
                : new RecoveryProblem(
                        RecoveryCause.NOT_RECORDED,
                        partition.topic(),
                        "the source does not report the end offset of partition " + partition);
    }

    /**
     * Plans in the slice around a span.
     *
     * @param usable lower ends than those of the logs, by partition
     * @param failed why no later point exists, if an attempt has shown it
     */
    private Verdict.Point plan(
            List<TopicSet> sets, int span, Map<Integer, Long> usable, Optional<RecoveryProblem> failed)
            throws NoRecoveryPoint {
        holes.clear();
        List<String> names = names(sets);
        Set<String> deleted =
                names.stream().filter(name -> isDeleted(name, spans.get(span))).collect(Collectors.toSet());
        int most = span;
        while (most < newest() && areDeleted(deleted, spans.get(most + 1))) {
            most++;
        }
        Slice slice = slices.around(span, most);
        List<String> present =
                names.stream().filter(name -> !deleted.contains(name)).toList();
        List<Integer> own = numbers(present);
        History history = History.of(slice.rounds(), topics, own).orElseThrow();
        if (!usable.isEmpty()) {
            history = history.until(history.replicated(ends(own, usable)));
        }
        RecoveryPlan plan =
                plan(history, slice, own, ordering(present, most == newest() && slice.last() < newest() - 1));
        boolean old = isOld(plan.roundMs()) || plan.discardedMs() > rules.windowMs();
        Optional<String> caveat = old
                ? failed.or(() -> Optional.of(lag(names, span))).map(RecoveryProblem::text)
                : plan.expired().stream().findFirst();
        return new Verdict.Point(sets, partitions, plan, deleted, spans.get(slice.first()), caveat);
    }

    /** @param withLater whether the two newest bases follow the slice, and have the same topics */
    private Ordering ordering(List<String> names, boolean withLater) {
        List<Map<Integer, Integer>> orders = new ArrayList<>();
        for (List<List<String>> stages : rules.order().stages(names)) {
            Map<Integer, Integer> order = new HashMap<>();
            for (int stage = 0; stage < stages.size(); stage++) {
                for (int number : numbers(stages.get(stage))) {
                    order.put(number, stage);
                }
            }
            orders.add(order);
        }
        Map<Integer, Ordering.Later> later = new HashMap<>();
        if (withLater && !orders.isEmpty()) {
            for (int number : numbers(
                    names.stream().filter(name -> !outputs.contains(name)).toList())) {
                long before = spans.get(newest() - 1).end(number);
                long last = spans.get(newest()).end(number);
                if (before != Round.UNKNOWN && last != Round.UNKNOWN) {
                    later.put(number, new Ordering.Later(before, last));
                }
            }
        }
        return new Ordering(orders, later, rules.nowMs() - rules.newestMs());
    }

    private boolean isOld(long atMs) {
        return rules.newestMs() - atMs > rules.windowMs();
    }

    private static boolean areDeleted(Set<String> names, Span span) {
        return names.stream().allMatch(name -> isDeleted(name, span));
    }

    private Map<Integer, Long> ends(List<Integer> own, Map<Integer, Long> usable) {
        return own.stream().collect(Collectors.toMap(number -> number, number -> end(number, usable)));
    }

    private RecoveryPlan plan(History history, Slice slice, List<Integer> own, Ordering ordering)
            throws NoRecoveryPoint {
        int replicated = history.replicated(ends(own, Map.of()));
        for (int attempt = 0; ; attempt++) {
            int first = Math.max(0, replicated - DEPTHS.get(attempt));
            Map<Integer, Tail> tails = tails(history, first, slice, own, ordering);
            try {
                return new Planner(
                                history,
                                tails,
                                rules.groups(),
                                transactional::contains,
                                number -> logs.deletion(
                                        partitions.get(number),
                                        Objects.requireNonNull(tails.get(number))
                                                .logStart()),
                                ordering)
                        .plan();
            } catch (NoRecoveryPoint e) {
                if (!e.longerTailsMayHelp() || first == 0) {
                    tails.forEach((number, tail) -> {
                        if (tail.hole() >= 0) {
                            holes.put(number, tail.hole());
                        }
                    });
                    throw e;
                }
            }
        }
    }

    private Map<Integer, Tail> tails(History history, int first, Slice slice, List<Integer> own, Ordering ordering)
            throws NoRecoveryPoint {
        Map<TopicPartition, Tail.Range> ranges = new HashMap<>();
        for (int number : own) {
            TopicPartition partition = partitions.get(number);
            ranges.put(
                    partition,
                    new Tail.Range(
                            Math.max(history.round(first).floors().get(number), logs.limit(partition)),
                            history.end(history.last(), number),
                            slice.last() == newest() ? rules.windowMs() : -1,
                            slices.unwrittenUntil(slice, number, ordering.has(number)),
                            ordering.has(number)));
        }
        Map<TopicPartition, Tail> read = logs.tails(ranges);
        Map<Integer, Tail> tails = new HashMap<>();
        for (int number : own) {
            TopicPartition partition = partitions.get(number);
            Tail tail = Objects.requireNonNull(read.get(partition));
            // The record that replaced a compacted one may be truncated by the order, or not be replicated.
            boolean compacted = ordering.has(number) && tail.hole() >= 0;
            tails.put(number, !compacted && isNoEvidence(partition, tail) ? tail.completeFrom(0) : tail);
        }
        return tails;
    }

    /**
     * Returns whether the records that a log lacks cannot show anything about a transaction. If they were its input,
     * {@link GroupPositions} judges the log start offset.
     */
    private boolean isNoEvidence(TopicPartition partition, Tail tail) {
        String topic = partition.topic();
        if (!tail.gap()
                || StreamsTopics.isPurged(topic)
                || !tail.commits().isEmpty()
                || tail.end() < tail.highWatermark()) {
            return false;
        }
        return outputs.contains(topic)
                ? !inputs.contains(topic)
                        && tail.isEmpty()
                        && logs.deletion(partition, tail.logStart()).wereReplicated()
                : !inputs.contains(topic) || tail.hole() < 0;
    }
}
