// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.kmirrord.daemon.coordinator.consistent.plan.Round.Base;
import io.kmirrord.daemon.coordinator.consistent.plan.Round.Commit;
import io.kmirrord.daemon.coordinator.consistent.plan.Round.Completion;
import io.kmirrord.daemon.coordinator.consistent.plan.Round.Offset;
import io.kmirrord.daemon.coordinator.consistent.plan.Round.Topic;
import io.kmirrord.daemon.coordinator.consistent.plan.Round.Transaction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/** Builds a small journal and its logs step by step. It starts with two empty rounds and three empty partitions. */
final class Example {
    static final int A = 0;
    static final int B = 1;
    static final int REPARTITION = 2;
    static final long WINDOW_MS = 10_000;
    static final long ROUND_MS = 1_000;
    static final List<Topic> TOPICS = Stream.of("a", "b", "app-repartition")
            .map(name -> new Topic(name, new UUID(0, name.hashCode()), 1, 1))
            .toList();

    /** By partition, the destination's end if it lags. */
    final Map<Integer, Long> lagging = new HashMap<>();
    /** By partition, the destination's log start. */
    final Map<Integer, Long> logStarts = new HashMap<>();
    /** By partition, the offset after a gap. */
    final Map<Integer, Long> gaps = new HashMap<>();
    /** By partition, where reading starts if not at 0. */
    final Map<Integer, Long> readFrom = new HashMap<>();

    final Set<Integer> included = new HashSet<>(List.of(A, B, REPARTITION));

    /** Whether the group commits its offsets in transactions. */
    boolean transactional = true;

    Predicate<String> groups = group -> true;
    Deletion deletion = Deletion.UNREPLICATED;
    Ordering ordering = new Ordering(List.of(), Map.of(), 0);

    /** By partition, the topics whose end offsets the next rounds lack. */
    final Map<Integer, Round.Absence> absent = new HashMap<>();

    /** By partition and offset. The leader epoch of each batch is its offset. */
    final List<NavigableMap<Long, RecordBatch>> batches = List.of(new TreeMap<>(), new TreeMap<>(), new TreeMap<>());

    final List<Round> rounds = new ArrayList<>();

    private final Long[] ends = {0L, 0L, 0L};
    private final List<List<Tail.Committed>> committed =
            List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    private final List<List<Long>> plain = List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    private final List<Transaction> prepared = new ArrayList<>();
    private final List<Completion> completed = new ArrayList<>();
    private final List<Commit> commits = new ArrayList<>();
    private final List<Pending> open = new ArrayList<>();
    private List<Long> floors = List.of(0L, 0L, 0L);
    private short numbers;

    Example() {
        round();
        round();
    }

    /** A transaction whose records and markers are added one step at a time. */
    final class Pending {
        private final short number = ++numbers;
        private final int producer;
        private final boolean ownEpoch;
        private final short epoch;
        private final long atMs;
        private final Map<Integer, Long> records = new TreeMap<>();
        private final List<Offset> offsets = new ArrayList<>();
        private final List<String> outside = new ArrayList<>();
        private long markerMs;

        private Pending(int producer, boolean ownEpoch, long atMs) {
            this.producer = producer;
            this.ownEpoch = ownEpoch;
            this.atMs = atMs;
            epoch = ownEpoch ? number : 0;
            markerMs = atMs;
            open.add(this);
        }

        Pending write(int... partitions) {
            for (int partition : partitions) {
                long offset = ends[partition]++;
                records.put(partition, offset);
                store(
                        partition,
                        MemoryRecords.withTransactionalRecords(
                                offset,
                                Compression.NONE,
                                producer,
                                epoch,
                                0,
                                (int) offset,
                                new SimpleRecord(atMs, new byte[0])));
            }
            return this;
        }

        Pending consume(int partition, long offset) {
            offsets.add(new Offset("g", partition, offset, ""));
            return this;
        }

        /** Also writes to and consumes a topic that the mirror does not replicate. */
        Pending use(String topic) {
            outside.add(topic);
            return this;
        }

        Pending markersAt(long leaderMs) {
            markerMs = leaderMs;
            return this;
        }

        Pending prepare() {
            List<Integer> offsetLogs = offsets.isEmpty() ? List.of() : List.of(0);
            prepared.add(new Transaction(
                    number,
                    "p" + producer,
                    producer,
                    epoch,
                    ownEpoch,
                    atMs,
                    List.copyOf(records.keySet()),
                    offsetLogs,
                    outside));
            return this;
        }

        Pending marker(int partition) {
            Long first = records.remove(partition);
            if (first != null) {
                long marker = ends[partition]++;
                store(
                        partition,
                        MemoryRecords.withEndTransactionMarker(
                                marker,
                                markerMs,
                                (int) marker,
                                producer,
                                epoch,
                                new EndTransactionMarker(ControlRecordType.COMMIT, 0)));
                committed
                        .get(partition)
                        .add(new Tail.Committed(producer, epoch, markerMs, first, first, marker, (int) marker - 1));
            }
            return this;
        }

