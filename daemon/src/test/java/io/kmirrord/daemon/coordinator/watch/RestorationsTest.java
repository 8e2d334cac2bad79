// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.ReplicaOrder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

final class RestorationsTest {
    private static final UUID ID = new UUID(1, 2);
    private static final RecordKey.ReplicaOrder KEY = new RecordKey.ReplicaOrder(ID, 0);
    private static final List<Integer> ORIGINAL = List.of(1, 2, 3);
    private static final List<Integer> PREVIOUS = List.of(2, 1, 3);
    private static final List<Integer> MOVED = List.of(3, 2, 1);
    private static final Restorations.Due NOTHING = new Restorations.Due(Map.of(), List.of());
    private static final Restorations.Due FORGET = new Restorations.Due(Map.of(), List.of(KEY));
    private static final Restorations.Due RESTORE =
            new Restorations.Due(Map.of(new TopicPartition("a", 0), ORIGINAL), List.of());

    private final Restorations restorations = new Restorations();

    private static DestinationAccess.Described cluster(
            UUID id, int leader, List<Integer> replicas, List<Integer> inSync) {
        DestinationAccess.Partition partition = new DestinationAccess.Partition(0, leader, replicas, inSync);
        return new DestinationAccess.Described(
                Map.of("a", new DestinationAccess.Topic("a", id, List.of(partition))), Map.of());
    }

    private Restorations.Due at(int seconds, DestinationAccess.Described cluster, boolean back) {
        return restorations.next(
                Map.of(KEY, new ReplicaOrder("a", ORIGINAL, PREVIOUS, MOVED, 0)),
                cluster,
                node -> node != 1 || back,
                Duration.ofSeconds(seconds).toNanos());
    }

    private Restorations.Due eventually(DestinationAccess.Described cluster) {
        restorations.reset();
        assertThat(at(0, cluster, true)).isEqualTo(NOTHING);
        return at(30, cluster, true);
    }

    @Test
    void aDaemonThatCrashesAgainRestartsTheDelayAndAFailedAttemptIsRetried() {
        DestinationAccess.Described moved = cluster(ID, 3, MOVED, ORIGINAL);
        assertThat(List.of(at(0, moved, true), at(20, moved, false), at(25, moved, true), at(54, moved, true)))
                .containsOnly(NOTHING);
        assertThat(List.of(at(55, moved, true), at(60, moved, true), at(90, moved, true)))
                .containsExactly(RESTORE, NOTHING, RESTORE);
    }

    @Test
    void anInterruptedSecondMoveOrElectionIsCompleted() {
        assertThat(eventually(cluster(ID, 2, PREVIOUS, ORIGINAL))).isEqualTo(RESTORE);
        assertThat(eventually(cluster(ID, 3, ORIGINAL, ORIGINAL))).isEqualTo(RESTORE);
    }

    @Test
    void aReplicaOutOfSyncAndAnUnreadableTopicAreAwaited() {
        assertThat(eventually(cluster(ID, 3, MOVED, List.of(2, 3)))).isEqualTo(NOTHING);
        assertThat(eventually(new DestinationAccess.Described(Map.of(), Map.of("a", "not authorized"))))
                .isEqualTo(NOTHING);
    }

    @Test
    void aRestoredReorderedReassignedRecreatedOrDeletedPartitionIsForgotten() {
        assertThat(Stream.of(
                                cluster(ID, 1, ORIGINAL, ORIGINAL),
                                cluster(ID, 3, List.of(3, 1, 2), ORIGINAL),
                                cluster(ID, 3, List.of(3, 2, 1, 4), ORIGINAL),
                                cluster(new UUID(3, 4), 3, MOVED, ORIGINAL),
                                new DestinationAccess.Described(Map.of(), Map.of()))
                        .map(this::eventually))
                .containsOnly(FORGET);
    }

    @Test
    void aRecordCannotMoveReplicasToOtherBrokers() {
        assertThatThrownBy(() -> new ReplicaOrder("a", List.of(1, 2, 4), PREVIOUS, MOVED, 0))
                .hasMessageContaining("accepted: three orders of the same nodes");
    }

    @Test
    void aCompletedReassignmentGetsTheOrderOfItsTarget() {
        assertThat(eventually(cluster(ID, 2, List.of(2, 1), List.of(1, 2))).restore())
                .containsValue(List.of(1, 2));
        assertThat(eventually(cluster(ID, 1, List.of(1, 2), List.of(1, 2)))).isEqualTo(FORGET);
        assertThat(eventually(cluster(ID, 3, List.of(3, 1), List.of(1, 3)))).isEqualTo(FORGET);
    }
}
