// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.journal;

import io.kmirrord.daemon.coordinator.consistent.plan.Round;
import io.kmirrord.daemon.coordinator.consistent.plan.Round.Absence;
import io.kmirrord.daemon.coordinator.job.SourceTopics;
import io.kmirrord.daemon.coordinator.topics.StartScope;
import io.kmirrord.daemon.source.SourceListing;
import io.kmirrord.daemon.source.SourceTopic;
import io.kmirrord.model.settings.Names;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.statemachine.Desired;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The partitions of one recording, with their numbers: all that the mirror selects on the source, whether it replicates them yet or
 * not. Partitions are only added. Confined to one thread.
 */
final class Coverage {
    /** The number of a partition that the recording does not have. */
    static final int NONE = -1;

    /** A broker can lack a topic that was just created. */
    private static final Duration DELETED_AFTER = Duration.ofSeconds(5);

    /** A recording ends once it has more partitions of deleted topics than this, and more than of others. */
    private static final int MOST_DELETED = 1_000;

    /** Bounds the partitions that one source record can add. */
    private static final int MOST_PARTITIONS = 500_000;

    private final StartScope selected;
    private final TopicNames names;
    private final List<Round.Topic> topics = new ArrayList<>();
    private final List<TopicPartition> partitions = new ArrayList<>();
    private final Map<TopicPartition, Integer> numbers = new HashMap<>();
    private final Map<String, Integer> counts = new HashMap<>();
    private final Map<String, Absence> absent = new HashMap<>();

    /** By topic, the {@link System#nanoTime} since which the source has reported it as unknown. */
    private final Map<String, Long> denied = new HashMap<>();

    private final Set<TopicPartition> led = new HashSet<>();
    private Predicate<String> allowed = topic -> true;

    private boolean frozen;

    private Coverage(Scope scope) {
        selected = StartScope.of(scope.definition());
        names = scope.settings().topicNames();
    }

    /** @param source all its topics */
    static Coverage starting(Scope scope, SourceTopics source) {
        Coverage coverage = new Coverage(scope);
        scope.topics().values().stream()
                .filter(topic -> topic.state() == Desired.STOPPED)
                .forEach(topic -> coverage.absent.put(topic.topic(), Absence.STOPPED));
        coverage.selected.topics(source).stream()
                .filter(topic -> !coverage.isStopped(topic.name()))
                .forEach(topic -> coverage.grow(topic.name(), topic.partitions().size()));
        return coverage;
    }

    static Coverage continuing(Scope scope, Round.Base base) {
        Coverage coverage = new Coverage(scope);
        base.topics().forEach(coverage::add);
        Objects.requireNonNullElse(base.absent(), Map.<String, Absence>of()).forEach((topic, absence) -> {
            if (absence != Absence.OPEN_TRANSACTION && absence != Absence.UNAVAILABLE) {
                coverage.absent.put(topic, absence);
            }
        });
        return coverage;
    }

    private boolean isStopped(String topic) {
        return absent.get(topic) == Absence.STOPPED;
    }

    private void add(Round.Topic topic) {
        topics.add(topic);
        int count = counts.merge(topic.name(), topic.partitions(), Integer::sum);
        for (int number = count - topic.partitions(); number < count; number++) {
            TopicPartition partition = new TopicPartition(topic.name(), number);
            numbers.put(partition, partitions.size());
            partitions.add(partition);
        }
    }

    private void grow(String name, long count) {
        long more = count - counts.getOrDefault(name, 0);
        if (partitions.size() + more > MOST_PARTITIONS) {
            throw new Discontinuity(
                    "topic '" + name + "' would raise the number of recorded partitions above " + MOST_PARTITIONS);
        }
        if (more > 0) {
            Optional<Round.Topic> known = counts.containsKey(name)
                    ? topics.stream().filter(topic -> topic.name().equals(name)).findFirst()
                    : Optional.empty();
            add(new Round.Topic(
                    name,
                    known.map(Round.Topic::id).orElse(Round.Topic.NOT_STARTED),
                    known.map(Round.Topic::generation).orElse(0L),
                    (int) more));
        }
    }

    /** Adds no topic from now on. A topic that other patterns select can be older than the recording, which lacks its history. */
    void freeze() {
        frozen = true;
    }

    /** Returns the topics whose metadata {@link #update} needs. */
    Set<String> wanted(Scope scope) {
        Set<String> wanted = new HashSet<>(counts.keySet());
        scope.running().forEach(topic -> wanted.add(topic.topic()));
        return wanted;
    }

