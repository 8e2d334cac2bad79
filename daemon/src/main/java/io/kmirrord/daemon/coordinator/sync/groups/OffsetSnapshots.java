// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.daemon.coordinator.sync.groups.GroupPlan.Pair;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * Keeps source offsets back until the destination has every record that the source had when they were read (I5). An application commits
 * an input offset after its output was acknowledged, so end offsets that are read after the commit include that output.
 *
 * <p>Two snapshots wait at most: the oldest, so that a steady lag cannot starve the sync, and the newest. Confined to one thread at a
 * time; blocks.
 */
final class OffsetSnapshots {
    /** A round waits for its own snapshot with pauses that double, so that a short lag does not cost a whole interval. */
    private static final long FIRST_PAUSE_MS = 25;

    private static final long LAST_PAUSE_MS = 400;

    /** Stands for the end of a source partition that could not be read, until a later reading bounds it. */
    static final long UNREAD = Long.MAX_VALUE;

    private final GroupSync.Parts parts;
    private final Map<String, Long> generations = new HashMap<>();

    /** The oldest first. */
    private final List<Snapshot> waiting = new ArrayList<>();

    /** How far each partition was replicated when it was last read, so that an idle one without a leader holds nothing back. */
    private final Map<TopicPartition, Long> positions = new HashMap<>();

    /** Of the partitions whose first round is not recorded yet. */
    private final Map<TopicPartition, Long> firstEnds = new HashMap<>();

    private Snapshot released = new Snapshot(-1, new HashMap<>(), new HashMap<>());

    /**
     * @param offsets of the source that differed from the destination's
     * @param ends the source's high watermarks, read after the offsets
     */
    private record Snapshot(long readMs, Map<Pair, CommittedOffset> offsets, Map<TopicPartition, Long> ends) {}

    /**
     * The offsets that a round may commit.
     *
     * @param offsets the newest source offsets whose records are all on the destination
     * @param readMs when they were read, wall clock
     * @param complete partitions that have every record that the source had in this round
     * @param firstEnds see {@link io.kmirrord.model.view.RecordValue.GroupSync}; of the partitions in their first round
     * @param awaited why each topic keeps newer offsets back
     */
    record Released(
            Map<Pair, CommittedOffset> offsets,
            long readMs,
            Set<TopicPartition> complete,
            Map<TopicPartition, Long> firstEnds,
            Map<String, String> awaited) {}

    OffsetSnapshots(GroupSync.Parts parts) {
        this.parts = parts;
    }

    /**
     * Takes a snapshot of a round. Sends no request if no offset differs.
     *
     * @param readMs when the round started to read offsets
     * @param moved partitions of a planned move, whose offsets wait only for these partitions
     */
    Released take(GroupRound round, ClusterGroups source, long readMs, Set<TopicPartition> moved) {
        GroupFacts facts = round.facts();
        forget(round);
        Set<TopicPartition> partitions = facts.replicating();
        Snapshot newest = new Snapshot(readMs, round.differing(), new HashMap<>());
        if (newest.offsets().isEmpty() && partitions.stream().allMatch(facts::begun)) {
            waiting.clear();
            released = newest;
            return new Released(Map.of(), readMs, Set.of(), Map.of(), Map.of());
        }
        LogRanges theirs = source.logs(partitions);
        partitions.forEach(partition -> newest.ends().put(partition, UNREAD));
        waiting.add(newest);
        // A source that has lost records never sends them, so a lower end replaces an earlier one.
        theirs.ranges()
                .forEach((partition, range) -> waiting.forEach(snapshot ->
                        snapshot.ends().computeIfPresent(partition, (_, end) -> Math.min(end, range.end()))));
        boolean readable = readPositions(facts, partitions, theirs);
        findFirstEnds(facts, source, newest);
        newest.offsets()
                .replaceAll((pair, offset) ->
                        isInFirstReplication(facts, pair.partition()) ? offset.withoutMetadata() : offset);
        if (readable && !newest.offsets().isEmpty()) {
            awaitBriefly(facts, newest, theirs, moved);
        }
        // A stop that began during the round appends marks and an offset gap, which are not the source's records.
        if (!parts.facts().replicating().containsAll(partitions)) {
            waiting.clear();
            return new Released(
                    Map.of(),
                    released.readMs() < 0 ? readMs : released.readMs(),
                    Set.of(),
                    Map.copyOf(firstEnds),
                    Map.of());
        }
        return release(facts, newest, theirs, moved);
    }

    /** Drops what is known of earlier generations, and the offsets that the source has since rewound or deleted. */
    private void forget(GroupRound round) {
        GroupFacts facts = round.facts();
        generations.entrySet().retainAll(facts.generations().entrySet());
        Set<TopicPartition> current = facts.replicating();
        current.removeIf(partition -> !generations.containsKey(partition.topic()));
        positions.keySet().retainAll(current);
        firstEnds.keySet().removeIf(partition -> !current.contains(partition) || facts.begun(partition));
        Stream.concat(Stream.of(released), waiting.stream()).forEach(snapshot -> {
            snapshot.ends().keySet().retainAll(current);
            snapshot.offsets().entrySet().removeIf(one -> {
                Pair pair = one.getKey();
                CommittedOffset now = round.committed(pair.group(), pair.partition());
                return !current.contains(pair.partition())
                        || now == null
                        || now.offset() < one.getValue().offset();
            });
        });
        generations.putAll(facts.generations());
    }

