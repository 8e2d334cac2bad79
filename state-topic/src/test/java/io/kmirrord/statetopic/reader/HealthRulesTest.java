// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.reader;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statetopic.Health;
import io.kmirrord.statetopic.Health.State;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/** Tests the detection of a rolled-back or lost state topic. */
final class HealthRulesTest {
    private static final Uuid OURS = new Uuid(1, 1);
    private static final long PATIENCE_MS = 30_000;
    private static final int CHECKS = 5;

    private final HealthRules judge = new HealthRules("t", OURS, Map.of(0, 0L, 1, 7L), PATIENCE_MS);

    private static TopicObservation seen(
            Uuid id, Map<Integer, Long> read, Map<Integer, Long> starts, Map<Integer, Long> ends) {
        return new TopicObservation("", Optional.of(id), Set.of(), read, starts, ends);
    }

    private static TopicObservation well(long read, long end) {
        return seen(OURS, Map.of(0, read, 1, 7L), Map.of(0, 0L, 1, 7L), Map.of(0, end, 1, 7L));
    }

    private static TopicObservation absent() {
        return new TopicObservation("", Optional.empty(), Set.of(), Map.of(), Map.of(), Map.of());
    }

    private Health judge(int times, TopicObservation seen) {
        Health last = judge.health();
        for (int i = 0; i < times; i++) {
            last = judge.judge(seen, 0);
        }
        return last;
    }

    @Test
    void healthyUntilProvedOtherwise() {
        assertThat(judge.health()).isEqualTo(Health.HEALTHY);
        assertThat(judge.judge(well(5, 9), 0)).isEqualTo(Health.HEALTHY);
        assertThat(judge.inDoubt()).isFalse();
    }

    @Test
    void anUnreachableClusterRecoversAutomatically() {
        assertThat(judge(20, TopicObservation.failed("no answer")))
                .isEqualTo(new Health(State.UNREACHABLE, "no answer"));
        assertThat(judge.inDoubt()).isTrue();
        assertThat(judge.judge(well(5, 5), 0)).isEqualTo(Health.HEALTHY);
    }

    @Test
    void aDeletedTopicIsLostOnceSeveralChecksConfirmIt() {
        assertThat(judge(CHECKS - 1, absent()).state()).isEqualTo(State.UNREACHABLE);
        assertThat(judge(1, absent()).state()).isEqualTo(State.LOST);
        assertThat(judge.health().text()).contains("was deleted", "mirrorctl state import");
        assertThat(judge(1, well(5, 5)).state()).as("the loss is permanent").isEqualTo(State.LOST);
    }

    @Test
    void oneBrokerWithStaleMetadataDoesNotMakeTheTopicLost() {
        for (int i = 0; i < 10; i++) {
            assertThat(judge(CHECKS - 1, absent()).state()).isEqualTo(State.UNREACHABLE);
            assertThat(judge(1, well(5, 5))).isEqualTo(Health.HEALTHY);
        }
    }

    @Test
    void aReplacedTopicIsLost() {
        Uuid other = new Uuid(2, 2);
        Health health = judge(CHECKS, seen(other, Map.of(), Map.of(), Map.of()));
        assertThat(health.state()).isEqualTo(State.LOST);
        assertThat(health.text()).contains("replaced", OURS.toString(), other.toString());
    }

    @Test
    void recordsDeletedBelowAnOffsetAreALoss() {
        Health health = judge(CHECKS, seen(OURS, Map.of(), Map.of(0, 0L, 1, 8L), Map.of(0, 0L, 1, 9L)));
        assertThat(health.state()).isEqualTo(State.LOST);
        assertThat(health.text()).contains("partition 1", "its log start offset moved from 7 to 8");
    }

    @Test
    void anOutOfRangePositionIsImmediatelyLostWithTheMostSevereReason() {
        judge.positionVanished("records vanished: partition 3");
        assertThat(judge.inDoubt()).isTrue();
        assertThat(judge(1, TopicObservation.failed("no answer")).state()).isEqualTo(State.UNREACHABLE);
        assertThat(judge(1, absent()).text()).contains("was deleted");
        assertThat(judge.health().state()).isEqualTo(State.LOST);
    }

    @Test
    void anOutOfRangePositionInTheSameTopicIsAlsoLost() {
        judge.positionVanished("records vanished: partition 3");
        Health health = judge(1, well(5, 5));
        assertThat(health.state()).isEqualTo(State.LOST);
        assertThat(health.text()).startsWith("records vanished: partition 3");
    }

