// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.heartbeat;

import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StatePartitions;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the heartbeats of all daemons. It uses their receive times on this host's monotonic clock, because other hosts' clocks may be
 * wrong. Only a count that changes during monitoring proves liveness; one that is already in the topic may come from a daemon that died
 * long ago.
 *
 * <p>A daemon whose heartbeats are late may be alive but unable to write them: they go to one partition of the state topic, whose leader
 * may be down or slow. So this daemon writes to that partition itself ({@link HeartbeatProbes}). The other daemon is dead when three
 * consecutive probes were read with no heartbeat between them. This daemon never considers itself dead.
 *
 * <p>Confined to one thread; time is an argument.
 */
public final class HeartbeatMonitor {
    /** Three heartbeats missed. */
    static final long FRESH_MS = 15_000;

    private static final int ENOUGH_PROBES = 3;
    /** One heartbeat missed. */
    private static final long LATE_MS = 6_000;
    /** A node is monitored for this long after the last query about it. */
    private static final long WATCHED_MS = 30_000;

    private static final long NANOS_PER_MS = 1_000_000;

    private record Seen(long beat, boolean linked, boolean grew, long atNs) {}

    private final int self;
    private final Map<Integer, Seen> seen = new HashMap<>();
    /** Time of the last query about each node. */
    private final Map<Integer, Long> requested = new HashMap<>();
    /** Probes that were read since the last heartbeat of a node. */
    private final Map<Integer, Integer> probes = new HashMap<>();

    /** @param self node of this daemon */
    public HeartbeatMonitor(int self) {
        this.self = self;
    }

    public void take(int nodeId, RecordValue.Heartbeat beat, long nowNs) {
        Seen before = seen.get(nodeId);
        if (before == null || beat.beat() != before.beat()) {
            seen.put(nodeId, new Seen(beat.beat(), beat.bridgeLinked(), before != null, nowNs));
            probes.remove(nodeId);
        }
    }

    /** Records that a probe of a state topic partition was read, and therefore all earlier records of that partition. */
    public void probed(int partition) {
        requested.keySet().stream()
                .filter(node -> partition(node) == partition)
                .forEach(node -> probes.merge(node, 1, Integer::sum));
    }

    /** Returns the partitions of the state topic to probe: those where heartbeats are late. */
    public Set<Integer> doubted(long nowNs) {
        requested.values().removeIf(atNs -> ms(atNs, nowNs) > WATCHED_MS);
        return requested.keySet().stream()
                .filter(node -> isLate(seen.get(node), nowNs))
                .map(HeartbeatMonitor::partition)
                .collect(Collectors.toSet());
    }

    private static boolean isLate(@Nullable Seen last, long nowNs) {
        return last == null || !last.grew() || ms(last.atNs(), nowNs) > LATE_MS;
    }

    private static int partition(int nodeId) {
        return StatePartitions.of(new RecordKey.Heartbeat(nodeId));
    }

    public NodeHealth of(int nodeId, long nowNs) {
        Seen last = seen.get(nodeId);
        long ms = last == null ? -1 : ms(last.atNs(), nowNs);
        if (nodeId != self) {
            requested.put(nodeId, nowNs);
        }
        if (last != null && last.grew() && (ms <= FRESH_MS || nodeId == self)) {
            return new NodeHealth(last.linked() ? NodeHealth.Kind.LIVE : NodeHealth.Kind.NOT_LINKED, ms);
        }
        return probes.getOrDefault(nodeId, 0) >= ENOUGH_PROBES && (last == null || ms > FRESH_MS)
                ? new NodeHealth(NodeHealth.Kind.SILENT, ms)
                : new NodeHealth(NodeHealth.Kind.UNKNOWN, ms);
    }

    private static long ms(long sinceNs, long nowNs) {
        return (nowNs - sinceNs) / NANOS_PER_MS;
    }
}
