// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.Response.EpochEntry;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Event;
import io.kmirrord.statemachine.PartitionId;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class StopBoundaryTest {
    private static final int E = 1 << 20;
    private static final MirrorPartition PARTITION =
            new MirrorPartition(new PartitionId("dr", new UUID(1, 2), 0), "orders");
    private static final EffectId ID = new EffectId(7, E + 1, 3);
    private static final String OPEN = "v1;dr;7;STOPPED;" + E + ";";
    private static final String STOPPING = "v1;dr;7;STOPPING;" + E + ";";

    private static Optional<Event> passed(String fence, long highWatermark, EpochEntry... epochs) {
        return StopBoundary.passed(
                Fence.parse(fence),
                PARTITION,
                ID,
                new Response.PartitionDescription(
                        PARTITION.bridgeId(),
                        "orders",
                        true,
                        E + 1,
                        1,
                        0,
                        90,
                        highWatermark,
                        highWatermark,
                        List.of(epochs),
                        List.of(),
                        -1,
                        1,
                        1,
                        false,
                        false,
                        false,
                        List.of()));
    }

    @Test
    void clientWritesAndMarkersAreNotCountedAsMirrored() {
        EpochEntry[] epochs = {
            new EpochEntry(2, 0), new EpochEntry(5, 30), new EpochEntry(E, 60), new EpochEntry(E + 1, 80)
        };
        assertThat(passed(OPEN, 85, epochs)).contains(new Event.HighWatermarkReached(ID, 60, 5));
        assertThat(passed(STOPPING, 90, epochs)).contains(new Event.HighWatermarkReached(ID, 60, 5));
        assertThat(passed(STOPPING, 85, epochs)).as("not replicated yet").isEmpty();
    }

    @Test
    void aRegularStopAndAnotherGenerationAreNotAffected() {
        assertThat(passed(STOPPING, 90, new EpochEntry(5, 0))).isEmpty();
        assertThat(passed("v1;dr;8;STOPPED;" + E + ";", 90, new EpochEntry(5, 0), new EpochEntry(E, 60)))
                .isEmpty();
    }

    @Test
    void theBoundaryIsUnknownAfterRetentionHasPassedIt() {
        assertThat(passed(OPEN, 90, new EpochEntry(E, 70))).contains(new Event.HighWatermarkReached(ID, -1, -1));
        assertThat(passed(OPEN, 90, new EpochEntry(E, 0))).contains(new Event.HighWatermarkReached(ID, 0, -1));
    }
}
