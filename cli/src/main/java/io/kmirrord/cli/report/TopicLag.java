// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.report;

import io.kmirrord.cli.io.Durations;
import java.util.Collection;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Lag of the copy of a topic, or of several. Immutable. Unknown values are null; sums leave out partitions of which
 * nothing is known.
 *
 * @param unknown partitions of which it is not known how many records are missing
 * @param records that are at the source and not here
 * @param bytes about as much
 * @param behindMs of the partition that is furthest behind in time
 * @param writtenPerSecond records at the source in the last minutes
 * @param copiedPerSecond the same here
 */
record TopicLag(
        String topic,
        long unknown,
        @Nullable Long records,
        @Nullable Long bytes,
        @Nullable Long behindMs,
        @Nullable Long writtenPerSecond,
        @Nullable Long copiedPerSecond) {

    static TopicLag of(String topic, Collection<PartitionReport> partitions) {
        return new TopicLag(
                topic,
                partitions.stream().filter(row -> row.lag() == null).count(),
                sum(partitions, PartitionReport::lag),
                sum(partitions, PartitionReport::lagBytes),
                partitions.stream()
                        .map(PartitionReport::lagMs)
                        .filter(Objects::nonNull)
                        .max(Long::compare)
                        .orElse(null),
                sum(partitions, PartitionReport::writtenPerSecond),
                sum(partitions, PartitionReport::copiedPerSecond));
    }

    private static @Nullable Long sum(
            Collection<PartitionReport> partitions, Function<PartitionReport, @Nullable Long> figure) {
        return partitions.stream()
                .map(figure)
                .filter(Objects::nonNull)
                .reduce(Long::sum)
                .orElse(null);
    }

    /** Returns when the copy will have everything if both sides go on as in the last minutes. */
    String trend() {
        if (records == null) {
            return "-";
        }
        if (records == 0) {
            return "caught up";
        }
        if (writtenPerSecond == null || copiedPerSecond == null) {
            return "-";
        }
        var gain = copiedPerSecond - writtenPerSecond;
        if (gain > 0) {
            return "caught up in " + Durations.text(records * 1_000 / gain);
        }
        return gain == 0 ? "steady" : "growing by " + -gain + "/s";
    }
}
