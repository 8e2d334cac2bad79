// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.FakeCluster.Run;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.cli.fake.VerbFixture;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands in scripts, which have no terminal to prompt on. */
final class ScriptsTest {
    private static final String WARNING = "proceeds without confirmation. Add --yes";

    private final FakeCluster cluster = VerbFixture.west();

    @ParameterizedTest
    @ValueSource(strings = {"stop west", "promote west", "failover west --drill"})
    void withoutATerminalAStopNeedsYes(String line) {
        cluster.type(null);
        cluster.state.react(ScriptsTest::daemons);
        VerbFixture.refused(cluster, cluster.run(line.split(" ", -1)), CliError.NOT_AGREED, "pass --yes");
        Run run = cluster.run((line + " --yes").split(" ", -1));
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
    }

    @Test
    void withoutATerminalAFailoverProceedsAndWarnsUnlessItsSourceIsKnownToRun() {
        cluster.type(null);
        cluster.state.react(ScriptsTest::daemons);
        Run run = cluster.run("failover", "west");
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        assertThat(run.err()).contains(WARNING);
        assertThat(VerbFixture.written(cluster, RecordValue.MirrorTopic.class))
                .hasSize(2)
                .allMatch(topic -> topic.desired() == Desired.STOPPED);
    }

    private static List<StateRecord> daemons(StateRecord record) {
        if (record.key() instanceof RecordKey.Request key && record.value() instanceof DaemonRequest.PromotionCheck) {
            return List.of(new StateRecord(
                    new RecordKey.RequestOutcome("west", key.requestId()),
                    new RecordValue.Outcome(
                            true,
                            "no lag",
                            1,
                            FakeCluster.NOW_MS,
                            Map.of("generation", Long.toString(Samples.GENERATION)))));
        }
        return record.key() instanceof RecordKey.MirrorTopic
                ? List.of(
                        Samples.state("west", "orders", 0, StateName.STOPPED, 20),
                        Samples.state("west", "orders", 1, StateName.STOPPED, 20),
                        Samples.state("west", "users", 0, StateName.STOPPED, 20))
                : List.of();
    }

    @Test
    void withoutATerminalDeleteNeedsYes() {
        cluster.type(null);
        cluster.state.seed(Samples.mirror("one"), Samples.mirror("two"));
        VerbFixture.refused(cluster, cluster.run("delete", "one"), CliError.NOT_AGREED, "pass --yes");
        assertThat(cluster.run("delete", "two", "--yes").err()).doesNotContain("Warning");
        assertThat(cluster.state.view().mirrors()).containsExactly("one", "west");
    }
}
