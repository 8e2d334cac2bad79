// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.journal;

import io.kmirrord.daemon.coordinator.consistent.journal.InternalRecords.Status;
import io.kmirrord.daemon.coordinator.consistent.journal.InternalRecords.TransactionState;
import io.kmirrord.daemon.coordinator.consistent.plan.Round.Completion;
import io.kmirrord.daemon.coordinator.consistent.plan.Round.Transaction;
import io.kmirrord.model.settings.Printable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;

/** Follows the commits in a source's transaction log. Confined to one thread. */
final class TransactionLog {
    private final Coverage coverage;
    private final int offsetLogs;

    /** By transactional id: the producer id can change between PrepareCommit and CompleteCommit. */
    private final Map<String, Transaction> pending = new LinkedHashMap<>();

    /** By producer id, the pending transactions of an earlier writer whose transactional id the journal does not have. */
    private final Map<Long, Transaction> unnamed = new HashMap<>();

    private Set<Long> unknown = new HashSet<>();
    private List<Transaction> prepared = new ArrayList<>();
    private List<Completion> completed = new ArrayList<>();
    private long next;

    private final MemoryBudget pendingBytes = new MemoryBudget("prepared transactions");
    private final MemoryBudget roundBytes = new MemoryBudget("transactions of one round");

    /** @param unknown producers that have completed a commit which is not recorded */
    record Changes(List<Transaction> prepared, List<Completion> completed, Set<Long> unknown) {}

    /** @param offsetLogs the number of partitions of the offsets log that are read */
    TransactionLog(Coverage coverage, int offsetLogs) {
        this.coverage = coverage;
        this.offsetLogs = offsetLogs;
    }

    /** Continues from the pending transactions of a base, before the first batch. */
    void restore(List<Transaction> stored, long nextNumber) {
        next = nextNumber;
        for (Transaction one : stored) {
            Transaction restored = new Transaction(
                    one.number(),
                    one.label(),
                    one.producerId(),
                    one.epoch(),
                    one.ownEpoch(),
                    one.atMs(),
                    one.partitions(),
                    one.offsetLogs(),
                    one.outside());
            pendingBytes.add(MemoryBudget.of(restored));
            if (one.name() == null) {
                unnamed.put(one.producerId(), restored);
            } else {
                pending.put(one.label(), restored);
            }
        }
    }

    long nextNumber() {
        return next;
    }

    /** Processes the next batch of a partition of the log. */
    void take(int log, RecordBatch batch) {
        if (batch.isControlBatch()) {
            return;
        }
        for (Record record : batch) {
            TransactionState state = InternalRecords.transaction(log, record);
            Optional.ofNullable(unnamed.remove(state.producerId())).ifPresent(one -> pending.put(state.id(), one));
            Transaction open = pending.get(state.id());
            if (open == null) {
                if (state.status() == Status.PREPARE_COMMIT) {
                    prepare(state, record.timestamp());
                } else if (state.status() == Status.COMPLETE_COMMIT && unknown.add(state.producerId())) {
                    roundBytes.add(MemoryBudget.ENTRY_BYTES);
                }
            } else if (state.status() == Status.COMPLETE_COMMIT) {
                pending.remove(state.id());
                pendingBytes.remove(MemoryBudget.of(open));
                completed.add(new Completion(open.number(), record.timestamp()));
            } else if (state.status() != Status.PREPARE_COMMIT || state.epoch() != open.epoch()) {
                // The coordinator considered its write failed, although the record reached the log.
                throw new Discontinuity("the source revoked the commit of "
                        + (open.partitions().isEmpty()
                                ? "producer " + open.producerId()
                                : "transactional id '" + Printable.shortLine(state.id()) + "'"));
            }
        }
    }

    private void prepare(TransactionState state, long atMs) {
        List<Integer> partitions = new ArrayList<>();
        List<Integer> logs = new ArrayList<>();
        Set<String> outside = new TreeSet<>();
        for (TopicPartition partition : state.partitions()) {
            if (!partition.topic().equals(InternalRecords.OFFSETS)) {
                int number = coverage.ofSource(partition);
                if (number == Coverage.NONE) {
                    outside.add(partition.topic());
                } else {
                    partitions.add(number);
                }
            } else if (partition.partition() < offsetLogs) {
                logs.add(partition.partition());
            } else {
                throw new Discontinuity("the source has created " + partition);
            }
        }
        if (!partitions.isEmpty() || !logs.isEmpty()) {
            Transaction transaction = new Transaction(
                    next++,
                    state.id(),
                    state.producerId(),
                    state.epoch(),
                    state.version() >= 2,
                    atMs,
                    partitions,
                    logs,
                    List.copyOf(outside));
            pendingBytes.add(MemoryBudget.of(transaction));
            roundBytes.add(MemoryBudget.of(transaction));
            pending.put(state.id(), transaction);
            prepared.add(transaction);
        }
    }

    /** Returns the changes since the last call. */
    Changes drain() {
        Changes changes = new Changes(prepared, completed, unknown);
        unknown = new HashSet<>();
        prepared = new ArrayList<>();
        completed = new ArrayList<>();
        roundBytes.clear();
        return changes;
    }

    List<Transaction> pending() {
        return Stream.concat(unnamed.values().stream(), pending.values().stream())
                .toList();
    }

    /** Returns whether {@link #drain} would return a transaction. */
    boolean hasChanges() {
        return !prepared.isEmpty() || !completed.isEmpty();
    }
}
