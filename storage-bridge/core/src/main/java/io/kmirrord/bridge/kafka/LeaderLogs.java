// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.wire.MarkerQuery;
import io.kmirrord.bridge.wire.TransactionQuery;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import kafka.cluster.Partition;
import kafka.server.ReplicaManager;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.Option;

/**
 * Looks for transactions in the logs that the broker leads. Called on request handler threads. It reads a log without a lock, as a fetch
 * does, and its producer state with the log's lock, as DescribeProducers does.
 */
record LeaderLogs(BrokerNode node, ReplicaManager replicas) {
    private static final Logger LOG = LoggerFactory.getLogger("io.kmirrord.bridge.fence");
    private static final int READ_BYTES = 16_384;

    /** Returns the configs of the response to a {@link TransactionQuery}. */
    Map<String, String> transactional(List<String> topics) {
        Map<String, String> found = new HashMap<>();
        for (String name : new HashSet<>(topics)) {
            TopicImage topic = node.fences().topics().getTopic(name);
            if (topic == null) {
                continue;
            }
            for (int index : topic.partitions().keySet()) {
                TopicPartition partition = new TopicPartition(name, index);
                Option<UnifiedLog> log = node.fences().isFenced(topic.id(), index) ? led(partition) : Option.empty();
                try {
                    if (log.isDefined()) {
                        found.put(
                                partition.toString(),
                                Boolean.toString(hasTransactions(node.line().partition(), log.get())));
                    }
                } catch (IOException | RuntimeException e) {
                    // Retention or a truncation can remove the last batch meanwhile. The partition is then unknown.
                    LOG.warn("cannot search {} for transactions: {}", partition, e.toString());
                }
            }
        }
        return found;
    }

    /** The producer of a monthly job has expired, but its log still ends with its last transaction. */
    static boolean hasTransactions(PartitionLine line, UnifiedLog log) throws IOException {
        long last = log.logEndOffset() - 1;
        return ProducerStates.firstOpenOffset(log).isPresent()
                || ProducerStates.hasEndedTransaction(log)
                || (last >= localStart(log) && line.isTransactionalAt(log, last));
    }

    /** Returns the configs of the response to a {@link MarkerQuery}. */
    Map<String, String> onlyMarkers(List<String> keys) {
        Map<String, String> found = new HashMap<>();
        MarkerQuery.parse(keys).forEach((partition, range) -> {
            TopicPartition name = new TopicPartition(partition.topic(), partition.index());
            Option<UnifiedLog> log = led(name);
            if (log.isDefined()) {
                found.put(name.toString(), Boolean.toString(hasOnlyMarkers(name, log.get(), range)));
            }
        });
        return found;
    }

    private boolean hasOnlyMarkers(TopicPartition name, UnifiedLog log, MarkerQuery.Range range) {
        try {
            return range.from() >= localStart(log)
                    && MarkerQuery.hasOnlyMarkers(
                            offset -> node.line().partition().read(log, offset, READ_BYTES),
                            range.from(),
                            Math.min(range.end(), log.logEndOffset()));
        } catch (IOException | RuntimeException e) {
            // Retention or a truncation can remove the offsets meanwhile.
            LOG.warn("cannot search {} for transaction markers: {}", name, e.toString());
            return false;
        }
    }

    private Option<UnifiedLog> led(TopicPartition name) {
        Option<Partition> local = replicas.onlinePartition(name);
        return local.isEmpty() ? Option.empty() : local.get().leaderLogIfLocal();
    }

    private static long localStart(UnifiedLog log) {
        return Math.max(log.logStartOffset(), log.localLogStartOffset());
    }
}
