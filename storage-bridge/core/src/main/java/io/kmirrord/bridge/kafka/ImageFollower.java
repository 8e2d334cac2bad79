// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.link.Hook;
import io.kmirrord.bridge.wire.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import kafka.cluster.Partition;
import kafka.server.ReplicaManager;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.image.loader.MetadataLoader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.Option;

/**
 * Follows the metadata log. It loads the fences before a broker applies an image, so that the gate knows a fence before the broker leads
 * one of its partitions, and notifies the listeners afterwards. Called by the thread that publishes metadata.
 */
final class ImageFollower {
    private static final Logger LOG = LoggerFactory.getLogger("io.kmirrord.bridge.fence");
    private static final long LOADER_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final BrokerNode node;
    private final FenceBarrier barrier;
    private @Nullable MetadataImage applied;

    ImageFollower(BrokerNode node) {
        this.node = node;
        this.barrier = new FenceBarrier(node.fences());
    }

    /**
     * On a node that is not a broker, installs the bridge's own publisher as soon as the metadata loader exists. A broker uses the hook
     * instead, because publishers have no defined order.
     */
    void followWithoutBroker() {
        if (node.roles().contains(Response.Role.BROKER)) {
            return;
        }
        Thread thread = new Thread(this::installPublisher, "kmirrord-bridge-publisher");
        thread.setDaemon(true);
        thread.start();
    }

    private void installPublisher() {
        MetadataLoader loader = node.sharedServer().loader();
        while (loader == null) {
            LockSupport.parkNanos(LOADER_POLL_NANOS);
            loader = node.sharedServer().loader();
        }
        try {
            loader.installPublishers(List.of(new FencePublisher(this))).join();
        } catch (RuntimeException e) {
            node.fences().setStale(true);
            LOG.error("this controller is not tracking the fences", e);
        }
    }

    /**
     * Returns the image that the broker is applying, or null between images. Call it only on the applying thread, which is where replicas
     * become followers.
     */
    @Nullable
    MetadataImage imageBeingApplied() {
        return applied;
    }

    void beforeApplied(MetadataDelta delta, MetadataImage image) {
        applied = image;
        try {
            Set<Uuid> changed = node.fences().load(delta, image);
            List<Runnable> passes = new ArrayList<>();
            ReplicaManager replicaManager = node.replicaManagerOrNull();
            if (replicaManager != null) {
                changed.forEach(topicId -> addPasses(replicaManager, image, topicId, passes));
            }
            barrier.bringInForce(image.offset(), passes);
            node.fences().setStale(false);
        } catch (RuntimeException e) {
            node.fences().setStale(true);
            throw e;
        }
    }

    void afterApplied(MetadataDelta delta, MetadataImage image) {
        applied = null;
        for (ImageListener listener : node.imageListeners()) {
            try {
                listener.onImage(delta, image);
            } catch (RuntimeException e) {
                HookFailures.count(Hook.METADATA);
                LOG.error("a listener of the metadata log failed at offset {}", image.offset(), e);
            }
        }
    }

    private void addPasses(ReplicaManager replicaManager, MetadataImage image, Uuid topicId, List<Runnable> passes) {
        TopicImage topic = image.topics().getTopic(topicId);
        if (topic == null) {
            return;
        }
        for (int index : topic.partitions().keySet()) {
            Option<Partition> local = replicaManager.onlinePartition(new TopicPartition(topic.name(), index));
            if (!local.isEmpty() && local.get().topicId().contains(topicId)) {
                passes.add(() -> pass(local.get(), topicId));
            }
        }
    }

    /** Reads the fence again, because a delayed pass must not trim a partition that has been opened in the meantime. */
    private void pass(Partition partition, Uuid topicId) {
        EpochTrim.barrier(partition, () -> {
            MirroredPart part = node.fences().mirrored(topicId, partition.partitionId());
            return part != null && part.hasSourceEpochsOnly();
        });
    }
}
