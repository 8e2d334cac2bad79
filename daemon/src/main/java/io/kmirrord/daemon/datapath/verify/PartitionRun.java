// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.verify;

import io.kmirrord.model.verify.CopyDifference;
import io.kmirrord.model.verify.VerifyPass;
import io.kmirrord.protocol.ErrorCategory;
import io.kmirrord.protocol.WireException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares all replicas of one partition with the source, from a pass's last position to its end. Reads the source once for all of
 * them, and for the {@link KeyComparison} that follows if compaction has left different records. For one thread, which it blocks.
 */
final class PartitionRun {
    /** The delay between two reads of a difference, in which a cleaner, retention or an election may finish. */
    static final long AGAIN_MS = 1_000;
    /** The maximum number of reads before two consecutive ones must agree. */
    static final int READINGS = 6;
    /** A mirror partition with this many differences is a different log, so it is not read to its end. */
    static final int MOST_DIFFERENCES = 100;

    /** Callbacks that a run needs from its caller. Every method may end it by an exception. */
    interface Host {
        /** Waits for the given time. */
        void pause(long ms) throws InterruptedException;

        /** Waits as long as the rate limit requires. */
        void readFromSource(long bytes) throws InterruptedException;

        /** Returns whether compaction excuses a record that only one side has. */
        boolean isCompacted() throws InterruptedException;

        /** Returns whether the source is known to compact the topic, so that its keys will probably be compared. */
        boolean expectsKeys() throws InterruptedException;

        /** Returns whether the source topic or the mirror topic has tiered storage. */
        boolean isTiered() throws InterruptedException;

        /**
         * Records the progress of the pass.
         *
         * @param certain whether to confirm now that this daemon still replicates the partition
         * @return whether the pass continues; false once another daemon replicates the partition, or none does
         */
        boolean goesOn(VerifyPass pass, boolean certain) throws InterruptedException;

        /** As {@link #goesOn}, for work that would be lost if it made way for other partitions. */
        boolean isWanted(VerifyPass pass) throws InterruptedException;

        /** Returns whether other partitions should have their turn. */
        boolean isTurnOver();
    }

    /**
     * The responses for one offset.
     *
     * @param sourceBytes fetched from the source's brokers for them
     */
    private record Parts(LogPart source, Map<Integer, LogPart> copies, long sourceBytes) {
        List<LogPart> all() {
            return Stream.concat(Stream.of(source), copies.values().stream()).toList();
        }

        boolean lacksRecords(long offset) {
            return all().stream()
                    .anyMatch(part ->
                            !part.bytes().hasRemaining() && part.damage().isEmpty() && offset < part.highWatermark());
        }

        /** Names a log whose high watermark is below an offset, null for none. */
        @Nullable
        String behind(long offset) {
            for (Map.Entry<Integer, LogPart> copy : copies.entrySet()) {
                if (copy.getValue().highWatermark() < offset) {
                    return CopyDifference.replica(copy.getKey());
                }
            }
            return source.highWatermark() < offset ? "the source" : null;
        }
    }

    private record Step(long next, Parts parts, long excused, List<CopyDifference> differences) {}

    private final ReplicaReader source;
    private final Map<Integer, ReplicaReader> replicas;
    private final int maxBytes;
    private final Host host;
    private final KeyComparison keys;
    /** By index in {@link Parts#all}. A fetch from a cleaned log spans more offsets than one from the others, and lasts several steps. */
    private final Map<Integer, LogPart> unused = new HashMap<>();

    private long commonStart;

    /**
     * @param replicas by {@link CopyDifference#node}
     * @param maxBytes of one fetch
     * @param spill with the keys that earlier runs of the pass have read from the same replicas
     */
    PartitionRun(ReplicaReader source, Map<Integer, ReplicaReader> replicas, int maxBytes, KeySpill spill, Host host) {
        this.source = source;
        this.replicas = new TreeMap<>(replicas);
        this.maxBytes = maxBytes;
        this.host = host;
        this.keys = new KeyComparison(source, replicas, maxBytes, KeyTable.capacity(replicas.size() + 1), spill, host);
    }

    /**
     * Runs a pass.
     *
     * @param begun the pass to continue
     * @param end an offset that both the source and the leader have reached: the lower of their high watermarks
     * @return the completed pass; null if it does not continue on this daemon
     * @throws WireException if a broker does not respond properly; the host has the progress up to that point
     */
    @Nullable
    VerifyPass run(VerifyPass begun, long end) throws InterruptedException {
        VerifyPass pass = bounds(begun, end);
        while (pass.to() < pass.end()) {
            Step step = confirmed(pass.to());
            if (!host.goesOn(pass, !step.differences().isEmpty())) {
                return null;
            }
            if (step.next() <= pass.to()) {
                throw new WireException(
                        ErrorCategory.RETRY, "a replica does not have offset " + pass.to() + " yet", null);
            }
            if (pass.differing() == 0 && step.differences().isEmpty()) {
                keep(pass, step);
            }
            pass = pass.advanced(step.next(), step.parts().sourceBytes(), step.excused(), step.differences());
            if (pass.differing() >= MOST_DIFFERENCES) {
                return pass.hindered(MOST_DIFFERENCES + " differences; not compared from offset " + pass.to());
            }
            host.readFromSource(step.parts().sourceBytes());
        }
        // Logs with the same records have the same keys, and those of damaged logs cannot be read.
        if (!pass.lacksKeys() || (pass.differing() > 0 && pass.keysTo() == 0)) {
            return pass;
        }
        return commonStart > pass.end()
                ? pass.hindered("retention removed the records before their keys were compared; verify again")
                : keys.run(pass);
    }

