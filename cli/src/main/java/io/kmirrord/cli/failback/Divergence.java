// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failback;

import io.kmirrord.bridge.truncation.Obstacle;
import io.kmirrord.bridge.truncation.Truncation;
import io.kmirrord.bridge.truncation.TruncationForecast;
import io.kmirrord.cli.base.cluster.LogOffsets;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.model.stage.MirroredTopic;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.decision.EpochBlocks;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The records that only the returned cluster has, and the evidence of which cluster the applications use. A drill and a
 * disaster leave the same state, so only the writes since the failover can tell them apart. Immutable.
 *
 * @param tails the partitions of the returned cluster that a failback truncates
 * @param unused topics of the failovers after which no client has written to the cluster that took over, under the
 *     returned cluster's names
 */
public record Divergence(List<Tail> tails, Set<String> unused) {

    /**
     * The end of a log.
     *
     * @param from the first offset that was not replicated
     * @param wasEmpty whether the mirror partition was empty at the failover
     * @param stop the partition's own last stop, such as that of a cancelled failback; null if there is none
     */
    record Tail(
            TopicPartition partition,
            long from,
            boolean wasEmpty,
            long contactMs,
            LogOffsets log,
            @Nullable Recorded stop) {
        /** After a later stop, whose mirror has been deleted, records can occupy the gap. */
        private long records() {
            long unused = stop == null || EpochBlocks.hasStopBetween(stop.stopEpoch(), log.leaderEpoch())
                    ? 0
                    : stop.unusedBetween(first(), log.end());
            return log.end() - first() - unused;
        }

        private Obstacle obstacle(Obstacle checked) {
            if (first() > log.start()) {
                return checked.writtenAfter(contactMs);
            }
            return wasEmpty ? TruncationForecast.emptyAtStop(checked) : TruncationForecast.WHOLE_LOG;
        }

        /** Returns the first offset to truncate that retention has not deleted. */
        long first() {
            return Math.max(from, log.start());
        }

        /** A replicated record with a late timestamp hides those after it, so it counts too. */
        boolean isRecent() {
            return log.firstSince() >= 0;
        }
    }

    public Divergence {
        tails = List.copyOf(tails);
        unused = Set.copyOf(unused);
    }

    /** Returns the partitions to read on a cluster, each with the time of its failover in ms. */
    public static Map<TopicPartition, Long> partitions(Direction direction, Side side) {
        Map<TopicPartition, Long> partitions = new HashMap<>();
        for (MirrorTopic topic : direction.pending()) {
            side.partitionsOf(topic)
                    .forEach(partition ->
                            partitions.put(partition, topic.desired().atMs()));
        }
        return partitions;
    }

    /**
     * Compares the offsets of {@link #partitions} with the positions of the failover.
     *
     * @throws CliException OFFSETS_UNKNOWN if the result depends on an offset that is missing
     */
    public static Divergence of(
            Direction direction, Map<TopicPartition, Long> activeEnds, Map<TopicPartition, LogOffsets> onReturned) {
        Side returned = direction.returned();
        requireKnown(returned, partitions(direction, returned).keySet(), onReturned.keySet());
        List<Tail> tails = new ArrayList<>();
        Map<String, MirrorTopic> reverse = returned.topicsFrom(direction.active());
        for (MirrorTopic topic : direction.pending()) {
            MirroredTopic own = returned.directions().get(topic.desired().topicId());
            for (TopicPartition partition : returned.partitionsOf(topic)) {
                Tail tail = new Tail(
                        partition,
                        topic.divergesAt(partition.partition(), topic.reverseIn(reverse)),
                        topic.wasEmpty(partition.partition()),
                        topic.contactMs(partition.partition()),
                        Objects.requireNonNull(onReturned.get(partition)),
                        own == null ? null : own.states().get(partition.partition()));
                if (tail.log().end() > tail.first()) {
                    tails.add(tail);
                }
            }
        }
        // Each failover is judged on its own: an earlier one may have been a drill, or the stop of a topic that did not
        // move.
        Set<String> unused = new HashSet<>();
        direction.pending().stream()
                .collect(Collectors.groupingBy(topic -> topic.desired().atMs()))
                .values()
                .stream()
                .filter(topics -> !isWritten(direction.active(), topics, activeEnds))
                .forEach(topics -> unused.addAll(Direction.sourceNames(topics)));
        return new Divergence(tails, unused);
    }

    private static boolean isWritten(Side active, List<MirrorTopic> topics, Map<TopicPartition, Long> ends) {
        List<TopicPartition> all = new ArrayList<>();
        for (MirrorTopic topic : topics) {
            for (TopicPartition partition : active.partitionsOf(topic)) {
                if (ends.getOrDefault(partition, 0L) > topic.openedAt(partition.partition())) {
                    return true;
                }
                all.add(partition);
            }
        }
        requireKnown(active, all, ends.keySet());
        return false;
    }

    private static void requireKnown(Side side, Collection<TopicPartition> needed, Set<TopicPartition> known) {
        List<String> unknown = needed.stream()
                .filter(partition -> !known.contains(partition))
                .map(TopicPartition::toString)
                .toList();
        if (!unknown.isEmpty()) {
            throw CliError.OFFSETS_UNKNOWN.with(side.name(), Texts.some(unknown));
        }
    }

    /** Returns the partitions that a failback truncates. */
    public List<TopicPartition> truncated() {
        return tails.stream().map(Tail::partition).toList();
    }

    /** Returns the obstacles to the truncations, with the results that {@code check} gets from the returned cluster. */
    public TruncationForecast forecast(Side returned, Function<List<Truncation>, Map<Truncation, Obstacle>> check) {
        Map<Truncation, Tail> planned = new HashMap<>();
        for (Tail tail : tails) {
            UUID topicId = Objects.requireNonNull(
                            returned.existing().get(tail.partition().topic()))
                    .topicId();
            planned.put(new Truncation(topicId, tail.partition().partition(), tail.first()), tail);
        }
        Map<Truncation, Obstacle> checked = check.apply(List.copyOf(planned.keySet()));
        Map<String, Obstacle> found = new HashMap<>();
        planned.forEach((truncation, tail) ->
                found.put(tail.partition().toString(), tail.obstacle(Objects.requireNonNull(checked.get(truncation)))));
        return new TruncationForecast(found);
    }

    /** Returns the partitions that a failback would truncate below their given offset. */
    public List<String> below(Map<TopicPartition, Long> offsets) {
        return tails.stream()
                .filter(tail -> tail.first() < offsets.getOrDefault(tail.partition(), 0L))
                .map(tail -> tail.partition().toString())
                .toList();
    }

    /** Returns the number of records that a failback truncates; it counts used offsets, so it includes transaction markers. */
    long records() {
        return tails.stream().mapToLong(Tail::records).sum();
    }

    /** Returns the number of truncated records as the daemons count it, in offsets: including an offset gap, and what retention has deleted. */
    public long written() {
        return tails.stream().mapToLong(tail -> tail.log().end() - tail.from()).sum();
    }

    /** Returns the topics that were written on the returned cluster after their failover. */
    List<String> recent() {
        return tails.stream()
                .filter(Tail::isRecent)
                .map(tail -> tail.partition().topic())
                .distinct()
                .toList();
    }
}
