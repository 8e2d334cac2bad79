// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.BrokerMembers;
import io.kmirrord.bridge.kafka.BrokerNode;
import io.kmirrord.bridge.kafka.CleanerLimit;
import io.kmirrord.bridge.kafka.ImageListener;
import io.kmirrord.bridge.kafka.KnownReplicasText.Chunk;
import io.kmirrord.bridge.kafka.ProducerSnapshots;
import io.kmirrord.bridge.wire.Response;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import kafka.cluster.Partition;
import kafka.server.ReplicaManager;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.storage.internals.log.ProducerStateManager;
import org.apache.kafka.storage.internals.log.SnapshotFile;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.Option;

/**
 * Keeps a producer snapshot near the cleaner limit of every local replica. After a truncation, Kafka rebuilds the producer state
 * from the last snapshot below it, and takes snapshots only when a segment rolls: each replica would read up to a whole segment
 * during a failover. The snapshots are an optimization only. Kafka removes all but the newest at startup, and those above a truncation.
 * Thread-safe; the files are written on a thread of the bridge.
 */
final class SnapshotKeeper implements ImageListener {
    private static final Logger LOG = LoggerFactory.getLogger("io.kmirrord.bridge.snapshots");

    private final BrokerNode node;
    private final ExecutorService executor = ControllerThreads.pool("snapshots", 1);
    private final AtomicBoolean scheduled = new AtomicBoolean();

    /** The limits at the last run; confined to the executor. */
    private Map<Chunk, CleanerLimit> handled = Map.of();

    SnapshotKeeper(BrokerNode node) {
        this.node = node;
    }

    @Override
    public void onImage(MetadataDelta delta, MetadataImage image) {
        if (delta.configsDelta() != null
                && !node.fences().cleanerChunks().isEmpty()
                && scheduled.compareAndSet(false, true)) {
            executor.execute(this::run);
        }
    }

    private void run() {
        scheduled.set(false);
        Map<Chunk, CleanerLimit> before = handled;
        handled = node.fences().cleanerLimits();
        List<String> failures = new ArrayList<>();
        handled.forEach((chunk, limits) -> {
            CleanerLimit earlier = before.get(chunk);
            TopicImage topic = node.fences().topics().getTopic(chunk.topicId());
            if (topic != null
                    && chunk.number() == 0
                    && (earlier == null || !earlier.ref().equals(limits.ref()))) {
                // A topic's first limit applies to all partitions without listing any, and does not rise for a whole
                // window.
                topic.partitions().keySet().forEach(partition -> update(chunk.topicId(), partition, failures));
                return;
            }
            for (int index = 0; index < limits.offsets().size(); index++) {
                int partition = chunk.firstPartition() + index;
                if (earlier == null || earlier.of(partition) != limits.of(partition)) {
                    update(chunk.topicId(), partition, failures);
                }
            }
        });
        if (!failures.isEmpty()) {
            LOG.warn(
                    "failed to update the producer snapshots of {} replicas, whose truncation may take longer; the first: {}",
                    failures.size(),
                    failures.get(0));
        }
    }

    private void update(Uuid topicId, int partition, List<String> failures) {
        long limit = node.fences().cleanerLimit(topicId, partition);
        TopicImage topic = node.fences().topics().getTopic(topicId);
        ReplicaManager replicas = node.replicaManagerOrNull();
        if (limit == Response.CleanerLimits.NONE || topic == null || replicas == null) {
            return;
        }
        TopicPartition name = new TopicPartition(topic.name(), partition);
        try {
            Option<Partition> local = replicas.onlinePartition(name);
            Option<UnifiedLog> log =
                    local.isEmpty() ? Option.empty() : local.get().log();
            if (log.isDefined() && log.get().topicId().equals(Optional.of(topicId)) && take(log.get())) {
                removeSuperseded(log.get(), limit);
            }
        } catch (IOException | RuntimeException e) {
            failures.add(name + ": " + e);
        }
    }

    /** Returns whether a snapshot was taken at the log end. */
    private static boolean take(UnifiedLog log) throws IOException {
        Optional<File> file = ProducerSnapshots.take(log);
        if (file.isPresent()) {
            ProducerSnapshots.flush(file.get());
        }
        return file.isPresent();
    }

    /** Removes the snapshots below the last one that the limit has reached, except Kafka's own at the segments' base offsets. */
    private static void removeSuperseded(UnifiedLog log, long limit) throws IOException {
        NavigableSet<Long> reached = new TreeSet<>();
        for (SnapshotFile file : ProducerStateManager.listSnapshotFiles(log.dir())) {
            if (file.offset <= limit) {
                reached.add(file.offset);
            }
        }
        reached.pollLast();
        synchronized (BrokerMembers.lock(log)) {
            log.logSegments().forEach(segment -> reached.remove(segment.baseOffset()));
            for (long offset : reached) {
                Optional<SnapshotFile> file = log.producerStateManager().removeAndMarkSnapshotForDeletion(offset);
                if (file.isPresent()) {
                    file.get().deleteIfExists();
                }
            }
        }
    }
}
