// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.partition;

import io.kmirrord.bridge.wire.Response;
import io.kmirrord.statemachine.Effect;
import io.kmirrord.statemachine.Event;
import io.kmirrord.statetopic.kafka.Threads;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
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
 * response in series, under a lock that its metadata thread needs too. Thread-safe; does not block.
 */
final class TruncationPacer {
    static final int AT_ONCE = 4;

    /** Counts from a follower's last fetch, so that all partitions together wait only once for a frozen one. */
    static final long SILENCE_MS = 20_000;

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final Logger LOG = LoggerFactory.getLogger(TruncationPacer.class);

    private final BridgeEffects local;
    private final Executor threads = Threads.pool("kmirrord-truncate", AT_ONCE);

    /** The truncations that have not been sent, oldest first. Guarded by this. */
    private final Map<MirrorPartition, Queued> queued = new LinkedHashMap<>();

    /** The queued partitions for which a stop waits. Guarded by this. */
    private final Set<MirrorPartition> urgent = new LinkedHashSet<>();

    private record Queued(Effect.Truncate effect, CompletableFuture<Response.Cut> result) {}

    TruncationPacer(BridgeEffects local) {
        this.local = local;
    }

    /** Completes when the leader has truncated. A partition has one truncation at a time. */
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
    }

    /** Moves a partition's queued truncation, if any, ahead of the others, so that a failover does not wait for another mirror's failback. */
    synchronized void expedite(MirrorPartition partition) {
        if (queued.containsKey(partition)) {
            urgent.add(partition);
        }
    }

    private synchronized CompletableFuture<Response.Cut> enqueue(MirrorPartition partition, Effect.Truncate effect) {
        CompletableFuture<Response.Cut> result = new CompletableFuture<>();
        queued.put(partition, new Queued(effect, result));
        threads.execute(this::runNext);
        return result;
    }

    private void runNext() {
        MirrorPartition partition;
        Queued next;
        CompletableFuture<Response.Cut> sent;
        synchronized (this) {
            if (queued.isEmpty()) {
                return;
            }
            partition = (urgent.isEmpty() ? queued.keySet() : urgent).iterator().next();
            urgent.remove(partition);
            next = Objects.requireNonNull(queued.remove(partition));
            sent = local.truncate(partition, next.effect());
        }
        try {
            next.result().complete(sent.join());
        } catch (RuntimeException e) {
            next.result().completeExceptionally(e);
            return;
        }
        awaitFollowers(partition);
    }

    private void awaitFollowers(MirrorPartition partition) {
        try {
            while (isAheadOfAFollower(local.describe(partition.bridgeId()).join())) {
                LockSupport.parkNanos(POLL_NANOS);
            }
        } catch (CompletionException e) {
            LOG.debug(
                    "{}: the next truncation does not wait for its followers, which the barrier checks", partition, e);
        }
    }

    /** Kafka records no fetch from above the log end, so a follower that does not truncate becomes silent. */
    private static boolean isAheadOfAFollower(Response.PartitionDescription log) {
        // The first replica is the leader, with the broker's current time.
        return log.replicas().stream()
                .anyMatch(replica -> replica.inSync()
                        && replica.logEndOffset() > log.logEndOffset()
                        && Math.abs(log.replicas().get(0).lastFetchTimeMs() - replica.lastFetchTimeMs()) < SILENCE_MS);
    }
}
