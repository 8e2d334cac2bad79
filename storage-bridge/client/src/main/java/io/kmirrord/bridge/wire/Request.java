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
 * Request of a daemon to the bridge, one record per operation. Immutable, but for the buffers
 * of {@link Append}, which belong to whoever holds the request.
 */
public sealed interface Request {

    /** Versions, roles, link check. The first request of every connection. Answer: {@link Response.Hello}. */
    record Hello(int minVersion, int maxVersion, String client) implements Request {}

    /**
     * Starts the stream of leadership and assignment on this connection: one {@link Response.WatchUpdate} with all
     * that the node holds, then one per change, all with the correlation id of this request.
     */
    record Watch() implements Request {}

    /**
     * State of the partitions named, and the fences of their topics; without a name, all fences. Answer:
     * {@link Response.Description}, without partitions that the node does not hold or whose topic can be no mirror.
     */
    record Describe(List<TopicIdPartition> partitions) implements Request {}

    /**
     * As {@link Describe}, at a cost that does not grow with a log's history. Of the leader epochs, it has the last one and the two
     * on either side of a stop. Of the open transactions, it has only the start offset of the oldest. Since 0.6.0.
     */
    record DescribeLight(List<TopicIdPartition> partitions) implements Request {}

    /**
     * Opens a leadership for mirroring. Answer: {@link Response.Begun}. A newer BEGIN kills the token of the older.
     *
     * @param leaderEpoch the leadership that the caller means
     * @param sourceLeaderEpoch leader epoch of the partition at the source, confirmed by source metadata, or -1 for a
     *     copy whose source epochs are not known; a newer epoch in the log is a foreign write
     */
    record Begin(MirrorRef ref, TopicIdPartition partition, int leaderEpoch, int sourceLeaderEpoch)
            implements Request, Ordered {}

    /**
     * Appends whole batches unchanged. Answer: {@link Response.Appended}.
     *
     * @param token from {@link Response.Begun}
     * @param expectedEndOffset log end offset that the caller believes in; the first base offset may lie above it
     *     (compaction gap), the first last offset may not lie below it
     * @param records one or more whole record batches of magic 2, or a single slice of them; read from position to limit
     */
    record Append(MirrorRef ref, TopicIdPartition partition, long token, long expectedEndOffset, ByteBuffer records)
            implements Request, Ordered {}

    /**
     * Cuts to a batch boundary. Kills the token; appends are held until the barrier. Answer: {@link Response.Cut}.
     *
     * @param offset first offset to remove
     * @param expectedEndOffset log end offset that the caller decided on. Anything else is
     *     {@link ErrorCode#OFFSET_MISMATCH} with the leader's end as value, and nothing is changed: what was appended
     *     since the caller checked was not decided upon, nor saved
     * @param nextEpoch lowest batch epoch of what will follow, compared by the bridge with the highest one cut; -1: the log
     *     was cut there under an earlier leader, and appends are held until every replica is seen to have followed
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
     * Empties the log and starts it at an offset: empty, barrier, start, barrier. Kills the token.
     * Answer: {@link Response.Cut}.
     *
     * <p>Repeated after a TIMEOUT or a lost answer it goes on from where it was, and what is done is not done again.
     * A repetition has the same fields but for the timeout; it needs a log that is still empty as the first call left
     * it, ending at 0 after the first half and at {@code offset} after the second, at a leader whose broker was not
     * restarted, with no other cut in between. All else is a new request, and its expected end counts. If anybody
     * appends or cuts between the halves, the second is {@link ErrorCode#OFFSET_MISMATCH} and removes nothing.
     *
     * @param offset 0 or more
     * @param expectedEndOffset log end offset that the caller decided on. Anything else is {@link
     *     ErrorCode#OFFSET_MISMATCH} with the leader's end as value, and nothing is changed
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
     * Waits for the barrier of the last cut of a mirrored partition. If only out-of-sync replicas have not passed it, they are recorded as
     * untrusted in a new leader epoch. The result is then {@link ErrorCode#FENCED_LEADER_EPOCH}, and the caller repeats the truncation.
     *
     * @param minHighWatermark -1 for the barrier, else waits until the high watermark is at least this
     */
    record Await(TopicIdPartition partition, int leaderEpoch, long minHighWatermark, int timeoutMs)
            implements Request {}

