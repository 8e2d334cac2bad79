// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.verify;

import static io.kmirrord.daemon.verify.KeyTable.NONE;
import static io.kmirrord.daemon.verify.KeyTable.SOURCE;

import io.kmirrord.statemachine.verify.CopyDifference;
import io.kmirrord.statemachine.verify.VerifyPass;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Compares each key's latest committed record on the source and the replicas. Offsets identify the records, because the pass has
 * found those at equal offsets to be equal. The logs are read once for each range of key hashes that fits into memory.
 *
 * <p>Cleaners keep running. If one has removed a value that another log still has, the key has a later record. The other log then
 * has that record too, has removed the value as well, or has not replicated the record yet. A difference is reported only after all
 * three were ruled out. For one thread, which it blocks.
 */
final class KeyComparison {
    private static final String LAGS =
            "keys cannot be compared, because the source has compacted them with records that are not replicated yet;"
                    + " verify again when the partition has caught up";

    private final ReplicaReader source;
    private final Map<Integer, ReplicaReader> replicas;
    private final int maxBytes;
    private final int capacity;
    private final PartitionRun.Host host;

    /**
     * @param replicas by node id
     * @param maxBytes of one fetch
     * @param capacity of the {@link KeyTable}
     */
    KeyComparison(
            ReplicaReader source,
            Map<Integer, ReplicaReader> replicas,
            int maxBytes,
            int capacity,
            PartitionRun.Host host) {
        this.source = source;
        this.replicas = new TreeMap<>(replicas);
        this.maxBytes = maxBytes;
        this.capacity = capacity;
        this.host = host;
    }

    /** Compares the remaining keys of a pass, with the result and errors of {@link PartitionRun#run}. */
    @Nullable
    VerifyPass run(VerifyPass begun) throws InterruptedException {
        VerifyPass pass = begun;
        while (true) {
            VerifyPass next = new Range(pass).compare();
            // A partition that has stopped meanwhile may differ for that reason.
            if (next == null || (next.differing() > pass.differing() && !host.goesOn(pass, true))) {
                return null;
            }
            pass = next;
            if (!pass.lacksKeys() || !pass.problem().isEmpty()) {
                return pass;
            }
            if (!host.goesOn(pass, true) || host.isTurnOver()) {
                return null;
            }
        }
    }

    /** The comparison of one range of key hashes. */
    private final class Range {
        private final VerifyPass pass;
        private final KeyTable table;
        private final List<KeyScan> scans = new ArrayList<>();
        private final List<CopyDifference> differences = new ArrayList<>();
        private long bytes;
        /** A replica has replaced its values of the keys that were written again once it has reached this offset. */
        private long replacedBelow;

        private String problem = "";

        Range(VerifyPass pass) {
            this.pass = pass;
            table = new KeyTable(replicas.size() + 1, capacity, pass.keysTo());
            scans.add(new KeyScan(SOURCE, "the source", true, source, pass.from(), pass.end(), host));
            replicas.forEach((node, reader) -> scans.add(new KeyScan(
                    scans.size(),
                    CopyDifference.replica(node),
                    CopyDifference.isOnSource(node),
                    reader,
                    pass.from(),
                    pass.end(),
                    host)));
        }

        @Nullable
        VerifyPass compare() throws InterruptedException {
            if (!read()) {
                return null;
            }
            table.seal();
            if (!readLaterRecords()) {
                return null;
            }
            int log = SOURCE;
            for (int node : replicas.keySet()) {
                log++;
                if (!judge(log, node)) {
                    return null;
                }
            }
            differences.sort(Comparator.comparingLong(CopyDifference::first));
            VerifyPass next = pass.advanced(pass.to(), bytes, 0, differences);
            return problem.isEmpty() ? next.withKeysTo(table.to()) : next.hindered(problem);
        }

        /** Reads the logs side by side, so that the source's rate limits all of them. Returns false if the pass was cancelled. */
        private boolean read() throws InterruptedException {
            while (host.isWanted(pass)) {
                Optional<KeyScan> lowest =
                        scans.stream().filter(KeyScan::hasMore).min(Comparator.comparingLong(KeyScan::position));
                if (lowest.isEmpty()) {
                    return true;
                }
                int replaced = table.replaced();
                long read = lowest.get().advance(table, maxBytes);
                if (table.replaced() > replaced) {
                    replacedBelow = Math.max(replacedBelow, lowest.get().position());
                }
                if (lowest.get().isOnSource()) {
                    bytes += read;
                    host.readFromSource(read);
                }
            }
            return false;
        }

        /** Reads what was written since the pass started, and gives lagging replicas a moment. */
        private boolean readLaterRecords() throws InterruptedException {
            List<KeyScan> pending = table.rows().isEmpty() ? List.of() : scans;
            for (int reading = 0; reading < PartitionRun.READINGS && !pending.isEmpty(); reading++) {
                if (reading > 0) {
                    host.pause(PartitionRun.AGAIN_MS);
                }
                for (KeyScan scan : pending) {
                    scan.extend();
                }
                if (!read()) {
                    return false;
                }
                pending = scans.stream()
                        .filter(scan -> scan.position() < replacedBelow
                                || (!table.rows().isEmpty() && lagsBehindCleaner(scan)))
                        .toList();
            }
            return true;
        }

        private boolean lagsBehindCleaner(KeyScan replica) {
            KeyScan ofSource = scans.get(SOURCE);
            return replica.position() < ofSource.removedBelow()
                    || (replica.position() < ofSource.position() && table.awaitsMarker(scans.indexOf(replica)));
        }

        /** Collects the differences of one replica. Returns false if the pass was cancelled. */
        private boolean judge(int log, int node) throws InterruptedException {
            int found = pass.differing();
            boolean lags = lagsBehindCleaner(scans.get(log));
            if (scans.get(log).position() < replacedBelow) {
                problem = LAGS;
            }
            for (KeyTable.Row row : table.rows()) {
                if (!host.isWanted(pass)) {
                    return false;
                }
                int newer = row.valueOffset(log) > row.valueOffset(SOURCE) ? log : SOURCE;
                long offset = row.valueOffset(newer);
                if (!row.differs(log)
                        || offset
                                < Math.max(
                                        scans.get(log).logStart(),
                                        scans.get(SOURCE).logStart())) {
                    continue;
                }
                if (newer == log && lags) {
                    problem = LAGS;
                } else if (persists(row, newer, newer == log ? SOURCE : log)) {
                    differences.add(new CopyDifference(
                            node,
                            offset,
                            offset,
                            "a key has " + state(row, log) + ", on the source " + state(row, SOURCE)));
                    found++;
                    if (found >= PartitionRun.MOST_DIFFERENCES) {
                        problem = PartitionRun.MOST_DIFFERENCES + " differences; the remaining keys were not compared";
                        break;
                    }
                }
            }
            return true;
        }

        /** Reads the records again: a tombstone or an abort marker may have expired between two fetches of the scan. */
        private boolean persists(KeyTable.Row row, int newer, int other) throws InterruptedException {
            long value = row.valueOffset(newer);
            KeyScan scan = scans.get(other);
            boolean abortedTombstone = row.offset(other) > value && !scan.has(row.offset(other)) && scan.has(value);
            return !abortedTombstone && scans.get(newer).has(value);
        }
    }

    /** Names offsets only: keys are user data, and results are stored in the state topic. */
    private static String state(KeyTable.Row row, int log) {
        if (row.offset(log) == NONE) {
            return "no record";
        }
        return (row.valueOffset(log) == NONE ? "a tombstone" : "its latest value") + " at offset " + row.offset(log);
    }
}
