// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.simulation;

import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.DesiredState;
import io.kmirrord.statemachine.FenceSeen;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.Touch;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/**
 * The invariants of hazards.md, as far as one partition and one consumer group without a real broker can show them. I5 is
 * {@link GroupInvariant}; I9 and I10 are checked where the log is truncated or otherwise changed, by {@link SimBridge} and
 * {@link StockLog}; I8 by {@link Calm}.
 */
final class Invariants {
    private final Map<SimCluster, Integer> lastLeaderEpoch = new HashMap<>();
    private final Map<Long, Position> positions = new HashMap<>();
    private final GroupInvariant groups = new GroupInvariant();
    private int checked;

    /** After every event. */
    void check(SimCluster cluster) {
        Integer before = lastLeaderEpoch.put(cluster, cluster.leaderEpoch);
        Violation.unless(before == null || before <= cluster.leaderEpoch, "I2", () -> "the leader epoch fell");
        groups.check(cluster);
        SimLog leader = cluster.leaderLog();
        if (leader == null) {
            return;
        }
        for (int broker : cluster.isr) {
            boolean same = leader.sameBelow(cluster.logs[broker], cluster.highWatermark);
            Violation.unless(same, "I1", () -> "replica " + broker + " differs from its leader: " + cluster);
        }
        if (cluster.token != 0) {
            Violation.unless(
                    leader.lastEpoch() < cluster.leaderEpoch, "I2", () -> "DLE not above a mirrored epoch: " + cluster);
        }
        checkPositions(cluster);
        checkOpenedAt(cluster, leader);
    }

    /** A start truncates the offsets between LMO and the recorded first client offset without consent. */
    private static void checkOpenedAt(SimCluster cluster, SimLog log) {
        Recorded stop = cluster.open() && !cluster.hadUncleanElection
                ? cluster.recorded().orElse(null)
                : null;
        Position position = stop == null ? null : stop.position();
        if (stop == null || position == null || stop.state() != StateName.STOPPED) {
            return;
        }
        boolean hidden = log.batches().stream()
                .anyMatch(batch -> batch.offset == stop.openedAt() - 1
                        && batch.offset >= position.lmo()
                        && batch.kind == Batch.Kind.DATA);
        Violation.unless(!hidden, "I15", () -> "a client's record counts as the mark: " + cluster);
    }

    /** Every generation that ended has exactly one LME and LMO, regardless of which daemon wrote them. */
    private void checkPositions(SimCluster cluster) {
        if (cluster.stateLog.size() == checked) {
            return;
        }
        List<StateRecord> fresh = cluster.stateLog.subList(checked, cluster.stateLog.size());
        checked = cluster.stateLog.size();
        for (StateRecord record : fresh) {
            if (record.value() instanceof RecordValue.MirrorPartitionState value
                    && value.state().state() == StateName.STOPPED
                    && value.state().position() != null) {
                Position position = value.state().position();
                Position first = positions.putIfAbsent(value.state().id().generation(), position);
                boolean same = first == null || (first.lme() == position.lme() && first.lmo() == position.lmo());
                Violation.unless(same, "I7", () -> "generation recorded " + first + " and " + position);
            }
        }
    }

    /** If the source considers a log to be in agreement with its own, both must contain the same batches. */
    static void fetched(SimCluster cluster, SimLog log, SimLog source) {
        Violation.unless(
                log.sameBelow(source, log.end()),
                "I1",
                () -> "fetches above a difference: " + cluster + ", source " + source);
    }

    /** A log follows a deletion without the delay, so the source must retain a fair part of its records. The count is an estimate. */
    static void followsImmediately(SimCluster cluster, SimLog log, long start, long sourceStart, long sourceEnd) {
        long held =
                log.batches().stream().filter(batch -> batch.offset >= start).count();
        long kept = log.batches().stream()
                        .filter(batch -> batch.offset >= sourceStart)
                        .count()
                + Math.max(0, sourceEnd - log.end());
        Violation.unless(
                3 * kept >= held, "I15", () -> "follows a large deletion up to " + sourceStart + ": " + cluster);
    }

