// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.monitoring.report;

import io.kmirrord.statemachine.OffsetGaps;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statetopic.ActivityMeter;
import io.kmirrord.statetopic.PartitionProgress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Measures the rates of a node's partitions, and decides when a snapshot of them is due: every ten seconds, and sooner after a change.
 * Not thread-safe.
 */
public final class Snapshots {
    /** Readers expect a snapshot of each running daemon in the last 20 s. */
    private static final long LONGEST_MS = 10_000;

    /** Limits a node to 250 reports per second, unless {@link #LONGEST_MS} requires more. */
    private static final long SPACING_MS_PER_PARTITION = 4;

    private Map<PartitionId, ActivityMeter> meters = Map.of();
    private Map<PartitionId, PartitionProgress> written = Map.of();
    private long writtenMs;

    /** Returns the current reports of all partitions as parts of a snapshot, with their rates. */
    public List<PartitionProgress> measure(List<PartitionProgress> reports) {
        return measure(reports, Map.of());
    }

    /** The same with the offset gaps of the partitions that have some. */
    List<PartitionProgress> measure(List<PartitionProgress> reports, Map<PartitionId, OffsetGaps> unused) {
        Map<PartitionId, ActivityMeter> before = meters;
        meters = new HashMap<>(2 * reports.size());
        List<PartitionProgress> snapshot = new ArrayList<>(reports.size());
        for (PartitionProgress report : reports) {
            ActivityMeter meter = Objects.requireNonNullElseGet(before.get(report.partition()), ActivityMeter::new);
            meters.put(report.partition(), meter);
            snapshot.add(
                    report.inSnapshot(meter.add(report, unused.getOrDefault(report.partition(), OffsetGaps.NONE))));
        }
        return snapshot;
    }

    /** Returns whether the snapshot is to be written, and if so marks it as written. */
    public boolean take(List<PartitionProgress> snapshot, long monotonicMs) {
        long elapsedMs = monotonicMs - writtenMs;
        boolean spaced = elapsedMs >= SPACING_MS_PER_PARTITION * snapshot.size();
        boolean due = written.isEmpty()
                || elapsedMs >= LONGEST_MS
                || snapshot.stream().anyMatch(now -> {
                    PartitionProgress before = written.get(now.partition());
                    return before == null || isUrgent(before, now) || (spaced && differs(before, now));
                });
        if (due) {
            written = new HashMap<>(2 * snapshot.size());
            snapshot.forEach(report -> written.put(report.partition(), report));
            writtenMs = monotonicMs;
        }
        return due;
    }

    /** A failover may follow the loss of the source immediately, and a report must not claim a confirmation that has ended. */
    private static boolean isUrgent(PartitionProgress before, PartitionProgress now) {
        return (before.sourceAwaySinceMs() < 0) != (now.sourceAwaySinceMs() < 0)
                || before.confirmation().current() != now.confirmation().current()
                || (before.sourceEnd() < 0) != (now.sourceEnd() < 0);
    }

    private static boolean differs(PartitionProgress before, PartitionProgress now) {
        return before.leaderEpoch() != now.leaderEpoch()
                || before.sourceEnd() != now.sourceEnd()
                || before.localEnd() != now.localEnd()
                || before.localHighWatermark() != now.localHighWatermark()
                || before.sourceLogStart() != now.sourceLogStart()
                || before.sourceAwaySinceMs() != now.sourceAwaySinceMs()
                || (before.lagMs() < 0) != (now.lagMs() < 0)
                || (before.activity().written() < 0) != (now.activity().written() < 0)
                || !before.note().equals(now.note());
    }
}
