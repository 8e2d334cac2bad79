// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.CoordinatorFixture;
import io.kmirrord.daemon.coordinator.requests.Obstacle.Cause;
import io.kmirrord.daemon.coordinator.sync.groups.CommittedOffset;
import io.kmirrord.daemon.coordinator.sync.groups.GroupList;
import io.kmirrord.daemon.fake.FakeAdmin;
import io.kmirrord.daemon.fake.FakeStateTopic;
import io.kmirrord.daemon.fake.RecordedStates;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.DaemonRequest.PromotionCheck;
import io.kmirrord.model.view.Hop;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Promotions of topic {@code a} with two partitions, against two clusters in memory. */
final class PromotionTest {
    private static final UUID A = new UUID(1, 1);
    private static final UUID B = new UUID(2, 2);
    private static final TopicPartition A0 = new TopicPartition("a", 0);
    private static final TopicPartition A1 = new TopicPartition("a", 1);
    private static final TopicPartition B0 = new TopicPartition("b", 0);

    /** The time of the desired states that {@link io.kmirrord.daemon.coordinator.States} writes. */
    private static final long STOPPED_MS = 0;

    private final CoordinatorFixture site = new CoordinatorFixture(Duration.ofHours(1));
    private final FakeAdmin source = site.source.admin();
    private int requests;

    @BeforeEach
    void mirrored() {
        site.destination.nodes(Set.of(1), Set.of(1));
        site.states.mirror("m", "source", List.of("a", "b.*"), List.of());
        site.source.topic("a", A, 3, 7);
        site.destination.topic("a", A, 2);
        site.states.desired("m", "a", A, 7, 0, Desired.MIRRORING);
        for (TopicPartition partition : List.of(A0, A1)) {
            site.states.state("m", "a", A, partition.partition(), 7, StateName.MIRRORING);
            source.fake().log(partition, 0, 100);
            site.groups.log(partition, 0, 100);
        }
        site.start();
    }

    @AfterEach
    void close() {
        site.close();
    }

    private RecordValue.Outcome outcome(DaemonRequest request) {
        String id = "p" + requests++;
        site.topic.put(new RecordKey.Request("m", id), request);
        RecordKey key = new RecordKey.RequestOutcome("m", id);
        assertThat(Poll.until(
                        Duration.ofSeconds(40),
                        () -> site.topic.ask(view -> view.get(key).isPresent())))
                .isTrue();
        return (RecordValue.Outcome) site.topic.ask(view -> view.get(key)).orElseThrow();
    }

    private RecordValue.Outcome promote(String... topics) {
        return outcome(
                new PromotionCheck(List.of(topics), 0, PromotionCheck.BEFORE_STOP, site.clock.get() + 600_000, false));
    }

    /** The wall clock runs at twice the speed. The monotonic clock is frozen, so only a quiet period of 0 elapses. */
    private String leftAtTheTimeout(long quietMs) {
        site.queue.repeat(() -> site.clock.addAndGet(200), Duration.ofMillis(100));
        RecordValue.Outcome outcome = outcome(
                new PromotionCheck(List.of(), quietMs, PromotionCheck.BEFORE_STOP, site.clock.get() + 8_000, false));
        assertThat(outcome.message()).startsWith("timed out");
        return left(outcome);
    }

    private static String left(RecordValue.Outcome outcome) {
        assertThat(outcome.done()).isFalse();
        assertThat(outcome.details()).containsEntry("code", "LAG");
        return outcome.details().getOrDefault("left", "");
    }

    /** The source keeps everything by its default, and the destination has deleted offsets 0 to 59 of a partition. */
    private void historyOnlyOnTheSource() {
        source.fakeConfigs().inherit("retention.ms", "-1");
        source.fake().young(A0, 0);
        site.configs.inherit("retention.bytes", "1000");
        site.groups.log(A0, 60, 100);
    }

    @Test
    void historyThatADefaultDeletedPreventsThePromotion() {
        historyOnlyOnTheSource();
        assertThat(left(promote())).contains("topic a ", " 60 ");
    }

