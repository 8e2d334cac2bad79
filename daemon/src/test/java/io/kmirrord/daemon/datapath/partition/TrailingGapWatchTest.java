// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.datapath.replication.CopyReport;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.statemachine.TrailingGap;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class TrailingGapWatchTest {
    private static final CopyReport LAGGING = new CopyReport.Progressed(10, false);
    private static final CopyReport AT_GAP = new CopyReport.Progressed(10, true, new TrailingGap(10, 15));

    private final EventQueue queue = new EventQueue("kmirrord-shard-0");
    private long nowMs;

    private int probes;
    private CompletableFuture<Boolean> probe = completedFuture(true);
    private CompletableFuture<Optional<Failure>> tombstones = completedFuture(Optional.empty());
    private final TrailingGapWatch watch = new TrailingGapWatch(
            queue,
            () -> nowMs,
            gap -> {
                probes++;
                return probe;
            },
            () -> true,
            from -> tombstones);

    @AfterEach
    void close() {
        queue.close();
    }

    /** Reports an empty response after a stall, and returns the progress once the probe and the check of tombstones have run. */
    private CopyReport after(long sourceEnd) {
        nowMs += TrailingGapWatch.STALL_MS;
        CompletableFuture.supplyAsync(() -> watch.apply(new CopyReport.SourceAnswered(sourceEnd, 10)), queue::post)
                .join();
        CompletableFuture.supplyAsync(() -> watch.apply(LAGGING), queue::post).join();
        return CompletableFuture.supplyAsync(() -> watch.apply(LAGGING), queue::post)
                .join();
    }

    @Test
    void aConfirmedGapIsNoLagUntilTheSourceAdvances() {
        assertThat(after(15)).isEqualTo(LAGGING);
        assertThat(after(15)).isEqualTo(AT_GAP);
        assertThat(after(15)).isEqualTo(AT_GAP);
        assertThat(probes).isOne();
        assertThat(after(16)).isEqualTo(LAGGING);
    }

    @Test
    void aRefutedOrFailedProbeLeavesTheLag() {
        probe = completedFuture(false);
        after(15);
        assertThat(after(15)).isEqualTo(LAGGING);
        probe = CompletableFuture.failedFuture(new IllegalStateException("unreachable"));
        assertThat(after(15)).isEqualTo(LAGGING);
        probe = completedFuture(true);
        assertThat(after(15)).isEqualTo(AT_GAP);
    }

    @Test
    void aProbeThatTheSourceHasOvertakenConfirmsNothing() {
        probe = new CompletableFuture<>();
        after(15);
        after(15);
        after(20);
        probe.complete(true);
        probe = completedFuture(false);
        assertThat(after(20)).isEqualTo(LAGGING);
    }

    @Test
    void aGapThatMayHaveHeldExpiredTombstonesFailsThePartition() {
        tombstones = CompletableFuture.failedFuture(new IllegalStateException("unreachable"));
        after(15);
        assertThat(after(15)).isEqualTo(LAGGING);
        Failure expired = new Failure(FailureCode.LONG_PAUSE, "expired");
        tombstones = completedFuture(Optional.of(expired));
        assertThat(after(15)).isEqualTo(new CopyReport.Failed(expired));
    }
}
