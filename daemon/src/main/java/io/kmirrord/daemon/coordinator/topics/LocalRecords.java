// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.SourcePosition;
import io.kmirrord.statemachine.StateName;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Records that clients wrote on the destination and that a start would truncate, because the source does not have them. Immutable.
 *
 * @param ends log end offsets of the topics that already exist on the destination, by partition; 0 if unknown
 * @param tails of partitions that have such records, the longest first
 * @param takenOver topics that were stopped more recently on the destination than on the source, as far as the source reports
 * @param unknown number of partitions whose local records could not be counted
 * @param cuts offsets to which partitions would be truncated, including those that lose only the mark of their stop
 */
record LocalRecords(
        Map<TopicPartition, Long> ends,
        List<Tail> tails,
        Set<String> takenOver,
        int unknown,
        Map<TopicPartition, Long> cuts) {
    static final LocalRecords NONE = new LocalRecords(Map.of(), List.of(), Set.of(), 0, Map.of());
    /** Keeps the outcome within the size limit of a record. */
    private static final int MOST_SHOWN = 100;

    LocalRecords {
        ends = Map.copyOf(ends);
        takenOver = Set.copyOf(takenOver);
        cuts = Map.copyOf(cuts);
        tails = tails.stream()
                .sorted(Comparator.comparingLong(Tail::records).reversed())
                .toList();
    }

    /**
     * The tail of a log.
     *
     * @param from first offset that the source does not have
     * @param log statistics of the whole log
     * @param unused its remaining offsets that are in the gap of the partition's own stop, such as that of a cancelled failback
     */
    record Tail(TopicPartition partition, long from, long end, DestinationAccess.LogFigures log, long unused) {

        /** Returns the number of offsets that were written. It never decreases, even if retention has deleted some of them. */
        long written() {
            return end - from;
        }

        /** Returns the number of records that remain, including transaction markers. */
        long records() {
            return end - Math.max(from, log.start()) - unused;
        }

        private String text() {
            String bytes = log.bytes() < 0
                    ? ""
                    : ", about " + Math.round((double) log.bytes() * records() / (end - log.start() - unused))
                            + " bytes";
            String newest = log.newestAt() < from ? "" : ", newest " + Instant.ofEpochMilli(log.newestMs());
            return Plural.of(records(), "record") + bytes + newest;
        }
    }

    /**
     * Returns the first offset that the source does not have, according to both state topics. It is the offset at which the source stopped
     * mirroring from the destination, if that was after the destination's last stop; otherwise the offset of that last stop; otherwise 0.
     */
    static long from(@Nullable Recorded stopped, @Nullable SourcePosition source) {
        if (stopped != null && isTakenOver(stopped, source)) {
            return stopped.openedAt();
        }
        return source instanceof SourcePosition.Known known ? known.lmo() : 0;
    }

    /** Returns whether the destination took a partition over at a stop, and the source has not replicated that stop since. */
    static boolean isTakenOver(@Nullable Recorded stopped, @Nullable SourcePosition source) {
        return stopped != null
                && stopped.state() == StateName.STOPPED
                && stopped.openedAt() > 0
                && !(source instanceof SourcePosition.Known known
                        && (stopped.isReplicatedBy(known.lme(), known.lmo(), known.mirroredBelowEpoch())
                                || stopped.isUnreplicatedSince(known.mirroredBelowEpoch())));
    }

    /** Returns whether the source reported its position. It does not if it is unreadable or still mirrors from the destination. */
    static boolean isAnswer(@Nullable SourcePosition source) {
        return source instanceof SourcePosition.Known || source instanceof SourcePosition.Absent;
    }

    /** Returns whether a start would truncate records that clients wrote to a topic. */
    boolean concerns(String topic) {
        return tails.stream().anyMatch(tail -> tail.partition().topic().equals(topic));
    }

    /** Returns the number that an operator has to confirm. */
    long written() {
        return tails.stream().mapToLong(Tail::written).sum();
    }

    /**
     * Returns the highest log end offsets at which a topic's partitions may be truncated: the current end plus an equal share of the
     * confirmed surplus, so that the total stays within the confirmed number.
     */
    Map<Integer, Long> bounds(String topic, long confirmed) {
        long beyond = Math.max(0, confirmed - written()) / Math.max(1, ends.size());
        Map<Integer, Long> bounds = new HashMap<>();
        ends.forEach((partition, end) -> {
            if (partition.topic().equals(topic)) {
                bounds.put(partition.partition(), end + Math.min(beyond, Long.MAX_VALUE - end));
            }
        });
        return bounds;
    }

    /** Describes the longest tails, by partition. */
    Map<String, String> listed() {
        return tails.stream()
                .limit(MOST_SHOWN)
                .collect(Collectors.toMap(tail -> tail.partition().toString(), Tail::text));
    }

    /** Describes the tails that are not {@link #listed}; empty if there are none. */
    String unlisted() {
        return tails.size() > MOST_SHOWN
                ? Plural.of(tails.size() - MOST_SHOWN, "partition") + ", with fewer records each"
                : "";
    }

    /** Describes the records that the start would truncate, without advice. */
    String text() {
        String uncounted =
                "the records written on the destination could not be counted in " + Plural.of(unknown, "partition");
        if (tails.isEmpty()) {
            return unknown == 0 ? "no records written on the destination would be truncated" : uncounted;
        }
        long unused = tails.stream().mapToLong(Tail::unused).sum();
        return Plural.of(tails.stream().mapToLong(Tail::records).sum(), "record") + " in "
                + Plural.of(tails.size(), "partition")
                + " written on the destination and missing on the source would be salvaged and then truncated by"
                + " this start"
                + (unused == 0 ? "" : " (the number to confirm also counts " + unused + " unused offsets)")
                + (unknown == 0 ? "" : "; " + uncounted);
    }
}
