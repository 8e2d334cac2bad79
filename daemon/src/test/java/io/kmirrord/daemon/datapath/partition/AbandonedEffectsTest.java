// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Counts the work that a series of leaderships leaves behind while a peer does not respond (I32). */
final class AbandonedEffectsTest {
    private static final int FIRST_EPOCH = 6;
    private static final int LEADERSHIPS = 20;

    private final EngineFixture it;

    AbandonedEffectsTest(@TempDir Path salvage) {
        it = new EngineFixture(salvage);
        it.source.metadata(EngineFixture.orders(1));
        it.mirror(1, Map.of("source.bootstrap.servers", "127.0.0.1:1"));
    }

    @AfterEach
    void close() {
        it.close();
    }

    @Test
    void onlyTheLatestStateWaitsForTheStateTopic() {
        it.desired(1, Desired.MIRRORING);
        it.topic.unavailable();

        for (int number = 0; number < LEADERSHIPS; number++) {
            int writes = number + 1;
            it.led(FIRST_EPOCH + number);
            it.await(() -> it.topic.held().size() == writes);
        }

        assertThat(it.topic.held())
                .filteredOn(write -> !write.isCancelled())
                .containsExactly(it.topic.held().getLast());
    }

    @Test
    void onlyTheLatestLeadershipWaitsForTheSource() {
        it.desired(1, Desired.MIRRORING);
        it.source.holdOffsets();

        for (int number = 0; number < LEADERSHIPS; number++) {
            int lookups = 2 * (number + 1);
            it.led(FIRST_EPOCH + number);
            it.await(() -> it.source.heldOffsets().size() == lookups);
        }

        assertThat(it.source.heldOffsets())
                .as("both ends of the log")
                .filteredOn(lookup -> !lookup.isCancelled())
                .hasSize(2);
        it.desired(2, Desired.STOPPED);
        it.await(() -> it.source.heldOffsets().stream().allMatch(CompletableFuture::isCancelled));
    }

    @Test
    void onlyTheLatestLeadershipRetriesItsCallToTheController() {
        CompletableFuture<Response> silent = new CompletableFuture<>();
        AtomicInteger calls = new AtomicInteger();
        it.bridge.rule(request ->
                request instanceof Request.AdvanceFence && calls.incrementAndGet() <= LEADERSHIPS ? silent : null);
        it.recorded(StateName.MIRRORING);
        it.desired(2, Desired.STOPPED);

        for (int number = 0; number < LEADERSHIPS; number++) {
            int sent = number + 1;
            it.led(FIRST_EPOCH + number);
            // A call that had not been withdrawn would keep the next one of its topic waiting.
            it.await(() -> calls.get() == sent);
        }
        silent.completeExceptionally(new IOException("no response in time"));

        it.await(() -> !it.bridge.requests(Request.EnsureEpoch.class).isEmpty());
        assertThat(calls).hasValue(LEADERSHIPS + 1);
    }
}
