// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.sync.groups;

import io.kmirrord.bridge.timers.LongTimers;
import io.kmirrord.statetopic.kafka.Problems;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.utils.Utils;

/**
 * Finds out whether a listing of groups is complete. ListGroups omits, without an error, the groups that the principal
 * cannot describe and those on a {@code __consumer_offsets} partition that has no leader. A request for one group does
 * fail in both cases, even if the group does not exist, so such requests serve as probes. Thread-safe; does not block.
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
    interface Cluster {
        /** Returns the leader of each partition of the offsets topic, -1 for none; fails as Kafka's client does. */
        CompletableFuture<Map<Integer, Integer>> leaders();

        /** Requests the offsets of groups, with a short timeout. */
        CompletableFuture<GroupOffsets> probe(Set<String> groups);

        /** Returns how many probes are affordable; that many partitions are covered. */
        int probes();

        /** Returns whether the principal has DESCRIBE on the cluster, which lets it list all groups. */
        CompletableFuture<Boolean> describesCluster();

        /** Lists groups; the result contains only the problems that brokers report. */
        CompletableFuture<GroupList> list();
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

    /** Lists groups. Probes come first: they wait for a leader, which would prove nothing about an earlier listing. */
    CompletableFuture<GroupList> list(Cluster cluster, GroupScope scope) {
        return listed(cluster, scope).thenApply(list -> {
            degraded = !list.problems().isEmpty();
            return list;
        });
    }

    /** Returns whether the last listing has found a coordinator to be unavailable. */
    boolean isDegraded() {
        return degraded;
    }

    /**
     * Finds the groups whose partition of the offsets topic has no leader. Kafka's client looks for their coordinator until its timeout,
     * without a pause. Sends no request unless the last listing had problems, and finds none if the topic cannot be described.
     */
    CompletableFuture<Set<String>> withoutCoordinator(Cluster cluster, Set<String> groups) {
        if (!degraded || isDenied()) {
            return CompletableFuture.completedFuture(Set.of());
        }
        return cluster.leaders()
                .handle((leaders, failure) -> failure != null || leaders.isEmpty()
                        ? Set.of()
                        : groups.stream()
                                .filter(group ->
                                        leaders.getOrDefault(Utils.abs(group.hashCode()) % leaders.size(), 0) < 0)
                                .collect(Collectors.toSet()));
    }

    private CompletableFuture<GroupList> listed(Cluster cluster, GroupScope scope) {
        if (isDenied()) {
            return withoutLeaders(cluster, scope);
        }
        CompletableFuture<Map<Integer, Integer>> leaders = cluster.leaders();
        return leaders.handle((described, failure) -> Optional.ofNullable(failure))
                .thenCompose(failure -> failure.isEmpty()
                        ? withLeaders(cluster, scope, leaders.join())
                        : undescribed(cluster, scope, failure.get()));
    }

    private CompletableFuture<GroupList> undescribed(Cluster cluster, GroupScope scope, Throwable failure) {
        Throwable cause = Problems.unwrap(failure);
        if (cause instanceof UnknownTopicOrPartitionException) {
            // The cluster has never had a group, and a probe would create the topic.
            return cluster.list();
        }
        if (cause instanceof AuthorizationException) {
            describeAgainNanos = System.nanoTime() + DENIAL_NANOS;
            return withoutLeaders(cluster, scope);
        }
        return cluster.list().thenApply(unknownLeaders(cause)::addTo);
    }

    private static Doubts unknownLeaders(Throwable failure) {
        return Doubts.of(
                "the leaders of " + OFFSETS_TOPIC + " are unknown: " + Problems.text(Problems.unwrap(failure)));
    }

    private static CompletableFuture<GroupList> withLeaders(
            Cluster cluster, GroupScope scope, Map<Integer, Integer> leaders) {
        List<Integer> leaderless = leaders.entrySet().stream()
                .filter(partition -> partition.getValue() < 0)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        if (!leaderless.isEmpty()) {
            Doubts doubts = Doubts.of("partitions " + leaderless + " of " + OFFSETS_TOPIC + " have no leader");
            return cluster.list().thenApply(doubts::addTo);
        }
        return permissions(cluster, scope, true)
                .thenCompose(doubts -> cluster.list().thenApply(doubts::addTo))
                .thenCompose(list -> cluster.leaders().handle((after, failure) -> {
                    if (failure == null && after.equals(leaders)) {
                        return list;
                    }
                    Doubts moved = failure == null
                            ? Doubts.of("a leader of " + OFFSETS_TOPIC + " changed during the listing")
                            : unknownLeaders(failure);
                    return new Doubts(moved.problems(), list.hidden()).addTo(list);
                }));
    }

    private CompletableFuture<GroupList> withoutLeaders(Cluster cluster, GroupScope scope) {
        return permissions(cluster, scope, false).thenCompose(doubts -> {
            if (!doubts.hidden().isEmpty()) {
                // The operator may be about to grant the permission.
                describeAgainNanos = System.nanoTime();
            }
            return cluster.list().thenApply(doubts::addTo);
        });
    }

    /** @param led every partition is known to have a leader; otherwise probes must show that too */
    private static CompletableFuture<Doubts> permissions(Cluster cluster, GroupScope scope, boolean led) {
        List<GroupScope.Entry> entries = scope.entries();
        if (entries.isEmpty()) {
            return CompletableFuture.completedFuture(Doubts.NONE);
        }
        Set<String> probes = entries.stream().map(ListingEvidence::probe).collect(Collectors.toSet());
        return cluster.probe(probes).thenCompose(first -> {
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
            return cluster.probe(probes(allowed.get().prefix(), cluster.probes()))
                    .thenCompose(all -> doubts(cluster, all, denied, true));
        });
    }

    /** @param covered the leaders of all partitions were checked, so DESCRIBE on the cluster makes a listing complete */
    private static CompletableFuture<Doubts> doubts(
            Cluster cluster, GroupOffsets probed, List<String> denied, boolean covered) {
        List<String> problems = probed.unreadNow().isEmpty()
                ? List.of()
                : List.of("a group coordinator does not respond; check that every partition of " + OFFSETS_TOPIC
                        + " has a leader");
        CompletableFuture<Boolean> listsAll =
                denied.isEmpty() || !covered ? CompletableFuture.completedFuture(false) : cluster.describesCluster();
        return listsAll.thenApply(all -> new Doubts(problems, all ? List.of() : denied));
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
