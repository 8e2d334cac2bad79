// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.daemon.source.PartitionFailures;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Event;
import io.kmirrord.statemachine.PartitionState;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Delays the retry or recovery of a partition whose authentication has failed, until its source leader has been tried. The partition would
 * otherwise be recorded as MIRRORING first, which {@code recover} reports as success. A stop or pause never waits. Confined to the shard's
 * queue.
 */
final class Reauthentication {
    private final EventQueue queue;
    private final Supplier<CompletableFuture<?>> attempt;
    private final Consumer<Event> proceed;
    private final BiConsumer<Event, Failure> rejected;
    private long leaderships;
    private long desiredStates;

    Reauthentication(
            EventQueue queue,
            Supplier<CompletableFuture<?>> attempt,
            Consumer<Event> proceed,
            BiConsumer<Event, Failure> rejected) {
        this.queue = queue;
        this.attempt = attempt;
        this.proceed = proceed;
        this.rejected = rejected;
    }

    /** Passes an event on, immediately or after an attempt. A desired state that waits is replaced by the next one. */
    void offer(PartitionState state, Event event) {
        if (event instanceof Event.DesiredStateChanged) {
            desiredStates++;
        }
        if (!resumesAfterRejection(state, event)) {
            proceed.accept(event);
            return;
        }
        long leadership = leaderships;
        long desired = desiredStates;
        queue.then(attempt.get(), (response, problem) -> {
            if (leadership != leaderships || (event instanceof Event.DesiredStateChanged && desired != desiredStates)) {
                return;
            }
            Failure failure = problem == null ? null : PartitionFailures.of(problem);
            if (failure != null && failure.code() == FailureCode.SOURCE_UNAUTHENTICATED) {
                rejected.accept(event, failure);
            } else {
                // Replication finds and reports any other problem.
                proceed.accept(event);
            }
        });
    }

    /** Drops the events that wait, because their leadership has ended. */
    void abandon() {
        leaderships++;
    }

    private static boolean resumesAfterRejection(PartitionState state, Event event) {
        return state instanceof PartitionState.Failed failed
                && failed.failure().code() == FailureCode.SOURCE_UNAUTHENTICATED
                && failed.previous() instanceof PartitionState.Mirroring
                && (event instanceof Event.RetryDue
                        || (event instanceof Event.DesiredStateChanged changed
                                && changed.desired().state() == Desired.MIRRORING
                                && changed.desired().generation()
                                        == failed.core().generation()));
    }
}
