// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The methods that the woven code in the broker calls. This interface uses no broker types, so that it loads in any JVM. Thread-safe. Apart
 * from the rejections that are returned, no exception reaches the broker, because the caller catches them. A method that a target does not
 * implement lets the broker continue unchanged.
 */
public interface HookTarget {

    /** Called while the node is being constructed. It is the first capture on every node. */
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
     * @return true if the request has been handled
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
     * Handles a request for producer ids that may carry calls of another node's bridge; on a request thread of the controller.
     *
     * @param request the AllocateProducerIdsRequestData
     * @return null to let Kafka respond, otherwise a future of the AllocateProducerIdsResponseData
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
     * @param leaderEpoch of the leader that appends
     * @param origin an AppendOrigin
     * @return null to append; otherwise a RuntimeException to throw or the LogAppendInfo to return instead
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
     * Returns the end of an epoch that the log does not know.
     *
     * @param log the UnifiedLog
     * @return an OffsetAndEpoch; empty to keep Kafka's empty result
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
     * @param id the id that the broker chose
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

    /** After a replica that moved to another log directory has replaced the old one. */
    default void logSwapped(Object partition) {}

    /**
     * Before the log start offset is raised; returns the exception to throw instead, or null to continue. A client's DeleteRecords reaches
     * this hook under the partition's read lock, so the current fence decides and the log exists. A request may have waited while its
     * partition was being created or fenced (hazards.md#late-client-append).
     *
     * @param reason the LogStartOffsetIncrementReason
     */
    default @Nullable RuntimeException beforeLogStart(Object log, long offset, Object reason) {
        return null;
    }

    /**
     * Corrects the last stable offset that a log's transaction index gets for an aborted transaction. Kafka excludes all transactions of
     * the same producer, and not only the one that ended. The two differ if a replica appends several transactions at a time, as every
     * follower and every mirror does: readers then skip the entries of the transactions that follow, and applications get their records.
     *
     * @param completedTransaction the CompletedTxn
     * @param stableOffset the offset that the broker computed
     */
    default long stableOffset(Object completedTransaction, long stableOffset) {
        return stableOffset;
    }

    /**
     * Returns the first offset that the log cleaner must neither compact nor use to remove older records; on a cleaner thread.
     *
     * @param log the UnifiedLog
     * @param offset the offset that the broker computed
     */
    default long uncleanableOffset(Object log, long offset) {
        return offset;
    }

    /**
     * Before a segment is uploaded to tiered storage; returns the exception to throw instead, or null to continue.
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
     * @param callback scala Function1 that takes the responses
     * @return null to continue with the request unchanged
     */
    default @Nullable ProduceSplit beforeProduce(Object replicaManager, Object entries, Object callback) {
        return null;
    }

    /**
     * A produce request with fenced partitions, or with a delayed response.
     *
     * @param entries the remaining partitions of the request; null if none remain, in which case the hook sends the response
     * @param callback takes the responses for the remaining partitions and adds the rejections
     */
    record ProduceSplit(@Nullable Object entries, Object callback) {}
}