    @Test
    void deletedHistoryIsInTheReportsBeforeMirrorctlAssessesThem() {
        historyOnlyOnTheSource();
        assertThat(outcome(new PromotionCheck(
                                List.of(), 0, PromotionCheck.BEFORE_STOP, site.clock.get() + 600_000, true))
                        .done())
                .isTrue();
        Map<String, Integer> counts = site.topic.ask(
                view -> StateView.counts(view.newestSyncReports("m").values()));
        assertThat(counts).containsKey("HISTORY_DELETED");
    }

    @Test
    void historyThatTheOperatorGaveUpIsCounted() {
        historyOnlyOnTheSource();
        site.configs.set("a", "retention.bytes", "1000");
        site.configs.set("a", "retention.ms", "1000");
        site.states.configure(
                "m", "source", Map.of("topic.properties.exclude", "retention.ms,retention.bytes"), List.of("a", "b.*"));
        RecordValue.Outcome outcome = promote();
        assertThat(outcome.done()).isTrue();
        assertThat(outcome.details().get("notes")).contains("topic a ", " 60 ");
    }

    private void stop() {
        site.states.desired("m", "a", A, 7, 1, Desired.STOPPED);
        for (TopicPartition partition : List.of(A0, A1)) {
            StateRecord state = RecordedStates.of(
                    "m", "a", A, partition.partition(), 7, StateName.STOPPED, new Position("source", 3, 100, 9, 0));
            site.topic.put(state.key(), state.value());
            site.groups.log(partition, 0, 105);
        }
    }

    private RecordValue.Outcome afterStop(long stoppedMs) {
        return outcome(new PromotionCheck(List.of(), 0, stoppedMs, site.clock.get() + 600_000, false));
    }

    @Test
    void aCaughtUpDestinationPassesAndItsGroupsAreSyncedOnceMore() {
        source.fake().commit("g", A0, new CommittedOffset(80, 3, ""));
        source.fake().commit("moved", A0, new CommittedOffset(80, 3, ""));
        site.groups.kind("moved", GroupList.Kind.ACTIVE);
        RecordValue.Outcome outcome = promote();
        assertThat(outcome.done()).as(outcome.message()).isTrue();
        assertThat(outcome.message()).startsWith("2 partitions have caught up with");
        assertThat(outcome.details()).containsEntry("generation", "7");
        assertThat(outcome.details().get("notes"))
                .startsWith("group moved has active members")
                .endsWith("may read records again");
        assertThat(site.groups.committed("g", A0)).isEqualTo(new CommittedOffset(80, 3, ""));
    }

    @Test
    void aGroupThatMovedWithItsOffsetsIsNotReportedAsRereadingRecords() {
        source.fake().commit("moved", A0, new CommittedOffset(80, 3, ""));
        site.groups.commit("moved", A0, new CommittedOffset(90, 3, ""));
        site.groups.kind("moved", GroupList.Kind.ACTIVE);
        assertThat(promote().details().get("notes")).endsWith("which commit their own offsets");
    }

    @Test
    void aGroupOnBothClustersNeedsConfirmationAndIsNotLeftBehindThen() {
        source.fake().commit("g", A0, new CommittedOffset(40, 3, ""));
        assertThat(promote().done()).isTrue();
        site.groups.commit("g", A0, new CommittedOffset(50, 3, ""));
        source.fake().commit("g", A0, new CommittedOffset(80, 3, ""));
        assertThat(left(promote())).contains("group g runs on both clusters", "--confirm-consumers");
        assertThat(left(switchover(false, PromotionCheck.BEFORE_STOP))).contains("--delete-offsets --group g");

        RecordValue.Outcome confirmed = outcome(
                new PromotionCheck(List.of(), 0, PromotionCheck.BEFORE_STOP, site.clock.get() + 600_000, true, true));
        assertThat(confirmed.done()).as(confirmed.message()).isTrue();
        assertThat(confirmed.details().get("notes")).contains("group g runs on both clusters");
        assertThat(site.groups.committed("g", A0)).isEqualTo(new CommittedOffset(50, 3, ""));
        stop();
        assertThat(outcome(new PromotionCheck(List.of(), 0, STOPPED_MS, site.clock.get() + 600_000, true))
                        .done())
                .isTrue();
    }

    private RecordValue.Outcome switchover(boolean fenced, long stoppedMs) {
        return outcome(
                new DaemonRequest.SwitchoverCheck(List.of(), fenced, false, stoppedMs, site.clock.get() + 8_000));
    }

