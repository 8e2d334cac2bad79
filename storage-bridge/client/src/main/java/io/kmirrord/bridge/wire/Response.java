// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.wire;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.bridge.rpo.Exposure;
import io.kmirrord.bridge.truncation.Obstacle;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A response from the bridge, with one record type per kind of response. Immutable, except for the buffer of {@link Records}. */
public sealed interface Response {

    /** Role of the node: one or both. */
    enum Role {
        BROKER,
        CONTROLLER
    }

    /**
     * Identity and state of the node.
     *
     * @param adapter Kafka version whose adapter linked, such as {@code 4.4}; null if none did
     * @param linkProblems every missing member, empty when linked
     * @param fenceWanted the metadata holds at least one fence
     * @param fenceInstalled the hooks are installed and the view follows the metadata log
     */
    record Hello(
            int version,
            String bridgeVersion,
            String brokerVersion,
            String clusterId,
            int nodeId,
            Set<Role> roles,
            @Nullable String adapter,
            List<String> linkProblems,
            boolean fenceWanted,
            boolean fenceInstalled)
            implements Response {}

    /**
     * One local replica.
     *
     * @param leaderEpoch leader epoch of the partition as this node knows it
     * @param partitionCount number of partitions of the topic
     */
    record LocalReplica(
            TopicIdPartition partition, String topicName, boolean leader, int leaderEpoch, int partitionCount) {}

    /**
     * One update in the stream of {@link Request.Watch}.
     *
     * @param snapshot if true, {@code changed} lists all of the node's replicas and replaces the earlier state
     * @param metadataOffset offset of the metadata log that this update reflects
     * @param controllerEpoch claim epoch of the active controller if this node is the active controller, otherwise -1
     */
    record WatchUpdate(
            boolean snapshot,
            long metadataOffset,
            int controllerEpoch,
            List<LocalReplica> changed,
            List<TopicIdPartition> removed)
            implements Response {}

    /** Start offset of a leader epoch. */
    record EpochEntry(int epoch, long startOffset) {}

    /**
     * A replica as its leader sees it.
     *
     * @param logEndOffset -1 if not known
     * @param lastFetchTimeMs wall clock of the leader; 0 if it never fetched; the current time for the leader itself
     */
    record ReplicaState(int nodeId, long logEndOffset, long lastFetchTimeMs, boolean inSync) {}

    /** A transaction that has data in the log and no marker yet. */
    record OpenTransaction(long producerId, short producerEpoch, long startOffset, int coordinatorEpoch) {}

    /**
     * The full description of a local replica.
     *
     * @param cleanerCheckpoint offset up to which the log was cleaned, -1 if it never was
     * @param usableDiskBytes of the log dir of this replica
     * @param replicas empty unless this node leads
     * @param barrierPending a truncation is waiting for its barrier
     */
    record PartitionDescription(
            TopicIdPartition partition,
            String topicName,
            boolean leader,
            int leaderEpoch,
            int partitionEpoch,
            long logStartOffset,
            long logEndOffset,
            long highWatermark,
            long lastStableOffset,
            List<EpochEntry> epochs,
            List<ReplicaState> replicas,
            long cleanerCheckpoint,
            long usableDiskBytes,
            int segmentBytes,
            boolean compacted,
            boolean moving,
            boolean barrierPending,
            List<OpenTransaction> openTransactions) {}

    /**
     * The node's view.
     *
     * @param viewOffset offset of the metadata log up to which the fences of this node are in force; the barrier of PUT_FENCE is reached on
     *     a broker once this is at least the offset that PUT_FENCE returned
     * @param partitions the requested partitions that this node hosts
     */
    record Description(long viewOffset, Map<UUID, Fence> fences, List<PartitionDescription> partitions)
            implements Response {}

    /** The result of BEGIN. {@code lastEpoch} is the latest epoch of the log, or -1 if it has none. */
    record Begun(long token, long logStartOffset, long logEndOffset, long highWatermark, int lastEpoch)
            implements Response {}

    record Appended(long logEndOffset, long highWatermark, long lastStableOffset) implements Response {}

    /** The result of a truncation. {@code highestEpochCut} is -1 if nothing was removed. */
    record Cut(long logEndOffset, int highestEpochCut) implements Response {}

    record Awaited(long logEndOffset, long highWatermark) implements Response {}

    /** As OffsetsForLeaderEpoch: the largest epoch not above the requested one, and its end offset; (-1, -1) if none. */
    record EpochEnd(int epoch, long endOffset) implements Response {}

    /** Whole batches; empty at the end of the log. */
    record Records(long highWatermark, long logEndOffset, ByteBuffer records) implements Response {}

    record LogStart(long logStartOffset) implements Response {}

    record Aborted(List<OpenTransaction> transactions, long logEndOffset) implements Response {}

    record Marked(long offset, long logEndOffset) implements Response {}

