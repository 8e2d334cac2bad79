// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.status;

import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.cli.base.io.Sizes;
import io.kmirrord.cli.base.io.TextTable;
import io.kmirrord.cli.base.report.FindingReport;
import io.kmirrord.cli.base.report.MirrorReport;
import io.kmirrord.cli.base.report.Report;
import io.kmirrord.model.assessment.FindingCode;
import io.kmirrord.model.settings.Plural;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Output of {@code lag}. Immutable.
 *
 * @param at in UTC
 * @param sourceAwaySince in UTC, when the source last responded; null while it responds
 * @param total of all topics
 * @param topics ordered by lag, highest first
 * @param uncounted findings about topics that the figures may leave out
 */
public record LagReport(
        String mirror,
        String at,
        @Nullable String sourceAwaySince,
        TopicLag total,
        List<TopicLag> topics,
        List<String> uncounted)
        implements Report {
    /** The number of topics in a table; the others have less lag. */
    private static final int SHOWN = 20;

    public static LagReport of(MirrorReport mirror, long nowMs) {
        return new LagReport(
                mirror.mirror(),
                Durations.utc(nowMs),
                mirror.sourceAwaySince(),
                TopicLag.total(mirror),
                TopicLag.each(mirror).stream()
                        .sorted(Comparator.comparing(
                                TopicLag::records, Comparator.nullsLast(Comparator.reverseOrder())))
                        .toList(),
                mirror.findings().stream()
                        .filter(finding -> finding.code() == FindingCode.TOPIC_MISSING
                                || finding.code() == FindingCode.DISCOVERY_STALE)
                        .map(FindingReport::text)
                        .toList());
    }

    @Override
    public String print() {
        if (topics.isEmpty()) {
            return "mirror " + mirror + " is not replicating any topics" + caveats();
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
        return away + table + more + caveats();
    }

    private String caveats() {
        StringBuilder text = new StringBuilder();
        if (total.unconfirmed() > 0 && sourceAwaySince == null) {
            text.append(System.lineSeparator())
                    .append("the actual lag may be higher: the end offsets of "
                            + Plural.of(total.unconfirmed(), "partition") + " are not current; the oldest is from "
                            + total.asOf());
        }
        uncounted.forEach(finding -> text.append(System.lineSeparator())
                .append("possibly not counted: " + finding + "; run `mirrorctl describe " + mirror + "`"));
        return text.toString();
    }

    private static void row(TextTable table, TopicLag lag) {
        table.row(
                lag.topic(),
                lag.records() == null ? "-" : lag.records(),
                Sizes.text(lag.bytes()),
                Durations.behind(lag.behindMs()),
                lag.writeRate(),
                lag.copiedPerSecond() == null ? "-" : lag.copiedPerSecond(),
                lag.trend());
    }
}
