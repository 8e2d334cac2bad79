// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.BrokerNode;
import io.kmirrord.bridge.kafka.ImageListener;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Phase;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import kafka.cluster.Partition;
import kafka.server.ReplicaManager;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.Option;

/**
 * Flushes each local replica of a partition that a stop has opened, so that the stop survives a power loss of all replicas
 * (hazards.md#power-loss). The stop does not wait for this. Thread-safe; the files are flushed on threads of the bridge.
 */
final class OpenedLogs implements ImageListener {
    private static final Logger LOG = LoggerFactory.getLogger("io.kmirrord.bridge.flush");

    /** Concurrent flushes share a commit of the file system's journal. */
    private static final int THREADS = 8;

    private final BrokerNode node;
    private final ExecutorService scanner = ControllerThreads.pool("opened", 1);
    private final ExecutorService flushers = ControllerThreads.pool("flush", THREADS);
    private final AtomicBoolean scheduled = new AtomicBoolean();

    /** The fences at the last run; confined to the scanner. */
    private Map<UUID, Fence> handled = Map.of();

    OpenedLogs(BrokerNode node) {
        this.node = node;
    }

    @Override
    public void onImage(MetadataDelta delta, MetadataImage image) {
        if (delta.configsDelta() != null && node.fences().anyFence() && scheduled.compareAndSet(false, true)) {
            scanner.execute(this::run);
        }
    }

    private void run() {
        scheduled.set(false);
        Map<UUID, Fence> before = handled;
        handled = node.fences().fences();
        Queue<UnifiedLog> opened = new ConcurrentLinkedQueue<>();
        handled.forEach((topicId, fence) -> {
            Fence earlier = before.get(topicId);
            if (earlier != null && !earlier.equals(fence)) {
                addOpened(topicId, earlier, fence, opened);
            }
        });
        Queue<String> failures = new ConcurrentLinkedQueue<>();
        Stream.generate(() -> CompletableFuture.runAsync(() -> flush(opened, failures), flushers))
                .limit(Math.min(THREADS, opened.size()))
                .toList()
                .forEach(CompletableFuture::join);
        if (!failures.isEmpty()) {
            LOG.warn("failed to flush {} replicas after their stop; the first: {}", failures.size(), failures.peek());
        }
    }

    private void addOpened(UUID topicId, Fence earlier, Fence fence, Queue<UnifiedLog> opened) {
        TopicImage topic = node.fences().topics().getTopic(TopicRules.uuid(topicId));
        ReplicaManager replicas = node.replicaManagerOrNull();
        if (topic == null || replicas == null) {
            return;
        }
        topic.partitions().forEach((index, registration) -> {
            boolean wasOpen = earlier.ref().equals(fence.ref()) && earlier.phaseOf(index) == Phase.STOPPED;
            // A single replica was flushed before it opened.
            if (!wasOpen && fence.phaseOf(index) == Phase.STOPPED && registration.replicas.length > 1) {
                Option<Partition> local = replicas.onlinePartition(new TopicPartition(topic.name(), index));
                Option<UnifiedLog> log =
                        local.isEmpty() ? Option.empty() : local.get().log();
                if (log.isDefined()) {
                    opened.add(log.get());
                }
            }
        });
    }

    private static void flush(Queue<UnifiedLog> logs, Queue<String> failures) {
        for (UnifiedLog log = logs.poll(); log != null; log = logs.poll()) {
            try {
                LogFlush.appended(log);
            } catch (BridgeException | RuntimeException e) {
                failures.add(log.topicPartition() + ": " + e);
            }
        }
    }
}
