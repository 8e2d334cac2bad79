// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.wire;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.bridge.truncation.Truncation;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A request from a daemon to the bridge, with one record type per operation. Immutable, except for the buffers of {@link Append}, which
 * belong to the holder of the request.
 */
public sealed interface Request {

    /**
     * Exchanges versions, roles and the result of the link check. The first request of every connection. Response: {@link Response.Hello}.
     */
    record Hello(int minVersion, int maxVersion, String client) implements Request {}

    /**
     * Starts the stream of leadership and assignment changes on this connection: one {@link Response.WatchUpdate} with all of the node's
     * replicas, then one per change, all with the correlation id of this request.
     */
    record Watch() implements Request {}

    /**
     * Describes the given partitions and the fences of their topics, or all fences if no partition is given. Response:
     * {@link Response.Description}, which omits partitions that the node does not host or whose topic cannot be a mirror topic.
     */
    record Describe(List<TopicIdPartition> partitions) implements Request {}

    /**
     * As {@link Describe}, at a cost that does not grow with a log's history. Of the leader epochs, it has the last one and the two
     * on either side of a stop. Of the open transactions, it has only the start offset of the oldest.
     */
    record DescribeLight(List<TopicIdPartition> partitions) implements Request {}

    /**
     * Starts mirroring a partition in one leader epoch. Response: {@link Response.Begun}. A newer BEGIN invalidates the token of the
     * previous one.
     *
     * @param leaderEpoch the leader epoch that the caller expects
     * @param sourceLeaderEpoch the partition's leader epoch on the source, confirmed by source metadata, or -1 if the source's epochs are
     *     unknown; a newer epoch in the log indicates a foreign write
     */
    record Begin(MirrorRef ref, TopicIdPartition partition, int leaderEpoch, int sourceLeaderEpoch)
            implements Request, Ordered {}

    /**
     * Appends whole batches unchanged. Response: {@link Response.Appended}.
     *
     * @param token from {@link Response.Begun}
     * @param expectedEndOffset log end offset that the caller expects; the first batch's base offset may be above it (compaction gap), but
     *     its last offset must not be below it
     * @param records one or more whole record batches of magic 2, or a single slice of them; read from position to limit
     */
    record Append(MirrorRef ref, TopicIdPartition partition, long token, long expectedEndOffset, ByteBuffer records)
            implements Request, Ordered {}

    /**
     * Truncates the log to a batch boundary. Invalidates the token, and blocks appends until the barrier is passed. Response:
     * {@link Response.Cut}.
     *
     * @param offset first offset to remove
     * @param expectedEndOffset log end offset on which the caller based its decision. Any other end offset fails with
     *     {@link ErrorCode#OFFSET_MISMATCH}, whose value is the leader's end offset, and nothing is changed: records appended since the
     *     caller's check were neither considered nor salvaged
     * @param nextEpoch lowest epoch of the batches that will follow, which the bridge compares with the highest truncated epoch; -1 if an
     *     earlier leader truncated the log at this offset, in which case appends are blocked until every replica is known to have truncated
     *     too
     */
    record Truncate(
            MirrorRef ref,
            TopicIdPartition partition,
            int leaderEpoch,
            long offset,
            long expectedEndOffset,
            int nextEpoch)
            implements Request, Ordered {}

    /**
     * Empties the log and restarts it at an offset, in four steps: empty the log, await the barrier, set the start offset, await the
     * barrier. Invalidates the token. Response: {@link Response.Cut}.
     *
     * <p>A retry after a TIMEOUT or a lost response resumes the operation, and does not repeat completed steps. A retry must have the same
     * fields, except for the timeout. It also requires that the log is still empty as the first call left it (ending at 0 after the first
     * half, and at {@code offset} after the second), that the leader's broker has not restarted, and that no other truncation has happened
     * in between. Any other request is treated as new, and its expected end offset is checked. If the log is appended to or truncated
     * between the halves, the second half fails with {@link ErrorCode#OFFSET_MISMATCH} and removes nothing.
     *
     * @param offset 0 or more
     * @param expectedEndOffset log end offset on which the caller based its decision. Any other end offset fails with
     *     {@link ErrorCode#OFFSET_MISMATCH}, whose value is the leader's end offset, and nothing is changed
     * @param timeoutMs for both barriers together
     */
    record RestartAt(
            MirrorRef ref,
            TopicIdPartition partition,
            int leaderEpoch,
            long offset,
            long expectedEndOffset,
            int timeoutMs)
            implements Request, Ordered {}

