// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.drill;

import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.plan.Goal;
import io.kmirrord.cli.base.plan.Patterns;
import io.kmirrord.cli.base.plan.Plan;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.mirror.ConsistentPlan;
import io.kmirrord.cli.mirror.DrillMarks;
import io.kmirrord.cli.start.RestorePlan;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.StoredVerb;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The topics whose drill ends. Only recorded drills are selected, so no option can truncate the topics of a real failover.
 * Immutable.
 *
 * @param stopped the topics to start
 * @param started goals of the topics that an interrupted run has started
 */
public record EndDrillPlan(String mirror, List<String> stopped, List<Goal> started, RestorePlan restore) {
    /**
     * Computes the plan.
     *
     * @param patterns empty: all topics of the drill
     * @throws io.kmirrord.cli.base.io.CliException UNKNOWN_MIRROR, NO_DRILL, FAILOVER_IN_PROGRESS
     */
    public static EndDrillPlan of(StateView view, String mirror, TopicPatterns patterns) {
        MirrorSnapshot facts = MirrorSnapshot.of(view, mirror);
        Map<String, RecordValue.Drill> drills = view.drills(mirror);
        drills.entrySet()
                .removeIf(drill -> !facts.drilled().contains(drill.getKey())
                        && !isRestarted(facts.topics().get(drill.getKey()), drill.getValue()));
        // The marks are removed when the start is granted, which can be long before the truncation.
        DrillMarks.unfinishedTopics(view, mirror)
                .forEach(topic -> drills.putIfAbsent(topic, new RecordValue.Drill(0, List.of(), 0)));
        List<String> unmatched = patterns.unmatchedBy(drills.keySet());
        if (drills.isEmpty() || !unmatched.isEmpty()) {
            throw CliError.NO_DRILL.with(mirror, unmatched.isEmpty() ? "its topics" : Texts.some(unmatched));
        }
        drills.keySet().removeIf(topic -> !patterns.isEmpty() && !patterns.matches(topic));
        List<String> stopped =
                drills.keySet().stream().filter(facts.drilled()::contains).toList();
        List<String> unfinished = facts.topics().values().stream()
                .filter(topic -> drills.containsKey(topic.topic()) && ConsistentPlan.isUnfinished(facts, topic))
                .map(StateView.DesiredTopic::topic)
                .toList();
        if (!unfinished.isEmpty()) {
            throw CliError.FAILOVER_IN_PROGRESS.with("end-drill", mirror, Texts.some(unfinished));
        }
        List<Goal> started = facts.topics().values().stream()
                .filter(topic -> drills.containsKey(topic.topic()) && topic.state() != Desired.STOPPED)
                .map(topic -> Goal.standing(topic.topic(), topic.generation(), topic.state()))
                .toList();
        List<String> followed = facts.definition().includes().stream()
                .filter(text -> drills.values().stream()
                                .anyMatch(drill -> drill.followed().contains(text))
                        || facts.definition().started().contains(text))
                .toList();
        List<String> redundant = RestorePlan.redundant(facts.definition(), Patterns.parse(stopped));
        return new EndDrillPlan(mirror, stopped, started, new RestorePlan(mirror, redundant, followed));
    }

    private static boolean isRestarted(StateView.@Nullable DesiredTopic topic, RecordValue.Drill drill) {
        return topic != null && topic.state() != Desired.STOPPED && topic.generation() > drill.generation();
    }

    /** Returns the stopped and the started topics. */
    public List<String> topics() {
        return Stream.concat(stopped.stream(), started.stream().map(Goal::topic))
                .toList();
    }

    /** Returns the removal of the marks, which comes last, so that an interrupted command can be run again. */
    public Plan finish(Stamp stamp) {
        List<String> topics = topics();
        List<StateRecord> records =
                new ArrayList<>(List.of(stamp.operation(mirror, StoredVerb.END_DRILL.text(), topics)));
        records.addAll(DrillMarks.removed(mirror, topics));
        return new Plan(List.of("end the drill of " + Texts.some(topics)), records, List.of(), List.of());
    }
}
