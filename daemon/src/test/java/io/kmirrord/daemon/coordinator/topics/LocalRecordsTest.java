// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.truncation.Obstacle;
import io.kmirrord.bridge.truncation.Truncation;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.daemon.coordinator.CoordinatorFixture;
import io.kmirrord.daemon.coordinator.sync.groups.CommittedOffset;
import io.kmirrord.daemon.coordinator.sync.groups.GroupList;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Memory;
import io.kmirrord.statemachine.OffsetGaps;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.SourcePosition;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a start truncates records that clients wrote on the destination only after the operator confirms it. */
final class LocalRecordsTest {
    private static final UUID A = new UUID(1, 1);
    /** The leader epoch of a stop. */
    private static final int E = 1 << 20;

    private final CoordinatorFixture site = new CoordinatorFixture();

    @BeforeEach
    void aTopicIsHereAlready() {
        site.destination.nodes(Set.of(1), Set.of(1));
        site.states.mirror("m", null, List.of("a"), List.of());
        site.source.topic("a", A, 3, 7);
        site.destination.topic("a", A, 2);
        site.start();
    }

    @AfterEach
    void close() {
        site.close();
    }

    private RecordValue.Outcome ask(String id, RecordValue request) {
        site.topic.put(new RecordKey.Request("m", id), request);
        RecordKey key = new RecordKey.RequestOutcome("m", id);
        assertThat(Poll.until(
                        Duration.ofSeconds(20),
                        () -> site.topic.ask(view -> view.get(key).isPresent())))
                .isTrue();
        return (RecordValue.Outcome)
                Objects.requireNonNull(site.topic.ask(view -> view.get(key).orElse(null)));
    }

    private DaemonRequest.StartRequest start(long confirmedLoss) {
        return start(confirmedLoss, false);
    }

    private DaemonRequest.StartRequest start(long confirmedLoss, boolean confirmConsumers) {
        return new DaemonRequest.StartRequest(
                List.of("a"),
                List.of(),
                7,
                false,
                false,
                confirmedLoss,
                DaemonRequest.StartRequest.EARLIEST,
                site.clock.get() + 60_000,
                false,
                confirmConsumers,
                false);
    }

    private boolean isStarted() {
        return site.topic.ask(view -> view.desired("m", "a")).isPresent();
    }

    @Test
    void aStartThatWouldTruncateRecordsIsRejectedUntilTheirCountIsConfirmed() {
        site.source.position(new SourcePosition.Known(5, 1_000, 0));
        site.destination.write("a", 0, 1_200);
        RecordValue.Outcome refused = ask("s1", start(0));
        assertThat(refused.done()).isFalse();
        assertThat(refused.message()).contains("200 records in 1 partition written", "--confirm-loss 200");
        assertThat(refused.details())
                .containsEntry("code", "LOCAL_RECORDS")
                .containsEntry("would cut a-0", "200 records, about 2000 bytes, newest 1970-01-01T00:00:01Z");
        RecordValue.Outcome shown = ask("s2", new DaemonRequest.StartPreview(start(0), site.clock.get() + 60_000));
        assertThat(shown.done()).isTrue();
        assertThat(shown.message()).isEqualTo("the start would be rejected: " + refused.message());
        assertThat(shown.details())
                .containsKey("would cut a-0")
                .containsEntry("would be rejected", "LOCAL_RECORDS")
                .containsEntry("taken over by the destination", "");
        site.destination.write("a", 0, 1_201);
        assertThat(ask("s3", start(200)).done())
                .as("one more was written since")
                .isFalse();
        assertThat(isStarted()).isFalse();
        assertThat(site.bridge.requests(Request.ReserveProducerIds.class))
                .as("a rejected start reserves no producer ids")
                .allMatch(request -> request.nextProducerId() == 0);
        assertThat(ask("s4", start(201)).done()).isTrue();
        RecordValue.MirrorTopic desired = site.topic.ask(view -> view.records().stream()
                .map(record -> record.value())
                .filter(RecordValue.MirrorTopic.class::isInstance)
                .map(RecordValue.MirrorTopic.class::cast)
                .findFirst()
                .orElseThrow());
        assertThat(desired.desired()).isEqualTo(Desired.MIRRORING);
        assertThat(desired.confirmCut()).isTrue();
        assertThat(desired.seenEnds()).isEqualTo(Map.of(0, 1_201L, 1, 0L));
    }