    /** A batch was appended. */
    static void appended(SimCluster cluster) {
        Recorded winner = cluster.recorded().orElse(null);
        StateName state = winner == null ? StateName.UNKNOWN : winner.state();
        boolean writes = state != StateName.UNKNOWN && state != StateName.PAUSED && state != StateName.STOPPED;
        Violation.unless(writes, "I3", () -> "appended while the state is " + state + ": " + cluster);
        Violation.unless(!cluster.open(), "I3", () -> "appended to an open partition: " + cluster);
    }

    /** A stop is about to append markers or the mark, after which the log end is no longer the LMO. */
    static void stopAppends(SimCluster cluster, long generation) {
        Recorded winner = cluster.recorded().orElse(null);
        boolean recorded = winner != null && (winner.id().generation() > generation || winner.position() != null);
        Violation.unless(recorded, "I7", () -> "appended before LME and LMO were recorded: " + cluster);
    }

    /** The partition was opened to clients. */
    static void opened(SimCluster cluster, long generation, boolean mayOmitMark) {
        Recorded winner = cluster.recorded().orElse(null);
        FenceSeen fence = cluster.fence;
        boolean recorded = winner != null && winner.id().generation() == generation && winner.position() != null;
        Violation.unless(recorded, "I7", () -> "opened before LME and LMO were recorded: " + cluster);
        SimLog log = cluster.leaderLog();
        if (log == null || winner == null || fence == null || cluster.hadUncleanElection) {
            return;
        }
        Violation.unless(
                fence.stopEpoch() >= 0 && cluster.leaderEpoch >= fence.stopEpoch(),
                "I4",
                () -> "opened below block E: " + cluster);
        Position position = winner.position();
        if (position == null) {
            return;
        }

        if (winner.memory().touch() == Touch.UNTOUCHED) {
            Set<Integer> hanging = new HashSet<>(log.openTransactions());
            hanging.retainAll(cluster.swallowedCommits);
            Violation.unless(hanging.isEmpty(), "I6", () -> "committed transactions hang: " + hanging + ": " + cluster);
            return;
        }
        Violation.unless(log.openTransactions().isEmpty(), "I6", () -> "opened with open transactions: " + cluster);
        boolean expired = winner.mark() >= 0 && winner.mark() < log.start();
        boolean marked = expired
                || log.batches().stream()
                        .anyMatch(batch -> batch.kind == Batch.Kind.MARK && batch.epoch >= fence.stopEpoch());
        boolean omitted = mayOmitMark
                && cluster.isr.stream()
                        .allMatch(broker -> cluster.logs[broker].batches().stream()
                                .noneMatch(batch -> batch.offset >= position.lmo() && batch.epoch < fence.stopEpoch()));
        Violation.unless(marked || omitted, "I6", () -> "opened without a mark: " + cluster);
        long gap = cluster.desired().map(DesiredState::offsetGap).orElse(0L);
        Violation.unless(
                gap == 0 || winner.isUnmarked() || log.end() > position.lmo() + gap,
                "I20",
                () -> "opened without the offset gap: " + cluster);
        boolean local = log.batches().stream()
                .allMatch(batch ->
                        (batch.offset < position.lmo()) == (batch.epoch < fence.stopEpoch()) || !position.isKnown());
        Violation.unless(
                winner.memory().touch() != Touch.MIRRORED || local, "I7", () -> "LMO is not the border: " + cluster);
    }

    /** A reader of the compacted records sees the same state as every other reader. */
    static void view(SimCluster cluster, long seed) {
        Random random = new Random(seed);
        Map<RecordKey, Integer> last = new HashMap<>();
        List<StateRecord> log = cluster.stateLog;
        for (int i = 0; i < log.size(); i++) {
            last.put(log.get(i).key(), i);
        }
        List<StateRecord> kept = new ArrayList<>();
        for (int i = 0; i < log.size(); i++) {
            if (last.getOrDefault(log.get(i).key(), i) == i || random.nextInt(4) == 0) {
                kept.add(log.get(i));
            }
        }
        List<StateRecord> values =
                new ArrayList<>(kept.stream().filter(it -> it.value() != null).toList());
        Collections.shuffle(values, random);
        StateView other = new StateView();
        values.forEach(other::apply);
        kept.stream().filter(it -> it.value() == null).forEach(other::apply);
        boolean same = other.partition(cluster.partition).equals(cluster.recorded())
                && other.desired(cluster.partition.mirror(), "t").equals(cluster.desired());
        Violation.unless(same, "I11", () -> "a later reader sees something else: " + cluster);
    }
}