    @Test
    void anOpenTransactionDelaysASwitchoverOnlyOnceTheSourceIsFenced() {
        source.fake().openTransaction(A0, 40);
        assertThat(switchover(false, PromotionCheck.BEFORE_STOP).done()).isTrue();

        site.queue.repeat(() -> site.clock.addAndGet(400), Duration.ofMillis(100));
        assertThat(left(switchover(true, PromotionCheck.BEFORE_STOP))).contains("a-0 has an open transaction");
    }

    @Test
    void transactionalIdsAreNotListedWhileProducersWaitAndNeverBlockASwitchover() {
        String key = "transactionalIds";
        source.transactional(A0, 1, "orders");
        assertThat(switchover(false, PromotionCheck.BEFORE_STOP).details()).containsEntry(key, "orders");
        assertThat(switchover(true, PromotionCheck.BEFORE_STOP).details())
                .containsKey("notes")
                .doesNotContainKey(key);

        source.transactionResponses(new CompletableFuture<>());
        RecordValue.Outcome silent = switchover(false, PromotionCheck.BEFORE_STOP);
        assertThat(silent.done()).isTrue();
        assertThat(silent.details().get(key)).startsWith("unknown");
    }

    @Test
    void aSwitchoverDoesNotFenceTheSourceOfAMirrorThatLags() {
        site.groups.log(A1, 0, 70);
        site.queue.repeat(() -> site.clock.addAndGet(200), Duration.ofMillis(100));
        assertThat(left(switchover(false, PromotionCheck.BEFORE_STOP))).contains("a-1 is 30 offsets behind");
    }

    @Test
    void theObstaclesAreReportedBeforeASlowCheckWouldOutlastTheRequest() {
        RepeatedCheck.Check slow = new RepeatedCheck.Check() {
            @Override
            RepeatedCheck.Compared once(Duration limit) {
                site.clock.addAndGet(3_500);
                return new RepeatedCheck.Compared(
                        List.of(Obstacle.passing(Cause.GROUP_AHEAD, "group g is ahead")),
                        new RecordValue.Outcome(true, "", 1, 0, Map.of()));
            }

            @Override
            Duration pause() {
                return Duration.ofSeconds(1);
            }
        };
        RecordKey.Request key = new RecordKey.Request("m", "slow");
        assertThat(new RepeatedCheck(site.calls(), key, site.clock.get() + 8_000, slow).run())
                .isNull();
        assertThat(left((RecordValue.Outcome) site.topic
                        .ask(view -> view.get(new RecordKey.RequestOutcome("m", "slow")))
                        .orElseThrow()))
                .isEqualTo("group g is ahead");
    }

    @Test
    void aGroupThatWouldSkipRecordsPreventsASwitchover() {
        source.fake().commit("g", A0, new CommittedOffset(40, 3, ""));
        site.groups.commit("g", A0, new CommittedOffset(40, 3, ""));
        assertThat(switchover(true, PromotionCheck.BEFORE_STOP).done()).isTrue();

        site.groups.commit("g", A0, new CommittedOffset(90, 3, ""));
        site.queue.repeat(() -> site.clock.addAndGet(400), Duration.ofMillis(100));
        assertThat(left(switchover(true, PromotionCheck.BEFORE_STOP)))
                .contains("group g has offset 40", "would skip records");
    }

    @Test
    void aCommitAfterTheStopOfASwitchoverIsOnlyReported() {
        stop();
        source.fake().commit("g", A0, new CommittedOffset(80, 3, ""));
        RecordValue.Outcome outcome = switchover(true, STOPPED_MS);
        assertThat(outcome.done()).as(outcome.message()).isTrue();
        assertThat(outcome.details().get("notes")).contains("group g", "may read records again");
    }

    @Test
    void anOpenTransactionOfASelectedTopicIsNamed() {
        site.source.topic("b", B, 0);
        source.fake().openTransaction(A0, 40);
        site.queue.repeat(() -> site.clock.addAndGet(200), Duration.ofMillis(100));
        assertThat(left(outcome(new DaemonRequest.PromotionCheck(
                        List.of("a"),
                        2_000,
                        DaemonRequest.PromotionCheck.BEFORE_STOP,
                        site.clock.get() + 8_000,
                        false))))
                .isEqualTo("a-0 has an open transaction on the source, from offset 40");
    }

