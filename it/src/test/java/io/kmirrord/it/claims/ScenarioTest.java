// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import static io.kmirrord.it.claims.Step.Action.AUTO_CREATED_TOPIC;
import static io.kmirrord.it.claims.Step.Action.DELETE_GROUP;
import static io.kmirrord.it.claims.Step.Action.FAILBACK;
import static io.kmirrord.it.claims.Step.Action.FAILOVER;
import static io.kmirrord.it.claims.Step.Action.KILLED_SWITCHOVER;
import static io.kmirrord.it.claims.Step.Action.NEW_TOPIC;
import static io.kmirrord.it.claims.Step.Action.OPEN_TRANSACTION;
import static io.kmirrord.it.claims.Step.Action.PAUSE;
import static io.kmirrord.it.claims.Step.Action.PLAN;
import static io.kmirrord.it.claims.Step.Action.PROMOTE;
import static io.kmirrord.it.claims.Step.Action.RESTORE;
import static io.kmirrord.it.claims.Step.Action.SLOW_PRODUCER;
import static io.kmirrord.it.claims.Step.Action.SWITCHOVER;
import static io.kmirrord.it.claims.Step.Action.SWITCH_BACK;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.claims.Restore.Meanwhile;
import io.kmirrord.it.claims.Step.Action;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A change to the generator gives every seed another scenario, so the seeds of the shard must then be chosen again. */
final class ScenarioTest {
    private static final int SEARCHED_SEEDS = 1_000_000;

    private final List<Scenario> pinned = Stream.of(ClaimsIT.SEEDS.split(","))
            .map(seed -> Scenario.of(Long.parseLong(seed)))
            .toList();

    @Test
    void aSeedDeterminesItsScenario() {
        assertThat(pinned)
                .allSatisfy(scenario -> assertThat(Scenario.of(scenario.seed())).isEqualTo(scenario));
    }

    @Test
    void theSeedsOfTheShardStartEachLayoutOnce() {
        assertThat(pinned).extracting(Scenario::layout).isSorted();
    }

    @Test
    void theSeedsOfTheShardContainEveryChoice() {
        assertThat(uncovered(choices())).isEmpty();
    }

    @Test
    void theSeedsOfTheShardContainEachKnownCauseOfAFalseClaim() {
        assertThat(uncovered(causes())).isEmpty();
    }

    /** Returns the cases that no pinned seed has, each with the lowest seeds that have it. */
    private Map<String, List<Long>> uncovered(Map<String, Predicate<Scenario>> cases) {
        Map<String, List<Long>> candidates = new LinkedHashMap<>();
        cases.forEach((name, covers) -> {
            if (pinned.stream().noneMatch(covers)) {
                LongStream seeds = LongStream.range(0, SEARCHED_SEEDS).filter(seed -> covers.test(Scenario.of(seed)));
                candidates.put(name, seeds.limit(5).boxed().toList());
            }
        });
        return candidates;
    }

    static Map<String, Predicate<Scenario>> choices() {
        Map<String, Predicate<Scenario>> cases = new LinkedHashMap<>();
        for (Layout layout : EnumSet.complementOf(EnumSet.of(Layout.THREE_TO_THREE))) {
            cases.put(layout.name(), scenario -> scenario.layout() == layout);
        }
        for (Option option : Option.values()) {
            cases.put(option.name(), scenario -> anyMirror(scenario, options -> options.contains(option)));
        }
        for (Action action : Action.values()) {
            cases.put(action.name(), scenario -> has(scenario, action));
        }
        for (Option limit : List.of(Option.RPO_TIME, Option.RPO_ZERO)) {
            for (Action move : List.of(FAILOVER, SWITCHOVER)) {
                cases.put(
                        move + " with " + limit,
                        scenario -> has(scenario, move) && anyMirror(scenario, options -> options.contains(limit)));
            }
        }
        for (Option opening : Option.OPENINGS) {
            cases.put(
                    "a failover with " + opening,
                    scenario -> has(scenario, FAILOVER) && anyMirror(scenario, options -> options.contains(opening)));
        }
        IntStream.rangeClosed(1, 3)
                .forEach(count -> cases.put(
                        count + " mirrors", scenario -> scenario.mirrors().size() == count));
        for (Action fault : List.of(Action.KILL_BROKER, Action.KILL_DAEMON, Action.NETWORK_FAULT)) {
            cases.put(fault + " with replicas", scenario -> scenario.layout().eastBrokers > 1 && has(scenario, fault));
        }
        cases.put(
                "a rolling restart of several source brokers",
                scenario -> scenario.layout().westBrokers > 1
                        && anyStep(scenario, Action.ROLLING_RESTART, step -> Faults.restartsWest(step)));
        cases.put(
                "other timestamp defaults",
                scenario ->
                        !scenario.east().timestampType().equals(scenario.west().timestampType()));
        cases.put(
                "an upload",
                scenario -> anyMirror(
                        scenario,
                        options -> options.contains(Option.TIERED) && replicatesOldRecords(scenario, options)));
        cases.put(
                "a consistent failover of a transaction",
                scenario -> has(scenario, FAILOVER)
                        && scenario.script().stream()
                                .anyMatch(step -> step.action() == OPEN_TRANSACTION
                                        && step.mirrorAmong(scenario.mirrors()).contains(Option.CONSISTENT)));
        cases.put(
                "a prefix there and back",
                scenario -> succeeds(scenario, SWITCH_BACK)
                        && anyMirror(scenario, options -> options.contains(Option.PREFIX)));
        return cases;
    }

