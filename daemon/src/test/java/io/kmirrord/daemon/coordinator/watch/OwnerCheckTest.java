// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.kmirrord.daemon.coordinator.States;
import io.kmirrord.daemon.coordinator.heartbeat.NodeHealth;
import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.daemon.coordinator.job.NodeCheck;
import io.kmirrord.daemon.coordinator.watch.Unowned.Reason;
import io.kmirrord.daemon.fake.FakeDestination;
import io.kmirrord.daemon.fake.FakeStateTopic;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.RefusalCode;
import io.kmirrord.statemachine.StateName;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Tests the detection of partitions without an actor, the grace periods, and the choice of new leaders. */
final class OwnerCheckTest {
    private static final UUID A = new UUID(1, 1);
    private static final NodeHealth LIVE = new NodeHealth(NodeHealth.Kind.LIVE, 0);
    private static final NodeHealth SILENT = new NodeHealth(NodeHealth.Kind.SILENT, 17_000);

    private final FakeStateTopic topic = new FakeStateTopic();
    private final States states = new States(topic);

    private static DestinationAccess.Partition partition(int number, int leader) {
        return new DestinationAccess.Partition(number, leader, List.of(1, 2, 3), List.of(1, 3));
    }

    private List<Unowned> check(Map<Integer, NodeHealth> health, DestinationAccess.Partition... partitions) {
        WatchFacts facts = topic.ask(view -> WatchFacts.read(view, Set.of("m"), Set.of()));
        Map<String, DestinationAccess.Topic> there = partitions.length == 0
                ? Map.of()
                : Map.of("a", new DestinationAccess.Topic("a", A, List.of(partitions)));
        return OwnerCheck.of(facts, there, node -> health.getOrDefault(node, LIVE));
    }

    private void mirrored() {
        states.mirror("m", "source", List.of(), List.of());
        states.desired("m", "a", A, 4, 0, Desired.MIRRORING);
    }

    @Test
    void eachReasonIsReported() {
        mirrored();
        assertThat(check(Map.of())).extracting(Unowned::reason).containsExactly(Reason.NOT_CREATED);
        assertThat(check(Map.of(), partition(0, 1))).extracting(Unowned::reason).containsExactly(Reason.NOT_TAKEN_UP);
        states.state("m", "a", A, 0, 3, StateName.STOPPED);
        assertThat(check(Map.of(), partition(0, 1)))
                .as("a state of the generation before")
                .extracting(Unowned::reason)
                .containsExactly(Reason.NOT_TAKEN_UP);
        states.state("m", "a", A, 0, 4, StateName.FAILED);
        assertThat(check(Map.of(), partition(0, 1))).isEmpty();
        assertThat(check(Map.of(), partition(0, -1)))
                .extracting(Unowned::reason)
                .containsExactly(Reason.NO_LEADER);
        List<Unowned> found = check(Map.of(1, SILENT), partition(0, 1));
        assertThat(found).extracting(Unowned::reason).containsExactly(Reason.DAEMON_SILENT);
        assertThat(found.get(0).text()).contains("its leader is node 1,", "sent no heartbeat for 17 s");
        NodeHealth unlinked = new NodeHealth(NodeHealth.Kind.NOT_LINKED, 0);
        assertThat(check(Map.of(1, unlinked), partition(0, 1)))
                .extracting(Unowned::reason)
                .containsExactly(Reason.BRIDGE_NOT_LINKED);
        assertThat(check(Map.of(1, new NodeHealth(NodeHealth.Kind.UNKNOWN, -1)), partition(0, 1)))
                .isEmpty();
    }

    @Test
    void stoppedAndDeletedTopicsNeedNoActor() {
        mirrored();
        states.state("m", "a", A, 0, 4, StateName.MIRRORING);
        assertThat(check(Map.of())).as("deleted on the destination").isEmpty();
        states.desired("m", "a", A, 4, 1, Desired.PAUSED);
        assertThat(check(Map.of(), partition(0, 1), partition(1, 1))).hasSize(1);
        states.desired("m", "a", A, 4, 2, Desired.STOPPED);
        states.state("m", "a", A, 0, 4, StateName.STOPPED);
        states.state("m", "a", A, 1, 4, StateName.STOPPED);
        assertThat(check(Map.of(1, SILENT), partition(0, 1), partition(1, 1))).isEmpty();
        assertThat(check(Map.of())).as("the partitions no longer exist").isEmpty();
    }

