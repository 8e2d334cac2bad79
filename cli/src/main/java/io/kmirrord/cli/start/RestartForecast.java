// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.start;

import io.kmirrord.bridge.truncation.Obstacle;
import io.kmirrord.bridge.truncation.Truncation;
import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.operation.Snapshot;
import io.kmirrord.model.assessment.PartitionEvidence;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.TombstoneHistory;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.Recorded;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** Finds the stopped or failed partitions that a start would replicate from scratch. It does not need the source. For one thread; blocks. */
record RestartForecast(Invocation call, Destination destination, StartRequestPlan start) {
    FromScratch read() {
        MirrorSnapshot facts = destination.read(view -> MirrorSnapshot.of(view, start.mirror()));
        Set<TopicPartition> expired = new HashSet<>();
        Set<TopicPartition> emptied = new HashSet<>(destination.read(start::emptied));
        record Stop(TopicPartition partition, Position position) {}
        Map<Truncation, Stop> stops = new HashMap<>();
        Set<String> selected = Set.copyOf(destination.read(start::stoppedTopics));
        // After any other stop, the source may have replicated this cluster since, which only the source knows.
        for (StateView.DesiredTopic topic : facts.topics().values()) {
            if (!selected.contains(topic.topic()) || !facts.drilled().contains(topic.topic())) {
                continue;
            }
            TombstoneHistory history = destination.read(view -> TombstoneHistory.ofSource(view, topic));
            facts.statesOf(topic.topicId()).forEach((number, state) -> {
                Position position = state.position();
                if (position != null && position.lmo() > 0 && !history.equals(TombstoneHistory.NONE)) {
                    TopicPartition partition = new TopicPartition(topic.topic(), number);
                    stops.put(
                            new Truncation(Objects.requireNonNull(topic.topicId()), number, position.lmo()),
                            new Stop(partition, position));
                    if (position.contactMs() > 0 && call.clock().millis() > history.deadlineMs(position.contactMs())) {
                        expired.add(partition);
                    }
                }
            });
        }
        destination.lookup().obstacles(List.copyOf(stops.keySet())).forEach((truncation, found) -> {
            Stop stop = Objects.requireNonNull(stops.get(truncation));
            // Emptying a log that was empty at the stop removes only the drill's records.
            if (!stop.position().wasEmpty()
                    && found.writtenAfter(stop.position().contactMs()).kind() == Obstacle.Kind.FROM_SCRATCH) {
                emptied.add(stop.partition());
            }
        });
        if (!expired.isEmpty()) {
            expired.removeAll(unchanged(facts, selected));
        }
        return FromScratch.read(
                new FromScratch.Target(
                        destination.lookup(),
                        destination.read(StateView::heartbeats),
                        facts.definition().config(),
                        "mirrorctl config " + start.mirror()),
                expired,
                emptied);
    }

    /** Returns the partitions that the source had not written since the stop, when their daemons last saw it. */
    private Set<TopicPartition> unchanged(MirrorSnapshot facts, Set<String> topics) {
        Set<TopicPartition> unchanged = new HashSet<>();
        for (PartitionEvidence one : Snapshot.atHand(
                        destination, facts, topics::contains, call.heartbeatsAtHand(destination))
                .evidence(topics::contains)
                .partitions()) {
            Recorded state = one.recorded();
            Position stop = state == null ? null : state.position();
            if (stop != null
                    && one.source().offset() == stop.lmo()
                    && call.clock().millis() - one.source().asOfMs()
                            < Duration.ofMinutes(1).toMillis()) {
                unchanged.add(new TopicPartition(one.topic(), one.partition()));
            }
        }
        return unchanged;
    }
}
