// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.BrokerMembers;
import io.kmirrord.bridge.kafka.BrokerNode;
import io.kmirrord.bridge.kafka.DiskQuery;
import io.kmirrord.bridge.kafka.ImageListener;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TopicIdPartition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import kafka.cluster.Partition;
import kafka.server.ReplicaManager;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.storage.internals.log.LogOffsetMetadata;
import org.apache.kafka.storage.internals.log.LogSegment;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.jspecify.annotations.Nullable;
import scala.Option;

/**
 * Keeps a leader's appends from filling the log directory of any running replica, which would take the directory offline or the broker
 * down (hazards.md#full-disk). Thread-safe; can wait for a follower, so the caller may hold no lock.
 */
final class DiskGuard implements ImageListener {
    private final BrokerNode node;
    private final Supplier<MetadataImage> metadata;
    private final Map<Directory, FollowerGrant> grants = new ConcurrentHashMap<>();

    /** Separate from the links of the truncation checks, which can take seconds. */
    private final Map<Incarnation, PeerLink> peers = new ConcurrentHashMap<>();

    private final ExecutorService renewer = ControllerThreads.pool("disks", 1);
    private final AtomicBoolean scheduled = new AtomicBoolean();

    interface Write {
        Response.Appended run() throws BridgeException;
    }

    /** A broker that restarts forgets its grants, can have another address, and gets a new epoch. */
    private record Incarnation(int broker, long epoch) {
        static Incarnation of(BrokerRegistration broker) {
            return new Incarnation(broker.id(), broker.epoch());
        }

        boolean runsIn(MetadataImage image) {
            BrokerRegistration now = image.cluster().broker(broker);
            return now != null && !now.fenced() && now.epoch() == epoch;
        }
    }

    private record Directory(Incarnation broker, Uuid id) {}

    DiskGuard(BrokerNode node, Supplier<MetadataImage> metadata) {
        this.node = node;
        this.metadata = metadata;
    }

    /**
     * Runs a write of this many bytes, if every running replica has room for it.
     *
     * @throws BridgeException {@link ErrorCode#DISK_LOW}, or the write's
     */
    Response.Appended admit(Replica replica, long bytes, Write write) throws BridgeException {
        replica.checkLeads(replica.partition().getLeaderEpoch());
        String logDir = replica.log().parentDir();
        if (!node.disks().reserve(logDir, bytes)) {
            throw new BridgeException(
                    ErrorCode.DISK_LOW,
                    node.disks().volume(logDir).usableBytes(),
                    node.disks().shortage(logDir, node.nodeId()));
        }
        List<FollowerGrant> taken = new ArrayList<>();
        try {
            for (FollowerGrant grant : grantsOf(replica.id())) {
                grant.take(bytes);
                taken.add(grant);
            }
            return write.run();
        } finally {
            node.disks().release(bytes);
            taken.forEach(grant -> grant.finished(replica.id(), bytes));
        }
    }

    private List<FollowerGrant> grantsOf(TopicIdPartition id) {
        PartitionRegistration partition =
                node.fences().topics().getPartition(TopicRules.uuid(id.topicId()), id.partition());
        List<FollowerGrant> running = new ArrayList<>();
        for (int index = 0; partition != null && index < partition.replicas.length; index++) {
            BrokerRegistration broker = metadata.get().cluster().broker(partition.replicas[index]);
            Uuid directory = partition.directories[index];
            if (broker != null && broker.id() != node.nodeId() && !broker.fenced() && broker.hasOnlineDir(directory)) {
                running.add(grants.computeIfAbsent(
                        new Directory(Incarnation.of(broker), directory), key -> newGrant(broker, directory)));
            }
        }
        return running;
    }

    private FollowerGrant newGrant(BrokerRegistration broker, Uuid directory) {
        PeerLink link = peers.computeIfAbsent(Incarnation.of(broker), key -> new PeerLink(node));
        Optional<Node> address = PeerLink.address(node, broker);
        return new FollowerGrant(
                broker.id(),
                (unfetched, needed) -> address.isEmpty()
                        ? CompletableFuture.failedFuture(new IOException("it has no inter-broker listener"))
                        : link.send(
                                address.get(),
                                List.of(new DiskQuery(node.nodeId(), directory, unfetched, needed).toName())),
                (partition, appended) -> backlog(partition, broker.id(), appended),
                System::nanoTime);
    }

    /** An in-sync follower needs room for its whole lag, which can be from an earlier leader. The catch-up of any other does not count. */
    private long backlog(TopicIdPartition id, int broker, long appended) {
        ReplicaManager replicas = node.replicaManagerOrNull();
        TopicImage topic = node.fences().topics().getTopic(TopicRules.uuid(id.topicId()));
        Option<Partition> partition = replicas == null || topic == null
                ? Option.empty()
                : replicas.onlinePartition(new TopicPartition(topic.name(), id.partition()));
        boolean catchingUp = topic != null && isCatchingUp(topic.partitions().get(id.partition()), broker);
        if (partition.isEmpty() || !partition.get().isLeader()) {
            // The next leader does not know what this one appended.
            return catchingUp ? appended : 0;
        }
        Option<UnifiedLog> log = partition.get().log();
        Option<org.apache.kafka.server.replica.Replica> follower =
                partition.get().getReplica(broker);
        if (log.isEmpty() || follower.isEmpty()) {
            return 0;
        }
        LogOffsetMetadata fetched = follower.get().stateSnapshot().logEndOffsetMetadata();
        LogOffsetMetadata end = log.get().logEndOffsetMetadata();
        if (fetched.messageOffset >= end.messageOffset) {
            return 0;
        }
        if (fetched.messageOffsetOnly()) {
            return appended;
        }
        // Without the log's lock, which a truncation can hold for seconds.
        long bytes = fetched.segmentBaseOffset == end.segmentBaseOffset
                ? end.relativePositionInSegment
                : BrokerMembers.localLog(log.get())
                        .segments()
                        .values(fetched.segmentBaseOffset, Long.MAX_VALUE)
                        .stream()
                        .mapToLong(LogSegment::size)
                        .sum();
        return Math.min(bytes - fetched.relativePositionInSegment, catchingUp ? appended : Long.MAX_VALUE);
    }

    private static boolean isCatchingUp(@Nullable PartitionRegistration partition, int broker) {
        return partition != null
                && IntStream.of(partition.replicas).anyMatch(id -> id == broker)
                && IntStream.of(partition.isr).noneMatch(id -> id == broker);
    }

    /** Kafka publishes an image at least twice a second. */
    @Override
    public void onImage(MetadataDelta delta, MetadataImage image) {
        peers.forEach((broker, link) -> {
            if (!broker.runsIn(image) && peers.remove(broker, link)) {
                link.disconnect();
            }
        });
        grants.keySet().removeIf(directory -> !directory.broker().runsIn(image));
        if (!grants.isEmpty() && scheduled.compareAndSet(false, true)) {
            renewer.execute(() -> {
                scheduled.set(false);
                grants.values().forEach(FollowerGrant::renew);
            });
        }
    }
}
