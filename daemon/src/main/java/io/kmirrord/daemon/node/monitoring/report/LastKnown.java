// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.monitoring.report;

import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statetopic.PartitionProgress;
import io.kmirrord.statetopic.kafka.FailureStreak;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries a partition's last known offsets into this daemon's snapshots, after a restart or a leader change while the source is unreachable
 * or the partition is paused. The loss of a failover can be computed only from these offsets. Confined to its queue.
 */
final class LastKnown {
    private static final Logger LOG = LoggerFactory.getLogger(LastKnown.class);
    private static final long RETRY_MS = 60_000;

    private final EventQueue queue;
    private final Function<Set<PartitionId>, CompletableFuture<Map<PartitionId, PartitionProgress>>> lookUp;
    private final Map<PartitionId, PartitionProgress> earlier = new HashMap<>();
    private final Set<PartitionId> searched = new HashSet<>();
    private final FailureStreak failures = new FailureStreak();

    /** The partitions without offsets at the last check. */
    private Set<PartitionId> lacking = Set.of();

    private long nextSearchMs = Long.MIN_VALUE;

    LastKnown(
            EventQueue queue,
            Function<Set<PartitionId>, CompletableFuture<Map<PartitionId, PartitionProgress>>> lookUp) {
        this.queue = queue;
        this.lookUp = lookUp;
    }

    /** Returns the reports of all partitions, with earlier offsets where they have none. Starts a search for those that are missing. */
    List<PartitionProgress> complete(List<PartitionProgress> reports, long monotonicMs) {
        Set<PartitionId> now = reports.stream()
                .filter(report -> report.sourceEnd() < 0)
                .map(PartitionProgress::partition)
                .collect(Collectors.toSet());
        earlier.keySet().retainAll(now);
        searched.retainAll(now);
        // A working source responds between two checks, so an ordinary start or leader change reads nothing.
        Set<PartitionId> wanted = now.stream()
                .filter(id -> lacking.contains(id) && !searched.contains(id))
                .collect(Collectors.toSet());
        lacking = now;
        if (!wanted.isEmpty() && monotonicMs >= nextSearchMs) {
            search(wanted, monotonicMs);
        }
        return reports.stream()
                .map(report -> {
                    PartitionProgress before = earlier.get(report.partition());
                    return before == null ? report : report.after(before);
                })
                .toList();
    }

    private void search(Set<PartitionId> wanted, long monotonicMs) {
        nextSearchMs = Long.MAX_VALUE;
        searched.addAll(wanted);
        queue.then(lookUp.apply(wanted), (found, problem) -> {
            if (found == null) {
                searched.removeAll(wanted);
                if (problem != null && failures.isNews(problem)) {
                    LOG.warn(
                            "failed to read earlier progress, so the lag of unreachable sources is unknown; retrying: {}",
                            String.valueOf(problem));
                }
            } else {
                failures.end();
                found.forEach((id, report) -> {
                    if (wanted.contains(id) && searched.contains(id) && report.sourceEnd() >= 0) {
                        earlier.put(id, report);
                    }
                });
            }
            nextSearchMs = found == null ? monotonicMs + RETRY_MS : monotonicMs;
        });
    }
}
