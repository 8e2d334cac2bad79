// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.bridge.kafka.KnownReplicas.Verdict;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.DirectoryId;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.metadata.LeaderRecoveryState;
import org.apache.kafka.metadata.PartitionRegistration;
import org.junit.jupiter.api.Test;

/** Tests which replicas have valid logs as the assignment changes step by step (hazards.md#returning-replica). */
final class KnownReplicasTest {
    private static final KnownReplicas BOTH = KnownReplicas.allOf(List.of(1, 2));

    private static PartitionRegistration partition(int leader, int leaderEpoch, List<Integer> isr, int... replicas) {
        return partition(leader, leaderEpoch, isr, List.of(), replicas);
    }

    private static PartitionRegistration partition(
            int leader, int leaderEpoch, List<Integer> isr, List<Integer> elr, int... replicas) {
        Uuid[] directories = new Uuid[replicas.length];
        java.util.Arrays.fill(directories, DirectoryId.UNASSIGNED);
        return new PartitionRegistration.Builder()
                .setReplicas(replicas)
                .setDirectories(directories)
                .setIsr(ints(isr))
                .setElr(ints(elr))
                .setLeader(leader)
                .setLeaderRecoveryState(LeaderRecoveryState.RECOVERED)
                .setLeaderEpoch(leaderEpoch)
                .setPartitionEpoch(leaderEpoch)
                .build();
    }

    private static int[] ints(List<Integer> nodes) {
        return nodes.stream().mapToInt(Integer::intValue).toArray();
    }

    private static KnownReplicas joining(int replica, int epoch) {
        TreeMap<Integer, Integer> since = new TreeMap<>(BOTH.since());
        since.put(replica, epoch);
        return new KnownReplicas(since);
    }

    @Test
    void aReplicaThatIsRemovedAndAddedBackIsJoiningUntilItIsInSync() {
        KnownReplicas first = KnownReplicas.next(null, partition(1, 5, List.of(1), 1, 2));
        assertThat(first).as("dead ones too: they heal by their epochs").isEqualTo(BOTH);
        KnownReplicas left = KnownReplicas.next(first, partition(1, 6, List.of(1), 1));
        assertThat(left).isEqualTo(KnownReplicas.allOf(List.of(1)));
        KnownReplicas back = KnownReplicas.next(left, partition(1, 7, List.of(1), 1, 2));
        assertThat(back.since()).isEqualTo(Map.of(1, KnownReplicas.TRUSTED, 2, 7));
        assertThat(KnownReplicas.next(back, partition(1, 9, List.of(1), 1, 2)))
                .as("the epoch is that of joining")
                .isEqualTo(back);
        assertThat(KnownReplicas.next(back, partition(1, 9, List.of(1, 2), 1, 2)))
                .isEqualTo(BOTH);
        assertThat(KnownReplicas.next(back, partition(1, 9, List.of(1), List.of(2), 1, 2)))
                .as("eligible to lead")
                .isEqualTo(BOTH);
    }

    @Test
    void aReplicaThatFellOutOfSyncStaysTrusted() {
        assertThat(KnownReplicas.next(BOTH, partition(1, 9, List.of(1), 1, 2))).isEqualTo(BOTH);
        assertThat(KnownReplicas.judge(BOTH, partition(1, 9, List.of(1), 1, 2), 2, KnownReplicas.TRUSTED))
                .isEqualTo(Verdict.KEEP);
    }

    @Test
    void aReplicaTruncatesToTheLowestOffsetThatItHasMissedUntilItIsInSync() {
        KnownReplicas twice = BOTH.distrusting(2, 5, 100).distrusting(2, 8, 300);
        assertThat(twice.validEnd(2, KnownReplicas.TRUSTED)).isEqualTo(100);
        assertThat(twice.validEnd(2, 5)).as("it has applied the first").isEqualTo(300);
        assertThat(twice.distrusting(2, 9, 50).validEnd(2, 8)).isEqualTo(50);
        assertThat(KnownReplicas.next(twice, partition(1, 9, List.of(1), 1, 2))).isEqualTo(twice);
        assertThat(KnownReplicas.next(twice, partition(1, 9, List.of(1, 2), 1, 2)))
                .isEqualTo(BOTH);
    }

