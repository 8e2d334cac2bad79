// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import io.kmirrord.bridge.link.DeclaredMember;
import java.util.List;

/**
 * A method of the broker that advice is woven into.
 *
 * @param className exact name of the class
 * @param member the method in it
 * @param advice the class that holds the advice
 */
record HookPoint(String className, DeclaredMember member, Class<?> advice) {
    private static final String LOG = "org.apache.kafka.storage.internals.log.UnifiedLog";
    private static final String PARTITION = "kafka.cluster.Partition";
    private static final String TRANSACTIONS = "kafka.coordinator.transaction.TransactionCoordinator";
    private static final String RECORDS = "Lorg/apache/kafka/common/record/(internal/)?MemoryRecords;";
    private static final String STORAGE = "Lorg/apache/kafka/storage/internals/log/";

    /** Captures the node itself; the only one that is woven in where the link check fails. */
    static final HookPoint SHARED_SERVER =
            of("kafka.server.SharedServer", "<init>", ".*", CaptureAdvice.SharedServerBuilt.class);

    /** Hooks without which the bridge does not work. */
    static final List<HookPoint> REQUIRED = List.of(
            SHARED_SERVER,
            of("kafka.server.ReplicaManager", "<init>", ".*", CaptureAdvice.ReplicaManagerBuilt.class),
            of(
                    "org.apache.kafka.controller.QuorumController",
                    "<init>",
                    ".*",
                    CaptureAdvice.QuorumControllerBuilt.class),
            of(
                    "org.apache.kafka.controller.QuorumController",
                    "allocateProducerIds",
                    "\\(L.*/ControllerRequestContext;L.*/AllocateProducerIdsRequestData;\\)L.*/CompletableFuture;",
                    ControllerCallAdvice.class),
            of(
                    "kafka.server.metadata.BrokerMetadataPublisher",
                    "onMetadataUpdate",
                    "\\(Lorg/apache/kafka/image/MetadataDelta;Lorg/apache/kafka/image/MetadataImage;"
                            + "Lorg/apache/kafka/image/loader/LoaderManifest;\\)V",
                    ImageAdvice.class),
            of(
                    LOG,
                    "appendAsLeader",
                    "\\(" + RECORDS + "I" + STORAGE + "AppendOrigin;Lorg/apache/kafka/server/common/RequestLocal;"
                            + STORAGE + "VerificationGuard;S?\\)" + STORAGE + "LogAppendInfo;",
                    AppendAdvice.class),
            of(LOG, "assignEpochStartOffset", "\\(IJ\\)V", EpochStartAdvice.class),
            of(LOG, "endOffsetForEpoch", "\\(I\\)Ljava/util/Optional;", EpochEndAdvice.class),
            of(PARTITION, "makeLeader", "\\(.*\\)Z", MakeLeaderAdvice.class),
            of(PARTITION, "makeFollower", "\\(.*\\)Z", MakeFollowerAdvice.class),
            of(PARTITION, "maybeReplaceCurrentWithFutureReplica", "\\(\\)Z", LogSwapAdvice.class),
            of(
                    "kafka.server.ReplicaManager",
                    "describeLogDirs",
                    "\\(Lscala/collection/Set;\\)Ljava/util/List;",
                    DiskAdvice.class),
            of(
                    LOG,
                    "maybeIncrementLogStartOffset",
                    "\\(J" + STORAGE + "LogStartOffsetIncrementReason;\\)Z",
                    LogStartAdvice.class),
            of(
                    "org.apache.kafka.storage.internals.log.ProducerStateManager",
                    "lastStableOffset",
                    "\\(" + STORAGE + "CompletedTxn;\\)J",
                    StableOffsetAdvice.class),
            of(
                    "org.apache.kafka.storage.internals.log.TransactionIndex",
                    "sanityCheck",
                    "\\(\\)V",
                    TransactionIndexAdvice.class),
            of(
                    "org.apache.kafka.storage.internals.log.LogCleanerManager",
                    "calculateCleanableBytes",
                    "\\(" + STORAGE + "UnifiedLog;JJ\\)Ljava/util/Map\\$Entry;",
                    CleanerAdvice.class),
            of(
                    "org.apache.kafka.server.log.remote.storage.RemoteLogManager$RLMCopyTask",
                    "copyLogSegment",
                    "\\(" + STORAGE + "UnifiedLog;" + STORAGE + "LogSegment;L[^;]*/RemoteLogSegmentId;J\\)V",
                    UploadAdvice.class),
            of(
                    "kafka.server.ReplicaManager",
                    "handleProduceAppend",
                    "\\(JSZLjava/lang/String;Lscala/collection/Map;Lscala/Function1;Lscala/Function1;.*\\)V",
                    ProduceAdvice.class),
            of(TRANSACTIONS, "<init>", ".*", CaptureAdvice.TransactionCoordinatorBuilt.class),
            of(
                    TRANSACTIONS,
                    "handleAddPartitionsToTransaction",
                    "\\(Ljava/lang/String;JSL(java/util|scala/collection)/Set;Lscala/Function1;.*\\)V",
                    ClientAdvice.AddPartitions.class),
            of(
                    TRANSACTIONS,
                    "handleEndTransaction",
                    "\\(Ljava/lang/String;JSL[^;]*/TransactionResult;L[^;]*;Lscala/Function3;.*\\)V",
                    ClientAdvice.EndTransaction.class),
            of(
                    "kafka.server.KafkaApis",
                    "handle",
                    "\\(L[^;]*Request;Lorg/apache/kafka/server/common/RequestLocal;\\)V",
                    ClientAdvice.AnyRequest.class),
            of(
                    "org.apache.kafka.coordinator.group.GroupCoordinatorService",
                    "consumerGroupHeartbeat",
                    "\\(L[^;]*;L.*/ConsumerGroupHeartbeatRequestData;\\)L.*/CompletableFuture;",
                    ClientAdvice.ConsumerHeartbeat.class));

    /** Hooks that serve only performance, see {@link OptionalHooks}. */
    static final List<HookPoint> OPTIONAL = List.of(
            of(
                    "kafka.server.AbstractFetcherManager",
                    "getFetcherId",
                    "\\(Lorg/apache/kafka/common/TopicPartition;\\)I",
                    FollowerAdvice.FetcherId.class),
            of(PARTITION, "truncateTo", "\\(JZ\\)V", FollowerAdvice.Truncation.class));

    private static HookPoint of(String className, String method, String descriptor, Class<?> advice) {
        return new HookPoint(className, DeclaredMember.method(className, method, descriptor), advice);
    }
}