    /**
     * Waits for the barrier of the last truncation of a mirror partition. If only out-of-sync replicas have not passed it, they are
     * recorded as untrusted in a new leader epoch. The result is then {@link ErrorCode#FENCED_LEADER_EPOCH}, and the caller repeats the
     * truncation.
     *
     * @param minHighWatermark -1 for the barrier; otherwise waits until the high watermark is at least this
     */
    record Await(TopicIdPartition partition, int leaderEpoch, long minHighWatermark, int timeoutMs)
            implements Request {}

    /**
     * Checks truncations on every reachable replica, and changes nothing. Any broker serves it. Response: {@link Response.Obstacles}.
     */
    record CheckTruncations(List<Truncation> truncations) implements Request {}

    /**
     * Records that replicas must truncate their logs to an offset before they next start to fetch. In-sync replicas are skipped, and an
     * eligible leader replica is {@link ErrorCode#REPLICA_NOT_IN_SYNC}. Sent by the leader's bridge. Response: {@link Response.Written}.
     *
     * @param raise also raises the leader epoch by one, which makes a running replica apply the record
     */
    record DistrustReplicas(
            MirrorRef ref, Truncation truncation, int leaderEpoch, List<Integer> replicas, boolean raise)
            implements Request {}

    /** Queries the leader epoch cache of a local replica of a mirror partition. Response: {@link Response.EpochEnd}. */
    record EndOffsetForEpoch(TopicIdPartition partition, int epoch) implements Request {}

    /** Reads raw batches from a local replica of a mirror partition, starting at an offset. Response: {@link Response.Records}. */
    record Read(TopicIdPartition partition, long offset, int maxBytes) implements Request {
        /** The size that requests only the header of the first batch. */
        public static final int HEADER_ONLY = 61;
    }

    /** Advances the log start offset to the source's, but never above the high watermark. Response: {@link Response.LogStart}. */
    record SetLogStart(MirrorRef ref, TopicIdPartition partition, int leaderEpoch, long offset)
            implements Request, Ordered {}

    /** Appends an ABORT marker for each open transaction. Invalidates the token. Response: {@link Response.Aborted}. */
    record AbortOpen(MirrorRef ref, TopicIdPartition partition, int leaderEpoch) implements Request, Ordered {}

    /**
     * Appends a COMMIT marker for the open transactions of the named producers, and an ABORT marker for all others. Idempotent: a producer
     * without an open transaction gets no marker. Invalidates the token.
     * Response: {@link Response.Aborted}, which lists the transactions of both outcomes.
     */
    record EndOpen(MirrorRef ref, TopicIdPartition partition, int leaderEpoch, List<Long> committedProducerIds)
            implements Request, Ordered {}

    /** Returns {@link EndOpen}, or {@link AbortOpen} if there is nothing to commit. */
    static Request endOpen(
            MirrorRef ref, TopicIdPartition partition, int leaderEpoch, Collection<Long> committedProducerIds) {
        return committedProducerIds.isEmpty()
                ? new AbortOpen(ref, partition, leaderEpoch)
                : new EndOpen(ref, partition, leaderEpoch, List.copyOf(committedProducerIds));
    }

    /**
     * Appends the mark (MIRROR_PID_RESET). Invalidates the token. Response: {@link Response.Marked}.
     *
     * @param withMaxTimestamp whether the batch header gets the max timestamp, from which a bridge of 0.7.0 reads the time of the stop.
     *     It changes the segment's retention (hazards.md#timestamps-of-a-stop). Always true in wire version 1
     */
    record ResetMark(MirrorRef ref, TopicIdPartition partition, int leaderEpoch, boolean withMaxTimestamp)
            implements Request, Ordered {
        public ResetMark(MirrorRef ref, TopicIdPartition partition, int leaderEpoch) {
            this(ref, partition, leaderEpoch, false);
        }
    }

    /**
     * As {@link ResetMark}, with a second mark {@code gap} offsets after the first. Idempotent. Response: {@link Response.Marks}.
     *
     * @param gap 1 to {@link #MAX_GAP}
     */
    record MarkGap(MirrorRef ref, TopicIdPartition partition, int leaderEpoch, long gap, boolean withMaxTimestamp)
            implements Request, Ordered {
        /** Both marks must fit into one segment, whose index has 31 bits for an offset. */
        public static final long MAX_GAP = 2_000_000_000;

        public MarkGap(MirrorRef ref, TopicIdPartition partition, int leaderEpoch, long gap) {
            this(ref, partition, leaderEpoch, gap, false);
        }
    }

