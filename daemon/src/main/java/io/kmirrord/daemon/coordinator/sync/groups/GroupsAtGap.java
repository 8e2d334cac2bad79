// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.daemon.coordinator.sync.PresentStates;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.settings.GroupSettings;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.OffsetGaps;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.StopOffsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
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

    private final GroupSync.Parts parts;
    private String lastProblem = "";

    private record Gap(StopOffsets offsets, @Nullable UUID topicId) {}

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
        Map<String, Map<TopicPartition, OffsetAndMetadata>> moves = moves(idle);
        if (moves.isEmpty()) {
            return new HashMap<>();
        }
        parts.commits().begin();
        // Decides again inside the transaction: a consumer may have committed, or the topic may have started again.
        return new HashMap<>(parts.commits().commitIf(moves, groups -> {
            Map<String, Map<TopicPartition, OffsetAndMetadata>> again = moves(groups);
            return groups.stream().allMatch(group -> Objects.equals(again.get(group), moves.get(group)));
        }));
    }

    private Map<String, Map<TopicPartition, OffsetAndMetadata>> moves(Set<String> groups) {
        Map<String, Map<TopicPartition, OffsetAndMetadata>> moves = new HashMap<>();
        if (groups.isEmpty()) {
            return moves;
        }
        Map<TopicPartition, Gap> gaps =
                parts.state().read(view -> gaps(view, parts.state().mirror()));
        GroupOffsets present = parts.destination().offsets(groups);
        Set<TopicPartition> wanted = present.offsets().values().stream()
                .flatMap(offsets -> offsets.entrySet().stream())
                .filter(one -> isBefore(gaps.get(one.getKey()), one.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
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
                            && isBefore(gap, offset)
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

    private static boolean isBefore(@Nullable Gap gap, CommittedOffset offset) {
        return gap != null && gap.offsets().moves(offset.offset(), gap.offsets().firstWritable());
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
                gaps.put(partition, new Gap(StopOffsets.of(state), topic.topicId()));
            }
        });
        return gaps;
    }
}
