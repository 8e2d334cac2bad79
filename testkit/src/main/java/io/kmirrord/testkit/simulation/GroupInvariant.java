// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.simulation;

import io.kmirrord.statemachine.GroupOffset.Committed;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import org.jspecify.annotations.Nullable;

/**
 * I5: a synced group offset is within [log start, HW]; stopped, paused and local topics and active groups are untouched. Derived from what
 * the cluster holds, not from the decision under test.
 */
final class GroupInvariant {
    private long highWatermark;
    private int syncs;

    /** After every event. */
    void check(SimCluster cluster) {
        SimGroup group = cluster.group;
        if (cluster.highWatermark < highWatermark) {
            group.falls++;
        }
        highWatermark = cluster.highWatermark;
        Committed committed = group.committed;
        SimGroup.Sync sync = group.synced;
        if (syncs != group.syncs && committed != null && sync != null) {
            synced(cluster, committed, sync);
        }
        syncs = group.syncs;
    }

    private static void synced(SimCluster cluster, Committed committed, SimGroup.Sync sync) {
        Recorded recorded = cluster.recorded().orElse(null);
        StateName state = recorded == null ? StateName.UNKNOWN : recorded.state();
        boolean touchable = state != StateName.UNKNOWN && state != StateName.PAUSED && state != StateName.STOPPED;
        Violation.unless(
                touchable && !cluster.open(), "I5", () -> "group synced while the state is " + state + ": " + cluster);
        Violation.unless(
                recorded != null && recorded.id().generation() == sync.generation(),
                "I5",
                () -> "group synced for generation " + sync.generation() + ": " + cluster);
        Violation.unless(!cluster.group.active, "I5", () -> "an active group was synced: " + cluster);
        // Changes after the decision are left to the next round: retention raises the log start, and the sync follows a
        // truncation.
        boolean fell = sync.falls() != cluster.group.falls;
        boolean inLog = committed.offset() >= sync.situation().logStart()
                && (committed.offset() <= cluster.highWatermark || fell);
        Violation.unless(inLog, "I5", () -> "group synced to " + committed + ": " + cluster);
    }

    /** A partition is about to be opened: local records will follow at the high watermark. */
    static void opening(SimCluster cluster, @Nullable Committed before) {
        SimGroup group = cluster.group;
        Committed committed = group.committed;
        SimLog log = cluster.leaderLog();
        if (before == null || committed == null || group.active || log == null) {
            return;
        }
        long reach = group.cutTo < 0 ? cluster.highWatermark : Math.min(group.cutTo, cluster.highWatermark);
        long unread = Math.min(reach, before.offset());
        boolean skips = log.batches().stream()
                .anyMatch(batch -> batch.offset >= Math.max(unread, log.start())
                        && batch.offset < committed.offset()
                        && (batch.kind == Batch.Kind.DATA || batch.kind == Batch.Kind.TRANSACTIONAL));
        Violation.unless(
                !skips && committed.offset() <= Math.max(cluster.highWatermark, log.start()),
                "I5",
                () -> "the group at " + committed + " skips what follows at " + unread + ": " + cluster);
        Violation.unless(
                committed.offset() >= log.start() || log.start() > cluster.highWatermark,
                "I5",
                () -> "the group at " + committed + " is below the log at " + log.start() + ": " + cluster);
    }
}
