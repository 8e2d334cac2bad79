// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.switchover;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.cli.base.command.NamedCluster;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.cli.fake.Surveys;
import io.kmirrord.cli.fake.VerbFixture;
import io.kmirrord.model.view.BridgeCondition;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Rehearsal;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** East mirrors the topic orders from west, which has no state topic yet. */
final class FirstSwitchoverTest {
    private final FakeCluster east = new FakeCluster();
    private final FakeCluster west = new FakeCluster();

    @TempDir
    Path dir;

    @BeforeEach
    void mirror() throws IOException {
        Files.writeString(dir.resolve("clusters"), "east.bootstrap.servers=e:9092\nwest.bootstrap.servers=w:9092\n");
        east.state.clusterId("east-id");
        west.state.clusterId("west-id");
        east.connectTo("w:9092", west);
        west.removeStateTopic();
        List<String> topics = List.of("orders");
        east.state.seed(
                new StateRecord(
                        new RecordKey.Mirror("west", 1, "op-0"),
                        new RecordValue.Mirror(
                                Map.of("source.profile", "west"),
                                topics,
                                List.of(),
                                topics,
                                "west-id",
                                1,
                                false,
                                1,
                                0)),
                Samples.desired("west", "orders", Desired.MIRRORING),
                Samples.state("west", "orders", 0, StateName.MIRRORING, 4));
        List.of(east, west).forEach(cluster -> cluster.topics.put("orders", Samples.facts("orders", 1)));
        Surveys.coordinate(east);
        respond(east, true, "level");
    }

    private static void respond(FakeCluster cluster, boolean done, String message) {
        cluster.state.react(record -> record.key() instanceof RecordKey.Request key && record.value() != null
                ? List.of(new StateRecord(
                        new RecordKey.RequestOutcome(key.mirror(), key.requestId()),
                        new RecordValue.Outcome(done, message, 1, FakeCluster.NOW_MS, Map.of())))
                : List.of());
    }

    private String run(int exitCode, String line) {
        FakeCluster.Run run = east.runIn(
                Map.of(NamedCluster.FILE_VARIABLE, dir.resolve("clusters").toString()),
                ("--cluster east " + line).split(" ", -1));
        assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(exitCode);
        return run.out() + run.err();
    }

    @Test
    void thePlanComparesLagAndGroupsWithoutTouchingTheSource() {
        assertThat(run(ExitCode.OK, "plan switchover west"))
                .contains(
                        "would create the state topics on west",
                        "were not checked",
                        "--prepare",
                        "mirrorctl --cluster east promote west");
        respond(east, false, "group billing has members on both clusters");
        for (String line : List.of("plan switchover west", "switchover west --dry-run")) {
            assertThat(run(ExitCode.REFUSED, line)).contains(CliError.NO_SWITCHOVER.number(), "group billing");
        }
        assertThat(west.createAsked()).isFalse();
    }

    @Test
    void aTopicThatARunningBridgeOfTheSourceDoesNotAllowIsRejectedBeforeTheHold() {
        Surveys.coordinate(west);
        west.brokers = Set.of(1);
        respond(west, true, "ok");
        BridgeCondition bridge = new BridgeCondition("0.8.0", List.of(), List.of(), Map.of(), List.of("pay*"));
        west.state.seed(new StateRecord(
                new RecordKey.Heartbeat(9),
                new RecordValue.Heartbeat(
                        1,
                        "h",
                        "0.8.0",
                        true,
                        FakeCluster.NOW_MS - 2_000,
                        "",
                        null,
                        List.of(),
                        Map.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        Rehearsal.NONE,
                        bridge,
                        -1)));

        for (String line : List.of("plan switchover west --prepare", "switchover west --yes")) {
            assertThat(run(ExitCode.REFUSED, line)).contains("topics.allowed lacks orders on node 9 of west");
        }
        assertThat(west.state.written())
                .extracting(StateRecord::value)
                .noneMatch(value -> value instanceof DaemonRequest.HoldRequest hold
                        && !hold.topicIds().isEmpty());
    }

    @Test
    void aPreparedPlanAlsoChecksTheSourcesDaemons() {
        Surveys.coordinate(west);
        west.brokers = Set.of(1);
        respond(west, true, "ok");
        assertThat(run(ExitCode.OK, "plan switchover west --prepare"))
                .contains("the way back is prepared; no topic was moved")
                .doesNotContain("were not checked", "nothing written", "Next:");
        west.restoreStateTopic();
        assertThat(run(ExitCode.OK, "plan switchover west --prepare")).doesNotContain("nothing written", "Next:");
        assertThat(run(ExitCode.OK, "plan switchover west")).contains("nothing written", "Next: to proceed");
        assertThat(west.state.written())
                .extracting(StateRecord::value)
                .anyMatch(DaemonRequest.CheckRequest.class::isInstance)
                .noneMatch(value -> value instanceof DaemonRequest.HoldRequest hold
                        && !hold.topicIds().isEmpty());
    }

