// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.report;

import io.kmirrord.cli.io.Durations;
import io.kmirrord.cli.io.Plural;
import io.kmirrord.cli.io.Sizes;
import io.kmirrord.cli.io.TextTable;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Output of {@code lag}. Immutable.
 *
 * @param at in UTC
 * @param sourceAwaySince in UTC, when the source last answered; null while it answers
 * @param total of all topics
 * @param topics the one that is furthest behind first
 */
public record LagReport(
        String mirror, String at, @Nullable String sourceAwaySince, TopicLag total, List<TopicLag> topics)
        implements Report {
    /** Topics in a table: the rest is behind by less. */
    private static final int SHOWN = 20;

    public static LagReport of(MirrorReport mirror, long nowMs) {
        var live = mirror.topics().stream()
                .filter(topic -> !topic.desired().equals("STOPPED"))
                .toList();
        return new LagReport(
                mirror.mirror(),
                Durations.utc(nowMs),
                mirror.sourceAwaySince(),
                TopicLag.of(
                        "all",
                        live.stream()
                                .flatMap(topic -> topic.partitions().stream())
                                .toList()),
                live.stream()
                        .map(topic -> TopicLag.of(topic.topic(), topic.partitions()))
                        .sorted(Comparator.comparing(
                                TopicLag::records, Comparator.nullsLast(Comparator.reverseOrder())))
                        .toList());
    }

    @Override
    public String print() {
        if (topics.isEmpty()) {
            return "mirror " + mirror + " is not replicating any topics";
        }
        var table = new TextTable("TOPIC", "RECORDS", "BYTES", "BEHIND", "WRITTEN/S", "COPIED/S", "TREND");
        topics.stream().limit(SHOWN).forEach(lag -> row(table, lag));
        if (topics.size() > 1) {
            row(table, total);
        }
        var more = topics.size() <= SHOWN
                ? ""
                : System.lineSeparator() + "and " + Plural.of(topics.size() - SHOWN, "more topic") + " not listed";
        if (total.unknown() > 0) {
            more += System.lineSeparator() + "lag is unknown for " + Plural.of(total.unknown(), "partition")
                    + "; run `mirrorctl describe " + mirror + "`";
        }
        var away = sourceAwaySince == null
                ? ""
                : "no response from the source since " + sourceAwaySince + ": the actual lag may be higher"
                        + System.lineSeparator();
        return away + table + more;
    }

    private static void row(TextTable table, TopicLag lag) {
        table.row(
                lag.topic(),
                lag.records() == null ? "-" : lag.records(),
                Sizes.text(lag.bytes()),
                Durations.behind(lag.behindMs()),
                lag.writtenPerSecond() == null ? "-" : lag.writtenPerSecond(),
                lag.copiedPerSecond() == null ? "-" : lag.copiedPerSecond(),
                lag.trend());
    }
}
