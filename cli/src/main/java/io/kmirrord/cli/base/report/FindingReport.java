// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.report;

import io.kmirrord.cli.base.facts.Observation;
import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.model.assessment.CommandTarget;
import io.kmirrord.model.assessment.Evidence;
import io.kmirrord.model.assessment.Finding;
import io.kmirrord.model.assessment.FindingCode;
import io.kmirrord.model.assessment.Health;
import io.kmirrord.model.assessment.MirrorReports;
import io.kmirrord.model.assessment.PartitionEvidence;
import io.kmirrord.model.assessment.RecoverySearch;
import io.kmirrord.model.assessment.Rehearsals;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.settings.Plural;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A finding of the assessment, in words. Immutable.
 *
 * @param reason the reason code of skipped items, or the subject of a sync; null for other findings
 * @param count affected partitions, topics, nodes or items
 * @param scope their names, as far as they are known
 * @param text a clause that says what is wrong
 */
public record FindingReport(
        FindingCode code,
        Health severity,
        @Nullable String reason,
        int count,
        List<String> scope,
        String text,
        String remedy) {

    /**
     * The facts about a mirror that a finding's text uses.
     *
     * @param partial whether the mirror has topics that the operator did not select
     */
    public record About(
            String mirror, Evidence evidence, @Nullable String sourceAwaySince, boolean partial) {
        static About of(Observation seen, Evidence evidence) {
            return new About(
                    seen.facts().mirror(),
                    evidence,
                    seen.sourceAwaySince(evidence),
                    !topics(evidence.partitions().stream())
                            .containsAll(seen.facts().topics().keySet()));
        }

        /** Returns the whole mirror if it is selected; otherwise the selected topics in a scope, or all selected ones if it has none. */
        CommandTarget target(List<String> scope) {
            if (!partial) {
                return CommandTarget.of(mirror);
            }
            Set<String> names = Set.copyOf(scope);
            Set<String> affected = topics(evidence.partitions().stream()
                    .filter(one -> names.contains(one.topic()) || names.contains(one.name())));
            return new CommandTarget(
                    mirror,
                    Commands.only(affected.isEmpty() ? topics(evidence.partitions().stream()) : affected),
                    false);
        }

        /** Returns the remedy for a lost source. */
        public String previewFailover() {
            return FindingCode.SOURCE_UNREACHABLE.remedy(target(List.of()));
        }

        private static Set<String> topics(Stream<PartitionEvidence> partitions) {
            return partitions.map(PartitionEvidence::topic).collect(Collectors.toSet());
        }
    }

    static FindingReport of(Finding finding, About mirror) {
        return new FindingReport(
                finding.code(),
                finding.severity(),
                finding.reason().isEmpty() ? null : finding.reason(),
                finding.count(),
                finding.scope(),
                text(finding, mirror),
                finding.code() == FindingCode.SOURCE_UNREACHABLE
                        ? mirror.previewFailover()
                        : MirrorReports.remedy(finding, mirror.evidence(), mirror.target(finding.scope())));
    }

    private static String text(Finding finding, About mirror) {
        String partitions = finding.count() + " of "
                + Plural.of(mirror.evidence().partitions().size(), "partition");
        String names = Texts.some(finding.scope());
        String nodes = (finding.count() == 1 ? "node " : "nodes ") + names;
        return switch (finding.code()) {
            case SOURCE_UNREACHABLE ->
                mirror.sourceAwaySince() == null
                        ? (mirror.evidence().partitions().stream().anyMatch(PartitionEvidence::sourceUnreachable)
                                ? "the source responds, but not to every daemon"
                                : "the selected partitions cannot reach their source leaders")
                        : "no response from the source since " + mirror.sourceAwaySince();
            case FORMER_SOURCE -> Plural.of(finding.count(), "topic") + " failed over to another cluster";
            case SWITCHOVER_UNFINISHED -> "unfinished switchover of " + Plural.of(finding.count(), "topic");
            case RPO_EXCEEDED, RPO_RELEASED, RPO_ORPHANED, RPO_AT_RISK, RPO_NOT_IN_FORCE ->
                RpoLimitsReport.text(finding);
            case PARTITION_FAILED -> partitions + " FAILED";
            case TOPIC_MISSING ->
                Plural.of(finding.count(), "topic") + " not replicated, or only in part"
                        + (finding.scope().isEmpty() ? "" : " (" + names + ")");
            case REPLICA_DIFFERS -> partitions + " different from the source";
            case BRIDGE_DEGRADED -> "the storage bridge is degraded: " + names;
            case DISK_LOW -> "disk.floor.bytes stops replication into " + names;
            case UNDER_MIN_ISR -> partitions + " below min.insync.replicas";
            case BRIDGE_NOT_LINKED -> "the storage bridge is not linked on " + nodes;
            case REHEARSAL_FAILED -> Rehearsals.text(finding, mirror.evidence());
            case WIDER_ACCESS -> Plural.of(finding.count(), "topic") + " more open than on the source";
            case DAEMON_DOWN -> "no working daemon on " + nodes;
            case NOT_IN_DESIRED_STATE -> partitions + " not in the desired state";
            case DRILL_RUNNING -> Plural.of(finding.count(), "topic") + " not replicated during a drill";
            case PAUSED -> partitions + " PAUSED";
            case LAGGING ->
                finding.ageMs() < 0
                        ? partitions + " not caught up yet"
                        : "replication lag " + Durations.text(finding.ageMs());
            case UNVERIFIED -> partitions + " possibly different from the source, and not verified yet";
            case YIELDING -> partitions + " slowed down by yielding to producers on the destination";
            case NO_RECOVERY_POINT ->
                RecoverySearch.text(mirror.evidence(), RecoverySearch.FAILED)
                        .map(reason -> "no consistent recovery point (" + reason + ")")
                        .orElse(
                                finding.ageMs() < 0
                                        ? "no consistent recovery point has been found yet"
                                        : "no consistent recovery point has been found for "
                                                + Durations.text(finding.ageMs()));
            case OLD_RECOVERY_POINT ->
                (finding.ageMs() < 0
                                ? "an old consistent recovery point is kept"
                                : "the newest consistent recovery point is " + Durations.text(finding.ageMs()) + " old")
                        + RecoverySearch.text(mirror.evidence(), finding.reason())
                                .map(reason -> " (" + reason + ")")
                                .orElse("");
            case FAILBACK_DEADLINE ->
                Plural.of(finding.count(), "compacted topic") + " near the deadline of an incremental failback";
            case WRITTEN_AT_SOURCE -> Plural.of(finding.count(), "stopped topic") + " still written on the source";
            case DISCOVERY_STALE ->
                finding.ageMs() < 0
                        ? "new topics are not started (" + finding.reason() + ")"
                        : "no successful topic discovery for " + Durations.text(finding.ageMs());
            case SYNC_STALE -> "no successful sync of " + finding.reason() + " for " + Durations.text(finding.ageMs());
            case NOT_SYNCED -> Plural.of(finding.count(), "item") + " not synced (" + finding.reason() + ")";
            case LAG_UNKNOWN -> partitions + " without a recent end offset from the source";
            case MIN_ISR_UNKNOWN -> partitions + " with an unknown ISR or min.insync.replicas";
            case SYNC_UNKNOWN ->
                finding.reason().isEmpty()
                        ? "no coordinator reports discovery and syncs"
                        : "no sync of " + finding.reason() + " yet";
        };
    }
}