    /** The results of {@link Request.CheckTruncations}, in its order. */
    record Obstacles(List<Obstacle> obstacles) implements Response {}

    /** The offsets of the first and the last mark of a stop. There are no client records between them. */
    record Marks(long first, long last) implements Response {
        public static final Marks NONE = new Marks(-1, -1);

        public long gap() {
            return last - first;
        }
    }

    /**
     * A leader's log during or after a stop.
     *
     * @param stateLog the topic has one partition, and is compacted or has unlimited retention
     * @param replicated the ISR has at least min.insync.replicas members, and each has fetched at exactly the log end offset
     * @param controlAtLmo a control batch starts at the requested offset
     * @param marks among the control batches that follow the requested offset, as far as they are local
     */
    record StopFacts(
            long logStartOffset,
            long logEndOffset,
            boolean stateLog,
            boolean replicated,
            boolean controlAtLmo,
            Marks marks)
            implements Response {}

    /** The change was written to the metadata log, or was already in it. It is in force once a node's view has reached this offset. */
    record Written(long metadataOffset) implements Response {}

    /**
     * The fence has reached at least the requested phase.
     *
     * @param metadataOffset as in {@link Written}
     * @param stopEpoch of the fence, -1 before a stop
     */
    record FenceAdvanced(long metadataOffset, int stopEpoch) implements Response {}

    /** The problems of controllers by node id, as messages for operators. Healthy controllers are omitted. */
    record ControllersChecked(Map<Integer, String> problems) implements Response {}

    /**
     * Produce requests since the broker started, including the time spent waiting for replicas.
     *
     * @param squaredMs sum of their squared latencies, which exposes the few slow requests
     */
    record ProduceTimes(long requests, long squaredMs) implements Response {}

    /**
     * The holds as a broker sees them.
     *
     * @param viewOffset as in {@link Description}
     * @param transactions transactional ids of this coordinator whose open transaction includes a named topic
     * @param completing transactional ids of this coordinator whose markers are being written, to any topic
     * @param unsettled descriptions of the partitions that have no leader, or are led by this broker and have records above the LSO
     * @param clientListeners the names of the listeners whose clients can be moved
     */
    record Holds(
            long viewOffset,
            Map<UUID, Hold> holds,
            List<String> transactions,
            List<String> completing,
            List<String> unsettled,
            List<String> clientListeners)
            implements Response {}

    /** The listeners and principals whose clients are moved; none if no move is in force. */
    record Move(List<String> clients) implements Response {}

    /** The largest frame that the bridge reads or writes, header included. It closes a connection that sends a larger one. */
    record FrameLimit(int bytes) implements Response {}

    /**
     * The failures of a hook since the node started.
     *
     * @param ageMs of the last one; {@link Long#MAX_VALUE} if there was none
     */
    record HookCount(String hook, long failures, long ageMs) {}

    /**
     * The volume of a log directory.
     *
     * @param low whether it has no room for mirrored records
     */
    record LogDir(String path, long freeBytes, long floorBytes, boolean low) {}

    /**
     * The state of a bridge.
     *
     * @param unavailable the names of the features that did not link
     */
    record BridgeState(List<HookCount> hooks, List<String> unavailable, List<LogDir> logDirs) implements Response {
        /** The feature that the source of a switchover needs. */
        public static final String SWITCHOVER = "switchover";

        /** The feature that every broker needs for a tiered mirror topic. */
        public static final String TIERED_STORAGE = "tiered storage";

        /** Represents a bridge that has not reported. */
        public static final BridgeState UNKNOWN = new BridgeState(List.of(), List.of(), List.of());
    }

    /** The patterns of {@code topics.allowed}, in which {@code *} stands for any characters. */
    record AllowedTopics(List<String> patterns) implements Response {}

    /**
     * A topic with an RPO limit that is not released.
     *
     * @param limit in its stored form
     * @param exposure of the partitions that this broker leads
     */
    record LimitedTopic(UUID topicId, String name, String limit, Exposure exposure) {}

    /**
     * The RPO limits as a broker sees them.
     *
     * @param viewOffset as in {@link Description}
     * @param highestAttempt of all limits, including the released ones
     */
    record RpoLimits(long viewOffset, long highestAttempt, List<LimitedTopic> topics) implements Response {}

    /** The cleaner limits of the requested partitions, in their order; {@link #NONE} for a partition without a limit. */
    record CleanerLimits(List<Long> offsets) implements Response {
        public static final long NONE = Long.MAX_VALUE;
    }

    /** A rejection, the wire form of {@link BridgeException}. */
    record Refused(ErrorCode code, long value, String message) implements Response {
        public static Refused of(BridgeException refusal) {
            return new Refused(refusal.code(), refusal.value(), String.valueOf(refusal.getMessage()));
        }

        public BridgeException toException() {
            return new BridgeException(code, value, message);
        }
    }
}