    /**
     * Follows the mirror and the source.
     *
     * @throws Discontinuity if a topic was started again, so that its earlier rounds are of no use
     */
    void update(Scope scope, SourceListing listing, long nowNanos) {
        SourceTopics source = SourceTopics.of(listing);
        allowed = topic -> listing.policy().refusal(topic) == null;
        if (!frozen) {
            adopt(scope);
        }
        led.clear();
        Map<String, UUID> ids = new HashMap<>();
        topics.forEach(topic -> ids.put(topic.name(), topic.id()));
        for (ClusterMetadata.Topic listed : listing.answer().topics()) {
            String name = String.valueOf(listed.name());
            UUID id = ids.get(name);
            SourceTopic topic = source.topics().get(name);
            if (id != null && listed.error() == Errors.UNKNOWN_TOPIC_OR_PARTITION) {
                if (nowNanos - denied.computeIfAbsent(name, key -> nowNanos) >= DELETED_AFTER.toNanos()) {
                    absent.put(name, Absence.DELETED);
                }
            } else if (id != null && topic != null) {
                denied.remove(name);
                found(topic, id, source.clusterId());
            }
        }
        long deleted = partitions.stream()
                .filter(one -> absent.get(one.topic()) == Absence.DELETED)
                .count();
        if (deleted > Math.max(MOST_DELETED, partitions.size() - deleted)) {
            throw new Discontinuity("most recorded partitions were deleted");
        }
    }

    private void found(SourceTopic topic, UUID id, @Nullable String clusterId) {
        boolean started = !id.equals(Round.Topic.NOT_STARTED);
        if (started && !topic.isMirroredAs(id, clusterId)) {
            absent.put(topic.name(), Absence.RECREATED);
            return;
        }
        if (absent.containsKey(topic.name())) {
            throw new Discontinuity("topic '" + topic.name() + "' exists again on the source");
        }
        grow(topic.name(), topic.partitions().size());
        topic.partitions().forEach((number, partition) -> {
            if (partition.leaderId() >= 0) {
                led.add(new TopicPartition(topic.name(), number));
            }
        });
    }

    /** Gives each topic that the mirror has started its identity on the destination. */
    private void adopt(Scope scope) {
        Map<String, DesiredTopic> running = new HashMap<>();
        for (DesiredTopic topic : scope.running()) {
            if (isStopped(topic.topic())) {
                throw new Discontinuity("topic '" + topic.topic() + "' was started again");
            }
            grow(topic.topic(), 1);
            running.put(topic.topic(), topic);
        }
        topics.replaceAll(known -> {
            DesiredTopic now = running.get(known.name());
            UUID id = now == null ? null : now.topicId();
            if (now == null || id == null) {
                return known;
            }
            Round.Topic started = new Round.Topic(known.name(), id, now.generation(), known.partitions());
            if (!known.id().equals(Round.Topic.NOT_STARTED) && !known.equals(started)) {
                throw new Discontinuity("topic '" + known.name() + "' was started again");
            }
            return started;
        });
    }

    List<Round.Topic> topics() {
        return List.copyOf(topics);
    }

    /** Returns a view. */
    List<TopicPartition> partitions() {
        return Collections.unmodifiableList(partitions);
    }

    /** Returns the partitions that have a leader on the source. */
    Set<TopicPartition> led() {
        return Set.copyOf(led);
    }

    /** Returns the topics that are stopped, deleted or recreated. */
    Map<String, Absence> absent() {
        return Map.copyOf(absent);
    }

    /** Returns the number of a partition given by its name on the destination, or {@link #NONE}. */
    int ofLocal(TopicPartition partition) {
        return numbers.getOrDefault(partition, NONE);
    }

    /** Returns the number of a partition given by its name on the source, or {@link #NONE}. It is added if the mirror selects it. */
    int ofSource(TopicPartition partition) {
        String topic = names.local(partition.topic()).orElse(null);
        if (topic == null || partition.partition() < 0) {
            return NONE;
        }
        if (counts.containsKey(topic)
                || (!frozen
                        && selected.means(topic)
                        && !isStopped(topic)
                        && Names.isTopic(topic)
                        && allowed.test(topic))) {
            grow(topic, partition.partition() + 1L);
        }
        return ofLocal(new TopicPartition(topic, partition.partition()));
    }
}
