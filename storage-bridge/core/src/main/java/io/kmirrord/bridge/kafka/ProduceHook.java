// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.kafka.HookTarget.ProduceSplit;
import io.kmirrord.bridge.kafka.rpo.DelayedResponse;
import io.kmirrord.bridge.wire.JournalTopics;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import kafka.cluster.Partition;
import kafka.server.ReplicaManager;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ProduceResponse.PartitionResponse;
import org.apache.kafka.storage.internals.log.AppendOrigin;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.Function1;
import scala.Option;
import scala.Tuple2;
import scala.jdk.javaapi.CollectionConverters;
import scala.runtime.BoxedUnit;

/**
 * The first hook on produce requests. It rejects fenced partitions with a helpful message, keeps them from reaching the transaction
 * coordinator, acknowledges {@link Retries}, and lets the rest of a mixed request continue. The gate that follows it is what enforces the
 * fence. Thread-safe.
 */
final class ProduceHook {
    private static final Logger LOG = LoggerFactory.getLogger("io.kmirrord.bridge.fence");

    private final FenceView fences;
    private final Refusals refusals;
    private final BrokerLine line;
    private final Retries retries;
    private final RejectedBatches rejected;

    ProduceHook(FenceView fences, Refusals refusals, BrokerLine line, Retries retries, RejectedBatches rejected) {
        this.fences = fences;
        this.refusals = refusals;
        this.line = line;
        this.retries = retries;
        this.rejected = rejected;
    }

    /** Returns null if the broker is to handle every partition of the request. */
    @Nullable
    ProduceSplit split(
            ReplicaManager replicaManager,
            scala.collection.Map<TopicIdPartition, Object> entries,
            Function1<scala.collection.Map<TopicIdPartition, PartitionResponse>, BoxedUnit> callback) {
        if (!fences.anyFence() && !fences.anyHold() && fences.rpo().isEmpty()) {
            return null;
        }
        Map<TopicIdPartition, PartitionResponse> refused = new HashMap<>();
        DelayedResponse delayed = new DelayedResponse(fences.rpo());
        // Nearly every request passes whole, so its entries are neither wrapped nor copied before that is known.
        scala.collection.Iterator<Tuple2<TopicIdPartition, Object>> unchecked = entries.iterator();
        while (unchecked.hasNext()) {
            Tuple2<TopicIdPartition, Object> entry = unchecked.next();
            TopicIdPartition partition = entry._1();
            Object records = entry._2();
            Uuid topicId = topicId(replicaManager, partition);
            Option<Partition> synchronous = fences.rpo().isSynchronous(topicId)
                    ? replicaManager.onlinePartition(partition.topicPartition())
                    : Option.empty();
            if (synchronous.isDefined()) {
                delayed.add(partition, topicId, synchronous.get()::getLeaderEpoch);
            }
            PartitionResponse refusal = refusal(replicaManager, topicId, partition, records);
            if (refusal != null) {
                refused.put(partition, refusal);
                if (refusal.error == Errors.NOT_ENOUGH_REPLICAS) {
                    rejected.note(partition.topicPartition(), records);
                } else if (refusal.error == Errors.NONE) {
                    rejected.acknowledged(partition.topicPartition(), records);
                }
            }
        }
        if (refused.isEmpty() && delayed.isEmpty()) {
            return null;
        }
        Map<TopicIdPartition, Object> rest = new HashMap<>(CollectionConverters.asJava(entries));
        rest.keySet().removeAll(refused.keySet());
        Function1<scala.collection.Map<TopicIdPartition, PartitionResponse>, BoxedUnit> merging = others -> {
            Map<TopicIdPartition, PartitionResponse> all = new HashMap<>(refused);
            all.putAll(CollectionConverters.asJava(others));
            if (delayed.isEmpty()) {
                return callback.apply(CollectionConverters.asScala(all));
            }
            delayed.send(all, checked -> callback.apply(CollectionConverters.asScala(checked)));
            return BoxedUnit.UNIT;
        };
        if (rest.isEmpty()) {
            merging.apply(CollectionConverters.asScala(Map.<TopicIdPartition, PartitionResponse>of()));
            return new ProduceSplit(null, callback);
        }
        ProduceSplit split = new ProduceSplit(CollectionConverters.asScala(rest), merging);
        delayed.announce(rest);
        return split;
    }

