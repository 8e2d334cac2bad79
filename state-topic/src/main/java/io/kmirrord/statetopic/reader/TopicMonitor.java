// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.reader;

import io.kmirrord.statemachine.permission.Permission;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.statetopic.kafka.Answers;
import io.kmirrord.statetopic.kafka.Deadline;
import io.kmirrord.statetopic.kafka.Problems;
import io.kmirrord.statetopic.kafka.Topics;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** Queries the cluster about the topic without blocking. Thread-safe. */
final class TopicMonitor {
    private static final Executor PAUSE = CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS);

    private final Admin admin;
    private final StateTopicConfig config;
    private final int checkTimeoutMs;

    /** @param checkTimeout how long one request of a check may take */
    TopicMonitor(Admin admin, StateTopicConfig config, Duration checkTimeout) {
        this.admin = admin;
        this.config = config;
        this.checkTimeoutMs = Math.toIntExact(checkTimeout.toMillis());
    }

    /**
     * Checks the topic. Never fails: the result contains any failure.
     *
     * @param read next offset to read, by partition
     */
    CompletableFuture<TopicObservation> check(Map<Integer, Long> read) {
        Map<Integer, Long> before = Map.copyOf(read);
        return describe(checkTimeoutMs)
                .thenCompose(found -> found.map(topic -> check(topic, before))
                        .orElseGet(() -> CompletableFuture.completedFuture(
                                new TopicObservation("", Optional.empty(), Set.of(), before, Map.of(), Map.of()))))
                .exceptionally(error -> TopicObservation.failed(problem(error).text()));
    }

    private CompletableFuture<TopicObservation> check(TopicDescription topic, Map<Integer, Long> before) {
        Set<Integer> leaderless = leaderless(topic);
        Set<Integer> requested = new HashSet<>(before.keySet());
        // They would not respond before the timeout.
        requested.removeAll(leaderless);
        return offsets(requested, OffsetSpec.earliest())
                .thenCombine(
                        offsets(requested, OffsetSpec.latest()),
                        (starts, ends) -> new TopicObservation(
                                "", Optional.of(topic.topicId()), leaderless, before, starts, ends));
    }

    private static Set<Integer> leaderless(TopicDescription topic) {
        return topic.partitions().stream()
                .filter(partition -> partition.leader() == null)
                .map(TopicPartitionInfo::partition)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the offsets of the partitions that respond, and omits the others. */
    private CompletableFuture<Map<Integer, Long>> offsets(Set<Integer> partitions, OffsetSpec spec) {
        Map<Integer, Long> offsets = new ConcurrentHashMap<>();
        return CompletableFuture.allOf(listOffsets(partitions, spec, checkTimeoutMs).entrySet().stream()
                        .map(requested -> requested
                                .getValue()
                                .handle((offset, error) ->
                                        error == null ? offsets.put(requested.getKey(), offset) : null))
                        .toArray(CompletableFuture[]::new))
                .thenApply(done -> Map.copyOf(offsets));
    }

    /** Requests offsets that are below the HW; each partition succeeds or fails independently. */
    Map<Integer, CompletableFuture<Long>> listOffsets(Collection<Integer> partitions, OffsetSpec spec) {
        Deadline deadline = Deadline.in(config.timeout());
        return new OffsetLookup(
                        requested -> listOffsets(requested, spec, attemptMs(deadline)), partitions, deadline, PAUSE)
                .ask();
    }

    /** The first attempt is short, so that a stale leader is noticed soon. Later ones double, so that a slow broker can respond. */
    private int attemptMs(Deadline deadline) {
        long leftMs = deadline.left().toMillis();
        long elapsedMs = config.timeout().toMillis() - leftMs;
        return Math.toIntExact(Math.min(leftMs + 1, checkTimeoutMs + elapsedMs));
    }

    private Map<Integer, CompletableFuture<Long>> listOffsets(
            Collection<Integer> partitions, OffsetSpec spec, int timeoutMs) {
        Map<TopicPartition, OffsetSpec> specs = partitions.stream()
                .collect(Collectors.toMap(
                        partition -> new TopicPartition(config.stateTopic(), partition), partition -> spec));
        var answer = admin.listOffsets(specs, new ListOffsetsOptions().timeoutMs(timeoutMs));
        Map<Integer, CompletableFuture<Long>> offsets = new HashMap<>();
        specs.keySet()
                .forEach(partition -> offsets.put(
                        partition.partition(),
                        Answers.future(answer.partitionResult(partition)).thenApply(info -> info.offset())));
        return offsets;
    }

    /** Returns node ids of leaders; partitions without one are left out. */
    CompletableFuture<Map<Integer, Integer>> leaders() {
        return describe(Math.toIntExact(config.timeout().toMillis())).handle((found, error) -> {
            if (error != null) {
                throw problem(error);
            }
            Map<Integer, Integer> leaders = new HashMap<>();
            found.ifPresent(topic -> topic.partitions().forEach(partition -> {
                if (partition.leader() != null) {
                    leaders.put(partition.partition(), partition.leader().id());
                }
            }));
            return Map.copyOf(leaders);
        });
    }

    private CompletableFuture<Optional<TopicDescription>> describe(int timeoutMs) {
        String name = config.stateTopic();
        return Topics.describe(admin, List.of(name), new DescribeTopicsOptions().timeoutMs(timeoutMs))
                .thenApply(found -> Optional.ofNullable(found.get(name)));
    }

    /** Returns why the topic was not read, including the missing permission if that is the cause. */
    String unread(Throwable error) {
        String topic = config.stateTopic();
        return String.valueOf(Problems.of(error, "reading topic " + topic, Permission.READ_STATE.on(topic), config)
                .getMessage());
    }

    StateTopicException problem(Throwable error) {
        return Problems.of(
                error,
                "looking up topic " + config.stateTopic(),
                Permission.READ_STATE.on(config.stateTopic()),
                config);
    }
}