    /**
     * Reads the facts that determine whether a stop needs the mark, or has written one. The topic must have a fence, in any phase.
     * Response: {@link Response.StopFacts}.
     *
     * @param lmo the first offset that is not mirrored
     */
    record DescribeStop(TopicIdPartition partition, int leaderEpoch, long lmo) implements Request {}

    /**
     * Writes the fence of a topic. Idempotent. A lower generation, a backward phase or another mirror at the same generation fails with
     * {@link ErrorCode#NOT_MONOTONIC}. Response: {@link Response.Written}.
     */
    record PutFence(UUID topicId, Fence fence) implements Request {}

    /**
     * Advances partitions of a topic to at least the given fence phase, and leaves the other partitions unchanged. Idempotent, and safe to
     * send concurrently from many nodes, because the active controller decides based on the current fence. If the topic does not have the
     * generation yet, this request starts it, with all other partitions in PREPARING. Response: {@link Response.FenceAdvanced}.
     *
     * <p>Errors: {@link ErrorCode#FENCE_MISMATCH} with the current generation if that is later or belongs to another mirror;
     * {@link ErrorCode#NOT_FENCED} if a partition is STOPPED and an earlier phase is requested; {@link ErrorCode#EPOCH_LIMIT} if no stop
     * epoch is left.
     *
     * @param partitions empty for all partitions, including future ones
     * @param decideStop sets the stop epoch above every leader epoch of the topic, unless the generation already has one
     */
    record AdvanceFence(MirrorRef ref, UUID topicId, Phase phase, List<Integer> partitions, boolean decideStop)
            implements Request {}

    /**
     * Creates a topic with the source's topic id, its fence and its first leader epoch in one atomic batch. Idempotent: an existing topic
     * with this name and id is left unchanged, including its fence. Response: {@link Response.Written}.
     *
     * @param replicationFactor -1 for the destination's default
     * @param firstLeaderEpoch minimum leader epoch of every partition, strictly above the source's; a topic id that was used before gets an
     *     epoch above all of its earlier ones
     */
    record CreateTopic(
            UUID topicId,
            String name,
            int partitions,
            short replicationFactor,
            int firstLeaderEpoch,
            Map<String, String> configs,
            Fence fence)
            implements Request {}

    /** Validates a topic creation: fails exactly as the creation would, but writes nothing. Response: {@link Response.Written}. */
    record ValidateTopic(CreateTopic creation) implements Request {}

    /** Raises leader epochs to at least the given values; a no-op for epochs that are high enough. Response: {@link Response.Written}. */
    record EnsureEpoch(MirrorRef ref, UUID topicId, Map<Integer, Integer> minEpochs) implements Request {}

    /** Sets the cluster's next producer id, never below the current one. Response: {@link Response.Written}. */
    record ReserveProducerIds(long nextProducerId) implements Request {}

    /**
     * Checks that controllers have a bridge that executes requests from other nodes. Response: {@link Response.ControllersChecked}.
     *
     * @param nodeIds voters of the metadata quorum
     */
    record CheckControllers(List<Integer> nodeIds) implements Request {}

    /** Returns the broker's latency for its clients' produce requests. Response: {@link Response.ProduceTimes}. */
    record ProduceTimes() implements Request {}

    /**
     * Sets the same hold on all of the topics atomically. Idempotent. A step that cannot follow the current one fails with
     * {@link ErrorCode#NOT_MONOTONIC}. Response: {@link Response.Written}.
     *
     * @param topicIds if empty, nothing is written, and the response has the current metadata offset
     * @param moved with a committed hold, replaces the cluster's {@link io.kmirrord.bridge.hold.MovedList}
     * @param force also release a hold that is committed
     */
    record PutHold(List<UUID> topicIds, Hold hold, List<String> moved, boolean force) implements Request {}

    /** Returns all holds, and the writes to the named topics that are incomplete on this broker. Response: {@link Response.Holds}. */
    record DescribeHolds(List<UUID> topicIds) implements Request {}

