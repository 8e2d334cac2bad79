// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import io.kmirrord.bridge.timers.LongTimers;
import io.kmirrord.daemon.datapath.limits.Allowance;
import io.kmirrord.daemon.datapath.limits.FetchPace;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.protocol.BrokerConnection;
import io.kmirrord.protocol.FetchResult;
import io.kmirrord.protocol.FetchedPartition;
import io.kmirrord.protocol.ParallelFetches;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads ahead from one source broker for partitions with a large lag, which would otherwise wait a round trip for each response. Only spare
 * memory is used. Any problem leads to an ordinary fetch, which reports it, and to a pause: the source may limit connections or bytes, and
 * replication must not be slower than with ordinary fetches alone. Confined to the shard's queue.
 */
final class ReadAheads implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReadAheads.class);
    /** A stalled partition releases its memory after this time. */
    private static final long PATIENCE_NANOS = Duration.ofSeconds(10).toNanos();

    /** The pause after anything unexpected. */
    private static final long PAUSE_NANOS = LongTimers.of(Duration.ofMinutes(5)).toNanos();
    /** The interval at which the link is measured again, by ordinary fetches that have exclusive use of it meanwhile. */
    private static final long RENEWED_NANOS =
            LongTimers.of(Duration.ofMinutes(5)).toNanos();

    private static final long RENEWAL_NANOS = Duration.ofSeconds(2).toNanos();

    private final EventQueue queue;
    private final Supplier<ParallelFetches> opener;
    private final int maxBytes;
    private final FetchPace.Mirror pace;
    private final Consumer<FetchTarget> ordinary;
    private final Consumer<BrokerConnection> onResponse;
    private final Map<TopicIdPartition, Entry> entries = new HashMap<>();
    private ReadWindow window = ReadWindow.START;
    private @Nullable ParallelFetches fetches;
    private long usedNanos = System.nanoTime();
    /** No read is sent before this time. */
    private long pausedUntilNanos = System.nanoTime();
    /** Reads in flight that their partition no longer needs. */
    private int abandoned;

    private static final class Entry {
        private final TopicIdPartition partition;
        private final ReadAhead ahead;
        private final Allowance allowance;
        /** Size of the partition's latest fetch. It follows the limits, and is small for the first fetch under a limit. */
        private int leastBytes;

        private long usedNanos = System.nanoTime();
        private @Nullable FetchTarget waiting;
        /** Whether rate limits are delaying the next read. */
        private boolean held;
        /** The bytes counted against rate limits for the admitted read; above 0 only during its turn. */
        private int counted;

        private Entry(FetchedPartition answer, Allowance allowance) {
            this.allowance = allowance;
            partition = answer.position().partition();
            ahead = new ReadAhead(answer);
            leastBytes = answer.position().maxBytes();
        }
    }

    /**
     * Creates an instance; no connection is opened before the first read.
     *
     * @param maxBytes of one response
     * @param pace admits the reads
     * @param ordinary fetches the data that cannot be read ahead
     * @param onResponse called before the data of a response is used; may stop partitions
     */
    ReadAheads(
            EventQueue queue,
            Supplier<ParallelFetches> opener,
            int maxBytes,
            FetchPace.Mirror pace,
            Consumer<FetchTarget> ordinary,
            Consumer<BrokerConnection> onResponse) {
        this.onResponse = onResponse;
        this.pace = pace;
        this.queue = queue;
        this.opener = opener;
        this.maxBytes = maxBytes;
        this.ordinary = ordinary;
    }

    /** Records the timing of a response with data. */
    void measured(FetchResult result) {
        if (!paused()) {
            window = window.measured(result.timing(), result.sizeInBytes());
        }
    }

    private boolean paused() {
        return System.nanoTime() - pausedUntilNanos < 0;
    }

    /** Sends no reads for a while. Partitions use the reads in flight, and continue with ordinary fetches. */
    private void pause(long nanos, ReadWindow next) {
        pausedUntilNanos = System.nanoTime() + nanos;
        window = next;
    }

    private void unexpected(Entry entry, String what) {
        if (!paused()) {
            LOG.info("the source of {} is not read ahead for five minutes: {}", entry.partition, what);
            pause(PAUSE_NANOS, window.failed());
        }
    }

    /** Inspects the response to an ordinary fetch, before its listener does, and decides whether to read ahead from its end. */
    void answered(FetchedPartition answer, Allowance allowance) {
        // Without topic ids, each response is validated against the previous one, which takes a fetch between the two.
        if (paused()
                || !window.admits(entries.size())
                || answer.position().partition().topicId().equals(Uuid.ZERO_UUID)
                || !ReadAhead.sound(answer)) {
            return;
        }
        Entry entry = new Entry(answer, allowance);
        if (entry.ahead.bytesLeft() > entry.leastBytes && worthwhile(entry)) {
            stop(entry.partition);
            entries.put(entry.partition, entry);
        }
    }

    /** Takes over a fetch; returns false if it must be an ordinary fetch. */
    boolean take(FetchTarget target) {
        Entry entry = entries.get(target.position().partition());
        if (entry == null) {
            return false;
        }
        if (entry.ahead.continuesAt(target.position())) {
            entry.waiting = target;
            entry.leastBytes = target.position().maxBytes();
            entry.ahead.dropPassed();
            pump();
            if (entry.held || !entry.ahead.blocked()) {
                // Posted, because the runner is not ready for a response yet.
                queue.post(() -> deliver(entry));
                return true;
            }
        }
        stop(entry.partition);
        return false;
    }

    /** Stops reading a partition. Unknown partitions are ignored. */
    void stop(TopicIdPartition partition) {
        Entry entry = entries.remove(partition);
        if (entry != null) {
            entry.waiting = null;
            abandoned += entry.ahead.underWay();
            entry.ahead.close();
        }
    }

    /** The number of partitions that are waiting for read-ahead data. */
    int waiting() {
        return (int)
                entries.values().stream().filter(entry -> entry.waiting != null).count();
    }

    /** Releases the memory of stalled partitions, and occasionally measures the link again. Must be called periodically. */
    void expire() {
        long now = System.nanoTime();
        for (Entry entry : List.copyOf(entries.values())) {
            // A waiting partition gets a response or, after the request timeout, a failure.
            if (entry.waiting == null && now - entry.usedNanos > PATIENCE_NANOS) {
                stop(entry.partition);
            }
        }
        if (now - pausedUntilNanos > RENEWED_NANOS) {
            pause(RENEWAL_NANOS, window.renewed());
        }
        if (fetches != null && entries.isEmpty() && now - usedNanos > PATIENCE_NANOS) {
            fetches.close();
            fetches = null;
        }
    }

    private void deliver(Entry entry) {
        FetchTarget target = entry.waiting;
        if (target == null) {
            return;
        }
        FetchedPartition part = entry.ahead.take(target.position());
        if (part != null) {
            entry.waiting = null;
            entry.usedNanos = System.nanoTime();
            target.listener().fetched(part);
        }
    }

    /** Sends as many reads as the window and memory allow, starting with the partitions that have the fewest. */
    private void pump() {
        while (sendNext()) {
            usedNanos = System.nanoTime();
        }
    }

    private int readBytes(Entry entry) {
        // Under a limit, smaller reads spread the load more evenly.
        int efficient = pace.smallest(entry.allowance) == 0 ? window.efficientBytes() : 0;
        return window.readBytes(entry.ahead.batchBytes(), Math.max(entry.leastBytes, efficient), maxBytes);
    }

    private boolean worthwhile(Entry entry) {
        int bytes = readBytes(entry);
        long limit = pace.smallest(entry.allowance);
        // One read must not delay the others for long.
        return window.worthwhile(entry.ahead.batchBytes(), bytes) && (limit == 0 || bytes < limit / 2);
    }

    private boolean sendNext() {
        if (paused() || !window.known()) {
            return false;
        }
        int all = abandoned
                + entries.values().stream()
                        .mapToInt(entry -> entry.ahead.reads())
                        .sum();
        List<Entry> allowed = entries.values().stream()
                .filter(this::worthwhile)
                .filter(entry -> window.allows(entry.ahead.reads(), all, entries.size())
                        // Regardless of the number of reads: the others are useless without this one.
                        || (entry.ahead.reads() > 0 && entry.ahead.blocked()))
                .sorted(Comparator.comparingInt(entry -> entry.ahead.reads()))
                .toList();
        for (Entry entry : allowed) {
            ReadAhead.Read read = entry.ahead.next(readBytes(entry));
            if (read != null && mayRead(entry, read.position().maxBytes())) {
                return send(entry, read);
            } else if (read != null) {
                entry.ahead.remove(read);
            }
        }
        return false;
    }

    private boolean mayRead(Entry entry, int bytes) {
        if (entry.counted > 0) {
            pace.spent(bytes - entry.counted, true, entry.allowance);
            entry.counted = 0;
            return true;
        }
        if (!entry.held) {
            entry.held = !pace.turn(bytes, true, entry.allowance, () -> queue.post(() -> turned(entry, bytes)));
            return !entry.held;
        }
        return false;
    }

    private void turned(Entry entry, int bytes) {
        entry.held = false;
        entry.counted = bytes;
        pump();
        pace.spent(-entry.counted, true, entry.allowance);
        entry.counted = 0;
        giveUpIfBlocked(entry);
    }

    private boolean send(Entry entry, ReadAhead.Read read) {
        if (fetches == null) {
            fetches = opener.get();
        }
        Optional<CompletableFuture<FetchResult>> sent = fetches.fetch(read.position());
        if (sent.isEmpty()) {
            pace.spent(-read.position().maxBytes(), true, entry.allowance);
            entry.ahead.remove(read);
            return false;
        }
        var _ = sent.get().whenComplete((result, problem) -> {
            if (!queue.post(() -> arrived(entry, read, result, problem)) && result != null) {
                result.close();
            }
        });
        return true;
    }

    private void arrived(Entry entry, ReadAhead.Read read, @Nullable FetchResult result, @Nullable Throwable problem) {
        pace.spent((result == null ? 0 : result.sizeInBytes()) - read.position().maxBytes(), true, entry.allowance);
        if (result != null) {
            onResponse.accept(result.connection());
        }
        if (!entry.equals(entries.get(entry.partition))) {
            abandoned--;
            if (result != null) {
                result.close();
            }
            return;
        }
        boolean copyWaits = entry.waiting != null && !entry.held && !entry.ahead.ready();
        if (result != null
                && result.partitions().size() == 1
                && entry.ahead.arrived(read, result.partitions().get(0))) {
            adapt(result, copyWaits);
        } else {
            entry.ahead.remove(read);
            unexpected(entry, problem == null ? unusable(result) : String.valueOf(problem.getMessage()));
        }
        deliver(entry);
        pump();
        giveUpIfBlocked(entry);
    }

    private void giveUpIfBlocked(Entry entry) {
        if (entry.waiting != null && !entry.held && entry.ahead.blocked()) {
            giveUp(entry, "nothing left, or no memory for what is missing");
        }
    }

    private void adapt(FetchResult result, boolean copyWaits) {
        if (paused()) {
            return;
        }
        measured(result);
        int unused =
                entries.values().stream().mapToInt(one -> one.ahead.unused()).sum();
        window = window.arrived(result.timing(), result.sizeInBytes(), copyWaits, unused);
    }

    /** Closes a response and describes its problem. */
    private static String unusable(@Nullable FetchResult result) {
        if (result == null) {
            return "no answer";
        }
        // A broker responds like this when a client exceeds its quota.
        String what = result.partitions().isEmpty()
                ? "an answer without partitions, as over a quota"
                : "an answer without usable data, " + result.partitions().get(0).error();
        result.close();
        return what;
    }

    private void giveUp(Entry entry, String why) {
        FetchTarget target = entry.waiting;
        LOG.debug("{} is not read ahead any more: {}; {}", entry.partition, why, window);
        stop(entry.partition);
        if (target != null) {
            ordinary.accept(target);
        }
    }

    @Override
    public void close() {
        List.copyOf(entries.keySet()).forEach(this::stop);
        if (fetches != null) {
            fetches.close();
            fetches = null;
        }
    }
}
