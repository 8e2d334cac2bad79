// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.verify;

import io.kmirrord.model.verify.VerifyPass;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The latest committed record of each key in several logs, of which log 0 is the source's. It covers a range of key hashes, and
 * shortens that range whenever it is full. For one thread.
 */
final class KeyTable implements KeyEntry.Sink {
    static final int SOURCE = 0;
    static final long NONE = -1;

    private static final int HEAP_SHARE = 5;
    /** The size of a map entry with its digest and an empty row. */
    private static final int ENTRY_BYTES = 104;

    private record Digest(long high, long low) {
        int hash() {
            return Math.floorMod(high, VerifyPass.ALL_KEYS);
        }
    }

    private record Transaction(int log, long producerId, int bucket) {}

    /** The latest records of one key. */
    static final class Row {
        /** By log: twice the offset, plus 1 for a tombstone. */
        private final long[] latest;

        private Row(int logs) {
            latest = new long[logs];
            Arrays.fill(latest, NONE);
        }

        /** Returns the offset of the latest record in a log, or {@link #NONE}. */
        long offset(int log) {
            return latest[log] >> 1;
        }

        /** Returns the same, but {@link #NONE} for a tombstone. */
        long valueOffset(int log) {
            return (latest[log] & 1) == 0 ? offset(log) : NONE;
        }

        boolean differs(int log) {
            return valueOffset(log) != valueOffset(SOURCE);
        }
    }

    private final Map<Digest, Row> rows = new HashMap<>();
    private final Map<Transaction, Map<Digest, Long>> open = new HashMap<>();
    private final int logs;
    private final int capacity;
    private final int from;
    private int to;
    private int uncommitted;
    private long replacedBelow;
    private boolean sealed;

    /**
     * @param capacity in entries, including those of open transactions
     * @param from the first key hash
     * @param to the end of the key hashes, exclusive
     */
    KeyTable(int logs, int capacity, int from, int to) {
        this.logs = logs;
        this.capacity = capacity;
        this.from = from;
        this.to = to;
    }

    /** Returns the number of entries that fit into a fifth of the heap. */
    static int capacity(int logs) {
        long entries = Runtime.getRuntime().maxMemory() / HEAP_SHARE / (ENTRY_BYTES + (long) Long.BYTES * logs);
        return (int) Math.min(entries, Integer.MAX_VALUE);
    }

    int from() {
        return from;
    }

    /** Returns the end of the covered key hashes, exclusive. */
    int to() {
        return to;
    }

    /** Returns the offset that a replica must reach to have replaced its values of the differing keys that were written again. */
    long replacedBelow() {
        return replacedBelow;
    }

    int size() {
        return rows.size() + uncommitted + open.size();
    }

    Collection<Row> rows() {
        return rows.values();
    }

    @Override
    public void add(int log, KeyEntry entry) {
        Transaction transaction = new Transaction(log, entry.producerId(), entry.bucket());
        if (entry.kind() == KeyEntry.Kind.COMMIT || entry.kind() == KeyEntry.Kind.ABORT) {
            endTransaction(transaction, entry);
            return;
        }
        Digest digest = new Digest(entry.high(), entry.low());
        if (digest.hash() < from || digest.hash() >= to || (sealed && !rows.containsKey(digest))) {
            return;
        }
        long record = 2 * entry.offset() + (entry.kind() == KeyEntry.Kind.TOMBSTONE ? 1 : 0);
        if (entry.producerId() == NONE) {
            commit(log, digest, record, entry.offset());
        } else if (open.computeIfAbsent(transaction, started -> new HashMap<>()).put(digest, record) == null) {
            uncommitted++;
        }
        while (size() > capacity && to - from > 1) {
            shorten();
        }
    }

    private void endTransaction(Transaction transaction, KeyEntry marker) {
        Map<Digest, Long> records = open.remove(transaction);
        if (records != null) {
            uncommitted -= records.size();
            if (marker.kind() == KeyEntry.Kind.COMMIT) {
                records.forEach((digest, record) -> commit(transaction.log(), digest, record, marker.offset()));
            }
        }
    }

    /** Keeps only the keys that differ. From now on a later committed record removes its key, because it replaces the value in all logs. */
    void seal() {
        sealed = true;
        rows.values().removeIf(row -> IntStream.range(1, logs).noneMatch(row::differs));
    }

    /** Returns whether an open transaction of a log has written a key of the table. */
    boolean awaitsMarker(int log) {
        return open.entrySet().stream()
                .anyMatch(one -> one.getKey().log() == log
                        && one.getValue().keySet().stream().anyMatch(rows::containsKey));
    }

    private void commit(int log, Digest digest, long record, long committedAt) {
        if (sealed) {
            Row row = rows.get(digest);
            if (row != null && Arrays.stream(row.latest).allMatch(earlier -> earlier < record)) {
                rows.remove(digest);
                replacedBelow = Math.max(replacedBelow, committedAt + 1);
            }
        } else {
            Row row = rows.computeIfAbsent(digest, first -> new Row(logs));
            row.latest[log] = Math.max(row.latest[log], record);
        }
    }

    private void shorten() {
        to -= Math.max(1, (to - from) / 8);
        rows.keySet().removeIf(digest -> digest.hash() >= to);
        open.values().forEach(records -> records.keySet().removeIf(digest -> digest.hash() >= to));
        open.values().removeIf(Map::isEmpty);
        uncommitted = open.values().stream().mapToInt(Map::size).sum();
    }
}
