// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.check;

import static io.kmirrord.cli.fake.VerbFixture.refused;
import static io.kmirrord.cli.fake.VerbFixture.west;
import static io.kmirrord.cli.fake.VerbFixture.written;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.FakeCluster.Run;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.testkit.junit.Golden;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CheckCommandTest {
    private static final Map<String, String> PROBLEMS = Map.of(
            "READ on orders",
                    "the source answers TOPIC_AUTHORIZATION_FAILED\ngrant READ on the topic to the mirror's principal",
            "groups", "no answer\ncheck the network");

    private final FakeCluster cluster = west();

    /** Makes every daemon respond; the daemon of node 2 reports these problems. */
    private void answer(Map<String, String> problems) {
        cluster.state.react(record -> record.key() instanceof RecordKey.Request request
                        && record.value() instanceof DaemonRequest.CheckRequest check
                ? List.of(new StateRecord(
                        new RecordKey.RequestOutcome(request.mirror(), request.requestId()),
                        check.nodeId() == 2 && !problems.isEmpty()
                                ? outcome(false, "2 problems", problems)
                                : outcome(true, "2 topics, 3 brokers, cluster far", Map.of())))
                : List.of());
    }

    private static RecordValue.Outcome outcome(boolean done, String message, Map<String, String> details) {
        return new RecordValue.Outcome(done, message, 1, FakeCluster.NOW_MS, details);
    }

    private boolean exists(String mirror) {
        return cluster.run("list", "-o", "json").out().contains("\"" + mirror + "\"");
    }

    @Test
    void everyNodeHasALineAndNoRecordRemains() throws Exception {
        answer(PROBLEMS);
        var run = cluster.run("check", "west");
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.PARTIAL);
        Golden.check("verb-check-west.txt", run.out());
        Golden.check(
                "verb-check-west-o-json.txt",
                cluster.run("check", "west", "-o", "json").out());
        var asked = written(cluster, DaemonRequest.CheckRequest.class);
        assertThat(asked).extracting(DaemonRequest.CheckRequest::nodeId).containsExactly(1, 2, 1, 2);
        assertThat(asked.get(0).config()).containsKey("source.bootstrap.servers");
        assertThat(cluster.state.written().stream()
                        .filter(record -> record.value() == null)
                        .map(record -> record.key().getClass().getSimpleName()))
                .containsOnly("Request", "RequestOutcome")
                .hasSize(8);
    }

    @Test
    void aNodeWithoutADaemonIsNamed() {
        cluster.brokers = Set.of(1, 3);
        answer(Map.of());
        cluster.state.react(record -> List.of());
        var run = cluster.run("check", "west", "--timeout", "50ms");
        assertThat(run.exitCode()).isEqualTo(ExitCode.PARTIAL);
        assertThat(run.out())
                .contains(
                        "no response: no heartbeat has been received from the daemon on node 3",
                        "start the daemon on node 3");
    }

    @Test
    void aMirrorIsCreatedOnlyIfEveryDaemonCanUseItsSource() {
        answer(PROBLEMS);
        var failed = cluster.run("create", "east", "--source", "east", "--topics", "a", "--check");
        assertThat(failed.exitCode()).isEqualTo(ExitCode.REFUSED);
        assertThat(failed.out()).contains("READ on orders: the source answers").contains("grant READ on the topic");
        assertThat(failed.err()).contains("create east: nothing was created");
        assertThat(exists("east")).isFalse();

        answer(Map.of());
        var dry = cluster.run("create", "east", "--source", "east", "--check", "--dry-run");
        assertThat(dry.exitCode()).as(dry.err()).isEqualTo(ExitCode.OK);
        assertThat(dry.out()).contains("2 of 2 daemons can use the source");
        assertThat(exists("east")).isFalse();

        var created = cluster.run("create", "east", "--source", "east", "--check");
        assertThat(created.exitCode()).as(created.err()).isEqualTo(ExitCode.OK);
        assertThat(created.out()).startsWith("create east: done");
        assertThat(exists("east")).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "start accepted, '', 0, 2 of 2 daemons",
        "start accepted, the creation of a was not tested, 0, check east: the creation of a was not tested",
        "unknown, '', 0, no daemon tested the destination",
        "start rejected, topic exists, 3, rejected: topic exists"
    })
    void beforeTheFirstStartOneDaemonPreviewsIt(String key, String value, int exitCode, String text) {
        cluster.state.react(record -> record.key() instanceof RecordKey.Request request
                        && record.value() instanceof DaemonRequest.CheckRequest check
                ? List.of(new StateRecord(
                        new RecordKey.RequestOutcome(request.mirror(), request.requestId()),
                        outcome(true, "1 topic", check.start() ? Map.of(key, value) : Map.of())))
                : List.of());
        Run created = cluster.run("create", "east", "--source", "east", "--topics", "a", "--check");
        assertThat(exists("east")).isEqualTo(exitCode == ExitCode.OK);
        if (!exists("east")) {
            cluster.run("create", "east", "--source", "east", "--topics", "a");
        }
        for (Run run : List.of(created, cluster.run("check", "east"))) {
            assertThat(run.exitCode()).as(run.err()).isEqualTo(exitCode);
            assertThat(run.out() + run.err()).contains(text);
        }
        assertThat(cluster.run("check", "west").exitCode()).isEqualTo(ExitCode.OK);
        assertThat(written(cluster, DaemonRequest.CheckRequest.class))
                .extracting(DaemonRequest.CheckRequest::start)
                .containsExactly(true, false, true, false, false, false);
    }

    @Test
    void aMirrorThatCannotBeCreatedIsNotChecked() {
        refused(cluster, cluster.run("create", "west", "--source", "x", "--check"), CliError.MIRROR_EXISTS, "west");
        refused(cluster, cluster.run("check", "east"), CliError.UNKNOWN_MIRROR, "east");
    }
}
