// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.Test;

final class PeerLinkTest {
    private static final Node BROKER = new Node(2, "127.0.0.1", 1);
    private static final Duration SOON = Duration.ofSeconds(30);

    @Test
    void queriesFailImmediatelyOnlyWhileAnEarlierOneIsOverdue() {
        AtomicLong nanos = new AtomicLong();
        CompletableFuture<Node> frozen = new CompletableFuture<>();
        CompletableFuture<String> resumed = new CompletableFuture<>();
        PeerLink link = new PeerLink(
                broker -> {
                    frozen.complete(broker);
                    throw new IllegalStateException(resumed.join());
                },
                nanos::get);
        Future<?> first = link.send(BROKER, List.of());
        assertThat(frozen).succeedsWithin(SOON);
        Future<?> second = link.send(BROKER, List.of());

        nanos.set(Duration.ofSeconds(10).toNanos());
        requireFailure(link.send(BROKER, List.of()), "no response within 10 s");

        resumed.complete("was sent");
        requireFailure(first, "was sent");
        requireFailure(second, "was sent");
        nanos.set(Duration.ofHours(1).toNanos());
        requireFailure(link.send(BROKER, List.of()), "was sent");
    }

    private static void requireFailure(Future<?> query, String message) {
        assertThat(query).failsWithin(SOON).withThrowableThat().withMessageContaining(message);
    }
}
