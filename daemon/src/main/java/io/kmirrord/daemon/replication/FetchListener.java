// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.replication;

import io.kmirrord.protocol.FetchedPartition;
import io.kmirrord.protocol.WireException;

/** Receives the result of a {@link FetchTarget}, on the shard's queue. */
public interface FetchListener {

    /**
     * An answer. With data, an error or a diverging epoch the target is done; without, the fetch goes on.
     *
     * @param answer to be closed by the listener
     */
    void fetched(FetchedPartition answer);

    /** The source answered and left the partition out: it has nothing new. Called about once a second, less often among
     * thousands of partitions; the fetch goes on. */
    default void unchanged(long highWatermark, long logStart) {}

    /** The broker could not be reached, more than once in a row; the target is done. */
    void failed(WireException problem);
}
