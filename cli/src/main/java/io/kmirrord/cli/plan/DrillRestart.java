// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.plan;

import io.kmirrord.cli.facts.MirrorSnapshot;
import io.kmirrord.cli.io.CliError;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.Touch;
import io.kmirrord.statemachine.settings.Printable;
import io.kmirrord.statemachine.view.DrillEnd;
import io.kmirrord.statemachine.view.DrillOffsets;
import io.kmirrord.statemachine.view.RecordKey;
import io.kmirrord.statemachine.view.RecordValue;
import io.kmirrord.statemachine.view.StateRecord;
import io.kmirrord.statemachine.view.StateView;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
                                ConsistentPlan.rewind(desired(topic.getKey())),
                                nowMs)))
                .toList();
    }

    /**
     * Returns the generation of the start.
     *
     * @throws io.kmirrord.cli.io.CliException NO_DRILL if a failover has taken a topic over since the plan, as during the prompt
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
        records.addAll(OpenRequests.withdrawn(view, facts.mirror()));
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
                List.of("salvage and truncate the test records of " + Texts.some(topics)),
                records,
                topics.stream()
                        .map(topic -> Goal.standing(topic, generation, Desired.MIRRORING))
                        .toList(),
                List.of(
                        "the source has not responded recently, so the topics return to the start of the drill, and replicate once it responds"));
    }

    /** Returns the topics whose groups the daemons did not save when the drill started, as before 0.6.0. */
    public Set<String> unsaved(StateView view) {
        return matching((partition, state) -> saved(view, partition, state, false)
                .filter(DrillOffsets::complete)
                .isEmpty());
    }

    /** Returns the topics whose saved groups are not restored yet. */
    public Set<String> unrestored(StateView view) {
        return matching(
                (partition, state) -> saved(view, partition, state, false).isPresent()
                        || saved(view, partition, state, true).isPresent());
    }

    /** Returns a note for each saved offset of the partitions that are not restored. */
    public List<String> savedOffsets(StateView view) {
        List<String> notes = new ArrayList<>();
        stops().forEach((partition, state) -> Stream.of(false, true)
                .flatMap(share -> saved(view, partition, state, share).stream())
                .flatMap(saved -> saved.groups().stream())
                .forEach(one -> notes.add("before the drill, group "
                        + Printable.line(URLDecoder.decode(one.id(), StandardCharsets.UTF_8))
                        + (one.offset() < 0 ? " had no offset" : " had offset " + one.offset()) + " in " + partition)));
        return notes.stream().sorted().toList();
    }

    private Set<String> matching(BiPredicate<TopicPartition, Recorded> test) {
        return stops().entrySet().stream()
                .filter(one -> test.test(one.getKey(), one.getValue()))
                .map(one -> one.getKey().topic())
                .collect(Collectors.toSet());
    }

    private Optional<DrillOffsets> saved(StateView view, TopicPartition partition, Recorded state, boolean share) {
        return DrillOffsets.of(
                view,
                new RecordKey.DrillOffsets(facts.mirror(), partition.topic(), partition.partition(), share),
                state.stopEpoch());
    }
}
