// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent;

import io.kmirrord.daemon.coordinator.consistent.journal.Scope;
import io.kmirrord.daemon.coordinator.consistent.plan.History;
import io.kmirrord.daemon.coordinator.consistent.plan.Outline;
import io.kmirrord.daemon.coordinator.consistent.plan.Round;
import io.kmirrord.daemon.coordinator.consistent.plan.Span;
import io.kmirrord.daemon.coordinator.consistent.plan.Verdict;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.settings.StreamsTopics;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Releases the journal and the uncompacted logs before each topic's newest recovery point, but keeps at least one window. It moves only
 * with the recording, so it does not advance while the source is unresponsive. Confined to one thread; calls block.
 */
final class Window {
    /** The journal's size at which an old point is discarded. The topic's retention is twice as large. */
    static final long MOST_JOURNAL_BYTES = 512L << 20;

    private static final Logger LOG = LoggerFactory.getLogger(Window.class);

    private final String mirror;
    private final Store store;

    /** By topic, the time of the span to which its limits were last raised. Each limit is a record in the metadata log. */
    private final Map<String, Long> raisedMs = new HashMap<>();

    private Map<TopicPartition, Long> endsBefore = Map.of();

    /** The destination, as the window changes it. */
    interface Store {
        void trim(long journalOffset);

        void raise(Scope scope, Map<TopicPartition, Long> limits);

        /** Returns the lowest free share of a log directory in which a cleaner limit makes one of these topics grow; 1 if none. */
        double freeShare(Set<String> topics);
    }

    /**
     * The state after a move.
     *
     * @param warning which limit an old point approaches
     * @param waiting whether a partition waits for {@link #overtaken}
     */
    record Moved(Optional<String> warning, boolean waiting) {}

    /**
     * The recorder's state at both ends of a search: true if it had just recorded the source. A search takes seconds, so one that
     * started before a new coordinator's first round, or during an outage, has read an outdated journal. A pause during the search
     * outdates it too.
     */
    record Recording(boolean atStart, boolean atEnd) {}

    Window(String mirror, Store store) {
        this.mirror = mirror;
        this.store = store;
    }

    /** Moves to the points of a survey of all running topics. Must not run during a failover. */
    Moved move(Scope scope, Survey survey, Recording recording, long nowMs) {
        long windowMs = scope.settings().consistentWindowMs();
        long newestMs = survey.contents().spans().mapToLong(Span::lastMs).max().orElse(0);
        Optional<Span> aged = survey.contents()
                .spans()
                .filter(span -> newestMs - span.atMs() >= windowMs)
                .max(Comparator.comparingLong(Span::offset));
        Set<String> undecided =
                topics(survey, verdict -> verdict instanceof Verdict.Blocked blocked && blocked.undecided());
        Set<String> behind = topics(
                survey,
                verdict -> !(verdict instanceof Verdict.Point point)
                        || point.caveat().isPresent()
                        || nowMs - point.plan().roundMs() > 2 * windowMs);
        Set<String> holding = behind.stream()
                .filter(topic -> survey.needed().containsKey(topic) || undecided.contains(topic))
                .collect(Collectors.toSet());
        double fullness = holding.isEmpty() ? 0 : survey.contents().fullness(MOST_JOURNAL_BYTES);
        // Without new records nothing grows, and the point may be needed at any moment.
        boolean growing = survey.ends().entrySet().stream()
                .anyMatch(end -> behind.contains(end.getKey().topic())
                        && end.getValue() > endsBefore.getOrDefault(end.getKey(), Long.MAX_VALUE));
        double free = growing ? store.freeShare(behind) : 1;
        Set<String> abandoned =
                free < Disk.LEAST_FREE ? behind : fullness >= 1 && recording.atEnd() ? holding : Set.of();
        if (!Collections.disjoint(abandoned, survey.needed().keySet())) {
            LOG.warn(
                    "mirror {}: giving up the old recovery point of {}: {}",
                    mirror,
                    NameList.of(holding).stored(),
                    warning(fullness, free).orElseThrow());
        }
        Map<String, Span> kept = new HashMap<>();
        aged.ifPresent(span -> scope.running().stream()
                .map(DesiredTopic::topic)
                .filter(topic -> abandoned.contains(topic) || !undecided.contains(topic))
                .forEach(topic -> kept.put(
                        topic,
                        abandoned.contains(topic)
                                ? span
                                : older(span, survey.needed().getOrDefault(topic, span)))));
        if (kept.size() == scope.running().size()) {
            kept.values().stream().mapToLong(Span::offset).min().ifPresent(store::trim);
        }
        Set<TopicPartition> overtaken = overtaken(scope, survey);
        Map<TopicPartition, Long> limits = floors(scope, kept);
        released(scope, survey, abandoned, recording.atStart() && recording.atEnd() ? overtaken : Set.of(), nowMs)
                .forEach(partition -> limits.put(
                        partition, Objects.requireNonNull(survey.ends().get(partition))));
        limits.entrySet()
                .removeIf(limit -> limit.getValue() <= survey.limits().getOrDefault(limit.getKey(), Long.MAX_VALUE));
        store.raise(scope, limits);
        limits.keySet()
                .forEach(partition -> Optional.ofNullable(kept.get(partition.topic()))
                        .ifPresent(span -> raisedMs.merge(partition.topic(), span.atMs(), Math::max)));
        raisedMs.keySet().retainAll(scope.topics().keySet());
        endsBefore = survey.ends();
        return new Moved(
                holding.isEmpty() ? Optional.empty() : warning(fullness, free),
                overtaken.stream().anyMatch(one -> !behind.contains(one.topic())));
    }

