// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.statemachine.Effect;
import io.kmirrord.statemachine.EffectName;
import io.kmirrord.statemachine.Event;
import io.kmirrord.statemachine.PartitionState;
import io.kmirrord.statemachine.decision.Failure;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs the effects of one partition in order, as {@link Effect} requires. Confined to the shard's queue.
 *
 * <p>When an effect fails, the rest of its list is dropped. {@link #abandon} drops everything, and the results of effects in flight are
 * discarded. A state that only waits to be written is replaced by the next one, so the queue does not grow while the state topic is
 * unavailable.
 */
final class EffectQueue {
    private final EventQueue queue;
    private final Function<Effect, CompletableFuture<Optional<Event>>> runner;
    private final Function<Throwable, Failure> failures;
    private final Consumer<Event> sink;
    private final MirrorPartition partition;
    private final EffectObserver observer;
    private final SharedSteps shared;
    private final Deque<Requested> lists = new ArrayDeque<>();
    private int next;
    private boolean running;
    private long turn;

    /** Effects of one step. */
    private record Requested(PartitionState by, List<Effect> effects) {
        /** Such a state allows no action, and a later one of its name and generation includes it. */
        boolean isReplacedBy(Requested later) {
            return onlyPersists()
                    && later.onlyPersists()
                    && by.name() == later.by.name()
                    && generation() == later.generation();
        }

        private boolean onlyPersists() {
            return effects.size() == 1 && effects.getFirst() instanceof Effect.PersistState;
        }

        private long generation() {
            return effects.getFirst().id().generation();
        }
    }

    /**
     * Creates an empty queue.
     *
     * @param runner called on the queue
     * @param sink called on the queue
     */
    EffectQueue(
            EventQueue queue,
            Function<Effect, CompletableFuture<Optional<Event>>> runner,
            Function<Throwable, Failure> failures,
            Consumer<Event> sink,
            MirrorPartition partition,
            EffectObserver observer,
            SharedSteps shared) {
        this.queue = queue;
        this.runner = runner;
        this.failures = failures;
        this.sink = sink;
        this.partition = partition;
        this.observer = observer;
        this.shared = shared;
    }

    /**
     * Adds the effects of a step.
     *
     * @param by the partition's state after the step
     */
    void add(PartitionState by, List<Effect> effects) {
        shared.moved(partition, by);
        if (!effects.isEmpty()) {
            Requested requested = new Requested(by, effects);
            if (lists.size() > 1 && lists.getLast().isReplacedBy(requested)) {
                lists.removeLast();
            }
            lists.add(requested);
            go();
        }
    }

    void abandon() {
        turn++;
        shared.leave(partition);
        lists.clear();
        next = 0;
        running = false;
    }

    /** Returns the running effect, for status output; null if there is none. */
    @Nullable
    Effect underWay() {
        Requested first = lists.peek();
        return running && first != null ? first.effects().get(next) : null;
    }

    private void go() {
        Requested first = lists.peek();
        if (running || first == null) {
            return;
        }
        running = true;
        long mine = turn;
        Effect effect = first.effects().get(next);
        CompletableFuture<Void> together = shared.before(partition, effect, next == 0);
        if (together.isDone()) {
            start(first.by(), effect);
            return;
        }
        queue.then(together, (nothing, never) -> {
            if (mine == turn) {
                start(first.by(), effect);
            }
        });
    }

    private void start(PartitionState by, Effect effect) {
        long mine = turn;
        EffectName name = EffectName.of(by, effect);
        observer.begins(partition, name);
        queue.then(runner.apply(effect), (answer, problem) -> {
            observer.ended(partition, name);
            if (mine == turn) {
                done(effect, answer == null ? Optional.empty() : answer, problem);
            }
        });
    }

    private void done(Effect effect, Optional<Event> answer, @Nullable Throwable problem) {
        running = false;
        List<Effect> list = lists.element().effects();
        next++;
        boolean ended = problem != null || next == list.size();
        boolean last =
                problem != null || list.subList(next, list.size()).stream().allMatch(EffectQueue::isSilent);
        if (ended) {
            lists.remove();
            next = 0;
        }
        long mine = turn;
        if (problem != null) {
            sink.accept(new Event.EffectFailed(effect.id(), failures.apply(problem)));
        } else if (last && answer.isPresent()) {
            sink.accept(answer.get());
        }
        // The result may have caused an abandon, or effects that are already running.
        if (mine == turn) {
            go();
        }
    }

    /** Returns whether an effect has no result. */
    private static boolean isSilent(Effect effect) {
        return effect instanceof Effect.ScheduleRetry
                || effect instanceof Effect.ReportFailure
                || effect instanceof Effect.ReportGap;
    }
}
