// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.claims.Step.Action;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A change to the generator gives every seed another script, so the seeds of the shard must then be chosen again. */
final class StepTest {
    private final List<List<Action>> scripts = Stream.of(ClaimsIT.SEEDS.split(","))
            .map(seed ->
                    Step.script(Long.parseLong(seed)).stream().map(Step::action).toList())
            .toList();

    @Test
    void theSeedsOfTheShardContainEveryAction() {
        assertThat(scripts.stream().flatMap(List::stream)).contains(Action.values());
    }

    @Test
    void theSeedsOfTheShardContainEachKnownCauseOfAFalseClaim() {
        for (List<Action> cause : List.of(
                List.of(Action.SLOW_PRODUCER, Action.PROMOTE),
                List.of(Action.OPEN_TRANSACTION, Action.PROMOTE),
                List.of(Action.NEW_TOPIC, Action.PROMOTE),
                List.of(Action.SLOW_PRODUCER, Action.SWITCHOVER),
                List.of(Action.OPEN_TRANSACTION, Action.SWITCHOVER),
                List.of(Action.PAUSE, Action.PLAN),
                List.of(Action.AUTO_CREATED_TOPIC, Action.PLAN))) {
            assertThat(scripts).anySatisfy(script -> assertThat(script).containsSequence(cause));
        }
    }
}