    /**
     * Checks truncations on every reachable replica, and changes nothing. Any broker serves it. Bridges before 0.5.0 reject it (see
     * {@link Frames#isUnknown}). Answer: {@link Response.Obstacles}.
     */
    record CheckTruncations(List<Truncation> truncations) implements Request {}

    /**
     * Records that replicas must truncate their logs to an offset before they next start to fetch. In-sync replicas are skipped, and an
     * eligible leader replica is {@link ErrorCode#REPLICA_NOT_IN_SYNC}. Sent by the leader's bridge. Answer: {@link Response.Written}.
     *
     * @param raise also raises the leader epoch by one, which makes a running replica apply the record
     */
    record DistrustReplicas(
            MirrorRef ref, Truncation truncation, int leaderEpoch, List<Integer> replicas, boolean raise)
            implements Request {}

    /** The epoch-cache answer of a local replica of a mirrored partition. Answer: {@link Response.EpochEnd}. */
    record EndOffsetForEpoch(TopicIdPartition partition, int epoch) implements Request {}

    /** Raw batches of a local replica of a mirrored partition, from an offset on. Answer: {@link Response.Records}. */
    record Read(TopicIdPartition partition, long offset, int maxBytes) implements Request {
        /** The size that requests only the header of the first batch. A bridge before 0.6.0 returns that batch whole. */
        public static final int HEADER_ONLY = 61;
    }

    /** Follows the log start of the source; never above the high watermark. Answer: {@link Response.LogStart}. */
    record SetLogStart(MirrorRef ref, TopicIdPartition partition, int leaderEpoch, long offset)
            implements Request, Ordered {}

    /** Appends an ABORT marker for each open transaction. Kills the token. Answer: {@link Response.Aborted}. */
    record AbortOpen(MirrorRef ref, TopicIdPartition partition, int leaderEpoch) implements Request, Ordered {}

    /**
     * Appends a COMMIT marker for the open transactions of the named producers, and an ABORT marker for all others. Idempotent: a
     * producer without an open transaction gets no marker. Kills the token. A bridge of an earlier release rejects it (see
     * {@link Frames#isUnknown}). Answer: {@link Response.Aborted}, which lists the transactions of both outcomes.
     */
    record EndOpen(MirrorRef ref, TopicIdPartition partition, int leaderEpoch, List<Long> committedProducerIds)
            implements Request, Ordered {}

    /** Returns {@link EndOpen}, or {@link AbortOpen}, which every release knows, if there is nothing to commit. */
    static Request endOpen(
            MirrorRef ref, TopicIdPartition partition, int leaderEpoch, Collection<Long> committedProducerIds) {
        return committedProducerIds.isEmpty()
                ? new AbortOpen(ref, partition, leaderEpoch)
                : new EndOpen(ref, partition, leaderEpoch, List.copyOf(committedProducerIds));
    }

    /** Appends the mark (MIRROR_PID_RESET). Kills the token. Answer: {@link Response.Marked}. */
    record ResetMark(MirrorRef ref, TopicIdPartition partition, int leaderEpoch) implements Request, Ordered {}

    /**
     * As {@link ResetMark}, with a second mark {@code gap} offsets after the first. Idempotent. Bridges before 0.4.0 reject it (see
     * {@link Frames#isUnknown}). Answer: {@link Response.Marks}.
     *
     * @param gap 1 to {@link #MAX_GAP}
     */
    record MarkGap(MirrorRef ref, TopicIdPartition partition, int leaderEpoch, long gap) implements Request, Ordered {
        /** Both marks must fit into one segment, whose index has 31 bits for an offset. */
        public static final long MAX_GAP = 2_000_000_000;
    }

