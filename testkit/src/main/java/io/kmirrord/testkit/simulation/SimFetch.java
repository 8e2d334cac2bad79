// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.simulation;

import io.kmirrord.statemachine.Core;
import io.kmirrord.statemachine.Divergence;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Event;
import io.kmirrord.statemachine.Memory;
import io.kmirrord.statemachine.PartitionState;
import io.kmirrord.statemachine.Tail;
import io.kmirrord.statemachine.decision.EpochBlocks;
import io.kmirrord.statemachine.decision.EpochStart;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statemachine.decision.FollowedStart;
import java.util.List;
import java.util.Objects;

/** The fetcher of a daemon: one read or one append at a time. */
final class SimFetch {
    private static final int MAX_BATCHES = 3;

    private final Simulation simulation;
    private final SimOptions options;

    SimFetch(Simulation simulation, SimOptions options) {
        this.simulation = simulation;
        this.options = options;
    }

    void run(SimDaemon daemon) {
        SimDaemon.Fetcher fetcher = Objects.requireNonNull(daemon.fetcher);
        if (fetcher.response != null) {
            append(daemon, fetcher, fetcher.response);
        } else if (!fetcher.reported) {
            read(daemon, fetcher);
        }
    }

    private void append(SimDaemon daemon, SimDaemon.Fetcher fetcher, SimDaemon.Response response) {
        SimCluster cluster = daemon.cluster;
        if (!cluster.leads(daemon.broker)) {
            daemon.fetcher = null;
            return;
        }
        SimLog log = cluster.logs[cluster.leader];
        long before = log.end();
        SimBridge bridge = new SimBridge(cluster, options);
        Failure refused = bridge.append(fetcher.token, response.expected(), response.batches());
        if (refused != null) {
            daemon.fetcher = null;
            report(
                    daemon,
                    new Event.EffectFailed(fetcher.id, new Failure(FailureCode.BRIDGE_UNAVAILABLE, refused.detail())));
        } else if (log.end() > before) {
            fetcher.response = options.repeatingFetcher() ? response : null;
            followLogStart(daemon, bridge, log);
            Invariants.appended(cluster);
            report(daemon, new Event.FetchProgressed(fetcher.id, log.end(), false));
        }
    }

    /** Lets the log start follow the source's, unless the source keeps so much less that it may be a mistake. */
    private void followLogStart(SimDaemon daemon, SimBridge bridge, SimLog log) {
        SimCluster from = simulation.other(daemon.cluster);
        SimLog source = from.leaderLog();
        if (source == null || !(daemon.state instanceof PartitionState.Mirroring mirroring)) {
            return;
        }
        Core core = mirroring.core();
        Memory memory = core.memory();
        if (source.start() <= log.start()) {
            if (memory.heldSinceMs() != 0) {
                report(daemon, new Event.LogStartHeld(core.effectId(), 0, 0));
            }
            return;
        }
        FollowedStart followed = FollowedStart.recorded(memory.heldSinceMs(), memory.heldStart())
                .next(
                        new FollowedStart.Logs(
                                        memory.copyStart(log.start()),
                                        log.end(),
                                        source.start(),
                                        from.highWatermark,
                                        memory.offsetGaps()::without)
                                .counted(offset -> read(log, offset)),
                        0,
                        core.settings().shrinkDelayMs(),
                        simulation.nowMs() + daemon.clockAheadMs);
        if (followed.mayStartAt() >= 0 && followed.heldSinceMs() == 0) {
            Invariants.followsImmediately(
                    daemon.cluster, log, memory.copyStart(log.start()), source.start(), from.highWatermark);
        }
        if (followed.mayStartAt() >= 0) {
            // If the high watermark has not reached that offset yet, the next call retries.
            bridge.setLogStart(log, Math.min(followed.mayStartAt(), log.end() - 1));
        } else if (followed.heldSinceMs() != memory.heldSinceMs()) {
            report(daemon, new Event.LogStartHeld(core.effectId(), followed.heldSinceMs(), followed.dueStart()));
        }
    }