    /** Returns whether all partitions responded. */
    private boolean readPositions(GroupFacts facts, Set<TopicPartition> partitions, LogRanges theirs) {
        LogRanges ours = parts.destination().logs(partitions);
        ours.ranges().forEach((partition, range) -> {
            LogRange left = theirs.ranges().get(partition);
            // Records that the source has deleted never arrive either.
            positions.put(partition, Math.max(facts.reached(partition, range.end()), left == null ? 0 : left.start()));
        });
        return ours.failed().isEmpty() && theirs.failed().isEmpty();
    }

    /**
     * A partition's first replication ends with the records that the source had at the start. The first round comes seconds later, and
     * timestamps are the producers' choice, so the lower of both bounds counts.
     */
    private void findFirstEnds(GroupFacts facts, ClusterGroups source, Snapshot newest) {
        Map<Long, Set<TopicPartition>> byStart = new HashMap<>();
        newest.ends().forEach((partition, end) -> {
            if (end != UNREAD
                    && !facts.begun(partition)
                    && firstEnds.putIfAbsent(partition, end) == null
                    && position(partition) < end) {
                byStart.computeIfAbsent(facts.startedMs(partition.topic()), _ -> new HashSet<>())
                        .add(partition);
            }
        });
        byStart.forEach((startedMs, lagging) -> source.logStarts(lagging, startedMs)
                .starts()
                .forEach((partition, later) -> {
                    if (later >= 0) {
                        firstEnds.merge(partition, later, Math::min);
                    }
                }));
    }

    private void awaitBriefly(GroupFacts facts, Snapshot newest, LogRanges theirs, Set<TopicPartition> moved) {
        boolean lagsAnInterval = waiting.size() > 1
                && !missing(facts, waiting.get(waiting.size() - 2)).isEmpty();
        if (lagsAnInterval && moved.isEmpty()) {
            return;
        }
        for (long pauseMs = FIRST_PAUSE_MS; pauseMs <= LAST_PAUSE_MS; pauseMs *= 2) {
            Set<TopicPartition> missing = missing(facts, newest);
            if (!moved.isEmpty()) {
                missing.retainAll(moved);
            }
            if (missing.isEmpty()) {
                return;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pauseMs));
            if (!readPositions(facts, missing, theirs)) {
                return;
            }
        }
    }

    private Released release(GroupFacts facts, Snapshot newest, LogRanges theirs, Set<TopicPartition> moved) {
        while (!waiting.isEmpty() && missing(facts, waiting.getFirst()).isEmpty()) {
            released = waiting.removeFirst();
        }
        if (waiting.size() > 2) {
            waiting.subList(1, waiting.size() - 1).clear();
        }
        Map<Pair, CommittedOffset> offsets = new HashMap<>(released.offsets());
        Set<TopicPartition> awaited = missing(facts, newest);
        awaited.retainAll(moved);
        if (awaited.isEmpty()) {
            newest.offsets().forEach((pair, offset) -> {
                if (moved.contains(pair.partition())) {
                    offsets.put(pair, offset);
                }
            });
        }
        if (!waiting.isEmpty()) {
            awaited.addAll(missing(facts, waiting.getFirst()));
        }
        Set<TopicPartition> complete = new HashSet<>(newest.ends().keySet());
        complete.removeIf(partition -> position(partition) < newest.ends().getOrDefault(partition, UNREAD));
        Map<TopicPartition, Long> unfinished = new HashMap<>(firstEnds);
        unfinished.keySet().removeIf(partition -> !isInFirstReplication(facts, partition));
        newest.ends().forEach((partition, end) -> {
            if (end == UNREAD && !facts.begun(partition) && !firstEnds.containsKey(partition)) {
                unfinished.put(partition, UNREAD);
            }
        });
        // What an earlier coordinator committed is older than the first snapshot.
        long readMs = released.readMs() < 0 ? waiting.getFirst().readMs() : released.readMs();
        return new Released(offsets, readMs, complete, unfinished, reasons(awaited, theirs));
    }

    private static Map<String, String> reasons(Set<TopicPartition> awaited, LogRanges theirs) {
        Map<String, String> reasons = new TreeMap<>();
        for (TopicPartition partition : awaited) {
            if (theirs.failed().containsKey(partition)) {
                reasons.put(partition.topic(), "the source reports the end offsets of all its partitions");
            } else {
                reasons.putIfAbsent(partition.topic(), "the destination has the records that this topic had then");
            }
        }
        return reasons;
    }

    /** Returns the partitions that keep a snapshot back. */
    private Set<TopicPartition> missing(GroupFacts facts, Snapshot snapshot) {
        return snapshot.ends().entrySet().stream()
                .filter(end -> position(end.getKey()) < end.getValue() && !isInFirstReplication(facts, end.getKey()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** A partition that this coordinator could never read may have finished long ago. */
    private boolean isInFirstReplication(GroupFacts facts, TopicPartition partition) {
        long end = facts.begun(partition)
                ? facts.recorded(partition.topic()).firstEnds().getOrDefault(partition.partition(), 0L)
                : firstEnds.getOrDefault(partition, 0L);
        return position(partition) < end && (positions.containsKey(partition) || !facts.begun(partition));
    }

    private long position(TopicPartition partition) {
        return positions.getOrDefault(partition, 0L);
    }
}
