// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The verdict on a mirror, which every command, metric and alert uses. Immutable.
 *
 * @param lag offsets that remain to be replicated, in all topics that are not stopped
 * @param loss offsets that a failover of these topics, and of those in a drill, would leave behind: the lag and the gaps
 * @param lagByTopic the parts of {@code lag}, including matching topics that are not mirrored
 * @param findings most urgent first
 */
public record Assessment(
        Health health, List<Finding> findings, Quantity lag, Quantity loss, SortedMap<String, Quantity> lagByTopic) {

    public Assessment {
        findings = List.copyOf(findings);
        lagByTopic = Collections.unmodifiableSortedMap(new TreeMap<>(lagByTopic));
    }

    /**
     * Assesses a mirror. Pure.
     *
     * @param nowMs wall clock; it only dates figures that have no other time
     */
    public static Assessment of(Evidence evidence, long nowMs) {
        List<Finding> findings = findings(evidence);
        Health health = findings.stream()
                .map(Finding::severity)
                .max(Comparator.naturalOrder())
                .orElse(evidence.partitions().isEmpty() ? Health.UNKNOWN : Health.HEALTHY);
        SortedMap<String, Quantity> lags = byTopic(evidence, Set.of(), Loss::lag, nowMs);
        return new Assessment(
                health,
                findings,
                total(evidence, lags, nowMs),
                total(
                        evidence,
                        Loss.withMissingTopics(byTopic(evidence, evidence.drilled(), Loss::of, nowMs), evidence),
                        nowMs),
                lags);
    }

    /** Returns whether any finding has a code. */
    public boolean has(FindingCode code) {
        return findings.stream().anyMatch(finding -> finding.code() == code);
    }

    private static SortedMap<String, Quantity> byTopic(
            Evidence evidence, Set<String> alsoStopped, Function<PartitionEvidence, Quantity> measure, long nowMs) {
        Map<String, List<Quantity>> parts = new TreeMap<>();
        evidence.partitions().stream()
                .filter(one -> one.isActive() || alsoStopped.contains(one.topic()))
                .forEach(one -> parts.computeIfAbsent(one.topic(), topic -> new ArrayList<>())
                        .add(measure.apply(one)));
        evidence.unmirrored()
                .forEach(one -> parts.computeIfAbsent(one.topic(), topic -> new ArrayList<>())
                        .add(Loss.ofUnmirrored(one.source())));
        SortedMap<String, Quantity> sums = new TreeMap<>();
        parts.forEach((topic, ofTopic) -> sums.put(topic, Quantity.sum(ofTopic, nowMs)));
        return sums;
    }

    private static Quantity total(Evidence evidence, Map<String, Quantity> topics, long nowMs) {
        Quantity sum = Quantity.sum(topics.values(), nowMs);
        if (!(evidence.coverage() instanceof Evidence.NotListed missing)) {
            return sum;
        }
        return sum instanceof Quantity.AtLeast bound
                ? new Quantity.AtLeast(bound.value(), bound.asOfMs(), missing.reason())
                : sum.atLeast(missing.reason());
    }

    private static List<Finding> findings(Evidence evidence) {
        List<PartitionEvidence> partitions = evidence.partitions();
        boolean outage = PartitionFindings.isSourceUnreachable(partitions);
        boolean stopped = !partitions.isEmpty() && partitions.stream().noneMatch(PartitionEvidence::isActive);
        List<Finding> findings = new ArrayList<>(PartitionFindings.of(partitions, outage));
        findings.addAll(SyncFindings.ofReports(RecoverySearch.syncsOnly(evidence.reports()), outage));
        findings.addAll(MirrorReports.findings(evidence.reports()));
        if (outage) {
            findings.add(new Finding(FindingCode.SOURCE_UNREACHABLE, "", 1, List.of(), -1));
        } else if (!stopped && (evidence.coordinated() != null || !partitions.isEmpty())) {
            findings.addAll(SyncFindings.ofRounds(evidence.coordinated()));
        }
        if (!stopped) {
            // Also during an outage, when it matters most: the search does not need the source.
            findings.addAll(RecoverySearch.findings(evidence));
            addNodes(findings, evidence, FindingCode.BRIDGE_NOT_LINKED, true);
            addNodes(findings, evidence, FindingCode.DAEMON_DOWN, false);
        }
        addUnreported(findings, evidence);
        findings.sort(Comparator.comparing(Finding::code));
        return findings;
    }

    private static void addNodes(List<Finding> findings, Evidence evidence, FindingCode code, boolean unlinked) {
        List<String> ids = evidence.nodes().stream()
                .filter(node -> node.unlinked() == unlinked)
                .map(node -> Integer.toString(node.id()))
                .toList();
        if (!ids.isEmpty()) {
            findings.add(Finding.of(code, ids));
        }
    }

    /** Discovery does not report a topic whose pattern is not started, and does not run without the source. */
    private static void addUnreported(List<Finding> findings, Evidence evidence) {
        List<String> reported = findings.stream()
                .filter(finding -> finding.code() == FindingCode.TOPIC_MISSING)
                .flatMap(finding -> finding.scope().stream())
                .toList();
        List<String> topics = Stream.concat(
                        evidence.unmirrored().stream().map(Evidence.Unmirrored::topic),
                        evidence.partitions().stream()
                                .filter(one -> one.isActive() && one.local().deleted())
                                .map(PartitionEvidence::topic))
                .distinct()
                .filter(topic -> !reported.contains(topic))
                .toList();
        if (!topics.isEmpty()) {
            findings.add(Finding.of(FindingCode.TOPIC_MISSING, topics));
        }
    }
}
