// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.Effect;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.FencePhase;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.PreparingJob;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class SharedStepsTest {
    private static final EffectId ID = new EffectId(1, 1, 1);
    private static final Effect WRITE = new Effect.PutFence(ID, FencePhase.PREPARING, false);
    private static final PreparingJob JOB = new PreparingJob.CheckingSource();
    private static final MirrorPartition FIRST = partition("west", 0);
    private static final MirrorPartition SECOND = partition("west", 1);

    private final Queue<Runnable> ticks = new ArrayDeque<>();
    private long nanos;
    private final SharedSteps steps = new SharedSteps(() -> nanos, ticks::add);

    private static MirrorPartition partition(String mirror, int number) {
        return new MirrorPartition(new PartitionId(mirror, new UUID(1, 2), number), "orders");
    }

    @BeforeEach
    void start() {
        steps.join(FIRST, JOB);
        steps.join(SECOND, JOB);
    }

    private void pass(Duration time) {
        for (long left = time.dividedBy(SharedSteps.TICK); left > 0; left--) {
            nanos += SharedSteps.TICK.toNanos();
            for (int due = ticks.size(); due > 0; due--) {
                ticks.remove().run();
            }
        }
    }

    @Test
    void aWriteWaitsUntilEveryStartingPartitionHasReachedOne() {
        CompletableFuture<Void> first = steps.before(FIRST, WRITE, true);
        pass(SharedSteps.STALLED.minus(SharedSteps.TICK));
        assertThat(first).isNotDone();

        CompletableFuture<Void> second = steps.before(SECOND, new Effect.RaiseEpoch(ID, 2), true);
        pass(SharedSteps.TICK);

        assertThat(first).isCompleted();
        assertThat(second).isCompleted();
        assertThat(ticks).as("no timer runs while nothing waits").isEmpty();
    }

    @Test
    void aStuckPartitionDelaysTheOthersOnlyOnce() {
        CompletableFuture<Void> first = steps.before(FIRST, WRITE, true);
        pass(SharedSteps.STALLED);
        assertThat(first).isCompleted();

        steps.join(FIRST, JOB);
        CompletableFuture<Void> next = steps.before(FIRST, WRITE, true);
        pass(SharedSteps.TICK);

        assertThat(next).isCompleted();
    }

    @Test
    void eventsWithoutProgressDoNotExtendTheWait() {
        CompletableFuture<Void> first = steps.before(FIRST, WRITE, true);
        for (long left = SharedSteps.STALLED.dividedBy(SharedSteps.TICK); left > 0; left--) {
            steps.join(SECOND, JOB);
            pass(SharedSteps.TICK);
        }
        assertThat(first).isCompleted();
    }

    @Test
    void slowPartitionsShareOneWriteWhileTheyProgress() {
        List<MirrorPartition> all = IntStream.range(0, 1_000)
                .mapToObj(number -> partition("west", number))
                .toList();
        all.forEach(partition -> steps.join(partition, JOB));
        Set<Long> writes = new HashSet<>();
        for (MirrorPartition partition : all) {
            steps.join(partition, new PreparingJob.RaisingEpoch(1));
            var _ = steps.before(partition, WRITE, true).thenRun(() -> writes.add(nanos));
            pass(SharedSteps.TICK);
        }
        assertThat(writes).hasSize(1);
    }

    @Test
    void theWaitEndsAlthoughOthersKeepMakingProgress() {
        CompletableFuture<Void> first = steps.before(FIRST, WRITE, true);

        for (long left = SharedSteps.LONGEST.dividedBy(SharedSteps.TICK); left > 0; left--) {
            assertThat(first).isNotDone();
            steps.join(SECOND, new PreparingJob.RaisingEpoch((int) left));
            pass(SharedSteps.TICK);
        }

        assertThat(first).isCompleted();
    }

    @Test
    void aPartitionThatLeavesNeitherWaitsNorIsAwaited() {
        CompletableFuture<Void> first = steps.before(FIRST, WRITE, true);
        steps.leave(FIRST);
        assertThat(first).isCompleted();
        assertThat(steps.before(FIRST, WRITE, true)).isCompleted();

        CompletableFuture<Void> second = steps.before(SECOND, WRITE, true);
        pass(SharedSteps.TICK);
        assertThat(second).isCompleted();
    }

    @Test
    void anotherMirrorIsNotAwaited() {
        MirrorPartition other = partition("north", 0);
        steps.join(other, JOB);
        CompletableFuture<Void> first = steps.before(FIRST, WRITE, true);
        CompletableFuture<Void> alone = steps.before(other, WRITE, true);

        pass(SharedSteps.TICK);

        assertThat(alone).isCompleted();
        assertThat(first).isNotDone();
    }

    @Test
    void readsAndTheLaterWritesOfAStepDoNotWait() {
        assertThat(steps.before(FIRST, new Effect.DescribeLog(ID), true)).isCompleted();
        assertThat(steps.before(FIRST, WRITE, false)).isCompleted();
    }
}