    /** Returns the clients that this broker redirects to another cluster. Response: {@link Response.Move}. */
    record DescribeMove() implements Request {}

    /** Returns the state of the bridge itself. Response: {@link Response.BridgeState}. */
    record DescribeBridge() implements Request {}

    /** Returns the bridge's {@code topics.allowed}. Response: {@link Response.AllowedTopics}. */
    record DescribeAllowedTopics() implements Request {}

    /** Returns the bridge's {@code max.frame.bytes}. Response: {@link Response.FrameLimit}. */
    record DescribeFrameLimit() implements Request {}

    /**
     * Sets the same RPO limit on all of the topics atomically. Idempotent. A value that cannot follow the current one fails with
     * {@link ErrorCode#NOT_MONOTONIC}. Response: {@link Response.Written}.
     *
     * @param limit in its stored form
     * @param topicIds if empty, nothing is written, and the response has the current metadata offset
     */
    record PutRpoLimit(String limit, List<UUID> topicIds) implements Request {}

    /** Returns the RPO limits that this broker applies. Response: {@link Response.RpoLimits}. */
    record DescribeRpoLimits() implements Request {}

    /**
     * Partitions of which the destination has every record that is older than {@code ageMs}.
     *
     * @param attempt of the topic's RPO limit
     * @param ageMs negative to remove the times of partitions that no longer meet a pending limit
     * @param leaderEpochs by partition
     */
    record ConfirmedTopic(UUID topicId, long attempt, long ageMs, Map<Integer, Integer> leaderEpochs) {}

    /**
     * Records confirmed times for later leaders, and enforces a pending limit whose partitions all have one. Outdated attempts and leader
     * epochs are ignored. Response: {@link Response.Written}.
     *
     * @param wallMs not after the time at which the ages were measured
     */
    record PutRpoTimes(long wallMs, List<ConfirmedTopic> topics) implements Request {}

    /**
     * Keeps the log cleaner of every replica below an offset, while the topic's fence has this mirror and generation and the partition is
     * not STOPPED. Idempotent. Limits only rise; a partition that was never named has limit 0. A cleaning round that started before the
     * topic had a limit still completes. Response: {@link Response.Written}.
     *
     * @param offsets by partition; partitions that the topic does not have yet are ignored
     */
    record LimitCleaner(MirrorRef ref, UUID topicId, Map<Integer, Long> offsets) implements Request {}

    /**
     * Removes the cleaner limit of a topic. Changes nothing if the topic is deleted or fenced for another mirror or generation. Response:
     * {@link Response.Written}.
     */
    record ReleaseCleaner(MirrorRef ref, UUID topicId) implements Request {}

    /**
     * Keeps the log cleaner off the replicas that have records from this generation's stop or after it. Idempotent. Response:
     * {@link Response.Written}.
     *
     * @param minutes from now; 0 removes the hold
     * @param place whether a missing hold is created, which is possible only until the first partition opens
     */
    record HoldCompaction(MirrorRef ref, UUID topicId, int minutes, boolean place) implements Request {
        /** The duration of a hold. It outlasts a restart of all daemons, and bounds the growth of a log whose mirror no longer exists. */
        public static final int TERM_MINUTES = 120;
    }

    /** Returns the cleaner limits in force on this node. Response: {@link Response.CleanerLimits}. */
    record DescribeCleanerLimits(List<TopicIdPartition> partitions) implements Request {}

    /**
     * Returns whether the active controller executes the request. The bridge of any node accepts and forwards such requests, and all of
     * them can be retried.
     */
    default boolean isForController() {
        return this instanceof PutFence
                || this instanceof AdvanceFence
                || this instanceof CreateTopic
                || this instanceof ValidateTopic
                || this instanceof PutHold
                || this instanceof PutRpoLimit
                || this instanceof PutRpoTimes
                || this instanceof LimitCleaner
                || this instanceof ReleaseCleaner
                || this instanceof HoldCompaction
                || this instanceof EnsureEpoch
                || this instanceof DistrustReplicas
                || this instanceof ReserveProducerIds;
    }

    /** A request that is ordered relative to other requests for the same partition. */
    interface Ordered {
        TopicIdPartition partition();
    }

    /** Returns the partition by which this request is ordered, or null if it is unordered. */
    default @Nullable TopicIdPartition orderedBy() {
        return this instanceof Ordered ordered ? ordered.partition() : null;
    }
}
