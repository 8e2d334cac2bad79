// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.bridge.kafka.BrokerNode;
import io.kmirrord.bridge.kafka.StuckHighWatermark;
import io.kmirrord.bridge.kafka.TransactionHook;
import io.kmirrord.bridge.link.Feature;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import kafka.cluster.Partition;
import kafka.server.KafkaConfig;
import kafka.server.ReplicaManager;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import scala.Option;
import scala.jdk.javaapi.CollectionConverters;

/** Serves DESCRIBE_HOLDS on a broker. Thread-safe. */
record DescribeHoldsOp(BrokerNode node) {
    /** Enough for an error message. */
    private static final int MAX_UNSETTLED = 100;

    Response.Holds describe(Request.DescribeHolds request) throws BridgeException {
        // Read first, so that everything else is at least as new.
        long viewOffset = node.fences().viewOffset();
        ReplicaManager replicaManager = node.replicaManager();
        Map<UUID, Hold> holds = new HashMap<>();
        node.fences().holds().forEach((topicId, hold) -> holds.put(TopicRules.uuid(topicId), hold));
        Set<String> names = new HashSet<>();
        List<String> unsettled = new ArrayList<>();
        for (UUID topicId : request.topicIds()) {
            TopicImage topic = node.fences().topics().getTopic(TopicRules.uuid(topicId));
            Hold hold = holds.get(topicId);
            if (topic != null && hold != null && hold.isPending()) {
                node.require(Feature.SWITCHOVER);
                names.add(topic.name());
                topic.partitions()
                        .forEach((number, partition) -> unsettled(
                                        replicaManager, new TopicPartition(topic.name(), number), partition.leader)
                                .ifPresent(unsettled::add));
            }
        }
        TransactionHook.Incomplete transactions = names.isEmpty()
                ? new TransactionHook.Incomplete(List.of(), List.of())
                : node.transactions().incomplete(names);
        return new Response.Holds(
                viewOffset,
                holds,
                transactions.open(),
                transactions.completing(),
                unsettled.stream().limit(MAX_UNSETTLED).toList(),
                clientListeners());
    }

    /** Records above the high watermark count, because producers with acks=1 have had them acknowledged. */
    private Optional<String> unsettled(ReplicaManager replicaManager, TopicPartition name, int leader) {
        if (leader != node.nodeId()) {
            return leader < 0 ? Optional.of(name + " has no leader") : Optional.empty();
        }
        Option<Partition> partition = replicaManager.onlinePartition(name);
        Option<UnifiedLog> led =
                partition.isEmpty() ? Option.empty() : partition.get().leaderLogIfLocal();
        if (led.isEmpty()) {
            return Optional.of(name + " is changing its leader");
        }
        StuckHighWatermark.raise(partition.get());
        UnifiedLog log = led.get();
        long stable = log.lastStableOffset();
        long highWatermark = log.highWatermark();
        if (highWatermark < log.logEndOffset()) {
            return Optional.of(name + " has records above its high watermark " + highWatermark);
        }
        return stable < highWatermark
                ? Optional.of(name + " has an open transaction from offset " + stable)
                : Optional.empty();
    }

    private List<String> clientListeners() {
        KafkaConfig config = node.sharedServer().brokerConfig();
        return CollectionConverters.asJava(config.effectiveAdvertisedBrokerListeners()).stream()
                .map(endpoint -> endpoint.listener())
                .filter(node::canMove)
                .toList();
    }
}
