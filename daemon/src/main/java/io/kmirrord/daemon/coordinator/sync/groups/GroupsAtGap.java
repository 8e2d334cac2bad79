// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.bridge.wire.MarkerQuery;
import io.kmirrord.daemon.coordinator.sync.PresentStates;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.settings.GroupSettings;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.OffsetGaps;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.StopOffsets;
import io.kmirrord.statetopic.kafka.Deadline;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves groups without members past the offset gap of a stopped partition, once they have read every record before it
 * (hazards.md#group-at-the-mark). Clients such as sarama commit the offset after their last message, so the gap would stay their lag until
 * the next record. It needs no source. Confined to one thread; blocks.
 */
final class GroupsAtGap {
    private static final Logger LOG = LoggerFactory.getLogger(GroupsAtGap.class);

    /** A group that is further from a gap has records left, unless this many transactions have ended in a row. */
    private static final int MOST_MARKERS = 16;

    /** After this time a round sends no further query, so that a frozen leader does not hold up the sync. */
    private static final Duration QUERY_TIME = Duration.ofSeconds(2);

    private final GroupSync.Parts parts;
    /** Whether the offsets between a group and a gap are only transaction markers. Records before a gap never change. */
    private final Map<Rest, Boolean> markers = new HashMap<>();

    private String lastProblem = "";

    private record Gap(StopOffsets offsets, @Nullable UUID topicId, long generation) {}

    /** The offsets of a partition from that of a group to a gap. */
    private record Rest(TopicPartition partition, long offset, Gap gap) {
        long length() {
            return gap.offsets().from() - offset;
        }

        MarkerQuery.Range range() {
            return new MarkerQuery.Range(offset, gap.offsets().from());
        }
    }

    GroupsAtGap(GroupSync.Parts parts) {
        this.parts = parts;
    }

    /** A failure is logged, and the next round retries. */
    void run(GroupFacts facts) {
        GroupSettings settings = facts.settings();
        if (parts.type() != GroupType.CONSUMER
                || settings == null
                || facts.partitions().values().stream()
                        .noneMatch(state -> state.state() == StateName.STOPPED && isGap(StopOffsets.of(state)))) {
            markers.clear();
            return;
        }
        String problem;
        try {
            Map<String, CommitRefusal> refused = move(new GroupScope(settings));
            refused.values().removeIf(CommitRefusal::hasMembers);
            problem = refused.isEmpty() ? "" : refused.toString();
        } catch (NoAnswerException e) {
            problem = String.valueOf(e.getMessage());
        }
        if (!problem.isEmpty() && !problem.equals(lastProblem)) {
            LOG.warn(
                    "mirror {}: groups remain before an offset gap; retrying: {}",
                    parts.state().mirror(),
                    problem);
        }
        lastProblem = problem;
    }

    private Map<String, CommitRefusal> move(GroupScope scope) {
        Set<String> idle = StopRound.wanted(scope, parts.destination().list(scope));
        Map<String, Map<TopicPartition, OffsetAndMetadata>> moves = moves(idle, QUERY_TIME);
        if (moves.isEmpty()) {
            return new HashMap<>();
        }
        parts.commits().begin();
        // Decides again inside the transaction: a consumer may have committed, or the topic may have started again.
        return new HashMap<>(parts.commits().commitIf(moves, groups -> {
            Map<String, Map<TopicPartition, OffsetAndMetadata>> again = moves(groups, Duration.ZERO);
            return groups.stream().allMatch(group -> Objects.equals(again.get(group), moves.get(group)));
        }));
    }

    private Map<String, Map<TopicPartition, OffsetAndMetadata>> moves(Set<String> groups, Duration queryTime) {
        Map<String, Map<TopicPartition, OffsetAndMetadata>> moves = new HashMap<>();
        if (groups.isEmpty()) {
            return moves;
        }
        Map<TopicPartition, Gap> gaps =
                parts.state().read(view -> gaps(view, parts.state().mirror()));
        GroupOffsets present = parts.destination().offsets(groups);
        List<Rest> rests = present.offsets().values().stream()
                .flatMap(offsets -> offsets.entrySet().stream())
                .flatMap(one -> Stream.ofNullable(gaps.get(one.getKey()))
                        .map(gap -> new Rest(one.getKey(), one.getValue().offset(), gap)))
                .distinct()
                .toList();
        findMarkers(rests, Deadline.in(queryTime));
        Set<TopicPartition> wanted =
                rests.stream().filter(this::hasNoRecord).map(Rest::partition).collect(Collectors.toSet());
        if (wanted.isEmpty()) {
            return moves;
        }
        Map<String, UUID> ids = parts.topicIds()
                .apply(wanted.stream().map(TopicPartition::topic).collect(Collectors.toSet()));
        Map<TopicPartition, LogRange> ranges = parts.destination().ranges(wanted);
        present.offsets()
                .forEach((group, offsets) -> offsets.forEach((partition, offset) -> {
                    Gap gap = gaps.get(partition);
                    LogRange range = ranges.get(partition);
                    if (gap != null
                            && hasNoRecord(new Rest(partition, offset.offset(), gap))
                            && Objects.equals(gap.topicId(), ids.get(partition.topic()))
                            && range != null
                            && range.end() >= gap.offsets().firstWritable()) {
                        long after = gap.offsets().firstWritable();
                        // Metadata may describe the records after the gap, relative to the old offset.
                        moves.computeIfAbsent(group, _ -> new HashMap<>())
                                .put(
                                        partition,
                                        new OffsetAndMetadata(after, range.end() == after ? offset.metadata() : ""));
                    }
                }));
        return moves;
    }

    /** In a transactional topic, the offset after a group's last message is that of a marker. A query has one range for each partition. */
    private void findMarkers(List<Rest> rests, Deadline deadline) {
        Map<Long, List<Rest>> unknown = rests.stream()
                .filter(rest -> rest.length() > 0 && rest.length() <= MOST_MARKERS && !markers.containsKey(rest))
                .collect(Collectors.groupingBy(Rest::length));
        for (List<Rest> alike : unknown.values()) {
            if (deadline.passed()) {
                return;
            }
            Map<TopicPartition, Boolean> found =
                    parts.onlyMarkers().apply(alike.stream().collect(Collectors.toMap(Rest::partition, Rest::range)));
            alike.stream()
                    .filter(rest -> found.containsKey(rest.partition()))
                    .forEach(rest -> markers.put(rest, found.get(rest.partition())));
        }
    }

    private boolean hasNoRecord(Rest rest) {
        StopOffsets stop = rest.gap().offsets();
        return stop.moves(rest.offset(), stop.firstWritable()) || markers.getOrDefault(rest, false);
    }

    private static boolean isGap(StopOffsets stop) {
        return stop.firstWritable() - stop.from() >= OffsetGaps.MIN;
    }

    /** Leaves out the topics that another mirror has started since, because it can have filled the gap. */
    private static Map<TopicPartition, Gap> gaps(StateView view, String mirror) {
        Map<String, DesiredTopic> stopped = view.topics(mirror);
        stopped.values()
                .removeIf(topic -> topic.state() != Desired.STOPPED
                        || view.desiredByMirrors(topic.topic()).stream()
                                .anyMatch(other ->
                                        !other.mirror().equals(mirror) && other.generation() >= topic.generation()));
        Map<TopicPartition, Gap> gaps = new HashMap<>();
        PresentStates.recorded(view, mirror, stopped).forEach((partition, state) -> {
            DesiredTopic topic = stopped.get(partition.topic());
            if (topic != null && state.state() == StateName.STOPPED && isGap(StopOffsets.of(state))) {
                gaps.put(partition, new Gap(StopOffsets.of(state), topic.topicId(), topic.generation()));
            }
        });
        return gaps;
    }
}
