// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.Verbs;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.FakeCluster.Run;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.cli.fake.VerbFixture;
import io.kmirrord.model.view.StatePartitions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** Runs every command while a prerequisite is missing: its error must have a code and a remedy. */
final class EveryCommandTest {
    /** All commands, with only their required arguments. */
    private static final List<String> LINES = List.of(
            "create north --source a:9092 --check",
            "delete west",
            "list",
            "describe west",
            "lag west",
            "explain orders",
            "history west",
            "plan failover west",
            "plan promote west",
            "plan failback west",
            "check west",
            "diff west",
            "config west",
            "start west --topics more",
            "stop west",
            "failover west",
            "end-drill west",
            "failback west --cluster east --peer north",
            "switchover west --cluster east --peer north",
            "plan switchover west --cluster east --peer north",
            "pause west",
            "resume west",
            "recover west",
            "promote west --quiet-period 1ms",
            "sync west",
            "rpo set west --cluster east --peer north --max 60s",
            "rpo release west --cluster east --peer north",
            "verify west",
            "apply -f ../docs/examples/mirrors.yaml",
            "export west",
            "migrate-mm2 src/test/resources/mm2/west-east.properties",
            "salvage list west",
            "salvage show west orders-0/1-1-1",
            "salvage export west orders-0/1-1-1 --to /tmp/none",
            "salvage replay west orders-0/1-1-1",
            "salvage prune west orders-0/1-1-1",
            "state export",
            "state import /no/such/file");

    /** These commands show or save the existing state, even if it is empty. */
    private static final Set<String> CONTENT_WITH_NOTHING = Set.of(
            "create",
            "list",
            "explain",
            "history",
            "salvage list",
            "salvage prune",
            "state export",
            "apply",
            "migrate-mm2");

    private static final Set<String> WAITING = Set.of(
            "create",
            "plan failback",
            "check",
            "diff",
            "start",
            "stop",
            "failover",
            "pause",
            "resume",
            "recover",
            "promote",
            "sync",
            "verify");

    private static final Map<String, String> ENVIRONMENT = Map.of(
            ClusterOptions.BOOTSTRAP_VARIABLE,
            "broker:9092",
            NamedCluster.FILE_VARIABLE,
            "src/test/resources/clusters.properties");

    static List<String> lines() {
        return LINES;
    }

    /** Returns the name of the command of a line. */
    private static String verb(String line) {
        var words = line.split(" ", -1);
        return Set.of("plan", "rpo", "salvage", "state").contains(words[0]) ? words[0] + " " + words[1] : words[0];
    }

    private static Run run(FakeCluster cluster, String line) {
        var wait = WAITING.contains(verb(line)) ? " --timeout 10ms" : "";
        return cluster.runIn(ENVIRONMENT, (line + wait).split(" ", -1));
    }

    /** A rejection must have an error code and a remedy; any other output is the command's result. */
    private static void answers(Run run) {
        assertThat(run.exitCode()).as(run.err()).isNotEqualTo(ExitCode.INTERNAL);
        if (run.out().isBlank()) {
            assertThat(run.err()).containsPattern("KM[0-9]{4}: ").contains("what to do: ");
        }
    }

    @Test
    void allCommandsAreCovered() {
        var root = Verbs.addTo(new CommandLine(CommandLine.Model.CommandSpec.create()));
        // serve does not end; AdminApiTest covers its responses. setup uses no state topic; SetupTest covers it.
        // reopen names a mirror of another cluster; ClosedSourceTest covers it.
        assertThat(Stream.concat(LINES.stream().map(EveryCommandTest::verb), Stream.of("serve", "setup", "reopen")))
                .containsExactlyInAnyOrderElementsOf(leaves(root, ""));
    }

    private static List<String> leaves(CommandLine command, String path) {
        return command.getSubcommands().entrySet().stream()
                .filter(child -> !child.getKey().equals("help"))
                .flatMap(child -> child.getValue().getSubcommands().isEmpty()
                        ? Stream.of(path + child.getKey())
                        : leaves(child.getValue(), path + child.getKey() + " ").stream())
                .collect(Collectors.toList());
    }

    @ParameterizedTest
    @MethodSource("lines")
    void withoutAnyMirror(String line) {
        var run = run(new FakeCluster(), line);
        answers(run);
        if (!CONTENT_WITH_NOTHING.contains(verb(line))) {
            assertThat(run.err()).containsPattern("KM(2001|2018|1007)");
        }
    }

    @ParameterizedTest
    @MethodSource("lines")
    void withAnUnknownName(String line) {
        var run = run(VerbFixture.west(), line.replace("west", "wets"));
        answers(run);
        if (line.contains("west") && !CONTENT_WITH_NOTHING.contains(verb(line)) && !line.startsWith("salvage")) {
            assertThat(run.err()).contains("KM2001", "closest match: 'west'");
        }
    }

    @ParameterizedTest
    @MethodSource("lines")
    void withAllDaemonsDown(String line) {
        var cluster = VerbFixture.west();
        cluster.state.seed(Samples.heartbeat(1, 600_000), Samples.heartbeat(2, 600_000));
        cluster.state.lead(StatePartitions.of("west"), 1);
        var run = run(cluster, line);
        answers(run);
        if (WAITING.contains(verb(line)) && run.exitCode() != ExitCode.OK) {
            assertThat(run.out() + run.err())
                    .containsPattern("the daemon on node [0-9] sent its last heartbeat 10 min ago");
        }
    }

    @ParameterizedTest
    @MethodSource("lines")
    void withoutPermissionToReadTheStateTopic(String line) {
        var cluster = VerbFixture.west();
        cluster.failOpening(() -> CliError.NOT_AUTHORIZED.with("User:ada needs READ on topic __mirror_state"));
        var run = run(cluster, line);
        answers(run);
        if (!Set.of("state import", "migrate-mm2").contains(verb(line))) {
            assertThat(run.exitCode()).isEqualTo(ExitCode.PERMISSION);
            assertThat(run.err()).contains("User:ada needs READ on topic __mirror_state");
        }
    }

    @ParameterizedTest
    @MethodSource("lines")
    void withoutATerminalOnlyAFailoverProceedsUnconfirmed(String line) {
        var cluster = VerbFixture.west();
        // A switchover would otherwise wait for the responses of the daemons.
        cluster.state.seed(Samples.heartbeat(1, 600_000), Samples.heartbeat(2, 600_000));
        cluster.type(null);
        var run = run(cluster, line);
        answers(run);
        assertThat(run.err().contains("proceeds without confirmation"))
                .as(run.err())
                .isEqualTo(verb(line).equals("failover"));
        if (verb(line).equals("stop")) {
            assertThat(run.err()).contains("KM2025", "pass --yes");
        }
    }
}