    @Test
    void lagNewPartitionsAndNewTopicsAreWaitedForAndNamed() {
        site.groups.log(A1, 0, 70);
        site.source.topic("a", A, 3, 7, 7);
        site.source.topic("b", B, 0);
        source.fake().log(B0, 0, 500);
        assertThat(leftAtTheTimeout(0))
                .contains("a-1 is 30 offsets behind", "a-2 is not MIRRORING yet")
                .containsPattern("b-0|'b'");
    }

    @Test
    void aCaughtUpDestinationWaitsForTheQuietPeriod() {
        assertThat(leftAtTheTimeout(1)).isEqualTo("the quiet period of 1 ms has not elapsed");
    }

    @Test
    void activeProducersAreNamed() {
        source.producer(A0, "producer id 7 epoch 0");
        source.fake().grow(A0);
        assertThat(leftAtTheTimeout(0))
                .startsWith("producers are still writing on the source, to a-0 (producer id 7 epoch 0)");
    }

    @Test
    void groupsThatAreNotSyncedAndAnIncompleteListAreNamed() {
        source.fake().commit("secret", A0, new CommittedOffset(80, 3, ""));
        source.fake().deny("secret");
        source.fake().commit("other", A1, new CommittedOffset(50, 3, ""));
        site.groups.kind("other", GroupList.Kind.OTHER);
        source.fake().problem("broker 2 is down");
        assertThat(leftAtTheTimeout(0))
                .contains("group secret: its offsets cannot be read on the source", "broker 2 is down")
                .contains(
                        "group other has offset 50 in a-1 on the source and none on the destination: is a group of another type");
    }

    @Test
    void aTopicThatCannotBeMirroredIsNamedWithoutWaitingUnlessItIsNotSelected() {
        site.destination.topic("b", new UUID(9, 9), 1);
        source.fake().log(B0, 0, 333);
        site.source.topic("b", B, 0);
        assertThat(left(promote())).contains("topic 'b' exists on the destination", "at least 333 offsets");
        assertThat(promote("a").done()).isTrue();
    }

    @Test
    void partitionsThatAreNotReplicatingAreRejectedWithoutWaiting() {
        site.states.state("m", "a", A, 1, 7, StateName.FAILED);
        RecordValue.Outcome outcome = promote();
        assertThat(outcome.details()).containsEntry("code", "NOT_MIRRORING");
        assertThat(outcome.message()).contains("a-1 is FAILED", "--topics");
        site.states.desired("m", "a", A, 7, 1, Desired.PAUSED);
        assertThat(promote().message()).contains("a has the desired state PAUSED");
    }

    @Test
    void afterTheStopTheSourceIsComparedWithTheLastMirroredOffset() {
        stop();
        assertThat(afterStop(STOPPED_MS).done()).isTrue();

        source.fake().log(A0, 0, 103);
        source.fake().openTransaction(A1, 90);
        source.fake().commit("g", A0, new CommittedOffset(80, 3, ""));
        site.source.topic("b", B, 0);
        source.fake().log(B0, 0, 5);
        assertThat(left(afterStop(STOPPED_MS)))
                .contains(
                        "a-0 is 3 offsets behind",
                        "a-1 has an open transaction",
                        "group g has offset 80",
                        "topic 'b' matches the mirror but was never started");
    }

    @Test
    void aTopicThatWasStoppedEarlierCountsUnlessItIsMirroredBackOrExcluded() {
        stop();
        source.fake().log(A0, 0, 103);
        assertThat(left(afterStop(STOPPED_MS + 1)))
                .contains("a-0 is 3 offsets behind the source, and its topic was stopped earlier");
        site.source.upstream("a", new Hop("chain", "third-cluster"));
        assertThat(afterStop(STOPPED_MS + 1).done()).isFalse();
        site.source.upstream("a", new Hop("back", FakeStateTopic.CLUSTER_ID));
        assertThat(afterStop(STOPPED_MS + 1).done()).isTrue();

        site.source.upstream("a");
        site.states.configure("m", "source", Map.of(), List.of("b.*"));
        assertThat(afterStop(STOPPED_MS + 1).done()).isTrue();
        assertThat(afterStop(STOPPED_MS).done()).as("stopped by this promotion").isFalse();
    }
}
