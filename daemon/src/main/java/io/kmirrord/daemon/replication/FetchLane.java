// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.replication;

import io.kmirrord.daemon.shard.CpuShare;
import io.kmirrord.daemon.shard.EventQueue;
import io.kmirrord.protocol.ErrorCategory;
import io.kmirrord.protocol.FetchPosition;
import io.kmirrord.protocol.FetchResult;
import io.kmirrord.protocol.FetchSession;
import io.kmirrord.protocol.FetchedPartition;
import io.kmirrord.protocol.WireException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one fetch session for a changing set of partitions. One request at a time. Confined to the shard's queue. */
final class FetchLane implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(FetchLane.class);
    /** One broken connection is not reported as a failure; the session backs off before it connects again. */
    private static final int SILENT_FAILURES = 1;

    private static final Duration UNCHANGED_EVERY = Duration.ofSeconds(1);

    private static final long SPACING_NANOS_PER_PARTITION = 20_000;
    private static final long MOST_SPACING_NANOS = 10_000_000;

    /** A timer costs more than a shorter pause saves. */
    private static final long LEAST_PAUSE_NANOS = 1_000_000;

    private static final int SMALL_RESPONSE_BYTES = 64 << 10;

    private final EventQueue queue;
    private final Supplier<FetchSession> opener;
    private final BrokerFetcher owner;
    private final Runnable refresh;
    private final Map<TopicIdPartition, Wanted> wanted = new LinkedHashMap<>();
    /** To be named in the next request. */
    private final Set<TopicIdPartition> changed = new HashSet<>();
    /** To be forgotten with the next request. */
    private final Set<TopicIdPartition> removed = new HashSet<>();
    /** Named in a request whose response had no records for them, with the {@link System#nanoTime} of that response; oldest first. */
    private final Map<FetchTarget, Long> cold = new LinkedHashMap<>();

    /** Of all partitions in the session. */
    private final Map<TopicIdPartition, SourceLog> known = new HashMap<>();

    private @Nullable FetchSession session;
    /** Named in the request under way. */
    private List<FetchTarget> named = List.of();

    private boolean waiting;
    private boolean pausing;
    private long sentNanos;
    private boolean closed;
    private int failures;
    /** Of the session, at its last response; 0 before the first. */
    private int connections;

    private @Nullable Long answeredNanos;
    private final CpuShare share = new CpuShare();
    private long unchangedNanos = System.nanoTime();

    /** Last answer of the session: it names a partition again only when one of these changes, or with data. */
    private static final class SourceLog {
        /** -1 before an answer. */
        private long highWatermark = -1;

        private long start = -1;
    }

    private record Wanted(FetchTarget target, SourceLog log) {}

    FetchLane(EventQueue queue, Supplier<FetchSession> opener, BrokerFetcher owner, Runnable refresh) {
        this.queue = queue;
        this.opener = opener;
        this.owner = owner;
        this.refresh = refresh;
    }

    void put(FetchTarget target) {
        TopicIdPartition partition = target.position().partition();
        SourceLog log = known.computeIfAbsent(partition, unknown -> new SourceLog());
        Wanted before = wanted.put(partition, new Wanted(target, log));
        if (before != null) {
            cold.remove(before.target());
        }
        changed.add(partition);
        removed.remove(partition);
    }

    void remove(TopicIdPartition partition) {
        Wanted before = wanted.remove(partition);
        if (before != null) {
            cold.remove(before.target());
            changed.remove(partition);
            removed.add(partition);
        }
    }

    boolean idle() {
        return !waiting;
    }

    /** Returns whether the broker has responded in this lane within a time. */
    boolean answeredWithin(Duration time) {
        return answeredNanos != null && System.nanoTime() - answeredNanos < time.toNanos();
    }

    /** Removes and returns the partitions that have had no records for at least {@code patience}. */
    List<FetchTarget> takeCold(Duration patience) {
        long now = System.nanoTime();
        List<FetchTarget> taken = cold.entrySet().stream()
                .takeWhile(entry -> now - entry.getValue() >= patience.toNanos())
                .map(Map.Entry::getKey)
                .toList();
        taken.forEach(target -> remove(target.position().partition()));
        return taken;
    }

    /** Sends the next request, if there is something to ask and no answer is awaited. */
    void pump() {
        if (waiting || pausing || closed || wanted.isEmpty()) {
            return;
        }
        waiting = true;
        sentNanos = System.nanoTime();
        named = changed.stream()
                .map(wanted::get)
                .filter(Objects::nonNull)
                .map(Wanted::target)
                .toList();
        List<FetchPosition> positions =
                named.stream().map(FetchTarget::position).toList();
        List<TopicIdPartition> gone = List.copyOf(removed);
        gone.forEach(known::remove);
        changed.clear();
        removed.clear();
        CompletableFuture<FetchResult> unused = send(positions, gone).whenComplete((result, problem) -> {
            if (!queue.post(() -> answered(result, problem)) && result != null) {
                result.close();
            }
        });
    }

    private CompletableFuture<FetchResult> send(List<FetchPosition> positions, List<TopicIdPartition> gone) {
        try {
            if (session == null) {
                session = opener.get();
                connections = 0;
            }
            return session.fetch(positions, gone);
        } catch (RuntimeException e) {
            // A broker that left the cluster: nothing is known of it any more.
            return CompletableFuture.failedFuture(e);
        }
    }

    private void answered(@Nullable FetchResult result, @Nullable Throwable problem) {
        waiting = false;
        if (result == null) {
            failed(problem);
            if (!closed) {
                owner.interrupted();
            }
        } else if (closed) {
            result.close();
        } else {
            failures = 0;
            noteConnection();
            distribute(result);
        }
        named = List.of();
        owner.idle();
    }

    /** Runs before the listeners get a response, so that the data of a new connection can still be discarded. */
    private void noteConnection() {
        int before = connections;
        connections = Objects.requireNonNull(session).connections();
        answeredNanos = System.nanoTime();
        owner.responded(this, before > 0 && connections > before);
    }

    /**
     * Returns the pause before the next request. The source visits every partition of a session for each request, so a trickle
     * over many partitions is fetched in fewer requests. The time that the last request took
     * counts towards the pause: a distant source has none.
     */
    static Duration pauseAfter(long responseBytes, int partitions, long requestNanos) {
        long nanos = Math.min(MOST_SPACING_NANOS, partitions * SPACING_NANOS_PER_PARTITION) - requestNanos;
        return responseBytes >= SMALL_RESPONSE_BYTES || nanos < LEAST_PAUSE_NANOS
                ? Duration.ZERO
                : Duration.ofNanos(nanos);
    }

    private void pause(Duration time) {
        if (!time.isZero()) {
            pausing = true;
            queue.schedule(
                    () -> {
                        pausing = false;
                        pump();
                    },
                    time);
        }
    }

    private void distribute(FetchResult result) {
        long bytes = result.partitions().stream()
                .mapToLong(answer -> answer.records().readableBytes())
                .sum();
        if (bytes > 0) {
            owner.measured(result);
            pause(pauseAfter(bytes, owner.size(), System.nanoTime() - sentNanos));
        }
        for (FetchedPartition answer : result.partitions()) {
            TopicIdPartition partition = answer.position().partition();
            SourceLog log = known.get(partition);
            if (log != null && answer.error() == Errors.NONE) {
                log.highWatermark = answer.highWatermark();
                log.start = answer.logStartOffset();
            }
            Wanted now = wanted.get(partition);
            if (now == null
                    || changed.contains(partition)
                    || !now.target().position().equals(answer.position())) {
                answer.close();
                continue;
            }
            FetchTarget target = now.target();
            if (ends(answer)) {
                remove(partition);
                owner.done(target, answer.records().readableBytes());
            }
            if (answer.records().isReadable()) {
                owner.answered(target, answer);
            }
            target.listener().fetched(answer);
        }
        for (FetchTarget target : named) {
            if (isAnswered(target)) {
                cold.putIfAbsent(target, System.nanoTime());
            }
        }
        // A throttled response confirms no end offset. Without confirmations, SourceEnds requests the end offsets.
        if (!result.throttled() && System.nanoTime() - unchangedNanos >= 0) {
            share.run(this::reportUnchanged);
            unchangedNanos = System.nanoTime() + unchangedEvery().toNanos();
        }
    }

    /** Pause between two calls of {@link FetchListener#unchanged} for a partition. */
    Duration unchangedEvery() {
        return share.pause(UNCHANGED_EVERY);
    }

    /** Returns whether a target is still wanted after an answer that had nothing new for it. */
    private boolean isAnswered(FetchTarget target) {
        TopicIdPartition partition = target.position().partition();
        Wanted now = wanted.get(partition);
        return now != null && target.equals(now.target()) && !changed.contains(partition);
    }

    private void reportUnchanged() {
        for (Wanted each : List.copyOf(wanted.values())) {
            SourceLog log = each.log();
            // A listener that was called before may have changed what is wanted.
            boolean still = (changed.isEmpty() && removed.isEmpty()) || isAnswered(each.target());
            if (log.highWatermark >= 0 && still) {
                each.target().listener().unchanged(log.highWatermark, log.start);
            }
        }
    }

    private static boolean ends(FetchedPartition answer) {
        return answer.error() != Errors.NONE
                || answer.divergingEpoch() != null
                || answer.records().isReadable();
    }

    private void failed(@Nullable Throwable problem) {
        if (closed) {
            return;
        }
        failures++;
        WireException cause = problem instanceof WireException wire
                ? wire
                : new WireException(ErrorCategory.RETRY, String.valueOf(problem), problem);
        refresh.run();
        // The session keeps its partitions, but a request that never left may not have reached it.
        changed.addAll(wanted.keySet());
        if (failures <= SILENT_FAILURES) {
            LOG.debug("fetch failed, tries again: {}", cause.getMessage());
            return;
        }
        if (session != null) {
            session.close();
            session = null;
            known.clear();
        }
        List<FetchTarget> all = wanted.values().stream().map(Wanted::target).toList();
        for (FetchTarget target : all) {
            remove(target.position().partition());
            owner.done(target, 0);
        }
        all.forEach(target -> target.listener().failed(cause));
    }

    @Override
    public void close() {
        closed = true;
        wanted.clear();
        if (session != null) {
            session.close();
        }
    }
}