    @Test
    @DisplayName("Dead daemon: a partition that is to be stopped needs an actor until it has stopped")
    void aStopNeedsAnActor() {
        mirrored();
        states.desired("m", "a", A, 4, 1, Desired.STOPPED);
        states.state("m", "a", A, 0, 4, StateName.STOPPED);
        states.state("m", "a", A, 1, 4, StateName.MIRRORING);
        states.state("m", "a", A, 2, 3, StateName.STOPPED);
        assertThat(check(Map.of(1, SILENT), partition(0, 1), partition(1, 1), partition(2, 3), partition(3, 1)))
                .extracting(Unowned::partition, Unowned::reason)
                .containsExactly(
                        tuple(1, Reason.DAEMON_SILENT), tuple(2, Reason.NOT_TAKEN_UP), tuple(3, Reason.DAEMON_SILENT));
        WatchFacts facts = topic.ask(view -> WatchFacts.read(view, Set.of("m"), Set.of()));
        WatchFacts.WatchedTopic watched = facts.watched().get(0);
        assertThat(facts.isSettled(watched, new DestinationAccess.Topic("a", A, List.of(partition(0, 1)))))
                .isTrue();
        assertThat(facts.isSettled(
                        watched, new DestinationAccess.Topic("a", A, List.of(partition(0, 1), partition(1, 1)))))
                .isFalse();
        assertThat(facts.isSettled(watched, null)).as("deleted").isTrue();
        WatchFacts later = topic.ask(view -> WatchFacts.read(view, Set.of("m"), Set.of(watched)));
        assertThat(later.topics()).isEmpty();
        assertThat(later.settled()).containsExactly(watched);
    }

    @Test
    void onlyLastingProblemsAreReportedAndWithin30Seconds() {
        Unowned one = new Unowned("m", "a", 0, Reason.NOT_TAKEN_UP, "first");
        GracePeriods lasting = new GracePeriods();
        assertThat(lasting.take(List.of(one), seconds(0))).isEmpty();
        assertThat(lasting.take(List.of(), seconds(5))).isEmpty();
        assertThat(lasting.take(List.of(one), seconds(10)))
                .as("the delay restarts")
                .isEmpty();
        assertThat(lasting.take(List.of(one), seconds(29))).isEmpty();
        assertThat(lasting.take(List.of(one), seconds(30))).containsExactly(one);
        Unowned silent = new Unowned("m", "a", 0, Reason.DAEMON_SILENT, "dead");
        assertThat(lasting.take(List.of(silent), seconds(31)))
                .as("the silence itself took its time")
                .containsExactly(silent);
    }

    private static long seconds(int seconds) {
        return TimeUnit.SECONDS.toNanos(seconds);
    }

    @Test
    void leadershipMovesOnlyToTheFirstInSyncReplicaWithALiveDaemon() {
        assertThat(LeaderMoves.successor(partition(0, 1), node -> true)).hasValue(3);
        assertThat(LeaderMoves.successor(partition(0, 1), node -> node == 2))
                .as("not in sync")
                .isEmpty();
        assertThat(LeaderMoves.order(partition(0, 1), 3)).containsExactly(3, 1, 2);
    }

    @Test
    void movesArePacedAndTriedOnceAMinute() {
        LeaderMoves moves = new LeaderMoves();
        List<LeaderMoves.Candidate> candidates = java.util.stream.IntStream.range(0, 50)
                .mapToObj(i -> new LeaderMoves.Candidate(new TopicPartition("a", i), partition(i, 1)))
                .toList();
        assertThat(moves.next(candidates, node -> true, seconds(0))).hasSize(LeaderMoves.AT_ONCE);
        assertThat(moves.next(candidates, node -> true, seconds(5))).hasSize(LeaderMoves.AT_ONCE);
        assertThat(moves.next(candidates, node -> true, seconds(10))).hasSize(10);
        assertThat(moves.next(candidates, node -> true, seconds(59))).isEmpty();
        assertThat(moves.next(candidates, node -> true, seconds(60))).hasSize(LeaderMoves.AT_ONCE);
        assertThat(new LeaderMoves().next(candidates, node -> false, seconds(0)))
                .isEmpty();
    }

    @Test
    void aStartNeedsEveryRegisteredNode() {
        DestinationAccess.Nodes nodes = FakeDestination.nodesOf(Set.of(1, 2), Set.of(101));
        assertThat(NodeCheck.of(nodes, node -> LIVE)).isInstanceOf(NodeCheck.Fine.class);
        assertThat(NodeCheck.of(nodes, node -> new NodeHealth(NodeHealth.Kind.UNKNOWN, -1)))
                .isInstanceOf(NodeCheck.NotYet.class);
        DestinationAccess.Nodes unguarded = new DestinationAccess.Nodes(
                nodes.addresses(), nodes.controllers(), Map.of(101, "no storage bridge answers"));
        NodeCheck missing =
                NodeCheck.of(unguarded, node -> node == 2 ? LIVE : new NodeHealth(NodeHealth.Kind.SILENT, 20_000));
        assertThat(missing).isInstanceOf(NodeCheck.Missing.class);
        assertThat(((NodeCheck.Missing) missing).refusal().text())
                .contains(
                        "2 of 3",
                        "broker 1 (its daemon has sent no heartbeat for 20 s)",
                        "controller 101 (no storage bridge answers)");
        NodeCheck reserved =
                NodeCheck.of(FakeDestination.nodesOf(Set.of(1, Integer.MAX_VALUE), Set.of()), node -> LIVE);
        assertThat(((NodeCheck.Missing) reserved).refusal().code()).isEqualTo(RefusalCode.RESERVED_NODE_ID);
    }
}
