// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mirror;

import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.plan.DesiredStateVerb;
import io.kmirrord.cli.base.plan.Goal;
import io.kmirrord.cli.base.plan.Plan;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.base.rpo.RpoEffects;
import io.kmirrord.model.view.DrillEnd;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Touch;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Records which stops are drills. A drill and a disaster otherwise leave the same state, and a failback after a drill would make
 * the production topics read-only. Pure.
 */
public final class DrillMarks {
    private DrillMarks() {}

    /**
     * Returns the records to write before topics are stopped. A drill marks the topics that it stops, and any other stop removes the
     * marks that a rejected drill has left.
     */
    public static List<StateRecord> before(
            StateView view, String mirror, Collection<String> stopping, boolean drill, Stamp stamp) {
        Map<String, RecordValue.Drill> recorded = view.drills(mirror);
        if (!drill) {
            return removed(
                    mirror, stopping.stream().filter(recorded::containsKey).toList());
        }
        RpoEffects.requireNone(view, mirror, stopping, "drill");
        Map<String, StateView.DesiredTopic> topics = view.topics(mirror);
        List<String> followed = MirrorSnapshot.definition(view, mirror).started().stream()
                .filter(text -> !topics.containsKey(text))
                .toList();
        return stopping.stream()
                .map(topic -> new StateRecord(
                        new RecordKey.Drill(mirror, topic),
                        new RecordValue.Drill(
                                Objects.requireNonNull(topics.get(topic)).generation(), followed, stamp.nowMs())))
                .toList();
    }

    /** Returns the tombstones of the topics' marks. */
    public static List<StateRecord> removed(String mirror, Collection<String> topics) {
        return topics.stream()
                .map(topic -> new StateRecord(new RecordKey.Drill(mirror, topic), null))
                .toList();
    }

    /** Adds the marks to the plan of a stop. If the source is lost during a drill, a real failover takes the drill's topics over. */
    static Plan addTo(
            Plan stop, StateView view, DesiredStateVerb verb, MirrorSnapshot facts, MoveTarget target, Stamp stamp) {
        List<String> selected = stop.goals().stream().map(Goal::topic).toList();
        Map<Boolean, List<String>> stopped = selected.stream()
                .collect(Collectors.partitioningBy(topic ->
                        Objects.requireNonNull(facts.topics().get(topic)).state() == Desired.STOPPED));
        boolean drill = verb == DesiredStateVerb.DRILL;
        List<StateRecord> records =
                new ArrayList<>(before(view, facts.mirror(), stopped.getOrDefault(false, List.of()), drill, stamp));
        List<String> steps = new ArrayList<>(stop.steps());
        List<String> notes = new ArrayList<>(stop.notes());
        List<String> drilled =
                selected.stream().filter(facts.drilled()::contains).toList();
        if (drill) {
            List<String> earlier = stopped.getOrDefault(true, List.of()).stream()
                    .filter(topic -> !facts.drilled().contains(topic))
                    .toList();
            if (!earlier.isEmpty()) {
                notes.add("not part of the drill, because they were stopped earlier: " + Texts.some(earlier));
            }
            if (earlier.size() < selected.size()) {
                notes.add(ending(target));
            }
        } else if (!drilled.isEmpty() && (verb == DesiredStateVerb.FAILOVER || verb == DesiredStateVerb.STOP)) {
            records.addAll(removed(facts.mirror(), drilled));
            steps.add("turn the drill of " + Texts.some(drilled) + " into a real " + verb);
            notes.add("warning: " + converts(drilled));
        }
        List<String> unfinished = unfinishedTopics(view, facts.mirror()).stream()
                .filter(selected::contains)
                .toList();
        if (!unfinished.isEmpty()) {
            notes.add("warning: " + keepsTestRecords(unfinished));
        }
        if (verb != DesiredStateVerb.FAILOVER) {
            records.addAll(TakeoverPlan.withdrawn(view, facts.mirror(), selected));
        }
        records.addAll(stop.records());
        return new Plan(steps, records, stop.goals(), notes);
    }

    /** Returns the warning for a plan or prompt, if some partitions have not finished the end of their drill. */
    public static Optional<String> unfinished(StateView view, String mirror) {
        return Optional.of(unfinishedTopics(view, mirror))
                .filter(topics -> !topics.isEmpty())
                .map(topics ->
                        keepsTestRecords(topics) + ". To wait for it, first run `mirrorctl end-drill " + mirror + "`");
    }

    private static String keepsTestRecords(List<String> topics) {
        return "end-drill has not finished for " + Texts.some(topics)
                + ", so test records and their group offsets can stay";
    }

    public static List<String> unfinishedTopics(StateView view, String mirror) {
        List<StateView.DesiredTopic> ending = view.topics(mirror).values().stream()
                .filter(topic -> topic.state() != Desired.STOPPED
                        && DrillEnd.of(view, mirror, topic.topic(), topic.generation())
                                .isPresent())
                .toList();
        if (ending.isEmpty()) {
            return List.of();
        }
        MirrorSnapshot facts = MirrorSnapshot.of(view, mirror);
        return ending.stream()
                .filter(topic -> facts.statesOf(topic.topicId()).values().stream()
                        .anyMatch(state -> state.id().generation() < topic.generation()
                                || (state.memory().touch() != Touch.MIRRORED
                                        && state.memory().lastStop() != null)))
                .map(StateView.DesiredTopic::topic)
                .toList();
    }

    /** Returns the note that names the end of a drill. */
    public static String ending(MoveTarget target) {
        return "to end the drill, run `mirrorctl end-drill " + target.arguments() + "`";
    }

    /** Returns {@link #converts} for a plan or prompt, when the drill can still be ended. */
    public static String endFirst(String mirror, List<String> topics) {
        return converts(topics) + ". To remove the test records, first run `mirrorctl end-drill " + mirror
                + "`, which needs no source";
    }

    /** Returns the warning of a real failover of topics that are stopped for a drill. */
    public static String converts(List<String> topics) {
        return "this turns the drill of " + Texts.some(topics)
                + " into a real failover: the test records stay, and what the source has received since the drill started is missing";
    }
}