    @Test
    void aReassignmentKeepsItsProgressBelowATruncationButNoEarlierLog() {
        KnownReplicas known = joining(3, 7).distrusting(3, 6, 100).distrusting(3, 8, 100);
        assertThat(known.validEnd(3, 7)).isEqualTo(100);
        assertThat(known.validEnd(3, KnownReplicas.TRUSTED)).isZero();
    }

    @Test
    void theRecordStaysSmallAndNeverKeepsTooMuch() {
        KnownReplicas known = BOTH;
        for (int epoch = 1; epoch <= 20; epoch++) {
            known = known.distrusting(2, epoch, epoch * 10L);
        }
        assertThat(known.missed().get(2)).hasSize(3);
        for (int good = 0; good < 20; good++) {
            assertThat(known.validEnd(2, good)).isBetween(10L, (good + 1) * 10L);
        }
    }

    @Test
    void anOlderBridgeEmptiesTheLogAndAnOlderControllersChangeVoidsTheOffset() {
        SortedMap<Integer, KnownReplicas> chunk = new TreeMap<>(Map.of(4, BOTH.distrusting(2, 5, 100)));
        String missed = MissedTruncationsText.of(chunk);
        assertThat(KnownReplicasText.of(chunk)).isEqualTo("v1;4=1,2+5");
        assertThat(missed).isEqualTo("v1;4,2,5,100");
        assertThat(MissedTruncationsText.addTo(KnownReplicasText.parse("v1;4=1,2+5"), missed))
                .isEqualTo(chunk);
        assertThat(MissedTruncationsText.addTo(KnownReplicasText.parse("v1;4=1,2+6"), missed))
                .containsEntry(4, joining(2, 6));
        assertThatThrownBy(() -> MissedTruncationsText.addTo(chunk, "v1;4,2,-5"))
                .hasMessageContaining("v1;4,2,-5");
    }

    @Test
    void theLogOfAJoiningReplicaIsEmptiedOncePerJoining() {
        PartitionRegistration now = partition(1, 9, List.of(1, 2), 1, 2, 3);
        assertThat(KnownReplicas.judge(joining(3, 7), now, 3, KnownReplicas.TRUSTED))
                .isEqualTo(Verdict.TRUNCATE);
        assertThat(KnownReplicas.judge(joining(3, 7), now, 3, 7)).isEqualTo(Verdict.KEEP);
        assertThat(KnownReplicas.judge(joining(3, 7), now, 3, 6))
                .as("good in an earlier stay, which ended before it was recorded again")
                .isEqualTo(Verdict.TRUNCATE);
        assertThat(KnownReplicas.judge(BOTH, now, 3, KnownReplicas.TRUSTED))
                .as("not recorded yet")
                .isEqualTo(Verdict.TRUNCATE);
        assertThat(KnownReplicas.judge(BOTH, now, 3, 9)).isEqualTo(Verdict.KEEP);
    }

    @Test
    void aLogThatMayBeNeededIsNeverEmptied() {
        int never = KnownReplicas.TRUSTED;
        assertThat(KnownReplicas.judge(null, partition(1, 9, List.of(1), 1, 3), 3, never))
                .as("nothing is recorded of the topic")
                .isEqualTo(Verdict.KEEP);
        assertThat(KnownReplicas.judge(joining(3, 7), partition(1, 9, List.of(1, 3), 1, 2, 3), 3, never))
                .isEqualTo(Verdict.KEEP_AS_GOOD);
        assertThat(KnownReplicas.judge(joining(3, 7), partition(1, 9, List.of(1), List.of(3), 1, 2, 3), 3, never))
                .isEqualTo(Verdict.KEEP_AS_GOOD);
        assertThat(KnownReplicas.judge(joining(3, 7), partition(-1, 9, List.of(1), 1, 2, 3), 3, never))
                .as("no leader to replicate from")
                .isEqualTo(Verdict.KEEP);
    }
}
