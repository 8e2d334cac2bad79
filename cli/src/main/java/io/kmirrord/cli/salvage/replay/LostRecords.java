// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage.replay;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;

/** Decides which records of a salvage to replay. A transaction's outcome follows its records, so this takes a pass of its own. Not thread-safe. */
final class LostRecords {
    /** Above every leader epoch. */
    static final int ALL_EPOCHS = Integer.MAX_VALUE;

    /** The lost records of one transaction, or all records to replay. */
    private static final class Span {
        long first = Long.MAX_VALUE;
        long last = -1;
        long records;
        long oldestMs = Long.MAX_VALUE;
        long newestMs = -1;
        /** With {@link #lostEpoch}, identifies the transaction in the second pass. */
        long lostOffset = -1;

        int lostEpoch;
        int producerEpoch = -1;
        boolean torn;
        boolean startUnknown;

        void add(long count, long fromMs, long toMs) {
            records += count;
            oldestMs = fromMs < 0 ? oldestMs : Math.min(oldestMs, fromMs);
            newestMs = Math.max(newestMs, toMs);
        }
    }

    private final SelectedSalvage selected;
    private final LostRange range;
    /** The batches from this offset on are ignored. */
    private long end;

    private final AbortedAtStop stop;
    /** The end offsets of the runs of excluded batches in the range, by their first offset. */
    private final NavigableMap<Long, Long> excluded = new TreeMap<>();

    private final Map<Long, Span> open = new TreeMap<>();
    /** Producers with a transaction in the lost range. Only the first one can be torn. */
    private final Set<Long> seen = new HashSet<>();

    private final RecordSet committed = new RecordSet();
    private final Span replayable = new Span();
    private final List<ReplayReport.Transaction> reported = new ArrayList<>();
    private final List<IncompleteTransaction> incomplete = new ArrayList<>();
    private long start = -1;
    private boolean excluding;
    private long aborted;
    private long mirrored;
    private long uncompared;
    private boolean hasMark;
    private int largest;
    private String compression = "none";

    private LostRecords(SelectedSalvage selected, LostRange range, long end, AbortedAtStop stop) {
        this.selected = selected;
        this.range = range;
        this.end = end;
        this.stop = stop;
    }

    /** Reads and verifies the whole file, and takes every batch of the range below an offset for lost. */
    static LostRecords below(
            SelectedSalvage selected, LostRange range, long end, AbortedAtStop stop, Consumer<String> progress)
            throws IOException {
        return new LostRecords(selected, range, end, stop).read(ALL_EPOCHS, _ -> false, progress);
    }

    /**
     * Reads and verifies the whole file.
     *
     * @param endEpoch the range ends at the first batch with this leader epoch or a later one
     * @param present whether a batch of the range is not lost after all; called in log order
     */
    static LostRecords of(
            SelectedSalvage selected,
            LostRange range,
            int endEpoch,
            Predicate<RecordBatch> present,
            AbortedAtStop stop,
            Consumer<String> progress)
            throws IOException {
        return new LostRecords(selected, range, Long.MAX_VALUE, stop).read(endEpoch, present, progress);
    }

    private LostRecords read(int endEpoch, Predicate<RecordBatch> present, Consumer<String> progress)
            throws IOException {
        new SalvageFile(selected.salvage(), progress).read(0, (batch, position) -> {
            exclude(batch, range.contains(batch.lastOffset(), batch.partitionLeaderEpoch()) && present.test(batch));
            if (batch.partitionLeaderEpoch() >= endEpoch) {
                end = Math.min(end, batch.baseOffset());
            }
            if (batch.baseOffset() < end) {
                add(batch, position);
            }
        });
        if (start >= 0) {
            stop.firstOffsets().keySet().stream()
                    .filter(id -> !seen.contains(id))
                    .forEach(id -> transaction(id, -1));
            open.forEach((id, span) ->
                    report(new IncompleteTransaction(id, span.producerEpoch, false), span, ReplayReport.Kind.UNKNOWN));
        }
        return this;
    }

