// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.consistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.testkit.junit.Clusters;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Kills the source under both applications, and checks them after {@code failover --consistent}. {@code -Dconsistent.rounds=5} and
 * {@code -Dconsistent.seed=100} select consecutive seeds, {@code -Dconsistent.where=replicas=3,cleaner=true} skips those without
 * these factors, and {@code -Dconsistent.verbose=true} prints the history of correct rounds too.
 */
@Tag("consistent")
final class DisasterIT {
    private static final int MAX_ERRORS = 3;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    @Tag("invariant")
    void transactionsAheadOfAPausedTopicAreUndone() {
        try (Testbed testbed = new Testbed(CLUSTERS)) {
            Outcome outcome =
                    Round.play(testbed, Scenario.simple(0, Scenario.Lag.PAUSED), Mode.selected(), Optional.empty());

            assertThat(outcome.result()).as(outcome::toString).isEqualTo(Outcome.Result.CORRECT);
        }
    }

    @Test
    void noSourceKillGivesAWrongResult() {
        List<Scenario> scenarios = Scenario.select(
                Long.getLong("consistent.seed", Scenario.DEFAULT_SEED),
                Integer.getInteger("consistent.rounds", Scenario.DEFAULT_ROUNDS),
                Stream.of(System.getProperty("consistent.where", "").split(","))
                        .filter(factor -> !factor.isEmpty())
                        .toList());
        assertThat(scenarios).as("selected scenarios").isNotEmpty();
        List<Outcome> outcomes = new ArrayList<>();
        List<Throwable> errors = new ArrayList<>();
        try (Testbed testbed = new Testbed(CLUSTERS)) {
            for (int i = 0; i < scenarios.size() && errors.size() < MAX_ERRORS; i++) {
                try {
                    outcomes.add(Round.play(
                            testbed,
                            scenarios.get(i),
                            Mode.selected(),
                            scenarios.stream().skip(i + 1).findFirst()));
                } catch (RuntimeException | AssertionError e) {
                    // The remaining rounds are still informative, on a destination without this round's leftovers.
                    System.out.println("ROUND " + scenarios.get(i) + " ERROR");
                    e.printStackTrace(System.out);
                    errors.add(e);
                    testbed.discardDestination();
                }
            }
        }
        printSummary(outcomes, errors.size());

        assertThat(outcomes).filteredOn(outcome -> !outcome.isAcceptable()).isEmpty();
        assertThat(errors).isEmpty();
        assertThat(outcomes)
                .filteredOn(outcome -> outcome.failover().refused())
                .as("refusals")
                .hasSizeLessThanOrEqualTo(outcomes.size() / Scenario.DEFAULT_ROUNDS);
    }

    private static void printSummary(List<Outcome> outcomes, int errors) {
        Tally tally = new Tally();
        Map<String, Map<Outcome.Result, Integer>> byFactor = new TreeMap<>();
        for (Outcome outcome : outcomes) {
            tally.add(outcome.failover());
            Stream.concat(Stream.of("all"), outcome.scenario().factors().stream())
                    .forEach(factor -> byFactor.computeIfAbsent(factor, key -> new EnumMap<>(Outcome.Result.class))
                            .merge(outcome.result(), 1, Integer::sum));
        }
        System.out.println("SUMMARY " + errors + " errors, "
                + outcomes.stream().filter(Outcome::daemonKilled).count() + " daemon kills, " + tally);
        byFactor.forEach((factor, results) -> System.out.println("  " + factor + " " + results));
    }
}
