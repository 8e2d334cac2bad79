// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.progress;

import io.kmirrord.cli.base.cluster.DestinationTopic;
import io.kmirrord.cli.base.facts.Heartbeats;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.facts.Reason;
import io.kmirrord.cli.base.plan.Goal;
import io.kmirrord.model.assessment.FindingCode;
import io.kmirrord.model.assessment.Reasons;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.view.Rehearsal;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides which partitions are done. Pure. */
public final class GoalCheck {
    /** Transient failures usually clear on the first or second retry. */
    private static final int ATTEMPTS_WAITED_FOR = 3;

    private static final String START_A_BROKER =
            "start a broker with a replica of that partition; the operation then completes automatically";

    private GoalCheck() {}

    /** Returns one entry per partition, by topic and partition; one entry for a topic without known partitions. */
    public static List<PartitionResult> judge(
            List<Goal> goals, MirrorSnapshot facts, Map<String, DestinationTopic> topics, Heartbeats heartbeats) {
        return goals.stream()
                .flatMap(goal -> ofTopic(goal, facts, topics.get(goal.topic()), heartbeats))
                .toList();
    }

    /** Returns the entries, and ends the wait for partitions without a leader. They reach the desired state once they have one. */
    public static List<PartitionResult> withoutLeaderless(
            List<PartitionResult> results, Map<String, DestinationTopic> topics) {
        return results.stream()
                .map(result ->
                        result.arrived() == GoalStatus.WAITING && isLeaderless(result, topics.get(result.topic()))
                                ? result.failed(result.reason(), START_A_BROKER)
                                : result)
                .toList();
    }

    /**
     * Returns the entries, and ends the wait for partitions whose state is unknown because their state topic partition has no leader. No
     * state can be recorded for them, so they make no progress.
     *
     * @param unreadable partitions of the state topic
     */
    public static List<PartitionResult> withoutRecord(
            List<PartitionResult> results, MirrorSnapshot facts, Set<Integer> unreadable) {
        return results.stream()
                .map(result -> {
                    var desired = facts.topics().get(result.topic());
                    var id = desired == null ? null : desired.topicId();
                    if (result.arrived() != GoalStatus.WAITING || result.partition() < 0 || id == null) {
                        return result;
                    }
                    var partition = StatePartitions.of(new PartitionId(facts.mirror(), id, result.partition()));
                    return unreadable.contains(partition)
                            ? result.failed(
                                    "its state is recorded in partition " + partition
                                            + " of the state topic, which has no leader",
                                    START_A_BROKER)
                            : result;
                })
                .toList();
    }

    private static boolean isLeaderless(PartitionResult result, @Nullable DestinationTopic topic) {
        return topic != null
                && result.partition() >= 0
                && result.partition() < topic.leaders().size()
                && topic.leaders().get(result.partition()) == DestinationTopic.NO_LEADER;
    }

    /** Returns whether nothing is left to wait for. */
    public static boolean ended(List<PartitionResult> results) {
        return results.stream().noneMatch(result -> result.arrived() == GoalStatus.WAITING);
    }

    private static Stream<PartitionResult> ofTopic(
            Goal goal, MirrorSnapshot facts, @Nullable DestinationTopic topic, Heartbeats heartbeats) {
        var desired = facts.topics().get(goal.topic());
        if (desired == null) {
            return Stream.of(PartitionResult.ofTopic(goal.topic(), GoalStatus.OVERTAKEN, "the mirror was deleted"));
        }
        if (desired.generation() > goal.generation() || desired.state() != goal.desired()) {
            return Stream.of(PartitionResult.ofTopic(
                    goal.topic(),
                    GoalStatus.OVERTAKEN,
                    "desired state changed to " + desired.state() + " by another command"));
        }
        var states = facts.statesOf(desired.topicId());
        var absent = Reason.ofTopic(desired, !states.isEmpty(), topic);
        if (topic == null || !absent.isEmpty()) {
            // A topic that does not exist needs no stop.
            var status = goal.desired() == Desired.STOPPED ? GoalStatus.YES : GoalStatus.WAITING;
            return Stream.of(PartitionResult.ofTopic(goal.topic(), status, absent));
        }
        if (topic.isHidden() && states.isEmpty()) {
            return Stream.of(PartitionResult.ofTopic(
                    goal.topic(),
                    GoalStatus.WAITING,
                    "no state recorded yet; its partitions are unknown without "
                            + Permission.DESCRIBE_TOPICS.on(goal.topic()).text()));
        }
        var partitions =
                topic.isHidden() ? states.lastKey() + 1 : topic.leaders().size();
        return IntStream.range(0, partitions)
                .mapToObj(partition -> ofPartition(goal, desired, partition, states.get(partition), topic, heartbeats));
    }

    private static PartitionResult ofPartition(
            Goal goal,
            StateView.DesiredTopic desired,
            int partition,
            @Nullable Recorded state,
            DestinationTopic topic,
            Heartbeats heartbeats) {
        var name = state == null ? StateName.UNKNOWN.name() : state.state().name();
        if (state != null && state.id().generation() == goal.generation() && state.state() == goal.target()) {
            return new PartitionResult(goal.topic(), partition, name, GoalStatus.YES, "", "");
        }
        var reason = Reason.ofPartition(desired, partition, state, topic, heartbeats);
        Optional<Rehearsal.Fault> fault = reason.isEmpty()
                        && goal.desired() == Desired.STOPPED
                        && partition < topic.leaders().size()
                ? Stream.ofNullable(heartbeats.byNode().get(topic.leaders().get(partition)))
                        .flatMap(heartbeat -> heartbeat.rehearsal().of(desired.mirror()).stream())
                        .findFirst()
                : Optional.empty();
        if (fault.isPresent()) {
            return new PartitionResult(
                    goal.topic(),
                    partition,
                    name,
                    GoalStatus.WAITING,
                    "its leader's rehearsal failed: " + fault.get().text(),
                    Reasons.of(FindingCode.REHEARSAL_FAILED, fault.get().reason())
                            .remedyFor(desired.mirror()));
        }
        if (state == null || !isFailedSince(goal, desired, partition, state)) {
            return new PartitionResult(goal.topic(), partition, name, GoalStatus.WAITING, reason, "");
        }
        var failure = state.failure();
        var remedy = failure == null ? "" : failure.code().remedy(desired.mirror());
        return new PartitionResult(
                goal.topic(),
                partition,
                name,
                willRetry(state) ? GoalStatus.WAITING : GoalStatus.FAILED,
                reason,
                remedy);
    }

    /** A new leader, a restarted daemon and changed settings record an old failure again, with its old revision. */
    private static boolean isFailedSince(Goal goal, StateView.DesiredTopic desired, int partition, Recorded state) {
        int revision = state.memory().failedRevision();
        return state.state() == StateName.FAILED
                && state.id().generation() == goal.generation()
                && (revision < 0 || revision >= desired.desired().revision())
                && !state.id().equals(goal.before().get(partition));
    }

    private static boolean willRetry(Recorded state) {
        return state.nextRetryMs() >= 0 && state.attempt() < ATTEMPTS_WAITED_FOR;
    }
}
