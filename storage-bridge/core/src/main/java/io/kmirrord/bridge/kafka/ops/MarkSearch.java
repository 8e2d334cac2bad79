// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.wire.Response;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/** Finds the marks of a stop in a log. Stateless. */
final class MarkSearch {
    private static final int PRODUCER_ID_OFFSET = 43;
    private static final int READ_BYTES = 4_096;
    /** Each stop starts a block of 2^20 leader epochs (decision 0006). */
    private static final int BLOCK_BITS = 20;

    private MarkSearch() {}

    /** Reads up to the first batch of a client or of a later stop. The caller holds one of the partition's locks. */
    static Response.Marks from(Replica replica, UnifiedLog log, long offset) throws IOException {
        Response.Marks marks = Response.Marks.NONE;
        int block = -1;
        long next = offset;
        while (next >= Math.max(log.logStartOffset(), log.localLogStartOffset()) && next < log.logEndOffset()) {
            ByteBuffer read = replica.line().read(log, next, READ_BYTES);
            int end = read.position() + BatchScan.wholeBytes(read);
            long before = next;
            for (int at = read.position();
                    end - at >= BatchScan.HEADER_BYTES;
                    at += BatchScan.LOG_OVERHEAD + read.getInt(at + BatchScan.LENGTH_OFFSET)) {
                int own = read.getInt(at + BatchScan.EPOCH_OFFSET) >> BLOCK_BITS;
                boolean control =
                        (read.getShort(at + ControlBatch.ATTRIBUTES_OFFSET) & ControlBatch.ATTRIBUTE_CONTROL) != 0;
                if (!control || (block >= 0 && own != block)) {
                    return marks;
                }
                block = own;
                long base = read.getLong(at);
                if (read.getLong(at + PRODUCER_ID_OFFSET) < 0) {
                    marks = new Response.Marks(marks.first() < 0 ? base : marks.first(), base);
                }
                next = base + 1;
            }
            if (next <= before) {
                break;
            }
        }
        return marks;
    }
}
