// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.BrokerNode;
import io.kmirrord.bridge.kafka.ImageListener;
import io.kmirrord.bridge.kafka.rpo.TimeReports;
import io.kmirrord.bridge.rpo.Limit;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.metadata.PartitionRegistration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the {@link TimeReports} on a thread of the bridge while the cluster has RPO limits. Thread-safe. */
final class RpoTimeKeeper implements ImageListener {
    private static final Logger LOG = LoggerFactory.getLogger("io.kmirrord.bridge.gate");
    private static final long EVERY_MS = 1_000;

    /** The backoff after a rejection. */
    private static final long RETRY_MS = 10_000;

    private final BrokerNode node;
    private final ControllerLinks controllers;
    private final TimeReports reports;
    private final ExecutorService executor = ControllerThreads.pool("rpo", 1);
    private final AtomicBoolean scheduled = new AtomicBoolean();

    /** The error of the last request; confined to the executor. */
    private @Nullable ErrorCode failure;

    RpoTimeKeeper(BrokerNode node, ControllerLinks controllers) {
        this.node = node;
        this.controllers = controllers;
        this.reports = new TimeReports(node.fences().rpo(), this::leads, this::put);
    }

    @Override
    public void onImage(MetadataDelta delta, MetadataImage image) {
        schedule(EVERY_MS);
    }

    private void schedule(long delayMs) {
        if (!node.fences().rpo().isEmpty() && scheduled.compareAndSet(false, true)) {
            CompletableFuture.delayedExecutor(delayMs, TimeUnit.MILLISECONDS, executor)
                    .execute(this::run);
        }
    }

    private void run() {
        long delayMs = RETRY_MS;
        try {
            reports.round();
            delayMs = failure == ErrorCode.UNSUPPORTED_VERSION ? RETRY_MS : EVERY_MS;
        } catch (Throwable e) {
            LOG.error("failed to record the confirmed times of the RPO limits; retrying", e);
        }
        scheduled.set(false);
        schedule(delayMs);
    }

    private boolean leads(Uuid topicId, int partition, int leaderEpoch) {
        PartitionRegistration found = node.fences().topics().getPartition(topicId, partition);
        return found != null && found.leader == node.nodeId() && found.leaderEpoch == leaderEpoch;
    }

    private boolean put(Request.PutRpoTimes request) {
        try {
            long offset = ((Response.Written) controllers.askActive(request)).metadataOffset();
            failure = null;
            long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Limit.LEADERSHIP_MS);
            while (node.fences().viewOffset() < offset && System.nanoTime() - deadlineNs < 0) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
            }
            return node.fences().viewOffset() >= offset;
        } catch (BridgeException e) {
            if (failure != e.code()) {
                LOG.warn("failed to record the confirmed times of the RPO limits; retrying: {}", e.getMessage());
            }
            failure = e.code();
            return false;
        }
    }
}
