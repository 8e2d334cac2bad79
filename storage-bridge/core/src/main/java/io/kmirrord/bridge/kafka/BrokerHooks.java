// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.kafka.HookTarget.ProduceSplit;
import io.kmirrord.bridge.kafka.principal.ClientPrincipal;
import io.kmirrord.bridge.kafka.rpo.RpoLeaders;
import io.kmirrord.bridge.link.Hook;
import io.kmirrord.bridge.wire.LowDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import kafka.cluster.Partition;
import kafka.coordinator.transaction.TransactionCoordinator;
import kafka.server.KafkaApis;
import kafka.server.ReplicaManager;
import kafka.server.SharedServer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ReplicaNotAvailableException;
import org.apache.kafka.common.message.AllocateProducerIdsRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ProduceResponse.PartitionResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.TransactionResult;
import org.apache.kafka.controller.QuorumController;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.image.TopicsDelta;
import org.apache.kafka.storage.internals.log.AppendOrigin;
import org.apache.kafka.storage.internals.log.CompletedTxn;
import org.apache.kafka.storage.internals.log.LogSegment;
import org.apache.kafka.storage.internals.log.LogStartOffsetIncrementReason;
import org.apache.kafka.storage.internals.log.TransactionIndex;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.Function1;
import scala.Function3;
import scala.Option;
import scala.runtime.BoxedUnit;

/** The hooks of a node on which all required members were found. Thread-safe. */
public final class BrokerHooks implements HookTarget {
    private static final Logger LOG = LoggerFactory.getLogger("io.kmirrord.bridge.txnindex");

    private final BrokerNode node;
    private final Runnable onNode;
    private final ImageFollower follower;
    private final ResetKeeper resets;
    private final StaleLogs staleLogs;
    private final ProducerSnapshots snapshots = new ProducerSnapshots();
    private final RejectedBatches rejected;
    private final Refusals refusals;
    private final DiskRequests disks;
    private final ConfigQueries queries;
    private final Gate gate;
    private final ProduceHook produce;
    private final MovedClients moved;
    private final MovedCommits commits;

    /**
     * Creates the hooks.
     *
     * @param onNode called once the node is known, on the thread that builds it: must not block
     */
    public BrokerHooks(BrokerNode node, Runnable onNode) {
        this.node = node;
        this.onNode = onNode;
        this.follower = new ImageFollower(node);
        this.staleLogs = new StaleLogs(node);
        this.resets = new ResetKeeper(node.line().log());
        LongSupplier clockMs = () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        this.refusals = new Refusals(node.line().log(), clockMs);
        this.rejected = new RejectedBatches(node.line(), clockMs);
        this.gate = new Gate(node.fences(), resets, refusals, rejected);
        this.produce = new ProduceHook(
                node.fences(), refusals, node.line(), new Retries(node.fences(), resets, node.line()), rejected);
        this.moved = new MovedClients(node.fences(), node.line().clients(), node::movable);
        this.disks = new DiskRequests(node);
        this.queries = new ConfigQueries(node, disks);
        this.commits = new MovedCommits(node.fences(), new MirroredProducers(node));
    }

    @Override
    public void sharedServerBuilt(Object sharedServer) {
        node.capture((SharedServer) sharedServer);
        follower.followWithoutBroker();
        onNode.run();
    }

    @Override
    public void replicaManagerBuilt(Object replicaManager) {
        node.capture((ReplicaManager) replicaManager);
    }

    @Override
    public void quorumControllerBuilt(Object quorumController) {
        node.capture((QuorumController) quorumController);
    }

    @Override
    public void transactionCoordinatorBuilt(Object coordinator) {
        node.transactions().capture((TransactionCoordinator) coordinator);
    }

    @Override
    @SuppressWarnings("unchecked") // the type that handleAddPartitionsToTransaction declares
    public boolean delaysTransaction(String transactionalId, Object partitions, Object callback) {
        return node.transactions().delays(transactionalId, partitions, (Function1<Errors, BoxedUnit>) callback);
    }

    @Override
    @SuppressWarnings("unchecked") // the type that handleEndTransaction declares
    public Object beforeEndTransaction(String transactionalId, long producerId, Object result, Object callback) {
        return commits.responder(
                transactionalId, producerId, (TransactionResult) result, (Function3<Errors, Object, Object, BoxedUnit>)
                        callback);
    }

    @Override
    public boolean turnsAway(Object apis, Object request) {
        return moved.turnsAway(apis, request)
                || confirms((KafkaApis) apis, request)
                || queries.serves((KafkaApis) apis, request);
    }

