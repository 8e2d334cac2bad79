// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The end of the source's log is known whatever the fetches do: a failover is decided by it. */
final class SourceEndsTest extends CopyFixture {
    /** A copy that begins again at the same offset asks the session for what it has: the source does not say it again. */
    @Test
    void anIdleCopyThatBeginsAgainKnowsTheSourcesEnd() {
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
    void theSourcesEndIsKnownWhileAFetchTakesLong() {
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

    /** Nothing of it has to be compared at the source before it copies again. */
    @Test
    void anEmptyCopyThatBeginsAgainRemembersWhatTheSourceHad() {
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