    /** Keeps the data that would otherwise be fetched again: the keys of a step, and the batches beyond it. */
    private void keep(VerifyPass pass, Step step) throws InterruptedException {
        List<LogPart> parts = step.parts().all();
        if (pass.excused() + step.excused() > 0 || host.expectsKeys()) {
            keys.collect(pass, parts, step.next());
        }
        for (int log = 0; log < parts.size(); log++) {
            LogPart rest = parts.get(log).remainder(step.next());
            if (rest != null) {
                unused.put(log, rest);
            }
        }
    }

    /** Sets the range from the highest log start offset to the end, which every replica must have reached. */
    private VerifyPass bounds(VerifyPass pass, long end) throws InterruptedException {
        Parts parts = read(end, 1);
        for (int reading = 1; parts.behind(end) != null; reading++) {
            if (reading == READINGS) {
                throw new WireException(ErrorCategory.RETRY, parts.behind(end) + " ends below offset " + end, null);
            }
            // A follower learns of the high watermark a moment after the leader.
            host.pause(AGAIN_MS);
            parts = read(end, 1);
        }
        long start = parts.source().logStart();
        long destinationStart = start;
        for (Map.Entry<Integer, LogPart> copy : parts.copies().entrySet()) {
            start = Math.max(start, copy.getValue().logStart());
            if (!CopyDifference.isOnSource(copy.getKey())) {
                destinationStart = Math.max(destinationStart, copy.getValue().logStart());
            }
        }
        commonStart = start;
        return pass.within(Math.min(start, end), pass.end() < 0 ? end : Math.min(pass.end(), end))
                .withSourceOnly(Math.max(
                        0, Math.min(destinationStart, end) - parts.source().logStart()));
    }

    /** Reads a difference again until two reads show the same result. */
    private Step confirmed(long offset) throws InterruptedException {
        Step step = step(offset);
        for (int reading = 1; reading < READINGS && !step.differences().isEmpty(); reading++) {
            host.pause(AGAIN_MS);
            Step again = step(offset);
            if (again.differences().equals(step.differences())) {
                break;
            }
            step = again;
        }
        return step;
    }

    /** Compares as far as every replica has returned data. */
    private Step step(long offset) throws InterruptedException {
        Parts parts = readRecords(offset);
        long next = Long.MAX_VALUE;
        boolean equal = true;
        for (Map.Entry<Integer, LogPart> copy : parts.copies().entrySet()) {
            BatchComparison.Result all =
                    BatchComparison.of(copy.getKey(), parts.source(), copy.getValue(), offset, Long.MAX_VALUE, false);
            next = Math.min(next, all.next());
            equal &= all.differences().isEmpty();
        }
        long excused = 0;
        List<CopyDifference> differences = new ArrayList<>();
        if (!equal) {
            boolean compacted = host.isCompacted();
            for (Map.Entry<Integer, LogPart> copy : parts.copies().entrySet()) {
                BatchComparison.Result some =
                        BatchComparison.of(copy.getKey(), parts.source(), copy.getValue(), offset, next, compacted);
                excused += some.excused();
                differences.addAll(some.differences());
            }
        }
        return new Step(next, parts, excused, differences);
    }

    /** A read from tiered storage that times out or is throttled returns no records and no error, which proves nothing. */
    private Parts readRecords(long offset) throws InterruptedException {
        Parts parts = read(offset, maxBytes);
        for (int reading = 1; parts.lacksRecords(offset) && host.isTiered() && !host.isCompacted(); reading++) {
            if (reading == READINGS) {
                throw new WireException(
                        ErrorCategory.RETRY,
                        "a broker returned no records at offset " + offset
                                + " of a tiered topic; check its remote storage,"
                                + " remote.fetch.max.wait.ms and the remote fetch quota",
                        null);
            }
            host.pause(AGAIN_MS);
            parts = read(offset, maxBytes);
        }
        return parts;
    }

    /** Fetches concurrently from all logs that have no unused batches. Those are used once, so a repeated read fetches from all. */
    private Parts read(long offset, int bytes) throws InterruptedException {
        List<CompletableFuture<LogPart>> requested = new ArrayList<>();
        for (ReplicaReader reader :
                Stream.concat(Stream.of(source), replicas.values().stream()).toList()) {
            LogPart rest = unused.get(requested.size());
            requested.add(rest == null ? reader.read(offset, bytes) : CompletableFuture.completedFuture(rest));
        }
        Set<Integer> reused = Set.copyOf(unused.keySet());
        unused.clear();
        Connections.await(CompletableFuture.allOf(requested.toArray(CompletableFuture[]::new)));
        LogPart ofSource = requested.get(KeyTable.SOURCE).join();
        long sourceBytes =
                reused.contains(KeyTable.SOURCE) ? 0 : ofSource.bytes().remaining();
        Map<Integer, LogPart> copies = new TreeMap<>();
        for (int node : replicas.keySet()) {
            int log = copies.size() + 1;
            LogPart part = requested.get(log).join();
            copies.put(node, part);
            if (CopyDifference.isOnSource(node) && !reused.contains(log)) {
                sourceBytes += part.bytes().remaining();
            }
        }
        return new Parts(ofSource, copies, sourceBytes);
    }
}
