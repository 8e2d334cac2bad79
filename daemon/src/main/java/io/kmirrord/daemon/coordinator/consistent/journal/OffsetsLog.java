// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.journal;

import io.kmirrord.daemon.coordinator.consistent.journal.InternalRecords.OffsetKey;
import io.kmirrord.daemon.coordinator.consistent.journal.InternalRecords.OffsetValue;
import io.kmirrord.daemon.coordinator.consistent.plan.Round.Commit;
import io.kmirrord.daemon.coordinator.consistent.plan.Round.Offset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;

/**
 * Follows the group offsets in a source's offsets log. It decodes only the values that it needs, so that an unknown version of another
 * value does not cause an {@link UnreadableRecord}. Confined to one thread.
 */
final class OffsetsLog {
    private final Coverage coverage;
    private final Predicate<String> synced;
    private final Map<Offset.Key, Offset> offsets = new HashMap<>();
    private final Map<Writer, Open> open = new HashMap<>();
    private List<Commit> commits = new ArrayList<>();

    /** The offsets that have changed since the last {@link #watch}, and between the two previous calls. */
    private Set<Offset.Key> changed = new HashSet<>();

    private Set<Offset.Key> changedBefore = Set.of();

    private final MemoryBudget offsetBytes = new MemoryBudget("offsets of the mirror's groups");
    private final MemoryBudget openBytes = new MemoryBudget("offsets in open transactions");
    private final MemoryBudget roundBytes = new MemoryBudget("offset commits of one round");

    private record Writer(int log, long producerId) {}

    private record Open(List<Offset> offsets, Set<String> outside) {}

    /**
     * @param synced the mirror's groups. For other groups only transactional commits are kept, which show what a transaction consumed
     * @param initial offsets at any moment after the position from which the log is read
     */
    OffsetsLog(Coverage coverage, Predicate<String> synced, List<Offset> initial) {
        this.coverage = coverage;
        this.synced = synced;
        initial.forEach(this::apply);
        changed.clear();
    }

    /** Continues from the open transactions of a checkpoint, before the first batch. */
    void restore(List<Commit> stored) {
        for (Commit one : stored) {
            openBytes.add(bytes(one.offsets(), one.outside()));
            open.put(
                    new Writer(one.offsetLog(), one.producerId()),
                    new Open(new ArrayList<>(one.offsets()), new TreeSet<>(one.outside())));
        }
    }

    /** Processes the next batch of a partition of the log. */
    void take(int log, RecordBatch batch) {
        Writer writer = new Writer(log, batch.producerId());
        if (batch.isControlBatch()) {
            Open ended = open.remove(writer);
            openBytes.remove(ended == null ? 0 : bytes(ended.offsets(), ended.outside()));
            if (ended != null && InternalRecords.isCommit(new TopicPartition(InternalRecords.OFFSETS, log), batch)) {
                ended.offsets().forEach(this::apply);
                add(new Commit(
                        log,
                        batch.producerId(),
                        batch.producerEpoch(),
                        batch.maxTimestamp(),
                        ended.offsets(),
                        List.copyOf(ended.outside())));
            }
        } else if (batch.isTransactional()) {
            openBytes.add(open.containsKey(writer) ? 0 : MemoryBudget.ENTRY_BYTES);
            Open transaction = open.computeIfAbsent(writer, key -> new Open(new ArrayList<>(), new TreeSet<>()));
            for (Record record : batch) {
                OffsetKey key = InternalRecords.offsetKey(log, record, true).orElseThrow();
                int partition = coverage.ofSource(key.partition());
                if (partition != Coverage.NONE) {
                    Offset offset = offset(log, record, key.group(), partition);
                    openBytes.add(MemoryBudget.of(offset));
                    transaction.offsets().add(offset);
                } else if (transaction.outside().add(key.partition().topic())) {
                    openBytes.add(MemoryBudget.of(List.of(key.partition().topic())));
                }
            }
        } else {
            takePlain(log, batch);
        }
    }

    private void add(Commit commit) {
        roundBytes.add(bytes(commit.offsets(), commit.outside()));
        commits.add(commit);
    }

    private static long bytes(List<Offset> offsets, Collection<String> outside) {
        return MemoryBudget.ENTRY_BYTES
                + offsets.stream().mapToLong(MemoryBudget::of).sum()
                + MemoryBudget.of(outside);
    }

    private void takePlain(int log, RecordBatch batch) {
        List<Offset> applied = new ArrayList<>();
        for (Record record : batch) {
            InternalRecords.offsetKey(log, record, false)
                    .filter(key -> synced.test(key.group()) && coverage.ofSource(key.partition()) != Coverage.NONE)
                    .map(key -> offset(log, record, key.group(), coverage.ofSource(key.partition())))
                    .filter(this::apply)
                    .ifPresent(applied::add);
        }
        if (!applied.isEmpty()) {
            add(new Commit(log, Commit.PLAIN, (short) -1, batch.maxTimestamp(), applied, List.of()));
        }
    }

    private static Offset offset(int log, Record record, String group, int partition) {
        OffsetValue value = InternalRecords.offsetValue(log, record);
        return new Offset(group, partition, value.offset(), value.metadata());
    }

    /** Returns whether anything changed. */
    private boolean apply(Offset offset) {
        if (!synced.test(offset.group())) {
            return false;
        }
        changed.add(offset.key());
        boolean deleted = offset.offset() == Offset.DELETED;
        Offset before = deleted ? offsets.remove(offset.key()) : offsets.put(offset.key(), offset);
        offsetBytes.remove(before == null ? 0 : MemoryBudget.of(before));
        offsetBytes.add(deleted ? 0 : MemoryBudget.of(offset));
        return deleted ? before != null : !offset.equals(before);
    }

    /** Returns the producers whose open transaction has an offset in the mirror's partitions. */
    List<Long> consuming() {
        return open.entrySet().stream()
                .filter(one -> !one.getValue().offsets().isEmpty())
                .map(one -> one.getKey().producerId())
                .toList();
    }

    /** Returns the offsets of the transactions that have not ended, without an epoch or a time. */
    List<Commit> open() {
        return open.entrySet().stream()
                .map(one -> new Commit(
                        one.getKey().log(),
                        one.getKey().producerId(),
                        (short) -1,
                        -1,
                        one.getValue().offsets(),
                        List.copyOf(one.getValue().outside())))
                .toList();
    }

    /** To be called before the offsets for {@link #differing} are requested. */
    void watch() {
        changedBefore = changed;
        changed = new HashSet<>();
    }

    /** Returns an idle offset that differs from the value that the source reported before the last batch was read. */
    Optional<Offset.Key> differing(List<Offset> reported) {
        Map<Offset.Key, Long> expected = new HashMap<>();
        reported.forEach(offset -> expected.put(offset.key(), offset.offset()));
        return expected.entrySet().stream()
                .filter(one -> !changed.contains(one.getKey()) && !changedBefore.contains(one.getKey()))
                .filter(one -> Optional.ofNullable(offsets.get(one.getKey()))
                        .filter(own -> own.offset() == one.getValue())
                        .isEmpty())
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Returns the commits since the last call. */
    List<Commit> drain() {
        List<Commit> drained = commits;
        commits = new ArrayList<>();
        roundBytes.clear();
        return drained;
    }

    List<Offset> offsets() {
        return List.copyOf(offsets.values());
    }

    /** Returns whether {@link #drain} would return a commit. */
    boolean hasChanges() {
        return !commits.isEmpty();
    }
}
