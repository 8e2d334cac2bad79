// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.replication;

import io.kmirrord.daemon.limits.Allowance;
import io.kmirrord.protocol.FetchPosition;

/**
 * A requested fetch: its position, and its listener. Compared by identity.
 *
 * @param position as sent to the source
 * @param listener called on the shard's queue
 * @param farBehind whether the copy has more to get than one fetch brings
 * @param caughtUp whether it has all that the source reported, so that it may wait for a round
 * @param allowance of the partition
 */
public record FetchTarget(
        FetchPosition position, FetchListener listener, boolean farBehind, boolean caughtUp, Allowance allowance) {
    /** Returns what is counted against limits from its turn on: the next data for a copy that is nearly up to date may be far away. */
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
