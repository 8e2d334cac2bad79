// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.job.MirrorFacts;
import io.kmirrord.daemon.coordinator.job.Refusal;
import io.kmirrord.daemon.source.SourceTopic;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.stage.MirroredTopic;
import io.kmirrord.model.stage.MirroredTopics;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.StoredVerb;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.RefusalCode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the topics that a start without {@code --topics} skips, because their applications have moved to the destination. A quiet one has
 * no records that would need a confirmation, but it would become read-only and lose its group offsets. Stateless.
 */
public final class MovedTopics {
    private static final Logger LOG = LoggerFactory.getLogger(MovedTopics.class);

    private MovedTopics() {}

    /**
     * Reads both state topics; blocks.
     *
     * @param matching the source's topics that the mirror matches
     * @param mayWait whether a stop that is in progress may be awaited
     * @return empty if one is in progress
     */
    static Optional<Set<String>> find(
            MirrorCalls calls,
            MirrorFacts facts,
            List<SourceTopic> matching,
            Map<String, DestinationAccess.Topic> destination,
            boolean mayWait) {
        Set<String> planned = calls.state().readOwn(view -> read(view, facts, false));
        Set<String> cancelled = afterCancelledFailback(calls, facts);
        planned.addAll(cancelled);
        Set<String> moved = new HashSet<>(planned);
        if (!facts.isOver()) {
            moved.addAll(calls.state().readOwn(view -> read(view, facts, true)));
        }
        List<SourceTopic> candidates = matching.stream()
                .filter(topic -> {
                    DestinationAccess.Topic there = destination.get(topic.name());
                    return moved.contains(topic.name())
                            && there != null
                            && there.id().equals(topic.id());
                })
                .toList();
        // After one command has moved everything, a start can only mean to undo that.
        boolean together = facts.own().values().stream()
                        .filter(own -> moved.contains(own.topic()))
                        .map(StateView.DesiredTopic::atMs)
                        .distinct()
                        .count()
                == 1;
        if (facts.isOver() && cancelled.isEmpty() && together && candidates.size() == matching.size()) {
            return Optional.of(Set.of());
        }
        // A topic that the source has taken back since is a standby again.
        return new LocalSurvey(calls, candidates, destination).run(mayWait).map(local -> skipped(local, planned));
    }

    /** Returns the topics whose failback was cancelled. Starting that failback showed that the failover was no drill. */
    private static Set<String> afterCancelledFailback(MirrorCalls calls, MirrorFacts facts) {
        if (facts.own().values().stream().noneMatch(own -> own.state() == Desired.STOPPED)) {
            return Set.of();
        }
        Map<UUID, MirroredTopic> opposite;
        try {
            opposite = MirroredTopics.byId(calls.parts().source().opposite(calls.mirror()));
        } catch (NoAnswerException e) {
            // The survey of the local records reads the same topic, and rejects the start.
            LOG.debug("mirror {}: cannot check the source for cancelled failbacks", calls.mirror(), e);
            return Set.of();
        }
        return calls.state().readOwn(view -> MirroredTopics.of(view, calls.mirror())).stream()
                .filter(own -> {
                    MirroredTopic reverse = opposite.get(own.desired().topicId());
                    return reverse != null
                            && !own.isFollowing()
                            && own.ending() != MirroredTopic.Ending.DRILL
                            && reverse.isCancelledFailbackOf(own);
                })
                .map(own -> own.desired().topic())
                .collect(Collectors.toSet());
    }

    /** Returns the rejection of a start that would leave a stopped mirror as it is; null for any other. */
    static @Nullable Refusal nothingElse(MirrorFacts facts, StartPlan plan) {
        return facts.isOver() && plan.start().isEmpty() && !plan.moved().isEmpty()
                ? new Refusal(
                        RefusalCode.NO_TOPIC,
                        "no topic can start, because the destination has taken over "
                                + NameList.of(plan.moved()).stored()
                                + "; only if their applications use the source, start them with --topics")
                : null;
    }

    /** A failover may have been a drill. If clients have written since, the start's confirmation of that loss decides. */
    private static Set<String> skipped(LocalRecords local, Set<String> planned) {
        Set<String> skipped = new HashSet<>(local.takenOver());
        if (skipped.stream().anyMatch(topic -> !planned.contains(topic) && local.concerns(topic))) {
            skipped.retainAll(planned);
        }
        return skipped;
    }

    private static Set<String> read(StateView view, MirrorFacts facts, boolean failovers) {
        Set<String> operations = new HashSet<>();
        Map<String, Long> completedMs = new HashMap<>();

        view.operations(facts.mirror()).forEach((key, operation) -> {
            Optional<Boolean> done = view.get(new RecordKey.OperationOutcome(key.mirror(), key.operationId()))
                    .map(outcome -> ((RecordValue.Outcome) outcome).done());
            if (moves(operation.verb(), done.orElse(true), failovers)) {
                operations.add(key.operationId());
                if (done.orElse(false)) {
                    operation.topics().forEach(topic -> completedMs.merge(topic, operation.atMs(), Math::max));
                }
            }
        });
        Set<String> moved = new HashSet<>();
        facts.own().forEach((name, own) -> {
            // A repeated command completes a move without writing a desired state.
            boolean completed = completedMs.getOrDefault(name, -1L) >= own.generation();
            boolean stoppedByMove = view.desiredKeys(facts.mirror(), name).stream()
                    .anyMatch(key -> key.generation() == own.generation() && operations.contains(key.operationId()));
            if (own.state() == Desired.STOPPED && (completed || stoppedByMove)) {
                moved.add(name);
            }
        });
        moved.removeAll(view.drilled(facts.mirror()));
        return moved;
    }

    /** Returns whether operations with this verb are evidence of a move. */
    public static boolean mayMove(String verb) {
        return moves(verb, true, true);
    }

    /** A start is how the runbooks undo an incomplete promotion. */
    private static boolean moves(String verb, boolean done, boolean failovers) {
        return StoredVerb.of(verb)
                .filter(known -> switch (known) {
                    case PROMOTE -> done;
                    case SWITCHOVER -> true;
                    case FAILOVER, CONSISTENT_FAILOVER -> failovers;
                    case START, SYNC, STOP, DELETE, END_DRILL, CONSISTENT_DRILL -> false;
                })
                .isPresent();
    }
}
