// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.simulation;

import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statemachine.DesiredState;
import io.kmirrord.statemachine.Effect;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Event;
import io.kmirrord.statemachine.FencePhase;
import io.kmirrord.statemachine.FenceSeen;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.SourcePosition;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.EpochStart;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statemachine.decision.LocalLog;
import io.kmirrord.statemachine.decision.ReplicaLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Carries out the effects of a daemon as the real one would. */
final class SimEffects {
    private static final int TRIES = 25;

    private final Simulation simulation;
    private final SimOptions options;

    SimEffects(Simulation simulation, SimOptions options) {
        this.simulation = simulation;
        this.options = options;
    }

    /** Does the next effect of a daemon, or waits. */
    void run(SimDaemon daemon) {
        Effect effect = Objects.requireNonNull(daemon.effects.peek());
        SimCluster cluster = daemon.cluster;
        EffectId id = effect.id();
        if (needsLeadership(effect) && (!cluster.leads(daemon.broker) || cluster.leaderEpoch != id.leaderEpoch())) {
            daemon.effects.clear();
            return;
        }
        SimBridge bridge = new SimBridge(cluster, options);
        SimCluster source = simulation.other(cluster);
        switch (effect) {
            case Effect.PersistState _, Effect.AnnounceState _ -> write(daemon, effect);
            case Effect.ReadSourcePosition _ -> {
                SimLog log = source.leaderLog();
                answer(daemon, log == null ? unreachable(id) : position(id, cluster, source, log));
            }
            case Effect.PutFence it -> {
                int seen = source.leaderEpoch;
                Failure refused = bridge.putFence(id.generation(), it.phase(), it.decideStop(), seen);
                int stopEpoch = it.decideStop() && cluster.fence != null ? cluster.fence.stopEpoch() : -1;
                answer(daemon, refused, new Event.FencePut(id, stopEpoch));
            }
            case Effect.DescribeLog _ -> answer(daemon, new Event.LogDescribed(id, describe(cluster)));
            case Effect.AskSourceEpoch it -> {
                SimLog log = source.leaderLog();
                EpochStart end = log == null ? null : log.endOffsetFor(it.epoch());
                answer(
                        daemon,
                        end == null ? unreachable(id) : new Event.EpochAnswered(id, end.epoch(), end.startOffset()));
            }
            case Effect.MeasureCut it -> answer(daemon, measure(id, cluster, source, it.fromOffset()));
            case Effect.Salvage it -> {
                salvage(cluster, it.fromOffset());
                long saved = leaderEnd(cluster) - it.fromOffset();
                answer(daemon, new Event.Salvaged(id, leaderEnd(cluster), saved, saved));
            }
            case Effect.Truncate it -> {
                Failure refused = bridge.truncate(id.generation(), it.offset(), it.savedTo(), it.nextEpoch());
                answer(daemon, refused, new Event.CutDone(id, leaderEnd(cluster)));
            }
            case Effect.RestartAt it ->
                answer(
                        daemon,
                        bridge.restartAt(id.generation(), it.offset(), it.savedTo(), source),
                        new Event.CutDone(id, leaderEnd(cluster)));
            case Effect.AwaitBarrier it ->
                await(daemon, bridge.barrierReached(it.offset(), it.allReplicas()), new Event.BarrierReached(id));
            case Effect.CompareTail it -> answer(daemon, compareTail(it, cluster, source));
            case Effect.RaiseEpoch it -> {
                if (cluster.ensureEpoch(it.minEpoch())) {
                    simulation.leadershipChanged(cluster);
                }
                answer(daemon, new Event.EpochRaised(id));
            }
            case Effect.StartFetcher it -> startFetcher(daemon, bridge, it);
            case Effect.StopFetcher _ -> {
                daemon.fetcher = null;
                answer(daemon, new Event.FetcherStopped(id));
            }
            case Effect.AwaitHighWatermark _ -> {
                cluster.power.flush(SimPower.Flush.POSITION);
                await(daemon, bridge.highWatermark() == leaderEnd(cluster), mirroredEnd(id, cluster));
            }
            case Effect.AbortOpen _ -> appendAndAwait(daemon, bridge, true);
            case Effect.PutMark it -> putMark(daemon, bridge, it);
            case Effect.FindMark it -> answer(daemon, new Event.MarkPut(id, bridge.findMark(it.lmo())));
            case Effect.OpenPartition it -> open(daemon, bridge, it);
            case Effect.ScheduleRetry it -> {
                daemon.timers.add(new SimDaemon.Timer(simulation.nowMs() + it.delayMs(), id));
                done(daemon, null);
            }
            case Effect.ReportFailure _, Effect.ReportGap _ -> done(daemon, null);
        }
    }

    private void write(SimDaemon daemon, Effect effect) {
        if (effect instanceof Effect.AnnounceState it) {
            daemon.announced.add(it.recorded());
        } else if (effect instanceof Effect.PersistState it) {
            while (!daemon.announced.isEmpty()) {
                land(daemon);
            }
            persist(daemon.cluster, it.recorded());
        }
        done(daemon, null);
    }