        Pending markers() {
            List.copyOf(records.keySet()).forEach(this::marker);
            if (!offsets.isEmpty()) {
                commits.add(new Commit(0, producer, epoch, markerMs, offsets, outside));
            }
            return this;
        }

        void complete() {
            completed.add(new Completion(number, atMs));
        }

        void commit() {
            prepare().markers().complete();
        }
    }

    Pending version1(int producer, long atMs) {
        return new Pending(producer, false, atMs);
    }

    Pending version2(int producer, long atMs) {
        return new Pending(producer, true, atMs);
    }

    /** Appends a record outside of a transaction, and returns its offset. */
    long append(int partition) {
        long offset = ends[partition];
        plain.get(partition).add(offset);
        store(
                partition,
                MemoryRecords.withRecords(
                        offset, Compression.NONE, (int) offset, new SimpleRecord(nowMs(), new byte[0])));
        return ends[partition]++;
    }

    private void store(int partition, MemoryRecords records) {
        records.batches().forEach(batch -> batches.get(partition).put(batch.baseOffset(), batch));
    }

    /** Returns the time of the next round. */
    long nowMs() {
        return rounds.size() * ROUND_MS;
    }

    /** Returns the destination's end offset. */
    long end(int partition) {
        return lagging.getOrDefault(partition, ends[partition]);
    }

    void commitPlain(int partition, long offset) {
        commits.add(
                new Commit(0, Commit.PLAIN, (short) -1, 0, List.of(new Offset("g", partition, offset, "")), List.of()));
    }

    /** Ends a round. */
    void round() {
        round(rounds.isEmpty() ? floors : null);
    }

    /** Ends a round, with a base if the source's log starts are given. */
    void round(@Nullable List<Long> starts) {
        Long[] known = ends.clone();
        Map<String, Round.Absence> topics = new HashMap<>();
        absent.forEach((partition, reason) -> {
            known[partition] = Round.UNKNOWN;
            topics.put(TOPICS.get(partition).name(), reason);
        });
        Base base = starts != null ? new Base(TOPICS, starts, List.of(), List.of(), List.of(), topics, null) : null;
        rounds.add(new Round(nowMs(), floors, prepared, completed, commits, Arrays.asList(known), base));
        Long[] stable = ends.clone();
        open.forEach(one ->
                one.records.forEach((partition, first) -> stable[partition] = Math.min(stable[partition], first)));
        floors = List.of(stable);
        prepared.clear();
        completed.clear();
        commits.clear();
    }

    void rounds(int count) {
        for (int i = 0; i < count; i++) {
            round();
        }
    }

    History history(int length) {
        return new History(rounds.subList(0, length));
    }

    RecoveryPlan plan() throws NoRecoveryPoint {
        Map<Integer, Tail> tails = new HashMap<>();
        for (int partition : included) {
            long logStart = logStarts.getOrDefault(partition, 0L);
            long afterGap = gaps.getOrDefault(partition, logStart);
            long from = readFrom.getOrDefault(partition, afterGap);
            long end = end(partition);
            List<Tail.Committed> read = committed.get(partition).stream()
                    .filter(one -> one.first() >= from && one.marker() < end)
                    .toList();
            List<PlainRecords.Run> runs = plain.get(partition).stream()
                    .filter(at -> at >= from && at < end)
                    .map(at -> new PlainRecords.Run(at, at + 1, at.intValue(), at.intValue() - 1))
                    .toList();
            tails.put(
                    partition,
                    new Tail(
                            logStart,
                            from,
                            afterGap > 0,
                            end,
                            (int) end - 1,
                            read,
                            -1,
                            end,
                            new PlainRecords(runs, 0, false)));
        }
        return new Planner(
                        history(rounds.size()), tails, groups, group -> transactional, partition -> deletion, ordering)
                .plan();
    }

    /** Returns the planned ends, in the order of the partitions. */
    List<Long> plannedEnds() throws NoRecoveryPoint {
        return new TreeMap<>(plan().targets())
                .values().stream().map(target -> target.end()).toList();
    }

    List<Long> plannedOffsets() throws NoRecoveryPoint {
        return plan().offsets().stream().map(Offset::offset).toList();
    }

    void assertRefused(String reason, boolean longerTailsMayHelp) {
        NoRecoveryPoint refusal = assertThrows(NoRecoveryPoint.class, this::plan);
        assertThat(refusal).hasMessageContaining(reason);
        assertThat(refusal.longerTailsMayHelp()).isEqualTo(longerTailsMayHelp);
    }
}
