// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.consistent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The default rounds are spread over all factors. */
final class ScenarioTest {
    private static Set<String> pairs(List<Scenario> scenarios) {
        Set<String> pairs = new TreeSet<>();
        for (Scenario scenario : scenarios) {
            for (String one : scenario.factors()) {
                scenario.factors().stream()
                        .filter(other -> !other.startsWith("event=")
                                && (!one.startsWith("event=") || other.matches("(version|replicas)=.*")))
                        .forEach(other -> pairs.add(one + " " + other));
            }
        }
        return pairs;
    }

    @Test
    void theDefaultRoundsCombineEveryTwoConditionsAndEachEventWithBothVersionsAndSizes() {
        assertThat(pairs(Stream.concat(Scenario.pinned(1).stream(), Scenario.pinned(2).stream())
                        .toList()))
                .containsAll(pairs(Scenario.select(0, 10_000, List.of())));
    }
}
