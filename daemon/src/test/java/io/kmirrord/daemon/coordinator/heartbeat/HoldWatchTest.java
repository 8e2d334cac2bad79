// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.model.view.HeldTopics;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests which holds count as an unfinished switchover. */
final class HoldWatchTest {
    private static final UUID ID = new UUID(1, 1);
    private static final Map<TopicIdPartition, String> LED = Map.of(new TopicIdPartition(ID, 0), "orders");

    private static Map<UUID, Hold> hold(Hold.Step step) {
        return Map.of(ID, new Hold(7, step, 0, "west", "east-id"));
    }

    private static Map<UUID, Fence> fence(Phase phase, int stopEpoch) {
        return Map.of(ID, new Fence("east", 1, phase, stopEpoch, new TreeMap<>()));
    }

    @Test
    void aHoldCountsUntilItIsReleasedOrTheReverseMirrorFencesTheTopic() {
        assertThat(HoldWatch.held(LED, hold(Hold.Step.CLOSED), Map.of()))
                .containsExactly(new HeldTopics("west", "east-id", false, List.of("orders")));
        assertThat(HoldWatch.held(LED, hold(Hold.Step.COMMITTED), fence(Phase.STOPPED, 1 << 20)))
                .containsExactly(new HeldTopics("west", "east-id", true, List.of("orders")));
        assertThat(HoldWatch.held(LED, hold(Hold.Step.COMMITTED), fence(Phase.MIRRORING, -1)))
                .isEmpty();
        assertThat(HoldWatch.held(LED, hold(Hold.Step.RELEASED), Map.of())).isEmpty();
    }

    @Test
    void theHoldOfADeletedTopicDoesNotCount() {
        assertThat(HoldWatch.held(Map.of(), hold(Hold.Step.COMMITTED), Map.of()))
                .isEmpty();
    }

    @Test
    void anUnreadableHoldIsReportedUnderAValidName() {
        assertThat(HoldWatch.held(LED, Map.of(ID, Hold.UNREADABLE), Map.of()))
                .containsExactly(new HeldTopics("unknown", "", true, List.of("orders")));
    }
}
