// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.bridge.wire.Response;
import io.kmirrord.statemachine.Effect;
import io.kmirrord.statemachine.Event;
import io.kmirrord.statetopic.kafka.Threads;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the local broker only a few truncations ahead of its followers (decision 0020). A follower truncates all partitions of a fetch
 * response in series, under a lock that its metadata thread needs too.
 *
 * <p>Results are withheld while more truncations are queued. The steps that follow share state transactions, epoch raises and fetches
 * only if their partitions arrive together. Thread-safe; does not block.
 */
final class TruncationPacer {
    static final int AT_ONCE = 4;

    /** A follower's fetch visits all its partitions, and costs more than a short truncation. So many of those share one wait. */
    static final int MAX_SERIES = 16;

    /** The leader's time predicts the follower's, so a series ends once it has taken this long. */
    private static final Duration SERIES_TIME = Duration.ofMillis(250);

    /** Lets the first partitions of a long failback replicate before the last ones are truncated. */
    private static final long MAX_WITHHOLD_MS = 15_000;

    private static final long MIN_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long MAX_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final Logger LOG = LoggerFactory.getLogger(TruncationPacer.class);

    private final BridgeEffects local;
    private final Executor threads = Threads.pool("kmirrord-truncate", AT_ONCE);

    /** The truncations that have not been sent, oldest first. Guarded by this. */
    private final Map<MirrorPartition, Queued> queued = new LinkedHashMap<>();

    /** The queued partitions for which a stop waits. Guarded by this. */
    private final Set<MirrorPartition> urgent = new LinkedHashSet<>();

    private final Wave ordinaryWave = new Wave();
    private final Wave urgentWave = new Wave();
    private final Executor afterMaxWithhold;
    private final Duration seriesTime;

    private record Queued(Effect.Truncate effect, CompletableFuture<Response.Cut> result) {}

    /** Truncations that have been sent, and whose results are released together. Guarded by the pacer. */
    private final class Wave {
        private final Map<MirrorPartition, CompletableFuture<Void>> releases = new LinkedHashMap<>();
        private long number;

        CompletableFuture<Void> add(MirrorPartition partition) {
            if (releases.isEmpty()) {
                long started = ++number;
                afterMaxWithhold.execute(() -> expire(started));
            }
            return releases.computeIfAbsent(partition, key -> new CompletableFuture<>());
        }

        private void expire(long started) {
            synchronized (TruncationPacer.this) {
                if (number == started) {
                    releaseAll();
                }
            }
        }

        void release(MirrorPartition partition) {
            CompletableFuture<Void> release = releases.remove(partition);
            if (release != null) {
                release.complete(null);
            }
        }

        void releaseAll() {
            List.copyOf(releases.keySet()).forEach(this::release);
        }
    }

    TruncationPacer(BridgeEffects local) {
        this(
                local,
                CompletableFuture.delayedExecutor(MAX_WITHHOLD_MS, TimeUnit.MILLISECONDS, Runnable::run),
                SERIES_TIME);
    }

    TruncationPacer(BridgeEffects local, Executor afterMaxWithhold, Duration seriesTime) {
        this.local = local;
        this.afterMaxWithhold = afterMaxWithhold;
        this.seriesTime = seriesTime;
    }

    /** Completes after the leader has truncated. A failure is never withheld. A partition has one truncation at a time. */
    CompletableFuture<Event> truncate(MirrorPartition partition, Effect.Truncate effect) {
        boolean removes = effect.offset() < effect.savedTo();
        CompletableFuture<Response.Cut> result =
                removes ? enqueue(partition, effect) : local.truncate(partition, effect);
        return BridgeEffects.unlessSuperseded(
                result.thenApply(cut -> new Event.CutDone(effect.id(), cut.logEndOffset())));
    }

    /** Cancels a truncation that has not been sent. One that has been sent precedes the partition's later requests in the bridge. */
    synchronized void withdraw(MirrorPartition partition) {
        urgent.remove(partition);
        Queued withdrawn = queued.remove(partition);
        if (withdrawn != null) {
            withdrawn.result().cancel(false);
        }
        releaseCompleteWaves();
    }

    /** Moves a partition's queued truncation, if any, ahead of the others, so that a failover does not wait for another mirror's failback. */
    synchronized void expedite(MirrorPartition partition) {
        if (queued.containsKey(partition)) {
            urgent.add(partition);
        }
        ordinaryWave.release(partition);
    }

    private void releaseCompleteWaves() {
        if (urgent.isEmpty()) {
            urgentWave.releaseAll();
        }
        if (queued.isEmpty()) {
            ordinaryWave.releaseAll();
        }
    }

    private synchronized CompletableFuture<Response.Cut> enqueue(MirrorPartition partition, Effect.Truncate effect) {
        CompletableFuture<Response.Cut> result = new CompletableFuture<>();
        queued.put(partition, new Queued(effect, result));
        threads.execute(this::runSeries);
        return result;
    }

    private void runSeries() {
        long endNanos = System.nanoTime() + seriesTime.toNanos();
        Deque<MirrorPartition> newestFirst = new ArrayDeque<>();
        Optional<MirrorPartition> truncated;
        do {
            truncated = truncateNext();
            truncated.ifPresent(newestFirst::push);
        } while (truncated.isPresent() && newestFirst.size() < MAX_SERIES && System.nanoTime() - endNanos < 0);
        newestFirst.forEach(this::awaitFollowers);
    }

    /** Returns the truncated partition; empty if none is queued, or if the truncation failed. */
    private Optional<MirrorPartition> truncateNext() {
        MirrorPartition partition;
        Queued next;
        CompletableFuture<Response.Cut> sent;
        CompletableFuture<Void> released;
        synchronized (this) {
            if (queued.isEmpty()) {
                return Optional.empty();
            }
            partition = (urgent.isEmpty() ? queued.keySet() : urgent).iterator().next();
            released = (urgent.remove(partition) ? urgentWave : ordinaryWave).add(partition);
            next = Objects.requireNonNull(queued.remove(partition));
            sent = local.truncate(partition, next.effect());
            releaseCompleteWaves();
        }
        try {
            Response.Cut cut = sent.join();
            var _ = released.thenRun(() -> next.result().complete(cut));
        } catch (RuntimeException e) {
            next.result().completeExceptionally(e);
            return Optional.empty();
        }
        return Optional.of(partition);
    }

    private void awaitFollowers(MirrorPartition partition) {
        long startNanos = System.nanoTime();
        try {
            while (isAheadOfAFollower(local.describeLight(partition.bridgeId()).join())) {
                LockSupport.parkNanos(Math.min(MAX_POLL_NANOS, MIN_POLL_NANOS + (System.nanoTime() - startNanos) / 4));
            }
        } catch (CompletionException e) {
            LOG.debug(
                    "{}: the next truncation does not wait for its followers, which the barrier checks", partition, e);
        }
    }

    /** Kafka records no fetch from above the log end, so a follower that does not truncate becomes silent. */
    private static boolean isAheadOfAFollower(Response.PartitionDescription log) {

        return log.replicas().stream()
                .anyMatch(replica -> replica.inSync()
                        && replica.logEndOffset() > log.logEndOffset()
                        && !BridgeEffects.isSilent(log, replica));
    }
}
