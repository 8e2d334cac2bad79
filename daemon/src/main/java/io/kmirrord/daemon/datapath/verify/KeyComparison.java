// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.verify;

import static io.kmirrord.daemon.datapath.verify.KeyTable.NONE;
import static io.kmirrord.daemon.datapath.verify.KeyTable.SOURCE;

import io.kmirrord.model.verify.CopyDifference;
import io.kmirrord.model.verify.VerifyPass;
import io.kmirrord.protocol.WireException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares each key's latest committed record on the source and the replicas. Offsets identify the records, because the pass has
 * found those at equal offsets to be equal. The logs are read once, into a {@link KeySpill}, which is evaluated in ranges of key
 * hashes that fit into memory.
 *
 * <p>Cleaners keep running. If one has removed a value that another log still has, the key has a later record. The other log then
 * has that record too, has removed the value as well, or has not replicated the record yet. A difference is reported only after all
 * three were ruled out. For one thread, which it blocks.
 */
final class KeyComparison {
    private static final Logger LOG = LoggerFactory.getLogger(KeyComparison.class);
    private static final String LAGS =
            "keys cannot be compared, because the source has compacted them with records that are not replicated yet;"
                    + " verify again when the partition has caught up";

    private final ReplicaReader source;
    private final Map<Integer, ReplicaReader> replicas;
    private final int maxBytes;
    private final int capacity;
    private final KeySpill spill;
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
            KeySpill spill,
            PartitionRun.Host host) {
        this.source = source;
        this.replicas = new TreeMap<>(replicas);
        this.maxBytes = maxBytes;
        this.capacity = capacity;
        this.spill = spill;
        this.host = host;
    }

    /**
     * Takes the keys from parts that the comparison of batches has fetched, so that they need not be fetched again.
     *
     * @param parts of the source, then of the replicas by node id, at the pass's position
     */
    void collect(VerifyPass pass, List<LogPart> parts, long until) throws InterruptedException {
        List<KeyScan> scans = scans(pass);
        for (int log = SOURCE; log < scans.size() && spill.isOpen(); log++) {
            try {
                scans.get(log).offer(spill, parts.get(log), pass.to(), until);
            } catch (WireException e) {
                // The scan stays at its position. If the keys are needed, it reads from there and reports the error.
                LOG.debug("keys were not collected at offset {}", pass.to(), e);
            }
        }
        spill.flush();
    }

    /** Returns scans that continue after the spill's entries. */
    private List<KeyScan> scans(VerifyPass pass) {
        List<KeyScan> scans = new ArrayList<>();
        scans.add(
                new KeyScan(SOURCE, "the source", true, source, spill.progress(SOURCE, pass.from()), pass.end(), host));
        replicas.forEach((node, reader) -> scans.add(new KeyScan(
                scans.size(),
                CopyDifference.replica(node),
                CopyDifference.isOnSource(node),
                reader,
                spill.progress(scans.size(), pass.from()),
                pass.end(),
                host)));
        return scans;
    }

    /**
     * Reads the logs side by side, so that the source's rate limits all of them.
     *
     * @return the pass with the bytes read; null if it was cancelled
     */
    private @Nullable VerifyPass read(VerifyPass begun, List<KeyScan> scans, KeyEntry.Sink sink, BooleanSupplier useful)
            throws InterruptedException {
        VerifyPass pass = begun;
        while (host.isWanted(pass)) {
            Optional<KeyScan> lowest =
                    scans.stream().filter(KeyScan::hasMore).min(Comparator.comparingLong(KeyScan::position));
            if (lowest.isEmpty() || !useful.getAsBoolean()) {
                return pass;
            }
            long bytes = lowest.get().advance(sink, maxBytes);
            if (lowest.get().isOnSource()) {
                pass = pass.advanced(pass.to(), bytes, 0, List.of());
                host.readFromSource(bytes);
            }
        }
        return null;
    }

    /** Compares the remaining keys of a pass, with the result and errors of {@link PartitionRun#run}. */
    @Nullable
    VerifyPass run(VerifyPass begun) throws InterruptedException {
        VerifyPass pass = read(begun, scans(begun), spill, spill::isOpen);
        if (pass == null) {
            return null;
        }
        while (true) {
            spill.flush();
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
        private final KeyTable table;
        private final List<KeyScan> scans;
        private final List<CopyDifference> differences = new ArrayList<>();
        private VerifyPass pass;
        private String problem = "";

        Range(VerifyPass pass) {
            this.pass = pass;
            int to = spill.isOpen() ? spill.rangeEnd(pass.keysTo(), capacity) : VerifyPass.ALL_KEYS;
            table = new KeyTable(replicas.size() + 1, capacity, pass.keysTo(), to);
            scans = scans(pass);
        }

        @Nullable
        VerifyPass compare() throws InterruptedException {
            spill.replay(table, offset -> offset < pass.end());
            if (!readRemainder()) {
                return null;
            }
            table.seal();
            if (!table.rows().isEmpty() && !readLaterRecords()) {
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
            VerifyPass next = pass.advanced(pass.to(), 0, 0, differences);
            return problem.isEmpty() ? next.withKeysTo(table.to()) : next.hindered(problem);
        }

        /** Reads the records that the spill lacks. Returns false if the pass was cancelled. */
        private boolean readRemainder() throws InterruptedException {
            KeyEntry.Sink both = (log, entry) -> {
                table.add(log, entry);
                spill.add(log, entry);
            };
            VerifyPass next = read(pass, scans, both, () -> true);
            if (next == null) {
                return false;
            }
            pass = next;
            return true;
        }

        /** Reads the records written since the pass started, and gives lagging replicas a moment. */
        private boolean readLaterRecords() throws InterruptedException {
            spill.replay(table, offset -> offset >= pass.end());
            List<KeyScan> pending = scans;
            for (int reading = 0; reading < PartitionRun.READINGS && !pending.isEmpty(); reading++) {
                if (reading > 0) {
                    host.pause(PartitionRun.AGAIN_MS);
                }
                for (KeyScan scan : pending) {
                    scan.extend();
                }
                if (!readRemainder()) {
                    return false;
                }
                pending = scans.stream()
                        .filter(scan -> scan.position() < table.replacedBelow()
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
            if (scans.get(log).position() < table.replacedBelow()) {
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
            // Those reads may have shown that retention has passed the value.
            return !abortedTombstone
                    && value >= scan.logStart()
                    && scans.get(newer).has(value);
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
