// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol;

import io.netty.buffer.ByteBuf;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The fetch response for one partition. Thread-safe. */
public interface FetchedPartition extends AutoCloseable {

    /** The position that was requested. */
    FetchPosition position();

    /** NONE, or the partition's error; {@link ErrorCategory#of} says what to do. */
    Errors error();

    /** High watermark of the source, -1 on errors. */
    long highWatermark();

    /** Log start offset of the source, -1 on errors. */
    long logStartOffset();

    /** Set when the source's log differs from ours below the position; then there are no records. */
    @Nullable
    EpochEnd divergingEpoch();

    /** Set when the source reported the current leader. */
    @Nullable
    LeaderHint leaderHint();

    /**
     * Whole record batches exactly as stored in the source's log; empty when there are none. A partial batch at the end of the response is
     * already removed. The first batch may start <b>below</b> the offset requested, when that offset is inside a batch. Checksums are not
     * verified: see {@link RecordBatches}.
     *
     * <p>A slice of the network buffer with indices of its own, valid until {@link #close}. Do not release it.
     */
    ByteBuf records();

    /** Releases the buffer. Idempotent; {@link #records} must not be accessed afterwards. */
    @Override
    void close();
}
