// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.report;

import io.kmirrord.cli.facts.Heartbeats;
import io.kmirrord.cli.io.Durations;
import io.kmirrord.cli.io.Plural;
import io.kmirrord.cli.io.Sizes;
import io.kmirrord.cli.io.TextTable;
import io.kmirrord.cli.plan.Texts;
import io.kmirrord.statemachine.view.Skipped;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Output of {@code plan failover} and {@code plan promote}: what a stop would leave behind if it were done now. Immutable.
 *
 * @param verb failover or promote
 * @param sourceClusterId null if the source never answered
 * @param sourceAwaySince in UTC, when the source last answered; null while it answers
 * @param total of all topics
 * @param topics that are not stopped yet
 * @param openTransactions first offset that an open transaction holds back, by partition
 * @param transactionsUnknown partitions whose leader did not answer
 * @param blocked partitions that cannot be stopped now, by reason
 * @param groups whose offsets are not those of the source, and why
 */
public record PlanReport(
        String verb,
        String mirror,
        @Nullable String sourceClusterId,
        String destinationClusterId,
        @Nullable String sourceAwaySince,
        TopicLag total,
        List<TopicLag> topics,
        Map<String, Long> openTransactions,
        long transactionsUnknown,
        Map<String, List<String>> blocked,
        List<Skipped> groups)
        implements Report {
    private static final int GROUPS_SHOWN = 10;

    /**
     * Reads it off what is known of a mirror.
     *
     * @param open as {@link #openTransactions}; -1 for a partition without one
     */
    public static PlanReport of(
            String verb,
            MirrorReport mirror,
            String destinationClusterId,
            Map<TopicPartition, Long> open,
            Heartbeats heartbeats) {
        var live = mirror.topics().stream()
                .filter(topic -> !topic.desired().equals("STOPPED"))
                .toList();
        var blocked = new TreeMap<String, List<String>>();
        for (var topic : live) {
            for (var row : topic.partitions()) {
                var leader = row.leader();
                var reason = leader == null ? "has no leader" : heartbeats.problem(leader);
                if (!reason.isEmpty()) {
                    blocked.computeIfAbsent(reason, name -> new ArrayList<>())
                            .add(topic.topic() + "-" + row.partition());
                }
            }
        }
        var transactions = new TreeMap<String, Long>();
        open.forEach((partition, offset) -> transactions.put(partition.toString(), offset));
        transactions.values().removeIf(offset -> offset < 0);
        var partitions =
                live.stream().flatMap(topic -> topic.partitions().stream()).toList();
        return new PlanReport(
                verb,
                mirror.mirror(),
                mirror.sourceClusterId(),
                destinationClusterId,
                mirror.sourceAwaySince(),
                TopicLag.of("all", partitions),
                live.stream()
                        .map(topic -> TopicLag.of(topic.topic(), topic.partitions()))
                        .toList(),
                transactions,
                partitions.size() - open.size(),
                blocked,
                mirror.notSynced().stream()
                        .filter(one -> one.kind().equals("group"))
                        .toList());
    }

    @Override
    public String print() {
        if (topics.isEmpty()) {
            return verb + " " + mirror + " would change nothing: the mirror has no active topics";
        }
        var lines = new ArrayList<String>();
        lines.add(verb + " " + mirror + " would make " + Plural.of(topics.size(), "topic") + " from cluster "
                + (sourceClusterId == null ? "(unknown)" : sourceClusterId) + " writable in cluster "
                + destinationClusterId);
        lines.add("");
        lines.add(missing());
        lines.add(written());
        lines.add(transactions());
        lines.add(
                blocked.isEmpty()
                        ? "every known partition has a leader and a running daemon"
                        : "blocked partitions; they become writable automatically once the cause is resolved:");
        blocked.forEach((reason, names) -> lines.add("  " + reason + ": " + Texts.some(names)));
        if (!groups.isEmpty()) {
            lines.add("consumer groups whose offsets are not synced:");
            groups.stream()
                    .limit(GROUPS_SHOWN)
                    .map(group -> "  " + group.name() + " " + group.text())
                    .forEach(lines::add);
            if (groups.size() > GROUPS_SHOWN) {
                lines.add("  and " + (groups.size() - GROUPS_SHOWN) + " more; run `mirrorctl describe " + mirror
                        + " --all`");
            }
        }
        lines.add("");
        lines.add(table());
        return String.join(System.lineSeparator(), lines);
    }

    private String missing() {
        var records = total.records();
        if (records == null) {
            return "the number of unreplicated records is unknown";
        }
        var amount = "last reported lag: " + Plural.of(records, "record") + " not replicated ("
                + (total.bytes() == null ? "" : "about " + Sizes.text(total.bytes()) + ", ")
                + Durations.behind(total.behindMs()) + " behind)"
                + (total.unknown() == 0 ? "" : ", unknown for " + Plural.of(total.unknown(), "partition"));
        if (sourceAwaySince != null) {
            return amount + "; the source has not responded since " + sourceAwaySince + " and may have more";
        }
        if (records == 0) {
            return amount;
        }
        return amount
                + (verb.equals("promote")
                        ? "; promote would wait for replication"
                        : "; unreplicated records would be lost");
    }

    private String transactions() {
        var unknown = transactionsUnknown == 0 ? "" : "; unknown for " + Plural.of(transactionsUnknown, "partition");
        return openTransactions.isEmpty()
                ? "no open transaction was found" + unknown
                : "open transactions would be aborted in " + Texts.some(openTransactions.keySet()) + unknown;
    }

    private String written() {
        if (total.writtenPerSecond() == null) {
            return "the recent write rate on the source is unknown";
        }
        Collection<String> busy = topics.stream()
                .filter(topic -> topic.writtenPerSecond() != null && topic.writtenPerSecond() > 0)
                .map(topic -> topic.topic() + " (" + topic.writtenPerSecond() + "/s)")
                .toList();
        return busy.isEmpty()
                ? "the write rates reported for the source in the last few minutes round to 0 records/s; producers may still be running"
                : "producers wrote to the source in the last few minutes; stop them first if possible: "
                        + Texts.some(busy);
    }

    private String table() {
        var table = new TextTable("TOPIC", "RECORDS", "BYTES", "BEHIND", "WRITTEN/S");
        topics.stream()
                .filter(topic -> topic.records() == null || topic.records() > 0)
                .forEach(topic -> table.row(
                        topic.topic(),
                        topic.records() == null ? "-" : topic.records(),
                        Sizes.text(topic.bytes()),
                        Durations.behind(topic.behindMs()),
                        topic.writtenPerSecond() == null ? "-" : topic.writtenPerSecond()));
        return table.isEmpty() ? "no topic had lag in the last reports" : table.toString();
    }
}
