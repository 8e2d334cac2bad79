// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage.replay;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.apache.kafka.common.record.internal.RecordBatch;

/** Compares the batches of a salvage, in log order, with a partition of the active cluster. For one thread; blocks. */
final class ActiveLog {
    /** The partition. */
    interface Reader {
        /** Returns at least one batch from an offset on, or from the log start offset if that is later; none at the end of the log. */
        List<RecordBatch> batches(long offset, int maxBytes);
    }

    private final Reader reader;
    private final Deque<RecordBatch> fetched = new ArrayDeque<>();
    /** The first batch usually decides, by its leader epoch. */
    private int fetchBytes = 1;
    /** Epochs never decrease (I2), so the rest of the log has no batch of a lower one. */
    private int lowestEpoch = -1;

    private boolean ended;

    ActiveLog(Reader reader) {
        this.reader = reader;
    }

    /** Returns whether the log has the same batch at the same offset. One that has expired or was compacted counts as missing. */
    boolean has(RecordBatch batch) {
        if (ended || batch.partitionLeaderEpoch() < lowestEpoch) {
            return false;
        }
        while (!fetched.isEmpty() && fetched.getFirst().lastOffset() < batch.baseOffset()) {
            fetched.removeFirst();
        }
        if (fetched.isEmpty()) {
            fetched.addAll(reader.batches(batch.baseOffset(), fetchBytes));
            fetchBytes = TargetCluster.FETCH_BYTES;
        }
        ended = fetched.isEmpty();
        if (ended) {
            return false;
        }
        RecordBatch found = fetched.getFirst();
        lowestEpoch = found.partitionLeaderEpoch();
        return found.baseOffset() == batch.baseOffset()
                && found.partitionLeaderEpoch() == batch.partitionLeaderEpoch()
                && found.checksum() == batch.checksum();
    }
}
