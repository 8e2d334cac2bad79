// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.simulation;

import io.kmirrord.statemachine.Effect;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Event;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.Objects;

/** Faults that may happen. */
final class SimFaults {
    /** The retention argument that expires all records of an open partition. */
    private static final int EXPIRED = 3;

    private static final long CLOCK_STEP_MS = 1_200_000;

    private final Simulation simulation;

    SimFaults(Simulation simulation) {
        this.simulation = simulation;
    }

    void on(SimEvent event, SimCluster cluster, SimDaemon daemon) {
        int broker = event.b() % SimCluster.BROKERS;
        switch (event.kind()) {
            case EFFECT_FAILS -> effectFails(daemon, event.b() % 2 == 0);
            case DAEMON_CRASHES -> daemon.crash();
            case DAEMON_SLEEPS -> daemon.asleep = true;
            case DAEMON_WAKES -> daemon.asleep = false;
            case BROKER_DIES -> cluster.kill(broker);
            case BROKER_RETURNS -> cluster.restart(broker);
            case POWER_FAILS -> cluster.power.fail(broker);
            case WRITE_BACK -> cluster.power.writeBack();
            case LOG_DIR_FAILS -> cluster.loseLogDir(broker);
            case CLOCK_STEPS -> daemon.clockAheadMs = (event.b() % 7 - 3) * CLOCK_STEP_MS;
            case ISR_SHRINKS -> cluster.shrink(broker);
            case LEADER_MOVES -> cluster.move(broker);
            case UNCLEAN_ELECTION -> uncleanElection(cluster, broker, event.b() / 3 % 4);
            case RESTORE -> cluster.restore(1 + event.b() % 4);
            case RETENTION -> retention(cluster, event.b() / 3 % 4);
            default -> throw new IllegalArgumentException("not a fault: " + event.kind());
        }
        simulation.leadershipChanged(cluster);
    }

    /** An effect fails before it is done, or its response is lost afterwards. An announced state is lost. */
    private void effectFails(SimDaemon daemon, boolean before) {
        daemon.announced.poll();
        Effect effect = daemon.effects.peek();
        if (daemon.asleep
                || effect == null
                || effect instanceof Effect.PersistState
                || effect instanceof Effect.AnnounceState
                || effect instanceof Effect.StopFetcher
                || effect instanceof Effect.ReportFailure
                || effect instanceof Effect.ReportGap
                || effect instanceof Effect.ScheduleRetry) {
            return;
        }
        Failure failure = new Failure(FailureCode.BRIDGE_UNAVAILABLE, "injected");
        if (before) {
            simulation.effects().fail(daemon, failure);
            return;
        }
        EffectId id = effect.id();
        simulation.effects().run(daemon);
        if (daemon.inbox.removeIf(
                event -> event instanceof Event.Result result && result.id().equals(id))) {
            daemon.inbox.add(new Event.EffectFailed(id, failure));
        }
    }

    /** A replica that lags becomes leader because the others are temporarily down. */
    private static void uncleanElection(SimCluster cluster, int broker, int missing) {
        if (cluster.leader < 0 || cluster.leader == broker || !cluster.alive[broker]) {
            return;
        }
        cluster.isr.remove(broker);
        cluster.logs[broker].lack(missing);

        for (int other = 0; other < SimCluster.BROKERS; other++) {
            if (other != broker) {
                cluster.kill(other);
            }
        }
        cluster.electUnclean(broker);
    }

    /**
     * Removes old records. The last one stays, as the active segment does, but on a cluster that clients write to it sometimes expires too.
     */
    private static void retention(SimCluster cluster, int records) {
        SimLog log = cluster.leaderLog();
        if (log == null || log.batches().isEmpty()) {
            return;
        }
        if (records == EXPIRED && cluster.open()) {
            log.deleteBefore(cluster.highWatermark);
            return;
        }
        long last = Objects.requireNonNull(log.batches().getLast()).offset;
        log.deleteBefore(Math.min(Math.min(log.start() + records, last), cluster.highWatermark));
    }
}
