// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol;

import java.util.List;

/**
 * The response to one fetch. Holds one network buffer, and its share of {@code ByteBudget}, until every partition is closed. Thread-safe.
 */
public interface FetchResult extends AutoCloseable {

    /**
     * The partitions that have something to report: data, an error, or a changed high watermark, last stable offset or
     * log start offset. In an incremental session the others are left out.
     */
    List<FetchedPartition> partitions();

    /**
     * Returns whether the broker withheld its response because the client exceeds a quota. Such a response has no partitions and
     * proves nothing: the partitions may have new records.
     */
    boolean throttled();

    /** Size of the response on the wire, bytes. */
    int sizeInBytes();

    FetchTiming timing();

    /** Returns the connection that carried it. One that closes between two fetches is replaced without a failed fetch. */
    BrokerConnection connection();

    /** Closes all partitions. Idempotent. */
    @Override
    void close();
}
