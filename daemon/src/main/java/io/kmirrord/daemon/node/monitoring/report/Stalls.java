// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.monitoring.report;

import io.kmirrord.daemon.datapath.partition.ActorStatus;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.StateName;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds partitions that should make progress and do not. Confined to one thread; time is an argument. */
final class Stalls {
    private static final long STILL_MS = 20_000;
    private static final long REPORT_MS = 60_000;
    private static final int NAMED = 3;
    /** States in which no progress is expected. */
    private static final Set<StateName> AT_REST =
            Set.of(StateName.UNKNOWN, StateName.PAUSED, StateName.STOPPED, StateName.FAILED);

    private final Map<PartitionId, Seen> seen = new HashMap<>();

    private final Map<PartitionId, String> unreported = new LinkedHashMap<>();
    private long reportedMs = Long.MIN_VALUE;

    /**
     * A partition at its last progress.
     *
     * @param reported whether the stall is in a report, or waits for one
     */
    private record Seen(String mark, long sinceMs, boolean reported) {}

    /**
     * Checks all partitions.
     *
     * @param nowMs any advancing clock
     * @return reasons of the stalled partitions
     */
    Map<PartitionId, String> check(List<ActorStatus> all, long nowMs) {
        Map<PartitionId, String> still = new HashMap<>();
        for (ActorStatus status : all) {
            PartitionId id = status.partition().id();
            if (AT_REST.contains(status.state().name()) || isLevel(status)) {
                seen.remove(id);
                continue;
            }
            String mark = mark(status);
            Seen before = seen.get(id);
            if (before == null || !before.mark().equals(mark)) {
                seen.put(id, new Seen(mark, nowMs, false));
                continue;
            }
            if (nowMs - before.sinceMs() >= STILL_MS) {
                // The time is omitted, because it would change the text and cause a new progress record on every check.
                String why = status.state().name() + " without progress: " + status.doing();
                still.put(id, why);
                // The watcher of a source logs once that it is unreachable, not for each partition.
                if (!before.reported() && status.sourceAwaySinceMs() < 0) {
                    unreported.put(id, status.partition() + " " + why);
                    seen.put(id, new Seen(mark, before.sinceMs(), true));
                }
            }
        }
        if (!seen.isEmpty()) {
            seen.keySet().retainAll(ActorStatus.ids(all));
        }
        // A report can be a minute late, and must not name a stall that has ended.
        unreported.keySet().retainAll(still.keySet());
        return still;
    }

    /**
     * Returns one line about the partitions that have stalled since the last line; null if there are none, or the last line is less than a
     * minute old. On a busy cluster, thousands of partitions stall together for one cause.
     */
    @Nullable
    String report(long nowMs) {
        boolean early = reportedMs != Long.MIN_VALUE && nowMs - reportedMs < REPORT_MS;
        if (unreported.isEmpty() || early) {
            return null;
        }
        int more = unreported.size() - NAMED;
        String text = "no progress for " + STILL_MS / 1000 + " s: "
                + String.join("; ", unreported.values().stream().limit(NAMED).toList())
                + (more > 0 ? "; and " + Plural.of(more, "more partition") : "");
        unreported.clear();
        reportedMs = nowMs;
        return text;
    }

    private static boolean isLevel(ActorStatus status) {
        return status.state().name() == StateName.MIRRORING && status.lag() == 0 && status.lagMs() == 0;
    }

    private static String mark(ActorStatus status) {
        var progress = status.progress();
        // After a source recovers, its partitions get the full timeout before they count as stalled.
        return status.state().name()
                + (status.sourceAwaySinceMs() < 0 ? " " : " without source ")
                + (progress == null
                        ? ""
                        : progress.log().end() + " " + progress.log().highWatermark());
    }
}
