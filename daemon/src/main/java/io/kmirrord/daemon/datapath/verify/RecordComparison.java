// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.verify;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.CloseableIterator;
import org.jspecify.annotations.Nullable;

/** Compares the records of two valid batches with the same offsets. Pure. */
final class RecordComparison {
    private RecordComparison() {}

    /**
     * Outcome of a comparison.
     *
     * @param difference of the first record that both have and that is not equal, null if all are
     * @param onOneSide records before it that only one side has
     */
    record Result(@Nullable String difference, long onOneSide) {}

    static Result of(ByteBuffer source, ByteBuffer copy) {
        long onOneSide = 0;
        try (CloseableIterator<Record> there = records(source);
                CloseableIterator<Record> here = records(copy)) {
            Record a = next(there);
            Record b = next(here);
            while (a != null || b != null) {
                if (b == null || (a != null && a.offset() < b.offset())) {
                    onOneSide++;
                    a = next(there);
                } else if (a == null || b.offset() < a.offset()) {
                    onOneSide++;
                    b = next(here);
                } else {
                    String differs = differs(a, b);
                    if (differs != null) {
                        return new Result("record " + a.offset() + " has a different " + differs, onOneSide);
                    }
                    a = next(there);
                    b = next(here);
                }
            }
            return new Result(null, onOneSide);
        } catch (KafkaException | IllegalArgumentException e) {
            return new Result("records that cannot be read: " + e.getMessage(), onOneSide);
        }
    }

    private static @Nullable Record next(CloseableIterator<Record> records) {
        return records.hasNext() ? records.next() : null;
    }

    /** Decompresses the records one by one, because a batch may be large. */
    static CloseableIterator<Record> records(ByteBuffer batch) {
        MutableRecordBatch only = MemoryRecords.readableRecords(batch.duplicate())
                .batches()
                .iterator()
                .next();
        return only.streamingIterator(BufferSupplier.NO_CACHING);
    }

    private static @Nullable String differs(Record a, Record b) {
        return a.timestamp() != b.timestamp()
                ? "timestamp"
                : !Objects.equals(a.key(), b.key())
                        ? "key"
                        : !Objects.equals(a.value(), b.value())
                                ? "value"
                                : !Arrays.equals(a.headers(), b.headers()) ? "header" : null;
    }
}
