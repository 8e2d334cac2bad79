// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Effect;
import io.kmirrord.statemachine.Machine;
import io.kmirrord.statemachine.PartitionState;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.Step;
import io.kmirrord.statemachine.StoppingStep;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A plain stop whose announced states are delayed or lost, and what breaks without each of its remaining waits. */
final class StopSimulationTest {
    private static final int HISTORIES = 1_000;
    private static final int LENGTH = 150;
    /** Selects the first of up to four things that a daemon can do, and never its writer. */
    private static final int FIRST_CHOICE = 12;
    /** Two records, the second of an open transaction. */
    private static final long LMO = 2;

    /** The operator's commands are the test's, and an unclean election or a lost log directory can change the LMO. */
    private static final Set<SimEvent.Kind> EXCLUDED = EnumSet.of(
            SimEvent.Kind.OPERATOR_START,
            SimEvent.Kind.PRODUCE,
            SimEvent.Kind.TRANSACTION,
            SimEvent.Kind.UNCLEAN_ELECTION,
            SimEvent.Kind.LOG_DIR_FAILS,
            SimEvent.Kind.RETENTION);

    private static final List<SimEvent.Kind> FAULTS = List.of(
            SimEvent.Kind.DAEMON_CRASHES,
            SimEvent.Kind.DAEMON_SLEEPS,
            SimEvent.Kind.DAEMON_WAKES,
            SimEvent.Kind.EFFECT_FAILS,
            SimEvent.Kind.LEADER_MOVES,
            SimEvent.Kind.COMPACTION_CHECK);

    private static SimCluster mirror(Simulation simulation) {
        return simulation.clusters().get(1);
    }

    private static Simulation askedToStop(SimOptions options) {
        Simulation simulation = new Simulation(options);
        SimCluster source = simulation.clusters().get(0);
        source.produce(Batch.Kind.DATA, -1);
        source.produce(Batch.Kind.TRANSACTIONAL, 77);
        simulation.operator().start(mirror(simulation), true, true);
        new Calm(simulation, false).reach();
        simulation.operator().revise(mirror(simulation), Desired.STOPPED);
        return simulation;
    }

    /** A stop is short, so its history has many more faults, all of them on the destination. */
    private static void play(Simulation simulation, int seed) {
        Random random = new Random(seed);
        for (SimEvent event : SimEvent.history(seed, LENGTH)) {
            if (!EXCLUDED.contains(event.kind())) {
                simulation.on(event);
            }
            if (random.nextInt(5) == 0) {
                // The number selects both the destination, by being odd, and its first or last daemon.
                int daemon = random.nextBoolean() ? 3 : 5;
                simulation.on(new SimEvent(FAULTS.get(random.nextInt(FAULTS.size())), daemon, random.nextInt(1 << 20)));
            }
        }
        new Calm(simulation, false).reach();
    }

    /** Stops with a writer that writes only the states that are awaited. The leader's daemon dies after the given number of effects. */
    private static Recorded killedAfter(int effects, SimOptions options) {
        Simulation simulation = askedToStop(options);
        SimCluster mirror = mirror(simulation);
        SimDaemon leader = simulation.daemons().get(SimCluster.BROKERS + mirror.leader);
        int last = simulation.effectsDone() + effects;
        simulation.crashAfter(last);
        while (simulation.effectsDone() < last && simulation.act(leader, FIRST_CHOICE)) {
            IntStream.range(0, SimCluster.BROKERS).forEach(broker -> mirror.replicate(broker, 100));
            simulation.check();
        }
        new Calm(simulation, false).reach();
        return mirror.recorded().orElseThrow();
    }

    /** The real machine, except that it does not wait for the records of some steps. */
    private static SimOptions notWaitingAt(StoppingStep... steps) {
        List<String> jobs = List.of(steps).stream().map(Enum::name).toList();
        return new SimOptions(
                (state, event, now) -> {
                    Step step = Machine.step(state, event, now);
                    List<Effect> effects = step.effects().stream()
                            .map(effect -> effect instanceof Effect.PersistState it
                                            && it.recorded().state() == StateName.STOPPING
                                            && jobs.contains(it.recorded().job())
                                    ? new Effect.AnnounceState(it.id(), it.partition(), it.recorded())
                                    : effect)
                            .toList();
                    return new Step(step.next(), effects, step.outcome(), step.reason());
                },
                false);
    }

    private static List<String> violations(SimOptions options) {
        List<String> found = new ArrayList<>();
        for (int seed = 0; seed < HISTORIES / 10; seed++) {
            try {
                play(askedToStop(options), seed);
            } catch (Violation e) {
                found.add(e.invariant());
            }
        }
        return found;
    }

    @Test
    void everyHistoryEndsAtTheSamePosition() {
        int[] derivedAgain = {0};
        Stepper counting = (state, event, now) -> {
            Step step = Machine.step(state, event, now);
            if (state instanceof PartitionState.Stopping before
                    && before.position() == null
                    && step.next() instanceof PartitionState.Stopping after
                    && after.step() == StoppingStep.ABORTING) {
                derivedAgain[0]++;
            }
            return step;
        };
        for (int seed = 0; seed < HISTORIES; seed++) {
            Simulation simulation = askedToStop(new SimOptions(counting, false));
            try {
                play(simulation, seed);
            } catch (Violation e) {
                throw new AssertionError("seed " + seed, e);
            }
            Position position = Objects.requireNonNull(
                    mirror(simulation).recorded().orElseThrow().position());
            assertThat(List.of(position.lme(), position.lmo()))
                    .as("seed %d", seed)
                    .isEqualTo(List.of(0, LMO));
        }
        assertThat(derivedAgain[0])
                .as("leaders at the stop epoch that found no position")
                .isGreaterThan(HISTORIES / 50);
    }

    @Test
    void aKillAfterAnyEffectLosesOnlyStateThatTheNextLeaderDerivesAgain() {
        for (int effects = 1; effects <= 20; effects++) {
            Recorded end = killedAfter(effects, SimOptions.REAL);
            assertThat(end.state()).as("after %d effects", effects).isEqualTo(StateName.STOPPED);
            assertThat(Objects.requireNonNull(end.position()).lmo())
                    .as("after %d effects", effects)
                    .isEqualTo(LMO);
            assertThat(end.mark()).as("after %d effects", effects).isGreaterThan(LMO);
        }
    }

    @Test
    void i7NeedsTheWaitForThePositionUnderTheStopEpoch() {
        assertThat(violations(notWaitingAt(StoppingStep.REMOVING_FETCHER))).contains("I7");
    }

    @Test
    void i7NeedsTheWaitForAPositionThatWasDerivedAgain() {
        assertThat(violations(notWaitingAt(StoppingStep.ABORTING))).contains("I7");
    }

    /** The next leader finds the partition open, and cannot tell the ABORT marker from a client's record. */
    @Test
    void i8NeedsTheWaitForTheMark() {
        SimOptions mutant = notWaitingAt(StoppingStep.OPENING);
        assertThat(IntStream.rangeClosed(1, 20)
                        .mapToLong(effects -> killedAfter(effects, mutant).mark()))
                .contains(-1L);
    }
}
