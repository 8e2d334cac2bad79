// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import io.kmirrord.daemon.coordinator.consistent.plan.History.Decided;
import io.kmirrord.daemon.coordinator.consistent.plan.Matching.Marker;
import io.kmirrord.daemon.coordinator.consistent.plan.Round.Commit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The writes and offset commits of the transactions after an anchor, in the partitions of a failover. Immutable.
 *
 * @param producers ids of the producers that write to these partitions or commit offsets in them
 * @param transactions of these producers, unless completed at the anchor
 * @param writes from the anchor on
 * @param commits all commits of the history, in order
 */
record Effects(Set<Long> producers, List<Decided> transactions, List<Write> writes, List<Consumed> commits) {
    /** Committed records in a destination partition. Their transaction is null if it is newer than the history. */
    record Write(
            int partition, Tail.Committed records, @Nullable Decided transaction) {}

    /**
     * A commit of group offsets.
     *
     * @param transaction null if the commit is plain, is not after the anchor, or is newer than the history
     */
    record Consumed(int round, Commit commit, @Nullable Decided transaction) {
        boolean isPlain() {
            return commit.producerId() == Commit.PLAIN;
        }
    }

    static Effects after(int anchor, History history, Map<Integer, Tail> tails) throws NoRecoveryPoint {
        List<Consumed> commits = new ArrayList<>();
        for (int round = 1; round <= history.last(); round++) {
            for (Commit commit : history.round(round).commits()) {
                commits.add(new Consumed(round, commit, null));
            }
        }
        Set<Long> producers = producers(history, commits, tails.keySet());
        List<Decided> transactions = history.transactions().stream()
                .filter(one -> one.completed() > anchor
                        && producers.contains(one.transaction().producerId()))
                .toList();
        commits.removeIf(
                one -> !one.isPlain() && !producers.contains(one.commit().producerId()));
        matchCommits(anchor, history, transactions, commits);
        return new Effects(producers, transactions, writes(anchor, history, transactions, tails), commits);
    }

    private static Set<Long> producers(History history, List<Consumed> commits, Set<Integer> partitions) {
        Set<Long> producers = new HashSet<>();
        for (Decided one : history.transactions()) {
            if (one.transaction().partitions().stream().anyMatch(partitions::contains)) {
                producers.add(one.transaction().producerId());
            }
        }
        for (Consumed one : commits) {
            if (one.commit().offsets().stream().anyMatch(offset -> partitions.contains(offset.partition()))) {
                producers.add(one.commit().producerId());
            }
        }
        return producers;
    }

    private static List<Write> writes(int anchor, History history, List<Decided> transactions, Map<Integer, Tail> tails)
            throws NoRecoveryPoint {
        Map<Integer, List<Decided>> listing = byLog(transactions, Round.Transaction::partitions);
        List<Write> writes = new ArrayList<>();
        for (Map.Entry<Integer, Tail> tail : tails.entrySet()) {
            int partition = tail.getKey();
            if (tail.getValue().isEmpty() && !tail.getValue().gap()) {
                // The records of its transactions have expired, or are not replicated yet.
                continue;
            }
            List<Tail.Committed> committed = tail.getValue().commits().stream()
                    .filter(one -> one.marker() >= history.end(anchor, partition))
                    .toList();
            Matching matching = new Matching(
                    "partition " + history.partitions().get(partition),
                    anchor,
                    round -> history.end(round, partition),
                    history.replicated(partition, tail.getValue().end()),
                    history.last());
            List<@Nullable Decided> matched = matching.match(
                    listing.getOrDefault(partition, List.of()),
                    committed.stream()
                            .map(one -> new Marker(one.producerId(), one.epoch(), one.atMs(), one.marker()))
                            .toList());
            for (int i = 0; i < committed.size(); i++) {
                writes.add(new Write(partition, committed.get(i), matched.get(i)));
            }
        }
        return writes;
    }

    /** The position of a marker in the offsets log is the round that read it. */
    private static void matchCommits(int anchor, History history, List<Decided> transactions, List<Consumed> commits)
            throws NoRecoveryPoint {
        Map<Integer, List<Decided>> listing = byLog(transactions, Round.Transaction::offsetLogs);
        Map<Integer, List<Integer>> places = new HashMap<>();
        listing.keySet().forEach(log -> places.put(log, new ArrayList<>()));
        for (int place = 0; place < commits.size(); place++) {
            Consumed one = commits.get(place);
            if (!one.isPlain() && one.round() > anchor) {
                places.computeIfAbsent(one.commit().offsetLog(), log -> new ArrayList<>())
                        .add(place);
            }
        }
        for (Map.Entry<Integer, List<Integer>> log : places.entrySet()) {
            List<Consumed> own = log.getValue().stream().map(commits::get).toList();
            Matching matching = new Matching(
                    "partition " + log.getKey() + " of the offsets log",
                    anchor,
                    round -> round + 1L,
                    history.last(),
                    history.last());
            List<@Nullable Decided> matched = matching.match(
                    listing.getOrDefault(log.getKey(), List.of()),
                    own.stream()
                            .map(one -> new Marker(
                                    one.commit().producerId(),
                                    one.commit().epoch(),
                                    one.commit().atMs(),
                                    one.round()))
                            .toList());
            for (int i = 0; i < own.size(); i++) {
                commits.set(
                        log.getValue().get(i),
                        new Consumed(own.get(i).round(), own.get(i).commit(), matched.get(i)));
            }
        }
    }

    private static Map<Integer, List<Decided>> byLog(
            List<Decided> transactions, Function<Round.Transaction, List<Integer>> logs) {
        Map<Integer, List<Decided>> byLog = new HashMap<>();
        for (Decided one : transactions) {
            logs.apply(one.transaction())
                    .forEach(log ->
                            byLog.computeIfAbsent(log, key -> new ArrayList<>()).add(one));
        }
        return byLog;
    }
}
