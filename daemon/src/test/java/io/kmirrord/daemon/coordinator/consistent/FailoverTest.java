// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.States;
import io.kmirrord.daemon.coordinator.consistent.journal.Decision;
import io.kmirrord.daemon.coordinator.consistent.journal.Scope;
import io.kmirrord.daemon.coordinator.sync.MirrorState;
import io.kmirrord.daemon.coordinator.sync.groups.CommittedOffset;
import io.kmirrord.daemon.coordinator.sync.groups.GroupList;
import io.kmirrord.daemon.fake.FakeCommits;
import io.kmirrord.daemon.fake.FakeGroups;
import io.kmirrord.daemon.fake.FakeStateTopic;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.codec.StateCodec;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.RecoveryPoint;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Memory;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.Rewind;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.StoppingStep;
import io.kmirrord.statetopic.StateWriter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FailoverTest {
    private static final List<String> TOPICS = List.of("a", "b", "c");
    private static final TopicPartition A = new TopicPartition("a", 0);
    private static final TopicPartition B = new TopicPartition("b", 0);
    private static final long EXPIRES_MS = 1_000;

    private final FakeStateTopic topic = new FakeStateTopic();
    private final States states = new States(topic);
    private final FakeGroups groups = new FakeGroups();
    private Decision decision = new Decision(
            TOPICS.stream()
                    .collect(Collectors.toMap(
                            name -> name,
                            name -> new Decision.Topic(
                                    1, new Rewind(Map.of(0, new Rewind.Target(50, 3, List.of(7L))), false)))),
            List.of(
                    new Decision.Offset("app", "a", 0, 40, "stream time"),
                    new Decision.Offset("unsynced", "a", 0, 5, "")),
            Set.of("app", "unsynced"),
            Set.of("local"),
            new RecoveryPoint(0, 0, 0, 0, 0, 0, List.of(), 0, List.of()),
            EXPIRES_MS);
    private long nowMs;

    /** The writes that succeed before the coordinator dies; negative once it has. */
    private int writesLeft = -1;

    FailoverTest() {
        states.configure("m", "source", Map.of("source.bootstrap.servers", "localhost:1"), TOPICS);
        TOPICS.forEach(name -> states.desired("m", name, id(name), 1, 0, Desired.MIRRORING));
        for (String group : List.of("app", "local", "newer-than-the-journal")) {
            groups.commit(group, A, new CommittedOffset(60, -1, ""));
            groups.commit(group, B, new CommittedOffset(9, -1, ""));
        }
    }

    private static UUID id(String name) {
        return new UUID(1, name.charAt(0));
    }

    private boolean dies() {
        return writesLeft-- == 0;
    }

    /** Writes one record at a time, as a daemon does while it cannot commit transactions. */
    private final class DyingWriter implements StateWriter {
        @Override
        public CompletableFuture<Void> write(List<StateRecord> records) {
            records.forEach(StateCodec::checked);
            for (StateRecord record : records) {
                if (dies()) {
                    return CompletableFuture.failedFuture(new IllegalStateException("died"));
                }
                topic.put(record.key(), record.value());
            }
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public boolean isFenced() {
            return false;
        }

        @Override
        public void close() {}
    }

    private Scope scope() {
        return topic.ask(view -> Scope.read(view, "m")).orElseThrow();
    }

    /** Each step has a new coordinator. */
    private Failover.Progress step() {
        return step(DaemonRequest.ScopedFailover.SAME_GAP);
    }

    private Failover.Progress step(long offsetGap) {
        return step(_ -> offsetGap);
    }

    private Failover.Progress step(ToLongFunction<String> offsetGaps) {
        GroupReset reset =
                new GroupReset(groups, () -> new FakeCommits(groups, new AtomicReference<>()), (group, partitions) -> {
                    if (dies()) {
                        return CompletableFuture.failedFuture(new IllegalStateException("died"));
                    }
                    groups.delete(group, partitions);
                    return CompletableFuture.completedFuture(null);
                });
        try {
            return new Failover(new MirrorState(topic, new DyingWriter(), "m", 1, () -> nowMs), reset, decision)
                    .advance(scope(), offsetGaps);
        } catch (NoAnswerException e) {
            assertThat(e).hasMessageContaining("died");
            return new Failover.Waiting("a successor");
        }
    }

    private void rewound(String name) {
        Recorded state = new Recorded(
                new EffectId(1, 5, 1),
                StateName.STOPPING,
                StoppingStep.AWAITING_OPEN.name(),
                StateName.STOPPING,
                Memory.beginning(null),
                -1,
                new Position("source", 3, 50, 1 << 20, 0),
                -1,
                -1,
                null,
                0,
                -1,
                0);
        topic.put(
                new RecordKey.MirrorPartitionState("m", id(name), 0, 1, 5),
                new RecordValue.MirrorPartitionState(name, state));
    }

    private List<String> open() {
        return scope().topics().values().stream()
                .filter(one -> Failover.follows(one, decision) && !Failover.isWaiting(one))
                .map(StateView.DesiredTopic::topic)
                .toList();
    }

    private void assertOffsetsAreSet() {
        assertThat(groups.committed("app", A)).isEqualTo(new CommittedOffset(40, -1, "stream time"));
        assertThat(groups.committed("app", B)).isNull();
        assertThat(groups.committed("unsynced", A)).isEqualTo(new CommittedOffset(5, -1, ""));
        assertThat(groups.committed("newer-than-the-journal", A)).isNull();
        assertThat(groups.committed("local", A)).isEqualTo(new CommittedOffset(60, -1, ""));
    }

    /** Three topics are stopped, two groups lose offsets, and three topics open. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7})
    void aCrashBeforeAnyWriteEndsInTheSameState(int writes) {
        writesLeft = writes;
        Failover.Progress progress = step();
        for (int steps = 0; progress instanceof Failover.Waiting && steps < 10; steps++) {
            scope().topics().values().stream().filter(Failover::isWaiting).forEach(one -> rewound(one.topic()));
            progress = step();
            if (!open().isEmpty()) {
                assertOffsetsAreSet();
            }
        }
        assertThat(writesLeft).as("the crash happened").isNegative();
        assertThat(progress).isEqualTo(new Failover.Done());
        assertThat(open()).isEqualTo(TOPICS);
    }

    @Test
    void nothingOpensBeforeEveryPartitionIsTruncatedAndTheGroupsAreEmpty() {
        step();
        rewound("a");
        rewound("c");
        assertThat(step()).isEqualTo(new Failover.Waiting("partitions are not truncated yet: b-0"));
        rewound("b");
        groups.kind("app", GroupList.Kind.ACTIVE);
        assertThat(step().toString()).contains("active members on the destination: app");
        assertThat(open()).isEmpty();
    }

    private void divide() {
        decision = decision.inParts(
                List.of(new Decision.Part(List.of("a", "b"), Set.of("app")), new Decision.Part(List.of("c"), Set.of())),
                "op-7");
    }

    @Test
    void aPartOpensWhileAnotherIsStuck() {
        divide();
        step();
        rewound("a");
        rewound("c");
        step();
        assertThat(open()).containsExactly("c");
        assertThat(step()).isEqualTo(new Failover.Waiting("partitions are not truncated yet: b-0"));

        states.desired("m", "b", id("b"), 1, 5, Desired.STOPPED);
        step();
        step();
        assertThat(step()).isEqualTo(new Failover.Abandoned(List.of("a", "b")));
        assertThat(open()).containsExactly("c");
    }

    @Test
    void aGroupWithMembersHoldsOnlyItsOwnPart() {
        divide();
        step();
        TOPICS.forEach(this::rewound);
        groups.kind("app", GroupList.Kind.ACTIVE);
        step();
        assertThat(open()).containsExactly("c");
        assertThat(step().toString()).contains("active members on the destination: app");
        List<RecordKey.MirrorTopic> keys = topic.ask(view -> List.copyOf(view.desiredKeys("m", "c")));
        assertThat(keys)
                .filteredOn(key -> key.revision() > 0)
                .extracting(RecordKey.MirrorTopic::operationId)
                .containsOnly("op-7");
    }

    @Test
    void aGroupThatRunsOnBothClustersIsNotAdvanced() {
        groups.commit("app", A, new CommittedOffset(3, -1, "own"));
        groups.commit("unsynced", A, new CommittedOffset(60, -1, "truncated"));
        decision = new DestinationGroups(groups).keeping(decision, Map.of("app", Set.of("a"), "unsynced", Set.of("a")));
        step();
        TOPICS.forEach(this::rewound);
        step();
        assertThat(groups.committed("app", A)).isEqualTo(new CommittedOffset(3, -1, "own"));
        assertThat(groups.committed("unsynced", A)).isEqualTo(new CommittedOffset(50, -1, ""));
    }

    @Test
    void aGroupWithoutTransactionsIsNotAdvancedBeyondItsSyncedOffset() {
        groups.commit("app", A, new CommittedOffset(3, -1, "synced"));
        groups.commit("unsynced", A, new CommittedOffset(2, -1, ""));
        decision = new DestinationGroups(groups).notAdvancing(decision, Set.of("app"));
        step();
        TOPICS.forEach(this::rewound);
        step();
        assertThat(groups.committed("app", A)).isEqualTo(new CommittedOffset(3, -1, "synced"));
        assertThat(groups.committed("unsynced", A)).isEqualTo(new CommittedOffset(5, -1, ""));
    }

    @Test
    void aGroupWithMembersHoldsTheFailoverOnlyWhileItExceedsACeiling() {
        TopicPartition outside = new TopicPartition("d", 0);
        states.desired("m", "d", id("d"), 1, 0, Desired.STOPPED);
        rewound("d");
        groups.commit("forwarder", outside, new CommittedOffset(30, -1, ""));
        groups.kind("forwarder", GroupList.Kind.ACTIVE);
        decision = decision.withOffsets(decision.offsets(), List.of(new Decision.Offset("forwarder", "d", 0, 20, "")));
        step();
        TOPICS.forEach(this::rewound);
        assertThat(step().toString()).contains("active members on the destination: forwarder");
        groups.commit("forwarder", outside, new CommittedOffset(20, -1, ""));
        step();
        step();
        assertThat(open()).isEqualTo(TOPICS);
    }

    @Test
    void aGroupReturnsToThePointInAStoppedTopicOutsideTheSets() {
        Stream.of("d", "e").forEach(name -> {
            states.desired("m", name, id(name), 1, 0, name.equals("d") ? Desired.STOPPED : Desired.MIRRORING);
            rewound(name);
            groups.commit("forwarder", new TopicPartition(name, 0), new CommittedOffset(30, -1, ""));
        });
        decision = new OffsetCeilings(List.of(
                        new Decision.Offset("forwarder", "d", 0, 20, ""),
                        new Decision.Offset("forwarder", "e", 0, 20, ""),
                        new Decision.Offset("unsynced", "a", 0, 3, ""),
                        new Decision.Offset("app", "a", 0, 45, "")))
                .apply(decision, "d"::equals);
        step();
        TOPICS.forEach(this::rewound);
        step();
        step();
        assertThat(open()).isEqualTo(TOPICS);
        assertThat(groups.committed("forwarder", new TopicPartition("d", 0)))
                .isEqualTo(new CommittedOffset(20, -1, ""));
        assertThat(groups.committed("forwarder", new TopicPartition("e", 0)))
                .isEqualTo(new CommittedOffset(30, -1, ""));
        assertThat(groups.committed("unsynced", A)).isEqualTo(new CommittedOffset(3, -1, ""));
        assertThat(groups.committed("app", A)).isEqualTo(new CommittedOffset(40, -1, "stream time"));
    }

    @Test
    void offsetsAreNotSetAgainOnceATopicIsOpen() {
        step();
        TOPICS.forEach(this::rewound);
        step();
        writesLeft = 1;
        step();
        assertThat(open()).containsExactly("a");
        groups.commit("app", A, new CommittedOffset(55, -1, ""));
        step();
        assertThat(open()).isEqualTo(TOPICS);
        assertThat(groups.committed("app", A)).isEqualTo(new CommittedOffset(55, -1, ""));
    }

    @Test
    void aPlainStopAbandonsItAndKeepsItsOffsets() {
        step();
        states.desired("m", "a", id("a"), 1, 5, Desired.STOPPED);
        TOPICS.forEach(this::rewound);
        step();
        step();
        assertThat(step()).isEqualTo(new Failover.Abandoned(TOPICS));
        assertThat(scope().topics().values())
                .allMatch(one -> one.state() == Desired.STOPPED && one.desired().rewind() == null);
        assertThat(groups.committed("app", B)).isNull();
        assertThat(groups.committed("app", A)).isEqualTo(new CommittedOffset(60, -1, ""));
    }

    @Test
    void anExpiredDecisionIsFinishedButNotStarted() {
        nowMs = EXPIRES_MS + 1;
        assertThat(step()).isEqualTo(new Failover.Expired());
        assertThat(scope().running()).hasSize(3);

        nowMs = 0;
        writesLeft = 1;
        step();
        nowMs = EXPIRES_MS + 1;
        step();
        assertThat(scope().running()).isEmpty();
    }

    @Test
    void aStoredDecisionThatNeverExpiresDoesNotReplaceAPlan() {
        assertThat(Decisions.competes(decision, expiring(EXPIRES_MS + 60_000))).isTrue();
        assertThat(Decisions.competes(decision, expiring(Long.MAX_VALUE))).isFalse();
    }

    private Decision expiring(long expiresMs) {
        return new Decision(decision.topics(), List.of(), Set.of(), Set.of(), decision.point(), expiresMs);
    }

    @Test
    void aSuccessorKeepsTheOffsetGapOfEachTopic() {
        String exempt = scope().topics().keySet().iterator().next();
        step(name -> name.equals(exempt) ? 0 : 5_000);
        scope().topics().keySet().forEach(this::rewound);
        step();
        assertThat(scope().topics())
                .hasSizeGreaterThan(1)
                .allSatisfy((name, one) ->
                        assertThat(one.desired().offsetGap()).isEqualTo(name.equals(exempt) ? 0 : 5_000));
    }

    @Test
    void aSuccessorKeepsTheOffsetGapAndARequestCanWithdrawIt() {
        writesLeft = 1;
        step(5_000);
        step();
        assertThat(scope().topics().values())
                .map(one -> one.desired().offsetGap())
                .containsOnly(5_000L);
        step(0);
        assertThat(scope().topics().values())
                .allMatch(Failover::isWaiting)
                .map(one -> one.desired().offsetGap())
                .containsOnly(0L);
    }
}
