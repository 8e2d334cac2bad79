// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Event;
import io.kmirrord.statemachine.Machine;
import io.kmirrord.statemachine.PartitionState;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StoppingStep;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Stops that omit the mark. */
final class UnmarkedSimulationTest {
    private static final int HISTORIES = Integer.getInteger("simulation.histories", 1_000);
    private static final int LENGTH = 500;

    @Test
    void everyHistorySatisfiesTheInvariants() {
        int[] omitted = {0};
        Stepper counting = (state, event, now) -> {
            if (event instanceof Event.MarkPut put
                    && state instanceof PartitionState.Stopping stop
                    && stop.step() == StoppingStep.MARKING
                    && put.offset() < Objects.requireNonNull(stop.position()).lmo()) {
                omitted[0]++;
            }
            return Machine.step(state, event, now);
        };
        for (int seed = 0; seed < HISTORIES; seed++) {
            assertThat(Shrinker.violation(
                            SimEvent.history(seed, LENGTH), new SimOptions(counting, false).withoutMarks()))
                    .as("seed %d", seed)
                    .isNull();
        }
        assertThat(omitted[0]).isGreaterThan(HISTORIES / 50);
    }

    private static Recorded mirrorAndStop(Simulation simulation, SimCluster destination) {
        simulation.operator().start(destination, true, true);
        new Calm(simulation, false).reach();
        simulation.operator().revise(destination, Desired.STOPPED);
        new Calm(simulation, false).reach();
        return destination.recorded().orElseThrow();
    }

    @Test
    void aCrashAfterAnyEffectLeavesNoMark() {
        for (int crash = 1; crash <= 60; crash++) {
            Simulation simulation = new Simulation(SimOptions.REAL.withoutMarks());
            simulation.crashAfter(crash);
            simulation.clusters().get(0).produce(Batch.Kind.DATA, -1);
            SimCluster mirror = simulation.clusters().get(1);

            assertThat(mirrorAndStop(simulation, mirror).isUnmarked())
                    .as("crash %d", crash)
                    .isTrue();
            assertThat(mirror.logs[mirror.leader].batches()).noneMatch(batch -> batch.kind == Batch.Kind.MARK);
        }
    }

    /** The second stop changes nothing, and must not lose what the first one recorded. */
    private static void stopTwiceAndWrite(Stepper stepper) {
        Simulation simulation = new Simulation(new SimOptions(stepper, false).withoutMarks());
        simulation.clusters().get(0).produce(Batch.Kind.DATA, -1);
        SimCluster mirror = simulation.clusters().get(1);
        mirrorAndStop(simulation, mirror);
        mirror.produce(Batch.Kind.DATA, -1);
        simulation.operator().start(mirror, true, true);
        simulation.operator().revise(mirror, Desired.STOPPED);
        new Calm(simulation, false).reach();
        simulation.check();
    }

    @Test
    void i15NeedsTheSearchForTheMark() {
        stopTwiceAndWrite(Machine::step);

        Stepper assuming = (state, event, now) -> Machine.step(
                state,
                event instanceof Event.MarkPut put
                                && state instanceof PartitionState.Stopping stop
                                && stop.step() == StoppingStep.FINDING_MARK
                        ? new Event.MarkPut(put.id(), -1)
                        : event,
                now);
        assertThatThrownBy(() -> stopTwiceAndWrite(assuming)).hasMessageContaining("counts as the mark");
    }
}
