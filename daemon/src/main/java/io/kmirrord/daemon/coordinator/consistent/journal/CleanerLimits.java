// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.journal;

import static io.kmirrord.daemon.threads.Calls.await;

import io.kmirrord.bridge.wire.MirrorRef;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.daemon.controller.ControllerCalls;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.protocol.net.Futures;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The cleaner limits of a mirror's topics, which keep the logs unchanged from a recovery point on. Thread-safe; calls block, and fail with
 * {@link NoAnswerException}.
 */
public final class CleanerLimits {
    private static final Logger LOG = LoggerFactory.getLogger(CleanerLimits.class);

    private final String mirror;
    private final ControllerCalls controller;

    /** By topic, the generation that has received its limit from this coordinator. */
    private final Map<String, Long> placed = new ConcurrentHashMap<>();

    public CleanerLimits(String mirror, ControllerCalls controller) {
        this.mirror = mirror;
        this.controller = controller;
    }

    /**
     * Gives every topic that is being replicated a limit, because config sync can make any of them compacted.
     *
     * @return the topics that have one
     */
    Set<String> place(Scope scope) {
        placed.keySet().retainAll(scope.topics().keySet());
        Set<String> replicated = scope.states().keySet().stream()
                .filter(scope::isAligned)
                .map(TopicPartition::topic)
                .collect(Collectors.toSet());
        List<DesiredTopic> missing = scope.running().stream()
                .filter(topic -> replicated.contains(topic.topic()) && !isPlaced(topic))
                .toList();
        try {
            all(missing.stream().map(this::place).toList());
        } catch (NoAnswerException e) {
            if (placed.isEmpty()) {
                throw e;
            }
            LOG.debug("mirror {}: the other topics are recorded, and this is retried: {}", mirror, e.getMessage());
        }
        return scope.running().stream()
                .filter(this::isPlaced)
                .map(DesiredTopic::topic)
                .collect(Collectors.toSet());
    }

    private CompletableFuture<Void> place(DesiredTopic topic) {
        CompletableFuture<?> call = limit(topic, Map.of());
        return Futures.cancelling(call, call.thenRun(() -> placed.put(topic.topic(), topic.generation())));
    }

    private boolean isPlaced(DesiredTopic topic) {
        return Objects.equals(placed.get(topic.topic()), topic.generation());
    }

    /** Returns the effective limits. A partition without one is left out. */
    public Map<TopicPartition, Long> read(Scope scope, Collection<TopicPartition> partitions) {
        List<TopicPartition> known = new ArrayList<>();
        List<TopicIdPartition> ids = new ArrayList<>();
        for (TopicPartition partition : partitions) {
            Optional.ofNullable(scope.topics().get(partition.topic()))
                    .map(DesiredTopic::topicId)
                    .ifPresent(id -> {
                        known.add(partition);
                        ids.add(new TopicIdPartition(id, partition.partition()));
                    });
        }
        List<Long> present = Calls.explained("the cleaner limits cannot be read", () -> controller.cleanerLimits(ids));
        Map<TopicPartition, Long> limits = new HashMap<>();
        for (int at = 0; at < known.size(); at++) {
            if (present.get(at) != Response.CleanerLimits.NONE) {
                limits.put(known.get(at), present.get(at));
            }
        }
        return limits;
    }

    /**
     * A limit above the source's end offset is from before the source lost records, and protects nothing. It can only be lowered by
     * removing it, and no earlier round may be used after that.
     *
     * @param forgetRounds runs before any limit is removed
     */
    void removeOutdated(Scope scope, Map<TopicPartition, Long> sourceEnds, Runnable forgetRounds) {
        Set<String> outdated = read(scope, sourceEnds.keySet()).entrySet().stream()
                .filter(limit -> limit.getValue() > Objects.requireNonNull(sourceEnds.get(limit.getKey())))
                .map(limit -> limit.getKey().topic())
                .collect(Collectors.toSet());
        if (!outdated.isEmpty()) {
            forgetRounds.run();
            remove(scope.topics().values().stream()
                    .filter(topic -> outdated.contains(topic.topic()))
                    .toList());
        }
    }

    /** Raises the limits of partitions of running topics. */
    public void raise(Scope scope, Map<TopicPartition, Long> offsets) {
        Map<String, Map<Integer, Long>> byTopic = new HashMap<>();
        offsets.forEach((partition, offset) -> byTopic.computeIfAbsent(partition.topic(), name -> new HashMap<>())
                .put(partition.partition(), offset));
        all(scope.running().stream()
                .filter(topic -> byTopic.containsKey(topic.topic()))
                .map(topic -> limit(topic, Objects.requireNonNull(byTopic.get(topic.topic()))))
                .toList());
    }

    private CompletableFuture<?> limit(DesiredTopic topic, Map<Integer, Long> offsets) {
        return controller.limitCleaner(
                new MirrorRef(mirror, topic.generation()), Objects.requireNonNull(topic.topicId()), offsets);
    }

    /** Removes the limits of topics. */
    public void remove(Collection<DesiredTopic> topics) {
        List<CompletableFuture<?>> released = new ArrayList<>();
        for (DesiredTopic topic : topics) {
            placed.remove(topic.topic());
            if (topic.topicId() != null) {
                released.add(controller.releaseCleaner(new MirrorRef(mirror, topic.generation()), topic.topicId()));
            }
        }
        all(released);
    }

    private static void all(List<? extends CompletableFuture<?>> calls) {
        try {
            await(
                    "the cleaner limits cannot be written",
                    () -> CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new))
                            .orTimeout(10, TimeUnit.SECONDS));
        } finally {
            // Each retry calls again, so these would pile up while the controller is unavailable.
            calls.forEach(call -> call.cancel(false));
        }
    }
}
