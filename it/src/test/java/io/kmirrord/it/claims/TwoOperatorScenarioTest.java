// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.claims.Intervention.Command;
import io.kmirrord.it.claims.TwoOperatorScenario.Task;
import io.kmirrord.it.claims.TwoOperatorScenario.Turn;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** As {@link ScenarioTest}, for the seeds with a second operator. */
final class TwoOperatorScenarioTest {
    private static final int SEARCHED_SEEDS = 100_000;

    private final List<TwoOperatorScenario> pinned = Stream.of(ClaimsIT.TWO_OPERATOR_SEEDS.split(","))
            .map(seed -> TwoOperatorScenario.of(Long.parseLong(seed)))
            .toList();

    @Test
    void aSeedDeterminesItsScenario() {
        assertThat(pinned)
                .allSatisfy(
                        one -> assertThat(TwoOperatorScenario.of(one.seed())).isEqualTo(one));
    }

    @Test
    void theSecondOperatorHasEveryCommandThatNeedsNoFileAndNoName() {
        List<String> others = new Advice(_ -> {}, _ -> {})
                .commands().stream()
                        .filter(name -> !name.endsWith("help"))
                        .filter(name ->
                                Stream.of(Command.values()).noneMatch(one -> (one.line + " ").startsWith(name + " ")))
                        .toList();
        assertThat(others)
                .containsExactlyInAnyOrder(
                        "setup",
                        "apply",
                        "export",
                        "migrate-mm2",
                        "serve",
                        "state export",
                        "state import",
                        "salvage show",
                        "salvage export",
                        "explain");
    }

    @Test
    void theSeedsOfTheShardContainEveryChoiceAndEachKnownCauseOfALoss() {
        Map<String, List<Long>> candidates = new LinkedHashMap<>();
        cases().forEach((name, covers) -> {
            if (pinned.stream().noneMatch(covers)) {
                LongStream seeds = LongStream.range(0, SEARCHED_SEEDS)
                        .map(offset -> TwoOperatorScenario.FIRST_SEED + offset)
                        .filter(seed -> covers.test(TwoOperatorScenario.of(seed)));
                candidates.put(name, seeds.limit(5).boxed().toList());
            }
        });
        assertThat(candidates).isEmpty();
    }

    static Map<String, Predicate<TwoOperatorScenario>> cases() {
        Map<String, Predicate<TwoOperatorScenario>> cases = new LinkedHashMap<>();
        for (Layout layout : List.of(Layout.ONE_TO_ONE, Layout.ONE_TO_THREE)) {
            cases.put(layout.name(), scenario -> scenario.layout() == layout);
        }
        for (Task task : Task.values()) {
            cases.put("a command at " + task, at(task, _ -> true));
        }
        for (Command command : Command.values()) {
            cases.put(command.name(), any(one -> one.command() == command));
        }
        for (Command command :
                List.of(Command.START, Command.STOP, Command.FAILOVER, Command.DRILL, Command.FAILBACK)) {
            cases.put(command + " on the active cluster", any(one -> one.command() == command && one.onActive()));
            cases.put(command + " on the standby", any(one -> one.command() == command && !one.onActive()));
        }
        for (Command move : List.of(Command.SWITCHOVER, Command.PROMOTE)) {
            cases.put(
                    "a cancelled " + move, any(one -> one.command() == move && !one.onActive() && one.cancelAt() > 1));
        }
        for (Task task : List.of(Task.FAILBACK, Task.SWITCHOVER)) {
            cases.put(
                    "a stop during a " + task,
                    turn(turn -> turn.task() == task
                            && turn.meanwhile()
                            && turn.interventions().getFirst().command() == Command.STOP
                            && !turn.interventions().getFirst().onActive()));
        }
        cases.put(
                "a start on the active cluster after a failback",
                at(Task.FAILBACK, one -> one.command() == Command.START && one.onActive()));
        cases.put(
                "stray writes after a cancelled failback",
                at(Task.FAILBACK, one -> one.command() == Command.STOP && !one.onActive())
                        .and(scenario -> scenario.strays() && scenario.replays()));
        cases.put(
                "a prune after a rewind",
                at(Task.FAILOVER, one -> one.command() == Command.PRUNE && one.onActive())
                        .and(TwoOperatorScenario::transactions));
        cases.put(
                "a move of one topic",
                any(one -> one.command() == Command.SWITCHOVER && one.oneTopic() && !one.onActive()));
        cases.put("no replay", scenario -> !scenario.replays());
        return cases;
    }

    private static Predicate<TwoOperatorScenario> turn(Predicate<Turn> condition) {
        return scenario -> scenario.script().stream().anyMatch(condition);
    }

    private static Predicate<TwoOperatorScenario> any(Predicate<Intervention> condition) {
        return turn(turn -> turn.interventions().stream().anyMatch(condition));
    }

    private static Predicate<TwoOperatorScenario> at(Task task, Predicate<Intervention> condition) {
        return turn(turn -> turn.task() == task && turn.interventions().stream().anyMatch(condition));
    }
}