    private @Nullable PartitionResponse refusal(
            ReplicaManager replicaManager, Uuid topicId, TopicIdPartition partition, Object records) {
        String topic = partition.topic();
        if (topic.startsWith(JournalTopics.TOPIC_PREFIX)) {
            String clientId = line.log().clientId();
            return clientId != null && clientId.startsWith(JournalTopics.CLIENT_ID_PREFIX)
                    ? null
                    : refuse(Errors.POLICY_VIOLATION, topic, FenceText.journal(topic));
        }
        PartitionResponse retried = retries.appliesTo(topicId, partition.partition())
                ? retried(replicaManager.onlinePartition(partition.topicPartition()), topicId, records)
                : null;
        if (retried != null) {
            return retried;
        }
        String held = fences.closedByHold(topicId, partition.topicPartition());
        if (held != null) {
            return refuse(Errors.NOT_ENOUGH_REPLICAS, topic, held);
        }
        if (fences.rpo().isSynchronous(topicId) && isTransactional(records)) {
            return refuse(
                    Errors.POLICY_VIOLATION,
                    topic,
                    "topic '" + topic
                            + "' has an RPO limit of 0, which does not cover transactions; write without a transaction, or set a limit of 5s or more with `mirrorctl rpo set`");
        }
        String limited = fences.rpo().enforces(topicId) ? limited(replicaManager, topicId, partition) : null;
        if (limited != null) {
            return refuse(Errors.NOT_ENOUGH_REPLICAS, topic, limited);
        }
        MirroredPart part = fences.mirrored(topicId, partition.partition());
        if (part == null || Topic.isInternal(topic)) {
            return null;
        }
        FenceEntry fence = part.fence();
        return switch (GateDecision.of(part.phase(), AppendOrigin.CLIENT)) {
            case REFUSE ->
                hasMoved(records)
                        ? refuse(Errors.NOT_ENOUGH_REPLICAS, topic, FenceText.moved(topic, fence))
                        : refuse(Errors.POLICY_VIOLATION, topic, FenceText.refusal(topic, fence));
            case DELAY -> refuse(Errors.NOT_ENOUGH_REPLICAS, topic, FenceText.delay(topic, fence));
            case PASS, RESET_AND_PASS, SWALLOW -> null;
        };
    }

    /** Kafka has checked that the records are exactly one batch. */
    private boolean isTransactional(Object records) {
        return BatchId.isTransactional(line.partition().bytes(records).slice());
    }

    /** Kafka logs an error for each rejection by the gate. A former leader is left to Kafka, whose error redirects the client. */
    private @Nullable String limited(ReplicaManager replicaManager, Uuid topicId, TopicIdPartition partition) {
        Option<Partition> local = replicaManager.onlinePartition(partition.topicPartition());
        return local.isDefined() && local.get().isLeader()
                ? fences.rpo()
                        .rejection(
                                topicId, partition.topicPartition(), local.get().getLeaderEpoch())
                : null;
    }

    /**
     * Returns the response to a batch that the log already has, or null. The batch is treated as acks=all, regardless of the request's
     * acks.
     */
    private @Nullable PartitionResponse retried(Option<Partition> local, Uuid topicId, Object records) {
        Option<UnifiedLog> led = local.isEmpty() ? Option.empty() : local.get().leaderLogIfLocal();
        if (led.isEmpty() || !led.get().topicId().equals(Optional.of(topicId))) {
            return null;
        }
        Retries.Stored stored = retries.find(led.get(), local.get().getLeaderEpoch(), records);
        if (stored == null) {
            return null;
        }
        Tuple2<Object, Errors> replicated = local.get().checkEnoughReplicasReachOffset(stored.endOffset());
        return (Boolean) replicated._1() && replicated._2() == Errors.NONE
                ? new PartitionResponse(
                        Errors.NONE,
                        stored.baseOffset(),
                        stored.logAppendTimeMs(),
                        led.get().logStartOffset())
                : new PartitionResponse(
                        Errors.NOT_ENOUGH_REPLICAS, "the batch is stored, but not yet on enough replicas; retry");
    }

    /**
     * Returns whether the producer previously wrote to another cluster. Clients that list both clusters connect to this one when the source
     * fails, minutes before the failover. They retry until then, so that none of their buffered records is lost.
     */
    private boolean hasMoved(Object records) {
        try {
            return fences.isFromElsewhere(line.log().producerId(records));
        } catch (RuntimeException e) {
            LOG.debug("a produce request whose batches cannot be read is refused", e);
            return false;
        }
    }

    private PartitionResponse refuse(Errors error, String topic, String reason) {
        return new PartitionResponse(error, refusals.refused(topic, "a produce request", reason));
    }

    /**
     * A request by topic name may carry the zero id although the partition exists. The id is then taken from the partition
     * (hazards.md#late-client-append).
     */
    private static Uuid topicId(ReplicaManager replicaManager, TopicIdPartition partition) {
        if (!partition.topicId().equals(Uuid.ZERO_UUID)) {
            return partition.topicId();
        }
        Option<Partition> local = replicaManager.onlinePartition(partition.topicPartition());
        Option<Uuid> id = local.isEmpty() ? Option.empty() : local.get().topicId();
        return id.isEmpty() ? Uuid.ZERO_UUID : id.get();
    }
}