    /**
     * Reads what decides whether a stop needs the mark, or has written one. The topic must have a fence, in any phase. Bridges before
     * 0.4.0 reject it (see {@link Frames#isUnknown}). Answer: {@link Response.StopFacts}.
     *
     * @param lmo the first offset that is not mirrored
     */
    record DescribeStop(TopicIdPartition partition, int leaderEpoch, long lmo) implements Request {}

    /**
     * Writes the fence of a topic. Idempotent. A lower generation, a backward phase or
     * another mirror at the same generation is {@link ErrorCode#NOT_MONOTONIC}. Answer: {@link Response.Written}.
     */
    record PutFence(UUID topicId, Fence fence) implements Request {}

    /**
     * Moves partitions of a topic to at least a phase of the fence, all others stay where they are. Idempotent, and safe to ask
     * from many places at once: the active controller decides from the fence that is there. A generation that the topic does not
     * have yet begins with it, in PREPARING for all other partitions. Answer: {@link Response.FenceAdvanced}.
     *
     * <p>Refusals: {@link ErrorCode#FENCE_MISMATCH} with the present generation if that is later or another mirror's;
     * {@link ErrorCode#NOT_FENCED} if a partition is STOPPED and an earlier phase is requested;
     * {@link ErrorCode#EPOCH_LIMIT} if no stop epoch is left.
     *
     * @param partitions empty for all, those to come included
     * @param decideStop sets the stop epoch above every leader epoch of the topic, unless the generation has one
     */
    record AdvanceFence(MirrorRef ref, UUID topicId, Phase phase, List<Integer> partitions, boolean decideStop)
            implements Request {}

    /**
     * As {@link PutFence}, of daemons of release 0.1 alone, which decide themselves: what they believe of the topic is
     * checked in the same event that writes. Else {@link ErrorCode#PARTITION_COUNT} or
     * {@link ErrorCode#STOP_EPOCH_TOO_LOW}, which carry the current value. Answer: {@link Response.Written}.
     *
     * @param fence a stop epoch that the present fence has not must be above every leader epoch of the topic
     * @param partitions number of partitions that the topic has
     */
    record MoveFence(UUID topicId, Fence fence, int partitions) implements Request {}

    /**
     * Creates a topic with the id of the source, its fence and its first leader epoch in one atomic batch. Idempotent: a topic
     * that has this name and this id already is left as it is, its fence too. Answer: {@link Response.Written}.
     *
     * @param replicationFactor -1 for the default of the destination
     * @param firstLeaderEpoch least leader epoch of every partition, strictly above the source's; an id that was used before
     *     gets a higher one, above all that it had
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

    /** Is rejected exactly as the creation would be, and writes nothing. Answer: {@link Response.Written}. */
    record ValidateTopic(CreateTopic creation) implements Request {}

    /** Raises leader epochs to at least the given ones; no-op where they are. Answer: {@link Response.Written}. */
    record EnsureEpoch(MirrorRef ref, UUID topicId, Map<Integer, Integer> minEpochs) implements Request {}

    /** Sets the next producer id of the cluster. Not below the present one. Answer: {@link Response.Written}. */
    record ReserveProducerIds(long nextProducerId) implements Request {}

    /**
     * Checks that controllers have a bridge which carries out what other nodes ask for. Answer:
     * {@link Response.ControllersChecked}.
     *
     * @param nodeIds of voters of the metadata quorum
     */
    record CheckControllers(List<Integer> nodeIds) implements Request {}

    /** Asks for the times that the broker took for the produce requests of its clients. Answer: {@link Response.ProduceTimes}. */
    record ProduceTimes() implements Request {}

