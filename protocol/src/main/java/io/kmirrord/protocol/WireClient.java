// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;

/**
 * A client of one Kafka cluster. Nothing is connected before the first call; connections are opened per broker id, reopened when lost (with
 * back-off and jitter), and closed when idle. Every connect resolves the name again. All futures fail with {@link WireException} only.
 * Thread-safe.
 */
public interface WireClient extends AutoCloseable {

    /**
     * Requests the metadata of topics from any broker, trying the known brokers and then the bootstrap list in turn. The leaders in the
     * response are cached for {@link #leader}. Fails with FATAL if the response has a different cluster id from the first response.
     */
    CompletableFuture<ClusterMetadata> metadata(TopicSelection topics);

    /**
     * Looks up offsets at the leaders, those of open transactions included. Leaders are looked up, and looked up again on stale-leader
     * errors, until {@link WireConfig#apiTimeout} or until the future is cancelled. Concurrent lookups share their requests.
     *
     * @return one result for each partition requested, with an error if the lookup failed. An unreachable leader is LEADER_NOT_AVAILABLE
     */
    CompletableFuture<Map<TopicPartition, ListedOffset>> listOffsets(Map<TopicPartition, OffsetSpec> partitions);

    /** Requests the end offsets of epochs from the leaders; as {@link #listOffsets}. */
    CompletableFuture<Map<TopicPartition, EpochEnd>> endOffsetsForEpoch(Map<TopicPartition, EpochQuery> partitions);

    /**
     * Sends bytes to an agent in a broker, as a tagged field of an OffsetForLeaderEpoch request without topics. Does not retry.
     *
     * @param brokerId a broker known from metadata, of Kafka 2.8 or later
     * @return the response's field with the same tag; empty if the broker ignored the tag
     */
    CompletableFuture<Optional<byte[]>> exchange(int brokerId, int tag, byte[] payload);

    /**
     * Opens a fetch session with its own connection.
     *
     * @param brokerId a broker known from metadata or a leader hint
     * @throws IllegalArgumentException if maxBytes is above the limit of the budget
     */
    FetchSession openSession(int brokerId, FetchOptions options);

    /**
     * Fetches outside of sessions from one broker. To be closed by the caller.
     *
     * @param brokerId a broker known from metadata or a leader hint
     */
    ParallelFetches parallelFetches(int brokerId);

    /**
     * The leader according to the last metadata or fetch response, the higher epoch winning; empty when not known. Stale-leader errors in a
     * fetch refresh the metadata of the topic in the background.
     */
    Optional<PartitionLeader> leader(TopicPartition partition);

    /**
     * Completes when any broker responds on a new connection, even with {@link BrokerTlsException}. It makes no SASL attempt, so it cannot lock an
     * account, and does not learn the cluster id.
     */
    CompletableFuture<Void> probe();

    /** Returns how many established connections have timed out. After a rise, other clients' connections to the cluster are suspect. */
    long timeouts();

    /** Cluster id of the first metadata response. */
    Optional<String> clusterId();

    /** Closes all connections and sessions; requests in flight fail. Idempotent, does not block. */
    @Override
    void close();
}
