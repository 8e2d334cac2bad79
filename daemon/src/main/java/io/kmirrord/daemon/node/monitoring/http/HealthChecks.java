// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.monitoring.http;

import io.kmirrord.daemon.node.monitoring.metrics.DaemonSnapshot;
import io.kmirrord.daemon.node.monitoring.metrics.SnapshotCache;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Liveness and readiness checks. Thread-safe. */
public final class HealthChecks {
    private static final Duration STALE = Duration.ofSeconds(30);

    private HealthChecks() {}

    /**
     * Checks whether the daemon's queues make progress. An unreachable source, broker or bridge does not count, because a restart of the
     * daemon would not fix it. Blocks until the deadline at most.
     *
     * @return reasons to restart the process, one for each stalled queue; empty if there are none
     */
    public static List<String> liveness(List<QueueProbe> queues, Duration deadline) {
        List<CompletableFuture<Void>> requested =
                queues.stream().map(QueueProbe::moved).toList();
        await(CompletableFuture.allOf(requested.toArray(CompletableFuture[]::new)), deadline);
        List<String> problems = new ArrayList<>();
        for (int i = 0; i < requested.size(); i++) {
            if (!requested.get(i).isDone()) {
                problems.add(
                        "queue " + queues.get(i).name() + " has made no progress for " + deadline.toMillis() + " ms");
            }
        }
        return problems;
    }

    /** Returns the reasons that keep the daemon from mirroring, empty if there are none. Pure. */
    public static List<String> readiness(SnapshotCache.Reading reading) {
        DaemonSnapshot.BridgeHealth bridge = reading.snapshot().bridge();
        DaemonSnapshot.StateTopicHealth stateTopic = reading.snapshot().stateTopic();
        List<String> problems = new ArrayList<>();
        if (!bridge.connected()) {
            problems.add("bridge not connected: " + bridge.problem());
        } else if (!bridge.linked()) {
            problems.add("bridge not linked: " + bridge.problem());
        }
        if (!stateTopic.healthy()) {
            problems.add("state topic not healthy: " + stateTopic.problem());
        }
        if (reading.age().compareTo(STALE) > 0) {
            problems.add(
                    "the daemon has not reported its state for " + reading.age().toSeconds() + " s");
        }
        return problems;
    }

    /** Returns notes about unreachable sources, which are not a problem of the daemon. Pure. */
    public static List<String> notes(SnapshotCache.Reading reading) {
        Map<String, Long> awayMs = new TreeMap<>();
        reading.snapshot().partitions().stream()
                .filter(row -> row.sourceAwayMs() > 0)
                .forEach(row -> awayMs.merge(row.mirror(), row.sourceAwayMs(), Math::max));
        return awayMs.entrySet().stream()
                .map(each -> "the source of mirror '" + each.getKey() + "' has not responded for "
                        + TimeUnit.MILLISECONDS.toSeconds(each.getValue()) + " s")
                .toList();
    }

    private static void await(CompletableFuture<Void> all, Duration deadline) {
        try {
            all.get(deadline.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            // The caller checks which of them did not complete.
            return;
        } catch (ExecutionException e) {
            throw new IllegalStateException("a probe of a queue never fails", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
