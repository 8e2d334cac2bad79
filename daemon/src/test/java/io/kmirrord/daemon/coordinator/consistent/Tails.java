// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent;

import io.kmirrord.daemon.coordinator.consistent.plan.Tail;
import java.util.Optional;
import java.util.function.LongFunction;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.RecordBatch;

/** Gives models of a log the reader that a search uses. */
public final class Tails {
    private Tails() {}

    /** Reads a log; {@code batches} returns its first batch at or after an offset. */
    public static Tail read(
            long logStart, Tail.Range range, long highWatermark, LongFunction<Optional<RecordBatch>> batches) {
        TailReader.Builder builder = new TailReader.Builder(logStart, range, highWatermark);
        while (!builder.isComplete()) {
            builder.take(BatchSummary.of(
                    new TopicPartition("model", 0),
                    batches.apply(builder.next()).orElseThrow()));
        }
        return builder.tail();
    }
}