    private void exclude(RecordBatch batch, boolean present) {
        if (present) {
            excluded.put(excluding ? excluded.lastKey() : batch.baseOffset(), batch.nextOffset());
        }
        excluding = present;
    }

    /** Returns whether an offset is in one of the runs of {@link #present}. */
    static boolean isIn(NavigableMap<Long, Long> runs, long offset) {
        Map.Entry<Long, Long> run = runs.floorEntry(offset);
        return run != null && offset < run.getValue();
    }

    private boolean isLost(RecordBatch batch, long offset) {
        return offset < end && range.contains(offset, batch.partitionLeaderEpoch()) && !isIn(excluded, offset);
    }

    private void add(RecordBatch batch, long position) {
        if (!isLost(batch, batch.lastOffset())) {
            addMirrored(batch);
            return;
        }
        start = start < 0 ? position : start;
        if (batch.isControlBatch()) {
            hasMark |= !batch.hasProducerId();
            if (batch.hasProducerId()) {
                SalvageFile.records(batch, marker -> end(batch, ControlRecordType.parse(marker.key())));
            }
            return;
        }
        Span span = batch.isTransactional() ? transaction(batch.producerId(), batch.baseSequence()) : replayable;
        span.first = Math.min(span.first, batch.baseOffset());
        span.last = batch.lastOffset();
        span.producerEpoch = batch.producerEpoch();
        if (span.lostOffset < 0) {
            span.lostOffset = batch.baseOffset();
            span.lostEpoch = batch.partitionLeaderEpoch();
        }
        SalvageFile.records(batch, record -> {
            if (isLost(batch, record.offset())) {
                span.add(1, record.timestamp(), record.timestamp());
            } else if (record.offset() >= selected.salvage().fromOffset()) {
                uncompared++;
            }
            if (record.sizeInBytes() > largest) {
                largest = record.sizeInBytes();
                compression = batch.compressionType().name;
            }
        });
    }

    private void addMirrored(RecordBatch batch) {
        int count = Objects.requireNonNullElse(batch.countOrNull(), 1);
        boolean present = isIn(excluded, batch.lastOffset());
        if (!batch.isControlBatch()) {
            mirrored += count;
            uncompared += present ? 0 : count;
        }
        if (start >= 0 && !present) {
            return;
        }
        if (batch.isControlBatch()) {
            Span span = open.remove(batch.producerId());
            if (span != null) {
                SalvageFile.records(batch, marker -> settle(span, ControlRecordType.parse(marker.key())));
            }
        } else if (batch.isTransactional() && count > 0) {
            Span span = open.computeIfAbsent(batch.producerId(), id -> new Span());
            span.first = Math.min(span.first, batch.baseOffset());
            span.last = batch.lastOffset();
            span.producerEpoch = batch.producerEpoch();
            span.torn = true;
        }
    }

    /** Applies a marker to the lost records of its transaction. If the active cluster has the marker, they are all that it lacks. */
    private void settle(Span span, ControlRecordType type) {
        if (span.records == 0) {
            return;
        }
        if (type == ControlRecordType.COMMIT) {
            committed.add(span.lostEpoch, span.lostOffset);
            replayable.add(span.records, span.oldestMs, span.newestMs);
        } else {
            aborted += span.records;
        }
    }

    private Span transaction(long producerId, int sequence) {
        Span span = open.computeIfAbsent(producerId, id -> new Span());
        Long first = stop.firstOffsets().get(producerId);
        // With complete evidence, the set need not grow with the number of producers.
        if ((first != null || !stop.complete()) && seen.add(producerId)) {
            if (first != null) {
                span.first = Math.min(span.first, first);
                span.torn = true;
            }
            span.last = span.last < 0 ? range.from() - 1 : span.last;
            span.startUnknown = !span.torn
                    && sequence != 0
                    && range.from() > 0
                    && selected.salvage().fromOffset() >= range.from();
        }
        return span;
    }

