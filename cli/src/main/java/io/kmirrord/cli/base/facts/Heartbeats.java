// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.facts;

import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.view.RecordValue;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Heartbeats of the daemons. One that arrived while the command runs is judged by this host's clock; an older one only by comparing its
 * daemon's clock with this host's, so a command listens for the next one while that is {@link #inDoubt}. Immutable.
 *
 * @param byNode the newest by node id
 * @param heardMs the arrival time on this host by node id, for those that arrived during the command
 * @param nowMs of this host
 * @param listenedMs for how long the command has been reading heartbeats
 */
public record Heartbeats(
        Map<Integer, RecordValue.Heartbeat> byNode, Map<Integer, Long> heardMs, long nowMs, long listenedMs) {
    /** A daemon writes every 5 s. */
    public static final long FRESH_MS = 15_000;

    /** A running daemon's next heartbeat arrives within this time. */
    public static final long NEXT_MS = 8_000;

    /** Synchronized clocks differ by less than this. */
    private static final long TOLERANCE_MS = 1_000;

    /**
     * Returns whether this host's clock may decide a verdict: a heartbeat is dated in the future, or looks old while no other is recent
     * enough to confirm the clock.
     */
    public boolean inDoubt() {
        boolean confirmed =
                byNode.values().stream().anyMatch(one -> !isPostdated(one) && nowMs - one.atMs() <= NEXT_MS);
        return byNode.entrySet().stream()
                .filter(node -> !heardMs.containsKey(node.getKey()))
                .map(Map.Entry::getValue)
                .filter(one -> one.problem().isEmpty())
                .anyMatch(one -> isPostdated(one) || (!confirmed && nowMs - one.atMs() > FRESH_MS));
    }

    private boolean isPostdated(RecordValue.Heartbeat heartbeat) {
        return heartbeat.atMs() - nowMs > TOLERANCE_MS;
    }

    /** Returns these heartbeats, updated with later evidence of which daemons are running. */
    public Heartbeats judgedBy(Heartbeats later) {
        return new Heartbeats(byNode, later.heardMs, nowMs, Math.min(later.listenedMs, NEXT_MS));
    }

    /** Returns why the daemon of a node is not working, or an empty string if it is. */
    public String problem(int node) {
        var heartbeat = byNode.get(node);
        if (heartbeat == null) {
            return "no heartbeat has been received from the daemon on node " + node;
        }
        if (!heartbeat.problem().isEmpty()) {
            return "the daemon on node " + node + " is inactive: " + heartbeat.problem();
        }
        long ageMs = silentMs(node);
        if (ageMs > 0) {
            return "the daemon on node " + node + " sent its last heartbeat " + (ageMs > FRESH_MS ? "" : "more than ")
                    + Durations.text(ageMs) + " ago";
        }
        return heartbeat.bridgeLinked() ? "" : "the storage bridge of node " + node + " is not linked";
    }

    /** Returns a clause that names the topics which running bridges do not allow; empty if there are none. */
    public Optional<String> notAllowed(Collection<String> topics) {
        Set<String> rejected = new TreeSet<>();
        Set<Integer> nodes = new TreeSet<>();
        byNode.forEach((node, heartbeat) -> {
            List<String> some = silentMs(node) == 0 ? heartbeat.bridge().rejected(topics) : List.of();
            if (!some.isEmpty()) {
                rejected.addAll(some);
                nodes.add(node);
            }
        });
        return Optional.of("the storage bridge's topics.allowed lacks "
                        + NameList.of(rejected).stored()
                        + (nodes.size() == 1 ? " on node " + nodes.iterator().next() : " on nodes " + nodes))
                .filter(_ -> !nodes.isEmpty());
    }

    /** Returns for how long a node's daemon has been silent; 0 if it is reporting or has never reported. */
    public long silentMs(int node) {
        var heartbeat = byNode.get(node);
        var ageMs = heartbeat == null ? 0 : ageMs(node, heartbeat);
        boolean overdue = heartbeat != null && !heardMs.containsKey(node) && isPostdated(heartbeat) && ageMs >= NEXT_MS;
        return ageMs > FRESH_MS || overdue ? ageMs : 0;
    }

    /** Returns the listeners and principals whose clients the brokers of running daemons send to another cluster, sorted. */
    public List<String> moved() {
        return byNode.entrySet().stream()
                .filter(node -> silentMs(node.getKey()) == 0)
                .flatMap(node -> node.getValue().moved().stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the age of a node's last heartbeat, at least 0. The node must have one. */
    public long ageMs(int node, RecordValue.Heartbeat heartbeat) {
        var heard = heardMs.get(node);
        return Math.max(0, heard == null ? Math.max(listenedMs, nowMs - heartbeat.atMs()) : nowMs - heard);
    }
}
