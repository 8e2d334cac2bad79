// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.fake.RecordedStates;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Effect;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.EffectName;
import io.kmirrord.statemachine.Event;
import io.kmirrord.statemachine.FencePhase;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.PartitionState;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The ordering contract of effects. */
final class EffectQueueTest {
    private static final EffectId ONE = new EffectId(1, 2, 3);
    private static final EffectId TWO = new EffectId(1, 2, 4);
    private static final Effect FENCE = new Effect.PutFence(ONE, FencePhase.MIRRORING, false);
    private static final Effect DESCRIBE = new Effect.DescribeLog(ONE);
    private static final Effect STOP = new Effect.StopFetcher(TWO);
    private static final Effect RETRY = new Effect.ScheduleRetry(TWO, 1);

    private static final PartitionId ID = new PartitionId("m", new UUID(1, 2), 0);
    private static final MirrorPartition PARTITION = new MirrorPartition(ID, "t");
    private static final PartitionState STATE = new PartitionState.Unknown(ID);

    private final List<String> observed = new ArrayList<>();
    private final EventQueue queue = new EventQueue("kmirrord-shard-0");
    private final List<Effect> begun = new ArrayList<>();
    private final List<CompletableFuture<Optional<Event>>> answers = new ArrayList<>();
    private final List<Event> reported = new ArrayList<>();
    private final EffectQueue line = new EffectQueue(
            queue,
            effect -> {
                begun.add(effect);
                CompletableFuture<Optional<Event>> answer = new CompletableFuture<>();
                answers.add(answer);
                return answer;
            },
            problem -> new Failure(FailureCode.UNEXPECTED, String.valueOf(problem.getMessage())),
            reported::add,
            PARTITION,
            new EffectObserver() {
                @Override
                public void begins(MirrorPartition partition, EffectName effect) {
                    observed.add("before " + partition + " " + effect);
                }

                @Override
                public void ended(MirrorPartition partition, EffectName effect) {
                    observed.add("after " + partition + " " + effect);
                }
            },
            new SharedSteps());

    @AfterEach
    void close() {
        queue.close();
    }

    private void run(Runnable step) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        queue.post(() -> {
            step.run();
            done.complete(null);
        });
        done.join();
        // The step's completions were posted to the queue after it.
        CompletableFuture<Void> settled = new CompletableFuture<>();
        queue.post(() -> settled.complete(null));
        settled.join();
    }

    private void answer(int number, Event event) {
        run(() -> answers.get(number).complete(Optional.of(event)));
    }

    @Test
    void anEffectStartsAfterItsPredecessorAndOnlyTheLastResultIsReported() {
        run(() -> line.add(STATE, List.of(FENCE, DESCRIBE)));
        assertThat(begun).containsExactly(FENCE);
        answer(0, new Event.FencePut(ONE, -1));
        assertThat(begun).containsExactly(FENCE, DESCRIBE);
        assertThat(reported).as("only the last effect of a list is reported").isEmpty();
        Event last = new Event.BarrierReached(ONE);
        answer(1, last);
        assertThat(reported).containsExactly(last);
    }

    @Test
    void theListOfALaterStepWaitsForTheOneBefore() {
        run(() -> line.add(STATE, List.of(FENCE)));
        run(() -> line.add(STATE, List.of(STOP, RETRY)));
        assertThat(begun).containsExactly(FENCE);
        answer(0, new Event.FencePut(ONE, -1));
        assertThat(begun).containsExactly(FENCE, STOP);
        Event stopped = new Event.FetcherStopped(TWO);
        answer(1, stopped);
        assertThat(reported).as("a subsequent timer has no result of its own").endsWith(stopped);
        assertThat(begun).endsWith(RETRY);
    }

    private static Effect persist(long generation, int step) {
        StateRecord record = RecordedStates.of("m", "t", ID.topicId(), 0, generation, StateName.MIRRORING, null);
        return new Effect.PersistState(
                new EffectId(generation, 2, step),
                ID,
                ((RecordValue.MirrorPartitionState) Objects.requireNonNull(record.value())).state());
    }

    @Test
    void onlyTheLatestOfTheStatesThatAllowNoActionWaitsForTheStateTopic() {
        run(() -> {
            IntStream.rangeClosed(0, 1_000).forEach(step -> line.add(STATE, List.of(persist(1, step))));
            line.add(STATE, List.of(persist(2, 1)));
            line.add(STATE, List.of(persist(2, 2), FENCE));
            line.add(STATE, List.of(persist(2, 3)));
        });

        for (int number = 0; number < 6; number++) {
            CompletableFuture<Optional<Event>> written = answers.get(number);
            run(() -> written.complete(Optional.empty()));
        }

        assertThat(begun)
                .containsExactly(persist(1, 0), persist(1, 1_000), persist(2, 1), persist(2, 2), FENCE, persist(2, 3));
    }

    @Test
    void aFailureDropsTheRestOfItsListAndTheNextListContinues() {
        run(() -> line.add(STATE, List.of(FENCE, DESCRIBE)));
        run(() -> line.add(STATE, List.of(STOP)));
        run(() -> answers.get(0).completeExceptionally(new IllegalStateException("no")));
        assertThat(reported).containsExactly(new Event.EffectFailed(ONE, new Failure(FailureCode.UNEXPECTED, "no")));
        assertThat(begun).containsExactly(FENCE, STOP);
    }

    @Test
    void anAbandonDiscardsTheResultsOfEffectsInFlight() {
        run(() -> line.add(STATE, List.of(FENCE, DESCRIBE)));
        run(line::abandon);
        answer(0, new Event.FencePut(ONE, -1));
        assertThat(reported).isEmpty();
        assertThat(begun).containsExactly(FENCE);
        run(() -> line.add(STATE, List.of(STOP)));
        assertThat(begun).containsExactly(FENCE, STOP);
    }

    @Test
    void theObserverIsNotifiedBeforeEachEffectAndWhenItEndsOrFails() {
        run(() -> line.add(STATE, List.of(FENCE, DESCRIBE, STOP)));
        assertThat(observed).containsExactly("before m/t-0 UNKNOWN PutFence");
        answer(0, new Event.FencePut(ONE, -1));
        run(() -> answers.get(1).completeExceptionally(new IllegalStateException("no")));
        assertThat(observed)
                .containsExactly(
                        "before m/t-0 UNKNOWN PutFence",
                        "after m/t-0 UNKNOWN PutFence",
                        "before m/t-0 UNKNOWN DescribeLog",
                        "after m/t-0 UNKNOWN DescribeLog");
    }

    @Test
    void theObserverIsAlsoNotifiedWhenAnAbandonedEffectEnds() {
        run(() -> line.add(STATE, List.of(FENCE)));
        run(line::abandon);
        answer(0, new Event.FencePut(ONE, -1));
        assertThat(observed).containsExactly("before m/t-0 UNKNOWN PutFence", "after m/t-0 UNKNOWN PutFence");
        assertThat(reported).isEmpty();
    }
}
