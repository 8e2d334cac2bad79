// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import io.kmirrord.daemon.coordinator.consistent.plan.Round.Base;
import io.kmirrord.daemon.coordinator.consistent.plan.Round.Commit;
import io.kmirrord.daemon.coordinator.consistent.plan.Round.Completion;
import io.kmirrord.daemon.coordinator.consistent.plan.Round.Offset;
import io.kmirrord.daemon.coordinator.consistent.plan.Round.Transaction;
import io.kmirrord.daemon.coordinator.consistent.plan.SourceLog.Entry;
import io.kmirrord.daemon.coordinator.consistent.plan.SourceLog.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** Writes the journal of a modelled source as {@link Round} describes. It samples each log at its own moment. */
final class ModelRecorder {
    private static final double ROUND_MS = 200;

    final List<Round> journal = new ArrayList<>();
    boolean hadPoint;

    private final ModelSource source;
    private final Timeline time;
    private final List<ModelReplica> replicas;
    private final double roundTrip;
    private final Map<SourceLog, Integer> positions = new HashMap<>();
    private final Map<Long, Transaction> pending = new LinkedHashMap<>();
    private final Map<Long, List<Offset>> pendingOffsets = new HashMap<>();
    private final Map<Offset.Key, Offset> offsets = new LinkedHashMap<>();
    private final List<Transaction> prepared = new ArrayList<>();
    private final List<Completion> completed = new ArrayList<>();
    private final List<Commit> commits = new ArrayList<>();
    private final Long[] ends;
    private final Long[] starts;
    private List<ModelTransaction> beforeStart = List.of();
    private double baseAt = -Scenario.WINDOW_MS;
    private boolean stuck;

    ModelRecorder(ModelSource source, List<ModelReplica> replicas, double roundTrip) {
        this.source = source;
        this.replicas = replicas;
        this.roundTrip = roundTrip;
        time = source.time;
        ends = new Long[replicas.size()];
        starts = new Long[replicas.size()];
        time.after(time.between(0, 500), this::start);
    }

    void stop() {
        stuck = true;
    }

    private void start() {
        source.transactionLogs.forEach(log -> positions.put(log, log.highWatermark));
        for (SourceLog log : source.offsetLogs) {
            positions.put(log, log.lastStable());
            // Stands for the OffsetFetch request that finds the offsets from before the recording.
            log.entries.subList(0, log.lastStable()).stream()
                    .filter(entry -> entry.transaction() == null || entry.transaction().committed)
                    .forEach(entry -> entry.offsets().forEach(offset -> offsets.put(offset.key(), offset)));
        }
        beforeStart = List.copyOf(source.transactions);
        round();
    }

    private void round() {
        double startedAt = time.now();
        List<Long> floors = replicas.stream().map(ModelReplica::floor).toList();
        Runnable finished = Timeline.afterAll(2, () -> {
            if (!stuck) {
                finish(startedAt, floors);
                time.after(Math.max(0, startedAt + ROUND_MS - time.now()), this::round);
            }
        });
        sample(source.transactionLogs, log -> read(log, this::transactionRecord), () -> {
            sample(source.offsetLogs, log -> read(log, entry -> offsetRecord(log, entry)), finished);
            sample(source.partitions, this::listOffsets, finished);
        });
    }

    private void sample(List<SourceLog> logs, Consumer<SourceLog> read, Runnable responded) {
        Runnable one = Timeline.afterAll(logs.size(), responded);
        for (SourceLog log : logs) {
            double wait = time.chance(0.02) ? time.between(10, 250) : time.between(0.1, 10);
            time.after(roundTrip / 2 + wait, () -> {
                read.accept(log);
                time.after(roundTrip / 2, one);
            });
        }
    }

    private void listOffsets(SourceLog log) {
        ends[log.number] = (long) log.highWatermark;
        starts[log.number] = (long) log.start;
    }

    private void read(SourceLog log, Consumer<Entry> reader) {
        log.entries.subList(positions.getOrDefault(log, 0), log.highWatermark).forEach(reader);
        positions.put(log, log.highWatermark);
    }

