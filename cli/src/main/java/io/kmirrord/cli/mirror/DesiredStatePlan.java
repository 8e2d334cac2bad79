// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mirror;

import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.plan.DesiredStateVerb;
import io.kmirrord.cli.base.plan.Goal;
import io.kmirrord.cli.base.plan.OffsetGapPlan;
import io.kmirrord.cli.base.plan.OpenRequests;
import io.kmirrord.cli.base.plan.Plan;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.base.plan.StopDetails;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.base.rpo.RpoEffects;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.stage.MirroredTopics;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.OffsetGaps;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.Rewind;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.Touch;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Plans the change of the desired states of a mirror's topics.
 *
 * @param patterns select the topics; empty for all topics of the mirror
 * @param deleted topics that are known to be deleted on the destination, which changes only the text of their steps
 * @param sets the topics whose stop the coordinator writes
 */
public record DesiredStatePlan(
        DesiredStateVerb verb,
        String mirror,
        TopicPatterns patterns,
        OffsetGapPlan gap,
        Set<String> deleted,
        SetSelection sets) {
    public DesiredStatePlan(DesiredStateVerb verb, String mirror, TopicPatterns patterns, OffsetGapPlan gap) {
        this(verb, mirror, patterns, gap, Set.of(), SetSelection.NONE);
    }

    public DesiredStatePlan(DesiredStateVerb verb, String mirror, TopicPatterns patterns) {
        this(verb, mirror, patterns, OffsetGapPlan.BY_SETTING);
    }

    public DesiredStatePlan withDeleted(Set<String> topics) {
        return new DesiredStatePlan(verb, mirror, patterns, gap, topics, sets);
    }

    public DesiredStatePlan with(SetSelection selection) {
        return new DesiredStatePlan(verb, mirror, patterns, gap, deleted, selection);
    }

    /** Returns the desired states that stop running topics without a rewind, after the rest of the plan was written. */
    public List<StateRecord> plainStops(StateView view, Stamp stamp, List<String> names) {
        MirrorSnapshot facts = MirrorSnapshot.of(view, mirror);
        return names.stream()
                .flatMap(name -> Stream.ofNullable(facts.topics().get(name)))
                .filter(topic -> topic.state() != Desired.STOPPED)
                .map(topic -> revision(facts, topic, stamp))
                .toList();
    }

    private StateRecord revision(MirrorSnapshot facts, StateView.DesiredTopic topic, Stamp stamp) {
        return revision(
                topic,
                desired(topic),
                topic.desired().overwriteLocal()
                        && mayOverwrite(facts.statesOf(topic.topicId()).values()),
                topic.desired().confirmCut(),
                topic.desired().seenEnds(),
                verb.stops() ? null : StopDetails.rewind(topic),
                offsetGap(facts, topic),
                stamp);
    }

    /**
     * Computes the plan.
     *
     * @throws CliException UNKNOWN_MIRROR, NO_TOPIC_MATCHES, TOPIC_STOPPED
     */
    public Plan decide(StateView view, Stamp stamp) {
        return decide(view, stamp, MirrorSnapshot.of(view, mirror).topics().keySet());
    }

    /**
     * Computes the plan for the given topics only: a promotion stops the topics that were compared with the source, and not those that were
     * started since.
     */
    public Plan decide(StateView view, Stamp stamp, Set<String> among) {
        var facts = MirrorSnapshot.of(view, mirror);
        var topics = matching(facts, patterns);
        if (verb == DesiredStateVerb.PROMOTE || verb == DesiredStateVerb.SWITCHOVER) {
            ConsistentPlan.requireFinished(verb, facts, topics);
        }
        if (verb == DesiredStateVerb.PAUSE) {
            RpoEffects.requireNone(
                    view,
                    mirror,
                    topics.stream()
                            .filter(one -> one.state() != Desired.STOPPED)
                            .map(StateView.DesiredTopic::topic)
                            .toList(),
                    "pause");
        }
        List<String> abandoned = new ArrayList<>();
        var steps = new ArrayList<String>();
        var writes = new ArrayList<StateRecord>();
        var goals = new ArrayList<Goal>();
        var notes = new ArrayList<String>();
        for (var topic : topics) {
            if (topic.state() != Desired.STOPPED && !among.contains(topic.topic())) {
                notes.add(topic.topic() + " was added while this command ran and is still mirrored; run " + verb
                        + " again to include it");
                continue;
            }
            var skipped = skipped(facts, topic);
            if (!skipped.isEmpty()) {
                notes.add(skipped);
                continue;
            }
            var desired = desired(topic);
            var generation = topic.generation();
            if (sets.rewound().contains(topic.topic())) {
                steps.add(step(topic) + ", at a recovery point");
                goals.add(Goal.standing(topic.topic(), generation, desired));
                continue;
            }
            if (verb.stops() && ConsistentPlan.isUnfinished(facts, topic)) {
                abandoned.add(topic.topic());
            } else if (desired == topic.state() && verb != DesiredStateVerb.RECOVER && !changesGap(facts, topic)) {
                goals.add(Goal.standing(topic.topic(), generation, desired));
                continue;
            }
            steps.add(step(topic));
            writes.add(revision(facts, topic, stamp));
            goals.add(Goal.fresh(topic.topic(), generation, desired, facts.statesOf(topic.topicId())));
        }
        if (!abandoned.isEmpty()) {
            notes.add("warning: " + ConsistentPlan.abandons(abandoned));
        }
        if (!sets.asTheyAre().isEmpty()) {
            notes.add("not rewound, so their transactions can be torn: " + Texts.some(sets.asTheyAre()));
        }
        if (sets.tears() && !writes.isEmpty()) {
            PlainFailover.duringUpgrade(view, mirror, stamp.nowMs()).ifPresent(text -> notes.add("warning: " + text));
        }
        Plan plan = new Plan(steps, writes, goals, notes);
        Plan marked = verb.stops()
                ? DrillMarks.addTo(plan, view, verb, facts, new MoveTarget(mirror, patterns), stamp)
                : plan;
        return completed(view, facts, topics.isEmpty(), marked, stamp);
    }

    private String step(StateView.DesiredTopic topic) {
        if (deleted.contains(topic.topic())) {
            return "stop mirroring " + topic.topic() + ", which was deleted on the destination";
        }
        boolean failsOver = verb == DesiredStateVerb.FAILOVER || verb == DesiredStateVerb.DRILL;
        return (failsOver ? "fail over" : verb.toString()) + " " + topic.topic() + ", desired state " + topic.state();
    }

    /** A promotion or switchover loses no record, so it needs neither a gap nor the mark. */
    private long offsetGap(MirrorSnapshot facts, StateView.DesiredTopic topic) {
        return switch (verb) {
            case STOP, FAILOVER, DRILL -> gap.of(facts, topic);
            case PROMOTE, SWITCHOVER ->
                topic.state() == Desired.STOPPED ? topic.desired().offsetGap() : OffsetGaps.LOSSLESS;
            case PAUSE, RESUME, RECOVER -> topic.desired().offsetGap();
        };
    }

    private boolean changesGap(MirrorSnapshot facts, StateView.DesiredTopic topic) {
        return offsetGap(facts, topic) != topic.desired().offsetGap() && !OffsetGapPlan.isOpen(facts, topic);
    }

    /** Adds the changes that concern the whole mirror, and the record of the operation. */
    private Plan completed(StateView view, MirrorSnapshot facts, boolean noTopics, Plan ofTopics, Stamp stamp) {
        List<String> steps = new ArrayList<>(ofTopics.steps());
        List<StateRecord> writes = new ArrayList<>(ofTopics.records());
        List<Goal> goals = ofTopics.goals();
        List<String> notes = new ArrayList<>(ofTopics.notes());
        // The pending start of an end-drill would truncate the topics that this failover makes active.
        boolean convertsDrill = (verb == DesiredStateVerb.FAILOVER || verb == DesiredStateVerb.STOP)
                && goals.stream().map(Goal::topic).anyMatch(facts.drilled()::contains);
        if (verb.stops() && (patterns.isEmpty() || convertsDrill)) {
            var withdrawn = OpenRequests.withdrawn(view, mirror);
            if (!withdrawn.isEmpty()) {
                steps.add("withdraw " + Plural.of(withdrawn.size(), "pending start request"));
                writes.addAll(withdrawn);
            }
        }
        if (verb.stops()) {
            RpoEffects.closing(view, mirror, goals.stream().map(Goal::topic).toList())
                    .ifPresent(notes::add);
        }
        var definition = facts.definition();
        if (noTopics
                && verb.stops()
                && verb != DesiredStateVerb.DRILL
                && !definition.started().isEmpty()) {
            steps.add("disable the automatic start of topics that match " + String.join(", ", definition.started()));
            writes.add(MirrorEdits.revision(view, mirror, MirrorEdits.unstarted(definition, stamp.nowMs()), stamp));
        } else if (noTopics) {
            notes.add("mirror " + mirror + " has no topics yet");
        }
        // A stop moves no client, so the history must show a failover that follows it.
        boolean activates = verb == DesiredStateVerb.FAILOVER
                && goals.stream().map(Goal::topic).anyMatch(MirroredTopics.plainlyStopped(view, mirror)::contains);
        if (activates) {
            steps.add("make this cluster the active one");
        }
        if (activates || !writes.isEmpty() || !sets.unfinished().containsAll(sets.rewound())) {
            writes.add(
                    0,
                    stamp.operation(
                            mirror,
                            verb.toString(),
                            goals.stream().map(Goal::topic).toList()));
        }
        return new Plan(steps, writes, goals, notes);
    }

    /**
     * Returns the desired states of the topics that the patterns match, or of all topics if there are no patterns. Each pattern must match
     * a topic.
     */
    public static List<StateView.DesiredTopic> matching(MirrorSnapshot facts, TopicPatterns patterns) {
        Map<String, StateView.DesiredTopic> topics = facts.topics();
        var unmatched = patterns.unmatchedBy(topics.keySet());
        if (!unmatched.isEmpty()) {
            throw CliError.NO_TOPIC_MATCHES.with(
                    facts.mirror(), String.join(", ", unmatched), Texts.some(topics.keySet()));
        }
        return topics.values().stream()
                .filter(topic -> patterns.isEmpty() || patterns.matches(topic.topic()))
                .toList();
    }

    /** Returns why a topic is skipped, empty if it is not. Naming a topic to which the command cannot apply is an error. */
    private String skipped(MirrorSnapshot facts, StateView.DesiredTopic topic) {
        if (verb == DesiredStateVerb.RECOVER) {
            return facts.statesOf(topic.topicId()).values().stream().anyMatch(state -> isFailed(topic, state))
                    ? ""
                    : topic.topic() + " has no FAILED partition";
        }
        if (verb.stops() || topic.state() != Desired.STOPPED) {
            return "";
        }
        if (patterns.literals().contains(topic.topic())) {
            CliException stopped = CliError.TOPIC_STOPPED.with(topic.topic(), mirror);
            throw facts.drilled().contains(topic.topic())
                    ? stopped.withRemedy("to end its drill, run `mirrorctl end-drill " + mirror + Commands.TOPICS + "`")
                    : stopped;
        }
        return topic.topic() + " is stopped and was skipped";
    }

    /**
     * Returns whether a confirmation to overwrite logs still applies. It does until every partition is replicated, but never to a mirror
     * partition that failed because the source removed tombstones: the operator did not confirm that when the topic was started.
     */
    private static boolean mayOverwrite(Collection<Recorded> states) {
        return states.stream()
                        .noneMatch(state ->
                                state.failure() != null && state.failure().code() == FailureCode.LONG_PAUSE)
                && (states.isEmpty()
                        || states.stream().anyMatch(state -> state.memory().touch() != Touch.MIRRORED));
    }

    public static boolean isFailed(StateView.DesiredTopic topic, Recorded state) {
        return state.state() == StateName.FAILED && state.id().generation() == topic.generation();
    }

    private Desired desired(StateView.DesiredTopic topic) {
        return switch (verb) {
            case STOP, FAILOVER, DRILL, PROMOTE, SWITCHOVER -> Desired.STOPPED;
            case PAUSE -> Desired.PAUSED;
            case RESUME -> Desired.MIRRORING;
            case RECOVER -> topic.state();
        };
    }

    public static StateRecord revision(
            StateView.DesiredTopic topic,
            Desired desired,
            boolean overwriteLocal,
            boolean confirmCut,
            Map<Integer, Long> seenEnds,
            @Nullable Rewind rewind,
            long offsetGap,
            Stamp stamp) {
        return new StateRecord(
                new RecordKey.MirrorTopic(
                        topic.mirror(),
                        topic.topic(),
                        topic.generation(),
                        topic.desired().revision() + 1,
                        stamp.operationId()),
                new RecordValue.MirrorTopic(
                        topic.topicId(),
                        desired,
                        overwriteLocal,
                        confirmCut,
                        seenEnds,
                        topic.desired().chosenStarts(),
                        stamp.nowMs(),
                        rewind,
                        offsetGap));
    }
}
