// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.daemon.source.BridgeReads;
import io.kmirrord.protocol.RecordBatches;
import io.kmirrord.statemachine.decision.EpochBlocks;
import io.kmirrord.statemachine.decision.FollowedStart;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;

/**
 * Counts the records of a local log, to judge a deletion on its source. Thread-safe; does not block.
 *
 * @param thread runs one count at a time, because a read returns its first batch whole, whatever its size
 */
record LogSampler(BridgeEffects local, CompactedTopics compacted, Executor thread) {
    private static final int READ_BYTES = 16 << 10;

    /** See {@link LogStartWatch.Counter}. A log that has had neither a stop nor compaction uses every offset, and is not read. */
    CompletableFuture<FollowedStart.Logs> count(MirrorPartition partition, FollowedStart.Logs logs, int lastEpoch) {
        return EpochBlocks.hasStopBetween(0, lastEpoch)
                        || compacted.mayBeCompacted(partition.id().mirror(), partition.topic())
                ? CompletableFuture.supplyAsync(() -> logs.counted(offset -> read(partition, offset)), thread)
                : CompletableFuture.completedFuture(logs);
    }

    private List<FollowedStart.Batch> read(MirrorPartition partition, long offset) {
        return batches(local.readIfLocal(partition, offset, READ_BYTES).thenApply(read -> read.records()));
    }

    /**
     * Waits for a read. An unreadable offset has no batches, so it counts as a record: the destination's own retention can have passed the
     * log start offset that the daemon knows, and only a decision updates that offset.
     */
    static List<FollowedStart.Batch> batches(CompletableFuture<ByteBuffer> read) {
        try {
            return RecordBatches.headers(Unpooled.wrappedBuffer(read.join())).stream()
                    .map(batch -> new FollowedStart.Batch(batch.baseOffset(), batch.nextOffset(), batch.recordCount()))
                    .toList();
        } catch (CompletionException e) {
            if (BridgeReads.isRejection(e, ErrorCode.INVALID_REQUEST)
                    || BridgeReads.isRejection(e, ErrorCode.FRAME_TOO_LARGE)) {
                return List.of();
            }
            throw e;
        }
    }
}
