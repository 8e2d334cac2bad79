// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.reader;

import io.kmirrord.model.permission.Permission;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.statetopic.cluster.Parallel;
import io.kmirrord.statetopic.kafka.Answers;
import io.kmirrord.statetopic.kafka.Deadline;
import io.kmirrord.statetopic.kafka.Problems;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** Queries the cluster about the topic without blocking. Thread-safe. */
final class TopicMonitor {
    private static final Executor PAUSE = CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS);

    private static final String THREAD = "kmirrord-state-check";

    private final Cluster checks;
    private final StateTopicConfig config;

    /** @param checkTimeout how long one request of a check may take */
    TopicMonitor(Admin admin, StateTopicConfig config, Duration checkTimeout) {

        this.config = config;
        this.checks = new Cluster(admin, checkTimeout, (_, cause) -> problem(cause));
    }

    /** Returns the client, with the timeout of a check. */
    Cluster checks() {
        return checks;
    }

    /**
     * Checks the topic. Never fails: the result contains any failure.
     *
     * @param read next offset to read, by partition
     */
    CompletableFuture<TopicObservation> check(Map<Integer, Long> read) {
        Map<Integer, Long> before = Map.copyOf(read);
        return Parallel.start(
                        THREAD,
                        () -> checks.topic(config.stateTopic())
                                .map(topic -> check(topic, before))
                                .orElseGet(() -> new TopicObservation(
                                        "", Optional.empty(), Set.of(), before, Map.of(), Map.of())))
                .exceptionally(error -> TopicObservation.failed(problem(error).text()));
    }

    private TopicObservation check(TopicDescription topic, Map<Integer, Long> before) {
        Set<Integer> leaderless = leaderless(topic);
        Set<Integer> requested = new HashSet<>(before.keySet());
        // They would not respond before the timeout.
        requested.removeAll(leaderless);
        List<Map<Integer, Long>> offsets = Parallel.all(
                "reading offsets",
                checks.errors(),
                List.of(
                        () -> offsets(requested, OffsetSpec.earliest()),
                        () -> offsets(requested, OffsetSpec.latest())));
        return new TopicObservation(
                "", Optional.of(topic.topicId()), leaderless, before, offsets.getFirst(), offsets.getLast());
    }

    private static Set<Integer> leaderless(TopicDescription topic) {
        return topic.partitions().stream()
                .filter(partition -> partition.leader() == null)
                .map(TopicPartitionInfo::partition)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the offsets of the partitions that respond, and omits the others. */
    private Map<Integer, Long> offsets(Set<Integer> partitions, OffsetSpec spec) {
        return checks.each(
                        "reading offsets",
                        listOffsets(partitions, spec, checks.timeout().toMillis()))
                .found();
    }

    /** Requests offsets that are below the HW; each partition succeeds or fails independently. */
    Map<Integer, CompletableFuture<Long>> listOffsets(Collection<Integer> partitions, OffsetSpec spec) {
        Deadline deadline = Deadline.in(config.timeout());
        return new OffsetLookup(
                        requested -> listOffsets(requested, spec, attemptMs(deadline)), partitions, deadline, PAUSE)
                .ask();
    }

    /** The first attempt is short, so that a stale leader is noticed soon. Later ones double, so that a slow broker can respond. */
    private long attemptMs(Deadline deadline) {
        long leftMs = deadline.left().toMillis();
        long elapsedMs = config.timeout().toMillis() - leftMs;
        return Math.min(leftMs + 1, checks.timeout().toMillis() + elapsedMs);
    }

    private Map<Integer, CompletableFuture<Long>> listOffsets(
            Collection<Integer> partitions, OffsetSpec spec, long timeoutMs) {
        Map<TopicPartition, OffsetSpec> specs = partitions.stream()
                .collect(Collectors.toMap(
                        partition -> new TopicPartition(config.stateTopic(), partition), partition -> spec));
        var answer = checks.admin().listOffsets(specs, new ListOffsetsOptions().timeoutMs(Math.toIntExact(timeoutMs)));
        Map<Integer, CompletableFuture<Long>> offsets = new HashMap<>();
        specs.keySet()
                .forEach(partition -> offsets.put(
                        partition.partition(),
                        Answers.future(answer.partitionResult(partition)).thenApply(info -> info.offset())));
        return offsets;
    }

    /** Returns node ids of leaders; partitions without one are left out. */
    CompletableFuture<Map<Integer, Integer>> leaders() {
        return Parallel.start(
                THREAD,
                () -> checks.within(config.timeout()).topic(config.stateTopic()).stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .filter(partition -> partition.leader() != null)
                        .collect(Collectors.toUnmodifiableMap(
                                TopicPartitionInfo::partition,
                                partition -> partition.leader().id())));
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
