// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mirror;

import io.kmirrord.model.assessment.MirrorReports;
import io.kmirrord.model.stage.MirroredTopic;
import io.kmirrord.model.stage.MirroredTopic.Ending;
import io.kmirrord.model.stage.MirroredTopics;
import io.kmirrord.model.view.DaemonRequest.LeaderProbe;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.RespondingLeaders;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.model.view.Suspicion;
import io.kmirrord.model.view.Takeover;
import io.kmirrord.model.view.Takeover.Verdict;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * Decides whether a failover may proceed beside its source, and which topics the source is to close. Immutable and pure.
 *
 * @param topics the selected topics that the failover would take over: those that are not stopped, or are stopped for a drill
 * @param partitions of those topics
 * @param unusable those of them that applications cannot keep using on the source
 * @param takenOver the selected topics that an earlier failover has recorded; the source may have left them open
 * @param repeated whether a failover has already stopped a selected topic
 * @param earlierMs the latest time among the records of the selected topics
 */
public record TakeoverPlan(
        List<DesiredTopic> topics,
        int partitions,
        Set<String> unusable,
        Map<DesiredTopic, Takeover> takenOver,
        boolean repeated,
        long earlierMs,
        int restores) {

    /** The consent for a failover beside a running source. */
    public static final String SOURCE_RUNNING = "SOURCE_RUNNING";

    private static final Set<FailureCode> DIVERGED = Set.of(
            FailureCode.SOURCE_DIVERGED,
            FailureCode.SOURCE_LOST_DATA,
            FailureCode.SOURCE_TOPIC_RECREATED,
            FailureCode.SOURCE_TOPIC_DELETED,
            FailureCode.SOURCE_PARTITION_MISSING);

    /** The daemons' evidence about the source's leaders. */
    public enum Source {
        RUNNING,
        UNREACHABLE,
        /** Some daemons have lost the source, while others keep fetching from it. */
        PARTLY_REACHABLE,
        UNKNOWN
    }

    /** Reads the selected topics of a mirror, on the view's thread. */
    public static TakeoverPlan of(StateView view, String mirror, Predicate<String> selected) {
        Set<String> closed = MirrorReports.closedOnSource(view, mirror);
        int restores = Takeover.restores(view);
        List<DesiredTopic> topics = new ArrayList<>();
        Set<String> unusable = new HashSet<>();
        Map<DesiredTopic, Takeover> takenOver = new HashMap<>();
        int partitions = 0;
        boolean repeated = false;
        long earlierMs = 0;
        for (MirroredTopic topic : MirroredTopics.of(view, mirror)) {
            DesiredTopic desired = topic.desired();
            if (!selected.test(desired.topic())) {
                continue;
            }
            earlierMs = Math.max(
                    earlierMs, Takeover.last(view, desired).map(Takeover::atMs).orElse(0L));
            if (topic.isFollowing() || topic.ending() == Ending.DRILL) {
                topics.add(desired);
                partitions += topic.states().size();
                if (closed.contains(desired.topic()) || hasDiverged(view, topic)) {
                    unusable.add(desired.topic());
                }
            } else if (topic.ending() == Ending.FAILOVER) {
                repeated = true;
                Takeover.of(view, desired).ifPresent(one -> takenOver.put(desired, one));
            }
        }
        return new TakeoverPlan(topics, partitions, unusable, takenOver, repeated, earlierMs, restores);
    }

    /** Returns the tombstones for topics that an earlier failover has not opened, and that another command is about to stop. */
    static List<StateRecord> withdrawn(StateView view, String mirror, Collection<String> topics) {
        return topics.stream()
                .flatMap(topic -> view.desiredTopic(mirror, topic).stream())
                .filter(topic -> (topic.state() != Desired.STOPPED || view.isDrilled(topic))
                        && Takeover.of(view, topic).isPresent())
                .map(topic -> new StateRecord(new RecordKey.Takeover(mirror, topic.topic()), null))
                .toList();
    }

    private static boolean hasDiverged(StateView view, MirroredTopic topic) {
        UUID id = topic.desired().topicId();
        return topic.states().entrySet().stream().anyMatch(one -> {
            Failure failure = one.getValue().failure();
            return (failure != null && DIVERGED.contains(failure.code()))
                    || (id != null
                            && Suspicion.of(
                                            view,
                                            new PartitionId(topic.desired().mirror(), id, one.getKey()))
                                    != Suspicion.NONE);
        });
    }

    /**
     * Sums up the outcomes of the {@link LeaderProbe}s.
     *
     * @param asked the number of daemons that got one
     */
    public Source source(Collection<RecordValue.Outcome> outcomes, int asked) {
        long responding = outcomes.stream()
                .mapToLong(outcome -> RespondingLeaders.of(outcome).partitions())
                .sum();
        if (outcomes.stream().anyMatch(outcome -> !outcome.done())) {
            // The coordinator cannot decide this later, because its own host may be the one without a link.
            return responding == 0 ? Source.UNREACHABLE : Source.PARTLY_REACHABLE;
        }
        return outcomes.size() == asked && responding > 0 && responding >= partitions ? Source.RUNNING : Source.UNKNOWN;
    }

    /** Returns whether the failover needs {@link #SOURCE_RUNNING}. */
    public boolean needsConsent(Source source) {
        return source == Source.RUNNING && !repeated && unusable.isEmpty();
    }

    /**
     * Returns the records to write before the stop.
     *
     * @param accepted whether the operator has passed {@link #SOURCE_RUNNING}, which also renews the records of earlier failovers
     */
    public List<StateRecord> records(Source source, boolean accepted, long nowMs) {
        List<StateRecord> records = new ArrayList<>();
        long atMs = Math.max(nowMs, earlierMs + 1);
        for (DesiredTopic topic : topics) {
            Verdict verdict = accepted || unusable.contains(topic.topic())
                    ? Verdict.CLOSE
                    : switch (source) {
                        case UNREACHABLE -> Verdict.CLOSE;
                        case UNKNOWN -> Verdict.UNDECIDED;
                        case RUNNING, PARTLY_REACHABLE -> Verdict.RESPONDED;
                    };
            records.add(new Takeover(topic.generation(), verdict, restores, atMs, atMs).record(topic));
        }
        if (accepted) {
            takenOver.forEach((topic, one) -> records.add(
                    new Takeover(one.generation(), Verdict.CLOSE, restores, atMs, one.firstMs()).record(topic)));
        }
        return records;
    }
}