    @Test
    void anEndOffsetBelowTheReadPositionMayComeFromADeposedLeader() {
        Health health = judge(50, well(9, 8));
        assertThat(health.state()).isEqualTo(State.UNREACHABLE);
        assertThat(health.text()).contains("partition 0", "read up to offset 9 but now ends at 8");
        assertThat(judge(1, well(9, 9))).isEqualTo(Health.HEALTHY);
    }

    @Test
    void anUnresponsivePartitionIsAwaitedLongerThanAnElection() {
        TopicObservation silent = seen(OURS, Map.of(0, 5L, 1, 7L), Map.of(0, 0L), Map.of(0, 5L));
        assertThat(judge.judge(silent, 0)).isEqualTo(Health.HEALTHY);
        assertThat(judge.judge(silent, PATIENCE_MS)).isEqualTo(Health.HEALTHY);
        Health health = judge.judge(silent, PATIENCE_MS + 1);
        assertThat(health.state()).isEqualTo(State.UNREACHABLE);
        assertThat(health.text()).contains("partitions [1] are not responding").doesNotContain("[]");
        assertThat(judge.judge(well(5, 5), PATIENCE_MS + 2)).isEqualTo(Health.HEALTHY);
        assertThat(judge.judge(silent, PATIENCE_MS + 3))
                .as("the timeout restarts")
                .isEqualTo(Health.HEALTHY);
    }

    @Test
    void aPartitionThatIsNotReadToItsEndOffsetIsDetected() {
        assertThat(judge.judge(well(5, 9), 0)).isEqualTo(Health.HEALTHY);
        assertThat(judge.judge(well(8, 20), PATIENCE_MS + 1).text())
                .contains("partitions [0] have not been read")
                .doesNotContain("[]");
    }

    @Test
    void aPartitionThatGrowsWhileItIsReadIsHealthy() {
        for (int i = 0; i < 100; i++) {
            assertThat(judge.judge(well(10L * i, 10L * i + 10), i * (PATIENCE_MS / 2)))
                    .isEqualTo(Health.HEALTHY);
        }
    }

    @Test
    void partitionsWithoutALeaderDoNotStopTheWorkForTheOthers() {
        TopicObservation half = new TopicObservation(
                "", Optional.of(OURS), Set.of(1), Map.of(0, 5L, 1, 7L), Map.of(0, 0L), Map.of(0, 5L));
        assertThat(judge.judge(half, 0)).isEqualTo(Health.HEALTHY);
        assertThat(judge.judge(half, 100 * PATIENCE_MS)).isEqualTo(Health.HEALTHY);
    }

    @Test
    void aSecondHangingTransactionCountsFromWhenItWasSeen() {
        judge.judge(well(5, 9), 0);
        judge.judge(well(5, 12), 200);
        judge.judge(well(10, 15), 1_100);
        assertThat(judge.hidden(1_199, 1_000)).isEmpty();
        assertThat(judge.hidden(1_200, 1_000)).isEqualTo(Map.of(0, 12L));
    }

    @Test
    void recordsBehindAnOpenTransactionAreFoundBeforeTheTopicIsUnreachable() {
        Map<Integer, Long> starts = Map.of(0, 0L, 1, 7L);
        judge.judge(seen(OURS, Map.of(0, 5L, 1, 7L), starts, Map.of(0, 9L, 1, 7L)), 0);
        assertThat(judge.hidden(999, 1_000)).isEmpty();
        assertThat(judge.hidden(1_000, 1_000)).isEqualTo(Map.of(0, 9L));
        judge.judge(seen(OURS, Map.of(0, 5L, 1, 7L), starts, Map.of(0, 12L, 1, 7L)), 1_500);
        assertThat(judge.hidden(1_500, 1_000))
                .as("later records are not that old")
                .isEqualTo(Map.of(0, 9L));
        judge.judge(seen(OURS, Map.of(0, 9L, 1, 7L), starts, Map.of(0, 9L, 1, 7L)), 2_000);
        assertThat(judge.hidden(9_000, 1_000)).as("read").isEmpty();
        judge.judge(seen(OURS, Map.of(0, 9L, 1, 7L), starts, Map.of(1, 7L)), 10_000);
        assertThat(judge.hidden(20_000, 1_000)).as("silent").isEmpty();
    }
}
