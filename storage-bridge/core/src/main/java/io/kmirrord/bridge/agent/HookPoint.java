// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import io.kmirrord.bridge.link.DeclaredMember;
import io.kmirrord.bridge.link.Feature;
import io.kmirrord.bridge.link.Hook;
import java.util.List;

/**
 * A broker method that is instrumented with advice.
 *
 * @param className exact name of the class
 * @param member the method in it
 * @param advice the class that holds the advice
 */
record HookPoint(String className, DeclaredMember member, Class<?> advice, Hook hook) {
    private static final String LOG = "org.apache.kafka.storage.internals.log.UnifiedLog";
    private static final String PARTITION = "kafka.cluster.Partition";
    private static final String TRANSACTIONS = "kafka.coordinator.transaction.TransactionCoordinator";
    private static final String RECORDS = "Lorg/apache/kafka/common/record/(internal/)?MemoryRecords;";
    private static final String STORAGE = "Lorg/apache/kafka/storage/internals/log/";

    /** Captures the node itself. It is the only hook that is installed if the link check fails. */
    static final HookPoint SHARED_SERVER =
            of("kafka.server.SharedServer", "<init>", ".*", CaptureAdvice.SharedServerBuilt.class, Hook.SHARED_SERVER);

    static final List<HookPoint> ALL = List.of(
            SHARED_SERVER,
            of(
                    "kafka.server.ReplicaManager",
                    "<init>",
                    ".*",
                    CaptureAdvice.ReplicaManagerBuilt.class,
                    Hook.REPLICA_MANAGER),
            of(
                    "org.apache.kafka.controller.QuorumController",
                    "<init>",
                    ".*",
                    CaptureAdvice.QuorumControllerBuilt.class,
                    Hook.CONTROLLER),
            of(
                    "org.apache.kafka.controller.QuorumController",
                    "allocateProducerIds",
                    "\\(L.*/ControllerRequestContext;L.*/AllocateProducerIdsRequestData;\\)L.*/CompletableFuture;",
                    ControllerCallAdvice.class,
                    Hook.CONTROLLER_CALL),
            of(
                    "kafka.server.metadata.BrokerMetadataPublisher",
                    "onMetadataUpdate",
                    "\\(Lorg/apache/kafka/image/MetadataDelta;Lorg/apache/kafka/image/MetadataImage;"
                            + "Lorg/apache/kafka/image/loader/LoaderManifest;\\)V",
                    ImageAdvice.class,
                    Hook.METADATA),
            of(
                    LOG,
                    "appendAsLeader",
                    "\\(" + RECORDS + "I" + STORAGE + "AppendOrigin;Lorg/apache/kafka/server/common/RequestLocal;"
                            + STORAGE + "VerificationGuard;S?\\)" + STORAGE + "LogAppendInfo;",
                    AppendAdvice.class,
                    Hook.APPEND),
            of(LOG, "assignEpochStartOffset", "\\(IJ\\)V", EpochStartAdvice.class, Hook.EPOCH_START),
            of(LOG, "endOffsetForEpoch", "\\(I\\)Ljava/util/Optional;", EpochEndAdvice.class, Hook.EPOCH_END),
            of(PARTITION, "makeLeader", "\\(.*\\)Z", MakeLeaderAdvice.class, Hook.MAKE_LEADER),
            of(PARTITION, "makeFollower", "\\(.*\\)Z", MakeFollowerAdvice.class, Hook.MAKE_FOLLOWER),
            of(PARTITION, "maybeReplaceCurrentWithFutureReplica", "\\(\\)Z", LogSwapAdvice.class, Hook.LOG_SWAP),
            of(
                    "kafka.server.ReplicaManager",
                    "describeLogDirs",
                    "\\(Lscala/collection/Set;\\)Ljava/util/List;",
                    DiskAdvice.class,
                    Hook.LOG_DIRS),
            of(
                    LOG,
                    "maybeIncrementLogStartOffset",
                    "\\(J" + STORAGE + "LogStartOffsetIncrementReason;\\)Z",
                    LogStartAdvice.class,
                    Hook.LOG_START),
            of(
                    "org.apache.kafka.storage.internals.log.ProducerStateManager",
                    "lastStableOffset",
                    "\\(" + STORAGE + "CompletedTxn;\\)J",
                    StableOffsetAdvice.class,
                    Hook.STABLE_OFFSET),
            of(
                    "org.apache.kafka.storage.internals.log.TransactionIndex",
                    "sanityCheck",
                    "\\(\\)V",
                    TransactionIndexAdvice.class,
                    Hook.TRANSACTION_INDEX),
            of(
                    "org.apache.kafka.storage.internals.log.LogCleanerManager",
                    "calculateCleanableBytes",
                    "\\(" + STORAGE + "UnifiedLog;JJ\\)Ljava/util/Map\\$Entry;",
                    CleanerAdvice.class,
                    Hook.CLEANER),
            of(
                    "org.apache.kafka.server.log.remote.storage.RemoteLogManager$RLMCopyTask",
                    "copyLogSegment",
                    "\\(" + STORAGE + "UnifiedLog;" + STORAGE + "LogSegment;L[^;]*/RemoteLogSegmentId;J\\)V",
                    UploadAdvice.class,
                    Hook.UPLOAD),
            of(
                    "kafka.server.ReplicaManager",
                    "handleProduceAppend",
                    "\\(JSZLjava/lang/String;Lscala/collection/Map;Lscala/Function1;Lscala/Function1;.*\\)V",
                    ProduceAdvice.class,
                    Hook.PRODUCE),
            of(
                    TRANSACTIONS,
                    "<init>",
                    ".*",
                    CaptureAdvice.TransactionCoordinatorBuilt.class,
                    Hook.TRANSACTION_COORDINATOR),
            of(
                    TRANSACTIONS,
                    "handleAddPartitionsToTransaction",
                    "\\(Ljava/lang/String;JSL(java/util|scala/collection)/Set;Lscala/Function1;.*\\)V",
                    ClientAdvice.AddPartitions.class,
                    Hook.ADD_PARTITIONS),
            of(
                    TRANSACTIONS,
                    "handleEndTransaction",
                    "\\(Ljava/lang/String;JSL[^;]*/TransactionResult;L[^;]*;Lscala/Function3;.*\\)V",
                    ClientAdvice.EndTransaction.class,
                    Hook.END_TRANSACTION),
            of(
                    "kafka.server.KafkaApis",
                    "handle",
                    "\\(L[^;]*Request;Lorg/apache/kafka/server/common/RequestLocal;\\)V",
                    ClientAdvice.AnyRequest.class,
                    Hook.REQUEST),
            of(
                    "org.apache.kafka.coordinator.group.GroupCoordinatorService",
                    "consumerGroupHeartbeat",
                    "\\(L[^;]*;L.*/ConsumerGroupHeartbeatRequestData;\\)L.*/CompletableFuture;",
                    ClientAdvice.ConsumerHeartbeat.class,
                    Hook.CONSUMER_HEARTBEAT),
            of(
                    "kafka.server.AbstractFetcherManager",
                    "getFetcherId",
                    "\\(Lorg/apache/kafka/common/TopicPartition;\\)I",
                    FollowerAdvice.FetcherId.class,
                    Hook.FETCHER_ID),
            of(PARTITION, "truncateTo", "\\(JZ\\)V", FollowerAdvice.Truncation.class, Hook.TRUNCATION));

    /** Hooks without which the bridge does not work. */
    static final List<HookPoint> REQUIRED = of(Feature.CORE);

    static List<HookPoint> of(Feature feature) {
        return ALL.stream().filter(point -> point.hook().feature() == feature).toList();
    }

    private static HookPoint of(String className, String method, String descriptor, Class<?> advice, Hook hook) {
        return new HookPoint(
                className, DeclaredMember.method(className, method, descriptor).of(hook.feature()), advice, hook);
    }
}
