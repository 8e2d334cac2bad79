// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.writer;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.producer.ProducerRecord;

/** A queued write and the future that its caller waits for. */
record PendingWrite(List<ProducerRecord<byte[], byte[]>> records, CompletableFuture<Void> done) {

    static List<ProducerRecord<byte[], byte[]>> records(List<PendingWrite> writes) {
        return writes.stream().flatMap(write -> write.records().stream()).toList();
    }

    long bytes() {
        return records.stream()
                .mapToLong(record -> record.key().length + (record.value() == null ? 0L : record.value().length))
                .sum();
    }
}
