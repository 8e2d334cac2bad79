// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.command.NamedCluster;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.fake.FakeAuthorizer;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.cli.fake.Surveys;
import io.kmirrord.model.assessment.Risk;
import io.kmirrord.model.permission.Feature;
import io.kmirrord.model.permission.MissingGrant;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Role;
import io.kmirrord.model.permission.Scope;
import io.kmirrord.model.view.CheckOutcome;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.PermissionOutcome;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.SourceProblem;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.testkit.junit.Golden;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** East mirrors the topic orders from west. Both have an authorizer, and the caller is an operator on both. */
final class MissingPermissionsTest {
    private static final String EAST = "e:9092";
    private static final String WEST = "w:9092";
    private static final Scope SCOPE = Scope.of(List.of("orders"), List.of(".*"), Feature.defaults());
    private static final MissingGrant ALTER =
            new MissingGrant(Role.DAEMON, "User:kmirrord", true, Permission.ALTER_TOPICS.on("orders"));
    private static final MissingGrant QUOTAS =
            new MissingGrant(Role.MIRROR, "", false, Permission.DESCRIBE_CLUSTER_CONFIGS.onCluster());

    private final FakeCluster east = new FakeCluster();
    private final FakeCluster west = new FakeCluster();

    @TempDir
    Path dir;

    @BeforeEach
    void mirror() throws IOException {
        Files.writeString(
                dir.resolve("clusters"), "east.bootstrap.servers=" + EAST + "\nwest.bootstrap.servers=" + WEST);
        east.state.clusterId("east-id");
        west.state.clusterId("west-id");
        east.connectTo(WEST, west);
        define(1, Map.of("source.profile", "west"));
        east.state.seed(
                Samples.desired("west", "orders", Desired.MIRRORING),
                Samples.state("west", "orders", 0, StateName.MIRRORING, 4));
        for (FakeCluster cluster : List.of(east, west)) {
            cluster.topics.put("orders", Samples.facts("orders", 1));
            cluster.brokers = Set.of(1);
            Surveys.coordinate(cluster);
            respond(cluster, Optional.empty());
        }
        for (String servers : List.of(EAST, WEST)) {
            east.authorizer.allow(servers, FakeAuthorizer.CALLER, Permission.grants(SCOPE, Role.OPERATOR));
            east.authorizer.allow(servers, "User:recovery", Permission.grants(SCOPE, Role.RECOVERY));
        }
    }

    private void define(int revision, Map<String, String> config) {
        List<String> topics = List.of("orders");
        east.state.seed(new StateRecord(
                new RecordKey.Mirror("west", revision, "op-0"),
                new RecordValue.Mirror(config, topics, List.of(), topics, "west-id", 1, false, 1, 0)));
    }

    private static void respond(FakeCluster cluster, Optional<CheckOutcome.Start> start, MissingGrant... missing) {
        Map<String, String> details = new CheckOutcome(
                        Map.of(), "", start, new PermissionOutcome(List.of(missing), List.of(), "source:9093"))
                .details();
        respond(cluster, details);
    }

    private static void respond(FakeCluster cluster, Map<String, String> details) {
        cluster.state.react(record -> record.key() instanceof RecordKey.Request key && record.value() != null
                ? List.of(new StateRecord(
                        new RecordKey.RequestOutcome(key.mirror(), key.requestId()),
                        new RecordValue.Outcome(
                                true,
                                "1 topic",
                                1,
                                FakeCluster.NOW_MS,
                                record.value() instanceof DaemonRequest.CheckRequest ? details : Map.of())))
                : List.of());
    }

    private FakeCluster.Run runAny(String line) {
        return east.runIn(
                Map.of(NamedCluster.FILE_VARIABLE, dir.resolve("clusters").toString()),
                ("--cluster east " + line).split(" ", -1));
    }

    private String run(int exitCode, String line) {
        FakeCluster.Run run = runAny(line);
        assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(exitCode);
        return run.out() + run.err();
    }

    @Test
    void theGeneratedGrantsLeaveNothingToList() {
        for (String line :
                List.of("check west", "plan switchover west", "create b --source west --topics orders --check")) {
            assertThat(run(ExitCode.OK, line)).doesNotContain("Missing permissions");
        }
    }

    @Test
    void oneRunListsEveryRoleInOneBlockForEachCluster() throws IOException {
        respond(east, Optional.empty(), ALTER, QUOTAS);
        east.authorizer.allow(WEST, FakeAuthorizer.CALLER, List.of());
        east.authorizer.allow(EAST, "User:recovery", List.of());
        String printed = run(ExitCode.PARTIAL, "check west");
        Golden.check(
                "check-permissions.txt",
                printed.substring(printed.indexOf("Missing permissions on"), printed.indexOf("check west: waiting")));
        assertThat(run(ExitCode.PARTIAL, "check west -o json"))
                .containsIgnoringWhitespaces(
                        "\"role\": \"DAEMON\", \"principal\": \"User:kmirrord\", \"need\": \"REQUIRED\"");
    }

