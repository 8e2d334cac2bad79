// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Methods that the code woven into the broker calls. No type of the broker shows here, so that this interface loads in any
 * JVM. Thread-safe. Except for the refusals that are returned, nothing is thrown into the broker: the caller catches.
 * What a target does not implement lets the broker go on as if the bridge were not there.
 */
public interface HookTarget {

    /** The node is being built: first of all captures, on every node. */
    void sharedServerBuilt(Object sharedServer);

    default void replicaManagerBuilt(Object replicaManager) {}

    default void quorumControllerBuilt(Object quorumController) {}

    default void transactionCoordinatorBuilt(Object coordinator) {}

    /**
     * Before the coordinator adds partitions to a transaction.
     *
     * @param callback scala Function1 that takes the error
     * @return true if the callback has been called, and the coordinator must not handle the request
     */
    default boolean delaysTransaction(String transactionalId, Object partitions, Object callback) {
        return false;
    }

    /**
     * Before the coordinator commits or aborts a client's transaction; returns the callback for its response.
     *
     * @param result the TransactionResult
     * @param callback scala Function3 that takes the error, the producer id and the epoch
     */
    default Object beforeEndTransaction(String transactionalId, long producerId, Object result, Object callback) {
        return callback;
    }

    /**
     * Before the broker handles any request, on a request thread.
     *
     * @param apis the KafkaApis
     * @return true if the request has been dealt with
     */
    default boolean turnsAway(Object apis, Object request) {
        return false;
    }

    /**
     * Returns the future to respond with to a heartbeat of the consumer group protocol.
     *
     * @param response the group coordinator's future
     */
    default Object consumerHeartbeat(Object request, Object response) {
        return response;
    }

    /**
     * Takes a request for producer ids that may carry calls of another node's bridge; on a request thread of the controller.
     *
     * @param request the AllocateProducerIdsRequestData
     * @return null to let Kafka answer it, else a future of the AllocateProducerIdsResponseData
     */
    default @Nullable Object controllerCalled(Object request) {
        return null;
    }

    /** Before the broker applies a metadata image; on the thread that publishes metadata. */
    default void beforeImage(Object delta, Object image) {}

    /** After the broker applied the image. */
    default void afterImage(Object delta, Object image) {}

    /**
     * Decides on an append at the leader, under the partition's read lock.
     *
     * @param log the UnifiedLog
     * @param records the MemoryRecords
     * @param leaderEpoch of the leadership that appends
     * @param origin an AppendOrigin
     * @return null to append; else a RuntimeException to throw, or the LogAppendInfo to answer with, instead
     */
    default @Nullable Object beforeAppend(Object log, Object records, int leaderEpoch, Object origin) {
        return null;
    }

    /**
     * Returns true if {@code makeLeader} must not record the start of its epoch in this log
     * (hazards.md#empty-leader-epoch).
     */
    default boolean skipsEpochStart(Object log) {
        return false;
    }

    /**
     * Answers where an epoch ends that a log does not know.
     *
     * @param log the UnifiedLog
     * @return an OffsetAndEpoch; empty to leave the question unanswered
     */
    default Optional<?> endOfUnknownEpoch(Object log, int epoch) {
        return Optional.empty();
    }

    /** After {@code makeLeader}, with the partition's lock released. */
    default void leaderMade(Object partition) {}

    /**
     * After {@code makeFollower}, before its fetcher starts; on the thread that publishes metadata.
     *
     * @param newLeaderEpoch true if the replica follows a leader epoch that it did not follow before
     */
    default void followerMade(Object partition, boolean newLeaderEpoch) {}

    /**
     * Returns the id of the fetcher thread for a TopicPartition; under the lock of the AbstractFetcherManager.
     *
     * @param id what the broker chose
     */
    default int fetcherId(Object manager, Object topicPartition, int id) {
        return id;
    }

    /**
     * Before a replica truncates its current log; normally on a fetcher thread.
     *
     * @return null to let Kafka truncate; a Throwable to throw; anything else if the log has been truncated
     */
    default @Nullable Object beforeTruncation(Object partition, long offset) {
        return null;
    }

    /**
     * Before the broker responds to an authorized DescribeLogDirs request.
     *
     * @param partitions scala Set of the requested TopicPartitions
     * @param results List of DescribeLogDirsResult
     */
    default void logDirsDescribed(Object replicaManager, Object partitions, Object results) {}

    /** After a replica moved to another log dir took the place of the old one. */
    default void logSwapped(Object partition) {}

    /**
     * Before a log start is raised; returns what to throw instead, or null to go on. A client's DeleteRecords comes
     * here under the partition's read lock, so that the fence of now decides, and the log exists: a request may have
     * waited while its partition was being made, or fenced (hazards.md#late-client-append).
     *
     * @param reason the LogStartOffsetIncrementReason
     */
    default @Nullable RuntimeException beforeLogStart(Object log, long offset, Object reason) {
        return null;
    }

    /**
     * Corrects the last stable offset that a log's transaction index gets for an aborted transaction. Kafka leaves out
     * all transactions of the same producer, and not only the one that ended. The two differ where a replica appends
     * several transactions at a time, as every follower and every mirror does: readers then skip the entries of the
     * transactions that follow, and applications get their records.
     *
     * @param completedTransaction the CompletedTxn
     * @param stableOffset what the broker found
     */
    default long stableOffset(Object completedTransaction, long stableOffset) {
        return stableOffset;
    }

    /**
     * Returns the first offset that the log cleaner must neither compact nor use to remove older records; on a cleaner thread.
     *
     * @param log the UnifiedLog
     * @param offset what the broker found
     */
    default long uncleanableOffset(Object log, long offset) {
        return offset;
    }

    /**
     * Before a segment is uploaded to tiered storage; returns what to throw instead, or null to continue.
     *
     * @param segment the LogSegment
     * @param end the base offset of the next segment
     */
    default @Nullable RuntimeException beforeUpload(Object log, Object segment, long end) {
        return null;
    }

    /**
     * Repairs a transaction index that was written without {@link #stableOffset}, before the broker reads from it or
     * appends to it; on the thread that loads the log.
     *
     * @param index the TransactionIndex
     */
    default void transactionIndexLoaded(Object index) {}

    /**
     * Splits a produce request.
     *
     * @param replicaManager the ReplicaManager
     * @param entries scala Map of TopicIdPartition to records
     * @param callback scala Function1 that takes the answers
     * @return null to go on with the request as it is
     */
    default @Nullable ProduceSplit beforeProduce(Object replicaManager, Object entries, Object callback) {
        return null;
    }

    /**
     * A produce request with fenced partitions, or with a delayed response.
     *
     * @param entries what is left of the request; null if nothing is, and the hook sends the response
     * @param callback takes the answers of what is left and adds the refusals
     */
    record ProduceSplit(@Nullable Object entries, Object callback) {}
}
