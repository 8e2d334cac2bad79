// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.States;
import io.kmirrord.daemon.coordinator.consistent.journal.Contents;
import io.kmirrord.daemon.coordinator.consistent.journal.Scope;
import io.kmirrord.daemon.coordinator.consistent.journal.StoredEntries;
import io.kmirrord.daemon.coordinator.consistent.plan.Links;
import io.kmirrord.daemon.coordinator.consistent.plan.RecoveryPlan;
import io.kmirrord.daemon.coordinator.consistent.plan.Round;
import io.kmirrord.daemon.coordinator.consistent.plan.Span;
import io.kmirrord.daemon.coordinator.consistent.plan.Verdict;
import io.kmirrord.daemon.fake.FakeStateTopic;
import io.kmirrord.model.view.RecoveryPoint;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The source has purged one partition of a repartition topic beyond its end on the destination. A limit at that end lets the partition
 * restart, which destroys the recovery point.
 */
final class WindowAtGapTest {
    private static final String TOPIC = "app-keys-repartition";
    private static final String OUTPUT = "counts";
    private static final UUID ID = new UUID(1, 1);
    private static final TopicPartition OVERTAKEN = new TopicPartition(TOPIC, 0);
    private static final TopicPartition OTHER = new TopicPartition(TOPIC, 1);
    private static final long END_AT_GAP = 50;
    private static final long SOURCE_END = 100;
    private static final long NOW_MS = 300_000;

    private final Map<TopicPartition, Long> raised = new HashMap<>();
    private final Window window = new Window("m", new Window.Store() {
        @Override
        public void trim(long journalOffset) {
            throw new AssertionError("the journal is younger than the window");
        }

        @Override
        public void raise(Scope scope, Map<TopicPartition, Long> limits) {
            raised.putAll(limits);
        }

        @Override
        public double freeShare(Set<String> topics) {
            return 1;
        }
    });

    private static Scope scope() {
        return scope(Desired.MIRRORING);
    }

    private static Scope scope(Desired output) {
        FakeStateTopic topic = new FakeStateTopic();
        States states = new States(topic);
        states.consistent("m");
        states.desired("m", TOPIC, ID, 1, 0, Desired.MIRRORING);
        states.state("m", TOPIC, ID, 0, 1, StateName.MIRRORING);
        states.state("m", TOPIC, ID, 1, 1, StateName.MIRRORING);
        states.desired("m", OUTPUT, new UUID(2, 2), 1, 0, output);
        return topic.ask(view -> Scope.read(view, "m")).orElseThrow();
    }

    private static Survey survey(long otherEnd) {
        Round.Base base = new Round.Base(
                List.of(new Round.Topic(TOPIC, ID, 1, 2)),
                List.of(END_AT_GAP + 1, 0L),
                List.of(),
                List.of(),
                List.of());
        Round round = new Round(
                NOW_MS,
                List.of(END_AT_GAP, otherEnd),
                List.of(),
                List.of(),
                List.of(),
                List.of(SOURCE_END, SOURCE_END),
                base);
        Contents contents = StoredEntries.of(List.of(round), 1 << 20);
        Span span = contents.spans().findFirst().orElseThrow();
        RecoveryPoint point = new RecoveryPoint(0, 0, 0, 0, 0, 0, List.of(), 0, List.of());
        Verdict verdict = new Verdict.Point(
                List.of(new Links.TopicSet(List.of(TOPIC, OUTPUT), List.of(), true)),
                List.of(OVERTAKEN, OTHER),
                new RecoveryPlan(Map.of(), List.of(), Set.of(), point, NOW_MS, 0, List.of()),
                Set.of(),
                span,
                Optional.empty());
        return new Survey(
                List.of(verdict),
                Map.of(TOPIC, span),
                Map.of(OVERTAKEN, END_AT_GAP, OTHER, otherEnd),
                Map.of(OVERTAKEN, 0L, OTHER, 0L),
                Set.of(),
                contents.outlines().stream().findFirst(),
                contents);
    }

    @Test
    void thePartitionRestartsOnceTheRestOfItsSetHasCaughtUp() {
        window.move(scope(), survey(SOURCE_END - 1), new Window.Recording(true, true), NOW_MS);
        assertThat(raised).isEmpty();

        window.move(scope(), survey(SOURCE_END), new Window.Recording(true, true), NOW_MS);
        assertThat(raised).isEqualTo(Map.of(OVERTAKEN, END_AT_GAP));
    }

    @Test
    void thePointIsKeptWhileATopicOfTheSetIsPaused() {
        window.move(scope(Desired.PAUSED), survey(SOURCE_END), new Window.Recording(true, true), NOW_MS);
        assertThat(raised).isEmpty();

        window.move(scope(Desired.MIRRORING), survey(SOURCE_END), new Window.Recording(true, true), NOW_MS);
        assertThat(raised).isEqualTo(Map.of(OVERTAKEN, END_AT_GAP));
    }

    @ParameterizedTest
    @CsvSource({"false,true", "true,false", "false,false"})
    void thePointIsKeptUnlessTheSourceWasRecordedAtBothEndsOfTheSearch(boolean atStart, boolean atEnd) {
        Window.Moved moved = window.move(scope(), survey(SOURCE_END), new Window.Recording(atStart, atEnd), NOW_MS);

        assertThat(raised).isEmpty();
        assertThat(moved.waiting()).isTrue();
    }
}
