// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests that the source's end offset is known regardless of the fetches, because failover decisions depend on it. */
final class SourceEndsTest extends CopyFixture {
    /** Replication that restarts at the same offset uses the offsets cached by the session, because the source does not repeat them. */
    @Test
    void anIdlePartitionThatRestartsKnowsTheSourcesEndOffset() {
        fill(P0, 0, 2, 3);
        view(ID, 5);
        led(P0, 15);
        await(() -> bridge.log(P0).end() == 10);
        for (int leadership = 0; leadership < 2; leadership++) {
            await(() -> {
                source.expire();
                return sourceEnd(P0) == 10;
            });
            stop(P0).join();
            led(P0, 15);
        }
    }

    @Test
    void theSourcesEndOffsetIsKnownDuringASlowFetch() {
        fill(P0, 0, 2, 3);
        view(ID, 5);
        led(P0, 15);
        await(() -> bridge.log(P0).end() == 10);
        source.stall();
        fill(P0, 10, 2, 3);
        await(() -> sourceEnd(P0) == 20);
        assertThat(bridge.log(P0).end()).isEqualTo(10);
    }

    @Test
    void throttledResponsesDoNotConfirmAnOldEndOfTheSource() {
        fill(P0, 0, 2, 3);
        view(ID, 5);
        led(P0, 15);
        await(() -> bridge.log(P0).end() == 10);
        // After some empty responses the partition is in the session for idle partitions, which knows the old end.
        AtomicInteger responses = new AtomicInteger();
        await(() -> {
            source.expire();
            return responses.incrementAndGet() > 10;
        });
        source.stall();
        fill(P0, 10, 2, 3);
        await(() -> {
            source.throttle();
            return sourceEnd(P0) == 20;
        });
        assertThat(bridge.log(P0).end()).isEqualTo(10);
    }

    /** An empty partition needs no comparison with the source before replication resumes. */
    @Test
    void anEmptyPartitionThatRestartsRemembersTheSourcesEndOffset() {
        source.stall();
        fill(P0, 0, 2, 3);
        view(ID, 5);
        led(P0, 15);
        await(() -> sourceEnd(P0) == 10);
        source.failNext(2);
        await(() -> sourceEnd(P0) == -1);
        CompletableFuture<Progress> last = new CompletableFuture<>();
        queue.post(() -> last.complete(Objects.requireNonNull(runners.get(P0)).lastProgress()));
        assertThat(last.join().sourceHighWatermark()).isEqualTo(10);
    }
}
