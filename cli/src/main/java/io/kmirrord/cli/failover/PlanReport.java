// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failover;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.kmirrord.cli.base.facts.Figure;
import io.kmirrord.cli.base.facts.Heartbeats;
import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.cli.base.io.Sizes;
import io.kmirrord.cli.base.io.TextTable;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.base.report.CauseRow;
import io.kmirrord.cli.base.report.FindingReport;
import io.kmirrord.cli.base.report.MirrorReport;
import io.kmirrord.cli.base.report.MoveFinding;
import io.kmirrord.cli.base.report.RecoveryPointReport;
import io.kmirrord.cli.base.report.Report;
import io.kmirrord.cli.base.report.Screen;
import io.kmirrord.cli.base.report.TopicReport;
import io.kmirrord.cli.status.TopicLag;
import io.kmirrord.model.assessment.Consequence;
import io.kmirrord.model.assessment.Evidence;
import io.kmirrord.model.assessment.FindingCode;
import io.kmirrord.model.assessment.Move;
import io.kmirrord.model.assessment.MoveEffect;
import io.kmirrord.model.assessment.MoveTable;
import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.view.ObstacleLines;
import io.kmirrord.model.view.RecoveryPoint;
import io.kmirrord.model.view.Skipped;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Output of {@code plan failover} and {@code plan promote}: the data that an immediate stop would leave behind. Immutable.
 *
 * @param verb failover or promote
 * @param sourceClusterId null if the source never responded
 * @param sourceAwaySince in UTC, when the source last responded; null while it responds
 * @param total of all topics
 * @param topics that are not stopped yet
 * @param openTransactions first offset that an open transaction holds back, by partition
 * @param transactionsUnknown partitions whose leader did not respond
 * @param blocked partitions that cannot be stopped now, by reason
 * @param groups whose offsets are not those of the source, and why
 * @param loss the lag and the gaps, in offsets
 * @param readinessUnknown partitions whose ISR or {@code min.insync.replicas} could not be read
 * @param missingTopics matching topics that are not replicated, or only in part
 * @param warnings other findings, and consequences of the operation
 * @param findings with their effects on the operation
 * @param obstacles for which the comparison with the source would reject a promotion, regardless of accepted findings; null if none is
 *     known
 * @param recoveryPoint the total of the sets that a failover would rewind; null if there are none
 * @param left the topics that would stay read-only, because they have no recent recovery point; null if there are none
 * @param assessed the mirror that the plan is about
 * @param notes the warnings that are neither findings nor about single topics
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
        @Nullable List<String> obstacles,
        @Nullable RecoveryPoint recoveryPoint,
        @Nullable List<String> left,
        @JsonIgnore Optional<SetsReport> sets,
        @JsonIgnore MirrorReport assessed,
        @JsonIgnore List<String> notes)
        implements Report {

    /**
     * Builds the plan from the known state of a mirror.
     *
     * @param open as {@link #openTransactions}; -1 for a partition without one
     */
    public static PlanReport of(
            String verb,
            MirrorReport mirror,
            List<MoveFinding> findings,
            ObstacleLines obstacles,
            String destinationClusterId,
            Map<TopicPartition, Long> open,
            Heartbeats heartbeats,
            Optional<SetsReport> sets,
            List<String> notes) {
        var live = mirror.topics().stream()
                .filter(topic -> !topic.desired().equals("STOPPED"))
                .toList();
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
                TopicLag.total(mirror),
                TopicLag.each(mirror),
                transactions,
                partitions.size() - open.size(),
                blocked(mirror, live, heartbeats),
                mirror.notSynced().stream()
                        .filter(one -> one.kind().equals("group"))
                        .toList(),
                Figure.of(mirror.assessment().loss()),
                (int) mirror.evidence().partitions().stream()
                        .filter(one -> one.isActive() && one.local().isMinIsrUnknown())
                        .count(),
                scope(mirror, FindingCode.TOPIC_MISSING),
                Stream.of(texts(mirror, findings), older(mirror, SyncReason.SOURCE_ONLY), notes.stream())
                        .flatMap(texts -> texts)
                        .toList(),
                findings,
                obstacles.lines().isEmpty() ? null : new NameList(obstacles.texts(), obstacles.omitted()).lines(),
                sets.map(one -> one.outcome().point()).orElse(null),
                sets.map(SetsReport::closed).filter(closed -> !closed.isEmpty()).orElse(null),
                sets,
                mirror,
                notes);
    }

    private static Map<String, List<String>> blocked(
            MirrorReport mirror, List<TopicReport> live, Heartbeats heartbeats) {
        Set<String> underMinIsr = Set.copyOf(scope(mirror, FindingCode.UNDER_MIN_ISR));
        var blocked = new TreeMap<String, List<String>>();
        for (var topic : live) {
            for (var row : topic.partitions()) {
                var leader = row.leader();
                var reason = !topic.reason().isEmpty()
                        ? topic.reason()
                        : leader == null ? "has no leader" : heartbeats.problem(leader);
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
        return blocked;
    }

    private static Stream<String> texts(MirrorReport mirror, List<MoveFinding> findings) {
        return mirror.findings().stream()
                .filter(one -> findings.stream().anyMatch(relevant -> relevant.code() == one.code()))
                .map(FindingReport::text);
    }

    private static Stream<String> older(MirrorReport mirror, Set<String> reasons) {
        return mirror.notSynced().stream()
                .filter(one -> reasons.contains(one.reason()))
                .map(one -> one.kind() + " " + one.name() + " " + one.fact());
    }

    private static List<String> scope(MirrorReport mirror, FindingCode code) {
        return mirror.assessment().findings().stream()
                .filter(finding -> finding.code() == code)
                .flatMap(finding -> finding.scope().stream())
                .toList();
    }

    @Override
    public String print() {
        return print(false);
    }

    @Override
    public String print(boolean all) {
        if (topics.isEmpty() && !isPromotion() && !assessed.evidence().drilled().isEmpty()) {
            return verb + " " + mirror + " would make the drill permanent, with its test records"
                    + System.lineSeparator() + Screen.LOST + ": " + loss.text() + "." + System.lineSeparator()
                    + "Next: to remove the test records, first run `mirrorctl end-drill " + mirror
                    + "`, which needs no source.";
        }
        if (topics.isEmpty()) {
            return verb + " " + mirror + " would change nothing: the mirror has no active topics";
        }
        List<TopicReport> present = assessed.topics().stream()
                .filter(topic ->
                        !topic.desired().equals("STOPPED") && topic.reason().isEmpty())
                .toList();
        Screen screen = new Screen(
                verb + " " + mirror + (hasBlockingFinding() || obstacles != null ? " is blocked; it" : "")
                        + " would make " + Plural.of(present.size() - (left == null ? 0 : left.size()), "topic")
                        + " from cluster "
                        + (sourceClusterId == null ? "(unknown)" : sourceClusterId) + " writable in cluster "
                        + destinationClusterId,
                all);
        List<CauseRow> rows = MoveFinding.rows(findings);
        List<CauseRow> waiting = waiting(present);
        Map<String, List<CauseRow>> explained = rows.stream()
                .filter(row -> row.consequence() == Consequence.NOT_READY)
                .collect(Collectors.groupingBy(row -> row.items().topic()));
        screen.causes(
                Stream.concat(
                                rows.stream(),
                                waiting.stream()
                                        .filter(one -> explained
                                                .getOrDefault(one.items().topic(), List.of())
                                                .stream()
                                                .noneMatch(row -> row.items()
                                                        .includes(
                                                                one.items().topic(),
                                                                one.items()
                                                                        .names()
                                                                        .get(0)))))
                        .toList(),
                false);
        List<String> facts = new ArrayList<>();
        // Most obstacles are also findings, which have their own rows.
        if (obstacles != null && (all || !hasBlockingFinding())) {
            facts.addAll(screen.some(
                    obstacles.stream().map(text -> "blocked: " + text).toList()));
        }
        notes.forEach(note -> facts.add("warning: " + note));
        sets.ifPresent(one -> facts.addAll(one.preview()));
        facts.addAll(List.of(written(), transactions(), readiness(present, !waiting.isEmpty())));
        facts.addAll(screen.some(groups.stream()
                .filter(group -> all || !SyncReason.isProblem(group.reason()))
                .map(group -> "offsets not synced: group " + group.name() + " " + group.text())
                .toList()));
        facts.addAll(screen.some(
                older(assessed, Set.of(SyncReason.OLDER_ON_SOURCE.name())).toList()));
        screen.facts(facts);
        screen.paragraph(table(all));
        screen.closing(isPromotion() ? "Not replicated" : Screen.LOST, lost(rows));
        screen.closing("Next", next());
        return screen.print();
    }

    private boolean hasBlockingFinding() {
        return findings.stream().anyMatch(MoveFinding::blocks);
    }

    private boolean isPromotion() {
        return verb.equals(Move.PROMOTE.command());
    }

    /** Returns the blocked partitions that exist. The findings do not say that a FAILED one also lacks its leader or daemon. */
    private List<CauseRow> waiting(List<TopicReport> present) {
        Map<String, String> topicOf = new HashMap<>();
        for (TopicReport topic : present) {
            topic.partitions().forEach(row -> topicOf.put(topic.topic() + "-" + row.partition(), topic.topic()));
            if (topic.partitions().isEmpty()) {
                topicOf.put(topic.topic(), topic.topic());
            }
        }
        FindingCode code = FindingCode.NOT_IN_DESIRED_STATE;
        List<CauseRow> rows = new ArrayList<>();
        blocked.forEach((reason, names) -> names.forEach(name -> Optional.ofNullable(topicOf.get(name))
                .ifPresent(topic -> rows.add(new CauseRow(
                        Consequence.NOT_READY,
                        code.severity(),
                        CauseRow.Items.partitions(topic, List.of(name)),
                        reason,
                        reason,
                        List.of(code.name()),
                        List.of())))));
        return rows;
    }

    private String lost(List<CauseRow> rows) {
        Long offsets = loss.offsets();
        if (offsets == null) {
            return "unknown, because " + loss.reason();
        }
        List<String> details = new ArrayList<>();
        if (!offsets.equals(total.records())) {
            details.add("including gaps" + (missingTopics.isEmpty() ? "" : " and missing topics")
                    + (assessed.evidence().drilled().isEmpty() ? "" : " and topics in a drill"));
        } else if (offsets > 0 && total.bytes() != null) {
            details.add("about " + Sizes.text(total.bytes()));
        }
        if (total.behindMs() != null && total.behindMs() > 0) {
            details.add(Durations.text(total.behindMs()) + " behind");
        }
        if (total.unknown() > 0) {
            details.add("unknown for " + Plural.of(total.unknown(), "partition"));
        }
        return loss.text()
                + RecoveryPointReport.plusTruncation(recoveryPoint)
                + (details.isEmpty() ? "" : " (" + String.join(", ", details) + ")")
                + MoveFinding.uncounted(rows)
                + (loss.reason() == null ? "" : "; there may be more: " + loss.reason());
    }

    private String next() {
        if (obstacles != null && !hasBlockingFinding()) {
            return "resolve what blocks the move, or select the other topics with --topics; --accept does not override it";
        }
        if (isPromotion()) {
            return MoveFinding.unblocking(mirror, findings)
                    .orElse(
                            "stop the clients on the source, then run promote with the same options; it waits until the replication lag is zero");
        }
        String failover = "run failover with the same options, which cannot be undone"
                + (left == null ? "" : ". It prints the choices for the topics that stay read-only");
        if (!(assessed.evidence().coverage() instanceof Evidence.Listed)) {
            return "if the source is lost, " + failover;
        }
        boolean needsRepair = MoveTable.entries(Move.PROMOTE, assessed.evidence()).stream()
                .map(MoveTable.Entry::rule)
                .anyMatch(rule -> rule.on(Move.PROMOTE) == MoveEffect.BLOCKS && !rule.isTransient());
        return (needsRepair
                        ? "the source responds, but a move without loss is blocked; `plan promote` shows why. Resolve that, or "
                        : "the source responds, so prefer switchover or promote, which wait for its records. Otherwise ")
                + failover;
    }

    private String readiness(List<TopicReport> present, boolean waiting) {
        if (waiting) {
            return isPromotion()
                    ? "promote waits up to --timeout for partitions that lack a leader, a daemon or in-sync replicas"
                    : "partitions that lack a leader, a daemon or in-sync replicas become writable automatically once they have them";
        }
        String every = blocked.isEmpty() ? "every partition" : "every existing partition";
        Set<String> existing = present.stream().map(TopicReport::topic).collect(Collectors.toSet());
        long unchecked = assessed.evidence().partitions().stream()
                .filter(one -> existing.contains(one.topic()) && one.local().isMinIsrUnknown())
                .count();
        return unchecked == 0
                ? every + " has a leader, a running daemon and enough in-sync replicas"
                : every + " has a leader and a running daemon; min.insync.replicas could not be checked for "
                        + Plural.of(unchecked, "partition");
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

    /** A summary lists the topics with the most unreplicated records. */
    private List<String> table(boolean all) {
        List<TopicLag> lagging = topics.stream()
                .filter(topic -> topic.records() == null || topic.records() > 0)
                .sorted(Comparator.comparingLong((TopicLag topic) -> Objects.requireNonNullElse(topic.records(), 0L))
                        .reversed())
                .toList();
        int shown = all ? lagging.size() : Math.min(lagging.size(), Screen.SOME);
        TextTable table = new TextTable("TOPIC", "RECORDS", "BYTES", "BEHIND", "WRITTEN/S");
        lagging.subList(0, shown)
                .forEach(topic -> table.row(
                        topic.topic(),
                        topic.records() == null ? "-" : topic.records(),
                        Sizes.text(topic.bytes()),
                        Durations.behind(topic.behindMs()),
                        topic.writeRate()));
        if (shown == lagging.size()) {
            return shown == 0 ? List.of() : List.of(table.toString());
        }
        long unknown = lagging.stream()
                .skip(shown)
                .filter(topic -> topic.records() == null)
                .count();
        return List.of(
                table.toString(),
                Screen.more(lagging.size() - shown, "topic")
                        + (unknown == 0 ? "" : "; unknown for " + unknown + " of them"));
    }
}
