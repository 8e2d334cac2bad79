// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.report;

import io.kmirrord.cli.facts.Heartbeats;
import io.kmirrord.cli.io.Durations;
import io.kmirrord.cli.io.Sizes;
import io.kmirrord.cli.io.TextTable;
import io.kmirrord.cli.plan.Texts;
import io.kmirrord.statemachine.view.RecordValue;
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
        List<RecordValue.Skipped> groups)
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
            return verb + " " + mirror + " would do nothing: all of its topics are stopped";
        }
        var lines = new ArrayList<String>();
        lines.add(verb + " " + mirror + " would make " + topics.size() + " topics of cluster "
                + (sourceClusterId == null ? "(unknown)" : sourceClusterId) + " writable in cluster "
                + destinationClusterId);
        lines.add("");
        lines.add(missing());
        lines.add(written());
        lines.add(transactions());
        lines.add(
                blocked.isEmpty()
                        ? "all partitions can open now"
                        : "partitions that cannot open now; they do by themselves once that has passed:");
        blocked.forEach((reason, names) -> lines.add("  " + reason + ": " + Texts.some(names)));
        if (!groups.isEmpty()) {
            lines.add("groups that are not where they are at the source:");
            groups.stream()
                    .limit(GROUPS_SHOWN)
                    .map(group -> "  " + group.name() + " " + group.text())
                    .forEach(lines::add);
            if (groups.size() > GROUPS_SHOWN) {
                lines.add("  and " + (groups.size() - GROUPS_SHOWN) + " more, see describe --all");
            }
        }
        lines.add("");
        lines.add(table());
        return String.join(System.lineSeparator(), lines);
    }

    private String missing() {
        var records = total.records();
        if (records == null) {
            return "how many records of the source are not here is not known";
        }
        var amount = records + " records of the source are not here ("
                + (total.bytes() == null ? "" : "about " + Sizes.text(total.bytes()) + ", ")
                + Durations.behind(total.behindMs()) + " behind)"
                + (total.unknown() == 0 ? "" : ", not known of " + total.unknown() + " partitions");
        if (sourceAwaySince != null) {
            return amount + ", as last known: it has not answered since " + sourceAwaySince + " and may hold more";
        }
        return amount + (verb.equals("promote") ? ": it would wait for them" : ": they would be lost");
    }

    private String transactions() {
        var unknown = transactionsUnknown == 0 ? "" : "; not known of " + transactionsUnknown + " partitions";
        return openTransactions.isEmpty()
                ? "no open transaction was found" + unknown
                : "transactions are open, and would end aborted, in " + Texts.some(openTransactions.keySet()) + unknown;
    }

    private String written() {
        if (total.writtenPerSecond() == null) {
            return "whether producers still write at the source is not known";
        }
        Collection<String> busy = topics.stream()
                .filter(topic -> topic.writtenPerSecond() != null && topic.writtenPerSecond() > 0)
                .map(topic -> topic.topic() + " (" + topic.writtenPerSecond() + "/s)")
                .toList();
        return busy.isEmpty()
                ? "nobody wrote at the source in the last minutes"
                : "producers wrote at the source in the last minutes, stop them first if you can: " + Texts.some(busy);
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
        return table.isEmpty() ? "every topic is complete" : table.toString();
    }
}
