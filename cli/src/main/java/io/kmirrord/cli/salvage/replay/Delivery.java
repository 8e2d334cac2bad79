// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage.replay;

import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statetopic.kafka.RoutedClients;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.utils.Utils;

/**
 * Sends the records of one salvage that a partition lacks, as its headers show. A transaction would not do: consumers with the default
 * isolation level would see a killed run's records twice. For one thread; blocks.
 */
final class Delivery {
    private static final String PREFIX = "kmirrord.origin.";
    private static final int BATCH_BYTES = 512 << 10;

    private final RecordValue.Salvage salvage;
    private final TargetCluster cluster;
    private final TopicPartition target;
    private final Consumer<String> progress;
    private final RecordSet present;

    /** @param present the records that are known to be delivered; {@link #search} adds to it */
    Delivery(
            RecordValue.Salvage salvage,
            TargetCluster cluster,
            TopicPartition target,
            RecordSet present,
            Consumer<String> progress) {
        this.present = present;
        this.salvage = salvage;
        this.cluster = cluster;
        this.target = target;
        this.progress = progress;
    }

    /** Finds the records that earlier runs delivered, including those from another salvage with the same records. */
    void search(long from, long end) throws IOException {
        String topicId = topicId();
        try (SalvageCursor originals = new SalvageCursor(new SalvageFile(salvage, _ -> {}))) {
            long next = from;
            while (next < end) {
                progress.accept(
                        "searching " + target + " for replayed records, " + 100 * (next - from) / (end - from) + "%");
                next = cluster.read(target, next, record -> {
                    if (header(record, "topic.id").equals(topicId)
                            && number(record, "partition") == salvage.partition()) {
                        compare(record, originals);
                    }
                });
            }
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }

    /** The headers alone do not identify a record: two logs can have different ones at the same offset and leader epoch (I17). */
    private void compare(Record copy, SalvageCursor originals) {
        long offset = number(copy, "offset");
        int epoch = (int) number(copy, "epoch");
        try {
            if (offset >= salvage.fromOffset()
                    && offset < salvage.endOffset()
                    && originals
                            .find(epoch, offset)
                            .filter(original -> isCopy(copy, original))
                            .isPresent()) {
                present.add(epoch, offset);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isCopy(Record copy, Record original) {
        long timestamp = original.timestamp();
        Header[] headers = original.headers();
        return Objects.equals(copy.key(), original.key())
                && Objects.equals(copy.value(), original.value())
                && Arrays.equals(Arrays.copyOf(copy.headers(), headers.length), headers)
                && (timestamp < 0 || timestamp == copy.timestamp() || timestamp == number(copy, "timestamp"));
    }

    private String topicId() {
        return new Uuid(
                        salvage.topicId().getMostSignificantBits(),
                        salvage.topicId().getLeastSignificantBits())
                .toString();
    }

    /** The last one counts, because a replayed record can be lost and replayed again. */
    private static String header(Record record, String name) {
        String key = PREFIX + name;
        String value = "";
        for (Header header : record.headers()) {
            if (header.key().equals(key) && header.value() != null) {
                value = Utils.utf8(header.value());
            }
        }
        return value;
    }

    private static long number(Record record, String name) {
        try {
            return Long.parseLong(header(record, name));
        } catch (NumberFormatException e) {
            // An application wrote it.
            return -1;
        }
    }

    /** Sends the missing records in order, and stops at the first failure. Counts each acknowledgement. */
    void send(LostRecords lost, TargetTopic topic, String originCluster, AtomicLong acknowledged) throws IOException {
        List<Header> origin = List.of(
                added("cluster", originCluster),
                added("topic", salvage.topic()),
                added("topic.id", topicId()),
                added("partition", salvage.partition()));
        AtomicReference<String> failure = new AtomicReference<>("");
        AtomicReference<Throwable> cause = new AtomicReference<>();
        Producer<byte[], byte[]> producer = RoutedClients.producer(settings(lost, topic));
        try {
            lost.forEach(part -> progress.accept("producing, " + part), (record, epoch) -> {
                long offset = record.offset();
                if (!present.contains(epoch, offset)) {
                    var _ = producer.send(copy(record, epoch, origin, topic), (metadata, error) -> {
                        if (error == null) {
                            acknowledged.incrementAndGet();
                        } else if (failure.compareAndSet("", "offset " + offset + ": " + error)) {
                            cause.set(error);
                            // Otherwise later batches would overtake the failed one.
                            producer.close(Duration.ZERO);
                        }
                    });
                }
            });
            producer.flush();
        } catch (IllegalStateException | KafkaException e) {
            if (failure.compareAndSet("", "the salvage: " + e)) {
                cause.set(e);
            }
        } finally {
            producer.close(Duration.ZERO);
        }
        // A producer that may write to no topic is denied its producer id, and wraps that error.
        for (Throwable error = cause.get(); error != null; error = error.getCause()) {
            if (error instanceof AuthorizationException denied) {
                throw denied;
            }
        }
        if (!"".equals(failure.get())) {
            throw new ReplayException(
                    target + " did not acknowledge " + failure.get() + "; correct that, then repeat the command");
        }
    }

    private ProducerRecord<byte[], byte[]> copy(Record record, int epoch, List<Header> origin, TargetTopic topic) {
        List<Header> headers = new ArrayList<>(Arrays.asList(record.headers()));
        headers.addAll(origin);
        headers.add(added("epoch", epoch));
        headers.add(added("offset", record.offset()));
        if (topic.replacesTimestamps()) {
            headers.add(added("timestamp", record.timestamp()));
        }
        return new ProducerRecord<>(
                target.topic(),
                target.partition(),
                record.timestamp() < 0 ? null : record.timestamp(),
                Utils.toNullableArray(record.key()),
                Utils.toNullableArray(record.value()),
                headers);
    }

    private static Header added(String name, Object value) {
        return new RecordHeader(PREFIX + name, Utils.utf8(value.toString()));
    }

    private Map<String, Object> settings(LostRecords lost, TargetTopic topic) {
        int bufferBytes = Math.max(16 << 20, lost.largestBytes() + BATCH_BYTES);
        Map<String, Object> settings = cluster.properties();
        settings.keySet().removeAll(Set.of("transactional.id", "retries"));
        settings.put("key.serializer", ByteArraySerializer.class);
        settings.put("value.serializer", ByteArraySerializer.class);
        settings.put("acks", "all");
        settings.put("enable.idempotence", true);
        settings.put("max.in.flight.requests.per.connection", 1);
        settings.put("compression.type", lost.compression());
        settings.put("batch.size", Math.min(BATCH_BYTES, topic.maxBatchBytes() / 2));
        settings.put("max.request.size", bufferBytes);
        settings.put("buffer.memory", (long) bufferBytes);
        return settings;
    }
}
