// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import org.apache.kafka.storage.internals.log.BatchMetadata;
import org.apache.kafka.storage.internals.log.CompletedTxn;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.jspecify.annotations.Nullable;

/** Adapter between the hooks and a Kafka version. Stateless, thread-safe. */
public interface LogLine {
    /** The number of bytes after its offset that are searched for the mark. One ABORT marker takes 78 bytes. */
    int MARK_SEARCH_BYTES = 1 << 20;

    /** Returns the offset of the last record of a batch that a producer entry remembers. */
    long lastOffset(BatchMetadata batch);

    /** Returns the offset of the marker that ended a transaction. */
    long markerOffset(CompletedTxn transaction);

    /**
     * Returns the record timestamp of the mark (the first control batch without a producer id) if there are only control batches between it
     * and this offset. Otherwise the timestamp is unknown, and the result is {@link Long#MAX_VALUE}.
     */
    long markTimestamp(UnifiedLog log, long offset);

    /** Returns the producer id of the first batch that a produce request has for a partition, -1 if it has none. */
    long producerId(Object records);

    /** Returns the client id of the request that this thread serves, or null if it serves none. */
    @Nullable
    String clientId();
}
