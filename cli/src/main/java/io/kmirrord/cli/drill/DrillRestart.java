// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.drill;

import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.plan.Goal;
import io.kmirrord.cli.base.plan.OpenRequests;
import io.kmirrord.cli.base.plan.Plan;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.base.plan.StopDetails;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.start.StartRequestPlan;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.view.DrillEnd;
import io.kmirrord.model.view.DrillOffsets;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.Touch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * The records with which the topics of a drill start their next generation. Immutable.
 *
 * @param facts the mirror during the drill
 */
public record DrillRestart(MirrorSnapshot facts, List<String> topics) {
    private StateView.DesiredTopic desired(String topic) {
        return Objects.requireNonNull(facts.topics().get(topic));
    }

    /** Returns the partitions that have recorded their stop. */
    public Map<TopicPartition, Recorded> stops() {
        Map<TopicPartition, Recorded> stops = new HashMap<>();
        topics.forEach(topic -> facts.statesOf(desired(topic).topicId()).forEach((partition, state) -> {
            if (state.id().generation() == desired(topic).generation()
                    && state.memory().touch() == Touch.MIRRORED) {
                stops.put(new TopicPartition(topic, partition), state);
            }
        }));
        return stops;
    }

    /** Returns the declarations, which must precede the desired states of that generation. */
    public List<StateRecord> declared(long generation, boolean withoutSource, long nowMs) {
        Map<String, Integer> epochs = new TreeMap<>();
        stops().forEach((partition, state) -> epochs.merge(partition.topic(), state.stopEpoch(), Math::max));
        return epochs.entrySet().stream()
                .filter(topic -> topic.getValue() >= 0)
                .map(topic -> new StateRecord(
                        new RecordKey.DrillEnd(facts.mirror(), topic.getKey()),
                        new DrillEnd(
                                generation,
                                topic.getValue(),
                                withoutSource,
                                StopDetails.rewind(desired(topic.getKey())),
                                nowMs)))
                .toList();
    }

    /**
     * Returns the generation of the start.
     *
     * @throws io.kmirrord.cli.base.io.CliException NO_DRILL if a failover has taken a topic over since the plan, as during the prompt
     */
    public long generation(StateView view, StartRequestPlan start, Stamp stamp) {
        List<String> ended = topics.stream()
                .filter(topic -> view.desiredTopic(facts.mirror(), topic)
                        .filter(view::isDrilled)
                        .isEmpty())
                .toList();
        if (!ended.isEmpty()) {
            throw CliError.NO_DRILL.with(facts.mirror(), Texts.some(ended));
        }
        return start.decide(view, stamp).generation();
    }

    /** Returns a start that needs neither the source nor the coordinator, which would wait for it. Fails as {@link #generation}. */
    public Plan withoutSource(StateView view, StartRequestPlan start, Stamp stamp) {
        long generation = generation(view, start, stamp);
        List<StateRecord> records = new ArrayList<>(List.of(stamp.operation(facts.mirror(), "start", topics)));
        // The request of an earlier attempt could otherwise start the topics again after their failover.
        List<StateRecord> withdrawn = OpenRequests.withdrawn(view, facts.mirror());
        records.addAll(withdrawn);
        List<String> steps = new ArrayList<>(List.of("salvage and truncate the test records of " + Texts.some(topics)));
        if (!withdrawn.isEmpty()) {
            steps.add("withdraw " + Plural.of(withdrawn.size(), "pending start request"));
        }
        records.addAll(declared(generation, true, stamp.nowMs()));
        for (String topic : topics) {
            StateView.DesiredTopic before = desired(topic);
            records.add(new StateRecord(
                    new RecordKey.MirrorTopic(facts.mirror(), topic, generation, 0, stamp.operationId()),
                    new RecordValue.MirrorTopic(
                            before.topicId(),
                            Desired.MIRRORING,
                            start.overwriteLocal(),
                            true,
                            Map.of(),
                            before.desired().chosenStarts(),
                            stamp.nowMs())));
            // A failback reads which configs are this cluster's own, and no sync can record that again.
            view.get(new RecordKey.ConfigSync(facts.mirror(), topic, before.generation()))
                    .ifPresent(configs -> records.add(
                            new StateRecord(new RecordKey.ConfigSync(facts.mirror(), topic, generation), configs)));
        }
        return new Plan(
                steps,
                records,
                topics.stream()
                        .map(topic -> Goal.standing(topic, generation, Desired.MIRRORING))
                        .toList(),
                List.of(
                        "the source has not responded recently, so the topics return to the start of the drill, and replicate once it responds"));
    }

    /** Returns the topics whose groups the daemons did not save when the drill started, as before 0.6.0. */
    public Set<String> unsaved(StateView view) {
        return stops().entrySet().stream()
                .filter(stop -> DrillOffsets.of(
                                view,
                                new RecordKey.DrillOffsets(
                                        facts.mirror(),
                                        stop.getKey().topic(),
                                        stop.getKey().partition(),
                                        false),
                                stop.getValue().stopEpoch())
                        .filter(DrillOffsets::complete)
                        .isEmpty())
                .map(stop -> stop.getKey().topic())
                .collect(Collectors.toSet());
    }
}
