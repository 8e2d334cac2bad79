// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import io.kmirrord.daemon.coordinator.consistent.Tails;
import io.kmirrord.daemon.coordinator.consistent.plan.Scenario.Trait;
import io.kmirrord.daemon.coordinator.consistent.plan.SourceLog.Entry;
import io.kmirrord.daemon.coordinator.consistent.plan.SourceLog.Kind;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** A partition of the modelled destination. */
final class ModelReplica {
    private record SourceStart(double at, int offset) {}

    final SourceLog log;
    final BitSet present = new BitSet();
    int start;
    int end;
    /** The cleaner limit, and the offset up to which purges are followed. */
    int limit;

    private final Timeline time;
    private final double roundTrip;
    private final boolean lags;
    private final Deque<SourceStart> sourceStarts = new ArrayDeque<>();
    private final Map<Integer, RecordBatch> batches = new HashMap<>();
    private int sourceLastStable;
    private double pausedUntil;

    ModelReplica(ModelSource source, SourceLog log, double roundTrip) {
        this.log = log;
        this.roundTrip = roundTrip;
        time = source.time;
        lags = source.scenario.has(Trait.LAG) && time.chance(0.4);
        time.after(0, this::fetch);
    }

    static int leaderEpoch(long offset) {
        return (int) (offset / 7);
    }

    long floor() {
        return Math.min(sourceLastStable, end);
    }

    void pause(double duration) {
        pausedUntil = time.now() + duration;
    }

    private void fetch() {
        if (time.now() < pausedUntil) {
            time.after(pausedUntil - time.now() + 1, this::fetch);
            return;
        }
        int sourceStart = log.start;
        int lastStable = log.lastStable();
        int from = Math.max(end, sourceStart);
        boolean throttled = lags && time.chance(0.3);
        int until = throttled && from + 1 < log.highWatermark ? log.present.nextSetBit(from) + 1 : log.highWatermark;
        BitSet fetched = log.present.get(from, until);
        double delay = lags && time.chance(0.05) ? time.between(100, 1_200) : time.between(1, 20);
        time.after(roundTrip / 2 + delay, () -> {
            if (from > end) {
                present.clear();
                start = from;
            }
            fetched.stream().forEach(at -> present.set(from + at));
            end = until;
            sourceLastStable = lastStable;
            followStart(sourceStart);
            time.after(roundTrip / 2 + time.between(0, 20), this::fetch);
        });
    }

    private void followStart(int sourceStart) {
        sourceStarts.add(new SourceStart(time.now(), sourceStart));
        while (sourceStarts.element().at() < time.now() - Scenario.WINDOW_MS) {
            start = Math.max(start, Math.min(limit, sourceStarts.remove().offset()));
        }
        present.clear(0, start);
    }

    Tail tail(Tail.Range range) {
        return Tails.read(
                start,
                range,
                end,
                offset -> Optional.of(present.nextSetBit((int) offset))
                        .filter(at -> at >= 0)
                        .map(at -> batches.computeIfAbsent(at, this::batch)));
    }

    private RecordBatch batch(int offset) {
        Entry entry = log.entries.get(offset);
        ModelTransaction transaction = entry.transaction();
        SimpleRecord record = new SimpleRecord(entry.atMs(), new byte[0]);
        if (transaction == null) {
            return MemoryRecords.withRecords(offset, Compression.NONE, leaderEpoch(offset), record)
                    .batches()
                    .iterator()
                    .next();
        }
        ModelTransaction.Producer producer = transaction.producer;
        ControlRecordType type = entry.kind() == Kind.COMMIT ? ControlRecordType.COMMIT : ControlRecordType.ABORT;
        MemoryRecords records = entry.kind() == Kind.DATA
                ? MemoryRecords.withTransactionalRecords(
                        offset,
                        Compression.NONE,
                        producer.producerId(),
                        producer.epoch(),
                        0,
                        leaderEpoch(offset),
                        record)
                : MemoryRecords.withEndTransactionMarker(
                        offset,
                        entry.atMs(),
                        leaderEpoch(offset),
                        producer.producerId(),
                        producer.epoch(),
                        new EndTransactionMarker(type, 0));
        return records.batches().iterator().next();
    }
}
