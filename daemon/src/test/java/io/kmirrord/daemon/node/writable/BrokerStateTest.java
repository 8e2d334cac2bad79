// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.writable;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.bridge.rpo.Exposure;
import io.kmirrord.bridge.rpo.Limit;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.model.view.ClosedPartitions;
import io.kmirrord.model.view.ClosedPartitions.Cause;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class BrokerStateTest {
    private static final UUID TOPIC = new UUID(1, 2);
    private static final TopicIdPartition PARTITION = new TopicIdPartition(TOPIC, 3);

    private boolean leader = true;
    private Map<UUID, Fence> fences = fence(Phase.STOPPED);
    private Map<UUID, Hold> holds = Map.of();
    private List<Response.LimitedTopic> limits = List.of();
    private List<Response.OpenTransaction> transactions = List.of();

    private static Map<UUID, Fence> fence(Phase phase) {
        return Map.of(TOPIC, new Fence("west", 1, phase, 1 << 20, new TreeMap<>()));
    }

    private Collection<Cause> causes() {
        Response.PartitionDescription log = new Response.PartitionDescription(
                PARTITION,
                "orders",
                leader,
                1 << 20,
                1,
                0,
                120,
                120,
                120,
                List.of(),
                List.of(),
                -1,
                0,
                0,
                false,
                false,
                false,
                transactions);
        ClosedPartitions closed = new BrokerState(new Response.Description(1, fences, List.of(log)), holds, limits)
                .closed("west", Map.of(PARTITION, 100L));
        assertThat(ClosedPartitions.of("west", closed.details())).isEqualTo(closed);
        return closed.causes().values();
    }

    @Test
    void onlyALeaderWithAnOpenFenceConfirms() {
        assertThat(causes()).isEmpty();
        fences = fence(Phase.STOPPING);
        assertThat(causes()).containsExactly(Cause.FENCE);
        fences = Map.of();
        assertThat(causes()).containsExactly(Cause.FENCE);
        leader = false;
        assertThat(causes()).containsExactly(Cause.NOT_LEADER);
    }

    @ParameterizedTest
    @EnumSource(Hold.Step.class)
    void aHoldClosesUntilItIsReleased(Hold.Step step) {
        holds = Map.of(TOPIC, new Hold(1, step, 0, "east", "id"));
        assertThat(causes().contains(Cause.HOLD)).isEqualTo(step != Hold.Step.RELEASED);
    }

    @ParameterizedTest
    @CsvSource({
        "ENFORCED, -1, 0, true",
        "ENFORCED, 5000, -1, true",
        "ENFORCED, 200, -1, false",
        "OBSERVED, -1, 0, false"
    })
    void anEnforcedLimitClosesUnlessItIsMet(Limit.Step step, long ageMs, long waitingMs, boolean closed) {
        limits = List.of(new Response.LimitedTopic(
                TOPIC,
                "orders",
                new Limit(1, step, 5_000, "east", "id", List.of()).toText(),
                new Exposure(ageMs, waitingMs)));
        assertThat(causes().contains(Cause.RPO_LIMIT)).isEqualTo(closed);
    }

    @ParameterizedTest
    @CsvSource({"99, true", "100, false"})
    void onlyAMirroredTransactionCounts(long start, boolean closed) {
        transactions = List.of(new Response.OpenTransaction(7, (short) 0, start, 0));
        assertThat(causes().contains(Cause.OPEN_TRANSACTION)).isEqualTo(closed);
    }
}
