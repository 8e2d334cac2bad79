// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.link.DeclaredMember;
import io.kmirrord.bridge.link.Feature;
import java.util.List;

/** Every private member of the broker that the bridge reaches by reflection. The link check covers them. */
public final class ReflectiveMembers {
    private static final String STORAGE = "org.apache.kafka.storage.internals.log.";

    private static final String CONTROLLER = "org.apache.kafka.controller.";

    /** Members of one feature that serve one purpose. The texts are sentences for the operator, as in {@link io.kmirrord.bridge.link.Hook}. */
    public record Use(String purpose, String otherTopics, List<DeclaredMember> members) {}

    public static final List<Use> ALL = List.of(
            new Use(
                    "Orders the bridge's appends, truncations and fences with Kafka's own work on a partition.",
                    "Locks a partition briefly when its hold or RPO limit changes.",
                    List.of(
                            DeclaredMember.field(
                                    "kafka.cluster.Partition", "leaderIsrUpdateLock", "L.*ReentrantReadWriteLock;"),
                            DeclaredMember.field("kafka.cluster.Partition", "futureLogLock", "Ljava/lang/Object;"),
                            DeclaredMember.field(STORAGE + "UnifiedLog", "lock", "Ljava/lang/Object;"))),
            new Use(
                    "Raises the high watermark, by Kafka's rules.",
                    "Only topics under a hold or an RPO limit.",
                    List.of(DeclaredMember.method(
                            "kafka.cluster.Partition", "maybeIncrementLeaderHW", "\\(L.*UnifiedLog;J\\)Z"))),
            new Use(
                    "Lowers the recovery point and the local start offset for a truncation, and reads segment sizes.",
                    "No.",
                    List.of(
                            DeclaredMember.field(STORAGE + "UnifiedLog", "localLog", "L.*/LocalLog;"),
                            DeclaredMember.field(STORAGE + "UnifiedLog", "localLogStartOffset", "J"))),
            new Use(
                    "Reads how far a log is uploaded.",
                    "No.",
                    List.of(
                            DeclaredMember.field(STORAGE + "UnifiedLog", "highestOffsetInRemoteStorage", "J")
                                    .of(Feature.TIERED_STORAGE),
                            DeclaredMember.field(
                                            "org.apache.kafka.server.log.remote.storage.RemoteLogManager",
                                            "remoteLogMetadataManagerPlugin",
                                            "Lorg/apache/kafka/common/internals/Plugin;")
                                    .of(Feature.TIERED_STORAGE))),
            new Use(
                    "Reads whether a log is being compacted before a truncation.",
                    "Reads topics that a plan would make mirror topics.",
                    List.of(DeclaredMember.method(
                            STORAGE + "LogCleanerManager",
                            "cleaningState",
                            "\\(L.*/TopicPartition;\\)Ljava/util/Optional;"))),
            new Use(
                    "Drops mirrored producer state, and recognizes retries.",
                    "Reads topics under a hold.",
                    List.of(
                            DeclaredMember.field(STORAGE + "ProducerStateManager", "producers", "Ljava/util/Map;"),
                            DeclaredMember.field(STORAGE + "ProducerStateManager", "producerIdCount", "I"),
                            DeclaredMember.field(
                                    STORAGE + "ProducerStateEntry", "batchMetadata", "Ljava/util/Deque;"))),
            new Use(
                    "Writes fences, holds, limits and leader epochs to the metadata log, as one event of the controller.",
                    "Only topics under a hold or an RPO limit.",
                    List.of(
                            controllerMethod(
                                    "QuorumController",
                                    "appendWriteEvent",
                                    "\\(Ljava/lang/String;Ljava/util/OptionalLong;L.*ControllerWriteOperation;\\)L.*CompletableFuture;"),
                            controllerMethod("QuorumController", "latestController", "\\(\\)Ljava/util/OptionalInt;"),
                            controllerMethod(
                                    "QuorumController$ControllerWriteOperation",
                                    "generateRecordsAndResult",
                                    "\\(\\)L.*ControllerResult;"),
                            controllerMethod(
                                    "QuorumController$ControllerWriteOperation", "processBatchEndOffset", "\\(J\\)V"),
                            controllerMethod(
                                    "ControllerResult",
                                    "atomicOf",
                                    "\\(Ljava/util/List;Ljava/lang/Object;\\)L.*ControllerResult;"),
                            controllerMethod("ControllerResult", "records", "\\(\\)Ljava/util/List;"),
                            controllerMethod("ControllerResult", "response", "\\(\\)Ljava/lang/Object;"))),
            new Use(
                    "Creates a mirror topic with the source's topic id.",
                    "No.",
                    List.of(
                            controllerMethod(
                                    "ReplicationControlManager",
                                    "createTopics",
                                    "\\(L.*ControllerRequestContext;L.*CreateTopicsRequestData;Ljava/util/Set;Z?\\)L.*ControllerResult;"))),
            new Use(
                    "Reserves a range of producer ids.",
                    "All new producers get their ids from that range.",
                    List.of(
                            controllerField("QuorumController", "producerIdControlManager", "ProducerIdControlManager"),
                            controllerMethod(
                                    "ProducerIdControlManager", "nextProducerBlock", "\\(\\)L.*/ProducerIdsBlock;"))),
            new Use(
                    "Reads the controller's topics, configs, brokers and features.",
                    "Reads only.",
                    List.of(
                            controllerField("QuorumController", "replicationControl", "ReplicationControlManager"),
                            controllerField("QuorumController", "configurationControl", "ConfigurationControlManager"),
                            controllerField("QuorumController", "clusterControl", "ClusterControlManager"),
                            controllerField("QuorumController", "featureControl", "FeatureControlManager"),
                            DeclaredMember.field(
                                    CONTROLLER + "ConfigurationControlManager", "configData", "L.*/TimelineHashMap;"),
                            DeclaredMember.field(
                                    CONTROLLER + "ReplicationControlManager$TopicControlInfo",
                                    "name",
                                    "Ljava/lang/String;"),
                            DeclaredMember.field(
                                    CONTROLLER + "ReplicationControlManager$TopicControlInfo",
                                    "parts",
                                    "L.*/TimelineHashMap;"),
                            controllerMethod(
                                    "ReplicationControlManager",
                                    "getPartition",
                                    "\\(L.*/Uuid;I\\)L.*/PartitionRegistration;"),
                            controllerMethod(
                                    "ReplicationControlManager", "getTopic", "\\(L.*/Uuid;\\)L.*TopicControlInfo;"),
                            controllerMethod(
                                    "ReplicationControlManager", "getTopicId", "\\(Ljava/lang/String;\\)L.*/Uuid;"),
                            controllerMethod("FeatureControlManager", "metadataVersion", "\\(\\)Ljava/util/Optional;"),
                            controllerMethod("FeatureControlManager", "isElrFeatureEnabled", "\\(\\)Z"),
                            controllerMethod(
                                    "ClusterControlManager", "brokerRegistrations", "\\(\\)Ljava/util/Map;"))));

    private static DeclaredMember controllerField(String owner, String name, String type) {
        return DeclaredMember.field(CONTROLLER + owner, name, "Lorg/apache/kafka/controller/" + type + ";");
    }

    private static DeclaredMember controllerMethod(String owner, String name, String descriptor) {
        return DeclaredMember.method(CONTROLLER + owner, name, descriptor);
    }

    private ReflectiveMembers() {}
}
