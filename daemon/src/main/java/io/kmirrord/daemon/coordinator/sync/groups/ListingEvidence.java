// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.bridge.timers.LongTimers;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.statetopic.kafka.Problems;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.utils.Utils;

/**
 * Finds out whether a listing of groups is complete. ListGroups omits, without an error, the groups that the principal
 * cannot describe and those on a {@code __consumer_offsets} partition that has no leader. A request for one group does
 * fail in both cases, even if the group does not exist, so such requests serve as probes. Thread-safe; blocks.
 */
final class ListingEvidence {
    static final String OFFSETS_TOPIC = "__consumer_offsets";

    static final String NO_COORDINATOR = "its partition of " + OFFSETS_TOPIC + " has no leader";

    /** Starts with a character that is unlikely to continue the prefix of an ACL. */
    private static final String PROBE = "~kmirrord-probe-";
    /** The multiplier of {@link String#hashCode}, which assigns groups to partitions. */
    private static final int RADIX = 31;
    /** Brokers log each denied request, so a denied description of the topic is not repeated in every round. */
    private static final long DENIAL_NANOS =
            LongTimers.of(Duration.ofMinutes(5)).toNanos();

    private volatile long describeAgainNanos = System.nanoTime();

    /** The last listing has found a coordinator to be unavailable. */
    private volatile boolean degraded;

    /** The requests that supply evidence. */
    interface Requests {
        /** Returns the leader of each partition of the offsets topic, -1 for none. */
        Map<Integer, Integer> leaders();

        /** Requests the offsets of groups, with a short timeout. */
        GroupOffsets probe(Set<String> groups);

        /** Returns how many probes are affordable; that many partitions are covered. */
        int probes();

        /** Returns whether the principal has DESCRIBE on the cluster, which lets it list all groups. */
        boolean describesCluster();

        /** Lists groups; the result contains only the problems that brokers report. */
        GroupList list();
    }

    private record Doubts(List<String> problems, List<String> hidden) {
        static final Doubts NONE = new Doubts(List.of(), List.of());

        static Doubts of(String problem) {
            return new Doubts(List.of(problem), List.of());
        }

        GroupList addTo(GroupList list) {
            return list.withDoubts(
                    Stream.concat(problems.stream(), list.problems().stream()).toList(), hidden);
        }
    }

    /** Returns whether a description of the offsets topic was denied recently. */
    boolean isDenied() {
        return System.nanoTime() - describeAgainNanos < 0;
    }

    /**
     * Lists groups. Probes come first: they wait for a leader, which would prove nothing about an earlier listing. A new problem is
     * reported only if a second listing has one too, because an election or the first connection of a busy host passes within seconds.
     */
    GroupList list(Requests cluster, GroupScope scope) {
        GroupList list = listed(cluster, scope);
        if (!degraded && !list.problems().isEmpty()) {
            list = listed(cluster, scope);
        }
        degraded = !list.problems().isEmpty();
        return list;
    }

    /** Returns whether the last listing has found a coordinator to be unavailable. */
    boolean isDegraded() {
        return degraded;
    }

    /**
     * Finds the groups whose partition of the offsets topic has no leader. Kafka's client looks for their coordinator until its timeout,
     * without a pause. Sends no request unless the last listing had problems, and finds none if the topic cannot be described.
     */
    Set<String> withoutCoordinator(Requests cluster, Set<String> groups) {
        try {
            Map<Integer, Integer> leaders = !degraded || isDenied() ? Map.of() : cluster.leaders();
            return groups.stream()
                    .filter(group -> !leaders.isEmpty()
                            && leaders.getOrDefault(Utils.abs(group.hashCode()) % leaders.size(), 0) < 0)
                    .collect(Collectors.toSet());
        } catch (NoAnswerException _) {
            return Set.of();
        }
    }

    private GroupList listed(Requests cluster, GroupScope scope) {
        if (isDenied()) {
            return withoutLeaders(cluster, scope);
        }
        Map<Integer, Integer> leaders;
        try {
            leaders = cluster.leaders();
        } catch (NoAnswerException e) {
            return undescribed(cluster, scope, e.reason());
        }
        return withLeaders(cluster, scope, leaders);
    }

