// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failover;

import static io.kmirrord.cli.fake.VerbFixture.obey;
import static io.kmirrord.cli.fake.VerbFixture.refused;
import static io.kmirrord.cli.fake.VerbFixture.west;
import static io.kmirrord.cli.fake.VerbFixture.written;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.Leaders;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.model.view.FencedTopic;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.StateName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

final class FailoverCommandTest {
    private final FakeCluster cluster = west();

    @Test
    void failoverIsAnImmediateStopUnderItsOwnName() {
        obey(cluster, StateName.STOPPED);
        Leaders.confirm(cluster);
        var run = cluster.run("failover", "west");
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        assertThat(run.out())
                .startsWith(
                        "failover west: all 3 partitions are done\n  transactions aborted: 3\n\nLost: unknown.\nNext: ");
        assertThat(written(cluster, RecordValue.MirrorTopic.class))
                .hasSize(2)
                .allMatch(desired -> desired.desired() == Desired.STOPPED);
        assertThat(written(cluster, RecordValue.Operation.class))
                .singleElement()
                .matches(operation -> operation.verb().equals("failover"));
        assertThat(written(cluster, RecordValue.Outcome.class))
                .singleElement()
                .extracting(RecordValue.Outcome::details)
                .isEqualTo(Map.of(
                        "loss",
                        "unknown",
                        "transactions aborted",
                        "3",
                        "stopped.orders",
                        "0:5/1200+1,1:5/1200+1",
                        "stopped.users",
                        "0:5/1200+1"));
    }

    @Test
    void topicsThatTheStateTopicHasLostAreNamed() {
        obey(cluster, StateName.STOPPED);
        cluster.state.seed(Samples.forgotten(
                0,
                new FencedTopic("west", "never-seen", 1),
                new FencedTopic("west", "users", FakeCluster.NOW_MS),
                new FencedTopic("east", "of-another-mirror", 1)));
        assertThat(cluster.run("failover", "west", "--topics", "orders").exitCode())
                .isEqualTo(ExitCode.OK);
        var run = cluster.run("failover", "west");
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.PARTIAL);
        assertThat(run.out())
                .containsPattern("never-seen .*still fenced")
                .containsPattern("users .*still fenced")
                .doesNotContain("of-another-mirror");
        assertThat(run.err()).contains("`kmirrord --failover west --yes ");
    }

    @Test
    void theReportOfADaemonWithAnOlderViewIsIgnored() {
        obey(cluster, StateName.STOPPED);
        cluster.state.seed(Samples.forgotten(0, new FencedTopic("west", "orders", 1)));
        assertThat(cluster.run("failover", "west").exitCode()).isEqualTo(ExitCode.OK);
    }

    @Test
    void theLastReportOfADeadDaemonIsIgnored() {
        obey(cluster, StateName.STOPPED);
        cluster.state.seed(Samples.forgotten(60_000, new FencedTopic("west", "opened-since", 1)));
        assertThat(cluster.run("failover", "west").exitCode()).isEqualTo(ExitCode.OK);
    }

    @Test
    void theResultIsShownThoughItCannotBeRecorded() {
        obey(cluster, StateName.STOPPED);
        cluster.state.lose(record -> record.value() instanceof RecordValue.Outcome);
        cluster.typeFor(Duration.ofMinutes(5));
        var run = cluster.run("failover", "west");
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        assertThat(run.out()).contains("failover west: all 3 partitions are done");
        assertThat(run.err()).contains("failed to record this result in the history");
        assertThat(written(cluster, RecordValue.MirrorTopic.class))
                .allMatch(desired -> desired.atMs() == FakeCluster.NOW_MS + 300_000);
    }

    @Test
    void nothingBecomesWritableBeforeTheOperatorConfirms() {
        obey(cluster, StateName.STOPPED);
        var report = Samples.progress("west", "orders", 0, 1_300, 1_100);
        cluster.progress.put(report.partition(), report);
        cluster.type("");
        refused(cluster, cluster.run("failover", "west"), CliError.NOT_AGREED, "not its name", "--yes");
        cluster.type("orders");
        var asked = cluster.run("failover", "west");
        assertThat(asked.err())
                .contains(
                        "makes them writable on the destination: orders, users; loss: at least 200 records, as of 2026-12-01T11:59:59Z")
                .contains("Type the mirror's name to continue: ");
        refused(cluster, asked, CliError.NOT_AGREED, "not its name");
        cluster.type(null);
        assertThat(cluster.run("failover", "west", "--dry-run").exitCode()).isEqualTo(ExitCode.OK);
        assertThat(cluster.run("failover", "west", "--yes").exitCode()).isEqualTo(ExitCode.OK);
        assertThat(cluster.run("failover", "west").exitCode())
                .as("nothing is left to agree to")
                .isEqualTo(ExitCode.OK);
    }

    private void stopsWhatHasAState() {
        cluster.state.react(record -> record.key() instanceof RecordKey.MirrorTopic desired
                ? List.of(Samples.state("west", desired.topic(), 0, StateName.STOPPED, 20))
                : List.of());
    }

    @Test
    @DisplayName("Degraded destination: partitions with a leader are stopped, and the others are listed")
    void stopsThePartitionsThatHaveALeader() {
        cluster.topics.put("orders", Samples.facts("orders", 1, -1));
        stopsWhatHasAState();
        var run = cluster.run("failover", "west", "--degraded");
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.PARTIAL);
        assertThat(run.out())
                .contains("2 of 3 partitions done")
                .contains("has no leader")
                .contains("start a broker with a replica of that partition");
    }

    @Test
    void partitionsWhoseStateCannotBeRecordedAreListedAndBlockNoOthers() {
        stopsWhatHasAState();
        var id = new PartitionId("west", Samples.id("orders"), 1);
        cluster.state.unreadable(StatePartitions.of(id));
        var run = cluster.run("failover", "west");
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.PARTIAL);
        assertThat(run.err()).contains("topic __mirror_state has no leader for partition " + StatePartitions.of(id));
        assertThat(run.out())
                .contains("2 of 3 partitions done")
                .contains("its state is recorded in partition " + StatePartitions.of(id))
                .contains("start a broker with a replica of that partition");
    }

    @Test
    void anUnknownMirrorIsReportedImmediatelyWithARemedy() {
        cluster.state.unreadable(StatePartitions.of("west"));
        refused(
                cluster,
                cluster.run("failover", "west"),
                CliError.LEADERLESS,
                "partition " + StatePartitions.of("west") + " of topic __mirror_state has no leader",
                "start a broker with a replica of that partition");
    }
}
