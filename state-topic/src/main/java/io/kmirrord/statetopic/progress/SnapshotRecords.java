// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.progress;

import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statetopic.PartitionProgress;
import io.kmirrord.statetopic.ProgressNeed;
import io.kmirrord.statetopic.codec.ProgressCodec;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;

/**
 * Divides a snapshot into records, each with some partitions of one mirror. A header describes what a record contains, so that a reader
 * decodes neither other topics nor superseded records. Earlier releases ignore the header, and the value has their format. Stateless.
 */
public final class SnapshotRecords {
    private static final String HEADER = "contents";
    private static final int PARTITIONS_PER_RECORD = 200;
    private static final int MAX_RECORD_BYTES = 190_000;
    private static final Comparator<PartitionProgress> ORDER = Comparator.comparing(
            PartitionProgress::partition,
            Comparator.comparing(PartitionId::topicId).thenComparingInt(PartitionId::partition));

    private SnapshotRecords() {}

    /**
     * The header. A record supersedes all earlier ones with equal contents.
     *
     * @param firstTopic the lowest topic id in the record
     * @param lastTopic the highest
     * @param digest of the partitions in the record, and of which of them have offsets
     */
    record Contents(int nodeId, UUID firstTopic, UUID lastTopic, long digest, String mirror) {
        private static final int FIXED_BYTES = Integer.BYTES + 5 * Long.BYTES;
        private static final long ODD_MULTIPLIER = 0x9E3779B97F4A7C15L;

        private static Contents of(int nodeId, List<PartitionProgress> sorted) {
            long digest = 0;
            for (PartitionProgress report : sorted) {
                PartitionId id = report.partition();
                digest = mix(digest, id.topicId().getMostSignificantBits());
                digest = mix(digest, id.topicId().getLeastSignificantBits());
                digest = mix(digest, 2L * id.partition() + (report.sourceEnd() < 0 ? 0 : 1));
            }
            PartitionId first = sorted.get(0).partition();
            UUID last = sorted.getLast().partition().topicId();
            return new Contents(nodeId, first.topicId(), last, digest, first.mirror());
        }

        private static long mix(long digest, long value) {
            long product = (digest + value + 1) * ODD_MULTIPLIER;
            return product ^ (product >>> 32);
        }

        /** Returns empty for a record without the header. */
        static Optional<Contents> read(Headers headers) {
            Header header = headers.lastHeader(HEADER);
            if (header == null || header.value() == null || header.value().length <= FIXED_BYTES) {
                return Optional.empty();
            }
            ByteBuffer in = ByteBuffer.wrap(header.value());
            return Optional.of(new Contents(
                    in.getInt(),
                    new UUID(in.getLong(), in.getLong()),
                    new UUID(in.getLong(), in.getLong()),
                    in.getLong(),
                    StandardCharsets.UTF_8.decode(in).toString()));
        }

        private byte[] bytes() {
            byte[] name = mirror.getBytes(StandardCharsets.UTF_8);
            return ByteBuffer.allocate(FIXED_BYTES + name.length)
                    .putInt(nodeId)
                    .putLong(firstTopic.getMostSignificantBits())
                    .putLong(firstTopic.getLeastSignificantBits())
                    .putLong(lastTopic.getMostSignificantBits())
                    .putLong(lastTopic.getLeastSignificantBits())
                    .putLong(digest)
                    .put(name)
                    .array();
        }

        boolean mayServe(ProgressNeed need) {
            return need.topicIds().getOrDefault(mirror, Set.of()).stream()
                    .anyMatch(id -> id.compareTo(firstTopic) >= 0 && id.compareTo(lastTopic) <= 0);
        }
    }

    /** Returns the key of a node's records, which keeps them in order in one partition. */
    static byte[] key(int nodeId) {
        return Integer.toString(nodeId).getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the records of a node's snapshot. */
    public static List<ProducerRecord<byte[], byte[]>> of(
            ProgressCodec codec, String topic, int nodeId, List<PartitionProgress> snapshot) {
        Map<String, List<PartitionProgress>> byMirror = snapshot.stream()
                .sorted(ORDER)
                .collect(Collectors.groupingBy(report -> report.partition().mirror()));
        List<ProducerRecord<byte[], byte[]>> records = new ArrayList<>();
        for (List<PartitionProgress> reports : byMirror.values()) {
            // Divided by count, so that successive snapshots have the same contents although their figures differ in
            // length.
            for (int from = 0; from < reports.size(); from += PARTITIONS_PER_RECORD) {
                List<PartitionProgress> part =
                        reports.subList(from, Math.min(reports.size(), from + PARTITIONS_PER_RECORD));
                add(codec, topic, nodeId, part, records);
            }
        }
        return records;
    }

    private static void add(
            ProgressCodec codec,
            String topic,
            int nodeId,
            List<PartitionProgress> part,
            List<ProducerRecord<byte[], byte[]>> records) {
        List<byte[]> values = codec.encode(nodeId, part, MAX_RECORD_BYTES);
        if (values.size() > 1) {
            add(codec, topic, nodeId, part.subList(0, part.size() / 2), records);
            add(codec, topic, nodeId, part.subList(part.size() / 2, part.size()), records);
            return;
        }
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(topic, key(nodeId), values.get(0));
        record.headers().add(HEADER, Contents.of(nodeId, part).bytes());
        records.add(record);
    }
}