    /** Writes the oldest announced state. */
    static void land(SimDaemon daemon) {
        persist(daemon.cluster, daemon.announced.remove());
    }

    /** A rewind needs the end without the stop's own batches. Other stops get the log end, so that only the machine protects I7. */
    private static Event mirroredEnd(EffectId id, SimCluster cluster) {
        SimLog log = cluster.logs[cluster.leader];
        FenceSeen fence = cluster.fence;
        boolean rewinds = cluster.desired().map(DesiredState::rewind).isPresent();
        int stopEpoch = fence != null && rewinds ? fence.stopEpoch() : Integer.MAX_VALUE;
        int lastEpoch = -1;
        for (EpochStart entry : log.epochs()) {
            if (entry.epoch() >= stopEpoch) {
                return new Event.HighWatermarkReached(id, entry.startOffset(), lastEpoch);
            }
            lastEpoch = entry.epoch();
        }
        return new Event.HighWatermarkReached(id, log.end(), lastEpoch);
    }

    private static boolean needsLeadership(Effect effect) {
        return effect instanceof Effect.DescribeLog
                || effect instanceof Effect.MeasureCut
                || effect instanceof Effect.Salvage
                || effect instanceof Effect.Truncate
                || effect instanceof Effect.RestartAt
                || effect instanceof Effect.AwaitBarrier
                || effect instanceof Effect.CompareTail
                || effect instanceof Effect.StartFetcher
                || effect instanceof Effect.AwaitHighWatermark
                || effect instanceof Effect.AbortOpen
                || effect instanceof Effect.PutMark
                || effect instanceof Effect.FindMark;
    }

    private void answer(SimDaemon daemon, Event event) {
        answer(daemon, event instanceof Event.EffectFailed failed ? failed.failure() : null, event);
    }

    private void answer(SimDaemon daemon, @Nullable Failure refused, Event event) {
        if (refused == null) {
            done(daemon, event);
        } else {
            fail(daemon, refused);
        }
    }

    /** Ends the effect; only the last one with a result responds. */
    private void done(SimDaemon daemon, @Nullable Event event) {
        daemon.effects.remove();
        daemon.tries = 0;
        boolean last = daemon.effects.stream()
                .allMatch(it -> it instanceof Effect.ScheduleRetry || it instanceof Effect.ReportFailure);
        if (event != null && last) {
            daemon.inbox.add(event);
        }
    }

    void fail(SimDaemon daemon, Failure failure) {
        EffectId id = Objects.requireNonNull(daemon.effects.peek()).id();
        daemon.effects.clear();
        daemon.tries = 0;
        daemon.inbox.add(new Event.EffectFailed(id, failure));
    }

    private void await(SimDaemon daemon, boolean reached, Event event) {
        if (reached) {
            done(daemon, event);
        } else if (++daemon.tries > TRIES) {
            fail(daemon, new Failure(FailureCode.REPLICAS_LAG, "timeout"));
        }
    }

    private static Event unreachable(EffectId id) {
        return new Event.EffectFailed(id, new Failure(FailureCode.SOURCE_UNREACHABLE, "no leader"));
    }

    private static long leaderEnd(SimCluster cluster) {
        return cluster.logs[cluster.leader].end();
    }

    private static void persist(SimCluster cluster, Recorded recorded) {
        if (recorded.state() == StateName.PAUSED || recorded.state() == StateName.STOPPED) {
            // An offset that is reported as untouched must not be changed by a commit that was decided earlier
            // (hazards.md#stale-group-offsets).
            cluster.group.initProducerId();
        }
        RecordKey key = new RecordKey.MirrorPartitionState(
                cluster.partition.mirror(),
                SimCluster.TOPIC,
                0,
                recorded.id().generation(),
                recorded.id().leaderEpoch());
        cluster.write(key, new RecordValue.MirrorPartitionState("t", recorded));
        if (cluster.recorded()
                .filter(winner -> winner.id().equals(recorded.id()))
                .isPresent()) {
            cluster.view.beaten(cluster.partition).forEach(lower -> cluster.write(lower, null));
        }
    }

    /** Returns the position that the source's state topic records for a mirror from this cluster. */
    private Event position(EffectId id, SimCluster cluster, SimCluster source, SimLog log) {
        Recorded recorded = source.recorded().orElse(null);
        boolean watched = source.desired().isPresent();
        SourcePosition position;
        if (recorded == null && !watched) {
            position = new SourcePosition.Absent();
        } else if (recorded == null
                || recorded.state() != StateName.STOPPED
                || source.desired().stream()
                        .anyMatch(
                                desired -> desired.generation() > recorded.id().generation())) {
            position = new SourcePosition.ReverseNotStopped(source.partition.mirror(), "not STOPPED");
        } else {
            Position stop = Objects.requireNonNull(recorded.position());
            position = stop.isKnown() && stop.sourceClusterId().equals(cluster.name)
                    ? new SourcePosition.Known(
                            stop.lme(),
                            stop.lmo(),
                            stop.contactMs(),
                            0,
                            -1,
                            0,
                            recorded.memory().offsetGaps().afterStop(stop.lmo(), recorded.mark()),
                            null,
                            false)
                    : new SourcePosition.Absent();
        }
        return new Event.PositionRead(id, position, source.name, source.leaderEpoch, log.start(), source.highWatermark);
    }

