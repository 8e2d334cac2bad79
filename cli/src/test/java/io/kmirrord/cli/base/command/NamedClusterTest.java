// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.FakeCluster.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NamedClusterTest {
    private final FakeCluster cluster = new FakeCluster();
    private final Map<String, String> environment = new HashMap<>();

    @TempDir
    Path home;

    private Path file;

    @BeforeEach
    void defineClusters() throws IOException {
        file = Files.createDirectories(home.resolve(".config/kmirrord")).resolve("clusters.properties");
        Files.writeString(file, """
                east.bootstrap.servers = east-1:9092,east-2:9092
                east.command.config = east.properties
                east.state.topic = __state
                west.bootstrap.servers = west-1:9092
                misspelled.bootstrap.server = north-1:9092
                incomplete.state.topic = __state
                """);
        Files.writeString(file.resolveSibling("east.properties"), "client.id=east\nbootstrap.servers=other:9092\n");
        environment.put("HOME", home.toString());
    }

    private Run run(String line) {
        return cluster.runIn(environment, line.split(" ", -1));
    }

    private Map<String, Object> client(String line) {
        Run run = run(line);
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        return cluster.opened().clientProperties();
    }

    @Test
    void aClusterSuppliesItsAddressItsClientFileAndItsTopics() {
        assertThat(client("--cluster east list"))
                .containsEntry("bootstrap.servers", "east-1:9092,east-2:9092")
                .containsEntry("client.id", "east");
        assertThat(cluster.opened().stateTopic()).isEqualTo("__state");

        client("list --cluster east --state-topic __other");
        assertThat(cluster.opened().stateTopic()).isEqualTo("__other");
    }

    @Test
    void theCredentialsOfTheEnvironmentAreNeverSentToANamedCluster() {
        environment.put("MIRRORCTL_BOOTSTRAP_SERVER", "default:9092");
        environment.put(
                "MIRRORCTL_COMMAND_CONFIG",
                file.resolveSibling("east.properties").toString());

        assertThat(client("--cluster west list"))
                .isEqualTo(Map.of(
                        "bootstrap.servers", "west-1:9092", "metric.reporters", "", "enable.metrics.push", "false"));
        assertThat(client("list")).containsEntry("client.id", "east");
    }

    @Test
    void theFileCanBeElsewhereAndSavedOnWindows() throws IOException {
        Path other = home.resolve("my clusters");
        Files.writeString(
                other,
                "\uFEFF# DR\r\nsouth.bootstrap.servers=south-1:9092 \r\nsouth.command.config=~/.config/kmirrord/east.properties\r\n",
                UTF_8);
        environment.put(NamedCluster.FILE_VARIABLE, other.toString());

        assertThat(client("--cluster south list"))
                .containsEntry("bootstrap.servers", "south-1:9092")
                .containsEntry("client.id", "east");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --cluster north list | its clusters are: east, incomplete, misspelled, west
            --cluster misspelled list | unknown key 'misspelled.bootstrap.server'
            --cluster incomplete list | it has no bootstrap.servers
            --cluster east-1:9092 list | the name is invalid
            --cluster east list --bootstrap-server west-1:9092 | --cluster and --bootstrap-server cannot be used together
            """)
    void mistakesAreNamed(String line, String text) {
        Run run = run(line);

        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).contains(text);
    }

    @Test
    void withoutTheFileTheErrorSaysWhatToWrite() {
        environment.put("XDG_CONFIG_HOME", home.resolve("empty").toString());

        assertThat(run("--cluster east list").err())
                .contains("empty/kmirrord/clusters.properties", "east.bootstrap.servers=HOST:PORT");
    }

    @Test
    void remediesReferToTheNamedCluster() {
        assertThat(run("--cluster west describe none").err()).contains("`mirrorctl --cluster west list`");

        cluster.failOpening(() -> CliError.UNREACHABLE.with("no response"));
        assertThat(run("--cluster west list").err()).contains("check west.bootstrap.servers in " + file);
    }
}
