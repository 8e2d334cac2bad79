// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.simulation.SimPower.Flush;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Brokers lose their unflushed writes, and what breaks without each flush of the bridge. */
final class PowerLossSimulationTest {
    private static final int HISTORIES = Integer.getInteger("simulation.histories", 1_000);
    private static final int LENGTH = 500;

    /** More than a stop or a start takes. */
    private static final int ROUNDS = 150;

    @Test
    void everyHistorySatisfiesTheInvariants() {
        for (int seed = 0; seed < HISTORIES; seed++) {
            SimOptions options = seed % 2 == 0 ? SimOptions.REAL : SimOptions.REAL.withoutMarks();
            assertThat(Shrinker.violation(SimEvent.withPowerLosses(seed, LENGTH), options))
                    .as("seed %d", seed)
                    .isNull();
        }
    }

    /** A mirror of two records, of which the second is not flushed. */
    private static final class Scene {
        final Simulation simulation;
        final SimCluster mirror;

        Scene(SimOptions options, Flush... omitted) {
            simulation = new Simulation(options);
            mirror = simulation.clusters().get(1);
            mirror.power.omitted.addAll(List.of(omitted));
            SimCluster source = simulation.clusters().get(0);
            source.produce(Batch.Kind.DATA, -1);
            simulation.operator().start(mirror, true, true);
            run(ROUNDS);
            mirror.power.writeBack();
            source.produce(options.unmarked() ? Batch.Kind.DATA : Batch.Kind.TRANSACTIONAL, 77);
            run(ROUNDS);
        }

        Scene withOneReplica() {
            mirror.minIsr = 1;
            mirror.kill(1);
            mirror.kill(2);
            return this;
        }

        void run(int rounds) {
            new Calm(simulation, false).goOn(rounds);
        }

        void losePowerAfter(int rounds) {
            run(rounds);
            mirror.power.failEverywhere();
            simulation.daemons().forEach(SimDaemon::crash);
            mirror.restart(mirror.isr.first());
            simulation.leadershipChanged(mirror);
            run(ROUNDS);
        }

        void stopAndLosePowerAfter(int rounds) {
            simulation.operator().revise(mirror, Desired.STOPPED);
            losePowerAfter(rounds);
            Recorded stop = mirror.recorded().orElseThrow();
            assertThat(stop.state()).isEqualTo(StateName.STOPPED);
            SimLog log = mirror.logs[mirror.leader];
            long mirrored = log.batches().stream()
                    .filter(batch -> !batch.cluster.equals(mirror.name))
                    .count();
            Violation.unless(
                    Objects.requireNonNull(stop.position()).lmo() == mirrored
                            && stop.openedAt() == log.end()
                            && log.openTransactions().isEmpty(),
                    "I8",
                    () -> "the log does not have the recorded stop: " + mirror);
        }
    }

    private static void stopOneReplica(SimOptions options, Flush... omitted) {
        for (int rounds = 0; rounds < ROUNDS; rounds++) {
            new Scene(options, omitted).withOneReplica().stopAndLosePowerAfter(rounds);
        }
    }

    @Test
    void theStopOfOneReplicaSurvivesAPowerLossAtAnyTime() {
        stopOneReplica(SimOptions.REAL, Flush.OPENING);
        stopOneReplica(SimOptions.REAL.withoutMarks(), Flush.OPENING);
        assertThatThrownBy(() -> stopOneReplica(SimOptions.REAL, Flush.POSITION))
                .isInstanceOf(Violation.class);
        assertThatThrownBy(() -> stopOneReplica(SimOptions.REAL, Flush.MARKERS)).isInstanceOf(Violation.class);
    }

    @Test
    void aFinishedStopSurvivesAPowerLossOfAllReplicas() {
        new Scene(SimOptions.REAL).stopAndLosePowerAfter(ROUNDS);
        assertThatThrownBy(() -> new Scene(SimOptions.REAL, Flush.OPENING).stopAndLosePowerAfter(ROUNDS))
                .isInstanceOf(Violation.class);
    }

    /** Returns the batches of the leader that ended a drill and then lost power. */
    private static List<Batch> afterADrill(Flush... omitted) {
        Scene scene = new Scene(SimOptions.REAL, omitted);
        scene.simulation.operator().revise(scene.mirror, Desired.STOPPED);
        scene.run(ROUNDS);
        scene.simulation.operator().start(scene.mirror, true, true);
        scene.run(ROUNDS);
        scene.mirror.power.fail(0);
        return scene.mirror.logs[0].batches();
    }

    @Test
    void truncatedBatchesDoNotReturn() {
        assertThat(afterADrill()).hasSize(2);
        assertThat(afterADrill(Flush.TRUNCATION)).anyMatch(batch -> batch.kind == Batch.Kind.MARK);
    }
}