    private void transactionRecord(Entry entry) {
        ModelTransaction one = entry.transaction();
        if (one == null || !one.committed) {
            return;
        }
        if (entry.kind() == Kind.PREPARE) {
            Transaction transaction = new Transaction(
                    one.number,
                    one.producer.id(),
                    one.producer.producerId(),
                    one.producer.epoch(),
                    one.producer.ownEpoch(),
                    entry.atMs(),
                    listed(one, source.partitions),
                    listed(one, source.offsetLogs),
                    List.of());
            pending.put(transaction.number(), transaction);
            prepared.add(transaction);
        } else if (pending.remove((long) one.number) != null) {
            completed.add(new Completion(one.number, entry.atMs()));
        }
    }

    private static List<Integer> listed(ModelTransaction transaction, List<SourceLog> logs) {
        return transaction.logs.stream()
                .filter(logs::contains)
                .map(log -> log.number)
                .toList();
    }

    private void offsetRecord(SourceLog log, Entry entry) {
        if (entry.transaction() == null) {
            commit(new Commit(log.number, Commit.PLAIN, (short) -1, entry.atMs(), entry.offsets(), List.of()));
            return;
        }
        ModelTransaction.Producer producer = entry.transaction().producer;
        if (entry.kind() == Kind.DATA) {
            pendingOffsets.put(producer.producerId(), entry.offsets());
            return;
        }
        List<Offset> closed = pendingOffsets.remove(producer.producerId());
        if (closed != null && entry.kind() == Kind.COMMIT) {
            commit(new Commit(log.number, producer.producerId(), producer.epoch(), entry.atMs(), closed, List.of()));
        }
    }

    private void commit(Commit commit) {
        commits.add(commit);
        commit.offsets().forEach(offset -> offsets.put(offset.key(), offset));
    }

    private void finish(double startedAt, List<Long> floors) {
        boolean baseDue = time.now() - baseAt >= Scenario.WINDOW_MS / 4.0
                && beforeStart.stream().allMatch(one -> one.completedAt < startedAt);
        Base base = baseDue
                ? new Base(
                        source.topics,
                        Arrays.asList(starts),
                        List.copyOf(pending.values()),
                        List.copyOf(offsets.values()),
                        List.of())
                : null;
        Round round = new Round((long) time.now(), floors, prepared, completed, commits, Arrays.asList(ends), base);
        prepared.clear();
        completed.clear();
        commits.clear();
        if (baseDue) {
            baseAt = time.now();
        }
        if (baseDue || (!journal.isEmpty() && isWritten(journal.get(journal.size() - 1), round))) {
            journal.add(round);
        }
        if (baseDue) {
            trim();
        }
    }

    private boolean isWritten(Round previous, Round round) {
        return previous.base() != null
                || !previous.ends().equals(journal.get(journal.size() - 2).ends())
                || hasRecords(previous)
                || hasRecords(round)
                || !round.ends().equals(previous.ends())
                || !round.floors().equals(previous.floors());
    }

    private static boolean hasRecords(Round round) {
        return !round.prepared().isEmpty()
                || !round.completed().isEmpty()
                || !round.commits().isEmpty();
    }

    /** Discards the rounds that are older than both the window and the newest recovery points. */
    private void trim() {
        int first = journal.size() - 1;
        while (first > 0
                && (journal.get(first).base() == null
                        || journal.get(first).atMs() >= time.now() - Scenario.WINDOW_MS)) {
            first--;
        }
        List<Verdict> verdicts = new ModelSearch(source, journal, replicas)
                .find(source.topics.stream().map(Round.Topic::name).toList());
        hadPoint |= verdicts.stream().allMatch(Verdict.Point.class::isInstance);
        for (Verdict verdict : verdicts) {
            first = verdict instanceof Verdict.Point point
                    ? Math.min(first, (int) point.needed().offset())
                    : first;
        }
        journal.subList(0, first).clear();
        for (ModelReplica replica : replicas) {
            int number = replica.log.number;
            long floor = journal.get(0).floors().get(number);
            long start = Objects.requireNonNull(journal.get(0).base()).starts().get(number);
            replica.limit = Math.max(
                    replica.limit,
                    Math.toIntExact(ModelSource.REPARTITIONS.contains(number) ? Math.min(floor, start) : floor));
            if (source.compacted.contains(number)) {
                replica.log.compact(replica.present, replica.limit);
            }
        }
    }
}
