// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.fake;

import io.kmirrord.model.view.BridgeCondition;
import io.kmirrord.model.view.ClosedPartitions;
import io.kmirrord.model.view.DaemonRequest.WriteCheck;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Rehearsal;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.PartitionId;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Daemons on nodes 1 and 2 of a {@link FakeCluster} that check whether partitions are writable. */
public final class Leaders {
    private Leaders() {}

    /** Confirms every partition. Adds to the cluster's reaction. */
    public static void confirm(FakeCluster cluster) {
        respond(cluster, check -> Map.of());
    }

    /** Responds to each check with the closed partitions. Adds to the cluster's reaction. */
    public static void respond(
            FakeCluster cluster, Function<WriteCheck, Map<PartitionId, ClosedPartitions.Cause>> closed) {
        for (int node : List.of(1, 2)) {
            cluster.state.seed(new StateRecord(
                    new RecordKey.Heartbeat(node),
                    new RecordValue.Heartbeat(
                            3,
                            "host-" + node,
                            "0.7.0",
                            true,
                            FakeCluster.NOW_MS - 2_000,
                            "",
                            null,
                            List.of(),
                            Map.of("west", Samples.coordinated(2_000)),
                            List.of(),
                            List.of(),
                            List.of(),
                            Rehearsal.NONE,
                            BridgeCondition.NONE,
                            -1)));
        }
        cluster.state.leaveWriteChecksToReaction();
        cluster.state.also(record -> response(record, closed));
    }

    static List<StateRecord> response(
            StateRecord record, Function<WriteCheck, Map<PartitionId, ClosedPartitions.Cause>> closed) {
        return record.key() instanceof RecordKey.Request key && record.value() instanceof WriteCheck check
                ? List.of(new StateRecord(
                        new RecordKey.RequestOutcome(key.mirror(), key.requestId()),
                        new RecordValue.Outcome(
                                true,
                                "checked",
                                check.nodeId(),
                                FakeCluster.NOW_MS,
                                new ClosedPartitions(closed.apply(check)).details())))
                : List.of();
    }
}
