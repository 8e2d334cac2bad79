// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.Request;
import io.kmirrord.daemon.fake.FakeBatch;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Requests for high watermarks between two periodic polls, with followers that lag by one batch. */
final class HighWatermarksTest extends CopyFixture {
    HighWatermarksTest() {
        polling = false;
    }

    private void appendUnreplicated(int bytes) {
        fill(P0, 0, 1, 3);
        view(ID, 3);
        led(P0, 13);
        await(() -> highWatermark() == 5);
        lag(5);
        source.append(name(P0), new FakeBatch(5, 5, 3, bytes, (byte) 2));
        await(() -> progress().filter(Progress::wantsHighWatermark).isPresent());
    }

    private void lag(long offsets) {
        synchronized (bridge) {
            bridge.log(P0).lag(offsets);
        }
    }

    private Optional<Progress> progress() {
        return CompletableFuture.supplyAsync(
                        () -> Optional.ofNullable(
                                Objects.requireNonNull(runners.get(P0)).progress()),
                        queue::post)
                .join();
    }

    private long highWatermark() {
        return progress().map(now -> now.log().highWatermark()).orElse(-1L);
    }

    @Test
    void aSteadyPartitionIsDescribedOnlyForAStatus() {
        appendUnreplicated(40);
        lag(0);
        // The queue runs its timers in order, so a scheduled request would precede this one.
        CompletableFuture<Boolean> later = new CompletableFuture<>();
        queue.schedule(() -> later.complete(true), Duration.ofMillis(200));
        later.join();
        assertThat(bridge.requests(Request.DescribeLight.class)).isEmpty();

        later.thenComposeAsync(done -> copies.refreshHighWatermarks(), queue::post)
                .join();

        assertThat(highWatermark()).isEqualTo(10);
    }

    @Test
    void aCatchUpThatWaitsForItsFollowersIsDescribedUntilItContinues() {
        appendUnreplicated(1 << 20);
        fill(P0, 10, 1, 3);
        await(() -> bridge.requests(Request.DescribeLight.class).size() > 1);
        assertThat(bridge.log(P0).end()).isEqualTo(10);

        lag(0);

        await(() -> highWatermark() == 15);
    }

    @Test
    void aPartitionWithAnRpoLimitIsDescribedUntilItIsCommitted() {
        limited.set(Map.of(ID, 60_000L), (partition, log) -> {});
        appendUnreplicated(40);
        await(() -> bridge.requests(Request.DescribeLight.class).size() > 1);

        lag(0);

        await(() -> highWatermark() == 10);
    }
}
