// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.status;

import io.kmirrord.cli.base.facts.Figure;
import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.cli.base.report.MirrorReport;
import io.kmirrord.cli.base.report.PartitionReport;
import io.kmirrord.cli.base.report.Rates;
import io.kmirrord.model.assessment.Evidence;
import io.kmirrord.model.assessment.Quantity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Replication lag of one or several topics. Immutable. Unknown values are null; sums leave out partitions whose values are unknown.
 *
 * @param unknown partitions whose lag in records is unknown
 * @param records that are on the source and not on the destination
 * @param bytes the estimated size of those records
 * @param behindMs of the partition with the highest time lag
 * @param writtenPerSecond records written on the source, over the last few minutes
 * @param copiedPerSecond records replicated, over the same period
 * @param certainty of {@code records}
 * @param asOf in UTC, the time of {@code records}
 * @param reason why {@code records} is not exact
 * @param unconfirmed partitions whose end offset the source has not confirmed recently
 * @param written whether a recent write to the source was seen, however low the rate
 */
public record TopicLag(
        String topic,
        long unknown,
        @Nullable Long records,
        @Nullable Long bytes,
        @Nullable Long behindMs,
        @Nullable Long writtenPerSecond,
        @Nullable Long copiedPerSecond,
        Quantity.Certainty certainty,
        @Nullable String asOf,
        @Nullable String reason,
        long unconfirmed,
        boolean written) {

    /** Returns the lag of all topics that are not stopped. */
    public static TopicLag total(MirrorReport mirror) {
        List<PartitionReport> partitions = mirror.topics().stream()
                .filter(topic -> !topic.desired().equals("STOPPED"))
                .flatMap(topic -> topic.partitions().stream())
                .toList();
        return of(
                "all",
                mirror.assessment().lag(),
                partitions,
                !mirror.evidence().unmirrored().isEmpty());
    }

    /** Returns the lag of each topic that is not stopped, by name, including matching topics that are not mirrored. */
    public static List<TopicLag> each(MirrorReport mirror) {
        Map<String, List<PartitionReport>> partitions = new HashMap<>();
        mirror.topics().forEach(topic -> partitions.put(topic.topic(), topic.partitions()));
        Set<String> unmirrored = mirror.evidence().unmirrored().stream()
                .map(Evidence.Unmirrored::topic)
                .collect(Collectors.toSet());
        return mirror.assessment().lagByTopic().entrySet().stream()
                .map(lag -> of(
                        lag.getKey(),
                        lag.getValue(),
                        partitions.getOrDefault(lag.getKey(), List.of()),
                        unmirrored.contains(lag.getKey())))
                .toList();
    }

    private static TopicLag of(String topic, Quantity lag, List<PartitionReport> partitions, boolean unmirrored) {
        Figure figure = Figure.of(lag);
        Rates rates = Rates.sum(partitions.stream().map(PartitionReport::rates).toList());
        return new TopicLag(
                topic,
                partitions.stream().filter(row -> row.lag() == null).count(),
                figure.offsets(),
                unmirrored || figure.offsets() == null ? null : bytes(partitions),
                partitions.stream()
                        .map(PartitionReport::lagMs)
                        .filter(Objects::nonNull)
                        .max(Long::compare)
                        .orElse(null),
                PartitionReport.rounded(rates.written()),
                PartitionReport.rounded(rates.copied()),
                figure.certainty(),
                figure.asOf(),
                figure.reason(),
                partitions.stream()
                        .filter(row -> row.lag() != null && !row.sourceConfirmed())
                        .count(),
                rates.grew());
    }

    /** Returns null unless the size of every counted record is known: a partial sum would understate it. */
    private static @Nullable Long bytes(List<PartitionReport> partitions) {
        long sum = 0;
        for (PartitionReport row : partitions) {
            Long bytes = row.lagBytes();
            if (bytes == null && row.lag() != null) {
                return null;
            }
            sum += bytes == null ? 0 : bytes;
        }
        return sum;
    }

    /** Returns the write rate for a table; it is never 0 if a write was seen. */
    public String writeRate() {
        if (writtenPerSecond == null) {
            return "-";
        }
        return writtenPerSecond == 0 && written ? "<1" : writtenPerSecond.toString();
    }

    /** Returns when the destination will catch up if the rates of the last few minutes continue. */
    String trend() {
        if (records == null || unconfirmed > 0 || (records == 0 && unknown > 0)) {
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
