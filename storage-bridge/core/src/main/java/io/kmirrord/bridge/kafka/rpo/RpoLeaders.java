// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.rpo;

import io.kmirrord.bridge.kafka.principal.ClientPrincipal;
import io.kmirrord.bridge.rpo.Confirmations;
import io.kmirrord.bridge.rpo.Confirmations.Position;
import io.kmirrord.bridge.rpo.Confirmations.Standing;
import io.kmirrord.bridge.rpo.Confirmations.Status;
import io.kmirrord.bridge.rpo.Exposure;
import io.kmirrord.bridge.wire.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import kafka.cluster.Partition;
import kafka.server.ReplicaManager;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.OffsetsForLeaderEpochResponse;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.image.TopicsImage;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.Option;

/** Connects the {@link RpoGate} to the partitions that the broker leads. Thread-safe. */
public record RpoLeaders(RpoGate gate, TopicsImage topics, ReplicaManager replicaManager) {
    private static final Logger LOG = LoggerFactory.getLogger("io.kmirrord.bridge.gate");

    /**
     * Returns the response to an OffsetForLeaderEpoch request that carries well-formed {@link Confirmations}; null for any other.
     *
     * @param raise raises the high watermark of a partition whose destination lacks records
     * @param hadTransactions searches the producers of a log
     */
    public @Nullable AbstractResponse respond(
            AbstractRequest request,
            ClientPrincipal principal,
            Consumer<Partition> raise,
            Predicate<UnifiedLog> hadTransactions) {
        for (RawTaggedField field : request.data().unknownTaggedFields()) {
            Confirmations from = field.tag() == Confirmations.TAG ? parse(field.data()) : null;
            if (from != null) {
                List<Standing> standings = from.positions().stream()
                        .map(one -> confirm(from, principal, one, raise, hadTransactions))
                        .toList();
                OffsetForLeaderEpochResponseData data = new OffsetForLeaderEpochResponseData();
                data.unknownTaggedFields()
                        .add(new RawTaggedField(
                                Confirmations.TAG, new Confirmations.Receipt(principal.name(), standings).toBytes()));
                return new OffsetsForLeaderEpochResponse(data);
            }
        }
        return null;
    }

    /** Any client can send the field, so a malformed one is no failure of the bridge. */
    private static @Nullable Confirmations parse(byte[] bytes) {
        try {
            return Confirmations.parse(bytes);
        } catch (IllegalArgumentException e) {
            LOG.debug("ignored the RPO confirmations of a request", e);
            return null;
        }
    }

    private Standing confirm(
            Confirmations from,
            ClientPrincipal principal,
            Position position,
            Consumer<Partition> raise,
            Predicate<UnifiedLog> hadTransactions) {
        TopicImage topic = topics.getTopic(RpoGate.id(position.topicId()));
        Partition partition = topic == null ? null : local(topic, position.partition());
        RpoGate.LeaderLog log = partition == null ? null : read(partition, position.lastEpoch(), hadTransactions);
        if (partition == null || log == null) {
            return Standing.of(Status.NOT_LEADER);
        }
        Standing standing = gate.confirm(from, principal, position, log);
        // Not for a request that the gate ignored, which any client can send.
        if (standing.attempt() >= 0 && position.offset() < log.logEnd()) {
            raise.accept(partition);
        }
        return standing;
    }

    /** Takes no lock of the partition: an unchanged leader epoch shows that all values belong to the same leader. */
    private RpoGate.@Nullable LeaderLog read(
            Partition partition, int lastEpoch, Predicate<UnifiedLog> hadTransactions) {
        int leaderEpoch = partition.getLeaderEpoch();
        Option<UnifiedLog> led = partition.leaderLogIfLocal();
        if (led.isEmpty()) {
            return null;
        }
        long atMs = gate.nowMs();
        boolean inTransaction = led.get().firstUnstableOffset().isPresent();
        long logEnd = led.get().logEndOffset();
        long commonEnd = lastEpoch < 0
                ? logEnd
                : led.get()
                        .endOffsetForEpoch(lastEpoch)
                        .filter(end -> end.epoch() == lastEpoch)
                        .map(end -> end.offset())
                        .orElse(-1L);
        return partition.getLeaderEpoch() == leaderEpoch
                ? new RpoGate.LeaderLog(
                        leaderEpoch, atMs, inTransaction, logEnd, commonEnd, () -> hadTransactions.test(led.get()))
                : null;
    }

    /** Serves DESCRIBE_RPO_LIMITS; {@code viewOffset} must be read before the topics. */
    public Response.RpoLimits describe(long viewOffset) {
        List<Response.LimitedTopic> limited = new ArrayList<>();
        gate.forEach((topicId, limit) -> {
            TopicImage topic = topics.getTopic(topicId);
            if (topic != null) {
                UUID id = new UUID(topicId.getMostSignificantBits(), topicId.getLeastSignificantBits());
                limited.add(new Response.LimitedTopic(id, topic.name(), limit.toText(), exposure(topic)));
            }
        });
        return new Response.RpoLimits(viewOffset, gate.highestAttempt(), limited);
    }

    private Exposure exposure(TopicImage topic) {
        Exposure worst = Exposure.NONE;
        for (int number : topic.partitions().keySet()) {
            Partition partition = local(topic, number);
            if (partition != null && partition.isLeader()) {
                worst = worst.worst(gate.exposure(topic.id(), number, partition.getLeaderEpoch()));
            }
        }
        return worst;
    }

    private @Nullable Partition local(TopicImage topic, int number) {
        Option<Partition> found = replicaManager.onlinePartition(new TopicPartition(topic.name(), number));
        return found.isDefined() && found.get().topicId().contains(topic.id()) ? found.get() : null;
    }
}
