// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/** The records in the segment files of one replica, or in a salvage, in offset order. Immutable. */
record ReplicaLog(List<Item> items) {
    static final ReplicaLog EMPTY = new ReplicaLog(List.of());

    /** The rest of a value is padding. */
    private static final int SIGNIFICANT_BYTES = 32;

    enum Type {
        DATA,
        ABORT,
        OTHER_CONTROL
    }

    /** A record. The value of a tombstone is empty; a control record has its leader epoch as the value. */
    record Item(long offset, Type type, String key, String value) {
        boolean isData() {
            return type == Type.DATA;
        }

        @Override
        public String toString() {
            return offset + ":" + (isData() ? key : type.name()) + "=" + value;
        }
    }

    /** Reads the log while its broker runs; empty if the broker has none. */
    static ReplicaLog of(KafkaNode broker, TopicPartition partition) {
        return Poll.some(Patience.CLAIM, () -> snapshot(broker, partition))
                .orElseThrow(() -> new AssertionError("The segments of " + partition + " keep changing on " + broker));
    }

    /** Returns nothing if the cleaner or a truncation replaced a segment meanwhile. */
    private static Optional<ReplicaLog> snapshot(KafkaNode broker, TopicPartition partition) {
        try {
            List<Path> segments = segments(broker, partition);
            List<Item> items = new ArrayList<>();
            for (Path segment : segments) {
                if (segment.toString().endsWith(".swap")) {
                    return Optional.empty();
                }
                items.addAll(parse(segment));
            }
            return segments.equals(segments(broker, partition)) ? Optional.of(new ReplicaLog(items)) : Optional.empty();
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + partition + " on " + broker, e);
        }
    }

    private static List<Path> segments(KafkaNode broker, TopicPartition partition) throws IOException {
        for (Path logDir : broker.logDirs()) {
            Path dir = logDir.resolve(partition.toString());
            if (Files.isDirectory(dir)) {
                try (Stream<Path> files = Files.list(dir)) {
                    return files.filter(file -> file.toString().endsWith(".log")
                                    || file.toString().endsWith(".log.swap"))
                            .sorted()
                            .toList();
                }
            }
        }
        return List.of();
    }

    static ReplicaLog ofSalvage(Path file) {
        try {
            return new ReplicaLog(parse(file));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the listed salvage " + file, e);
        }
    }

    private static List<Item> parse(Path file) throws IOException {
        List<Item> items = new ArrayList<>();
        for (RecordBatch batch : MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(file)))
                .batches()) {
            batch.ensureValid();
            batch.forEach(record -> items.add(
                    batch.isControlBatch()
                            ? new Item(
                                    record.offset(),
                                    controlType(record.key()),
                                    "",
                                    "epoch" + batch.partitionLeaderEpoch())
                            : new Item(record.offset(), Type.DATA, text(record.key()), text(record.value()))));
        }
        return items;
    }

    private static Type controlType(ByteBuffer key) {
        return ControlRecordType.parse(key) == ControlRecordType.ABORT ? Type.ABORT : Type.OTHER_CONTROL;
    }

    private static String text(@Nullable ByteBuffer bytes) {
        return bytes == null
                ? ""
                : StandardCharsets.UTF_8
                        .decode(bytes.slice(bytes.position(), Math.min(bytes.remaining(), SIGNIFICANT_BYTES)))
                        .toString()
                        .strip();
    }

    long end() {
        return items.isEmpty() ? 0 : items.get(items.size() - 1).offset() + 1;
    }

    List<Item> from(long offset) {
        return items.stream().filter(item -> item.offset() >= offset).toList();
    }

    /** Describes how this log differs from the acknowledged records. A producer's retry may have duplicated one of them. */
    Optional<String> difference(List<Item> acknowledged, boolean compacted) {
        List<Item> expected = compacted ? latestByKey(acknowledged) : acknowledged;
        List<Item> actual = compacted ? latestByKey(items) : items;
        Set<String> values = expected.stream().map(Item::value).collect(Collectors.toSet());
        List<Item> missing =
                expected.stream().filter(item -> !actual.contains(item)).toList();
        List<Item> foreign = actual.stream()
                .filter(item -> item.isData() && !values.contains(item.value()))
                .toList();
        return missing.isEmpty() && foreign.isEmpty()
                ? Optional.empty()
                : Optional.of("lacks " + missing + " and should not have " + foreign);
    }

    private static List<Item> latestByKey(List<Item> log) {
        Map<String, Item> table = new TreeMap<>();
        log.stream().filter(Item::isData).forEach(item -> table.put(item.key(), item));
        return table.values().stream().filter(item -> !item.value().isEmpty()).toList();
    }
}
