// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent;

import static io.kmirrord.daemon.coordinator.consistent.journal.Journal.DESTINATION;

import io.kmirrord.daemon.coordinator.consistent.journal.CleanerLimits;
import io.kmirrord.daemon.coordinator.consistent.journal.Journal;
import io.kmirrord.daemon.coordinator.consistent.journal.LeaderOffsets;
import io.kmirrord.daemon.coordinator.consistent.journal.LogScanner;
import io.kmirrord.daemon.coordinator.consistent.journal.Scope;
import io.kmirrord.daemon.coordinator.consistent.plan.Deletion;
import io.kmirrord.daemon.coordinator.consistent.plan.History;
import io.kmirrord.daemon.coordinator.consistent.plan.Logs;
import io.kmirrord.daemon.coordinator.consistent.plan.NoRecoveryPoint;
import io.kmirrord.daemon.coordinator.consistent.plan.Outline;
import io.kmirrord.daemon.coordinator.consistent.plan.Round;
import io.kmirrord.daemon.coordinator.consistent.plan.Span;
import io.kmirrord.daemon.coordinator.consistent.plan.Tail;
import io.kmirrord.model.view.RecoveryCause;
import io.kmirrord.model.view.RecoveryProblem;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.protocol.OffsetSpec;
import io.kmirrord.protocol.TopicSelection;
import io.kmirrord.protocol.WireClient;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.Touch;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The topics of one {@link Search}, as the destination has them at its start. Confined to one thread; blocks, and fails with
 * {@link NoAnswerException}.
 */
final class LocalLogs implements Logs {
    private static final Duration LEADER_TIME = Duration.ofSeconds(5);

    final Map<String, Round.Topic> local = new HashMap<>();

    /** By topic, the obstacle that prevents a recovery point in any recording. */
    final Map<String, Obstacle> obstacles = new HashMap<>();

    /** As in {@link Survey}, like {@link #ends} and {@link #limits}. */
    final Set<String> preparing = new HashSet<>();

    final Map<TopicPartition, Long> ends = new HashMap<>();
    final Map<TopicPartition, Long> limits;

    /** The topics whose reading has timed out, which says nothing about their recovery point. */
    final Set<String> slow = new HashSet<>();

    private final Scope scope;
    private final Journal journal;
    private final WireClient destination;
    private final TailCache cache;
    private final ClusterMetadata metadata;
    private final Map<TopicPartition, Long> sourceStarts = new HashMap<>();

    record Obstacle(RecoveryProblem problem, boolean undecided) {}

    LocalLogs(
            Scope scope,
            List<DesiredTopic> topics,
            Journal journal,
            CleanerLimits cleaner,
            WireClient destination,
            TailCache cache) {
        this.cache = cache;
        this.scope = scope;
        this.journal = journal;
        this.destination = destination;
        metadata = LogScanner.response(
                DESTINATION,
                destination.metadata(new TopicSelection.Names(
                        topics.stream().map(DesiredTopic::topic).collect(Collectors.toSet()))));
        Map<String, ClusterMetadata.Topic> found = new HashMap<>();
        metadata.topics().forEach(topic -> found.put(String.valueOf(topic.name()), topic));
        topics.forEach(topic -> describe(topic, found.get(topic.topic())));
        List<TopicPartition> partitions = History.partitions(List.copyOf(local.values()));
        Map<TopicPartition, Long> reported = new LeaderOffsets(destination, OffsetSpec.latest())
                .request(partitions)
                .within(LEADER_TIME);
        partitions.forEach(partition -> takeEnd(partition, reported.get(partition)));
        limits = cleaner.read(scope, ends.keySet());
        cache.start(versions());
    }

    /** Leaves out a log without a cleaner limit, whose batches can change at any time. */
    private Map<TopicPartition, TailCache.Version> versions() {
        Map<TopicPartition, TailCache.Version> versions = new HashMap<>();
        for (TopicPartition partition : limits.keySet()) {
            Round.Topic topic = Objects.requireNonNull(local.get(partition.topic()));
            Recorded state = Objects.requireNonNull(scope.states().get(partition));
            destination
                    .leader(partition)
                    .ifPresent(leader -> versions.put(
                            partition,
                            new TailCache.Version(
                                    topic.id(),
                                    topic.generation(),
                                    leader.leaderEpoch(),
                                    state.memory().cuts())));
        }
        return versions;
    }

    private void describe(DesiredTopic topic, ClusterMetadata.@Nullable Topic described) {
        UUID id = topic.topicId();
        if (described == null || described.error() != Errors.NONE || id == null) {
            block(
                    topic.topic(),
                    "topic '" + topic.topic() + "' cannot be described on the destination"
                            + (described == null ? "" : ": " + described.error()),
                    true);
        } else {
            local.put(
                    topic.topic(),
                    new Round.Topic(
                            topic.topic(),
                            id,
                            topic.generation(),
                            described.partitions().size()));
        }
    }

    private void block(String topic, String reason, boolean undecided) {
        obstacles.put(
                topic,
                new Obstacle(new RecoveryProblem(RecoveryCause.DESTINATION_NOT_READY, topic, reason), undecided));
    }

    private void takeEnd(TopicPartition partition, @Nullable Long end) {
        Recorded state = scope.states().get(partition);
        boolean mirrored = state != null && state.memory().touch() == Touch.MIRRORED;
        if (end == null) {
            block(
                    partition.topic(),
                    "partition " + partition + " has no leader on the destination that reports its end offset",
                    true);
        } else if (scope.isAligned(partition)) {
            ends.put(partition, end);
        } else if (end == 0 && !mirrored) {
            preparing.add(partition.topic());
        } else {
            block(
                    partition.topic(),
                    "partition " + partition + " is not aligned with the source yet",
                    state == null || mirrored || state.state() != StateName.FAILED);
        }
    }

    /** Records the source's log start offsets, which explain those of the destination. */
    void takeStarts(Outline outline) {
        List<TopicPartition> partitions = History.partitions(outline.base().topics());
        for (int number = 0; number < partitions.size(); number++) {
            sourceStarts.merge(partitions.get(number), outline.last().start(number), Math::max);
        }
    }

    @Override
    public long end(TopicPartition partition) {
        return ends.getOrDefault(partition, 0L);
    }

    @Override
    public long limit(TopicPartition partition) {
        return limits.getOrDefault(partition, 0L);
    }

    @Override
    public Deletion deletion(TopicPartition partition, long logStart) {
        Recorded state = scope.states().get(partition);
        if (state != null && state.memory().gaps().to() >= logStart) {
            return Deletion.UNREPLICATED;
        }
        if (state != null && state.memory().chosenStart() >= logStart) {
            return Deletion.NOT_STARTED;
        }
        if (state != null && state.memory().anchor().offset() >= logStart) {
            // The log started empty where the source's did.
            return Deletion.UNREPLICATED;
        }
        return sourceStarts.getOrDefault(partition, 0L) >= logStart ? Deletion.FOLLOWED : Deletion.RETENTION;
    }

    @Override
    public Map<TopicPartition, Tail> tails(Map<TopicPartition, Tail.Range> ranges) throws NoRecoveryPoint {
        long startNanos = System.nanoTime();
        try {
            return new TailReader(destination, metadata, ends, cache).read(ranges);
        } finally {
            if (System.nanoTime() - startNanos >= TailReader.MOST_TIME.toNanos()) {
                ranges.keySet().forEach(partition -> slow.add(partition.topic()));
            }
        }
    }

    @Override
    public List<Round> rounds(List<Span> spans) {
        return journal.rounds(destination, spans);
    }
}
