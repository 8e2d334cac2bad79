// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.daemon.fake.FakeBridge;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests how long changes of fences are awaited, and with how many requests. */
final class FencesInForceTest {
    private static final Duration SOON = Duration.ofSeconds(20);
    private static final TopicIdPartition FIRST = new TopicIdPartition(new UUID(1, 1), 0);
    private static final TopicIdPartition SECOND = new TopicIdPartition(new UUID(1, 1), 1);

    private final FakeBridge bridge = new FakeBridge();
    private final FencesInForce inForce = new FencesInForce(bridge);

    private void answers(Object... all) {
        Deque<Object> next = new ArrayDeque<>(List.of(all));
        bridge.rule(request -> next.size() > 1 ? next.remove() : next.getFirst());
    }

    private static Response seen(long offset) {
        return new Response.Description(offset, Map.of(), List.of());
    }

    @Test
    void waitingPartitionsShareRequests() {
        answers(seen(5), seen(15), seen(20));
        CompletableFuture<Void> first = inForce.at(FIRST, 10);
        CompletableFuture<Void> second = inForce.at(SECOND, 20);

        assertThat(second).succeedsWithin(SOON);
        assertThat(first).isCompleted();
        assertThat(bridge.requests())
                .containsExactly(
                        new Request.DescribeLight(List.of(FIRST)),
                        new Request.DescribeLight(List.of(FIRST)),
                        new Request.DescribeLight(List.of(SECOND)));
    }

    @Test
    void aLostBridgeFailsAllWaitingPartitions() {
        answers(seen(5), new BridgeException(ErrorCode.TIMEOUT, "gone"));
        CompletableFuture<Void> first = inForce.at(FIRST, 10);
        CompletableFuture<Void> second = inForce.at(SECOND, 5);

        assertThat(first).failsWithin(SOON);
        assertThat(second).failsWithin(SOON);
        answers(seen(10));
        assertThat(inForce.at(FIRST, 10)).isCompleted();
    }
}
