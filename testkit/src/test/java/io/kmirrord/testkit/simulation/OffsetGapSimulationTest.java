// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Effect;
import io.kmirrord.statemachine.Event;
import io.kmirrord.statemachine.Machine;
import io.kmirrord.statemachine.OffsetGaps;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.SourcePosition;
import io.kmirrord.statemachine.Step;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Stops that leave an offset gap. */
final class OffsetGapSimulationTest {
    private static final int HISTORIES = Integer.getInteger("simulation.histories", 1_000);
    private static final int LENGTH = 500;
    private static final long GAP = OffsetGaps.MIN;

    @Test
    void everyHistorySatisfiesTheInvariants() {
        int[] gaps = {0};
        Stepper counting = (state, event, now) -> {
            if (event instanceof Event.MarkPut put && put.gap() >= GAP) {
                gaps[0]++;
            }
            return Machine.step(state, event, now);
        };
        SimOptions options = new SimOptions(counting, false).withOffsetGap(GAP);
        for (int seed = 0; seed < HISTORIES; seed++) {
            assertThat(Shrinker.violation(
                            SimEvent.history(seed, LENGTH), seed % 5 == 0 ? options.withoutMarks() : options))
                    .as("seed %d", seed)
                    .isNull();
        }
        assertThat(gaps[0]).isGreaterThan(HISTORIES / 50);
    }

    private static Recorded mirrorAndStop(Simulation simulation, SimCluster destination) {
        simulation.operator().start(destination, true, true);
        new Calm(simulation, false).reach();
        simulation.operator().revise(destination, Desired.STOPPED);
        new Calm(simulation, false).reach();
        return destination.recorded().orElseThrow();
    }

    @Test
    void aCrashAfterAnyEffectOfTwoFailoversLeavesOneGapEach() {
        for (int crash = 1; crash <= 120; crash++) {
            Simulation simulation = new Simulation(SimOptions.REAL.withOffsetGap(GAP));
            simulation.crashAfter(crash);
            SimCluster west = simulation.clusters().get(0);
            SimCluster east = simulation.clusters().get(1);
            west.produce(Batch.Kind.DATA, -1);
            mirrorAndStop(simulation, east);
            west.produce(Batch.Kind.DATA, -1);
            east.produce(Batch.Kind.DATA, -1);

            Recorded second = mirrorAndStop(simulation, west);

            assertThat(west.logs[west.leader].batches())
                    .as("crash %d", crash)
                    .map(batch -> batch.offset)
                    .containsExactly(0L, 1L, GAP + 1, GAP + 2, GAP + 3, 2 * GAP + 3);
            assertThat(west.salvaged).map(batch -> batch.offset).containsOnly(1L);
            assertThat(second.memory().offsetGaps())
                    .isEqualTo(new OffsetGaps(List.of(new OffsetGaps.Range(1, GAP + 1)), GAP));
        }
    }

    @Test
    void aStopThatIgnoresTheGapIsDetected() {
        Stepper ignoring = (state, event, now) -> {
            Step step = Machine.step(state, event, now);
            List<Effect> effects = step.effects().stream()
                    .map(effect ->
                            effect instanceof Effect.PutMark put ? new Effect.PutMark(put.id(), put.lmo(), 0) : effect)
                    .toList();
            return new Step(step.next(), effects, step.outcome(), step.reason());
        };
        Simulation simulation = new Simulation(new SimOptions(ignoring, false).withOffsetGap(GAP));
        assertThatThrownBy(() -> mirrorAndStop(simulation, simulation.clusters().get(1)))
                .hasMessageContaining("without the offset gap");
    }

    /** The state topic of a source reports its gaps only to a reverse mirror, and not to the next mirror of a chain. */
    private static SimOptions withUnreportedGaps() {
        Stepper stepper = (state, event, now) -> Machine.step(
                state,
                event instanceof Event.PositionRead read && read.position() instanceof SourcePosition.Known known
                        ? new Event.PositionRead(
                                read.id(),
                                new SourcePosition.Known(known.lme(), known.lmo(), known.contactMs()),
                                read.sourceClusterId(),
                                read.sourceLeaderEpoch(),
                                read.sourceLogStart(),
                                read.sourceLogEnd())
                        : event,
                now);
        return new SimOptions(stepper, false).withOffsetGap(GAP);
    }

    @Test
    void everyHistoryWithUnreportedGapsSatisfiesTheInvariants() {
        for (int seed = 0; seed < HISTORIES / 2; seed++) {
            assertThat(Shrinker.violation(SimEvent.history(seed, LENGTH), withUnreportedGaps()))
                    .as("seed %d", seed)
                    .isNull();
        }
    }

    @Test
    void aLargeDeletionBeforeAnUnreportedGapWaits() {
        Simulation simulation = new Simulation(withUnreportedGaps());
        SimCluster west = simulation.clusters().get(0);
        SimCluster east = simulation.clusters().get(1);
        for (int i = 0; i < 10; i++) {
            west.produce(Batch.Kind.DATA, -1);
        }
        mirrorAndStop(simulation, east);
        east.produce(Batch.Kind.DATA, -1);
        simulation.operator().start(west, false, false);
        new Calm(simulation, false).reach();

        east.logs[east.leader].deleteBefore(10);
        new Calm(simulation, false).goOn(20);
        assertThat(west.logs[west.leader].start()).isZero();
        assertThat(west.recorded().orElseThrow().memory().heldSinceMs()).isPositive();
    }
}