    @Test
    void onlyTheRequiredPermissionsOfTheDaemonsPreventACreation() {
        String create = "create b --source west --topics orders --check";
        respond(east, Optional.empty(), ALTER);
        assertThat(run(ExitCode.REFUSED, create)).contains("nothing was created", "--operation Alter --topic orders");

        respond(east, Optional.of(new CheckOutcome.Rejected(null, "no quorum")), ALTER, QUOTAS);
        assertThat(run(ExitCode.REFUSED, create))
                .contains("no quorum", "--operation Alter --topic orders", "--operation DescribeConfigs --cluster");

        respond(east, Optional.empty(), QUOTAS);
        east.authorizer.allow(WEST, FakeAuthorizer.CALLER, List.of());
        assertThat(run(ExitCode.OK, create)).contains("Missing permissions on west", "# the caller: required");
    }

    @Test
    void aCallerThatCannotOpenTheStateTopicGetsAllItsGrants() {
        east.authorizer.allow(EAST, FakeAuthorizer.CALLER, List.of());
        east.failOpening(() -> CliError.NOT_AUTHORIZED.with("describing topic __mirror_state"));
        assertThat(run(ExitCode.PERMISSION, "check west"))
                .contains("--topic __mirror_state", "--topic __mirror_progress", "--operation Describe --cluster");
        assertThat(run(ExitCode.PERMISSION, "create b --source west --topics orders --check"))
                .contains("--topic __mirror_state", "--topic orders");
    }

    @Test
    void aSilentDaemonGetsItsRoleAsCandidatesWithAPlaceholder() {
        String candidate = "--allow-principal \"${DAEMON_PRINCIPAL:?}\" --operation Read --operation Write"
                + " --operation DescribeConfigs --topic __mirror_state";
        west.brokers = Set.of(1, 7);
        assertThat(run(CliError.SOURCE_WITHOUT_BRIDGE.exitCode(), "plan switchover west"))
                .contains("Missing permissions on west", "candidates", candidate);

        east.state.react(record -> List.of());
        assertThat(run(ExitCode.PARTIAL, "check west --timeout 50ms"))
                .contains("Missing permissions on east", candidate);
    }

    @Test
    void aSwitchoverChecksTheReverseDirectionBeforeAnyHold() {
        respond(west, Optional.empty(), QUOTAS);
        assertThat(run(ExitCode.OK, "plan switchover west"))
                .contains("Missing permissions on east", "${MIRROR_PRINCIPAL:?}");

        respond(west, Optional.empty(), ALTER);
        for (String line : List.of("plan switchover west", "switchover west --yes")) {
            assertThat(run(ExitCode.REFUSED, line))
                    .containsOnlyOnce("Missing permissions on west")
                    .contains("--bootstrap-server w:9092", "--operation Alter --topic orders");
        }
        assertThat(west.state.written())
                .extracting(StateRecord::value)
                .noneMatch(value -> value instanceof DaemonRequest.HoldRequest hold
                        && !hold.topicIds().isEmpty());
    }

    @Test
    void theItemCanBeDismissedButNotWhatReplicationNeeds() {
        respond(east, Optional.empty(), QUOTAS);
        east.authorizer.allow(WEST, FakeAuthorizer.CALLER, List.of());
        assertThat(run(ExitCode.OK, "check west")).contains("permissions: " + Risk.PERMISSIONS_MISSING.text());

        define(2, Map.of("source.profile", "west", "check.dismissed", "failback"));
        assertThat(run(ExitCode.OK, "check west")).contains("# the mirror").doesNotContain("# the caller");

        define(3, Map.of("source.profile", "west", "check.dismissed", "permissions"));
        assertThat(run(ExitCode.OK, "check west"))
                .contains("Dismissed: permissions")
                .doesNotContain("Missing permissions");
        respond(east, Optional.empty(), ALTER);
        assertThat(run(ExitCode.PARTIAL, "check west")).contains("--operation Alter --topic orders");
    }

    @Test
    void anUnreachableSourceLeavesTheWayBackUntested() {
        east.authorizer.unreachable.add(WEST);
        assertThat(run(ExitCode.OK, "check west"))
                .contains("the caller on west", "no connection to w:9092")
                .doesNotContain("Missing permissions");
    }

    private void failToConnect(FailureCode code) {
        respond(east, Map.of("connection", new SourceProblem("no connection", code.remedy()).stored()));
        east.authorizer.contacted.clear();
    }

    @Test
    void aSourceThatNoDaemonReachesGetsNoConnection() {
        failToConnect(FailureCode.SOURCE_UNREACHABLE);
        assertThat(runAny("check west -o json").out()).contains("all roles on west: no daemon can reach it");
        runAny("create b --source west --topics orders --check");
        assertThat(east.authorizer.contacted).containsOnly(EAST);

        failToConnect(FailureCode.SOURCE_UNAUTHENTICATED);
        runAny("check west");
        assertThat(east.authorizer.contacted).as("it responds").contains(WEST);
    }
}
