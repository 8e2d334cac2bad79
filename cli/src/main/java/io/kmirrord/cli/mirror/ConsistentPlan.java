// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mirror;

import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.plan.DesiredStateVerb;
import io.kmirrord.cli.base.plan.Goal;
import io.kmirrord.cli.base.plan.OffsetGapPlan;
import io.kmirrord.cli.base.plan.OpenRequests;
import io.kmirrord.cli.base.plan.Plan;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.base.plan.StopDetails;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.DaemonRequest.ScopedFailover;
import io.kmirrord.model.view.DaemonRequest.ScopedFailover.Sets;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecoverySets;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.model.view.StoredVerb;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.DesiredState;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.Rewind;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Selects the topics of a consistent failover, and builds its request. The coordinator writes the desired states. Pure.
 *
 * @param patterns which topics; empty: all of the mirror
 * @param excludes take precedence over {@code patterns}
 * @param confirmedLoss as in {@link ScopedFailover}
 */
public record ConsistentPlan(
        String mirror, TopicPatterns patterns, TopicPatterns excludes, long confirmedLoss, OffsetGapPlan gap) {
    /** The name of the operation in the history and in messages. */
    public static final String NAME = StoredVerb.CONSISTENT_FAILOVER.text();

    /**
     * The selected topics by name, in order. Immutable.
     *
     * @param running not stopped
     * @param rewound stopped by a consistent failover, which may be unfinished
     * @param stopped stopped by another command
     * @param left the mirror's running topics that are not selected
     */
    public record Selection(List<String> running, List<String> rewound, List<String> stopped, List<String> left) {}

    /** Creates a plan that excludes nothing and accepts no old recovery point. */
    public ConsistentPlan(String mirror, TopicPatterns patterns) {
        this(mirror, patterns, TopicPatterns.parse(List.of()), ScopedFailover.UNCONFIRMED, OffsetGapPlan.BY_SETTING);
    }

    public ConsistentPlan with(OffsetGapPlan other) {
        return new ConsistentPlan(mirror, patterns, excludes, confirmedLoss, other);
    }

    /** The coordinator completes an unfinished failover before it starts another, and that keeps its gaps unless the flag is given. */
    private DaemonRequest.CoordinatorRequest messageWithGap(StateView view, long expiresMs) {
        MirrorSnapshot facts = MirrorSnapshot.of(view, mirror);
        List<DesiredTopic> topics = selected(facts);
        if (topics.stream().anyMatch(topic -> isUnfinished(facts, topic))) {
            return gap.flag()
                    .<DaemonRequest.CoordinatorRequest>map(size -> new ScopedFailover(
                            patterns.texts(),
                            excludes.texts(),
                            confirmedLoss,
                            false,
                            expiresMs,
                            size,
                            Map.of(),
                            Sets.ALL_OR_NONE))
                    .orElseGet(() -> message(false, expiresMs));
        }
        ScopedFailover sized = sized(
                facts, topics.stream().filter(topic -> topic.state() != Desired.STOPPED), expiresMs, Sets.ALL_OR_NONE);
        return sized.offsetGap() == 0 ? message(false, expiresMs) : sized;
    }

    private ScopedFailover sized(MirrorSnapshot facts, Stream<DesiredTopic> topics, long expiresMs, Sets sets) {
        OffsetGapPlan rewound = gap.afterRewind(confirmedLoss);
        Map<String, Long> sizes =
                topics.collect(Collectors.toMap(DesiredTopic::topic, topic -> rewound.of(facts, topic)));
        long largest = sizes.values().stream().mapToLong(Long::longValue).max().orElse(0);
        Map<String, Long> smaller = sizes.entrySet().stream()
                .filter(size -> size.getValue() < largest)
                .sorted(Map.Entry.comparingByValue())
                .limit(ScopedFailover.MOST_SMALLER_GAPS)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        return new ScopedFailover(
                patterns.texts(), excludes.texts(), confirmedLoss, false, expiresMs, largest, smaller, sets);
    }

    /** Returns the request of a failover that decides for each set. */
    public ScopedFailover forEachSet(
            StateView view, SetSelection selection, Sets sets, boolean preview, long expiresMs) {
        if (preview) {
            // The command stops these before its request, but a preview does not.
            List<String> ignored =
                    selection.asTheyAre().stream().limit(NameList.MOST).toList();
            return new ScopedFailover(
                    patterns.texts(), ignored, confirmedLoss, true, expiresMs, ScopedFailover.SAME_GAP, Map.of(), sets);
        }
        MirrorSnapshot facts = MirrorSnapshot.of(view, mirror);
        return sized(
                facts,
                selected(facts).stream().filter(topic -> selection.rewound().contains(topic.topic())),
                expiresMs,
                sets);
    }

    /** Returns the request, in its plain form unless an option needs the scoped one. */
    public DaemonRequest.CoordinatorRequest message(boolean preview, long expiresMs) {
        return excludes.isEmpty() && confirmedLoss == ScopedFailover.UNCONFIRMED
                ? new DaemonRequest.ConsistentFailover(patterns.texts(), preview, expiresMs)
                : new ScopedFailover(patterns.texts(), excludes.texts(), confirmedLoss, preview, expiresMs);
    }

    /** A misspelled exclusion is rejected, because the failover of its topic could not be undone. */
    private List<DesiredTopic> selected(MirrorSnapshot facts) {
        Set<String> excluded = excludes.isEmpty()
                ? Set.of()
                : Set.copyOf(names(DesiredStatePlan.matching(facts, excludes), topic -> true));
        return DesiredStatePlan.matching(facts, patterns).stream()
                .filter(topic -> !excluded.contains(topic.topic()))
                .toList();
    }

    /**
     * Sorts the selected topics by their desired state.
     *
     * @throws io.kmirrord.cli.base.io.CliException UNKNOWN_MIRROR, NO_TOPIC_MATCHES
     */
    public Selection select(StateView view) {
        MirrorSnapshot facts = MirrorSnapshot.of(view, mirror);
        List<DesiredTopic> topics = selected(facts);
        Set<String> own = Set.copyOf(names(topics, topic -> true));
        return new Selection(
                names(topics, topic -> topic.state() != Desired.STOPPED),
                names(topics, topic -> StopDetails.rewind(topic) != null),
                names(topics, topic -> topic.state() == Desired.STOPPED && StopDetails.rewind(topic) == null),
                names(
                        List.copyOf(facts.topics().values()),
                        topic -> topic.state() != Desired.STOPPED && !own.contains(topic.topic())));
    }

    /** Returns the selected topics of a consistent failover that have a partition which is not STOPPED yet. */
    public List<String> unfinished(StateView view) {
        MirrorSnapshot facts = MirrorSnapshot.of(view, mirror);
        return names(selected(facts), topic -> isUnfinished(facts, topic));
    }

    /** Returns the records that request the failover. Its steps name what changes even if the coordinator rejects it. */
    public Plan request(StateView view, Stamp stamp, RecordKey.Request key, long expiresMs, boolean drill) {
        Selection selection = select(view);
        List<StateRecord> records = new ArrayList<>();
        records.add(stamp.operation(
                mirror,
                drill ? NAME + " --drill" : NAME,
                selection.running().isEmpty() ? selection.rewound() : selection.running()));
        records.addAll(DrillMarks.before(view, mirror, selection.running(), drill, stamp));
        // Before the request, because a start that is served after the failover would fence the topics again.
        List<StateRecord> withdrawn =
                patterns.isEmpty() && excludes.isEmpty() ? OpenRequests.withdrawn(view, mirror) : List.of();
        records.addAll(withdrawn);
        records.add(new StateRecord(key, messageWithGap(view, expiresMs)));
        List<String> steps = withdrawn.isEmpty()
                ? List.of()
                : List.of("withdraw " + Plural.of(withdrawn.size(), "pending start request"));
        return new Plan(steps, records, List.of(), List.of());
    }

    /**
     * Adds the goals to a request that the coordinator has served.
     *
     * @param before the selection before the request
     */
    public Plan served(StateView view, Plan request, Selection before) {
        // A topic that was stopped earlier is not part of the failover, unless the operator selected it.
        List<String> leftOut = patterns.isEmpty() ? before.stopped() : List.of();
        Set<String> ignored = Set.copyOf(leftOut);
        List<Goal> goals = selected(MirrorSnapshot.of(view, mirror)).stream()
                .filter(topic -> !ignored.contains(topic.topic()))
                .map(topic -> Goal.standing(topic.topic(), topic.generation(), Desired.STOPPED))
                .toList();
        List<String> steps = new ArrayList<>(request.steps());
        goals.forEach(goal -> steps.add(NAME + " " + goal.topic()));
        List<String> notes = new ArrayList<>();
        if (!leftOut.isEmpty()) {
            notes.add("not covered, because they were stopped earlier: " + Texts.some(leftOut));
        }
        if (!before.left().isEmpty()) {
            notes.add("not failed over, and still read-only: " + Texts.some(before.left())
                    + "; `mirrorctl plan failover " + mirror + " --consistent` shows their choices");
        }
        return new Plan(steps, request.records(), goals, notes);
    }

    /**
     * Returns the command that fails over the selected topics which have a recovery point; empty if none has one.
     *
     * @param running the selected topics that are not stopped
     */
    public Optional<String> command(RecoverySets sets, List<String> running, boolean drill) {
        Set<String> blocked = Set.copyOf(sets.blocked());
        if (blocked.containsAll(running)) {
            return Optional.empty();
        }
        List<String> excluded = Stream.concat(
                        excludes.texts().stream(), running.stream().filter(blocked::contains))
                .toList();
        return Optional.of("mirrorctl failover " + mirror + " --consistent" + (drill ? " --drill" : "")
                + option("--topics", patterns.texts()) + option("--exclude", excluded) + gap.option()
                + (sets.confirmLoss() < 0 ? "" : " --confirm-loss " + sets.confirmLoss()));
    }

    private static String option(String name, List<String> values) {
        return values.isEmpty() ? "" : " " + name + " " + Commands.word(String.join(",", values));
    }

    /** Returns whether the desired state shows that the coordinator has completed a topic's consistent failover. */
    public boolean isOpened(StateView view, String topic) {
        return view.desired(mirror, topic)
                .filter(desired -> desired.state() == Desired.STOPPED)
                .map(DesiredState::rewind)
                .filter(Rewind::open)
                .isPresent();
    }

    /** Returns the warning of a plain stop of topics whose consistent failover is unfinished. */
    public static String abandons(List<String> topics) {
        return "this abandons the unfinished consistent failover of " + Texts.some(topics)
                + " and its guarantee: the partitions open where they are, transactions can be torn, and group offsets"
                + " may not match the data";
    }

    /** Throws FAILOVER_IN_PROGRESS if one of the topics belongs to an unfinished consistent failover. */
    public static void requireFinished(DesiredStateVerb verb, MirrorSnapshot facts, List<DesiredTopic> topics) {
        List<String> unfinished = names(topics, topic -> isUnfinished(facts, topic));
        if (!unfinished.isEmpty()) {
            throw CliError.FAILOVER_IN_PROGRESS.with(verb, facts.mirror(), Texts.some(unfinished));
        }
    }

    public static boolean isUnfinished(MirrorSnapshot facts, DesiredTopic topic) {
        Rewind rewind = StopDetails.rewind(topic);
        if (rewind == null) {
            return false;
        }
        Map<Integer, Recorded> states = facts.statesOf(topic.topicId());
        return !rewind.open()
                || !states.keySet().containsAll(rewind.partitions().keySet())
                || states.values().stream()
                        .anyMatch(state ->
                                state.state() != StateName.STOPPED || state.id().generation() != topic.generation());
    }

    private static List<String> names(List<DesiredTopic> topics, Predicate<DesiredTopic> wanted) {
        return topics.stream().filter(wanted).map(DesiredTopic::topic).toList();
    }
}
