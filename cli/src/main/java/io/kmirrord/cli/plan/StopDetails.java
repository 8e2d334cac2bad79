// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.plan;

import io.kmirrord.cli.facts.MirrorSnapshot;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statetopic.ProgressHistory;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Summary of a stop, for the record of the operation: the states that hold it are gone when the topic is started again. Pure.
 *
 * @param abortedTransactions that were open
 * @param missing records of the source that were never copied, as the daemons last knew it
 * @param positions by topic: {@code partition:LME/LMO+aborted} of each partition that is STOPPED, comma-separated
 */
public record StopDetails(long abortedTransactions, long missing, Map<String, String> positions) {
    /** Key of the count among the details of an outcome; the others are names of topics behind {@code stopped.}. */
    public static final String ABORTED = "transactions aborted";

    /** Key of the records that were never copied. */
    public static final String MISSING = "records not copied, as last known";

    private static final String TOPIC = "stopped.";

    /** Reads it off the states of the topics that were to be stopped. */
    public static StopDetails of(MirrorSnapshot facts, List<Goal> goals, Map<PartitionId, ProgressHistory> progress) {
        var positions = new TreeMap<String, String>();
        var aborted = 0L;
        var missing = 0L;
        for (var goal : goals) {
            var desired = facts.topics().get(goal.topic());
            if (desired == null || goal.desired() != Desired.STOPPED) {
                continue;
            }
            var stopped = new TreeMap<>(facts.statesOf(desired.topicId()));
            stopped.values().removeIf(state -> !isStopped(state, goal.generation()));
            aborted += stopped.values().stream().mapToLong(StopDetails::aborted).sum();
            for (var entry : stopped.entrySet()) {
                var id = new PartitionId(facts.mirror(), Objects.requireNonNull(desired.topicId()), entry.getKey());
                missing += missing(entry.getValue().position(), progress.get(id));
            }
            positions.put(
                    goal.topic(),
                    stopped.entrySet().stream()
                            .map(entry -> entry.getKey() + ":" + text(entry.getValue()))
                            .collect(Collectors.joining(",")));
        }
        return new StopDetails(aborted, missing, positions);
    }

    private static boolean isStopped(Recorded state, long generation) {
        return state.state() == StateName.STOPPED && state.id().generation() == generation;
    }

    /** Between LMO and the mark lie the ABORT markers, one offset each: nobody else appends until the partition is open. */
    private static long aborted(Recorded state) {
        var position = state.position();
        return state.mark() < 0 || position == null || !position.isKnown() ? 0 : state.mark() - position.lmo();
    }

    private static long missing(@Nullable Position position, @Nullable ProgressHistory history) {
        return position == null || !position.isKnown() || history == null
                ? 0
                : Math.max(0, history.newest().sourceEnd() - position.lmo());
    }

    private static String text(Recorded state) {
        return text(state.position()) + "+" + aborted(state);
    }

    private static String text(@Nullable Position position) {
        return position == null || !position.isKnown() ? "unknown" : position.lme() + "/" + position.lmo();
    }

    /** Returns the details of an outcome. */
    public Map<String, String> details() {
        var details = new TreeMap<String, String>();
        details.put(ABORTED, Long.toString(abortedTransactions));
        if (missing > 0) {
            details.put(MISSING, Long.toString(missing));
        }
        positions.forEach((topic, text) -> details.put(TOPIC + topic, text));
        return details;
    }
}
