// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Kinds of records, the same in every run. */
enum Data {
    RANDOM("1 KB random", 1_000, 1),
    JSON("JSON, lz4", 600, 1),
    /** In batches of about eight records. */
    SMALL("100 bytes, small batches", 100, 8),
    LARGE("1 MB records", 1_000_000, 1);

    private static final int DIFFERENT_BYTES = 8_000_000;
    private static final int RECORDS_IN_A_ROW = 20;

    private final String text;
    private final int recordBytes;
    /** The divisor of the bytes to write, for data that is slow to process. */
    private final int slowness;

    Data(String text, int recordBytes, int slowness) {
        this.text = text;
        this.recordBytes = recordBytes;
        this.slowness = slowness;
    }

    String text() {
        return text;
    }

    /**
     * Writes records to all partitions of a topic.
     *
     * @param client the client settings for the source
     * @param bytes the maximum size, before compression
     * @return the number of records written
     */
    long write(Map<String, Object> client, String topic, int partitions, long bytes) {
        var settings = new HashMap<>(client);
        settings.putAll(producer());
        var samples = samples();
        var records = bytes / slowness / recordBytes;
        try (var writer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            Writes.all(
                    writer,
                    LongStream.range(0, records)
                            .mapToObj(i -> new ProducerRecord<byte[], byte[]>(
                                    topic,
                                    (int) (i / RECORDS_IN_A_ROW % partitions),
                                    null,
                                    samples[(int) (i % samples.length)])));
        }
        return records;
    }

    /** Returns settings of the producer that are not the defaults. */
    private Map<String, Object> producer() {
        return switch (this) {
            case RANDOM -> Map.of();
            case JSON -> Map.of("compression.type", "lz4");
            case SMALL -> Map.of("batch.size", 1_000, "linger.ms", 0);
            case LARGE -> Map.of("max.request.size", 2_000_000);
        };
    }

    private byte[][] samples() {
        var random = new Random(1);
        var values = new byte[DIFFERENT_BYTES / recordBytes][];
        for (var i = 0; i < values.length; i++) {
            values[i] = this == JSON ? json(i, random) : new byte[recordBytes];
            if (this != JSON) {
                random.nextBytes(values[i]);
            }
        }
        return values;
    }

    /** An order with some lines, of about 600 bytes. */
    private static byte[] json(int number, Random random) {
        var text = new StringBuilder("{\"order\":%d,\"customer\":\"customer-%06d\",\"currency\":\"EUR\",\"lines\":["
                .formatted(number, random.nextInt(1_000_000)));
        for (var line = 1; line <= 7; line++) {
            text.append("{\"line\":%d,\"article\":\"article-%05d\",\"amount\":%d,\"price\":%d.%02d},"
                    .formatted(
                            line,
                            random.nextInt(100_000),
                            1 + random.nextInt(9),
                            random.nextInt(500),
                            random.nextInt(100)));
        }
        text.setCharAt(text.length() - 1, ']');
        return text.append('}').toString().getBytes(StandardCharsets.UTF_8);
    }
}
