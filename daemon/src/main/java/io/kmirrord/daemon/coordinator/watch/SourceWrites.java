// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import static io.kmirrord.daemon.threads.Calls.await;

import io.kmirrord.bridge.timers.LongTimers;
import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.job.SourceTopics;
import io.kmirrord.daemon.coordinator.sync.PresentStates;
import io.kmirrord.daemon.coordinator.sync.groups.LogStarts;
import io.kmirrord.daemon.coordinator.topics.StartScope;
import io.kmirrord.daemon.coordinator.topics.TopicIdentity;
import io.kmirrord.daemon.source.SourceAdmin;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.model.assessment.FindingCode;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.SourcePosition;
import io.kmirrord.statemachine.StateName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds topics that were stopped on the destination, for example by a failover, and that clients still write to on the source. These
 * records are not replicated. Thread-safe; blocks.
 */
public record SourceWrites(MirrorCalls calls) implements PeriodicCheck.Work<SourceWrites.Facts> {
    /** The subject of the reports. */
    public static final String SUBJECT = "writes";
    /** Only records this much newer than the stop count, to allow for clock skew. */
    private static final Duration MARGIN = Duration.ofMinutes(1);
    /** How long after a stop the source is checked. */
    private static final Duration WATCHED = LongTimers.of(Duration.ofDays(30));

    /**
     * Stopped topics.
     *
     * @param clusterId of the source, empty if it never responded
     * @param ends first unreplicated offset of each partition, grouped by the timestamp from which records count
     * @param topics ids by name
     * @param stops states of the partitions
     * @param desired of the same topics
     * @param ended the definition if every topic is stopped, so that discovery reports nothing
     */
    record Facts(
            String clusterId,
            Map<Long, Map<TopicPartition, Long>> ends,
            Map<String, UUID> topics,
            Map<TopicPartition, Recorded> stops,
            List<DesiredTopic> desired,
            Optional<RecordValue.Mirror> ended) {}

    @Override
    public Facts read(StateView view) {
        long now = calls.nowMs();
        Map<String, DesiredTopic> desiredStates = view.topics(calls.mirror());
        // During a drill, the applications are meant to stay on the source.
        Set<String> drilled = view.drilled(calls.mirror());
        Map<Long, Map<TopicPartition, Long>> ends = new HashMap<>();
        Map<String, UUID> topics = new HashMap<>();
        Map<TopicPartition, Recorded> stops = new HashMap<>();
        PresentStates.recorded(view, calls.mirror(), desiredStates).forEach((partition, recorded) -> {
            DesiredTopic desired = drilled.contains(partition.topic()) ? null : desiredStates.get(partition.topic());
            UUID id = desired == null ? null : desired.topicId();
            long end = end(recorded);
            if (desired == null || id == null || end < 0 || now - desired.atMs() > WATCHED.toMillis()) {
                return;
            }
            // Topics that one command stopped share a timestamp, so one request covers them.
            ends.computeIfAbsent(desired.atMs() + MARGIN.toMillis(), time -> new HashMap<>())
                    .put(partition, end);
            topics.put(partition.topic(), id);
            stops.put(partition, recorded);
        });
        String clusterId = view.mirror(calls.mirror())
                .map(RecordValue.Mirror::sourceClusterId)
                .orElse("");
        boolean ended = desiredStates.values().stream().allMatch(topic -> topic.state() == Desired.STOPPED);
        return new Facts(
                clusterId,
                ends,
                topics,
                stops,
                desiredStates.values().stream()
                        .filter(topic -> topics.containsKey(topic.topic()))
                        .toList(),
                view.mirror(calls.mirror()).filter(definition -> ended));
    }

    private static long end(Recorded recorded) {
        Position position = recorded.position();
        return recorded.state() == StateName.STOPPED && position != null ? position.lmo() : -1;
    }

