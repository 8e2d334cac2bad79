// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.verify;

import io.kmirrord.protocol.WireException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;

/**
 * A model of a compacted log with one transactional producer. A record is written as {@code +key} or, for a tombstone, {@code -key},
 * with the prefix {@code t} in a transaction; the markers are {@code commit} and {@code abort}, and {@code _} is a removed record.
 */
final class CompactedLog implements ReplicaReader {
    private static final long PRODUCER = 7;

    private final NavigableMap<Long, String> records = new TreeMap<>();
    long start;
    long end;
    long bytesRead;
    Runnable beforeRead = () -> {};

    CompactedLog append(String text) {
        for (String record : text.split(" ", -1)) {
            if (!record.equals("_")) {
                records.put(end, record);
            }
            end++;
        }
        return this;
    }

    /** Cleans up to an offset, or to the open transaction; tombstones and unused markers expire immediately. */
    void clean(long until) {
        Map<String, Long> latest = new HashMap<>();
        long stable = records.keySet().stream()
                .filter(at -> outcome(at).isEmpty())
                .findFirst()
                .orElse(end);
        List<Long> offsets =
                List.copyOf(records.headMap(Math.min(until, stable)).keySet());
        offsets.stream().filter(at -> outcome(at).equals("commit")).forEach(at -> latest.put(key(at(at)), at));
        boolean markerNeeded = false;
        for (long offset : offsets) {
            String record = at(offset);
            boolean keep = isMarker(record) ? markerNeeded : record.contains("+") && latest.containsValue(offset);
            markerNeeded = !isMarker(record) && (markerNeeded || (keep && record.startsWith("t")));
            if (!keep) {
                records.remove(offset);
            }
        }
    }

    long size() {
        return records.keySet().stream()
                .mapToLong(at -> batch(at).sizeInBytes())
                .sum();
    }

    private String at(long offset) {
        return records.getOrDefault(offset, "_");
    }

    private String outcome(long offset) {
        return at(offset).startsWith("t")
                ? records.tailMap(offset).values().stream()
                        .filter(CompactedLog::isMarker)
                        .findFirst()
                        .orElse("")
                : "commit";
    }

    private static boolean isMarker(String record) {
        return record.equals("commit") || record.equals("abort");
    }

    private static String key(String record) {
        return record.substring(record.startsWith("t") ? 2 : 1);
    }

    @Override
    public CompletableFuture<LogPart> read(long offset, int maxBytes) {
        beforeRead.run();
        if (offset < start || offset > end) {
            return CompletableFuture.failedFuture(WireException.found(Errors.OFFSET_OUT_OF_RANGE, "out of range"));
        }
        ByteBuffer bytes = Batches.part(Stream.iterate(records.ceilingKey(offset), Objects::nonNull, records::higherKey)
                        .limit(maxBytes)
                        .map(at -> Utils.toArray(batch(at).buffer()))
                        .toArray(byte[][]::new))
                .bytes();
        bytesRead += bytes.remaining();
        return CompletableFuture.completedFuture(new LogPart(bytes, start, end, ""));
    }

    private MemoryRecords batch(long offset) {
        String text = at(offset);
        if (isMarker(text)) {
            ControlRecordType type = text.equals("commit") ? ControlRecordType.COMMIT : ControlRecordType.ABORT;
            return MemoryRecords.withEndTransactionMarker(
                    offset, 1, 0, PRODUCER, (short) 0, new EndTransactionMarker(type, 0));
        }
        SimpleRecord record = new SimpleRecord(1, Batches.bytes(key(text)), text.contains("+") ? new byte[1] : null);
        return text.startsWith("t")
                ? MemoryRecords.withTransactionalRecords(offset, Compression.NONE, PRODUCER, (short) 0, 0, 0, record)
                : MemoryRecords.withRecords(offset, Compression.NONE, 0, record);
    }
}
