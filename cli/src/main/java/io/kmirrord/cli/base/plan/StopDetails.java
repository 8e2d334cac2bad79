// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.plan;

import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.facts.Observation;
import io.kmirrord.model.assessment.Evidence;
import io.kmirrord.model.assessment.Loss;
import io.kmirrord.model.assessment.Quantity;
import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.Rewind;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.Touch;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Summary of a stop, for the record of the operation: the states that contain it are replaced when the topic is started again. Pure.
 *
 * @param abortedTransactions that were open
 * @param loss offsets of the source that the destination lacks, by the daemons' last reports
 * @param rewound offsets that were replicated, and that a consistent failover truncated
 * @param positions by topic: {@code partition:LME/LMO+aborted} of each partition that is STOPPED, comma-separated
 * @param older details for the operator: the last known number of older records that only the source has, by topic
 * @param untruncated the partitions, with their offsets, whose start was stopped before it had truncated this cluster's own records
 */
public record StopDetails(
        long abortedTransactions,
        Quantity loss,
        long rewound,
        Map<String, String> positions,
        Map<String, String> older,
        List<String> untruncated) {
    /** Key of the count in the details of an outcome; the other keys are topic names prefixed with {@code stopped.}. */
    public static final String ABORTED = "transactions aborted";

    /** Key of the records that were never replicated. */
    public static final String MISSING = "records not copied, as last known";

    /** Key of the loss with its certainty, in words. */
    public static final String LOSS = "loss";

    /** Key of {@link #untruncated}. */
    public static final String UNTRUNCATED = "not truncated";

    private static final String TOPIC = "stopped.";

    /** Reads the details from the states of the topics that were to be stopped, and from the evidence about them. */
    public static StopDetails of(MirrorSnapshot facts, List<Goal> goals, Evidence evidence) {
        var positions = new TreeMap<String, String>();
        var aborted = 0L;
        long rewound = 0;
        List<String> untruncated = new ArrayList<>();

        for (var goal : goals) {
            var desired = facts.topics().get(goal.topic());
            if (desired == null || goal.desired() != Desired.STOPPED) {
                continue;
            }
            var stopped = new TreeMap<>(facts.statesOf(desired.topicId()));
            stopped.values().removeIf(state -> !isStopped(state, goal.generation()));
            aborted += stopped.entrySet().stream()
                    .mapToLong(entry -> aborted(desired, entry))
                    .sum();

            rewound += stopped.values().stream()
                    .flatMap(state -> Stream.ofNullable(state.memory().cuts().rewind()))
                    .mapToLong(cut -> cut.end() - cut.from())
                    .sum();
            stopped.forEach((partition, state) -> {
                if (state.untruncatedFrom() >= 0) {
                    untruncated.add(goal.topic() + "-" + partition + " (offsets " + state.untruncatedFrom() + " to "
                            + (state.memory().cuts().stoppedEnd() - 1) + ")");
                }
            });
            positions.put(
                    goal.topic(),
                    stopped.entrySet().stream()
                            .map(entry -> entry.getKey() + ":"
                                    + text(entry.getValue().position()) + "+" + aborted(desired, entry))
                            .collect(Collectors.joining(",")));
        }
        return new StopDetails(aborted, loss(evidence), rewound, positions, older(evidence), untruncated);
    }

    /** Returns the key of a topic in {@link #older}. */
    public static String olderKey(String topic) {
        return "topic " + topic;
    }

    private static Map<String, String> older(Evidence evidence) {
        return evidence.reports().values().stream()
                .flatMap(report -> report.skipped().stream())
                .filter(one -> SyncReason.SOURCE_ONLY.contains(one.reason()))
                .collect(Collectors.toMap(one -> olderKey(one.name()), Skipped::fact, (one, two) -> one));
    }

    /** Returns the loss of a planned or completed stop. It is never exact: the source is not queried. */
    public static Quantity loss(Evidence evidence) {
        Map<String, Quantity> byTopic = new TreeMap<>();
        evidence.partitions()
                .forEach(one ->
                        byTopic.merge(one.topic(), Loss.of(one), (some, more) -> Quantity.sum(List.of(some, more), 0)));
        Collection<Quantity> parts = Loss.withMissingTopics(byTopic, evidence).values();
        return parts.isEmpty() ? new Quantity.Unknown(Observation.NOT_QUERIED) : Quantity.sum(parts, 0);
    }

    /** Returns the number of offsets that are known not to have been replicated. */
    public long missing() {
        return Math.max(0, loss.lowerBound() - rewound);
    }

    private static boolean isStopped(Recorded state, long generation) {
        return state.state() == StateName.STOPPED && state.id().generation() == generation;
    }

    /**
     * The ABORT markers are between the log end at the stop and the mark, one offset each: nothing else is appended until the partition is
     * open.
     */
    private static long aborted(Recorded state) {
        var position = state.position();
        long end = state.memory().cuts().stoppedEnd();
        // After an unfinished truncation, LMO is that of an earlier stop. Daemons before 0.5.0 did not record the log
        // end.
        boolean known = end > 0
                || (position != null && position.isKnown() && state.memory().touch() != Touch.CUT);
        return state.mark() < 0 || position == null || !known
                ? 0
                : state.mark() - state.memory().offsetGaps().own() - Math.max(end, position.lmo());
    }

    /** Returns the rewind with which a topic is to stop; null if it is not stopped, or keeps its tail. */
    public static @Nullable Rewind rewind(StateView.DesiredTopic topic) {
        return topic.state() == Desired.STOPPED ? topic.desired().rewind() : null;
    }

    /** Some of the markers of a consistent failover are COMMIT markers. */
    private static long aborted(StateView.DesiredTopic topic, Map.Entry<Integer, Recorded> partition) {
        Rewind rewind = rewind(topic);
        Rewind.Target target = rewind == null ? null : rewind.partitions().get(partition.getKey());
        return Math.max(
                0,
                aborted(partition.getValue())
                        - (target == null ? 0 : target.commits().size()));
    }

    private static String text(@Nullable Position position) {
        return position == null || !position.isKnown() ? "unknown" : position.lme() + "/" + position.lmo();
    }

    /** Returns the details of an outcome. */
    public Map<String, String> details() {
        var details = new TreeMap<String, String>();
        details.put(ABORTED, Long.toString(abortedTransactions));
        if (missing() > 0) {
            details.put(MISSING, Long.toString(missing()));
        }
        positions.forEach((topic, text) -> details.put(TOPIC + topic, text));
        return details;
    }
}
