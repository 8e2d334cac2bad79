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
import io.kmirrord.model.view.RecoveryCause;
import io.kmirrord.model.view.RecoveryPoint;
import io.kmirrord.model.view.RecoveryProblem;
import io.kmirrord.statemachine.Desired;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** The journal has a base every 30 s, which is half a window, with floors of ten times its number. Topic "slow" can lag. */
final class WindowTest {
    private static final TopicPartition FAST = new TopicPartition("fast", 0);
    private static final TopicPartition SLOW = new TopicPartition("slow", 0);
    private static final List<Round.Topic> TOPICS =
            List.of(new Round.Topic("fast", new UUID(1, 1), 1, 1), new Round.Topic("slow", new UUID(1, 2), 1, 1));
    private static final int BASES = 10;
    private static final long BASE_MS = 30_000;

    /** The size of the in-memory index. The journal counts as full when the index takes half of the memory limit. */
    private static final long INDEX_BYTES = BASES * 548;

    private final Scope scope = scope();
    private final Disk disk = new Disk();
    private final Window window = new Window("m", disk);
    private long mostBytes = 100 * INDEX_BYTES;
    private long end = 1_000;

    private static final class Disk implements Window.Store {
        final Map<TopicPartition, Long> limits = new HashMap<>(Map.of(FAST, 0L, SLOW, 0L));
        long start;
        double free = 1;

        @Override
        public void trim(long journalOffset) {
            start = journalOffset;
        }

        @Override
        public void raise(Scope scope, Map<TopicPartition, Long> raised) {
            limits.putAll(raised);
        }

        @Override
        public double freeShare(Set<String> topics) {
            return free;
        }
    }

    private static Scope scope() {
        FakeStateTopic topic = new FakeStateTopic();
        States states = new States(topic);
        states.consistent("m");
        TOPICS.forEach(one -> states.desired("m", one.name(), one.id(), 1, 0, Desired.MIRRORING));
        return topic.ask(view -> Scope.read(view, "m")).orElseThrow();
    }

    private static Round base(int number) {
        List<Long> floors = List.of(10L * number, 10L * number);
        return new Round(
                BASE_MS * (number + 10),
                floors,
                List.of(),
                List.of(),
                List.of(),
                floors,
                new Round.Base(TOPICS, List.of(0L, 0L), List.of(), List.of(), List.of()));
    }

    private static List<Links.TopicSet> set(TopicPartition partition) {
        return List.of(new Links.TopicSet(List.of(partition.topic()), List.of(), true));
    }

    private static Verdict point(TopicPartition partition, Span needed, Optional<String> caveat) {
        RecoveryPlan plan = new RecoveryPlan(
                Map.of(),
                List.of(),
                Set.of(),
                new RecoveryPoint(0, 0, 0, 0, 0, 0, List.of(), 0, List.of()),
                needed.atMs() + 2 * BASE_MS,
                0,
                List.of());
        return new Verdict.Point(set(partition), List.of(FAST, SLOW), plan, Set.of(), needed, caveat);
    }

    private Window.Moved move(boolean recording, Function<List<Span>, Verdict> slow) {
        Contents contents = StoredEntries.of(
                IntStream.range(0, BASES).mapToObj(WindowTest::base).toList(), mostBytes);
        List<Span> spans = contents.spans().toList();
        List<Verdict> verdicts = List.of(point(FAST, spans.get(7), Optional.empty()), slow.apply(spans));
        Map<String, Span> needed = new HashMap<>();
        for (Verdict verdict : verdicts) {
            if (verdict instanceof Verdict.Point point) {
                needed.put(point.topics().get(0), point.needed());
            }
        }
        Survey survey = new Survey(
                verdicts,
                needed,
                Map.of(FAST, end, SLOW, end),
                Map.copyOf(disk.limits),
                Set.of(),
                contents.outlines().stream().findFirst(),
                contents);
        return window.move(scope, survey, new Window.Recording(recording, recording), BASE_MS * (BASES + 10));
    }

    private Window.Moved moveWithOldPoint(boolean recording) {
        return move(recording, spans -> point(SLOW, spans.get(2), Optional.of("lags")));
    }

    @Test
    void anOldPointKeepsTheJournalAndOnlyItsOwnLimit() {
        assertThat(moveWithOldPoint(true).warning()).isEmpty();
        assertThat(disk.start).isEqualTo(2);
        assertThat(disk.limits).isEqualTo(Map.of(FAST, 70L, SLOW, 20L));
    }

    @Test
    void aSetWithoutAPointKeepsOneWindow() {
        move(true, spans -> new Verdict.Blocked(set(SLOW), new RecoveryProblem(RecoveryCause.LAG, "none"), false));
        assertThat(disk.start).isEqualTo(7);
        assertThat(disk.limits).isEqualTo(Map.of(FAST, 70L, SLOW, 70L));
    }

    @Test
    void anInconclusiveSearchDiscardsNothingOfItsSet() {
        move(
                true,
                spans -> new Verdict.Blocked(
                        set(SLOW), new RecoveryProblem(RecoveryCause.DESTINATION_NOT_READY, "no leader"), true));
        assertThat(disk.start).isZero();
        assertThat(disk.limits).isEqualTo(Map.of(FAST, 70L, SLOW, 0L));
    }

    @Test
    void aGrowingJournalIsReportedBeforeThePointIsDiscardedAndNeverAfterSourceLoss() {
        mostBytes = 3 * INDEX_BYTES;
        assertThat(moveWithOldPoint(true).warning()).isPresent();
        assertThat(disk.start).isEqualTo(2);

        mostBytes = 2 * INDEX_BYTES;
        moveWithOldPoint(false);
        assertThat(disk.start).isEqualTo(2);

        moveWithOldPoint(true);
        assertThat(disk.start).isEqualTo(7);
    }

    @Test
    void aFillingDiskIsReportedBeforeThePointIsDiscardedAndOnlyWhileItsTopicsGrow() {
        moveWithOldPoint(true);
        disk.free = 0.15;
        end++;
        assertThat(moveWithOldPoint(true).warning()).isPresent();

        disk.free = 0.05;
        moveWithOldPoint(false);
        assertThat(disk.limits).containsEntry(SLOW, 20L);

        end++;
        moveWithOldPoint(true);
        assertThat(disk.limits).containsEntry(SLOW, end);
    }
}