    @Test
    void aPreviewStartsNothingEvenIfNothingWouldBeTruncated() {
        RecordValue.Outcome shown = ask("s1", new DaemonRequest.StartPreview(start(0), site.clock.get() + 60_000));
        assertThat(shown.message())
                .isEqualTo("would start a; no records written on the destination would be truncated");
        assertThat(isStarted()).isFalse();
        assertThat(ask("s2", start(0)).done()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 10})
    void noConfirmationStartsATopicThatTheSourceReplicatesFromThisCluster(long written) {
        site.source.position(new SourcePosition.Loop(List.of("back")));
        site.destination.write("a", 1, written);
        int revision = site.states.facts("m").revision();

        assertThat(List.of(ask("s1", start(1_000, true)), preview("s2", 1_000))).allSatisfy(outcome -> {
            assertThat(outcome.done()).isFalse();
            assertThat(outcome.details()).containsEntry("code", "MIRROR_LOOP");
            assertThat(outcome.message()).contains("mirror back").doesNotContain("stop", "--confirm");
        });
        assertThat(isStarted()).isFalse();
        assertThat(site.states.facts("m").revision()).isEqualTo(revision);
    }

    @Test
    void aStartIsRejectedIfTheSourcesStopOutlastsIt() {
        site.source.position(new SourcePosition.ReverseNotStopped("back", "STOPPING"));
        site.destination.write("a", 1, 10);

        assertThat(ask("s1", expiring()).details()).containsEntry("code", "REVERSE_NOT_STOPPED");
        assertThat(isStarted()).isFalse();
    }

    /** Leaves no time to wait for the source. */
    private DaemonRequest.StartRequest expiring() {
        return new DaemonRequest.StartRequest(
                List.of("a"),
                List.of(),
                7,
                false,
                false,
                10,
                DaemonRequest.StartRequest.EARLIEST,
                site.clock.get() + 4_000);
    }

    private RecordValue.Outcome preview(String id, long confirmedLoss) {
        return ask(id, new DaemonRequest.StartPreview(start(confirmedLoss), site.clock.get() + 60_000));
    }

