// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.view.Skipped;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the sink connectors that run on both clusters: a Connect worker on the destination starts every connector of a mirrored config
 * topic. The workers' own group, often connect-cluster on unrelated clusters, has no offsets and is not reported. Confined to one thread
 * at a time.
 */
final class ConnectSinks {
    /** Members that a switchover has moved stay in their old group for the session timeout, 45 s by default. */
    private static final long GRACE_MS = 60_000;

    private final Map<String, Long> sinceMs = new TreeMap<>();

    List<Skipped> run(GroupRound round, long nowMs) {
        Set<String> groups = round.followed();
        groups.removeIf(group -> !group.startsWith("connect-")
                || round.source().groups().get(group) != GroupList.Kind.ACTIVE
                || round.local().groups().get(group) != GroupList.Kind.ACTIVE);
        sinceMs.keySet().retainAll(groups);
        groups.forEach(group -> sinceMs.putIfAbsent(group, nowMs));
        return sinceMs.entrySet().stream()
                .filter(group -> nowMs - group.getValue() >= GRACE_MS)
                .map(
                        group -> new Skipped(
                                "group",
                                group.getKey(),
                                SyncReason.CONNECT_ON_BOTH.name(),
                                "has members on both clusters, so its sink connector can deliver every record twice. Stop the"
                                        + " Connect workers on the destination or, if both are intended, add the group to groups.exclude"))
                .toList();
    }
}
