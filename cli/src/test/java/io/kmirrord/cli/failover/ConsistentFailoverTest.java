// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failover;

import static io.kmirrord.cli.fake.VerbFixture.obey;
import static io.kmirrord.cli.fake.VerbFixture.refused;
import static io.kmirrord.cli.fake.VerbFixture.west;
import static io.kmirrord.cli.fake.VerbFixture.written;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.io.Json;
import io.kmirrord.cli.base.plan.DesiredStateVerb;
import io.kmirrord.cli.base.plan.Operator;
import io.kmirrord.cli.base.plan.Patterns;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.FakeCluster.Run;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.cli.fake.Surveys;
import io.kmirrord.cli.fake.VerbFixture;
import io.kmirrord.cli.mirror.DesiredStatePlan;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.view.BridgeCondition;
import io.kmirrord.model.view.Coordinated;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.DaemonRequest.ConsistentFailover;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.RecordValue.Outcome;
import io.kmirrord.model.view.RecoveryPoint;
import io.kmirrord.model.view.Rehearsal;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Memory;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.Rewind;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.testkit.mirror.StateValues;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ConsistentFailoverTest {
    private static final RecoveryPoint POINT = new RecoveryPoint(
            FakeCluster.NOW_MS - 1_500,
            1_200,
            7,
            2,
            340,
            3,
            List.of("bank-1", "bank-\u001b[2J"),
            4,
            List.of("topic audit"));
    private static final Outcome FOUND = new Outcome(true, "found", 1, FakeCluster.NOW_MS, POINT.details());
    private static final Rewind CLOSED = new Rewind(Map.of(0, new Rewind.Target(1_200, 5, List.of(9L))), false);

    private final FakeCluster cluster = west();

    @BeforeEach
    void setUp() {
        enable(cluster);
    }

    static void enable(FakeCluster cluster) {
        cluster.state.seed(new StateRecord(
                new RecordKey.Mirror("west", 2, "op-0"),
                new RecordValue.Mirror(
                        Map.of(
                                "source.bootstrap.servers",
                                "source:9092",
                                MirrorSettings.CONSISTENT,
                                "true",
                                "failover.offset.gap",
                                "0"),
                        List.of("orders", "users"),
                        List.of(),
                        null,
                        Samples.GENERATION - 1,
                        false,
                        Samples.GENERATION - 1)));
        Surveys.coordinate(cluster);
    }

    private static Outcome notDone(String code, String message) {
        return new Outcome(false, message, 1, FakeCluster.NOW_MS, Map.of("code", code));
    }

    /** Returns the desired state STOPPED of a topic, and the given state of all its partitions. */
    private static List<StateRecord> stopped(String topic, @Nullable Rewind rewind, StateName state) {
        List<StateRecord> records = new ArrayList<>();
        records.add(new StateRecord(
                new RecordKey.MirrorTopic("west", topic, Samples.GENERATION, 1, "coordinator"),
                StateValues.topic(Samples.id(topic), Desired.STOPPED, false, false, 1)
                        .withRewind(rewind)));
        for (int partition = 0; partition < (topic.equals("orders") ? 2 : 1); partition++) {
            records.add(Samples.state("west", topic, partition, state, 10));
        }
        return records;
    }

    private static List<StateRecord> both(Rewind rewind, StateName state) {
        return Stream.of("orders", "users")
                .flatMap(topic -> stopped(topic, rewind, state).stream())
                .toList();
    }

    private void heartbeat(long beat, long ageMs) {
        cluster.state.seed(new StateRecord(
                new RecordKey.Heartbeat(1),
                StateValues.heartbeat(beat, "host-1", "0.7.0", true, FakeCluster.NOW_MS - ageMs, "", null, List.of())));
    }

    private void seed(List<StateRecord> records) {
        records.forEach(cluster.state::seed);
    }

    /** A coordinator that writes the records for a real failover, and responds unless the outcome is null. */
    private void respond(@Nullable Outcome outcome, List<StateRecord> written) {
        cluster.state.react(record -> {
            if (!(record.key() instanceof RecordKey.Request key
                    && record.value() instanceof ConsistentFailover request)) {
                return List.of();
            }
            return Stream.concat(
                            request.preview() ? Stream.empty() : written.stream(),
                            Stream.ofNullable(outcome)
                                    .map(one -> new StateRecord(
                                            new RecordKey.RequestOutcome("west", key.requestId()), one)))
                    .toList();
        });
    }

    private Run failover(String... more) {
        return cluster.run(Stream.concat(Stream.of("failover", "west", "--consistent"), Stream.of(more))
                .toArray(String[]::new));
    }

    @Test
    void aWrongClockDoesNotDelayTheRequest() {
        respond(FOUND, both(new Rewind(Map.of(), true), StateName.STOPPED));
        heartbeat(99, -40_000);
        List<Integer> requestsAtEachWait = new ArrayList<>();
        cluster.insteadOfAwaitingHeartbeats = () -> requestsAtEachWait.add(
                written(cluster, ConsistentFailover.class).size());

        assertThat(failover("--yes").exitCode()).isZero();
        assertThat(requestsAtEachWait).containsOnly(1);
    }

    private static void assertError(Run run, CliError error, int exitCode, String... texts) {
        assertThat(run.err()).contains(error.number()).contains(texts);
        assertThat(run.exitCode()).isEqualTo(exitCode);
    }

    @Test
    void thePlanShowsTheRecoveryPointAndLeavesNoRecord() throws IOException {
        respond(FOUND, List.of());
        List<StateRecord> before = cluster.state.view().records();
        Run run = cluster.run("plan", "failover", "west", "--consistent");
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        assertThat(run.out())
                .contains(
                        "recovery point: 2026-12-01T11:59:58.500Z; extra loss: 7 committed transactions, about 1,200 ms",
                        "would salvage and truncate 340 offsets in 2 partitions",
                        "a plain failover would tear at least 3 transactions",
                        "bank-1",
                        "not covered: topic audit")
                .doesNotContain("\u001b");
        assertThat(failover("--dry-run").out()).isEqualTo(run.out());
        assertThat(point(cluster.run("plan", "failover", "west", "--consistent", "-o", "json")))
                .isEqualTo(POINT);
        assertThat(written(cluster, ConsistentFailover.class)).hasSize(3).allMatch(ConsistentFailover::preview);
        assertThat(cluster.state.view().records()).containsExactlyInAnyOrderElementsOf(before);
    }

    private static RecoveryPoint point(Run run) throws IOException {
        return Json.MAPPER.treeToValue(Json.MAPPER.readTree(run.out()).get("recoveryPoint"), RecoveryPoint.class);
    }

    @Test
    void aFailoverIsPreviewedConfirmedAndRecorded() throws IOException {
        respond(FOUND, both(CLOSED.opened(), StateName.STOPPED));
        cluster.type("east");
        assertError(failover(), CliError.NOT_AGREED, ExitCode.REFUSED, "orders, users", "recovery point: 2026");
        assertThat(written(cluster, ConsistentFailover.class)).singleElement().matches(ConsistentFailover::preview);

        cluster.type("west");
        Run run = failover("-o", "json");
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        assertThat(point(run)).isEqualTo(POINT);
        assertThat(run.out()).contains("salvaged and truncated 340 offsets in 2 partitions");
        assertThat(written(cluster, RecordValue.MirrorTopic.class)).isEmpty();
        assertThat(cluster.run("history", "west").out())
                .contains("failover --consistent west by ada", "all 3 partitions are done", "recovery point: 2026")
                .as("two of the three markers are commits")
                .contains("transactions aborted: 1");
    }

    @Test
    void aConsistentDrillIsRecordedUnlessItIsRejected() {
        respond(notDone(ConsistentFailover.NO_RECOVERY_POINT, "none"), List.of());
        assertThat(failover("--drill", "--yes").exitCode()).isEqualTo(ExitCode.REFUSED);
        assertThat(cluster.state.view().drills("west")).isEmpty();
        respond(FOUND, both(CLOSED.opened(), StateName.STOPPED));
        assertThat(failover("--drill", "--yes").exitCode()).isEqualTo(ExitCode.OK);
        assertThat(cluster.state.view().drilled("west")).containsExactly("orders", "users");
    }

    @Test
    void aCompletedFailoverCanBeRepeatedAndIsNotAbandoned() {
        seed(both(CLOSED.opened(), StateName.STOPPED));
        respond(new Outcome(true, "completed earlier", 1, FakeCluster.NOW_MS, Map.of()), List.of());
        Run run = failover();
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        assertThat(run.out()).contains("all 3 partitions are done", "completed earlier");
        assertThat(cluster.run("failover", "west").out())
                .contains("all 3 partitions")
                .doesNotContain("abandons");
        assertThat(written(cluster, RecordValue.MirrorTopic.class)).isEmpty();
    }

    @Test
    void withoutARecoveryPointNothingIsStopped() {
        respond(notDone(ConsistentFailover.NO_RECOVERY_POINT, "orders-1 lags"), List.of());
        for (Run run :
                List.of(cluster.run("plan", "failover", "west", "--consistent"), failover(), failover("--yes"))) {
            assertError(
                    run,
                    CliError.NO_RECOVERY_POINT,
                    ExitCode.REFUSED,
                    "nothing was changed: orders-1 lags",
                    "catch up",
                    "--exclude",
                    "`mirrorctl failover west --accept TORN_TRANSACTIONS`");
        }
        assertThat(written(cluster, RecordValue.MirrorTopic.class)).isEmpty();
        assertThat(cluster.run("history", "west").out()).containsOnlyOnce("REJECTED (KM2040): orders-1 lags");
    }

    @Test
    void pendingStartsAreWithdrawnAndARejectionReportsIt() {
        RecordKey.Request start = new RecordKey.Request("west", "start");
        cluster.state.seed(new StateRecord(
                start, new DaemonRequest.StartRequest(List.of(), List.of(), 1, false, false, 0, -2, Long.MAX_VALUE)));
        respond(notDone(ConsistentFailover.NO_RECOVERY_POINT, "orders-1 lags"), List.of());
        assertThat(failover("--yes").err()).contains("nothing was changed except to withdraw 1 pending start request");
        assertThat(cluster.state.view().get(start)).isEmpty();
    }

    @Test
    void anImpossibleFailoverIsRejectedBeforeAnyRequest() {
        FakeCluster plain = west();
        refused(
                plain,
                plain.run("failover", "west", "--consistent"),
                CliError.NO_RECOVERY_POINT,
                "no journal",
                "without --consistent");
        refused(cluster, failover("--degraded"), CliError.CONTRADICTION, "--degraded");
        refused(cluster, failover("--no-wait"), CliError.CONTRADICTION, "--no-wait");
        assertThat(cluster.run("stop", "west", "--consistent").exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(cluster.run("plan", "promote", "west", "--consistent").exitCode())
                .isEqualTo(ExitCode.USAGE);
        seed(stopped("users", null, StateName.STOPPED));
        refused(cluster, failover("--topics", "users"), CliError.NO_RECOVERY_POINT, "none of the selected topics");
    }

    @Test
    void theRequestWaitsForACoordinatorThatIsDown() {
        heartbeat(3, 60_000);
        assertError(failover("--timeout", "10ms"), CliError.NO_PREVIEW, ExitCode.TIMEOUT, "nothing was changed");
        assertThat(cluster.state.view().openRequests("west", 0)).isEmpty();
        assertError(
                failover("--yes", "--timeout", "10ms"),
                CliError.FAILOVER_UNFINISHED,
                ExitCode.TIMEOUT,
                "may still start or be running",
                "sent its last heartbeat 60 s ago");
        assertThat(cluster.state.view().openRequests("west", 0)).hasSize(1);
    }

    @Test
    void anUnfinishedFailoverIsATimeout() {
        respond(notDone(ConsistentFailover.UNFINISHED, "waiting for orders-1"), both(CLOSED, StateName.STOPPING));
        assertError(
                failover("--yes"),
                CliError.FAILOVER_UNFINISHED,
                ExitCode.TIMEOUT,
                "continues in the background: waiting for orders-1",
                "repeat the command");
        respond(null, List.of());
        assertError(
                failover("--timeout", "10ms"),
                CliError.FAILOVER_UNFINISHED,
                ExitCode.TIMEOUT,
                "it has started for orders, users");
        respond(notDone("INTERNAL", "a write failed"), List.of());
        assertError(failover(), CliError.FAILOVER_UNFINISHED, ExitCode.TIMEOUT, "a write failed");
        respond(FOUND, both(CLOSED.opened(), StateName.STOPPING));
        Run run = failover("--timeout", "10ms");
        assertThat(run.exitCode()).isEqualTo(ExitCode.TIMEOUT);
        assertThat(run.out()).contains("0 of 3 partitions done", "repeat the command");
    }

    @Test
    void stoppedPartitionsWithoutAnOpenedRewindAreNotASuccess() {
        seed(stopped("orders", CLOSED.opened(), StateName.STOPPED));
        respond(FOUND, stopped("users", null, StateName.STOPPED));
        Run run = failover("--yes");
        assertThat(run.exitCode()).isEqualTo(ExitCode.PARTIAL);
        assertThat(run.out())
                .contains("not transactionally consistent")
                .containsPattern("users-0 .*without the guarantee");
    }

    @Test
    void aTopicThatWasStoppedEarlierIsNamed() {
        seed(stopped("users", null, StateName.STOPPED));
        respond(FOUND, stopped("orders", CLOSED.opened(), StateName.STOPPED));
        Run run = failover("--yes");
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        assertThat(run.out()).contains("all 2 partitions are done", "stopped earlier: users");
    }

    @Test
    void anAbandonedFailoverFails() {
        respond(notDone(ConsistentFailover.ABANDONED, "users was opened"), both(CLOSED, StateName.STOPPING));
        Run run = failover("--yes");
        assertThat(run.exitCode()).isEqualTo(ExitCode.PARTIAL);
        assertThat(run.out()).contains("not consistent: users was opened");
        assertThat(cluster.run("history", "west").out()).contains("NOT COMPLETED", "users was opened");
    }

    @ParameterizedTest
    @ValueSource(strings = {"failover", "stop"})
    void aPlainStopAbandonsAnUnfinishedFailover(String verb) {
        seed(both(CLOSED, StateName.STOPPING));
        obey(cluster, StateName.STOPPED);
        Run run = cluster.run(verb, "west");
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        assertThat(List.of(run.err(), run.out()))
                .allMatch(text -> text.contains("abandons the unfinished consistent failover of orders, users"));
        assertThat(cluster.state.view().topics("west").values())
                .hasSize(2)
                .allMatch(topic ->
                        topic.state() == Desired.STOPPED && topic.desired().rewind() == null);
    }

    @Test
    void otherCommandsLeaveAnUnfinishedFailoverAlone() {
        seed(both(CLOSED, StateName.STOPPING));
        refused(cluster, cluster.run("promote", "west"), CliError.FAILOVER_IN_PROGRESS, "orders, users");
        DesiredStatePlan switchover =
                new DesiredStatePlan(DesiredStateVerb.SWITCHOVER, "west", Patterns.parse(List.of()));
        assertThatThrownBy(() ->
                        switchover.decide(cluster.state.view(), new Stamp("op", 1, new Operator("ada", "host", "1"))))
                .hasMessageContaining(CliError.FAILOVER_IN_PROGRESS.number());
        cluster.state.seed(Samples.record(
                "west",
                "users",
                0,
                Samples.recorded(
                        StateName.FAILED,
                        Samples.GENERATION,
                        11,
                        new Failure(FailureCode.REPLICAS_LAG, "broker 3"),
                        9,
                        -1)));
        assertThat(cluster.run("recover", "west", "--no-wait").exitCode()).isEqualTo(ExitCode.OK);
        assertThat(written(cluster, RecordValue.MirrorTopic.class))
                .singleElement()
                .extracting(RecordValue.MirrorTopic::rewind)
                .isEqualTo(CLOSED);
    }

    @Test
    void describeShowsAFailedSearchAsAFindingAndNotAsASkippedItem() {
        VerbFixture.caughtUp(cluster);
        cluster.state.seed(
                new StateRecord(
                        new RecordKey.Heartbeat(1),
                        new RecordValue.Heartbeat(
                                3,
                                "host-1",
                                "0.7.0",
                                true,
                                FakeCluster.NOW_MS,
                                "",
                                null,
                                List.of(),
                                Map.of(
                                        "west",
                                        new Coordinated(
                                                9_000,
                                                Map.of(RecoveryPoint.SUBJECT, new Coordinated.Round(-1, 60_000)))),
                                List.of(),
                                List.of(),
                                List.of(),
                                Rehearsal.NONE,
                                BridgeCondition.NONE,
                                -1)),
                new StateRecord(
                        new RecordKey.SyncReport("west", RecoveryPoint.SUBJECT, 1),
                        new RecordValue.SyncReport(
                                List.of(new Skipped("mirror", "west", "NO_RECOVERY_POINT", "orders-1 lags")),
                                Map.of("NO_RECOVERY_POINT", 1),
                                1)));
        assertThat(cluster.run("describe", "west").out())
                .contains(
                        "no consistent recovery point (orders-1 lags) [NO_RECOVERY_POINT]",
                        "plan failover west --consistent")
                .doesNotContain("not synced");
    }

    @Test
    void describeExplainsAPartitionThatWaitsToOpen() {
        seed(both(CLOSED, StateName.STOPPING));
        cluster.state.seed(Samples.record(
                "west",
                "users",
                0,
                new Recorded(
                        new EffectId(Samples.GENERATION, Samples.EPOCH, 11),
                        StateName.STOPPING,
                        "AWAITING_OPEN",
                        StateName.STOPPING,
                        Memory.beginning(null),
                        -1,
                        null,
                        -1,
                        -1,
                        null,
                        0,
                        -1,
                        FakeCluster.NOW_MS)));
        assertThat(cluster.run("describe", "west").out())
                .contains("waiting for the other partitions and the group offsets");
    }
}