    private boolean confirms(KafkaApis apis, Object request) {
        ClientLine line = node.line().clients();
        RequestContext context = line.context(request);
        if (context.header.apiKey() != ApiKeys.OFFSET_FOR_LEADER_EPOCH) {
            return false;
        }
        AbstractResponse response = new RpoLeaders(
                        node.fences().rpo(), node.fences().topics(), apis.replicaManager())
                .respond(
                        line.body(request),
                        ClientPrincipal.of(context.principal()),
                        StuckHighWatermark::raise,
                        ProducerStates::hasEndedTransaction);
        if (response != null) {
            line.respond(apis, request, response);
        }
        return response != null;
    }

    @Override
    @SuppressWarnings("unchecked") // the type that consumerGroupHeartbeat declares
    public CompletableFuture<?> consumerHeartbeat(Object request, Object response) {
        return moved.rejoining(
                (ConsumerGroupHeartbeatRequestData) request,
                (CompletableFuture<ConsumerGroupHeartbeatResponseData>) response);
    }

    @Override
    public @Nullable Object controllerCalled(Object request) {
        return ControllerEnvelope.serve((AllocateProducerIdsRequestData) request, node.controllerService());
    }

    @Override
    public void beforeImage(Object delta, Object image) {
        follower.beforeApplied((MetadataDelta) delta, (MetadataImage) image);
    }

    @Override
    public void afterImage(Object delta, Object image) {
        follower.afterApplied((MetadataDelta) delta, (MetadataImage) image);
        resets.forgotten().expire();
        rejected.expire();
        node.suspendedCleaning().expire();
        TopicsDelta topics = ((MetadataDelta) delta).topicsDelta();
        if (topics != null && !topics.deletedTopicIds().isEmpty()) {
            Predicate<String> exists = name -> ((MetadataImage) image).topics().getTopic(name) != null;
            resets.retain(exists);
            staleLogs.retain(exists);
            refusals.retain(exists);
        }
    }

    @Override
    public @Nullable Object beforeAppend(Object log, Object records, int leaderEpoch, Object origin) {
        return gate.decide((UnifiedLog) log, records, leaderEpoch, (AppendOrigin) origin);
    }

    @Override
    public boolean skipsEpochStart(Object log) {
        MirroredPart part = node.fences().mirrored((UnifiedLog) log);
        return part != null && part.hasSourceEpochsOnly();
    }

    @Override
    public Optional<?> endOfUnknownEpoch(Object log, int epoch) {
        UnifiedLog unifiedLog = (UnifiedLog) log;
        MirroredPart part = node.fences().mirrored(unifiedLog);
        // The leader that opened a partition has no entry for its own epoch until it appends.
        return part != null && (part.isFenced() || epoch <= part.leaderEpoch())
                ? EpochEnd.of(unifiedLog, epoch, part.leaderEpoch())
                : Optional.empty();
    }

    @Override
    public void leaderMade(Object partition) {
        staleLogs.forget(((Partition) partition).topicPartition());
        resetIfOpen((Partition) partition);
        noteRole((Partition) partition);
    }

    private void noteRole(Partition partition) {
        Option<UnifiedLog> log = partition.log();
        if (log.isDefined()) {
            node.uploads().roleChanged(log.get(), partition.isLeader());
            MirroredPart part = node.fences().mirrored(log.get());
            if (part != null) {
                Uploads.correctLocalStart(log.get());
                snapshots.atStop(log.get(), part);
            }
            node.fences()
                    .rpo()
                    .epochChanged(
                            log.get().topicId().orElse(Uuid.ZERO_UUID),
                            partition.partitionId(),
                            partition.getLeaderEpoch());
        }
    }

    @Override
    public void followerMade(Object partition, boolean newLeaderEpoch) {
        Partition follower = (Partition) partition;
        resets.forget(follower.topicPartition());
        if (newLeaderEpoch) {
            staleLogs.followerMade(follower, this.follower.imageBeingApplied());
        }
        trimIfFenced(follower);
        noteRole(follower);
    }

    @Override
    public void logSwapped(Object partition) {
        resetIfOpen((Partition) partition);
        trimIfFenced((Partition) partition);
    }

    private void resetIfOpen(Partition partition) {
        Option<UnifiedLog> log = partition.leaderLogIfLocal();
        if (log.isEmpty()) {
            return;
        }
        MirroredPart part = node.fences().mirrored(log.get());
        if (part != null && !part.isFenced()) {
            resets.ensure(log.get(), partition.getLeaderEpoch(), part);
        }
    }

