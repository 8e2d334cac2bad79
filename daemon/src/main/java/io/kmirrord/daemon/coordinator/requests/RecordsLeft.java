// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.requests;

import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.job.MirrorFacts;
import io.kmirrord.daemon.coordinator.job.Refusal;
import io.kmirrord.daemon.coordinator.requests.Obstacle.Cause;
import io.kmirrord.daemon.coordinator.sync.PartitionMaps;
import io.kmirrord.daemon.coordinator.sync.PresentStates;
import io.kmirrord.model.assessment.Loss;
import io.kmirrord.model.assessment.Quantity;
import io.kmirrord.model.assessment.SourceEnd;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.survey.SourceSurvey;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.Hop;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Gaps;
import io.kmirrord.statemachine.OffsetGaps;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.RefusalCode;
import io.kmirrord.statemachine.StateName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * Compares the topics of a promotion with the source. Immutable.
 *
 * @param own desired states, by topic
 * @param states of the partitions, in their topic's current generation
 * @param stoppedMs as in the request
 */
record RecordsLeft(
        SourceSurvey survey, Map<String, DesiredTopic> own, Map<TopicPartition, Recorded> states, long stoppedMs) {
    /** A partition in one of these states does not catch up by waiting. */
    private static final Set<StateName> UNFIT =
            EnumSet.of(StateName.FAILED, StateName.PAUSED, StateName.PAUSING, StateName.STOPPING, StateName.STOPPED);

    /** Reads the partitions' states; blocks. */
    static RecordsLeft read(MirrorCalls calls, SourceSurvey survey, MirrorFacts facts, long stoppedMs) {
        Map<String, DesiredTopic> own = facts.own();
        return new RecordsLeft(
                survey, own, calls.state().read(view -> PresentStates.recorded(view, calls.mirror(), own)), stoppedMs);
    }

    /** Returns the {@link #topics} without those that the source now mirrors from this cluster; blocks. */
    List<String> withoutReversed(MirrorCalls calls) {
        List<String> topics = new ArrayList<>(topics());
        Map<String, UUID> stopped = new HashMap<>();
        own.forEach((name, desired) -> {
            if (desired.topicId() != null
                    && wasStoppedEarlier(name)
                    && survey.topics().containsKey(name)
                    && !of(name).isEmpty()) {
                stopped.put(name, desired.topicId());
            }
        });
        if (!stopped.isEmpty()) {
            String here = calls.state().topic().clusterId();
            Map<String, List<Hop>> upstream = calls.source().upstream(stopped);
            topics.removeIf(name -> upstream.getOrDefault(name, List.of()).stream()
                    .anyMatch(hop -> hop.sourceClusterId().equals(here)));
        }
        return topics;
    }

    /** Returns the outcome of a comparison of these partitions that found no obstacle. */
    RecordValue.Outcome done(Set<TopicPartition> partitions, List<String> notes) {
        return PromotionReport.done(
                partitions.size(),
                own.values().stream().mapToLong(DesiredTopic::generation).max().orElse(0),
                Stream.concat(notes.stream(), gaps(partitions).stream()).toList());
    }

    /**
     * Returns the topics that the promotion covers, in order. A topic that was stopped earlier is among them, so that a repeated command
     * does not succeed where the first one failed, unless it is excluded or deleted from the source.
     */
    List<String> topics() {
        return survey.topics().entrySet().stream()
                .filter(entry -> !wasStoppedEarlier(entry.getKey())
                        || (entry.getValue().matching() && !isGone(entry.getValue())))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static boolean isGone(SourceSurvey.Topic topic) {
        return topic.skipped() != null && topic.skipped().reason().equals(RefusalCode.NO_TOPIC.name());
    }

    boolean wasStoppedEarlier(String name) {
        DesiredTopic desired = own.get(name);
        return desired != null && desired.state() == Desired.STOPPED && desired.atMs() != stoppedMs;
    }

    /** Returns the end offsets of the source's batches in those of the topics that belong to the mirror. */
    Map<TopicPartition, Long> ends(Collection<String> names) {
        Map<TopicPartition, Long> ends = new HashMap<>();
        for (String name : names) {
            List<SourceSurvey.Partition> partitions =
                    own.containsKey(name) ? topic(name).partitions() : List.of();
            for (int number = 0; number < partitions.size(); number++) {
                TopicPartition partition = new TopicPartition(name, number);
                ends.put(
                        partition,
                        gaps(partition).batchesEnd(partitions.get(number).highWatermark()));
            }
        }
        return ends;
    }

    /** Returns the gaps in partitions. The source no longer has these records, so no promotion can move them. */
    private List<String> gaps(Set<TopicPartition> partitions) {
        return partitions.stream()
                .filter(partition -> gaps(partition).offsets() > 0)
                .sorted(PartitionMaps.BY_NAME)
                .map(partition ->
                        partition + " lacks " + Plural.of(gaps(partition).offsets(), "offset")
                                + " that the source deleted before they were replicated")
                .toList();
    }

    private Gaps gaps(TopicPartition partition) {
        Recorded recorded = states.get(partition);
        return recorded == null ? Gaps.NONE : recorded.memory().gaps();
    }

    private SourceSurvey.Topic topic(String name) {
        return Objects.requireNonNull(survey.topics().get(name));
    }

    /** Returns the data of one of the {@link #topics} that the source has and the destination lacks, or may lack. */
    List<Obstacle> of(String name) {
        SourceSurvey.Topic topic = topic(name);
        DesiredTopic desired = own.get(name);
        if (desired != null && desired.state() == Desired.PAUSED) {
            return List.of(new Obstacle(
                    Obstacle.Kind.NOT_MIRRORED, Cause.TOPIC_PAUSED.name(), name + " has the desired state PAUSED"));
        }
        // A widened topic has all records of the source. It is a finding, which the operator can accept.
        if (desired == null
                || (topic.skipped() != null
                        && !RefusalCode.MORE_PARTITIONS_AT_DESTINATION.is(
                                topic.skipped().reason()))) {
            return List.of(skipped(topic, Objects.requireNonNull(topic.skipped()), desired == null));
        }
        boolean stopped = desired.state() == Desired.STOPPED;
        if (!stopped && stoppedMs != DaemonRequest.PromotionCheck.BEFORE_STOP) {
            return List.of(Obstacle.lasting(
                    Cause.TOPIC_RESTARTED,
                    "topic '" + name + "' was started during the promotion and is still mirrored"));
        }
        List<Obstacle> obstacles = new ArrayList<>();
        if (!topic.unread().isEmpty()) {
            obstacles.add(Obstacle.passing(Cause.SOURCE_UNREAD, topic.unread()));
        }
        for (int number = 0; number < topic.partitions().size(); number++) {
            TopicPartition partition = new TopicPartition(name, number);
            SourceSurvey.Partition offsets = topic.partitions().get(number);
            (stopped ? stopped(partition, offsets) : mirroring(partition, offsets)).ifPresent(obstacles::add);
        }
        return Collections.unmodifiableList(obstacles);
    }

    private Obstacle skipped(SourceSurvey.Topic topic, Skipped why, boolean unmirrored) {
        long offsets = Quantity.sum(
                        topic.partitions().stream()
                                .map(one -> Loss.ofUnmirrored(end(one)))
                                .toList(),
                        survey.atMs())
                .lowerBound();
        String text = why.text()
                + (unmirrored && offsets > 0 ? " (at least " + Plural.of(offsets, "offset") + " on the source)" : "");
        boolean passes = why.reason().equals(SourceSurvey.DISCOVERY_PENDING)
                || RefusalCode.of(why.reason())
                        .filter(code -> new Refusal(code, text).passes())
                        .isPresent();
        return passes ? Obstacle.passing(why, text) : Obstacle.lasting(why, text);
    }

    private SourceEnd end(SourceSurvey.Partition offsets) {
        return SourceEnd.live(offsets.logStart(), offsets.highWatermark(), survey.atMs());
    }

    private Optional<Obstacle> mirroring(TopicPartition partition, SourceSurvey.Partition offsets) {
        Recorded recorded = states.get(partition);
        if (recorded != null && UNFIT.contains(recorded.state())) {
            return Optional.of(new Obstacle(
                    Obstacle.Kind.NOT_MIRRORING, recorded.state().name(), partition + " is " + recorded.state()));
        }
        if (recorded == null || recorded.state() != StateName.MIRRORING) {
            return Optional.of(Obstacle.passing(Cause.PARTITION_STARTING, partition + " is not MIRRORING yet"));
        }
        return compare(partition, offsets, offsets.destinationEnd());
    }

    /** The destination's end offset now includes the mark and client writes, so the LMO is compared. */
    private Optional<Obstacle> stopped(TopicPartition partition, SourceSurvey.Partition offsets) {
        Recorded recorded = states.get(partition);
        Position position = recorded == null ? null : recorded.position();
        if (position == null || !position.isKnown()) {
            return Optional.of(
                    Obstacle.lasting(
                            Cause.NO_POSITION,
                            partition
                                    + " exists on the source, but no replicated offset is recorded for it in the stopped topic"));
        }
        String earlier = wasStoppedEarlier(partition.topic()) ? ", and its topic was stopped earlier" : "";
        return compare(partition, offsets, position.lmo())
                .map(found -> offsets.highWatermark() == SourceSurvey.UNKNOWN
                        ? found
                        : new Obstacle(Obstacle.Kind.LASTING, found.cause(), found.text() + earlier));
    }

    private Optional<Obstacle> compare(TopicPartition partition, SourceSurvey.Partition offsets, long destinationEnd) {
        Recorded recorded = states.get(partition);
        Quantity lag = Loss.lag(
                end(offsets),
                destinationEnd < 0 ? destinationEnd : gaps(partition).reached(destinationEnd),
                recorded == null ? OffsetGaps.NONE : recorded.memory().offsetGaps());
        if (lag instanceof Quantity.Unknown unknown) {
            return Optional.of(
                    Obstacle.passing(Cause.LAG_UNKNOWN, partition + " cannot be compared: " + unknown.reason()));
        }
        if (lag.lowerBound() > 0) {
            return Optional.of(Obstacle.passing(
                    Cause.BEHIND, partition + " is " + Plural.of(lag.lowerBound(), "offset") + " behind the source"));
        }
        if (!lag.isExactlyZero()) {
            return Optional.of(
                    Obstacle.passing(Cause.LONGER, partition + " is longer on the destination than on the source"));
        }
        // The stop aborts an open transaction on the destination, although it can still commit on the source.
        return offsets.lastStable() == offsets.highWatermark()
                ? Optional.empty()
                : Optional.of(Obstacle.passing(
                        Cause.OPEN_TRANSACTION,
                        partition + " has an open transaction on the source, from offset " + offsets.lastStable()));
    }
}
