// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.simulation;

import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.DesiredState;
import io.kmirrord.statemachine.PartitionState;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** The phase without faults, in which the desired state must be reached while an operator applies the remedies of the failures (I8). */
final class Calm {
    private static final int ROUNDS = 3_000;
    private static final int ASSISTS = 8;

    private final Simulation simulation;
    /** Clusters that stopped because the source lost data, and whose mirror partition the operator decides to empty. */
    private final Set<SimCluster> startAgain = new HashSet<>();

    private final boolean writing;
    private int assists;
    /** Whether clients have written again, so that everything that needs new data to recover has recovered. */
    private boolean traffic;

    /** If {@code writing} is set, clients write at the start and once more before the end. */
    Calm(Simulation simulation, boolean writing) {
        this.simulation = simulation;
        this.writing = writing;
        traffic = !writing;
    }

    void reach() {
        for (SimCluster cluster : simulation.clusters()) {
            for (int broker = 0; broker < SimCluster.BROKERS; broker++) {
                cluster.restart(broker);
            }
            simulation.leadershipChanged(cluster);
        }
        simulation.daemons().forEach(daemon -> daemon.asleep = false);
        int idle = 0;
        for (int round = 0; round < ROUNDS; round++) {
            idle = round(round) ? 0 : idle + 1;
            simulation.check();
            if (idle > 8) {
                idle = 0;
                if (!assist()) {
                    if (traffic) {
                        simulation.clusters().forEach(this::arrived);
                        return;
                    }
                    traffic = true;
                    simulation.clusters().forEach(Calm::traffic);
                }
            }
        }
        throw new Violation("I8", "no calm after " + ROUNDS + " rounds: " + simulation);
    }

    /** Continues for a number of rounds without repairing anything. */
    void goOn(int rounds) {
        for (int round = 0; round < rounds; round++) {
            round(round);
            simulation.check();
        }
    }

    /** Lets every participant take one step; returns whether any had work to do. */
    private boolean round(int round) {
        boolean busy = false;
        for (SimDaemon daemon : simulation.daemons()) {
            busy |= daemon.busy() || !daemon.timers.isEmpty();
            simulation.act(daemon, round);
        }
        simulation.advance(200);
        for (SimCluster cluster : simulation.clusters()) {
            if (writing && round < 3) {
                traffic(cluster);
            }
            for (int broker = 0; broker < SimCluster.BROKERS; broker++) {
                cluster.replicate(broker, 100);
                if (round % 10 == 9) {
                    cluster.shrink(broker);
                }
            }
        }
        return busy;
    }

    private static void traffic(SimCluster cluster) {
        if (cluster.open()) {
            cluster.produce(Batch.Kind.DATA, -1);
        }
    }

    /** Does what an operator would; returns false when there is nothing left to do. */
    private boolean assist() {
        boolean both = simulation.clusters().stream()
                .allMatch(cluster -> cluster.desired().isPresent() && !cluster.isDesired(Desired.STOPPED));
        if (both) {
            simulation.operator().revise(simulation.clusters().get(0), Desired.STOPPED);
            return true;
        }
        for (SimCluster cluster : simulation.clusters()) {
            Optional<Failure> failure = cluster.recorded().map(Recorded::failure);
            if (failure.isPresent()) {
                Violation.unless(
                        ++assists <= ASSISTS, "I8", () -> "fails for ever: " + failure.get() + ": " + simulation);
                assist(cluster, failure.get().code());
                return true;
            }
        }
        for (SimCluster cluster : startAgain) {
            simulation.operator().start(cluster, true, true);
        }
        return startAgain.removeIf(cluster -> true);
    }

    private void assist(SimCluster cluster, FailureCode code) {
        switch (code) {
            case CUT_TO_EMPTY, CUT_OVER_LIMIT -> simulation.operator().consent(cluster);
            case TAIL_DIFFERS -> {
                Violation.unless(
                        simulation.clusters().stream().anyMatch(either -> either.restores > 0),
                        "I8",
                        () -> "failed with " + code + ": " + simulation);
                simulation.operator().consent(cluster);
            }
            case SOURCE_DIVERGED -> {
                simulation.setUnclean(cluster, true);
                simulation.desiredStateChanged(cluster);
                simulation.operator().recover(cluster);
            }
            case SOURCE_LOST_DATA -> {
                if (cluster.isDesired(Desired.STOPPED)) {
                    throw new Violation("I8", "a stop failed: " + code + ": " + simulation);
                }
                simulation.operator().revise(cluster, Desired.STOPPED);
                startAgain.add(cluster);
            }
            case SOURCE_UNSTABLE -> {
                simulation.clusters().forEach(Calm::traffic);
                simulation.operator().recover(cluster);
            }
            case SOURCE_UNREACHABLE,
                    BRIDGE_UNAVAILABLE,
                    REPLICAS_LAG,
                    NOT_ENOUGH_REPLICAS,
                    REVERSE_NOT_STOPPED,
                    LOG_MOVED -> simulation.operator().recover(cluster);
            default -> throw new Violation("I8", "failed with " + code + ": " + simulation);
        }
    }

    private void arrived(SimCluster cluster) {
        DesiredState desired = cluster.desired().orElse(null);
        SimLog log = Objects.requireNonNull(cluster.leaderLog());
        for (SimLog replica : cluster.logs) {
            boolean same = replica.end() == log.end() && replica.sameBelow(log, log.end());
            Violation.unless(same, "I1", () -> "replicas differ in the end: " + simulation);
        }
        if (desired == null) {
            return;
        }
        Recorded recorded = cluster.recorded().orElse(null);
        StateName state = recorded == null ? StateName.UNKNOWN : recorded.state();
        StateName expected = StateName.valueOf(desired.state().name());
        boolean acting = simulation.daemons().stream()
                .anyMatch(daemon -> daemon.cluster == cluster
                        && daemon.state instanceof PartitionState.Led
                        && daemon.state.name() == expected);
        Violation.unless(
                state == expected && acting,
                "I8",
                () -> "desired state " + desired + ", reached " + state + ": " + simulation);
        if (expected == StateName.MIRRORING) {
            simulation.groups().settle(cluster);
            SimLog source = Objects.requireNonNull(simulation.other(cluster).leaderLog());
            boolean same = source.end() == log.end() && source.sameBelow(log, log.end());
            Violation.unless(same, "I1", () -> "copy and source differ in the end: " + simulation);
        }
        if (expected == StateName.STOPPED) {
            Violation.unless(cluster.open(), "I4", () -> "STOPPED and not open: " + simulation);
        }
    }
}