    @Test
    void aPrincipalThatMayNotBeMovedIsRejectedBeforeAnyHold() {
        Surveys.coordinate(west);
        west.brokers = Set.of(1);
        west.state.react(record -> record.key() instanceof RecordKey.Request key
                        && record.value() instanceof DaemonRequest.HoldRequest hold
                ? List.of(new StateRecord(
                        new RecordKey.RequestOutcome(key.mirror(), key.requestId()),
                        new RecordValue.Outcome(
                                hold.moved().isEmpty(), "moves.allowed", 1, FakeCluster.NOW_MS, Map.of())))
                : List.of());

        assertThat(run(CliError.BAD_CLIENTS.exitCode(), "switchover west --yes --move-principal User:payroll"))
                .contains(CliError.BAD_CLIENTS.number(), "moves.allowed");
        assertThat(west.state.written())
                .extracting(StateRecord::value)
                .noneMatch(value -> value instanceof DaemonRequest.HoldRequest hold
                        && !hold.topicIds().isEmpty());
    }

    @Test
    void transactionalIdsAreUnknownIfTheCoordinatorDoesNotListThem() {
        assertThat(run(ExitCode.OK, "plan switchover west")).contains("transactional ids to restart: unknown");
    }

    @Test
    void anotherClusterIsNotPrepared() {
        west.state.clusterId("north-id");
        run(ExitCode.REFUSED, "plan switchover west --prepare");
        assertThat(west.createAsked()).isFalse();
    }

    @Test
    void aMissingPermissionIsNotReportedAsAMissingInstallation() {
        west.failOpening(() -> CliError.NOT_AUTHORIZED.with("CREATE on __mirror_state"));
        assertThat(run(ExitCode.PERMISSION, "switchover west --yes"))
                .contains(CliError.NOT_AUTHORIZED.number(), "CREATE on __mirror_state");
    }

    @Test
    void aDaemonThatNeverReportedMayLackAPermission() {
        west.brokers = Set.of(7);
        assertThat(run(ExitCode.REFUSED, "switchover west --yes --timeout 10ms"))
                .containsSubsequence(
                        "KM2031", "node 7", "permission", "docs/reference/permissions.md", "what to do", "/readyz");
    }

    @Test
    void aSourceWithoutKmirrordPointsToPromote() {
        assertThat(run(ExitCode.USAGE, "switchover west --yes --peer hosted"))
                .contains("hosted", "`mirrorctl --cluster east promote west`");
        assertThat(west.createAsked()).isFalse();
        assertThat(run(ExitCode.REFUSED, "switchover west --yes --timeout 10ms"))
                .contains("KM2031", "`mirrorctl --cluster east promote west`");
        assertThat(east.state.written()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"COMMITTED, SWITCHOVER_INCOMPLETE", "RELEASED, NO_SWITCHOVER"})
    void onlyARejectionBeforeTheCommitSaysThatNothingWasChanged(Hold.Step step, CliError error) {
        west.restoreStateTopic();
        Surveys.coordinate(west);
        west.brokers = Set.of(1);
        west.topics.put("orders", Samples.facts("orders", 1, 1));
        Map<String, String> holds = Map.of(
                new Hold(1, step, 0, "west", "east-id").toText(),
                Samples.id("orders").toString());
        west.state.react(record -> record.key() instanceof RecordKey.Request key && record.value() != null
                ? List.of(new StateRecord(
                        new RecordKey.RequestOutcome(key.mirror(), key.requestId()),
                        new RecordValue.Outcome(true, "ok", 1, FakeCluster.NOW_MS, holds)))
                : List.of());
        assertThat(run(error.exitCode(), "switchover west --yes")).contains(error.number(), "has 2 partitions");
    }

    @Test
    void aPatternWithoutATopicIsLeftOutOfTheSourceCheck() {
        List<String> patterns = List.of("ord.*", "deleted-.*");
        east.state.seed(new StateRecord(
                new RecordKey.Mirror("west", 2, "op-0"),
                new RecordValue.Mirror(
                        Map.of("source.profile", "west"), patterns, List.of(), patterns, "west-id", 1, false, 1, 0)));
        Surveys.coordinate(west);
        west.brokers = Set.of(1);
        respond(west, true, "ok");
        assertThat(run(ExitCode.OK, "plan switchover west --prepare")).contains("replicate deleted-.*, ord.*");
        assertThat(VerbFixture.written(west, DaemonRequest.CheckRequest.class))
                .flatExtracting(DaemonRequest.CheckRequest::includes)
                .containsExactly("ord.*");
    }
}
