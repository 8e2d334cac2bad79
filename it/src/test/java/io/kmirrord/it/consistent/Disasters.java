// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.consistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.testkit.junit.Clusters;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Half of the rounds of {@link DisasterIT}, which is one shard. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class Disasters {
    private static final int ROUNDS = 10;
    private static final long FIRST_SEED = 210;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private final List<Scenario> scenarios;
    private final Tally tally = new Tally();
    private Testbed testbed = new Testbed(CLUSTERS);

    /** @param part counted from 1 */
    Disasters(int part) {
        boolean selected = Stream.of("consistent.seed", "consistent.rounds", "consistent.where")
                .anyMatch(System.getProperties()::containsKey);
        scenarios = selected ? consecutive(part) : Scenario.pinned(part);
    }

    private static List<Scenario> consecutive(int part) {
        int rounds = Integer.getInteger("consistent.rounds", ROUNDS);
        return Scenario.select(
                Long.getLong("consistent.seed", FIRST_SEED) + (part - 1L) * rounds,
                rounds,
                Stream.of(System.getProperty("consistent.where", "").split(","))
                        .filter(factor -> !factor.isEmpty())
                        .toList());
    }

    List<Scenario> scenarios() {
        return scenarios;
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void aSourceKillGivesACorrectResultWithABoundedLoss(Scenario scenario) {
        play(scenario, scenarios.stream().skip(scenarios.indexOf(scenario) + 1L).findFirst());
    }

    void play(Scenario scenario, Optional<Scenario> next) {
        try {
            Outcome outcome = Round.play(testbed, scenario, Mode.selected(scenario), next);
            tally.add(outcome.failover());
            assertThat(outcome.result()).as(outcome::toString).isEqualTo(Outcome.Result.CORRECT);
        } catch (RuntimeException | AssertionError e) {
            // The remaining rounds are still informative, on clusters without this round's leftovers.
            testbed.close();
            testbed = new Testbed(CLUSTERS);
            throw e;
        }
    }

    @AfterAll
    void summarize() {
        testbed.close();
        System.out.println("SUMMARY " + tally);
    }
}
