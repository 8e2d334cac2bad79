// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.simulation;

import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.DesiredState;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.Rewind;
import io.kmirrord.statemachine.StateName;
import java.util.Map;

/** The operators of both clusters, who use only the commands of mirrorctl. */
final class SimOperator {
    private final Simulation simulation;
    private long generation;
    private int operations;

    SimOperator(Simulation simulation) {
        this.simulation = simulation;
    }

    void on(SimEvent.Kind kind, SimCluster cluster, int number) {
        switch (kind) {
            case OPERATOR_START -> {
                if (number % 8 == 0 || isStopped(simulation.other(cluster))) {
                    start(cluster, number % 3 == 0, number % 2 == 0);
                }
            }
            case OPERATOR_STOP -> revise(cluster, Desired.STOPPED);
            case OPERATOR_PAUSE -> revise(cluster, Desired.PAUSED);
            case OPERATOR_RESUME -> revise(cluster, Desired.MIRRORING);
            case RECOVER -> {
                simulation.setUnclean(cluster, number % 2 == 0);
                simulation.desiredStateChanged(cluster);
                recover(cluster);
            }
            default -> throw new IllegalArgumentException("not an operator's: " + kind);
        }
    }

    private static boolean isStopped(SimCluster cluster) {
        return cluster.desired().isEmpty()
                || cluster.recorded()
                        .filter(it -> it.state() == StateName.STOPPED)
                        .isPresent();
    }

    void start(SimCluster cluster, boolean overwriteLocal, boolean confirmCut) {
        DesiredState desired = cluster.desired().orElse(null);
        Recorded recorded = cluster.recorded().orElse(null);
        boolean stopped = desired != null
                && recorded != null
                && recorded.state() == StateName.STOPPED
                && recorded.id().generation() == desired.generation();
        if (desired == null || stopped) {
            write(cluster, new DesiredState(++generation, 0, Desired.MIRRORING, overwriteLocal, confirmCut));
        }
    }

    void revise(SimCluster cluster, Desired state) {
        DesiredState desired = cluster.desired().orElse(null);
        if (desired != null && desired.state() != Desired.STOPPED && desired.state() != state) {
            write(
                    cluster,
                    new DesiredState(
                            desired.generation(),
                            desired.revision() + 1,
                            state,
                            desired.overwriteLocal(),
                            desired.confirmCut()));
        }
    }

    /** Stops a topic as a consistent failover does. */
    void rewind(SimCluster cluster, Rewind rewind) {
        DesiredState desired = cluster.desired().orElseThrow();
        write(
                cluster,
                new DesiredState(
                        desired.generation(),
                        desired.revision() + 1,
                        Desired.STOPPED,
                        desired.overwriteLocal(),
                        desired.confirmCut(),
                        Map.of(),
                        Map.of(),
                        rewind,
                        0));
    }

    /** Consents to an action that a partition would not take automatically. */
    void consent(SimCluster cluster) {
        cluster.desired()
                .ifPresent(desired -> write(
                        cluster,
                        new DesiredState(desired.generation(), desired.revision() + 1, desired.state(), true, true)));
    }

    /** Rewrites the desired state, as mirrorctl does. */
    void recover(SimCluster cluster) {
        cluster.desired()
                .ifPresent(desired -> write(
                        cluster,
                        new DesiredState(
                                desired.generation(),
                                desired.revision() + 1,
                                desired.state(),
                                desired.overwriteLocal(),
                                desired.confirmCut())));
    }

    private void write(SimCluster cluster, DesiredState desired) {
        cluster.desired(
                desired,
                desired.state() == Desired.STOPPED ? simulation.options().offsetGap() : 0,
                "op-" + operations++);
        simulation.desiredStateChanged(cluster);
    }
}
