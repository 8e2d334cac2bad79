// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/** Writes the records that a benchmark needs before it measures. */
final class Writes {
    private Writes() {}

    /**
     * Returns when all records are acknowledged.
     *
     * @throws IllegalStateException if one was not written
     */
    static <K, V> void all(KafkaProducer<K, V> producer, Stream<ProducerRecord<K, V>> records) {
        AtomicReference<@Nullable IllegalStateException> failure = new AtomicReference<>();
        records.forEach(record -> {
            var _ = producer.send(record, (written, error) -> {
                if (error != null) {
                    failure.compareAndSet(
                            null, new IllegalStateException("a write to " + record.topic() + " failed", error));
                }
            });
        });
        producer.flush();
        IllegalStateException first = failure.get();
        if (first != null) {
            throw first;
        }
    }
}
