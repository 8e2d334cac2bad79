// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import java.util.function.LongPredicate;
import kafka.cluster.Partition;
import kafka.server.ReplicaManager;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.storage.internals.log.ProducerStateEntry;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import scala.Option;

/**
 * Tests whether a producer id has written transactions to a partition that is still fenced. It sees only this broker's replicas,
 * and takes the lock of each log in turn. Thread-safe.
 */
record MirroredProducers(BrokerNode node) implements LongPredicate {
    @Override
    public boolean test(long producerId) {
        ReplicaManager replicas = node.replicaManagerOrNull();
        if (replicas == null) {
            return false;
        }
        for (TopicImage topic : node.fences().topics().topicsById().values()) {
            for (int index : topic.partitions().keySet()) {
                if (node.fences().isFenced(topic.id(), index)
                        && hasTransactions(
                                replicas.onlinePartition(new TopicPartition(topic.name(), index)), producerId)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** A completed transaction counts too, because the producer's next one may not have been replicated yet. */
    private static boolean hasTransactions(Option<Partition> partition, long producerId) {
        Option<UnifiedLog> log =
                partition.isEmpty() ? Option.empty() : partition.get().log();
        if (log.isEmpty()) {
            return false;
        }
        synchronized (BrokerMembers.lock(log.get())) {
            ProducerStateEntry producer =
                    BrokerMembers.producers(log.get().producerStateManager()).get(producerId);
            return producer != null
                    && (producer.currentTxnFirstOffset().isPresent() || producer.coordinatorEpoch() >= 0);
        }
    }
}
