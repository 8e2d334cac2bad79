// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.bridge.truncation.Obstacle;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.fake.FakeBridge;
import io.kmirrord.statemachine.PartitionId;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A partition's use of the bridge's check, before it salvages anything. */
final class TruncationCheckTest {
    private static final MirrorPartition PARTITION =
            new MirrorPartition(new PartitionId("west", new UUID(1, 2), 0), "table");

    private final FakeBridge bridge = new FakeBridge();

    private String compaction(long offset) {
        return new BridgeEffects(bridge).compaction(PARTITION, offset, 2_000).join();
    }

    private void unreachableReplica(boolean compacted) {
        Response.PartitionDescription log = new Response.PartitionDescription(
                PARTITION.bridgeId(),
                "table",
                true,
                1,
                1,
                0,
                9,
                9,
                9,
                List.of(),
                List.of(),
                -1,
                0,
                1 << 20,
                compacted,
                false,
                false,
                List.of());
        bridge.rule(request -> request instanceof Request.CheckTruncations
                ? new Response.Obstacles(List.of(new Obstacle(Obstacle.Kind.UNKNOWN, "broker 2 is offline")))
                : new Response.Description(1, Map.of(), List.of(log)));
    }

    @Test
    void onlyACompactedLogWaitsForAnUnreachableReplica() {
        unreachableReplica(false);
        assertThat(compaction(5)).isEmpty();
        unreachableReplica(true);
        assertThatThrownBy(() -> compaction(5)).hasMessageContainingAll("REPLICAS_LAG", "broker 2 is offline");
    }

    @Test
    void onlyEvidenceOfCompactionRequiresAReplicationFromScratch() {
        bridge.obstacle(new Obstacle(Obstacle.Kind.FROM_SCRATCH, "broker 2 has compacted it"));
        assertThat(compaction(5)).isEqualTo("broker 2 has compacted it");
        bridge.obstacle(Obstacle.parse(new Obstacle(Obstacle.Kind.NONE, "", 1_000).toText()));
        assertThat(compaction(5)).isEmpty();
        bridge.obstacle(Obstacle.parse(new Obstacle(Obstacle.Kind.NONE, "", 3_000).toText()));
        assertThat(compaction(5)).startsWith("a replica was rebuilt");
        bridge.obstacle(new Obstacle(Obstacle.Kind.WAITS, "it is moving"));
        assertThatThrownBy(() -> compaction(5)).hasMessageContainingAll("REPLICAS_LAG", "it is moving");
    }
}
