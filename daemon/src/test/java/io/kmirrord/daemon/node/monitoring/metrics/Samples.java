// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.monitoring.metrics;

import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.datapath.limits.FetchPace;
import io.kmirrord.daemon.node.monitoring.metrics.DaemonSnapshot.BridgeHealth;
import io.kmirrord.daemon.node.monitoring.metrics.DaemonSnapshot.FetchMemory;
import io.kmirrord.daemon.node.monitoring.metrics.DaemonSnapshot.GroupFigures;
import io.kmirrord.daemon.node.monitoring.metrics.DaemonSnapshot.Ownership;
import io.kmirrord.daemon.node.monitoring.metrics.DaemonSnapshot.StateTopicHealth;
import io.kmirrord.model.assessment.Finding;
import io.kmirrord.model.assessment.FindingCode;
import io.kmirrord.model.view.ReadinessSummary;
import io.kmirrord.protocol.security.ClientCertificate;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.FailureCode;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** A daemon's state with a value in every field. */
final class Samples {
    private Samples() {}

    static final DaemonSnapshot BUSY = new DaemonSnapshot(
            List.of(
                    new PartitionRow(
                            "west",
                            "orders",
                            1,
                            StateName.MIRRORING,
                            40,
                            2_500,
                            95_000,
                            new PartitionRow.Verified(1_200, 86_400_000, 2)),
                    new PartitionRow(
                            "west", "orders", 0, StateName.MIRRORING, 2, 100, 95_000, PartitionRow.Verified.NEVER),
                    new PartitionRow(
                            "west",
                            "payments",
                            0,
                            StateName.FAILED,
                            PartitionRow.UNKNOWN,
                            90_000,
                            0,
                            PartitionRow.Verified.NEVER),
                    new PartitionRow(
                            "north",
                            "logs \"a\"",
                            7,
                            StateName.PAUSED,
                            0,
                            0,
                            0,
                            new PartitionRow.Verified(70, 3_600_000, 0))),
            List.of(new Ownership(
                    "west",
                    60,
                    3,
                    Map.of("GROUP_ACTIVE", 4),
                    new GroupFigures(250, 1_500),
                    List.of(new Finding(FindingCode.TOPIC_MISSING, "EXISTS_AT_DESTINATION", 1, List.of("t-new"), -1)),
                    1,
                    2_500,
                    new ReadinessSummary(true, List.of("acls", "drill"), List.of()),
                    2)),
            new FetchMemory(1_048_576, 134_217_728),
            new FetchPace.Status(16_000_000, Map.of("west", Map.of(FetchPace.Reason.CLIENTS, 2))),
            new BridgeHealth(
                    true,
                    true,
                    "",
                    new Response.BridgeState(
                            List.of(new Response.HookCount("APPEND", 2, 0)),
                            List.of(),
                            List.of(new Response.LogDir("/data", 900, 100, false)))),
            new StateTopicHealth(true, "", 1),
            Map.of(
                    "source west",
                    new ClientCertificate("/etc/kmirrord/secrets/west.pem", Instant.ofEpochSecond(1_900_000_000))),
            Map.of("west", List.of(new Finding(FindingCode.PARTITION_FAILED, "", 1, List.of("payments-0"), -1))),
            Map.of("east", 0.25));

    static DaemonSnapshot with(List<PartitionRow> partitions) {
        return new DaemonSnapshot(
                partitions,
                BUSY.ownership(),
                BUSY.fetchMemory(),
                BUSY.limits(),
                BUSY.bridge(),
                BUSY.stateTopic(),
                BUSY.certificates(),
                BUSY.findings());
    }

    /** One of each event, so that every family has a series. */
    static void events(EngineMetrics metrics) {
        metrics.fetched("west", 2_000_000);
        metrics.appended("west", 1_000_000, 12, 3_000_000);
        metrics.appended("west", 500_000, 8, 700_000_000);
        metrics.gap("west", 250);
        metrics.verified("west", 3_000_000);
        metrics.failed("west", FailureCode.GAP);
    }
}
