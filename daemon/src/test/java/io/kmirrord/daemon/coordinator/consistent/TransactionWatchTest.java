// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.States;
import io.kmirrord.daemon.coordinator.sync.MirrorState;
import io.kmirrord.daemon.fake.FakeStateTopic;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Memory;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.Touch;
import io.kmirrord.statetopic.Consistency;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TransactionWatchTest {
    private static final TopicPartition A = new TopicPartition("a", 0);
    private static final TopicPartition B = new TopicPartition("b", 0);

    private final FakeStateTopic topic = new FakeStateTopic();
    private final States states = new States(topic);
    private final MirrorState state = new MirrorState(topic, topic, "m", 1, () -> 1_000);
    private final TransactionUses uses = new TransactionUses(state);
    private final Map<TopicPartition, Long> ends = new HashMap<>(Map.of(A, 5L, B, 5L));
    private final Map<TopicPartition, Boolean> producers = new HashMap<>(Map.of(A, false, B, false));
    private final List<Set<TopicPartition>> queries = new ArrayList<>();
    private int wanted;

    private final TransactionWatch.Leaders leaders = new TransactionWatch.Leaders() {
        @Override
        public Map<TopicPartition, Long> ends(Set<TopicPartition> partitions) {
            Map<TopicPartition, Long> found = new HashMap<>(ends);
            found.keySet().retainAll(partitions);
            return found;
        }

        @Override
        public Map<TopicPartition, Boolean> transactional(Set<TopicPartition> partitions) {
            queries.add(partitions);
            return producers;
        }
    };

    private final TransactionWatch watch = new TransactionWatch(state, leaders, uses, () -> wanted++);

    @BeforeEach
    void mirror() {
        states.mirror("m", "source", List.of(".*"), List.of());
        for (String name : List.of("a", "b", "c", "d")) {
            UUID id = new UUID(1, name.hashCode());
            states.desired("m", name, id, 1, 0, Desired.MIRRORING);
            replicated(name, 0, StateName.MIRRORING);
        }
    }

    private void replicated(String name, int partition, StateName state) {
        Memory replicated = Memory.beginning(null).withTouch(Touch.MIRRORED).withContact("source", 1);
        topic.put(
                new RecordKey.MirrorPartitionState("m", new UUID(1, name.hashCode()), partition, 1, 5),
                new RecordValue.MirrorPartitionState(
                        name,
                        new Recorded(
                                new EffectId(1, 5, 1),
                                state,
                                "",
                                state,
                                replicated,
                                -1,
                                null,
                                -1,
                                -1,
                                null,
                                0,
                                -1,
                                0)));
    }

    private Consistency stored() {
        return topic.ask(view -> Consistency.of(view, "m")).orElseThrow();
    }

    private void set(int revision, Map<String, String> config) {
        states.mirror("m", revision, "source", config, List.of(".*"), List.of());
    }

    @Test
    void onlyLogsThatHaveChangedOrDidNotRespondAreQueriedAgain() {
        producers.remove(B);
        watch.run();
        producers.put(B, false);
        watch.run();
        watch.run();
        ends.put(A, 6L);
        watch.run();

        assertThat(queries).containsExactly(Set.of(A, B), Set.of(B), Set.of(A));
        assertThat(stored().journal()).isEqualTo(Consistency.Journal.UNNEEDED);
        assertThat(wanted).isZero();
    }

    @Test
    void aTopicIsStoredAsPlainOnceItsLeadersHaveRespondedAndUntilATransactionUsesIt() {
        producers.remove(B);
        ends.put(new TopicPartition("c", 0), 0L);
        watch.run();
        assertThat(stored().plain()).containsExactlyInAnyOrder("a", "c");
        assertThat(stored().sets()).isEmpty();
        int writes = topic.writes().size();
        watch.run();
        assertThat(topic.writes()).hasSize(writes);
        ends.put(A, 6L);
        producers.put(A, true);
        uses.linked(List.of(List.of("c")));
        watch.run();
        assertThat(stored().plain()).isEmpty();
        assertThat(stored().sets()).containsExactly(List.of("a"), List.of("c"));
    }

    @Test
    void aTopicIsNotStoredAsPlainWhileAReplicatedPartitionCannotBeQueried() {
        replicated("a", 1, StateName.PREPARING);
        replicated("b", 1, StateName.ULE_RECOVERY);
        watch.run();
        assertThat(stored().plain()).isEmpty();

        replicated("a", 1, StateName.MIRRORING);
        ends.put(new TopicPartition("a", 1), 0L);
        watch.run();
        assertThat(stored().plain()).containsExactly("a");
    }

    @Test
    void aTransactionalBatchOutlastsItsProducerAndTheCoordinator() {
        producers.put(A, true);
        watch.run();
        watch.run();
        assertThat(wanted).isEqualTo(1);

        producers.put(A, false);
        new TransactionWatch(state, leaders, new TransactionUses(state), () -> wanted++).run();

        assertThat(wanted).isEqualTo(2);
        assertThat(stored().transactional()).containsExactly("a");
        assertThat(stored().journal()).isEqualTo(Consistency.Journal.PENDING);
    }

    @Test
    void setsOnlyGrowAndAreWrittenOnlyWhenTheyChange() {
        uses.written(Set.of("d"));
        uses.linked(List.of(List.of("c", "d"), List.of("a")));
        uses.linked(List.of(List.of("b", "c", "other")));
        int writes = topic.writes().size();
        uses.linked(List.of(List.of("b", "d")));

        assertThat(topic.writes()).hasSize(writes);
        assertThat(stored().sets()).containsExactly(List.of("a"), List.of("b", "c", "d"));
        assertThat(stored().transactional()).containsExactly("d");
    }

    @Test
    void nothingStartsWhileADaemonRunsTheEarlierRelease() {
        topic.put(new RecordKey.Heartbeat(2), new RecordValue.Heartbeat(1, "host", "0.7.0", true, 1_000, ""));
        producers.put(A, true);
        watch.run();
        uses.linked(List.of(List.of("a", "b")));

        assertThat(stored().uses()).isEmpty();
        assertThat(wanted).isZero();
    }

    @Test
    void aJournalStaysOnWithoutItsSettingButNeedsANewProofAfterItWasOff() {
        set(2, Map.of("consistent.failover", "true"));
        producers.put(A, true);
        watch.run();
        watch.run();
        set(3, Map.of());
        assertThat(stored().journal()).isEqualTo(Consistency.Journal.ON);

        set(4, Map.of("consistent.failover", "false"));
        queries.clear();
        ends.put(B, 9L);
        watch.run();
        assertThat(queries).isEmpty();
        set(5, Map.of());
        assertThat(stored().journal()).isEqualTo(Consistency.Journal.PENDING);
    }
}
