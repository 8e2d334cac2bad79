// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent;

import io.kmirrord.daemon.coordinator.consistent.journal.Decision;
import io.kmirrord.daemon.coordinator.consistent.journal.Scope;
import io.kmirrord.daemon.coordinator.consistent.plan.Links;
import io.kmirrord.daemon.coordinator.consistent.plan.NoRecoveryPoint;
import io.kmirrord.daemon.coordinator.consistent.plan.Verdict;
import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.model.stage.MirroredTopic;
import io.kmirrord.model.stage.MirroredTopics;
import io.kmirrord.model.view.DaemonRequest.ScopedFailover;
import io.kmirrord.model.view.RecoveryCause;
import io.kmirrord.model.view.RecoveryProblem;
import io.kmirrord.model.view.RecoverySets.Status;
import io.kmirrord.model.view.RecoverySets.TopicSet;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statetopic.Consistency;
import io.kmirrord.statetopic.TopicOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** Finds the sets of one request that can fail over, and changes nothing. Confined to the thread of the {@link Supervisor}; blocks. */
record SetsPlanner(
        MirrorCalls calls,
        Supervisor supervisor,
        String operationId,
        ScopedFailover request,
        Predicate<String> wanted) {
    /**
     * @param decision of the sets that are ready
     * @param closed the other sets
     * @param confirmLoss as in {@link RecoverySets}
     * @param undecided whether a leader election, or a topic that is starting, may still give a closed set a point
     * @param unordered as in {@link io.kmirrord.model.codec.SetsOutcome}
     */
    record Result(
            Optional<Decision> decision,
            List<TopicSet> closed,
            long confirmLoss,
            boolean undecided,
            String unordered) {}

    Result plan(Scope scope) throws NoRecoveryPoint {
        Consistency stored = calls.state()
                .readOwn(view -> Consistency.of(view, calls.mirror()))
                .orElseThrow(
                        () -> new NoRecoveryPoint(RecoveryCause.BAD_SETTINGS, "the mirror's settings are invalid"));
        Result ordered = plan(scope, stored.sets(), "");
        Optional<Scope> unordered = scope.withoutDerivedOrder();
        return unordered.isEmpty() || ordered.closed().isEmpty()
                ? ordered
                : plan(
                        unordered.get(),
                        stored.requiredSets(),
                        ordered.closed().getFirst().reason());
    }

    /** Searches again without the closed sets, because sets that share a point also share its plan. */
    private Result plan(Scope scope, List<List<String>> storedSets, String unordered) throws NoRecoveryPoint {
        Set<String> open =
                storedSets.stream().flatMap(List::stream).filter(wanted).collect(Collectors.toCollection(HashSet::new));
        // The command opens the selected topics outside these sets, and a set that a failover leaves closed opens with
        // a later consent. Without a source, every topic will open with the offsets that it has now. Otherwise the sync
        // still owns them.
        boolean lost = !supervisor.isRecording();
        boolean failsOver = request.sets() == ScopedFailover.Sets.EACH_WHOLE;
        Set<String> opens = scope.topics().values().stream()
                .filter(topic -> topic.state() == Desired.STOPPED
                        || (failsOver && lost)
                        || (wanted.test(topic.topic()) && (failsOver || !open.contains(topic.topic()))))
                .map(DesiredTopic::topic)
                .collect(Collectors.toSet());
        Map<String, Long> limitsMs = new HashMap<>();
        calls.state()
                .readOwn(view -> view.rpoLimits(calls.mirror()))
                .forEach((topic, limit) -> limitsMs.put(topic, limit.maxMs()));
        List<TopicSet> closed = new ArrayList<>();
        Map<TopicPartition, Offers.Range> unconfirmed = new HashMap<>();
        boolean undecided = false;
        Optional<Decision> decision = Optional.empty();
        while (decision.isEmpty()) {
            List<DesiredTopic> topics = scope.running().stream()
                    .filter(topic -> open.contains(topic.topic()))
                    .toList();
            if (topics.isEmpty()) {
                break;
            }
            Survey survey = supervisor.decisions.survey(scope, topics, wanted);
            Decisions.Preview preview = supervisor.decisions.preview(scope, survey, supervisor::explainSet);
            List<TopicSet> sets = rules(scope, survey, limitsMs).judge(preview.all());
            Map<TopicPartition, Offers.Range> old = truncations(survey, sets);
            boolean confirmed = isConfirmed(old);
            List<TopicSet> unready = sets.stream()
                    .filter(set ->
                            set.status() == Status.BLOCKED || (set.status() == Status.NEEDS_CONFIRMATION && !confirmed))
                    .toList();
            if (unready.isEmpty()) {
                Decision planned = preview.decision().orElseThrow();
                Decision ready = supervisor
                        .decisions
                        .forGroups(planned, survey, opens::contains)
                        .inParts(survey.parts(planned), operationId);
                unready = heldByGroups(scope, ready, sets);
                decision = unready.isEmpty() ? Optional.of(ready) : Optional.empty();
            }
            unconfirmed.putAll(confirmed ? Map.of() : old);
            undecided |= survey.blocked().stream().anyMatch(Verdict.Blocked::undecided)
                    || (!survey.preparing().isEmpty() && supervisor.isRecording());
            closed.addAll(unready);
            unready.forEach(set -> set.topics().forEach(open::remove));
        }
        long figure =
                closed.stream().anyMatch(set -> set.status() == Status.NEEDS_CONFIRMATION) ? offsets(unconfirmed) : -1;
        supervisor.offers.add(figure, unconfirmed, System.nanoTime());
        return new Result(decision, closed, figure, undecided && !closed.isEmpty(), unordered);
    }

    /** A group with members keeps its offsets in the other topics, so no set may lose records that it has produced from them. */
    private List<TopicSet> heldByGroups(Scope scope, Decision decision, List<TopicSet> sets) {
        if (decision.ceilings().isEmpty()) {
            return List.of();
        }
        return supervisor.decisions.failover(decision).groups().changes(decision, scope).obstacle().stream()
                .flatMap(reason -> sets.stream()
                        .filter(set -> set.truncatedOffsets() > 0)
                        .map(set -> TopicSet.blocked(
                                set.topics(), set.groups(), new RecoveryProblem(RecoveryCause.ACTIVE_GROUP, reason))))
                .toList();
    }

    private SetRules rules(Scope scope, Survey survey, Map<String, Long> limitsMs) {
        List<List<String>> linked = request.sets() == ScopedFailover.Sets.EACH_WHOLE
                ? survey
                        .contents()
                        .links()
                        .sets(scope.topics().keySet(), scope.settings().topicNames(), TopicOrder.NONE)
                        .stream()
                        .map(Links.TopicSet::topics)
                        .toList()
                : List.of();
        Set<String> takenOver = calls.state().readOwn(view -> MirroredTopics.of(view, calls.mirror())).stream()
                .filter(topic ->
                        topic.ending() == MirroredTopic.Ending.FAILOVER || topic.ending() == MirroredTopic.Ending.DRILL)
                .map(topic -> topic.desired().topic())
                .collect(Collectors.toSet());
        return new SetRules(
                scope,
                survey.newest().map(outline -> outline.last().lastMs()).orElse(0L),
                calls.nowMs(),
                limitsMs,
                linked,
                takenOver);
    }

    /** Returns the ranges of the sets that need a confirmation. */
    private static Map<TopicPartition, Offers.Range> truncations(Survey survey, List<TopicSet> sets) {
        Set<String> topics = sets.stream()
                .filter(set -> set.status() == Status.NEEDS_CONFIRMATION)
                .flatMap(set -> set.topics().stream())
                .collect(Collectors.toSet());
        Map<TopicPartition, Offers.Range> ranges = survey.truncations();
        ranges.keySet().removeIf(partition -> !topics.contains(partition.topic()));
        return ranges;
    }

    private boolean isConfirmed(Map<TopicPartition, Offers.Range> ranges) {
        long confirmed = request.confirmedOffsets();
        return offsets(ranges) <= confirmed || supervisor.offers.covers(confirmed, ranges, System.nanoTime());
    }

    private static long offsets(Map<TopicPartition, Offers.Range> ranges) {
        return ranges.values().stream()
                .mapToLong(range -> range.to() - range.from())
                .sum();
    }
}
