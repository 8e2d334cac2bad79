// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.requests;

import io.kmirrord.daemon.source.AdminTransactions;
import io.kmirrord.daemon.source.SourceAdmin;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Resource;
import io.kmirrord.model.permission.Role;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.settings.Printable;
import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.statetopic.kafka.Problems;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;

/**
 * Names the transactional producers of a switchover's partitions, which the destination will reject until they initialize again. It
 * starts from the partitions: READ on a topic shows all its producers, whereas an empty list of transactions may only mean a missing
 * permission. Confined to one thread; blocks.
 */
final class TransactionalIds {
    /** A response has every producer of each partition, also the idempotent ones. */
    private static final int PARTITIONS_PER_REQUEST = 500;

    /** A Flink sink can use a new id for every checkpoint. */
    private static final int MAX_PRODUCERS = 10_000;

    private static final int SHOWN = 50;
    private static final String LIST_ALL = "run `kafka-transactions.sh list` on the old source";

    private final SourceAdmin source;
    private final long endNs;

    private TransactionalIds(SourceAdmin source, long endNs) {
        this.source = source;
        this.endNs = endNs;
    }

    /** Returns one line of bounded length. A failure or the end of the time limit makes it "unknown", with the reason. */
    static String describe(Supplier<SourceAdmin> source, Collection<TopicPartition> partitions, Duration limit) {
        long endNs = System.nanoTime() + limit.toNanos();
        try {
            return new TransactionalIds(source.get(), endNs).list(List.copyOf(partitions), limit);
        } catch (NoAnswerException e) {
            return unknown(reason(e.reason(), limit));
        }
    }

    private static String reason(Throwable problem, Duration limit) {
        return problem instanceof TimeoutException
                ? "not listed within " + limit.toMillis() + " ms"
                : Printable.shortLine(Problems.text(problem));
    }

    private static String unknown(String why) {
        return "unknown (" + why + "); " + LIST_ALL;
    }

    private String list(List<TopicPartition> partitions, Duration limit) {
        List<Throwable> failures = new ArrayList<>();
        Set<Long> producers = new HashSet<>();
        for (List<TopicPartition> part : Cluster.parts(partitions, PARTITIONS_PER_REQUEST)) {
            Set<TopicPartition> some = new HashSet<>(part);
            AdminTransactions.Producers found = request(left -> source.transactionalProducers(some, left));
            producers.addAll(found.ids());
            failures.addAll(found.failures());
            if (producers.size() > MAX_PRODUCERS) {
                return unknown("more than " + Plural.of(MAX_PRODUCERS, "transactional producer"));
            }
        }
        if (producers.isEmpty()) {
            return failures.isEmpty()
                    ? "none among the recent producers of these topics"
                    : unknown(reason(failures.getFirst(), limit));
        }
        String known = text(producers, request(left -> source.transactionalIds(producers, left)));
        return failures.isEmpty()
                ? known
                : known + "; those of " + Plural.of(failures.size(), "partition") + " are "
                        + unknown(reason(failures.getFirst(), limit));
    }

    private <T> T request(Function<Duration, T> call) {
        Duration left = Duration.ofNanos(endNs - System.nanoTime());
        if (left.isNegative()) {
            throw Calls.failure("listing producers", new TimeoutException());
        }
        // The client's own timeout does not cover connecting.
        return Calls.within(left, () -> call.apply(left));
    }

    private String text(Set<Long> producers, Map<Long, String> ids) {
        List<String> parts = new ArrayList<>();
        if (!ids.isEmpty()) {
            NameList shown = NameList.first(
                    ids.values().stream().sorted().map(Printable::shortLine).toList(), SHOWN);
            parts.add(shown.text() + (shown.omitted() > 0 ? " (" + LIST_ALL + ")" : ""));
        }
        long unnamed = producers.stream()
                .filter(producer -> !ids.containsKey(producer))
                .count();
        if (unnamed > 0) {
            parts.add("unknown for " + Plural.of(unnamed, "producer id")
                    + " (no longer in use, on a broker that did not respond, or hidden from the mirror; to see hidden ids, "
                    + source.grantee()
                            .complete(
                                    Role.MIRROR,
                                    Permission.DESCRIBE_ALL_TRANSACTIONS
                                            .on(Resource.WILDCARD)
                                            .advice(Role.MIRROR))
                    + ")");
        }
        return String.join("; ", parts);
    }
}