    private void trimIfFenced(Partition partition) {
        Option<UnifiedLog> log = partition.log();
        MirroredPart part = log.isEmpty() ? null : node.fences().mirrored(log.get());
        if (part != null && part.hasSourceEpochsOnly()) {
            EpochTrim.barrier(partition, () -> true);
        }
    }

    @Override
    public @Nullable RuntimeException beforeLogStart(Object log, long offset, Object reason) {
        MirroredPart part = node.fences().mirrored((UnifiedLog) log);
        if (part != null && !part.isFenced()) {
            resets.beforeLogStart((UnifiedLog) log, part, offset);
            return null;
        }
        return reason == LogStartOffsetIncrementReason.ClientRecordDeletion
                ? gate.refuseDelete((UnifiedLog) log)
                : null;
    }

    /** Negative, because a change of num.replica.fetchers stops the threads with higher ids, and would then reuse them. */
    @Override
    public int fetcherId(Object manager, Object topicPartition, int id) {
        ReplicaManager replicas = node.replicaManagerOrNull();
        // A move between log directories looks its thread up again, so its id must not change.
        if (replicas == null || !manager.equals(replicas.replicaFetcherManager())) {
            return id;
        }
        TopicPartition partition = (TopicPartition) topicPartition;
        TopicImage topic = node.fences().topics().getTopic(partition.topic());
        MirroredPart part = topic == null ? null : node.fences().mirrored(topic.id(), partition.partition());
        // Kafka assigns a fetcher only in a new leader epoch, and the stop's is the last one before the partition
        // opens.
        return part == null || part.isComplete() ? id : -1 - id;
    }

    @Override
    public @Nullable Object beforeTruncation(Object partition, long offset) {
        return node.recoveryPoints().truncateFollower((Partition) partition, offset);
    }

    @Override
    @SuppressWarnings("unchecked") // the types that describeLogDirs declares
    public void logDirsDescribed(Object replicaManager, Object partitions, Object results) {
        if (((scala.collection.Set<TopicPartition>) partitions).contains(new TopicPartition(LowDisk.TOPIC, 0))) {
            ((List<DescribeLogDirsResult>) results)
                    .forEach(dir -> disks.describe((ReplicaManager) replicaManager, dir));
        }
    }

    @Override
    public long stableOffset(Object completedTransaction, long stableOffset) {
        return Math.min(stableOffset, node.line().log().markerOffset((CompletedTxn) completedTransaction) + 1);
    }

    @Override
    public long uncleanableOffset(Object log, long offset) {
        UnifiedLog unifiedLog = (UnifiedLog) log;
        if (node.suspendedCleaning().applies(unifiedLog)
                || node.fences().holdsCompaction(unifiedLog, unifiedLog.logEndOffset() - 1)) {
            return 0;
        }
        return Math.min(
                offset,
                node.fences()
                        .cleanerLimit(
                                unifiedLog.topicId().orElse(Uuid.ZERO_UUID),
                                unifiedLog.topicPartition().partition()));
    }

    /** Kafka retries in its next round after a retriable exception, and reports no failure. */
    @Override
    public @Nullable RuntimeException beforeUpload(Object log, Object segment, long end) {
        UnifiedLog unifiedLog = (UnifiedLog) log;
        if (!node.uploads().start(unifiedLog, (LogSegment) segment, end, uncleanableOffset(log, Long.MAX_VALUE))) {
            return new ReplicaNotAvailableException("the mirror may still truncate below offset " + end);
        }
        if (node.fences().mirrored(unifiedLog) != null) {
            Uploads.startAtFirstBatch(unifiedLog, node.line().partition());
        }
        return null;
    }

    @Override
    public void transactionIndexLoaded(Object index) {
        Path file = ((TransactionIndex) index).file().toPath();
        try {
            int wrong = TransactionIndexFile.repair(file);
            if (wrong > 0) {
                LOG.warn(
                        "{}: repaired {} entries that exposed aborted records to read_committed consumers",
                        file,
                        wrong);
            }
        } catch (IOException e) {
            HookFailures.count(Hook.TRANSACTION_INDEX);
            LOG.error(
                    "{}: cannot be checked; consumers of this partition may receive records of aborted transactions",
                    file,
                    e);
        }
    }

    @Override
    @SuppressWarnings("unchecked") // the types that handleProduceAppend declares; the hook matched its descriptor
    public @Nullable ProduceSplit beforeProduce(Object replicaManager, Object entries, Object callback) {
        return produce.split(
                (ReplicaManager) replicaManager,
                (scala.collection.Map<TopicIdPartition, Object>) entries,
                (Function1<scala.collection.Map<TopicIdPartition, PartitionResponse>, BoxedUnit>) callback);
    }
}
