// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.wire.BridgeException;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Finds transactions that a truncation would reopen by removing their markers. Stateless. */
final class ReopenedTransactions {
    private static final int PRODUCER_ID_OFFSET = 43;

    /** Reads batches of a log from an offset on; the last one may be incomplete. */
    interface Log {
        ByteBuffer read(long offset) throws IOException, BridgeException;
    }

    private ReopenedTransactions() {}

    /**
     * Returns the offset of a marker in {@code [from, end)} whose transaction may have started below {@code from}, or -1. No
     * transaction is open at the mark of a stop, so the first control batch decides. Blocks.
     */
    static long firstMarker(Log log, long from, long end) throws IOException, BridgeException {
        long next = from;
        while (next < end) {
            ByteBuffer chunk = log.read(next);
            int limit = chunk.position() + BatchScan.wholeBytes(chunk);
            long before = next;
            for (int at = chunk.position(); at < limit; at += BatchScan.sizeOf(chunk, at)) {
                if ((chunk.getShort(at + ControlBatch.ATTRIBUTES_OFFSET) & ControlBatch.ATTRIBUTE_CONTROL) != 0) {
                    return chunk.getLong(at + PRODUCER_ID_OFFSET) < 0 ? -1 : chunk.getLong(at);
                }
                next = chunk.getLong(at) + chunk.getInt(at + BatchScan.LAST_OFFSET_DELTA_OFFSET) + 1;
            }
            if (next <= before) {
                throw new IOException("no batch can be read at offset " + before + ", below the log end offset " + end);
            }
        }
        return -1;
    }
}
