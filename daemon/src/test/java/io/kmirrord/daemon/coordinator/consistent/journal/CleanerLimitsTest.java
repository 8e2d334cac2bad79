// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.controller.ControllerCalls;
import io.kmirrord.daemon.coordinator.States;
import io.kmirrord.daemon.fake.FakeBridge;
import io.kmirrord.daemon.fake.FakeStateTopic;
import io.kmirrord.daemon.threads.LeaseEnded;
import io.kmirrord.protocol.Backoff;
import io.kmirrord.statemachine.Desired;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class CleanerLimitsTest {
    private static final int TOPICS = 200;

    @Test
    void callsThatAreNoLongerAwaitedDoNotStayQueuedForTheController() {
        FakeStateTopic topic = new FakeStateTopic();
        States states = new States(topic);
        states.consistent("m");
        for (int number = 0; number < TOPICS; number++) {
            states.desired("m", "topic-" + number, new UUID(1, number), 1, 1, Desired.MIRRORING);
        }
        FakeBridge bridge = new FakeBridge();
        CompletableFuture<Response> silent = new CompletableFuture<>();
        bridge.rule(_ -> silent);
        CleanerLimits limits = new CleanerLimits(
                "m", new ControllerCalls(bridge, new Backoff(Duration.ofMillis(1), Duration.ofMillis(2))));

        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(() -> limits.remove(
                            topic.ask(view -> List.copyOf(view.topics("m").values()))))
                    .isInstanceOf(LeaseEnded.class);
        } finally {
            Thread.interrupted();
        }
        int inFlight = bridge.requests().size();
        silent.complete(new Response.Written(-1));

        assertThat(bridge.requests()).hasSize(inFlight).hasSizeBetween(1, TOPICS - 1);
    }
}
