// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.BrokerNode;
import io.kmirrord.bridge.kafka.StuckHighWatermark;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.TopicIdPartition;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import kafka.cluster.Partition;
import kafka.server.ReplicaManager;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds local replicas by topic id. Thread-safe. */
final class Replicas {
    private static final Logger LOG = LoggerFactory.getLogger("io.kmirrord.bridge.replicas");

    private final BrokerNode node;
    private final AllowedTopics allowed;
    private final Map<TopicIdPartition, PartitionSlot> slots = new ConcurrentHashMap<>();

    Replicas(BrokerNode node, AllowedTopics allowed) {
        this.node = node;
        this.allowed = allowed;
    }

    /**
     * Returns a local replica.
     *
     * @throws BridgeException {@link ErrorCode#UNKNOWN_PARTITION} if this node has none of this topic id, {@link
     *     ErrorCode#STORAGE_ERROR} if its log dir is offline
     */
    Replica find(TopicIdPartition id) throws BridgeException {
        ReplicaManager replicaManager = node.replicaManager();
        Uuid topicId = TopicRules.uuid(id.topicId());
        Optional<String> name = replicaManager.metadataCache().getTopicName(topicId);
        if (name.isEmpty()) {
            throw TopicRules.unknownTopic(id.topicId());
        }
        Partition partition;
        try {
            partition = replicaManager.getPartitionOrException(new TopicPartition(name.get(), id.partition()));
        } catch (RuntimeException e) {
            throw absent(id, name.get(), e);
        }
        boolean sameTopic =
                partition.topicId().isDefined() && partition.topicId().get().equals(topicId);
        if (!sameTopic) {
            throw new BridgeException(
                    ErrorCode.UNKNOWN_PARTITION,
                    name.get() + "-" + id.partition()
                            + " on this node belongs to another topic id; refresh the metadata");
        }
        return new Replica(node, allowed, partition, id, slots.computeIfAbsent(id, key -> new PartitionSlot()));
    }

    private BridgeException absent(TopicIdPartition id, String name, RuntimeException cause) {
        BridgeException refusal = Failures.toRefusal(name + "-" + id.partition(), cause);
        if (refusal.code() == ErrorCode.STORAGE_ERROR) {
            return refusal;
        }
        return new BridgeException(
                ErrorCode.UNKNOWN_PARTITION,
                "node " + node.nodeId() + " has no replica of " + name + "-" + id.partition()
                        + "; refresh the metadata");
    }

    /** Raises the high watermarks of all mirror partitions, so that the last replicated records can be read without a stop. */
    void raiseHighWatermarks() {
        for (TopicIdPartition id : slots.keySet()) {
            try {
                Replica replica = find(id);
                if (replica.fence() != null) {
                    StuckHighWatermark.raise(replica.partition());
                }
            } catch (BridgeException | RuntimeException e) {
                LOG.debug("{}: has no high watermark here", id, e); // deleted, or its log dir is offline
            }
        }
    }

    /** Drops the state of a replica that was removed. */
    void forget(TopicIdPartition id) {
        slots.remove(id);
    }
}
