// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import io.kmirrord.daemon.datapath.limits.Allowance;
import io.kmirrord.protocol.FetchPosition;

/**
 * A requested fetch: its position, and its listener. Compared by identity.
 *
 * @param position as sent to the source
 * @param listener called on the shard's queue
 * @param farBehind whether the partition lags by more than one fetch
 * @param caughtUp whether it has all that the source reported, so that it may wait for a round
 * @param allowance of the partition
 */
public record FetchTarget(
        FetchPosition position, FetchListener listener, boolean farBehind, boolean caughtUp, Allowance allowance) {
    /**
     * Returns the bytes that count against rate limits once the fetch is admitted. For a partition that is nearly caught up, the next data
     * may not arrive for a long time.
     */
    int countedBytes() {
        return farBehind ? position.maxBytes() : 0;
    }

    @Override
    public boolean equals(Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(this);
    }
}
