// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.monitoring.metrics;

import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.datapath.limits.FetchPace;
import io.kmirrord.model.assessment.Finding;
import io.kmirrord.model.view.ReadinessSummary;
import io.kmirrord.protocol.security.ClientCertificate;
import java.util.List;
import java.util.Map;

/**
 * State of a daemon at one moment. Immutable.
 *
 * @param partitions led by the local broker, in any order
 * @param ownership of the mirrors that this daemon coordinates; empty when there are none
 * @param certificates that this daemon presents to brokers, by purpose: {@code destination} or {@code source} and a profile
 * @param findings about the locally led partitions, by mirror
 * @param rpoUsed the largest part of an RPO limit that a locally led partition has used, by the other cluster's mirror
 */
public record DaemonSnapshot(
        List<PartitionRow> partitions,
        List<Ownership> ownership,
        FetchMemory fetchMemory,
        FetchPace.Status limits,
        BridgeHealth bridge,
        StateTopicHealth stateTopic,
        Map<String, ClientCertificate> certificates,
        Map<String, List<Finding>> findings,
        Map<String, Double> rpoUsed) {

    /** The initial snapshot: no partition is led, and no component is healthy. */
    public static final DaemonSnapshot NONE = new DaemonSnapshot(
            List.of(),
            List.of(),
            new FetchMemory(0, 0),
            FetchPace.Status.NONE,
            new BridgeHealth(false, false, "the daemon has not reported its state yet"),
            new StateTopicHealth(false, "the daemon has not reported its state yet", 0),
            Map.of(),
            Map.of());

    public DaemonSnapshot {
        partitions = List.copyOf(partitions);
        ownership = List.copyOf(ownership);
        certificates = Map.copyOf(certificates);
        findings = Map.copyOf(findings);
        rpoUsed = Map.copyOf(rpoUsed);
    }

    /** Creates the snapshot of a daemon whose broker enforces no RPO limit. */
    public DaemonSnapshot(
            List<PartitionRow> partitions,
            List<Ownership> ownership,
            FetchMemory fetchMemory,
            FetchPace.Status limits,
            BridgeHealth bridge,
            StateTopicHealth stateTopic,
            Map<String, ClientCertificate> certificates,
            Map<String, List<Finding>> findings) {
        this(partitions, ownership, fetchMemory, limits, bridge, stateTopic, certificates, findings, Map.of());
    }

    /**
     * Count of the partitions of a mirror with and without an actor, in the whole cluster. Immutable.
     *
     * @param expected partitions of the mirror, 0 or more
     * @param unowned those of them that no daemon acts for, 0 to expected
     * @param notSynced groups, configs and the like that are not synced, by reason
     * @param groups group offset sync statistics since this daemon became the mirror's coordinator
     * @param findings about the mirror as a whole
     * @param recoveryPoint 1 if a recent search found a consistent recovery point, else 0; -1 if the coordinator does not search
     * @param recoveryPointAgeMs as in {@link io.kmirrord.model.view.Coordinated#pointAgeMs}
     * @param withoutStandby topics that were failed over and not failed back; -1 if that is not known yet
     */
    public record Ownership(
            String mirror,
            int expected,
            int unowned,
            Map<String, Integer> notSynced,
            GroupFigures groups,
            List<Finding> findings,
            int recoveryPoint,
            long recoveryPointAgeMs,
            ReadinessSummary readiness,
            int withoutStandby) {
        public Ownership {
            notSynced = Map.copyOf(notSynced);
            findings = List.copyOf(findings);
        }
    }

    /**
     * Group offsets of a mirror. Immutable.
     *
     * @param committed offsets, 0 or more
     * @param ageMs since the end of the last successful round; if there was none, since this daemon became the coordinator
     */
    public record GroupFigures(long committed, long ageMs) {}

    /**
     * Memory of fetched data, in bytes. Immutable.
     *
     * @param used 0 or more
     * @param limit the setting {@code fetch.memory.bytes}
     */
    public record FetchMemory(long used, long limit) {}

    /**
     * The storage bridge of the local node. Immutable.
     *
     * @param linked whether it found all the Kafka internals that it needs; also false while that is unknown
     * @param problem why either is false, a phrase for an operator; empty when both are true
     */
    public record BridgeHealth(boolean connected, boolean linked, String problem, Response.BridgeState state) {
        /** Creates the health of a bridge that has not reported its state. */
        public BridgeHealth(boolean connected, boolean linked, String problem) {
            this(connected, linked, problem, Response.BridgeState.UNKNOWN);
        }
    }

    /**
     * The state topic as this daemon sees it. Immutable.
     *
     * @param problem why it is not healthy, a phrase for an operator; empty when it is
     * @param unreadable records that were skipped since it was opened, 0 or more
     */
    public record StateTopicHealth(boolean healthy, String problem, long unreadable) {}
}
