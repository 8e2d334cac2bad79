// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.statemachine.Effect;
import io.kmirrord.statemachine.PartitionState;
import io.kmirrord.statemachine.PreparingJob;
import io.kmirrord.statemachine.Touch;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Keeps the starting partitions of a mirror together, so that they share their state transactions and metadata writes (decision 0022).
 * A partition waits before such a write until the others have reached one too. Only a start waits: a stop ends the wait of its partition,
 * and replication that continues under a new leader has none. Thread-safe; does not block.
 */
final class SharedSteps {
    /** The partitions of a command join within this time of each other. */
    static final Duration TICK = Duration.ofMillis(20);
    /** After this time without any progress, the missing partitions are slow or stuck. They are not awaited until their next step. */
    static final Duration STALLED = Duration.ofMillis(1_500);

    /** Bounds the wait if partitions keep joining. Far above what a step of thousands of partitions takes on slow cores. */
    static final Duration LONGEST = Duration.ofSeconds(30);

    private final LongSupplier nanos;
    private final Executor nextTick;
    /** Has an entry for each mirror with starting partitions. Guarded by this, as are the groups. */
    private final Map<String, Group> groups = new HashMap<>();

    SharedSteps() {
        this(
                System::nanoTime,
                CompletableFuture.delayedExecutor(TICK.toMillis(), TimeUnit.MILLISECONDS, Runnable::run));
    }

    /** @param nextTick runs a task after {@link #TICK} */
    SharedSteps(LongSupplier nanos, Executor nextTick) {
        this.nanos = nanos;
        this.nextTick = nextTick;
    }

    private static final class Group {
        final Map<MirrorPartition, PreparingJob> starting = new HashMap<>();
        final Map<MirrorPartition, CompletableFuture<Void>> waiting = new LinkedHashMap<>();
        long progressNanos;
        long waitingSinceNanos;
        boolean ticking;

        boolean isDue(long nowNanos) {
            long quietNanos = nowNanos - progressNanos;
            if (quietNanos >= STALLED.toNanos() && !waiting.isEmpty()) {
                starting.keySet().retainAll(waiting.keySet());
            }
            return (waiting.size() == starting.size() && quietNanos >= TICK.toNanos())
                    || nowNanos - waitingSinceNanos >= LONGEST.toNanos();
        }
    }

    /**
     * Records a partition's state after a step. A partition counts as starting until its first fetch, because the step to MIRRORING has
     * writes too.
     */
    void moved(MirrorPartition partition, PartitionState state) {
        if (state instanceof PartitionState.Preparing preparing
                && preparing.core().memory().touch() != Touch.MIRRORED) {
            join(partition, preparing.job());
        } else if (!(state instanceof PartitionState.Mirroring)) {
            leave(partition);
        }
    }

    /** Adds a starting partition, or records its progress. An event that leaves it in the same job is no progress. */
    synchronized void join(MirrorPartition partition, PreparingJob job) {
        Group group = groups.computeIfAbsent(partition.id().mirror(), mirror -> new Group());
        if (!job.equals(group.starting.put(partition, job))) {
            group.progressNanos = nanos.getAsLong();
        }
    }

    /** Ends the partition's wait, if any. The others no longer wait for it. */
    synchronized void leave(MirrorPartition partition) {
        Group group = groups.get(partition.id().mirror());
        if (group == null || group.starting.remove(partition) == null) {
            return;
        }
        CompletableFuture<Void> turn = group.waiting.remove(partition);
        if (turn != null) {
            turn.complete(null);
        }
        if (group.starting.isEmpty()) {
            groups.remove(partition.id().mirror());
        }
    }

    /**
     * Returns when an effect may start. Completes on any thread; a dependent action must not block.
     *
     * @param first whether it is the first effect of its step. A later one follows a write that the partitions have just shared
     */
    synchronized CompletableFuture<Void> before(MirrorPartition partition, Effect effect, boolean first) {
        if (effect instanceof Effect.StartFetcher) {
            leave(partition);
        }
        Group group = groups.get(partition.id().mirror());
        if (group == null || !group.starting.containsKey(partition) || !first || !isShared(effect)) {
            return CompletableFuture.completedFuture(null);
        }
        if (group.waiting.isEmpty()) {
            group.waitingSinceNanos = nanos.getAsLong();
        }
        if (!group.ticking) {
            group.ticking = true;
            nextTick.execute(() -> tick(group));
        }
        return group.waiting.computeIfAbsent(partition, key -> new CompletableFuture<>());
    }

    private static boolean isShared(Effect effect) {
        return effect instanceof Effect.PersistState
                || effect instanceof Effect.PutFence
                || effect instanceof Effect.RaiseEpoch;
    }

    private synchronized void tick(Group group) {
        if (group.isDue(nanos.getAsLong())) {
            List<CompletableFuture<Void>> turns = List.copyOf(group.waiting.values());
            group.waiting.clear();
            turns.forEach(turn -> turn.complete(null));
        }
        group.ticking = !group.waiting.isEmpty();
        if (group.ticking) {
            nextTick.execute(() -> tick(group));
        }
    }
}
