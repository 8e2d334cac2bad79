// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.BrokerNode;
import io.kmirrord.bridge.kafka.ControllerMembers;
import io.kmirrord.bridge.kafka.FenceView;
import io.kmirrord.bridge.kafka.ImageListener;
import io.kmirrord.bridge.kafka.KnownReplicas;
import io.kmirrord.bridge.kafka.KnownReplicasText.Chunk;
import io.kmirrord.bridge.wire.BridgeException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.controller.QuorumController;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.TopicDelta;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.image.TopicsDelta;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * On the active controller, records which replicas of mirror topics were added, joined the ISR or were removed
 * (hazards.md#returning-replica). The thread that publishes metadata only compares images. A thread of the bridge submits the write to the
 * controller, which decides again based on its current state. A failed write is retried with the next image, which arrives at least twice a
 * second. Thread-safe.
 */
final class ReplicaKeeper implements ImageListener {
    private static final Logger LOG = LoggerFactory.getLogger("io.kmirrord.bridge.replicas");
    private static final int CHUNKS_PER_EVENT = 200;

    private final BrokerNode node;
    private final Pacer pacer;
    private final ExecutorService executor;
    private final Object lock = new Object();
    private final Set<Chunk> waiting = new LinkedHashSet<>();
    private boolean working;
    private @Nullable String lastFailure;
    /** The claim epoch under which all topics were checked; confined to the thread that publishes metadata. */
    private int scannedClaim = -1;

    /** Looked up on first use, because the classes might not be woven before then. */
    private static final class Members {
        static final ControllerMembers INSTANCE = new ControllerMembers();
    }

    ReplicaKeeper(BrokerNode node, Pacer pacer) {
        this.node = node;
        this.pacer = pacer;
        this.executor = Executors.newSingleThreadExecutor(task -> {
            Thread thread = new Thread(task, "kmirrord-bridge-replicas");
            thread.setDaemon(true);
            return thread;
        });
    }

    @Override
    public void onImage(MetadataDelta delta, MetadataImage image) {
        int claim = node.claimEpoch();
        Set<Chunk> found = new HashSet<>();
        if (claim >= 0 && claim != scannedClaim) {
            findAll(image, found);
        } else if (claim >= 0 && node.fences().anyFence()) {
            findChanged(delta.topicsDelta(), found);
        }
        scannedClaim = claim;
        synchronized (lock) {
            if (claim < 0) {
                waiting.clear();
                return;
            }
            waiting.addAll(found);
            if (!waiting.isEmpty() && !working) {
                working = true;
                executor.execute(this::work);
            }
        }
    }

    /** A controller that became active does not know what its predecessor left undone. */
    private void findAll(MetadataImage image, Set<Chunk> found) {
        for (UUID id : node.fences().fences().keySet()) {
            TopicImage topic = image.topics().getTopic(TopicRules.uuid(id));
            if (topic != null) {
                topic.partitions()
                        .forEach((partition, now) -> addIfChanged(node.fences(), topic.id(), partition, now, found));
            }
        }
        for (Chunk chunk : storedChunks()) {
            TopicImage topic = image.topics().getTopic(chunk.topicId());
            if (topic == null || chunk.firstPartition() >= topic.partitions().size()) {
                found.add(chunk);
            }
        }
    }

    private void findChanged(@Nullable TopicsDelta delta, Set<Chunk> found) {
        if (delta == null) {
            return;
        }
        for (Map.Entry<Uuid, TopicDelta> topic : delta.changedTopics().entrySet()) {
            Uuid id = topic.getKey();
            if (node.fences().fence(TopicRules.uuid(id)) != null) {
                topic.getValue()
                        .partitionChanges()
                        .forEach((partition, now) -> addIfChanged(node.fences(), id, partition, now, found));
            }
        }
        if (!delta.deletedTopicIds().isEmpty()) {
            storedChunks().stream()
                    .filter(chunk -> delta.deletedTopicIds().contains(chunk.topicId()))
                    .forEach(found::add);
        }
    }

    /** The cleaner limits of a deleted topic are removed together with its known replicas. */
    private Set<Chunk> storedChunks() {
        Set<Chunk> chunks = new HashSet<>(node.fences().replicaChunks());
        chunks.addAll(node.fences().cleanerChunks());
        return chunks;
    }

    private static void addIfChanged(
            FenceView fences, Uuid topicId, int partition, PartitionRegistration now, Set<Chunk> found) {
        KnownReplicas known = fences.replicas(topicId, partition);
        if (known == null || !KnownReplicas.next(known, now).equals(known)) {
            found.add(Chunk.of(topicId, partition));
        }
    }

    private void work() {
        while (true) {
            List<Chunk> chunks = take();
            if (chunks.isEmpty()) {
                return;
            }
            try {
                LockSupport.parkNanos(pacer.reserve(chunks.size(), System.nanoTime()));
                new ControllerEvents(node, Members.INSTANCE)
                        .write("KnownReplicas", (controller, version) -> decide(controller, chunks));
                lastFailure = null;
            } catch (BridgeException | RuntimeException e) {
                failed(chunks, e);
                return;
            }
        }
    }

    private List<Chunk> take() {
        synchronized (lock) {
            List<Chunk> chunks = waiting.stream().limit(CHUNKS_PER_EVENT).toList();
            chunks.forEach(waiting::remove);
            working = !chunks.isEmpty();
            return chunks;
        }
    }

    private static List<ApiMessageAndVersion> decide(QuorumController controller, List<Chunk> chunks) {
        List<ApiMessageAndVersion> records = new ArrayList<>();
        chunks.forEach(chunk -> KnownReplicaRecords.update(Members.INSTANCE, controller, chunk, records));
        return records;
    }

    private void failed(List<Chunk> chunks, Exception e) {
        String failure = String.valueOf(e.getMessage());
        if (!failure.equals(lastFailure)) {
            LOG.warn(
                    "failed to record the replicas of mirror topics ({}); retrying: {}",
                    chunks.stream().map(Chunk::topicId).distinct().count(),
                    failure);
            lastFailure = failure;
        }
        synchronized (lock) {
            waiting.addAll(chunks);
            working = false;
        }
    }
}
