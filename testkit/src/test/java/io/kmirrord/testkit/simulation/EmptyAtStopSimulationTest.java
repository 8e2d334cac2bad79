// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Effect;
import io.kmirrord.statemachine.Machine;
import io.kmirrord.statemachine.PartitionState;
import io.kmirrord.statemachine.SalvageReason;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.Step;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts that empty a log without the operator's consent. */
final class EmptyAtStopSimulationTest {
    private static final int HISTORIES = Integer.getInteger("simulation.histories", 1_000);

    @ParameterizedTest(name = "failback: {0}")
    @ValueSource(booleans = {false, true})
    void aCrashAfterAnyEffectNeedsNoConsentAndLosesNoRecord(boolean failback) {
        for (int crash = 1; crash <= 70; crash++) {
            Simulation simulation = new Simulation(SimOptions.REAL);
            simulation.crashAfter(crash);
            SimCluster east = simulation.clusters().get(1);
            SimCluster written = simulation.clusters().get(failback ? 0 : 1);
            simulation.operator().start(east, false, false);
            new Calm(simulation, false).reach();
            simulation.operator().revise(east, Desired.STOPPED);
            new Calm(simulation, false).reach();
            written.produce(Batch.Kind.DATA, -1);
            simulation.operator().start(written, false, false);
            new Calm(simulation, false).reach();

            assertThat(written.recorded().orElseThrow().state()).isEqualTo(StateName.MIRRORING);
            assertThat(written.desired().orElseThrow().overwriteLocal())
                    .as("crash %d", crash)
                    .isFalse();
            assertThat(written.salvaged).anyMatch(batch -> batch.kind == Batch.Kind.DATA);
            assertThat(written.logs[written.leader].batches()).noneMatch(batch -> batch.kind == Batch.Kind.DATA);
        }
    }

    /** A record that the mirror had replicated is in both logs. A log whose source lacks all of its records had none. */
    @Test
    void noHistoryEmptiesALogOfReplicatedRecordsWithoutConsent() {
        int emptied = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            List<PartitionState.Led> salvaging = new ArrayList<>();
            Simulation simulation = new Simulation(new SimOptions(
                    (state, event, now) -> {
                        Step step = Machine.step(state, event, now);
                        if (step.next() instanceof PartitionState.Preparing next
                                && !next.core().desired().overwriteLocal()
                                && step.effects().stream().anyMatch(EmptyAtStopSimulationTest::salvagesWholeLog)) {
                            salvaging.add(next);
                        }
                        return step;
                    },
                    false));
            for (SimEvent event : SimEvent.history(seed, 500)) {
                simulation.on(event);
                for (SimDaemon daemon : simulation.daemons()) {
                    if (salvaging.contains(daemon.state) && daemon.cluster.leads(daemon.broker)) {
                        SimLog source = simulation.other(daemon.cluster).leaderLog();
                        emptied++;
                        assertThat(daemon.cluster.logs[daemon.broker].batches())
                                .as("seed %d", seed)
                                .noneMatch(batch ->
                                        source != null && source.batches().contains(batch));
                    }
                }
                salvaging.clear();
            }
        }
        assertThat(emptied).isPositive();
    }

    private static boolean salvagesWholeLog(Effect effect) {
        return effect instanceof Effect.Salvage salvage && salvage.reason() == SalvageReason.FULL_COPY;
    }
}
