// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.requests;

import io.kmirrord.daemon.coordinator.sync.PartitionMaps;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.settings.Printable;
import io.kmirrord.model.view.ComparisonCode;
import io.kmirrord.model.view.ObstacleLines;
import io.kmirrord.model.view.PromotionOutcome;
import io.kmirrord.model.view.RecordValue.Outcome;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** Outcomes of a promotion. Their size is bounded. Pure; the writer fills in nodes and times. */
final class PromotionReport {
    private static final int IN_MESSAGE = 20;
    private static final int IN_DETAILS = 200;
    private static final int LINE_CHARS = 700;

    private PromotionReport() {}

    /** @param generation the highest of the topics that were compared */
    static Outcome done(int partitions, long generation, List<String> notes) {
        return new Outcome(
                true,
                Plural.of(partitions, "partition has", "partitions have")
                        + " caught up with the source, and group offsets are synced",
                -1,
                0,
                new PromotionOutcome(OptionalLong.of(generation), lines(notes, IN_DETAILS), Optional.empty())
                        .details());
    }

    /**
     * Returns the outcome of a promotion that leaves something behind.
     *
     * @param obstacles at least one
     * @param timedOut whether the request has timed out
     */
    static Outcome notDone(String mirror, List<Obstacle> obstacles, boolean timedOut) {
        List<Obstacle> sorted =
                obstacles.stream().sorted(Comparator.comparing(Obstacle::kind)).toList();
        List<String> texts = sorted.stream().map(Obstacle::text).toList();
        ComparisonCode code = switch (sorted.get(0).kind()) {
            case NOT_MIRRORED -> ComparisonCode.NOT_MIRRORED;
            case NOT_MIRRORING -> ComparisonCode.NOT_MIRRORING;
            case LASTING, PASSING -> ComparisonCode.LAG;
        };
        String found = joined(texts, IN_MESSAGE, "; ");
        String message = code != ComparisonCode.LAG
                ? "partitions that are not replicating cannot catch up: " + found + ". `mirrorctl describe " + mirror
                        + "` shows how to recover or resume them; or omit their topics with --topics"
                : (timedOut ? "timed out: " : "") + found;
        return new Outcome(false, message, -1, 0, lines(sorted).details(code));
    }

    /** Returns as many of the obstacles as an outcome holds. */
    static ObstacleLines lines(List<Obstacle> obstacles) {
        return ObstacleLines.ranked(
                obstacles.stream()
                        .map(one -> new ObstacleLines.Line(one.cause(), line(one.text())))
                        .toList(),
                IN_DETAILS);
    }

    /**
     * Describes the partitions that were written to last.
     *
     * @param producers the recent producers, by partition
     */
    static String writes(Set<TopicPartition> written, Map<TopicPartition, List<String>> producers) {
        List<String> texts = written.stream()
                .sorted(PartitionMaps.BY_NAME)
                .map(partition -> partition + " ("
                        + joined(producers.getOrDefault(partition, List.of("no known producer")), IN_MESSAGE, ", ")
                        + ")")
                .toList();
        return "producers are still writing on the source, to " + joined(texts, IN_MESSAGE, ", ");
    }

    private static String joined(List<String> texts, int most, String separator) {
        return lines(texts, most).joined(separator);
    }

    private static NameList lines(List<String> texts, int most) {
        return NameList.first(texts.stream().map(PromotionReport::line).toList(), most);
    }

    private static String line(String text) {
        String line = Printable.line(text);
        return line.length() > LINE_CHARS ? line.substring(0, LINE_CHARS) + "..." : line;
    }
}
