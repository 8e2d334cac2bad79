// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.report;

import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.model.assessment.Cause;
import io.kmirrord.model.assessment.Finding;
import io.kmirrord.model.assessment.FindingCode;
import io.kmirrord.model.assessment.Health;
import io.kmirrord.model.assessment.MoveRule;
import io.kmirrord.model.assessment.MoveTable;
import io.kmirrord.model.assessment.PartitionEvidence;
import io.kmirrord.model.assessment.Reasons;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.statemachine.RefusalCode;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Adds the names and figures of the evidence to the causes of a mirror's findings. For one thread. */
public final class CauseRows {
    private static final Reasons.Row DELETION =
            Reasons.of(FindingCode.TOPIC_MISSING, RefusalCode.DELETED_AT_DESTINATION.name());

    private final FindingReport.About mirror;
    private final Map<String, List<PartitionEvidence>> partitions;
    private final Map<String, List<Skipped>> itemsByReason;

    /** By identity, here and below: a finding can name every partition, and is looked up once for each topic. */
    private final IdentityHashMap<Finding, Set<String>> scopes = new IdentityHashMap<>();

    private final IdentityHashMap<Finding, FindingReport> words = new IdentityHashMap<>();

    public CauseRows(FindingReport.About mirror) {
        this.mirror = mirror;
        partitions = mirror.evidence().partitions().stream().collect(Collectors.groupingBy(PartitionEvidence::topic));
        itemsByReason = new TreeMap<>(mirror.evidence().reports())
                .values().stream()
                        .flatMap(report -> report.skipped().stream())
                        .collect(Collectors.groupingBy(Skipped::reason));
    }

    FindingReport words(MoveTable.Entry entry) {
        return words.computeIfAbsent(entry.finding(), finding -> FindingReport.of(finding, mirror));
    }

    /** Returns one row, or one for each reason why partitions of a topic are not in their desired state. */
    public List<CauseRow> of(Cause cause) {
        String topic = cause.topic();
        if (topic == null) {
            return List.of(withoutTopic(cause));
        }
        if (cause.main().finding().code() == FindingCode.LAGGING
                && cause.entries().size() > 1) {
            // Yielding explains the lag, and has its own remedy.
            return cause.entries().stream()
                    .flatMap(entry -> of(new Cause(topic, 1, entry.meaning(), List.of(entry), false)).stream())
                    .toList();
        }
        MoveTable.Entry main = cause.main();
        Finding finding = main.finding();
        Set<String> scope = scopes.computeIfAbsent(finding, one -> new HashSet<>(one.scope()));
        List<PartitionEvidence> all = partitions.getOrDefault(topic, List.of());
        List<PartitionEvidence> affected =
                all.stream().filter(one -> scope.contains(one.name())).toList();
        if (finding.code() == FindingCode.NOT_IN_DESIRED_STATE) {
            return affected.stream()
                    .collect(Collectors.groupingBy(CauseRows::obstacle, LinkedHashMap::new, Collectors.toList()))
                    .entrySet()
                    .stream()
                    .map(same -> row(cause, items(topic, same.getValue()), same.getKey(), same.getKey())
                            .with(cause.names(), List.of()))
                    .toList();
        }
        boolean whole = scope.contains(topic)
                || affected.isEmpty()
                || affected.size() == all.size()
                || main.rule() == MoveRule.MISSING
                || main.rule() == MoveRule.WIDER;
        String meaning = isUnreportedDeletion(cause) ? DELETION.meaning() : meaning(main);
        return List.of(row(
                cause,
                whole ? new CauseRow.Items(CauseRow.Items.TOPIC, topic, List.of(topic), 1) : items(topic, affected),
                whole && !cause.text().equals(main.meaning()) ? cause.text() : meaning,
                meaning));
    }

    private static String meaning(MoveTable.Entry entry) {
        Finding finding = entry.finding();
        return switch (finding.code()) {
            case LAGGING ->
                finding.ageMs() < 0 ? entry.meaning() : "replication lag of up to " + Durations.text(finding.ageMs());
            case RPO_NOT_IN_FORCE -> entry.meaning() + " (" + finding.reason() + ")";
            default -> entry.meaning();
        };
    }

    private static CauseRow.Items items(String topic, List<PartitionEvidence> affected) {
        return CauseRow.Items.partitions(
                topic, affected.stream().map(PartitionEvidence::name).toList());
    }

    private static String obstacle(PartitionEvidence partition) {
        if (partition.partition() == PartitionEvidence.WHOLE_TOPIC) {
            return "not yet created on the destination, or cannot be described";
        }
        return partition.local().obstacle().isEmpty()
                ? "state " + partition.state() + ", desired " + partition.desired()
                : partition.local().obstacle();
    }

    private CauseRow withoutTopic(Cause cause) {
        Finding finding = cause.main().finding();
        if (!cause.isUnnamed()
                && finding.code() != FindingCode.NOT_SYNCED
                && finding.code() != FindingCode.TOPIC_MISSING) {
            return row(cause, CauseRow.Items.MIRROR, words(cause.main()).text(), cause.text());
        }
        List<Skipped> items = itemsByReason.getOrDefault(finding.reason(), List.of());
        List<String> kinds = items.stream().map(Skipped::kind).distinct().toList();
        if (!cause.isUnnamed() && finding.scope().equals(List.of(Skipped.ALL))) {
            String text = cause.text() + " (" + String.join(", ", kinds) + ")";
            return row(cause, CauseRow.Items.MIRROR, text, cause.text());
        }
        String kind = finding.code() == FindingCode.TOPIC_MISSING
                ? CauseRow.Items.TOPIC
                : kinds.size() == 1 ? kinds.get(0) : "item";
        return row(
                cause,
                new CauseRow.Items(kind, "", cause.isUnnamed() ? List.of() : finding.scope(), cause.count()),
                cause.text(),
                cause.text());
    }

    private CauseRow row(Cause cause, CauseRow.Items items, String text, String meaning) {
        boolean removed = cause.main().rule() == MoveRule.DAMAGED;
        return new CauseRow(
                cause.consequence(),
                removed ? Health.CRITICAL : cause.main().severity(),
                items,
                text,
                meaning,
                cause.names(),
                List.of("what to do: " + remedy(cause)));
    }

    /** Discovery's message about a topic has a more specific remedy than its reason has, but does not apply to other topics. */
    private String remedy(Cause cause) {
        String topic = cause.topic();
        Finding finding = cause.main().finding();
        String general = isUnreportedDeletion(cause)
                ? DELETION.remedyFor(mirror.mirror())
                : words(cause.main()).remedy();
        if (topic == null || finding.count() > 1 || finding.code() != FindingCode.TOPIC_MISSING) {
            return general;
        }
        return itemsByReason.getOrDefault(finding.reason(), List.of()).stream()
                .filter(item -> item.name().equals(topic))
                .flatMap(item -> item.advice().stream())
                .findFirst()
                .orElse(general);
    }

    private boolean isUnreportedDeletion(Cause cause) {
        return cause.main().rule() == MoveRule.MISSING
                && cause.main().finding().reason().isEmpty()
                && partitions.getOrDefault(cause.topic(), List.of()).stream()
                        .anyMatch(one -> one.local().deleted());
    }
}
