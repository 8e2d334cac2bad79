// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.reader;

import io.kmirrord.model.codec.Decoded;
import io.kmirrord.model.codec.StateCodec;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Decodes consumed records and applies them to the view. Confined to the view's thread, except for the counters. */
final class RecordIntake {
    /** Prefixes of the keys that have one writer, so that their last record is the newest. Keys have one canonical form. */
    private static final List<byte[]> ONE_WRITER = Stream.of("Heartbeat", "MirrorPartitionState")
            .map(type -> ("{\"type\":\"" + type + "\",").getBytes(StandardCharsets.UTF_8))
            .toList();

    private record Taken(ConsumerRecord<byte[], byte[]> record, Decoded decoded) {}

    private final StateCodec codec = new StateCodec();
    private final StateView view = new StateView();
    private final SkippedRecords skipped = new SkippedRecords();
    private final AtomicLong read = new AtomicLong();

    StateView view() {
        return view;
    }

    long read() {
        return read.get();
    }

    SkippedRecords skipped() {
        return skipped;
    }

    /** Returns whether any record other than the format record is kmirrord's. */
    boolean holdsRecords() {
        return view.records().stream().anyMatch(record -> !(record.key() instanceof RecordKey.Magic));
    }

    /** Returns the records that could be decoded, in order; the view contains them. */
    List<StateRecord> take(Iterable<ConsumerRecord<byte[], byte[]>> records) {
        List<Taken> all = new ArrayList<>();
        records.forEach(record -> all.add(new Taken(record, decode(record))));
        return apply(all);
    }

    /**
     * As {@link #take}, but without the heartbeats and partition states that a later one replaces, as after compaction. Up to 70
     * minutes are not compacted yet, and decoding them would take longer than the rest of a command.
     */
    List<StateRecord> takeNewest(Iterable<ConsumerRecord<byte[], byte[]>> records) {
        Deque<ConsumerRecord<byte[], byte[]>> newestFirst = new ArrayDeque<>();
        records.forEach(newestFirst::push);
        Set<ByteBuffer> replaced = new HashSet<>();
        Deque<Taken> kept = new ArrayDeque<>();
        for (ConsumerRecord<byte[], byte[]> record : newestFirst) {
            byte[] key = record.key();
            if (key == null || !hasOneWriter(key)) {
                kept.push(new Taken(record, decode(record)));
            } else if (!replaced.contains(ByteBuffer.wrap(key))) {
                Decoded decoded = decode(record);
                kept.push(new Taken(record, decoded));
                if (decoded instanceof Decoded.Known) {
                    replaced.add(ByteBuffer.wrap(key));
                }
            }
        }
        return apply(kept);
    }

    private List<StateRecord> apply(Collection<Taken> records) {
        List<StateRecord> known = new ArrayList<>();
        for (Taken taken : records) {
            read.incrementAndGet();
            ConsumerRecord<byte[], byte[]> record = taken.record();
            Decoded decoded = taken.decoded();
            if (decoded instanceof Decoded.Known it) {
                skipped.used(record);
                view.apply(it.record());
                known.add(it.record());
            } else if (decoded instanceof Decoded.Unreadable it) {
                skipped.skip(record, it);
            }
        }
        return known;
    }

    private static boolean hasOneWriter(byte[] key) {
        for (byte[] start : ONE_WRITER) {
            if (key.length > start.length && Arrays.equals(key, 0, start.length, start, 0, start.length)) {
                return true;
            }
        }
        return false;
    }

    private Decoded decode(ConsumerRecord<byte[], byte[]> record) {
        Decoded decoded = codec.decode(record.key(), record.value(), record.timestamp());
        int expected = decoded instanceof Decoded.Known it
                ? StatePartitions.of(it.record().key())
                : record.partition();
        return expected == record.partition()
                ? decoded
                // Readers that wait for the correct partition would not see the record, and no tombstone would delete
                // it.
                : new Decoded.Unreadable(Decoded.Cause.MALFORMED, "its key belongs in partition " + expected);
    }
}