    private void end(RecordBatch marker, ControlRecordType type) {
        Span span = transaction(marker.producerId(), -1);
        open.remove(marker.producerId());
        IncompleteTransaction id = new IncompleteTransaction(marker.producerId(), marker.producerEpoch(), true);
        if (type == ControlRecordType.COMMIT && span.torn) {
            report(id, span, ReplayReport.Kind.TORN);
            return;
        }
        if (type == ControlRecordType.COMMIT && span.startUnknown) {
            report(id, span, ReplayReport.Kind.POSSIBLY_TORN);
        }
        settle(span, type);
    }

    private void report(IncompleteTransaction id, Span span, ReplayReport.Kind kind) {
        incomplete.add(id);
        reported.add(new ReplayReport.Transaction(
                selected.id(),
                selected.salvage().topic(),
                selected.salvage().partition(),
                id.producerId(),
                kind,
                span.startUnknown ? 0 : span.first,
                span.last,
                span.records));
    }

    /** Reads the lost part again, and passes on each record to replay with its leader epoch, in log order. */
    void forEach(Consumer<String> progress, BiConsumer<Record, Integer> records) throws IOException {
        Map<Long, Boolean> outcomes = new HashMap<>();
        new SalvageFile(selected.salvage(), progress)
                .read(start < 0 ? selected.salvage().bytes() : start, (batch, position) -> {
                    int epoch = batch.partitionLeaderEpoch();
                    if (batch.isControlBatch()) {
                        SalvageFile.records(batch, _ -> outcomes.remove(batch.producerId()));
                    } else if (isLost(batch, batch.lastOffset())
                            && (!batch.isTransactional()
                                    || outcomes.computeIfAbsent(
                                            batch.producerId(), _ -> committed.contains(epoch, batch.baseOffset())))) {
                        SalvageFile.records(batch, record -> {
                            if (isLost(batch, record.offset())) {
                                records.accept(record, epoch);
                            }
                        });
                    }
                });
    }

    /** Returns the number of records to replay that are not in a set. Reads the file unless the set is empty. */
    long countWithout(RecordSet delivered, Consumer<String> progress) throws IOException {
        if (delivered.isEmpty()) {
            return count();
        }
        AtomicLong missing = new AtomicLong();
        forEach(progress, (record, epoch) -> missing.addAndGet(delivered.contains(epoch, record.offset()) ? 0 : 1));
        return missing.get();
    }

    /** Returns the end offsets of the runs of batches that are in the range but not lost, by their first offset. */
    NavigableMap<Long, Long> present() {
        return excluded;
    }

    /** Returns the number of records before the range, which the active cluster may never have had, or may have deleted. */
    long uncompared() {
        return uncompared;
    }

    /** Returns the number of records that are left out although the active cluster may lack them. */
    long withheld() {
        return uncompared
                + reported.stream()
                        .filter(one -> one.kind() != ReplayReport.Kind.POSSIBLY_TORN)
                        .mapToLong(ReplayReport.Transaction::salvagedRecords)
                        .sum();
    }

    long count() {
        return replayable.records;
    }

    long oldestMs() {
        return replayable.oldestMs;
    }

    long newestMs() {
        return replayable.newestMs;
    }

    long aborted() {
        return aborted;
    }

    long mirrored() {
        return mirrored;
    }

    /** Returns whether the records follow a stop that the other cluster never replicated, as test records do. */
    boolean hasMark() {
        return hasMark;
    }

    /** Returns the codec of the largest record, which may not fit into a batch without it. */
    String compression() {
        return compression;
    }

    int largestBytes() {
        return largest;
    }

    List<ReplayReport.Transaction> transactions() {
        return reported;
    }

    /** Identifies the {@link #transactions} for the salvages of other partitions. */
    List<IncompleteTransaction> incomplete() {
        return incomplete;
    }
}
