// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.lab.bench.ClusterPair.Side;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Writes the files of a partition whose broker is stopped, which is far faster than producing their history. */
record LogFiles(Path dir) {
    static final int KEYS_PER_BATCH = 100;

    private static final String FIRST_SEGMENT = "0".repeat(20);
    private static final long FIRST_PRODUCER = 1_000_000;
    private static final int SNAPSHOT_CRC_END = 6;
    private static final int SNAPSHOT_ENTRY_BYTES = 46;

    /** The same for both clusters, so that they can be given equal batches. */
    private static final long NOW_MS = System.currentTimeMillis();

    static LogFiles of(Side side, String topic, int partition) {
        return new LogFiles(side.cluster().node(1).logDirs().get(0).resolve(topic + "-" + partition));
    }

    /** Writes batches of one record, from a number of idempotent producers in turn. */
    void records(int count, int valueBytes, int producers) throws IOException {
        byte[] value = new byte[valueBytes];
        segment(
                count,
                at -> MemoryRecords.withIdempotentRecords(
                        at,
                        Compression.NONE,
                        FIRST_PRODUCER + at % producers,
                        (short) 0,
                        at / producers,
                        0,
                        new SimpleRecord(timeOf(at), value)));
    }

    /** Writes distinct keys, and then those of the second batch again. If {@code compacted}, that batch is left out. */
    void keys(int count, int valueBytes, boolean compacted) throws IOException {
        int batches = Math.max(2, count / KEYS_PER_BATCH);
        byte[] value = new byte[valueBytes];
        segment(batches + 1, at -> {
            int firstKey = (at == batches ? 1 : at) * KEYS_PER_BATCH;
            SimpleRecord[] records = IntStream.range(firstKey, firstKey + KEYS_PER_BATCH)
                    .mapToObj(key -> new SimpleRecord(
                            NOW_MS,
                            ByteBuffer.allocate(Integer.BYTES).putInt(key).array(),
                            value))
                    .toArray(SimpleRecord[]::new);
            return compacted && at == 1
                    ? MemoryRecords.EMPTY
                    : MemoryRecords.withRecords((long) at * KEYS_PER_BATCH, Compression.NONE, 0, records);
        });
    }

    void abortedTransactions(int count) throws IOException {

        segment(
                2 * count,
                at -> at % 2 == 0
                        ? MemoryRecords.withTransactionalRecords(
                                at,
                                Compression.NONE,
                                FIRST_PRODUCER,
                                (short) 0,
                                at / 2,
                                0,
                                new SimpleRecord(timeOf(at), new byte[1]))
                        : MemoryRecords.withEndTransactionMarker(
                                at,
                                timeOf(at),
                                0,
                                FIRST_PRODUCER,
                                (short) 0,
                                new EndTransactionMarker(ControlRecordType.ABORT, 0)));
    }

    /** Timestamps increase, as in a real log: a truncation scans a segment from the first batch with its highest timestamp. */
    private static long timeOf(int batch) {
        return NOW_MS - Duration.ofHours(1).toMillis() + batch;
    }

    private void segment(int batches, IntFunction<MemoryRecords> batch) throws IOException {
        try (OutputStream out =
                new BufferedOutputStream(Files.newOutputStream(dir.resolve(FIRST_SEGMENT + ".log")), 1 << 20)) {
            for (int at = 0; at < batches; at++) {
                ByteBuffer bytes = batch.apply(at).buffer();
                out.write(bytes.array(), bytes.arrayOffset(), bytes.remaining());
            }
        }
        // Kafka recovers a segment without an index, which rebuilds all its other files.
        Files.deleteIfExists(dir.resolve(FIRST_SEGMENT + ".index"));
    }

    /** Replaces the snapshot at the end of a log of one record with one of many idempotent producers. */
    void producerSnapshot(int producers) throws IOException {
        ByteBuffer file = ByteBuffer.allocate(SNAPSHOT_CRC_END + Integer.BYTES + producers * SNAPSHOT_ENTRY_BYTES);
        file.putShort((short) 1).putInt(0).putInt(producers);
        for (int producer = 0; producer < producers; producer++) {
            // Id, epoch, last sequence, last offset, offset delta; timestamp, coordinator epoch, open transaction.
            file.putLong(FIRST_PRODUCER + producer)
                    .putShort((short) 0)
                    .putInt(0)
                    .putLong(0)
                    .putInt(0);
            file.putLong(NOW_MS).putInt(-1).putLong(-1);
        }
        CRC32C crc = new CRC32C();
        crc.update(file.array(), SNAPSHOT_CRC_END, file.capacity() - SNAPSHOT_CRC_END);
        Files.write(
                dir.resolve("%020d.snapshot".formatted(1)),
                file.putInt(Short.BYTES, (int) crc.getValue()).array());
    }

    /** Gives each of the first offsets of a stopped partition its own leader epoch, in the checkpoint only. */
    void epochs(int count) throws IOException {
        Path file = dir.resolve("leader-epoch-checkpoint");
        List<String> old = Files.readAllLines(file);
        // After the version, the count and the one mirrored epoch.
        List<String> sinceStop = old.subList(3, old.size());
        List<String> lines = new ArrayList<>(List.of(old.get(0), Integer.toString(count + sinceStop.size())));
        IntStream.range(0, count).forEach(epoch -> lines.add(epoch + " " + epoch));
        lines.addAll(sinceStop);
        Files.write(file, lines);
    }

    /** Also works while the broker runs. */
    long segments() throws IOException {
        try (Stream<Path> files = Files.list(dir)) {
            return files.filter(file -> file.toString().endsWith(".log")).count();
        }
    }
}