    @Override
    public List<Skipped> find(Facts facts) {
        if (facts.ends().isEmpty()) {
            return List.of();
        }
        SourceAdmin source = calls.source().anyAdmin();
        if (!calls.source().clusterId(source).equals(facts.clusterId())) {
            // This happens if clients and the mirror use the same bootstrap name, which now points to this cluster.
            return List.of();
        }
        SourceTopics listed = SourceTopics.of(calls.source().allTopics());
        List<DesiredTopic> replaced =
                facts.desired().stream().filter(listed::hasReplaced).toList();
        Map<String, Set<Integer>> written = written(source, facts);
        replaced.forEach(topic -> written.remove(topic.topic()));
        List<Skipped> found = new ArrayList<>(unreplicated(facts, written));
        facts.ended().ifPresent(definition -> found.addAll(recreated(definition, replaced, listed)));
        return Collections.unmodifiableList(found);
    }

    /** A new topic that the destination has too came from the destination, after a failback. */
    private List<Skipped> recreated(RecordValue.Mirror definition, List<DesiredTopic> replaced, SourceTopics source) {
        if (replaced.isEmpty()) {
            return List.of();
        }
        StartScope scope = StartScope.of(definition);
        Map<UUID, String> existing = calls.parts().destination().topicNames();
        return replaced.stream()
                .filter(topic -> scope.means(topic.topic()))
                .filter(topic -> !existing.containsKey(
                        Objects.requireNonNull(source.topics().get(topic.topic()))
                                .id()))
                .map(topic -> TopicIdentity.recreated(topic).skipped("topic", topic.topic()))
                .toList();
    }

    private List<Skipped> unreplicated(Facts facts, Map<String, Set<Integer>> written) {
        if (written.isEmpty()) {
            return List.of();
        }
        // Topics that are mirror topics on the source, as after a failback, are omitted, because their records come
        // from another cluster.
        Map<String, UUID> requested = new HashMap<>(facts.topics());
        requested.keySet().retainAll(written.keySet());
        Set<String> mirrored = calls.source().upstream(requested).keySet();
        return written.entrySet().stream()
                .filter(entry -> !mirrored.contains(entry.getKey()))
                .filter(entry -> !isTakenBack(
                        facts, entry.getKey(), entry.getValue().iterator().next()))
                .map(entry -> new Skipped(
                        "topic", entry.getKey(), FindingCode.WRITTEN_AT_SOURCE.name(), text(entry.getValue())))
                .toList();
    }

    /** Returns whether the source has replicated our stop and taken over again, so that its writes are the wanted ones. */
    private boolean isTakenBack(Facts facts, String topic, int partition) {
        PartitionId id = new PartitionId(
                calls.mirror(), Objects.requireNonNull(facts.topics().get(topic)), partition);
        SourcePosition position = await(() -> calls.parts().source().position(id, topic));
        return Objects.requireNonNull(facts.stops().get(new TopicPartition(topic, partition)))
                .isFailedBack(position);
    }

    /** Returns the partitions with records newer than the stop, by topic. */
    private static Map<String, Set<Integer>> written(SourceAdmin source, Facts facts) {
        List<Supplier<LogStarts>> requests = new ArrayList<>();
        facts.ends().forEach((since, ends) -> requests.add(() -> source.groups().logStarts(ends.keySet(), since)));
        Iterator<LogStarts> responses = Calls.all(requests).iterator();
        Map<String, Set<Integer>> written = new TreeMap<>();
        facts.ends().values().forEach(ends -> add(written, responses.next(), ends));
        return written;
    }

    private static void add(Map<String, Set<Integer>> written, LogStarts young, Map<TopicPartition, Long> ends) {
        young.starts().forEach((partition, first) -> {
            // A replicated record has a wrong timestamp.
            if (first >= ends.getOrDefault(partition, Long.MAX_VALUE)) {
                written.computeIfAbsent(partition.topic(), topic -> new TreeSet<>())
                        .add(partition.partition());
            }
        });
    }

    private String text(Set<Integer> partitions) {
        return "was stopped on the destination, but the source has newer records in partitions " + partitions
                + ", which are not replicated. Move the producers that still write to the source, then run"
                + " `mirrorctl plan failback " + calls.mirror() + "`";
    }
}
