// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import static io.kmirrord.daemon.threads.Calls.await;

import io.kmirrord.bridge.wire.Request.CreateTopic;
import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.job.Refusal;
import io.kmirrord.daemon.coordinator.job.SourceTopics;
import io.kmirrord.daemon.coordinator.sync.Denials;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigChange;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigRefusal;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Role;
import io.kmirrord.statemachine.RefusalCode;
import io.kmirrord.statetopic.kafka.Deadline;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.TopicConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces destination topics that were never written to with the mirror topics of the same names (hazards.md#auto-created-topics).
 * Confined to one thread; blocks.
 */
record TopicReplacement(MirrorCalls calls) {
    private static final Logger LOG = LoggerFactory.getLogger(TopicReplacement.class);

    /** A client can recreate a topic between its deletion and our creation. */
    private static final int ATTEMPTS = 5;

    /** Kafka cannot delete a topic on the condition that it is empty. With this limit at 0, a topic rejects every batch. */
    private static final String LIMIT = TopicConfig.MAX_MESSAGE_BYTES_CONFIG;

    private static final String NO_WRITES = "0";

    /** Time for the leaders to apply the limit, and to complete the appends that preceded it. */
    private static final long SETTLE_MS = 1_000;

    /** Limits the requests to the controller while a deletion does not complete. */
    private static final Duration OVERLAP = Duration.ofSeconds(2);

    /** Returns the destination's topics without those that can be replaced, as if they did not exist. */
    DestinationAccess.Described withoutEmpty(DestinationAccess.Described there, SourceTopics source) {
        Map<String, DestinationAccess.Topic> kept = new HashMap<>(there.topics());
        kept.keySet()
                .removeAll(empty(kept.values().stream()
                        .filter(topic -> source.topics().containsKey(topic.name())
                                && !Objects.requireNonNull(source.topics().get(topic.name()))
                                        .id()
                                        .equals(topic.id()))
                        .toList()));
        return new DestinationAccess.Described(kept, there.unreadable());
    }

    /**
     * Returns the configs that topics lose by their replacement, as {@code key=value} lists by topic. They are not carried over,
     * because they could make the mirror topic retain less than its source.
     *
     * @param existing the names that are taken on the destination
     */
    Map<String, String> droppedConfigs(Collection<CreateTopic> successors, Set<String> existing) {
        Map<String, Map<String, String>> next = successors.stream()
                .filter(topic -> existing.contains(topic.name()))
                .collect(Collectors.toMap(CreateTopic::name, CreateTopic::configs));
        Map<String, String> dropped = new TreeMap<>();
        if (next.isEmpty()) {
            return dropped;
        }
        calls.parts().configs().read(next.keySet()).forEach((name, answer) -> {
            // A topic whose configs cannot be read is not replaced.
            Map<String, String> own = new TreeMap<>(
                    answer.configs() == null ? Map.of() : answer.configs().own());
            own.remove(LIMIT, NO_WRITES);
            next.getOrDefault(name, Map.of()).forEach(own::remove);
            own.forEach((key, value) -> dropped.merge(name, key + "=" + value, (one, two) -> one + ", " + two));
        });
        return dropped;
    }

    /** Returns the topics of which every partition is known to be empty. The size also shows records above the high watermark. */
    private Set<String> empty(Collection<DestinationAccess.Topic> topics) {
        Map<TopicPartition, Integer> leaders = new HashMap<>();
        topics.forEach(topic -> topic.partitions().stream()
                .filter(partition -> partition.leader() >= 0)
                .forEach(partition ->
                        leaders.put(new TopicPartition(topic.name(), partition.number()), partition.leader())));
        if (leaders.isEmpty()) {
            return Set.of();
        }
        Map<TopicPartition, Long> ends = calls.parts().destination().ends(leaders.keySet());
        Map<TopicPartition, DestinationAccess.LogFigures> logs =
                calls.parts().destination().figures(leaders);
        return topics.stream()
                .filter(topic -> topic.partitions().stream()
                        .map(partition -> new TopicPartition(topic.name(), partition.number()))
                        .allMatch(partition -> {
                            DestinationAccess.LogFigures log = logs.get(partition);
                            return ends.getOrDefault(partition, -1L) == 0 && log != null && log.bytes() <= 0;
                        }))
                .map(DestinationAccess.Topic::name)
                .collect(Collectors.toSet());
    }

    /**
     * Replaces the topics that have the names of mirror topics whose creation failed.
     *
     * @param failed why topics were not created, by name; updated
     * @return the topics whose name is still taken, with the reason
     */
    Map<String, Refusal> run(Map<String, CreateTopic> requests, Map<String, String> failed) {
        Map<String, Refusal> kept = new TreeMap<>();
        for (int attempt = 0; ; attempt++) {
            Set<String> taken = new TreeSet<>(others(failed.keySet(), requests).keySet());
            taken.removeAll(kept.keySet());
            if (taken.isEmpty() || attempt == ATTEMPTS) {
                // The client's topic would inherit our limit at a broker's restart
                // (hazards.md#configs-of-a-deleted-topic).
                allowWrites(taken.isEmpty() ? Map.of() : rejectWrites(taken, new HashMap<>()));
                taken.forEach(name -> kept.put(
                        name, kept(name, "a client recreated it " + ATTEMPTS + " times; retry, or stop that client")));
                failed.keySet().removeAll(kept.keySet());
                return kept;
            }
            replace(taken, requests, failed, kept);
        }
    }

    /** Returns the topics that exist under these names and are not the mirror topics. */
    private Map<String, DestinationAccess.Topic> others(Set<String> names, Map<String, CreateTopic> requests) {
        Map<String, DestinationAccess.Topic> found =
                new HashMap<>(calls.parts().destination().topics(Set.copyOf(names)));
        found.values()
                .removeIf(topic -> topic.id()
                        .equals(Objects.requireNonNull(requests.get(topic.name()))
                                .topicId()));
        return found;
    }

    private void replace(
            Set<String> names,
            Map<String, CreateTopic> requests,
            Map<String, String> failed,
            Map<String, Refusal> kept) {
        Map<String, ConfigChange> undo = rejectWrites(names, kept);
        try {
            Calls.pause(Duration.ofMillis(SETTLE_MS));
            Map<String, DestinationAccess.Topic> others = others(undo.keySet(), requests);
            Set<String> empty = empty(others.values());
            others.forEach((name, topic) -> {
                if (!empty.contains(name)) {
                    kept.put(name, kept(name, "it has records, or a partition without a leader"));
                    return;
                }
                try {
                    Map<String, String> again = deleteAndCreate(topic, Objects.requireNonNull(requests.get(name)));
                    undo.remove(name);
                    failed.remove(name);
                    failed.putAll(again);
                    LOG.info("mirror {}: deleted the empty topic {} (--replace-empty)", calls.mirror(), name);
                } catch (NoAnswerException e) {
                    String why = Denials.refusal(e.reason(), Permission.DELETE_TOPICS.on(name));
                    kept.put(name, kept(name, "it cannot be deleted: " + why));
                }
            });
        } finally {
            allowWrites(undo);
        }
    }

    /** Returns how to undo it, for each topic that now rejects writes. */
    private Map<String, ConfigChange> rejectWrites(Set<String> names, Map<String, Refusal> kept) {
        Map<String, ConfigChange> changes = new HashMap<>();
        Map<String, ConfigChange> undo = new HashMap<>();
        calls.parts().configs().read(names).forEach((name, answer) -> {
            String before =
                    answer.configs() == null ? null : answer.configs().own().get(LIMIT);
            if (answer.refusal() != null && answer.refusal().kind() != ConfigRefusal.Kind.MISSING) {
                kept.put(
                        name,
                        kept(
                                name,
                                "its configs cannot be read: "
                                        + answer.refusal().text()));
            } else if (answer.configs() != null) {
                changes.put(name, new ConfigChange(Map.of(LIMIT, NO_WRITES), Set.of()));
                // A limit of 0 was left by a coordinator that ended at this step.
                undo.put(
                        name,
                        before == null || before.equals(NO_WRITES)
                                ? new ConfigChange(Map.of(), Set.of(LIMIT))
                                : new ConfigChange(Map.of(LIMIT, before), Set.of()));
            }
        });
        calls.parts().configs().alter(changes).forEach((name, refusal) -> {
            undo.remove(name);
            kept.put(
                    name,
                    kept(
                            name,
                            "its writes cannot be blocked: " + refusal.text() + "; "
                                    + Permission.ALTER_TOPIC_CONFIGS.on(name).advice(Role.DAEMON)));
        });
        return undo;
    }

    private void allowWrites(Map<String, ConfigChange> undo) {
        if (!undo.isEmpty()) {
            calls.parts()
                    .configs()
                    .alter(undo)
                    .forEach((name, refusal) -> LOG.warn(
                            "mirror {}: topic {} rejects all writes until you remove its config {}={}: {}",
                            calls.mirror(),
                            name,
                            LIMIT,
                            NO_WRITES,
                            refusal.text()));
        }
    }

    /**
     * Deletes by id, so that no later topic of the same name is affected. Clients notice a deletion as early as its response arrives, and
     * request the topic again. The controller frees the name before it commits the deletion, so the creation is repeated while the deletion
     * is in flight.
     *
     * @return why the successor cannot be created, by its name
     * @throws NoAnswerException if the deletion fails
     */
    private Map<String, String> deleteAndCreate(DestinationAccess.Topic topic, CreateTopic successor) {
        Future<Void> deletion = calls.parts().destination().deleteTopic(topic.id());
        Deadline deadline = Deadline.in(OVERLAP);
        while (!deletion.isDone() && !deadline.passed()) {
            if (create(successor).isEmpty()) {
                return Map.of();
            }
        }
        await(() -> deletion);
        return create(successor);
    }

    private Map<String, String> create(CreateTopic request) {
        return TopicCreation.create(calls.parts().controller(), List.of(request));
    }

    private static Refusal kept(String name, String why) {
        return new Refusal(
                RefusalCode.EXISTS_AT_DESTINATION,
                "topic '" + name + "' exists on the destination and was not replaced: " + why);
    }
}
