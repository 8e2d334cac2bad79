// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import io.kmirrord.protocol.FetchedPartition;
import io.kmirrord.protocol.WireException;

/** Receives the result of a {@link FetchTarget}, on the shard's queue. */
public interface FetchListener {

    /**
     * Handles a response. Data, an error or a diverging epoch completes the target; otherwise the fetch continues.
     *
     * @param answer to be closed by the listener
     */
    void fetched(FetchedPartition answer);

    /**
     * The source's response omitted the partition, which has no new records. Called about once a second, less often among thousands of
     * partitions; the fetch continues.
     */
    default void unchanged(long highWatermark, long logStart) {}

    /** The broker could not be reached, more than once in a row; the target is done. */
    void failed(WireException problem);
}