    /**
     * Gives all of the topics the same hold, or none of them. Idempotent. A step that cannot follow the present one is
     * {@link ErrorCode#NOT_MONOTONIC}. Answer: {@link Response.Written}.
     *
     * @param topicIds if empty, nothing is written, and the response has the current metadata offset
     * @param moved with a committed hold, replaces the cluster's {@link io.kmirrord.bridge.hold.MovedList}
     * @param force also release a hold that is committed
     */
    record PutHold(List<UUID> topicIds, Hold hold, List<String> moved, boolean force) implements Request {}

    /** Returns all holds, and the writes to the named topics that are incomplete on this broker. Answer: {@link Response.Holds}. */
    record DescribeHolds(List<UUID> topicIds) implements Request {}

    /** Returns the clients that this broker sends to another cluster. Answer: {@link Response.Move}. */
    record DescribeMove() implements Request {}

    /** Returns the condition of the bridge itself. Answer: {@link Response.BridgeState}. */
    record DescribeBridge() implements Request {}

    /**
     * Gives all of the topics the same RPO limit, or none of them. Idempotent. A value that cannot follow the present one is
     * {@link ErrorCode#NOT_MONOTONIC}. Answer: {@link Response.Written}.
     *
     * @param limit in its stored form
     * @param topicIds if empty, nothing is written, and the response has the current metadata offset
     */
    record PutRpoLimit(String limit, List<UUID> topicIds) implements Request {}

    /** Returns the RPO limits that this broker applies. Answer: {@link Response.RpoLimits}. */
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
     * Records confirmed times for later leaders, and enforces a pending limit whose partitions all have one. Outdated attempts and
     * leader epochs are ignored. Answer: {@link Response.Written}.
     *
     * @param wallMs not after the time at which the ages were measured
     */
    record PutRpoTimes(long wallMs, List<ConfirmedTopic> topics) implements Request {}

    /**
     * Keeps the log cleaner of every replica below an offset, while the topic's fence has this mirror and generation and the
     * partition is not STOPPED. Idempotent. Limits only rise; a partition that was never named has limit 0. A cleaning round
     * that started before the topic had a limit still completes. Answer: {@link Response.Written}.
     *
     * @param offsets by partition; partitions that the topic does not have yet are ignored
     */
    record LimitCleaner(MirrorRef ref, UUID topicId, Map<Integer, Long> offsets) implements Request {}

    /**
     * Removes the cleaner limit of a topic. Changes nothing if the topic is deleted or fenced for another mirror or generation.
     * Answer: {@link Response.Written}.
     */
    record ReleaseCleaner(MirrorRef ref, UUID topicId) implements Request {}

    /**
     * Keeps the log cleaner off the replicas that have records from this generation's stop or after it. Idempotent. Answer: {@link Response.Written}.
     *
     * @param minutes from now; 0 removes the hold
     * @param place whether a missing hold is created, which is possible only until the first partition opens
     */
    record HoldCompaction(MirrorRef ref, UUID topicId, int minutes, boolean place) implements Request {
        /** The term of a hold. It outlasts a restart of all daemons, and bounds the growth of a log whose mirror is gone. */
        public static final int TERM_MINUTES = 120;
    }

    /** Returns the cleaner limits in force on this node. Answer: {@link Response.CleanerLimits}. */
    record DescribeCleanerLimits(List<TopicIdPartition> partitions) implements Request {}

    /**
     * Returns whether the active controller carries the request out. The bridge of every node takes such a request and hands it
     * on; all of them may be repeated.
     */
    default boolean isForController() {
        return this instanceof PutFence
                || this instanceof MoveFence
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

    /** Request that is kept in order among others: those that name the same partition. */
    interface Ordered {
        TopicIdPartition partition();
    }

    /** Returns the partition that orders this request among others, or null where there is none. */
    default @Nullable TopicIdPartition orderedBy() {
        return this instanceof Ordered ordered ? ordered.partition() : null;
    }
}
