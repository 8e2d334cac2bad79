// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import io.kmirrord.protocol.EpochEnd;
import io.kmirrord.protocol.FetchPosition;
import io.kmirrord.protocol.FetchedPartition;
import io.kmirrord.protocol.LeaderHint;
import io.netty.buffer.ByteBuf;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** A fetch response that is appended in parts; closed when its owner has released it and all parts are closed. Thread-safe. */
final class SharedAnswer {
    private final FetchedPartition answer;
    private final ByteBuf records;
    private final AtomicInteger holders = new AtomicInteger(1);

    SharedAnswer(FetchedPartition answer) {
        this.answer = answer;
        this.records = answer.records();
    }

    /** Returns some of its batches as the response for another position. Must not be called after the owner has released it. */
    FetchedPartition part(FetchPosition position, int from, int bytes, long highWatermark, long logStart) {
        holders.incrementAndGet();
        ByteBuf batches = records.slice(records.readerIndex() + from, bytes);
        return new Part(this, position, batches, highWatermark, logStart, new AtomicBoolean());
    }

    /** Releases one reference. */
    void release() {
        if (holders.decrementAndGet() == 0) {
            answer.close();
        }
    }

    private record Part(
            SharedAnswer whole,
            FetchPosition position,
            ByteBuf records,
            long highWatermark,
            long logStartOffset,
            AtomicBoolean closed)
            implements FetchedPartition {
        @Override
        public Errors error() {
            return Errors.NONE;
        }

        @Override
        public @Nullable EpochEnd divergingEpoch() {
            return null;
        }

        @Override
        public @Nullable LeaderHint leaderHint() {
            return null;
        }

        @Override
        public void close() {
            if (closed.compareAndSet(false, true)) {
                whole.release();
            }
        }
    }
}
