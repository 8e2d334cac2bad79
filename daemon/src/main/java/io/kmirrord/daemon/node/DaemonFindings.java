// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node;

import io.kmirrord.daemon.datapath.partition.ActorStatus;
import io.kmirrord.daemon.node.monitoring.metrics.DaemonSnapshot;
import io.kmirrord.daemon.node.monitoring.metrics.PartitionRow;
import io.kmirrord.model.assessment.Assessment;
import io.kmirrord.model.assessment.Evidence;
import io.kmirrord.model.assessment.Finding;
import io.kmirrord.model.assessment.FindingCode;
import io.kmirrord.model.assessment.FormerSource;
import io.kmirrord.model.assessment.NodeReports;
import io.kmirrord.model.assessment.PartitionEvidence;
import io.kmirrord.model.assessment.RecoverySearch;
import io.kmirrord.model.assessment.Rehearsals;
import io.kmirrord.model.assessment.RpoEvidence;
import io.kmirrord.model.assessment.UnfinishedSwitchover;
import io.kmirrord.model.view.BridgeCondition;
import io.kmirrord.model.view.Coordinated;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.RecoveryPoint;
import io.kmirrord.model.view.Rehearsal;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.Suspicion;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.PartitionState;
import io.kmirrord.statemachine.Recorded;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects a daemon's evidence for the assessment. Each daemon assesses the partitions that its broker leads, and the coordinator also
 * assesses the mirror as a whole, so no finding is counted twice. Pure.
 */
public final class DaemonFindings {
    private static final Evidence.Coverage COVERAGE = new Evidence.NotListed("the source was not queried");
    /** Leaves discovery and the syncs to the coordinator. */
    private static final Coordinated NO_ROUNDS = new Coordinated(0, Map.of());

    private DaemonFindings() {}

    public static List<Finding> ofCoordinator(
            Coordinated coordinated, Map<String, RecordValue.SyncReport> reports, long nowMs) {
        return Assessment.of(new Evidence(List.of(), reports, coordinated, List.of(), COVERAGE), nowMs)
                .findings();
    }

    /**
     * Returns {@link DaemonSnapshot.Ownership#recoveryPoint}.
     *
     * @param reportsRead false if the state topic could not be read, so that the last search may have failed
     */
    public static int recoveryPoint(Coordinated coordinated, List<Finding> findings, boolean reportsRead) {
        if (!coordinated.rounds().containsKey(RecoveryPoint.SUBJECT)) {
            return -1;
        }
        boolean rejected = findings.stream()
                .anyMatch(one -> one.code() == FindingCode.NO_RECOVERY_POINT
                        || (one.code() == FindingCode.OLD_RECOVERY_POINT
                                && !one.reason().equals(RecoverySearch.NOT_RECORDED)));
        return reportsRead && !rejected ? 1 : 0;
    }

    /** Returns the evidence about the partitions, by mirror. To be called on the view's thread. */
    static Map<String, Evidence> evidence(
            StateView view, List<ActorStatus> statuses, Map<PartitionId, PartitionRow.Verified> verified, long nowMs) {
        Map<String, List<PartitionEvidence>> partitions = new HashMap<>();
        for (ActorStatus status : statuses) {
            if (status.state() instanceof PartitionState.Led led) {
                PartitionId id = led.partition();
                int differences =
                        verified.getOrDefault(id, PartitionRow.Verified.NEVER).differences();
                Recorded recorded = view.partition(id)
                        .filter(state ->
                                state.id().generation() >= led.core().desired().generation())
                        .orElse(null);
                partitions
                        .computeIfAbsent(id.mirror(), mirror -> new ArrayList<>())
                        .add(new PartitionEvidence(
                                status.partition().topic(),
                                id.partition(),
                                led.core().desired().state(),
                                recorded,
                                status.source(nowMs),
                                PartitionEvidence.Local.withoutReplicas(status.localEnd(), differences)
                                        .with(Suspicion.of(view, id)),
                                status.lagMs(),
                                status.sourceAwaySinceMs() >= 0,
                                status.yielding()));
            }
        }
        Map<String, Evidence> evidence = new HashMap<>();
        partitions.forEach(
                (mirror, own) -> evidence.put(mirror, new Evidence(own, Map.of(), NO_ROUNDS, List.of(), COVERAGE)));
        return evidence;
    }

    /** Returns the findings about the switchovers away from this cluster and its RPO limits, by the name of the other cluster's mirror. */
    static Map<String, List<Finding>> ofHolds(StateView view, int nodeId) {
        RecordValue.Heartbeat own = view.heartbeats().get(nodeId);
        Map<String, List<Finding>> findings = new HashMap<>();
        UnfinishedSwitchover.of(view, own == null ? List.of() : own.holds())
                .forEach(one -> findings.computeIfAbsent(one.held().mirror(), mirror -> new ArrayList<>())
                        .add(one.finding()));
        FormerSource.of(view, own == null ? List.of() : own.holds())
                .forEach(one -> findings.computeIfAbsent(one.held().mirror(), mirror -> new ArrayList<>())
                        .add(one.finding()));
        RpoEvidence.onSource(view, node -> node == nodeId)
                .forEach((mirror, more) -> findings.computeIfAbsent(mirror, key -> new ArrayList<>())
                        .addAll(more));
        return findings;
    }

    /** Returns the findings by mirror. The ISR is left to the coordinator. */
    static Map<String, List<Finding>> ofPartitions(Map<String, Evidence> evidence, long nowMs) {
        Map<String, List<Finding>> findings = new HashMap<>();
        evidence.forEach((mirror, own) -> findings.put(
                mirror,
                Assessment.of(own, nowMs).findings().stream()
                        .filter(finding -> finding.code() != FindingCode.MIN_ISR_UNKNOWN)
                        .toList()));
        return findings;
    }

    /** Returns {@link #ofHolds}, and the findings of this daemon's rehearsal for each mirror that has running topics. */
    static Map<String, List<Finding>> ofNode(StateView view, int nodeId, Rehearsal rehearsal) {
        Map<String, List<Finding>> findings = ofHolds(view, nodeId);
        RecordValue.Heartbeat own = view.heartbeats().get(nodeId);
        Map<Integer, BridgeCondition> bridge = own == null ? Map.of() : Map.of(nodeId, own.bridge());
        for (String mirror : view.mirrors()) {
            boolean affected = !rehearsal.faults().isEmpty()
                    && view.topics(mirror).values().stream().anyMatch(topic -> topic.state() != Desired.STOPPED);
            new NodeReports(bridge, new Rehearsals(mirror, affected ? Map.of(nodeId, rehearsal) : Map.of()))
                    .findings()
                    .forEach(finding -> findings.computeIfAbsent(mirror, key -> new ArrayList<>())
                            .add(finding));
        }
        return findings;
    }
}