    private static LocalLog describe(SimCluster cluster) {
        SimLog log = cluster.logs[cluster.leader];
        List<ReplicaLog> replicas = new ArrayList<>();
        for (int broker = 0; broker < SimCluster.BROKERS; broker++) {
            replicas.add(new ReplicaLog(broker, -1));
        }
        return new LocalLog(log.start(), log.end(), cluster.highWatermark, log.epochs(), false, true, replicas);
    }

    private static Event measure(EffectId id, SimCluster cluster, SimCluster source, long from) {
        SimLog log = source.leaderLog();
        if (log == null) {
            return unreachable(id);
        }
        int next = log.batches().stream()
                .filter(batch -> batch.offset >= from)
                .mapToInt(batch -> batch.epoch)
                .findFirst()
                .orElse(source.leaderEpoch);
        return new Event.CutMeasured(id, leaderEnd(cluster) - from, next);
    }

    private static void salvage(SimCluster cluster, long from) {
        cluster.logs[cluster.leader].batches().stream()
                .filter(batch -> batch.offset >= from)
                .forEach(cluster.salvaged::add);
    }

    private static Event compareTail(Effect.CompareTail effect, SimCluster cluster, SimCluster source) {
        EffectId id = effect.id();
        SimLog from = source.leaderLog();
        if (from == null) {
            return unreachable(id);
        }
        SimComparison compared = SimComparison.of(cluster.logs[cluster.leader], from, effect.end());
        return new Event.TailCompared(id, compared.tail(), compared.commonEnd());
    }

    private void startFetcher(SimDaemon daemon, SimBridge bridge, Effect.StartFetcher effect) {
        long token = bridge.begin(effect.id().generation());
        if (token < 0) {
            fail(daemon, new Failure(FailureCode.FENCE_REFUSED, "BEGIN: fence " + daemon.cluster.fence));
            return;
        }
        daemon.fetcher = new SimDaemon.Fetcher(effect.id(), effect.id().leaderEpoch(), token);
        done(daemon, null);
    }

    private void putMark(SimDaemon daemon, SimBridge bridge, Effect.PutMark effect) {
        SimLog log = daemon.cluster.logs[daemon.cluster.leader];
        if (!options.unmarked() || log.end() != effect.lmo() || log.start() >= effect.lmo()) {
            appendAndAwait(daemon, bridge, false);
        } else if (bridge.isReplicated()) {
            done(daemon, new Event.MarkPut(effect.id(), effect.lmo() - 1));
        } else {
            fail(daemon, new Failure(FailureCode.NOT_ENOUGH_REPLICAS, "the log end is not confirmed"));
        }
    }

    /** Appends once per effect, then waits until the high watermark is above it. */
    private void appendAndAwait(SimDaemon daemon, SimBridge bridge, boolean abort) {
        SimCluster cluster = daemon.cluster;
        Effect effect = Objects.requireNonNull(daemon.effects.peek());
        EffectId id = effect.id();
        long gap = effect instanceof Effect.PutMark put ? put.gap() : 0;
        if (daemon.tries == 0) {
            Invariants.stopAppends(cluster, id.generation());
            Failure refused = effect instanceof Effect.AbortOpen it
                    ? bridge.abortOpen(id.generation(), it.commits())
                    : bridge.mark(id.generation(), gap);
            if (refused != null) {
                fail(daemon, refused);
                return;
            }
        }
        SimLog log = cluster.logs[cluster.leader];
        Event event =
                abort ? new Event.OpenAborted(id) : new Event.MarkPut(id, log.end() - 1, gap > 0 ? bridge.ownGap() : 0);
        if (bridge.highWatermark() == log.end()) {
            cluster.power.flush(SimPower.Flush.MARKERS);
            done(daemon, event);
        } else if (++daemon.tries > TRIES) {
            fail(daemon, new Failure(FailureCode.NOT_ENOUGH_REPLICAS, "timeout"));
        }
    }

    private void open(SimDaemon daemon, SimBridge bridge, Effect.OpenPartition effect) {
        SimCluster cluster = daemon.cluster;
        FenceSeen fence = cluster.fence;
        boolean wasOpen =
                fence != null && fence.generation() == effect.id().generation() && fence.phase() == FencePhase.STOPPED;
        simulation.groups().beforeOpening(cluster, effect.id().generation());
        Failure refused = bridge.putFence(effect.id().generation(), FencePhase.STOPPED, false, -1);
        if (refused == null && !wasOpen) {
            cluster.power.flush(SimPower.Flush.OPENING);
            Invariants.opened(cluster, effect.id().generation(), options.unmarked());
            SimLog log = cluster.leaderLog();
            if (log != null) {
                log.lead(cluster.leaderEpoch);
            }
        }
        answer(daemon, refused, new Event.PartitionOpened(effect.id()));
    }
}