    private GroupList undescribed(Requests cluster, GroupScope scope, Throwable cause) {
        if (cause instanceof UnknownTopicOrPartitionException) {
            // The cluster has never had a group, and a probe would create the topic.
            return cluster.list();
        }
        if (cause instanceof AuthorizationException) {
            describeAgainNanos = System.nanoTime() + DENIAL_NANOS;
            return withoutLeaders(cluster, scope);
        }
        return unknownLeaders(cause).addTo(cluster.list());
    }

    private static Doubts unknownLeaders(Throwable failure) {
        return Doubts.of("the leaders of " + OFFSETS_TOPIC + " are unknown: " + Problems.text(failure));
    }

    private static GroupList withLeaders(Requests cluster, GroupScope scope, Map<Integer, Integer> leaders) {
        List<Integer> leaderless = leaders.entrySet().stream()
                .filter(partition -> partition.getValue() < 0)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        if (!leaderless.isEmpty()) {
            Doubts doubts = Doubts.of("partitions " + leaderless + " of " + OFFSETS_TOPIC + " have no leader");
            return doubts.addTo(cluster.list());
        }
        GroupList list = permissions(cluster, scope, true).addTo(cluster.list());
        Doubts moved;
        try {
            if (cluster.leaders().equals(leaders)) {
                return list;
            }
            moved = Doubts.of("a leader of " + OFFSETS_TOPIC + " changed during the listing");
        } catch (NoAnswerException e) {
            moved = unknownLeaders(e.reason());
        }
        return new Doubts(moved.problems(), list.hidden()).addTo(list);
    }

    private GroupList withoutLeaders(Requests cluster, GroupScope scope) {
        Doubts doubts = permissions(cluster, scope, false);
        if (!doubts.hidden().isEmpty()) {
            // The operator may be about to grant the permission.
            describeAgainNanos = System.nanoTime();
        }
        return doubts.addTo(cluster.list());
    }

    /** @param led every partition is known to have a leader; otherwise probes must show that too */
    private static Doubts permissions(Requests cluster, GroupScope scope, boolean led) {
        List<GroupScope.Entry> entries = scope.entries();
        if (entries.isEmpty()) {
            return Doubts.NONE;
        }
        Set<String> probes = entries.stream().map(ListingEvidence::probe).collect(Collectors.toSet());
        GroupOffsets first = cluster.probe(probes);
        List<String> denied = entries.stream()
                .filter(entry -> first.denied().contains(probe(entry)))
                .map(GroupScope.Entry::text)
                .toList();
        Optional<GroupScope.Entry> allowed = entries.stream()
                .filter(entry -> !entry.literal() && !first.denied().contains(probe(entry)))
                .findFirst();
        if (led || allowed.isEmpty() || !first.unreadNow().isEmpty()) {
            return doubts(cluster, first, denied, led);
        }
        return doubts(cluster, cluster.probe(probes(allowed.get().prefix(), cluster.probes())), denied, true);
    }

    /** @param covered the leaders of all partitions were checked, so DESCRIBE on the cluster makes a listing complete */
    private static Doubts doubts(Requests cluster, GroupOffsets probed, List<String> denied, boolean covered) {
        List<String> problems = probed.unreadNow().isEmpty()
                ? List.of()
                : List.of("a group coordinator does not respond; check that every partition of " + OFFSETS_TOPIC
                        + " has a leader");
        boolean listsAll = !denied.isEmpty() && covered && cluster.describesCluster();
        return new Doubts(problems, listsAll ? List.of() : denied);
    }

    private static String probe(GroupScope.Entry entry) {
        return entry.literal() ? entry.text() : entry.prefix() + PROBE;
    }

    /** Returns group ids with consecutive hash codes: one for each partition of a topic with at most that many. */
    private static Set<String> probes(String prefix, int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> prefix + PROBE + (char) ('A' + number / RADIX) + (char) ('A' + number % RADIX))
                .collect(Collectors.toSet());
    }
}
