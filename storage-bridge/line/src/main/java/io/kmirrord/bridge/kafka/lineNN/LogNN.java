// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.lineNN;

import io.kmirrord.bridge.kafka.LogLine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Iterator;
import kafka.server.KafkaRequestHandler$;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.network.Request;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.storage.internals.log.BatchMetadata;
import org.apache.kafka.storage.internals.log.CompletedTxn;
import org.apache.kafka.storage.internals.log.FetchDataInfo;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.jspecify.annotations.Nullable;

/** Adapter of the hooks for one Kafka minor version. */
final class LogNN implements LogLine {

    @Override
    public long lastOffset(BatchMetadata batch) {
        return batch.lastOffset();
    }

    @Override
    public long markerOffset(CompletedTxn transaction) {
        return transaction.lastOffset();
    }

    @Override
    public long markTimestamp(UnifiedLog log, long offset) {
        try {
            FetchDataInfo read = log.read(offset, MARK_SEARCH_BYTES, FetchIsolation.LOG_END, true);
            for (RecordBatch batch : read.records.batches()) {
                if (!batch.isControlBatch()) {
                    break;
                }
                if (!batch.hasProducerId()) {
                    // The header may have no max timestamp (hazards.md#timestamps-of-a-stop).
                    Iterator<Record> records = batch.iterator();
                    return records.hasNext() ? records.next().timestamp() : Long.MAX_VALUE;
                }
            }
            return Long.MAX_VALUE;
        } catch (OffsetOutOfRangeException e) {
            return Long.MAX_VALUE; // Retention deleted it.
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public long producerId(Object records) {
        Iterator<? extends RecordBatch> batches = ((Records) records).batches().iterator();
        return batches.hasNext() ? batches.next().producerId() : RecordBatch.NO_PRODUCER_ID;
    }

    @Override
    public @Nullable String clientId() {
        Request request = KafkaRequestHandler$.MODULE$
                .kafka$server$KafkaRequestHandler$$threadCurrentRequest()
                .get();
        return request == null ? null : request.context().clientId();
    }
}
