// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failback;

import io.kmirrord.cli.cluster.LogOffsets;
import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.io.CliException;
import io.kmirrord.cli.plan.Texts;
import io.kmirrord.statemachine.Recorded;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * The records that only the returned cluster has, and the evidence of which cluster the applications use. A drill and a
 * disaster leave the same state, so only the writes since the failover can tell them apart. Immutable.
 *
 * @param tails the partitions of the returned cluster that a failback truncates
 * @param activeIsWritten whether clients have written to the cluster that took over
 */
public record Divergence(List<Tail> tails, boolean activeIsWritten) {

    /**
     * The end of a log, from the first offset that was not replicated.
     *
     * @param recent whether it may contain a record that is newer than the failover
     */
    record Tail(TopicPartition partition, long from, long end, boolean recent) {}

    public Divergence {
        tails = List.copyOf(tails);
    }

    /** Returns the partitions to read on a cluster, each with the time of its failover in ms. */
    public static Map<TopicPartition, Long> partitions(Direction direction, Side side) {
        Map<TopicPartition, Long> partitions = new HashMap<>();
        for (MirrorTopic topic : direction.pending()) {
            for (int number = 0; number < side.partitions(topic); number++) {
                partitions.put(
                        new TopicPartition(topic.name(), number),
                        topic.desired().atMs());
            }
        }
        return partitions;
    }

    /**
     * Compares the offsets of {@link #partitions} with the positions of the failover.
     *
     * @throws CliException OFFSETS_UNKNOWN if a partition of the returned cluster is missing
     */
    public static Divergence of(
            Direction direction, Map<TopicPartition, Long> activeEnds, Map<TopicPartition, LogOffsets> onReturned) {
        List<Tail> tails = new ArrayList<>();
        List<String> unknown = new ArrayList<>();
        boolean written = false;
        for (MirrorTopic topic : direction.pending()) {
            for (int number = 0; number < direction.returned().partitions(topic); number++) {
                TopicPartition partition = new TopicPartition(topic.name(), number);
                LogOffsets log = onReturned.get(partition);
                long from = topic.lmo(number);
                if (log == null) {
                    unknown.add(partition.toString());
                } else if (log.end() > Math.max(from, log.start())) {
                    // A replicated record with a late timestamp hides those after it, so it counts too.
                    tails.add(new Tail(partition, from, log.end(), log.firstSince() >= 0));
                }
            }
            for (int number = 0; number < direction.active().partitions(topic); number++) {
                Recorded stop = topic.states().get(number);
                long opened = stop == null ? 0 : Math.max(stop.mark(), topic.lmo(number)) + 1;
                written |= activeEnds.getOrDefault(new TopicPartition(topic.name(), number), 0L) > opened;
            }
        }
        if (!unknown.isEmpty()) {
            throw CliError.OFFSETS_UNKNOWN.with(direction.returned().name(), Texts.some(unknown));
        }
        return new Divergence(tails, written);
    }

    /** Returns the number of offsets that a failback truncates, which includes transaction markers. */
    public long offsets() {
        return tails.stream().mapToLong(tail -> tail.end() - tail.from()).sum();
    }

    /** Returns the partitions of the returned cluster that were written after the failover. */
    List<String> recent() {
        return tails.stream()
                .filter(Tail::recent)
                .map(tail -> tail.partition().toString())
                .toList();
    }
}