    @Test
    void aConfirmedPreviewStillCountsTheRecords() {
        site.source.position(new SourcePosition.Known(5, 1_000, 0));
        site.destination.write("a", 0, 1_030);
        RecordValue.Outcome shown = preview("s1", 30);
        assertThat(shown.message()).startsWith("would start a; 30 records in 1 partition");
        assertThat(shown.details()).doesNotContainKey("would be rejected");
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 10})
    void anExistingTopicDoesNotStartWhileTheSourcesStateIsUnreadable(long written) {
        site.source.position(new SourcePosition.Unreadable("not authorized"));
        site.destination.write("a", 1, written);

        assertThat(List.of(
                        ask("s1", expiring()),
                        ask("s2", new DaemonRequest.StartPreview(expiring(), site.clock.get() + 4_000))))
                .allSatisfy(outcome -> {
                    assertThat(outcome.details()).containsEntry("code", "POSITION_UNREADABLE");
                    assertThat(outcome.message())
                            .contains("would truncate in a-0", "not authorized", "`mirrorctl check m`");
                });
        assertThat(isStarted()).isFalse();
    }

    @Test
    void aLogThatWouldBeEmptiedIsNotFencedWithoutConsent() {
        site.destination.write("a", 0, 30);

        assertThat(ask("s1", start(30)).message()).contains("a-0 would have to be emptied", "pass --overwrite-local");
        assertThat(isStarted()).isFalse();
    }

    @Test
    void aFailbackFencesNothingIfALogWouldBeEmptied() {
        truncationMeets(new Obstacle(Obstacle.Kind.FROM_SCRATCH, "broker 2 has compacted it"));
        assertThat(ask("s1", start(200)).message()).contains("a-0 would have to be emptied", "pass --overwrite-local");
        assertThat(isStarted()).isFalse();
    }

    @Test
    void aStartWaitsForAnElectionInTheSourcesStateTopic() {
        site.source.position(new SourcePosition.Unreadable("the source returned LEADER_NOT_AVAILABLE for it"));
        site.destination.write("a", 0, 1_200);
        site.topic.put(new RecordKey.Request("m", "s1"), start(200));
        // Each attempt reads the position twice.
        assertThat(Poll.until(Duration.ofSeconds(20), () -> site.source.positionRequests() > 2))
                .isTrue();

        site.source.position(new SourcePosition.Known(5, 1_000, 0));
        assertThat(ask("s1", start(200)).done()).isTrue();
    }

    /** The stop that cancelled it has the epoch of the source's, and the position of the switchover before. */
    @Test
    void aCancelledFailbackTakesNothingOver() {
        SourcePosition source = new SourcePosition.Known(5, 300, 0, 0, E, 0, OffsetGaps.NONE, null, false);
        assertThat(LocalRecords.isTakenOver(stopped(100), source)).isFalse();
        assertThat(LocalRecords.from(stopped(100), source)).isEqualTo(300);
    }

    @Test
    void aPreviewIsRejectedIfTheRecordsAreInTieredStorage() {
        site.source.position(new SourcePosition.Known(5, 1_000, 0));
        site.destination.write("a", 0, 1_200);
        site.destination.upload("a", 0, 1_000);
        assertThat(preview("s1", 200).done()).isTrue();
        site.destination.upload("a", 0, 1_001);
        assertThat(preview("s2", 200).details()).containsEntry("code", "UPLOADED_DATA");
    }

    @Test
    void aStartWhoseTruncationWouldWaitIsRejectedLikeItsPreview() {
        truncationMeets(new Obstacle(Obstacle.Kind.WAITS, "it is moving"));
        assertThat(preview("s1", 200).details()).containsEntry("code", "REPLICAS_NOT_READY");
        assertThat(ask("s2", start(200)).message()).contains("cannot yet truncate a-0 (it is moving)");
        assertThat(site.topic.<Boolean>ask(view -> view.desiredTopic("m", "a").isPresent()))
                .isFalse();
    }

    @Test
    void aPreviewPredictsAReplicationFromScratch() {
        truncationMeets(new Obstacle(Obstacle.Kind.FROM_SCRATCH, "broker 2 has compacted it"));
        assertThat(preview("s1", 200).details().get("replicate from scratch"))
                .startsWith("a-0 (broker 2 has compacted it)");
        assertThat(site.bridge.requests(Request.CheckTruncations.class).get(0).truncations())
                .containsExactly(new Truncation(A, 0, 1_000));
    }

    @Test
    void aPartitionThatWasEmptyAtTheStopIsNotReplicatedFromScratch() {
        truncationMeets(new Obstacle(Obstacle.Kind.FROM_SCRATCH, "broker 2 has compacted it"));
        site.source.position(new SourcePosition.Known(-1, 0, 0));
        assertThat(preview("s1", 1_200).details()).doesNotContainKey("replicate from scratch");
        assertThat(preview("s2", 0).message()).contains("--confirm-loss 1200");
        site.source.position(new SourcePosition.Absent());
        assertThat(preview("s3", 1_200).details()).containsKey("replicate from scratch");
    }

    private void truncationMeets(Obstacle obstacle) {
        site.source.position(new SourcePosition.Known(5, 1_000, 0));
        site.destination.write("a", 0, 1_200);
        site.bridge.obstacle(obstacle);
    }

    @Test
    void aPreviewChecksTheNodes() {
        site.topic.put(new RecordKey.Heartbeat(1), new RecordValue.Heartbeat(3, "h", "1", false, 0, "not linked"));
        RecordValue.Outcome shown = preview("s1", 0);
        assertThat(shown.done()).isFalse();
        assertThat(shown.details()).containsEntry("code", "NODES_WITHOUT_BRIDGE");
    }

    private void stopHere() {
        site.topic.put(
                new RecordKey.MirrorPartitionState("m", A, 0, 4, E),
                new RecordValue.MirrorPartitionState("a", stopped(100)));
    }

    @Test
    void theClusterThatTookOverIsPointedToTheFailback() {
        stopHere();
        site.destination.write("a", 0, 101);
        assertThat(preview("s1", 0).details())
                .as("before the first write")
                .containsEntry("taken over by the destination", "a");
        site.destination.write("a", 0, 131);
        assertThat(ask("s2", start(0)).message())
                .contains("do not start this mirror; run `mirrorctl plan failback m`")
                .endsWith("Only after a drill, confirm with --confirm-loss 30");
    }

    @Test
    void aSourceThatTookTheTopicBackReversesTheDirection() {
        stopHere();
        site.source.position(new SourcePosition.Known(E, 120, 0));
        site.destination.write("a", 0, 131);
        RecordValue.Outcome shown = preview("s1", 0);
        assertThat(shown.details()).containsEntry("taken over by the destination", "");
        assertThat(shown.message()).endsWith("--confirm-loss 11").doesNotContain("drill");
    }

    private void group(String name, long offset, GroupList.Kind kind) {
        site.groups.commit(name, new TopicPartition("a", 0), new CommittedOffset(offset, -1, ""));
        site.groups.kind(name, kind);
    }

    @Test
    void anActiveGroupNeedsConsentEvenIfOnlyTheMarkIsTruncated() {
        stopHere();
        site.destination.write("a", 0, 101);
        group("running", 100, GroupList.Kind.ACTIVE);
        RecordValue.Outcome refused = ask("s1", start(0));
        assertThat(refused.details())
                .containsEntry("code", "ACTIVE_CONSUMERS")
                .containsEntry("groups with active members", "running");
        assertThat(refused.message()).endsWith("Only after a drill, stop those consumers or pass --confirm-consumers");
        assertThat(preview("s2", 0).details()).containsEntry("would be rejected", "ACTIVE_CONSUMERS");
        assertThat(isStarted()).isFalse();
        assertThat(ask("s3", start(0, true)).done()).isTrue();
    }

    @Test
    void groupsWithoutMembersAndGroupsThatCannotBeCheckedAreOnlyNamed() {
        stopHere();
        site.destination.write("a", 0, 101);
        group("past", 101, GroupList.Kind.EMPTY);
        group("level", 100, GroupList.Kind.EMPTY);
        site.groups.problem("broker 2 did not list its groups");
        RecordValue.Outcome started = ask("s1", start(0));
        assertThat(started.done()).isTrue();
        assertThat(started.details())
                .containsEntry("groups past the truncation offset", "past")
                .containsEntry("groups not checked", "broker 2 did not list its groups");
    }

    private static Recorded stopped(long mark) {
        return stopped(mark, Memory.beginning(null));
    }

    private static Recorded stopped(long mark, Memory memory) {
        return new Recorded(
                new EffectId(4, E, 9),
                StateName.STOPPED,
                "",
                StateName.STOPPED,
                memory,
                -1,
                new Position("source", 5, mark, E, 0),
                E,
                mark,
                null,
                0,
                -1,
                0);
    }

    @Test
    void localRecordsBeginAtTheLaterOfBothStops() {
        SourcePosition absent = new SourcePosition.Absent();
        assertThat(LocalRecords.from(null, absent)).as("never a mirror").isZero();
        assertThat(LocalRecords.from(stopped(100), absent))
                .as("after a failover")
                .isEqualTo(101);
        assertThat(LocalRecords.from(null, new SourcePosition.Known(5, 60, 0)))
                .as("the former source")
                .isEqualTo(60);
        assertThat(LocalRecords.from(stopped(100), new SourcePosition.Known(E, 300, 0)))
                .as("the source mirrored the destination after that stop")
                .isEqualTo(300);
        assertThat(LocalRecords.from(stopped(100), new SourcePosition.Known(5, 60, 0)))
                .as("and before it")
                .isEqualTo(101);
    }

    @Test
    void theLmoOrdersTheStopOfAnExpiredLog() {
        SourcePosition later = new SourcePosition.Known(-1, 300, 0);
        assertThat(LocalRecords.from(stopped(100), later)).isEqualTo(300);
        assertThat(LocalRecords.isTakenOver(stopped(100), later)).isFalse();

        SourcePosition earlier = new SourcePosition.Known(-1, 100, 0);
        assertThat(LocalRecords.from(stopped(100), earlier)).isEqualTo(101);
        assertThat(LocalRecords.isTakenOver(stopped(100), earlier)).isTrue();
    }

    @Test
    void theGapOfACancelledFailbackIsConfirmedButNotCountedAsRecords() {
        Recorded cancelled =
                stopped(1_000_300, Memory.beginning(null).withOffsetGaps(new OffsetGaps(List.of(), 1_000_000)));
        site.topic.put(
                new RecordKey.MirrorPartitionState("m", A, 0, 4, E),
                new RecordValue.MirrorPartitionState("a", cancelled));
        site.source.position(new SourcePosition.Known(5, 300, 0, 0, E, 0, OffsetGaps.NONE, null, false));
        site.destination.write("a", 0, 1_000_308);

        assertThat(ask("s1", start(8)).message())
                .startsWith("8 records in 1 partition")
                .contains("also counts 1000000 unused offsets", "--confirm-loss 1000008");
    }
}