    private static Set<String> topics(Survey survey, Predicate<Verdict> wanted) {
        return survey.verdicts().stream()
                .filter(wanted)
                .flatMap(verdict -> verdict.topics().stream())
                .collect(Collectors.toSet());
    }

    static Span older(Span one, Span other) {
        return one.offset() <= other.offset() ? one : other;
    }

    private static Optional<String> warning(double fullness, double free) {
        if (free < 2 * Disk.LEAST_FREE) {
            return Optional.of(
                    "a log directory with these topics has less than %.0f%% free, and the point is given up at %.0f%%"
                            .formatted(200 * Disk.LEAST_FREE, 100 * Disk.LEAST_FREE));
        }
        return fullness < 0.5
                ? Optional.empty()
                : Optional.of("the journal has reached %d%% of the size at which the point is given up"
                        .formatted(10 * (int) (10 * fullness)));
    }

    /**
     * Returns the limits at the spans. Those of topics without compaction rise too, because the bridge then takes a producer
     * snapshot, which spares a truncation from reading the whole segment. A repartition topic's limit also holds its deletions,
     * and stays below its end, because a limit at the end permits a restart after a gap.
     */
    private Map<TopicPartition, Long> floors(Scope scope, Map<String, Span> kept) {
        Map<TopicPartition, Long> limits = new HashMap<>();
        for (Span span : Set.copyOf(kept.values())) {
            Set<String> due = span.topics().stream()
                    .filter(topic -> span.equals(kept.get(topic.name())) && isRunning(scope, topic))
                    .map(Round.Topic::name)
                    .filter(name -> span.atMs() - raisedMs.getOrDefault(name, 0L)
                            >= scope.settings().consistentWindowMs())
                    .collect(Collectors.toSet());
            List<TopicPartition> partitions = History.partitions(span.topics());
            for (int number = 0; number < partitions.size(); number++) {
                TopicPartition partition = partitions.get(number);
                if (due.contains(partition.topic())) {
                    limits.put(
                            partition,
                            StreamsTopics.isPurged(partition.topic())
                                    ? Math.min(span.floor(number) - 1, span.start(number))
                                    : span.floor(number));
                }
            }
        }
        return limits;
    }

    private static boolean isRunning(Scope scope, Round.Topic recorded) {
        DesiredTopic topic = scope.topics().get(recorded.name());
        return topic != null && recorded.id().equals(topic.topicId()) && recorded.generation() == topic.generation();
    }

    /** Returns the partitions of repartition topics that wait at a gap, because the log would restart after it. */
    private static Set<TopicPartition> overtaken(Scope scope, Survey survey) {
        Set<TopicPartition> overtaken = new HashSet<>();
        survey.newest().map(Outline::last).ifPresent(last -> {
            List<TopicPartition> partitions = History.partitions(last.topics());
            for (int number = 0; number < partitions.size(); number++) {
                TopicPartition partition = partitions.get(number);
                Recorded state = scope.states().get(partition);
                if (last.start(number) > survey.ends().getOrDefault(partition, Long.MAX_VALUE)
                        && state != null
                        && state.state() == StateName.MIRRORING
                        && StreamsTopics.isPurged(partition.topic())) {
                    overtaken.add(partition);
                }
            }
        });
        return overtaken;
    }

    /** Returns the partitions whose records no recovery point needs any more. */
    private Set<TopicPartition> released(
            Scope scope, Survey survey, Set<String> abandoned, Set<TopicPartition> overtaken, long nowMs) {
        Set<String> topics = new HashSet<>();
        for (String topic : abandoned) {
            if (nowMs - raisedMs.getOrDefault(topic, 0L) >= scope.settings().consistentWindowMs()) {
                raisedMs.put(topic, nowMs - scope.settings().consistentWindowMs() / 2);
                topics.add(topic);
            }
        }
        survey.points().forEach(point -> topics.addAll(point.deleted()));
        Set<String> pointless =
                topics(survey, verdict -> verdict instanceof Verdict.Blocked blocked && !blocked.undecided());
        pointless.removeAll(survey.needed().keySet());
        Set<String> caughtUp = overtaken.isEmpty() ? Set.of() : caughtUp(scope, survey, overtaken);
        return survey.ends().keySet().stream()
                .filter(partition -> topics.contains(partition.topic())
                        || (overtaken.contains(partition) && caughtUp.contains(partition.topic()))
                        || (pointless.contains(partition.topic())
                                && StreamsTopics.isPurged(partition.topic())
                                && Objects.equals(survey.ends().get(partition), endsBefore.get(partition))))
                .collect(Collectors.toSet());
    }

    /** Returns the topics of the sets that lack only overtaken partitions, and so have a new point right after those restart. */
    private static Set<String> caughtUp(Scope scope, Survey survey, Set<TopicPartition> overtaken) {
        Span last = survey.newest().orElseThrow().last();
        List<TopicPartition> partitions = History.partitions(last.topics());
        // A paused topic can have every record now, but will lack those of the new point.
        Set<String> lagging = new HashSet<>(scope.paused());
        for (int number = 0; number < partitions.size(); number++) {
            TopicPartition partition = partitions.get(number);
            boolean reached = last.end(number) != Round.UNKNOWN
                    && last.end(number) <= survey.ends().getOrDefault(partition, 0L);
            if (!reached
                    && !overtaken.contains(partition)
                    && last.absence(partition.topic()) != Round.Absence.DELETED) {
                lagging.add(partition.topic());
            }
        }
        return survey.verdicts().stream()
                .flatMap(verdict -> verdict.sets().stream())
                .filter(set -> Collections.disjoint(set.topics(), lagging))
                .flatMap(set -> set.topics().stream())
                .collect(Collectors.toSet());
    }
}
