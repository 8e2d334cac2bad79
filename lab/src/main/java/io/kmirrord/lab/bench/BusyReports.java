// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statetopic.PartitionProgress;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.codec.ProgressCodec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Simulates the progress reports of partitions whose offsets change all the time. Stateless. */
final class BusyReports {

    private static final int NODE = 1;
    private static final int RECORD_BYTES = 190_000;
    private static final long INTERVAL_MS = 2_000;

    /** The 16 minutes that {@code describe} reads. */
    private static final int ROUNDS = 480;

    private BusyReports() {}

    /** Writes to the progress topic, and waits for the acknowledgements. */
    static void write(Map<String, Object> client, int partitions) {
        Map<String, Object> settings = new HashMap<>(client);
        settings.put("compression.type", "lz4");
        ProgressCodec codec = new ProgressCodec();
        long firstMs = System.currentTimeMillis() - ROUNDS * INTERVAL_MS;
        try (KafkaProducer<byte[], byte[]> producer =
                new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            Writes.all(
                    producer,
                    IntStream.range(0, ROUNDS)
                            .boxed()
                            .flatMap(round -> codec
                                    .encode(
                                            NODE,
                                            reports(partitions, round, firstMs + round * INTERVAL_MS),
                                            RECORD_BYTES)
                                    .stream())
                            .map(value -> new ProducerRecord<>(
                                    StateTopicConfig.DEFAULT_PROGRESS_TOPIC, new byte[] {NODE}, value)));
        }
    }

    private static List<PartitionProgress> reports(int partitions, int round, long atMs) {
        return IntStream.range(0, partitions)
                .mapToObj(index -> {
                    long end = 1_000_000 + round * (100L + index);
                    return new PartitionProgress(
                            new PartitionId("busy", new UUID(1, index / 10), index % 10),
                            "busy-" + index / 10,
                            10,
                            0,
                            end,
                            end,
                            end,
                            0,
                            -1,
                            200 * end,
                            "",
                            atMs,
                            new PartitionProgress.Confirmation(NODE, atMs - index, true));
                })
                .toList();
    }
}
