// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.wire.Response.EpochEntry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import kafka.cluster.Partition;
import kafka.server.ReplicaManager;
import org.apache.kafka.storage.internals.log.LogCleaner;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.jspecify.annotations.Nullable;

/**
 * Adapter between the operations on partitions and a Kafka version: the package of the record classes, the arguments of the append at the
 * leader, the shape of an epoch entry, the log manager. Stateless, thread-safe.
 */
public interface PartitionLine {

    /**
     * Appends whole batches as a follower would, with offsets and all other fields unchanged. The caller holds the partition's future-log
     * monitor and its read lock, in this order.
     *
     * @param batches read from position to limit without a copy; a direct buffer is written in place
     * @param leaderEpoch batches of a higher epoch are left out
     * @return bytes appended
     */
    int appendAsFollower(Partition partition, ByteBuffer batches, int leaderEpoch);

    /**
     * Reads from the local log, up to its end.
     *
     * @return batches starting with the one that contains the offset (or the next one if none does); the first batch is complete regardless
     *     of its size, and the last one may be partial; empty at the end of the log
     */
    ByteBuffer read(UnifiedLog log, long offset, int maxBytes) throws IOException;

    /** Returns the bytes that a produce request has for one partition, without a copy. They are not validated yet. */
    ByteBuffer bytes(Object records);

    /** Returns the base offset of the first batch whose last offset is not below the offset, -1 if there is none. */
    long baseOffsetAt(UnifiedLog log, long offset) throws IOException;

    /** Returns whether that batch belongs to a transaction. It reads only the header. */
    boolean isTransactionalAt(UnifiedLog log, long offset) throws IOException;

    /** Returns the entries of the log's epoch cache, oldest first. */
    List<EpochEntry> epochs(UnifiedLog log);

    /** Returns, in order, the last entry below an epoch, the first entry at or above it, and the log's last entry. */
    List<EpochEntry> epochsAround(UnifiedLog log, int epoch);

    /** Returns the log cleaner, or null if the broker runs without one. */
    @Nullable
    LogCleaner cleaner(ReplicaManager replicaManager);

    /** Returns the logs of all online log directories. */
    Collection<UnifiedLog> logs(ReplicaManager replicaManager);

    /** Writes the recovery points of all logs to disk. A log directory in which that fails goes offline. */
    void checkpointRecoveryPoints(ReplicaManager replicaManager);
}
