// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.client;

import io.kmirrord.protocol.EpochEnd;
import io.kmirrord.protocol.FetchPosition;
import io.kmirrord.protocol.FetchedPartition;
import io.kmirrord.protocol.LeaderHint;
import io.netty.buffer.ByteBuf;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * One partition of a {@link NettyFetchResult}. Thread-safe.
 *
 * @param holdsBuffer whether it had records when the response arrived
 */
record NettyFetchedPartition(
        NettyFetchResult result,
        FetchPosition position,
        Errors error,
        long highWatermark,
        long logStartOffset,
        @Nullable EpochEnd divergingEpoch,
        @Nullable LeaderHint leaderHint,
        ByteBuf records,
        boolean holdsBuffer,
        AtomicBoolean closed)
        implements FetchedPartition {
    @Override
    public ByteBuf records() {
        if (closed.get()) {
            throw new IllegalStateException("the records of " + position.partition() + " were closed");
        }
        return records;
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true) && holdsBuffer) {
            result.release();
        }
    }
}
