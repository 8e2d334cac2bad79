// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.claims.AdminScenario.Purpose;
import io.kmirrord.it.claims.AdminStep.Kind;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** As {@link ScenarioTest}, for the seeds with another administrator. */
final class AdminScenarioTest {
    private static final int SEARCHED_SEEDS = 2_000_000;

    private final List<AdminScenario> pinned = Stream.of(ClaimsIT.ADMIN_SEEDS.split(","))
            .map(seed -> AdminScenario.of(Long.parseLong(seed)))
            .toList();

    @Test
    void aSeedDeterminesItsScenario() {
        assertThat(pinned)
                .allSatisfy(scenario ->
                        assertThat(AdminScenario.of(scenario.clusters().seed())).isEqualTo(scenario));
    }

    @Test
    void theSeedsOfTheShardContainEveryChoice() {
        Map<String, Predicate<AdminScenario>> cases = new LinkedHashMap<>();
        for (Kind kind : Kind.values()) {
            cases.put(kind.name(), scenario -> scenario.script().stream().anyMatch(step -> step.kind() == kind));
        }
        cases.put(
                "a change during a move",
                scenario -> scenario.script().stream()
                        .anyMatch(step -> !step.meanwhile().isEmpty()));
        assertThat(uncovered(cases)).isEmpty();
    }

    @Test
    void theSeedsOfTheShardContainEachKnownCauseOfAFalseClaim() {
        assertThat(uncovered(causes())).isEmpty();
    }

    static Map<String, Predicate<AdminScenario>> causes() {
        Map<String, Predicate<AdminScenario>> cases = new LinkedHashMap<>();
        cases.put("a deleted mirror topic", meets(1, Purpose.EVENTS, "DELETE t1 on the standby, FAILOVER"));
        cases.put("a colliding name", meets(3, Purpose.EVENTS, "COLLIDE t3, FAILOVER"));
        cases.put("a reused name", meets(1, Purpose.EVENTS, "RETIRE t1, CREATE t1 on the active, FAILOVER"));
        cases.put(
                "compaction after a failover",
                meets(
                        1,
                        Purpose.QUEUE,
                        "FAILOVER, CONFIGURE t1 on the active cleanup.policy=compact, FAILBACK, SWITCHOVER"));
        cases.put(
                "a compacted mirror topic",
                meets(1, Purpose.EVENTS, "CONFIGURE t1 on the standby cleanup.policy=compact, PROMOTE"));
        cases.put(
                "a mirror topic with a short retention",
                meets(1, Purpose.EVENTS, "CONFIGURE t1 on the standby retention.ms=1000, PROMOTE"));
        cases.put("a widened mirror topic", meets(2, Purpose.EVENTS, "WIDEN t2 on the standby, PROMOTE"));
        return cases;
    }

    /** Selects the scenarios in which a topic meets exactly these changes and moves. */
    private static Predicate<AdminScenario> meets(int topic, Purpose purpose, String steps) {
        return scenario -> scenario.topics().get(topic) == purpose
                && Collections.disjoint(scenario.options(), Set.of(Option.PREFIX, Option.CONSISTENT))
                && scenario.script().stream()
                        .filter(step -> switch (step.kind()) {
                            case WRITE, KILL_DAEMON, SETTLE -> false;
                            case FAILOVER, PROMOTE, SWITCHOVER, FAILBACK -> true;
                            default -> step.topic() == topic;
                        })
                        .map(AdminStep::toString)
                        .collect(Collectors.joining(", "))
                        .equals(steps);
    }

    /** Returns the cases that no pinned seed has, each with the lowest seed that has it on single brokers. */
    private Map<String, List<Long>> uncovered(Map<String, Predicate<AdminScenario>> cases) {
        Map<String, List<Long>> candidates = new LinkedHashMap<>();
        cases.forEach((name, covers) -> {
            if (pinned.stream().noneMatch(covers)) {
                candidates.put(
                        name,
                        LongStream.range(AdminScenario.FIRST_SEED, AdminScenario.FIRST_SEED + SEARCHED_SEEDS)
                                .filter(seed -> Scenario.of(seed).layout() == Layout.ONE_TO_ONE
                                        && covers.test(AdminScenario.of(seed)))
                                .limit(1)
                                .boxed()
                                .toList());
            }
        });
        return candidates;
    }
}
