// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.report;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.kmirrord.cli.facts.Figure;
import io.kmirrord.cli.facts.Heartbeats;
import io.kmirrord.cli.io.Durations;
import io.kmirrord.cli.io.Plural;
import io.kmirrord.cli.io.Sizes;
import io.kmirrord.cli.io.TextTable;
import io.kmirrord.cli.plan.Texts;
import io.kmirrord.statemachine.assessment.FindingCode;
import io.kmirrord.statemachine.assessment.Quantity;
import io.kmirrord.statemachine.assessment.SkipReasons;
import io.kmirrord.statemachine.view.Skipped;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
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
 * @param loss the lag and the gaps, in offsets
 * @param readinessUnknown partitions whose ISR or {@code min.insync.replicas} could not be read
 * @param missingTopics matching topics that are not replicated, or only in part
 * @param warnings other findings, and consequences of the operation
 * @param findings with their effects on the operation
 * @param notes the warnings that are not findings
 * @param opened topics that would become writable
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
        List<Skipped> groups,
        Figure loss,
        int readinessUnknown,
        List<String> missingTopics,
        List<String> warnings,
        List<MoveFinding> findings,
        @JsonIgnore List<String> notes,
        @JsonIgnore int opened)
        implements Report {
    private static final int GROUPS_SHOWN = 10;

    private static final String EXACTLY_ONCE =
            "exactly-once applications, including Kafka Streams, can have wrong state after a failover, without any error; keep them stopped until you have rebuilt it: /usr/share/doc/kmirrord/runbooks/failover.md#recover-exactly-once-applications";

    /**
     * Reads it off what is known of a mirror.
     *
     * @param open as {@link #openTransactions}; -1 for a partition without one
     */
    public static PlanReport of(
            String verb,
            MirrorReport mirror,
            List<MoveFinding> findings,
            String destinationClusterId,
            Map<TopicPartition, Long> open,
            Heartbeats heartbeats,
            List<String> furtherNotes) {
        var live = mirror.topics().stream()
                .filter(topic -> !topic.desired().equals("STOPPED"))
                .toList();
        Set<String> underMinIsr = Set.copyOf(scope(mirror, FindingCode.UNDER_MIN_ISR));
        var blocked = new TreeMap<String, List<String>>();
        for (var topic : live) {
            for (var row : topic.partitions()) {
                var leader = row.leader();
                var reason = leader == null ? "has no leader" : heartbeats.problem(leader);
                if (reason.isEmpty() && underMinIsr.contains(topic.topic() + "-" + row.partition())) {
                    reason = "has fewer in-sync replicas than min.insync.replicas";
                }
                if (!reason.isEmpty()) {
                    blocked.computeIfAbsent(reason, name -> new ArrayList<>())
                            .add(topic.topic() + "-" + row.partition());
                }
            }
        }
        live.stream()
                .filter(topic -> topic.partitions().isEmpty())
                .forEach(topic -> blocked.computeIfAbsent(
                                topic.reason().isEmpty() ? "cannot be described" : topic.reason(),
                                name -> new ArrayList<>())
                        .add(topic.topic()));
        var transactions = new TreeMap<String, Long>();
        open.forEach((partition, offset) -> transactions.put(partition.toString(), offset));
        transactions.values().removeIf(offset -> offset < 0);
        var partitions =
                live.stream().flatMap(topic -> topic.partitions().stream()).toList();
        List<String> notes = Stream.concat(notes(verb, mirror).stream(), furtherNotes.stream())
                .toList();
        return new PlanReport(
                verb,
                mirror.mirror(),
                mirror.sourceClusterId(),
                destinationClusterId,
                mirror.sourceAwaySince(),
                TopicLag.total(mirror),
                TopicLag.each(mirror),
                transactions,
                partitions.size() - open.size(),
                blocked,
                mirror.notSynced().stream()
                        .filter(one -> one.kind().equals("group"))
                        .toList(),
                Figure.of(mirror.assessment().loss()),
                (int) mirror.evidence().partitions().stream()
                        .filter(one -> one.isActive() && one.local().isMinIsrUnknown())
                        .count(),
                scope(mirror, FindingCode.TOPIC_MISSING),
                Stream.concat(texts(mirror, findings), notes.stream()).toList(),
                findings,
                notes,
                live.size());
    }

    private static Stream<String> texts(MirrorReport mirror, List<MoveFinding> findings) {
        return mirror.findings().stream()
                .filter(one -> findings.stream().anyMatch(relevant -> relevant.code() == one.code()))
                .map(FindingReport::text);
    }

    private static List<String> notes(String verb, MirrorReport mirror) {
        return Stream.concat(
                        mirror.notSynced().stream()
                                .filter(one -> SkipReasons.SOURCE_ONLY.contains(one.reason()))
                                .map(one -> one.kind() + " " + one.name() + " " + one.text()),
                        verb.equals("failover") ? Stream.of(EXACTLY_ONCE) : Stream.empty())
                .toList();
    }

    private static List<String> scope(MirrorReport mirror, FindingCode code) {
        return mirror.assessment().findings().stream()
                .filter(finding -> finding.code() == code)
                .flatMap(finding -> finding.scope().stream())
                .toList();
    }

    @Override
    public String print() {
        if (topics.isEmpty()) {
            return verb + " " + mirror + " would change nothing: the mirror has no active topics";
        }
        var lines = new ArrayList<String>();
        lines.add(verb + " " + mirror + " would make " + Plural.of(opened, "topic") + " from cluster "
                + (sourceClusterId == null ? "(unknown)" : sourceClusterId) + " writable in cluster "
                + destinationClusterId);
        lines.add("");
        lines.add(missing());
        if (loss.reason() != null) {
            lines.add((loss.offsets() == null ? "reason: " : "there may be more: ") + loss.reason());
        }
        if (loss.offsets() != null && !loss.offsets().equals(total.records())) {
            lines.add("including gaps" + (missingTopics.isEmpty() ? "" : " and missing topics") + ", the loss is "
                    + loss.text());
        }
        if (!missingTopics.isEmpty()) {
            lines.add("matching topics that are not replicated, or only in part: " + Texts.some(missingTopics));
        }
        lines.add(written());
        lines.add(transactions());
        lines.add(readiness());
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
        lines.addAll(findingsAndWarnings());
        String table = table();
        if (!table.isEmpty()) {
            lines.add("");
            lines.add(table);
        }
        return String.join(System.lineSeparator(), lines);
    }

    private List<String> findingsAndWarnings() {
        List<String> lines = new ArrayList<>(MoveFinding.lines(findings));
        if (findings.stream().anyMatch(MoveFinding::blocks)) {
            lines.add(
                    "what to do: follow the advice of `mirrorctl describe " + mirror
                            + "`, or select the other topics with --topics; --accept overrides a finding if its topics are replicating");
        }
        notes.forEach(warning -> lines.add("warning: " + warning));
        return lines;
    }

    private String missing() {
        var records = total.records();
        if (records == null) {
            return "the number of records that are not replicated is unknown";
        }
        boolean exact = total.certainty() == Quantity.Certainty.EXACT;
        List<String> details = new ArrayList<>();
        if (records > 0 && total.bytes() != null) {
            details.add("about " + Sizes.text(total.bytes()));
        }
        if (total.behindMs() != null && total.behindMs() > 0) {
            details.add(Durations.text(total.behindMs()) + " behind");
        }
        var amount = (exact ? "" : "at least ") + Plural.of(records, "record") + " not replicated"
                + (details.isEmpty() ? "" : " (" + String.join(", ", details) + ")")
                + (exact ? ", as read from the source at " : " as of ") + total.asOf()
                + (total.unknown() == 0 ? "" : ", unknown for " + Plural.of(total.unknown(), "partition"));
        if (records == 0) {
            return amount;
        }
        return amount
                + (verb.equals("promote")
                        ? "; promote would not stop the mirror while records are missing"
                        : "; unreplicated records would be lost");
    }

    private String readiness() {
        if (!blocked.isEmpty()) {
            return "blocked partitions; they become writable automatically once the cause is resolved:";
        }
        return readinessUnknown == 0
                ? "every partition has a leader, a running daemon and enough in-sync replicas"
                : "every partition has a leader and a running daemon; min.insync.replicas could not be checked for "
                        + Plural.of(readinessUnknown, "partition");
    }

    private String transactions() {
        var unknown = transactionsUnknown == 0 ? "" : "; unknown for " + Plural.of(transactionsUnknown, "partition");
        return openTransactions.isEmpty()
                ? "no open transaction was found" + unknown
                : "open transactions would be aborted in " + Texts.some(openTransactions.keySet()) + unknown;
    }

    private String written() {
        Collection<String> busy = topics.stream()
                .filter(topic -> topic.written() || (topic.writtenPerSecond() != null && topic.writtenPerSecond() > 0))
                .map(topic ->
                        topic.topic() + (topic.writtenPerSecond() == null ? "" : " (" + topic.writeRate() + "/s)"))
                .toList();
        if (!busy.isEmpty()) {
            return "producers recently wrote to the source; stop them first if possible: " + Texts.some(busy);
        }
        return topics.stream().anyMatch(topic -> topic.writtenPerSecond() == null)
                ? "the recent write rate on the source is unknown"
                : "the daemons saw no writes to the source in the last few minutes; producers may still be running";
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
                        topic.writeRate()));
        return table.isEmpty() ? "" : table.toString();
    }
}
