// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import io.kmirrord.model.survey.SourceSurvey;
import io.kmirrord.model.view.Coordinated;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.statemachine.RefusalCode;
import io.kmirrord.statemachine.StateName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Everything that is known about a mirror, or about some of its topics. Immutable.
 *
 * @param partitions of the topics that were started; a coordinator, which judges only the mirror as a whole, passes none
 * @param reports the newest report of skipped items, by subject
 * @param coordinated from the heartbeat of a running coordinator; null if there is none
 * @param nodes running brokers without a working daemon or bridge
 * @param coverage whether the source has matching partitions that are not among {@code partitions}
 */
public record Evidence(
        List<PartitionEvidence> partitions,
        Map<String, RecordValue.SyncReport> reports,
        @Nullable Coordinated coordinated,
        List<Node> nodes,
        Coverage coverage) {

    /**
     * A running broker that cannot act for mirror partitions.
     *
     * @param unlinked whether its daemon runs and reports that the bridge is not linked; otherwise the daemon is down
     */
    public record Node(int id, boolean unlinked) {}

    /** Knowledge of the source's topics. */
    public sealed interface Coverage {}

    /** The source's topics were listed for this assessment. {@code unmirrored} are missing on the destination. */
    public record Listed(List<Unmirrored> unmirrored) implements Coverage {
        public Listed {
            unmirrored = List.copyOf(unmirrored);
        }
    }

    /** The source was not queried, so it may have more topics and records. {@code reason} is a clause. */
    public record NotListed(String reason) implements Coverage {}

    /** A matching partition of the source that the mirror does not replicate, or a topic whose partitions are unknown. */
    public record Unmirrored(String topic, SourceEnd source) {}

    public Evidence {
        partitions = List.copyOf(partitions);
        reports = Map.copyOf(reports);
        nodes = List.copyOf(nodes);
    }

    /** Returns this with other partitions and another coverage. */
    public Evidence with(List<PartitionEvidence> others, Coverage newCoverage) {
        return new Evidence(others, reports, coordinated, nodes, newCoverage);
    }

    /** Returns the evidence about the topics with matching names. Skipped topics that a report does not name stay counted. */
    public Evidence only(Predicate<String> wanted) {
        Map<String, RecordValue.SyncReport> narrowed =
                reportsWithout(one -> topicOf(one).filter(wanted.negate()).isPresent());
        Coverage rest = coverage instanceof Listed
                ? new Listed(unmirrored().stream()
                        .filter(one -> wanted.test(one.topic()))
                        .toList())
                : coverage;
        return new Evidence(
                partitions.stream().filter(one -> wanted.test(one.topic())).toList(),
                narrowed,
                coordinated,
                nodes,
                rest);
    }

    /**
     * Returns this without the topics that discovery counted as missing, and that have been started since.
     *
     * @param described whether a topic was found on the destination for this evidence
     */
    public Evidence withoutOutdatedItems(Predicate<String> described) {
        Set<String> replicated = partitions.stream()
                .filter(one -> one.isActive()
                        && one.state() == StateName.MIRRORING
                        && !one.local().deleted())
                .map(PartitionEvidence::topic)
                .filter(described)
                .collect(Collectors.toSet());
        // Discovery can notice a recreated source topic before its partitions fail.
        Predicate<Skipped> outdated = one -> one.offsets() != null
                && replicated.contains(one.name())
                && !one.reason().equals(SourceSurvey.SOURCE_TOPIC_RECREATED);
        return new Evidence(partitions, reportsWithout(outdated), coordinated, nodes, coverage);
    }

    private Map<String, RecordValue.SyncReport> reportsWithout(Predicate<Skipped> removed) {
        Map<String, RecordValue.SyncReport> narrowed = new HashMap<>();
        reports.forEach((subject, report) -> {
            List<Skipped> kept = new ArrayList<>();
            Map<String, Integer> counts = new HashMap<>(report.counts());
            for (Skipped one : report.skipped()) {
                if (removed.test(one)) {
                    counts.computeIfPresent(one.reason(), (reason, count) -> count - 1);
                } else {
                    kept.add(one);
                }
            }
            narrowed.put(subject, new RecordValue.SyncReport(kept, counts, report.atMs()));
        });
        return narrowed;
    }

    /** Returns whether the source keeps confirming the end offset of some partition, so that it is not lost. */
    public boolean sourceResponds() {
        return partitions.stream().anyMatch(one -> one.source().isCurrent() && !one.sourceUnreachable());
    }

    /** Returns whether the partitions or discovery report that the source does not respond, and no partition contradicts them. */
    public boolean isSourceLost() {
        return !sourceResponds()
                && (PartitionFindings.isSourceUnreachable(partitions)
                        || Stream.ofNullable(reports.get(Coordinated.DISCOVERY))
                                .anyMatch(report ->
                                        report.counts().getOrDefault(RefusalCode.SOURCE_UNREACHABLE.name(), 0) > 0));
    }

    /** Returns the topics that are stopped for a drill. */
    public Set<String> drilled() {
        return Stream.ofNullable(reports.get(MirrorReports.DRILL))
                .flatMap(report -> report.skipped().stream())
                .map(Skipped::name)
                .collect(Collectors.toSet());
    }

    static Optional<String> topicOf(Skipped item) {
        return switch (item.kind()) {
            case "topic" -> Optional.of(item.name());
            case "partition" -> Optional.of(item.name().replaceFirst("-[0-9]+$", ""));
            default -> Optional.empty();
        };
    }

    /** Returns the matching partitions that the mirror is known not to replicate. */
    public List<Unmirrored> unmirrored() {
        return coverage instanceof Listed listed ? listed.unmirrored() : List.of();
    }
}
