// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.monitoring.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.datapath.partition.ActorStatus;
import io.kmirrord.daemon.datapath.partition.MirrorPartition;
import io.kmirrord.daemon.datapath.replication.LogEnd;
import io.kmirrord.daemon.datapath.replication.Progress;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.PartitionState;
import io.kmirrord.statetopic.PartitionProgress;
import io.kmirrord.statetopic.ProgressWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ReporterTest {
    private static final PartitionId ORDERS = new PartitionId("west", new UUID(1, 1), 0);

    private final EventQueue queue = new EventQueue("kmirrord-report");
    private final BlockingQueue<PartitionProgress> written = new LinkedBlockingQueue<>();

    @AfterEach
    void close() {
        queue.close();
    }

    /** Collects the written records. */
    private final class Writer implements ProgressWriter {
        @Override
        public void write(int nodeId, List<PartitionProgress> snapshot) {
            written.addAll(snapshot);
        }

        @Override
        public void close() {}
    }

    /** The daemon was restarted after its source had died. The loss of a failover is known from the earlier reports. */
    @Test
    void theLagOfADeadSourceOutlivesTheDaemon() throws Exception {
        long minuteAgo = System.currentTimeMillis() - 60_000;
        var before = new PartitionProgress(ORDERS, "orders", 3, 0, 100, 90, 90, 5_000, minuteAgo, 7, "", minuteAgo);
        var restarted = new ActorStatus(
                new MirrorPartition(ORDERS, "orders"),
                new PartitionState.Unknown(ORDERS),
                null,
                null,
                "",
                0,
                1,
                -1,
                -1,
                false);
        new Reporter(
                        queue,
                        () -> CompletableFuture.completedFuture(List.of(restarted)),
                        new Writer(),
                        wanted -> CompletableFuture.completedFuture(Map.of(ORDERS, before)),
                        1)
                .start(Duration.ofHours(1));
        assertThat(next().sourceEnd()).as("before the search").isEqualTo(-1);
        PartitionProgress report = next();
        assertThat(report.snapshot()).isTrue();
        assertThat(report.sourceEnd()).isEqualTo(100);
        assertThat(report.localHighWatermark()).isEqualTo(90);
        assertThat(report.lagMs()).isGreaterThanOrEqualTo(65_000);
        assertThat(report.confirmation().current()).isFalse();
        assertThat(report.sourceEndAtMs()).isEqualTo(minuteAgo);
    }

    private static ActorStatus caughtUp(long confirmedMs) {
        return status(confirmedMs, false);
    }

    private static ActorStatus status(long confirmedMs, boolean yielding) {
        Progress progress = new Progress(new LogEnd(1, 0, 100, 100, 0), List.of(), 0, true, 100, 0, false, 0);
        return new ActorStatus(
                new MirrorPartition(ORDERS, "orders"),
                new PartitionState.Unknown(ORDERS),
                progress,
                null,
                "",
                0,
                -1,
                0,
                confirmedMs,
                yielding);
    }

    private void report(Supplier<ActorStatus> status) {
        new Reporter(
                        queue,
                        () -> CompletableFuture.completedFuture(List.of(status.get())),
                        new Writer(),
                        wanted -> CompletableFuture.completedFuture(Map.of()),
                        1)
                .start(Duration.ofHours(1));
    }

    private PartitionProgress next() throws InterruptedException {
        return Objects.requireNonNull(written.poll(30, TimeUnit.SECONDS), "no report");
    }

    @Test
    void yieldingIsReported() throws Exception {
        report(() -> status(System.currentTimeMillis(), true));
        assertThat(next().yielding()).isTrue();
    }

    @Test
    void theEndOfConfirmationsIsReportedAlthoughNoOffsetChanged() throws Exception {
        AtomicLong ageMs = new AtomicLong();
        report(() -> caughtUp(System.currentTimeMillis() - ageMs.get()));
        assertThat(next().confirmation().current()).isTrue();
        assertThat(next().activity().written()).isZero();
        ageMs.set(60_000);
        PartitionProgress stale = next();
        assertThat(stale.confirmation().current()).isFalse();
        assertThat(stale.atMs() - stale.sourceEndAtMs()).isGreaterThanOrEqualTo(60_000);
    }
}