    static Map<String, Predicate<Scenario>> causes() {
        Map<String, Predicate<Scenario>> cases = new LinkedHashMap<>();
        for (Action late : List.of(SLOW_PRODUCER, OPEN_TRANSACTION)) {
            cases.put(
                    late + " before a promotion",
                    scenario -> succeeds(scenario, PROMOTE) && precedes(scenario, late, PROMOTE));
            cases.put(
                    late + " before a switchover",
                    scenario -> switches(scenario, SWITCHOVER) && precedes(scenario, late, SWITCHOVER));
        }
        cases.put(
                "an undiscovered topic before a promotion",
                scenario -> scenario.layout() == Layout.ONE_TO_THREE
                        && scenario.mirrors().size() == 1
                        && succeeds(scenario, PROMOTE)
                        && precedes(scenario, NEW_TOPIC, PROMOTE));
        for (Action blocker : List.of(PAUSE, AUTO_CREATED_TOPIC)) {
            cases.put(
                    blocker + " before a plan",
                    scenario -> scenario.mirrors().size() == 1 && precedes(scenario, blocker, PLAN));
        }
        cases.put(
                "a switchover to a cluster that retains less",
                scenario -> (switches(scenario, SWITCHOVER) || switches(scenario, KILLED_SWITCHOVER))
                        && anyMirror(scenario, options -> overridesRetention(scenario, options)));
        cases.put(
                "a failback from a cluster that retains less",
                scenario -> succeeds(scenario, FAILBACK)
                        && anyMirror(scenario, options -> overridesRetention(scenario, options)));
        cases.put(
                "overrides there and back",
                scenario -> switches(scenario, SWITCH_BACK)
                        && anyMirror(
                                scenario, options -> options.containsAll(Set.of(Option.OVERRIDES, Option.NO_DELAYS))));
        cases.put(
                "a promotion of a cluster whose default retains less",
                scenario ->
                        succeeds(scenario, PROMOTE) && anyMirror(scenario, options -> inheritsLess(scenario, options)));
        cases.put("a restore during a pause", scenario -> restores(scenario, Meanwhile.PAUSED, true));
        cases.put("a restore with other batch boundaries", scenario -> restores(scenario, Meanwhile.CUT_OFF, false));
        cases.put(
                "a restore of several brokers, whose elections can end in a lower leader epoch",
                scenario -> scenario.layout().westBrokers > 1 && succeeds(scenario, Action.FOLLOW_ADVICE));
        cases.put(
                "a deleted topic there and back",
                scenario -> switches(scenario, SWITCH_BACK) && has(scenario, Action.DELETE_TOPIC));
        cases.put(
                "several mirrors there and back",
                scenario ->
                        switches(scenario, SWITCH_BACK) && scenario.mirrors().size() > 1);
        cases.put(
                "a switchover that is killed after the commit",
                scenario -> switches(scenario, KILLED_SWITCHOVER)
                        && anyStep(
                                scenario,
                                KILLED_SWITCHOVER,
                                step -> step.among(Moves.KILL_POINTS).equals(Moves.COMMITTED)));
        cases.put(
                "a deleted group before a promotion",
                scenario ->
                        succeeds(scenario, PROMOTE) && scenario.script().get(0).action() == DELETE_GROUP);
        return cases;
    }

    private static boolean replicatesOldRecords(Scenario scenario, Set<Option> options) {
        return sourceKeepsOldRecords(scenario, options) && !options.contains(Option.OVERRIDES);
    }

    /** Recording for a consistent failover delays deletions, possibly beyond the end of the round. */
    private static boolean overridesRetention(Scenario scenario, Set<Option> options) {
        return sourceKeepsOldRecords(scenario, options)
                && options.contains(Option.OVERRIDES)
                && !options.contains(Option.CONSISTENT);
    }

    private static boolean inheritsLess(Scenario scenario, Set<Option> options) {
        return replicatesOldRecords(scenario, options)
                && !options.contains(Option.OWN_RETENTION)
                && !Scenario.keepsOldRecords(scenario.east().retentionMs());
    }

    private static boolean sourceKeepsOldRecords(Scenario scenario, Set<Option> options) {
        return options.contains(Option.OLD_RECORDS)
                && Collections.disjoint(options, Set.of(Option.FROM_LATEST, Option.FROM_TIME))
                && (options.contains(Option.OWN_RETENTION)
                        || Scenario.keepsOldRecords(scenario.west().retentionMs()));
    }

    private static boolean restores(Scenario scenario, Meanwhile meanwhile, boolean sameBoundaries) {
        return succeeds(scenario, Action.FOLLOW_ADVICE)
                && scenario.layout().westBrokers == 1
                && anyStep(
                        scenario,
                        RESTORE,
                        step -> Restore.meanwhile(step) == meanwhile
                                && Restore.keepsBatchBoundaries(step) == sameBoundaries);
    }

    /** A mirror with a prefix is promoted instead. */
    private static boolean switches(Scenario scenario, Action action) {
        return succeeds(scenario, action) && !anyMirror(scenario, options -> options.contains(Option.PREFIX));
    }

    /** An auto-created topic makes the commands that move applications fail. */
    private static boolean succeeds(Scenario scenario, Action action) {
        return has(scenario, action) && !has(scenario, AUTO_CREATED_TOPIC);
    }

    private static boolean has(Scenario scenario, Action action) {
        return anyStep(scenario, action, step -> true);
    }

    private static boolean precedes(Scenario scenario, Action first, Action second) {
        return Collections.indexOfSubList(
                        scenario.script().stream().map(Step::action).toList(), List.of(first, second))
                >= 0;
    }

    private static boolean anyStep(Scenario scenario, Action action, Predicate<Step> condition) {
        return scenario.script().stream().anyMatch(step -> step.action() == action && condition.test(step));
    }

    private static boolean anyMirror(Scenario scenario, Predicate<Set<Option>> condition) {
        return scenario.mirrors().stream().anyMatch(condition);
    }
}
