// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.twin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class TwinScenarioTest {
    private static final List<TwinScenario> PINNED =
            TwinScenario.PINNED_SEEDS.stream().map(TwinScenario::of).toList();

    @Test
    void eachPinnedSeedAppliesEveryOperationToEveryKindAndRemovesTheAgentLast() {
        assertThat(PINNED).isNotEmpty().allSatisfy(scenario -> {
            assertThat(scenario.kinds()).containsExactly(Kind.values());
            assertThat(scenario.steps())
                    .extracting(Step::operation)
                    .contains(Operation.values())
                    .containsOnlyOnce(Operation.REMOVE_AGENT)
                    .endsWith(Operation.REMOVE_AGENT);
        });
    }

    @Test
    void thePinnedSeedsHaveEveryKindOfStop() {
        assertThat(PINNED).extracting(TwinScenario::stop).contains(TwinScenario.Stop.values());
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"ADD_PARTITION", "REMOVE_AGENT"})
    void everyOperationMeetsAnAddedPartition(Operation operation) {
        assertThat(PINNED).anyMatch(scenario -> first(scenario, Operation.ADD_PARTITION) < first(scenario, operation));
    }

    @ParameterizedTest
    @EnumSource(
            names = {"ELECTIONS", "RESTART", "KILL_LEADER", "REASSIGNMENT", "RESTART_IN_REASSIGNMENT", "LOG_DIR_MOVE"})
    void replicasChangeWithAndWithoutTheMirroredRecords(Operation operation) {
        assertThat(PINNED).anyMatch(scenario -> first(scenario, operation) < firstRemoval(scenario));
        assertThat(PINNED)
                .anyMatch(scenario -> first(scenario, operation)
                        > Math.max(first(scenario, Operation.COMPACTION), first(scenario, Operation.DELETE_MIRRORED)));
    }

    @Test
    void mirroredRecordsAreReassignedToALowDisk() {
        assertThat(PINNED).anyMatch(scenario -> {
            int low = first(scenario, Operation.LOW_DISK);
            int reassigned = scenario.steps()
                    .indexOf(new Step(
                            Operation.REASSIGNMENT, scenario.steps().get(low).broker()));
            return low < reassigned && reassigned < firstRemoval(scenario);
        });
    }

    @Test
    void twoBrokersHaveLowDisks() {
        assertThat(PINNED)
                .anyMatch(scenario -> scenario.steps().stream()
                                .filter(step -> step.operation() == Operation.LOW_DISK)
                                .distinct()
                                .count()
                        > 1);
    }

    private static int firstRemoval(TwinScenario scenario) {
        return Stream.of(Operation.COMPACTION, Operation.DELETE_MIRRORED, Operation.DELETE_ALL)
                .mapToInt(operation -> first(scenario, operation))
                .min()
                .orElseThrow();
    }

    private static int first(TwinScenario scenario, Operation operation) {
        return scenario.steps().stream().map(Step::operation).toList().indexOf(operation);
    }
}