    private static List<FollowedStart.Batch> read(SimLog log, long offset) {
        return log.batches().stream()
                .filter(batch -> batch.offset >= offset)
                .limit(MAX_BATCHES)
                .map(batch -> new FollowedStart.Batch(batch.offset, batch.offset + 1, 1))
                .toList();
    }

    private void read(SimDaemon daemon, SimDaemon.Fetcher fetcher) {
        SimCluster cluster = daemon.cluster;
        SimCluster from = simulation.other(cluster);
        boolean mine = cluster.leads(daemon.broker)
                && (cluster.token == fetcher.token || options.trustingBridge())
                && cluster.leaderEpoch == fetcher.leaderEpoch;
        if (!mine) {
            daemon.fetcher = null;
            return;
        }
        SimLog log = cluster.logs[cluster.leader];
        SimLog source = from.leaderLog();
        if (source == null) {
            report(
                    daemon,
                    new Event.EffectFailed(fetcher.id, new Failure(FailureCode.SOURCE_UNREACHABLE, "no leader")));
            fetcher.reported = true;
        } else if (!diverged(daemon, fetcher, log, source, from)) {
            Invariants.fetched(cluster, log, source);
            List<Batch> batches = source.batches().stream()
                    .filter(batch -> batch.offset >= log.end() && batch.offset < from.highWatermark)
                    .limit(MAX_BATCHES)
                    .toList();
            if (batches.isEmpty()) {
                followLogStart(daemon, new SimBridge(cluster, options), log);
            } else {
                fetcher.response = new SimDaemon.Response(log.end(), batches);
            }
        }
    }

    /** Reports the source's verdict on the local log end; returns true if nothing may be fetched at that offset. */
    private boolean diverged(SimDaemon daemon, SimDaemon.Fetcher fetcher, SimLog log, SimLog source, SimCluster from) {

        EffectId id = fetcher.id;
        int dle = daemon.cluster.leaderEpoch;
        if (!options.trustingBridge() && EpochBlocks.shouldRaise(dle, from.leaderEpoch)) {
            report(daemon, new Event.SourceEpochSeen(id, from.leaderEpoch));
            if (EpochBlocks.mustRaise(dle, from.leaderEpoch)) {
                fetcher.reported = true;
                return true;
            }
        }
        if (source.end() < log.end()) {
            report(
                    daemon,
                    new Event.SourceDiverged(id, Divergence.SHORTER, "ends at " + source.end(), source.end(), -1));
            fetcher.reported = true;
            return true;
        }
        if (source.start() > log.end()) {
            report(daemon, new Event.GapFound(id, log.end(), source.start()));
            fetcher.reported = true;
            return true;
        }
        EpochStart end = log.batches().isEmpty() ? null : source.endOffsetFor(log.lastEpoch());
        if (end != null && (end.epoch() != log.lastEpoch() || end.startOffset() < log.end())) {
            report(
                    daemon,
                    new Event.SourceDiverged(id, Divergence.EPOCHS, "answers " + end, end.startOffset(), end.epoch()));
            fetcher.reported = true;
            return true;
        }
        return differs(daemon, fetcher, log, source, from);
    }

    /** Compares batches on the first read, and after the source was restarted from a snapshot. */
    private static boolean differs(
            SimDaemon daemon, SimDaemon.Fetcher fetcher, SimLog log, SimLog source, SimCluster from) {
        // Without a restore the epochs must suffice, so that a comparison cannot hide a fault of the machine.
        if (fetcher.comparedRestores == from.restores + daemon.cluster.restores) {
            return false;
        }
        fetcher.comparedRestores = from.restores + daemon.cluster.restores;
        SimComparison compared = SimComparison.of(log, source, log.end());
        if (compared.tail() == Tail.DIFFERENT) {
            Divergence kind = compared.commonEnd() < 0 ? Divergence.SHORTER : Divergence.BATCHES;
            report(
                    daemon,
                    new Event.SourceDiverged(
                            fetcher.id,
                            kind,
                            "equal below " + compared.commonEnd(),
                            Math.max(compared.commonEnd(), 0),
                            -1));
            fetcher.reported = true;
        }
        return fetcher.reported;
    }

    private static void report(SimDaemon daemon, Event event) {
        if (!daemon.inbox.contains(event)) {
            daemon.inbox.add(event);
        }
    }
}
