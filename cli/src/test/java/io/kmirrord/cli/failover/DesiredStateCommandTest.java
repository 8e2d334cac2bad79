// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failover;

import static io.kmirrord.cli.fake.VerbFixture.obey;
import static io.kmirrord.cli.fake.VerbFixture.refused;
import static io.kmirrord.cli.fake.VerbFixture.west;
import static io.kmirrord.cli.fake.VerbFixture.written;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.Leaders;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.OffsetGaps;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statetopic.PartitionProgress;
import io.kmirrord.testkit.junit.Golden;
import io.kmirrord.testkit.mirror.StateValues;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DesiredStateCommandTest {
    private final FakeCluster cluster = west();

    @Test
    void stopSetsEveryTopicToStoppedAndWaitsForAllPartitions() {
        obey(cluster, StateName.STOPPED);
        Leaders.confirm(cluster);
        var run = cluster.run("stop", "west");
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        assertThat(run.out())
                .startsWith(
                        "stop west: all 3 partitions are done\n  transactions aborted: 3\n\nLost: unknown.\nNext: ");
        assertThat(run.err()).as("the result is not repeated as progress").doesNotContain("3 of 3");
        assertThat(cluster.state.written().get(1))
                .isEqualTo(new StateRecord(
                        new RecordKey.MirrorTopic("west", "orders", Samples.GENERATION, 1, "op-1"),
                        new RecordValue.MirrorTopic(
                                Samples.id("orders"),
                                Desired.STOPPED,
                                false,
                                false,
                                Map.of(),
                                Map.of(),
                                FakeCluster.NOW_MS,
                                null,
                                OffsetGaps.UNKNOWN_RATE)));
        assertThat(written(cluster, RecordValue.Operation.class).get(0).topics())
                .containsExactly("orders", "users");
        assertThat(written(cluster, RecordValue.Outcome.class)).singleElement().matches(RecordValue.Outcome::done);
    }

    @ParameterizedTest
    @CsvSource({"list", "describe west"})
    void theLagOfTheLastReportEndsWithTheStop(String command) {
        var id = Samples.progress("west", "orders", 0, 1_000, 1_000).partition();
        cluster.progress.put(id, new PartitionProgress(id, "orders", 0, 0, 1_000, 1_000, 1_000, 95_000, -1, 0, "", 0));
        assertThat(cluster.run(command.split(" ")).out()).contains("95 s");
        obey(cluster, StateName.STOPPED);
        assertThat(cluster.run("stop", "west").exitCode()).isEqualTo(ExitCode.OK);
        assertThat(cluster.run(command.split(" ")).out()).contains("STOPPED").doesNotContain("95 s");
    }

    @Test
    void aSecondStopWritesOnlyItsWriteChecksAndSucceeds() {
        obey(cluster, StateName.STOPPED);
        assertThat(cluster.run("stop", "west").exitCode()).isEqualTo(ExitCode.OK);
        var before = cluster.state.written().size();
        assertThat(cluster.run("stop", "west").exitCode()).isEqualTo(ExitCode.OK);
        assertThat(cluster.state.written().stream().skip(before))
                .allMatch(record -> record.value() == null || record.value() instanceof DaemonRequest.WriteCheck);
    }

    @Test
    void partitionsThatTimeOutAreListedWithTheReason() throws Exception {
        cluster.state.seed(Samples.heartbeat(2, 180_000));
        var run = cluster.run("stop", "west", "--topics", "ord.*", "--timeout", "50ms", "-o", "json");
        assertThat(run.exitCode()).isEqualTo(ExitCode.TIMEOUT);
        var json = new ObjectMapper().readTree(run.out());
        Golden.check("change-out-of-time.json", run.out());
        assertThat(json.at("/partitions/1/reason").asText())
                .isEqualTo("the daemon on node 2 sent its last heartbeat 3 min ago");
        assertThat(json.at("/partitions/0/state").asText()).isEqualTo("MIRRORING");
        assertThat(json.path("partitions")).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"pause", "recover"})
    void aTimeoutSaysThatTheChangeContinues(String verb) {
        cluster.state.seed(Samples.failedUnder("west", "users", 0, 9));
        var run = cluster.run(verb, "west", "--timeout", "50ms");
        assertThat(run.exitCode()).isEqualTo(ExitCode.TIMEOUT);
        assertThat(run.out()).contains("Next: the daemons continue; run `mirrorctl describe west`");
    }

    @ParameterizedTest
    @CsvSource({"stop", "failover"})
    void aTimeoutSuggestsARepairOnlyIfAPartitionHasAReason(String verb) {
        String[] command = {verb, "west", "--yes", "--timeout", "50ms"};
        assertThat(cluster.run(command).out()).contains("Next: repeat the command with a longer --timeout");

        cluster.state.seed(Samples.failedUnder("west", "users", 0, 9));
        assertThat(cluster.run(command).out()).contains("Next: resolve what the table lists");
    }

    @Test
    void aFailureOlderThanTheDesiredStateIsIgnored() {
        cluster.state.seed(Samples.failed("west", "users", 0, FailureCode.GAP, 1, -1));
        var run = cluster.run("stop", "west", "--topics", "users", "--timeout", "50ms");
        assertThat(run.exitCode()).isEqualTo(ExitCode.TIMEOUT);
        assertThat(run.out()).contains("waiting").contains("GAP: broker 3 said so");
    }

    @ParameterizedTest
    @CsvSource({"recover, 0, waiting", "stop, 0, waiting", "recover, 1, failed", "stop, 1, failed"})
    void aFailureThatIsRecordedAgainCountsOnlyUnderTheNewRevision(String verb, int revision, String progress) {
        cluster.state.seed(Samples.failedUnder("west", "users", 0, 9));
        cluster.state.react(record -> record.key() instanceof RecordKey.MirrorTopic
                ? List.of(Samples.failedUnder("west", "users", revision, 10))
                : List.of());
        var run = cluster.run(verb, "west", "--topics", "users", "--timeout", "50ms");
        assertThat(run.exitCode()).isEqualTo(revision == 0 ? ExitCode.TIMEOUT : ExitCode.PARTIAL);
        assertThat(run.out()).contains(progress);
    }

    @Test
    void aRepeatedStopWaitsForAPartitionThatFailedBeforeTheFirst() {
        cluster.state.seed(Samples.failedUnder("west", "users", 0, 9));
        assertThat(cluster.run("stop", "west", "--topics", "users", "--no-wait").exitCode())
                .isEqualTo(ExitCode.OK);
        assertThat(cluster.run("stop", "west", "--topics", "users", "--timeout", "50ms")
                        .exitCode())
                .isEqualTo(ExitCode.TIMEOUT);
    }

    @Test
    void aPermanentPartitionFailureEndsTheWaitAsPartial() throws Exception {
        cluster.state.react(record -> record.key() instanceof RecordKey.MirrorTopic
                ? List.of(
                        Samples.state("west", "orders", 0, StateName.STOPPED, 20),
                        Samples.failed("west", "orders", 1, FailureCode.EPOCH_LIMIT, 1, -1))
                : List.of());
        var run = cluster.run("stop", "west", "--topics", "orders");
        assertThat(run.exitCode()).isEqualTo(ExitCode.PARTIAL);
        Golden.check("change-partial.txt", run.out());
        assertThat(written(cluster, RecordValue.Outcome.class)).singleElement().matches(outcome -> !outcome.done());
    }

    @Test
    void aFailureThatIsRetriedSoonIsWaitedFor() {
        cluster.state.react(record -> record.key() instanceof RecordKey.MirrorTopic
                ? List.of(Samples.failed("west", "users", 0, FailureCode.NOT_ENOUGH_REPLICAS, 2, FakeCluster.NOW_MS))
                : List.of());
        assertThat(cluster.run("stop", "west", "--topics", "users", "--timeout", "50ms")
                        .exitCode())
                .isEqualTo(ExitCode.TIMEOUT);
    }

    @Test
    void aConcurrentChangeOfTheDesiredStateEndsTheWait() {
        cluster.state.react(record -> record.key() instanceof RecordKey.MirrorTopic
                ? List.of(new StateRecord(
                        new RecordKey.MirrorTopic("west", "users", Samples.GENERATION, 1, "zz"),
                        StateValues.topic(Samples.id("users"), Desired.STOPPED, false, false, 1)))
                : List.of());
        var run = cluster.run("pause", "west", "--topics", "users");
        assertThat(run.exitCode()).isEqualTo(ExitCode.PARTIAL);
        assertThat(run.out()).contains("overtaken").contains("desired state changed to STOPPED by another command");
    }

    @Test
    void pauseAndResumeAreWaitedFor() {
        obey(cluster, StateName.PAUSED);
        assertThat(cluster.run("pause", "west").exitCode()).isEqualTo(ExitCode.OK);
        obey(cluster, StateName.MIRRORING);
        assertThat(cluster.run("resume", "west").exitCode()).isEqualTo(ExitCode.OK);
        assertThat(written(cluster, RecordValue.MirrorTopic.class).stream().map(RecordValue.MirrorTopic::desired))
                .containsExactly(Desired.PAUSED, Desired.PAUSED, Desired.MIRRORING, Desired.MIRRORING);
        assertThat(cluster.state.view().desired("west", "users").orElseThrow().revision())
                .isEqualTo(2);
    }

    /** Consent to overwrite a log at a start is not consent to empty the mirror partition later. */
    @Test
    void recoverDoesNotConsentToEmptyingAPartitionThatMissedTombstones() {
        var desired = Samples.desired("west", "users", Desired.MIRRORING);
        cluster.state.seed(
                new StateRecord(
                        desired.key(), StateValues.topic(Samples.id("users"), Desired.MIRRORING, true, false, 1)),
                Samples.failed("west", "users", 0, FailureCode.LONG_PAUSE, 1, -1));
        cluster.run("recover", "west", "--no-wait");
        assertThat(written(cluster, RecordValue.MirrorTopic.class))
                .singleElement()
                .matches(again -> !again.overwriteLocal());
    }

    @Test
    void recoverRenewsTheDesiredStateOfTopicsWithFailures() {
        cluster.state.seed(Samples.failed("west", "users", 0, FailureCode.GAP, 1, -1));
        obey(cluster, StateName.MIRRORING);
        var run = cluster.run("recover", "west");
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        assertThat(run.out()).contains("orders has no FAILED partition");
        assertThat(cluster.state.written().get(1).key())
                .isEqualTo(new RecordKey.MirrorTopic("west", "users", Samples.GENERATION, 1, "op-1"));
        assertThat(written(cluster, RecordValue.MirrorTopic.class))
                .singleElement()
                .matches(desired -> desired.desired() == Desired.MIRRORING);
    }

    @Test
    void noWaitReturnsOnceTheDesiredStateIsAcknowledged() {
        var run = cluster.run("stop", "west", "--no-wait");
        assertThat(run.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(run.out()).contains("request written; not waiting for completion");
        assertThat(written(cluster, RecordValue.MirrorTopic.class)).hasSize(2);
    }

    @Test
    void aDryRunWritesNothing() {
        var run = cluster.run("stop", "west", "--dry-run");
        assertThat(run.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(run.out()).contains("would stop orders, desired state MIRRORING");
        assertThat(cluster.state.written()).isEmpty();
    }

    @Test
    void stoppedTopicsRemainStopped() {
        cluster.state.seed(new StateRecord(
                new RecordKey.MirrorTopic("west", "users", Samples.GENERATION, 1, "op-0"),
                StateValues.topic(Samples.id("users"), Desired.STOPPED, false, false, 1)));
        refused(
                cluster,
                cluster.run("resume", "west", "--topics", "users"),
                CliError.TOPIC_STOPPED,
                "users",
                "plan failback west");
        var run = cluster.run("pause", "west", "--no-wait");
        assertThat(run.out()).contains("users is stopped and was skipped");
        assertThat(written(cluster, RecordValue.MirrorTopic.class)).hasSize(1);
    }

    @Test
    void aTopicDeletedOnTheDestinationNeedsNoStop() {
        cluster.topics.remove("users");
        assertThat(cluster.run("stop", "west", "--topics", "users").exitCode()).isEqualTo(ExitCode.OK);
    }

    @Test
    void stopWithdrawsTopicsThatNoDaemonHasStarted() {
        var open = new RecordKey.Request("west", "r-1");
        cluster.state.seed(new StateRecord(
                open,
                new DaemonRequest.StartRequest(
                        List.of("more"),
                        List.of(),
                        FakeCluster.NOW_MS,
                        false,
                        false,
                        0,
                        DaemonRequest.StartRequest.EARLIEST,
                        FakeCluster.NOW_MS + 60_000)));
        obey(cluster, StateName.STOPPED);
        assertThat(cluster.run("stop", "west").exitCode()).isEqualTo(ExitCode.OK);
        assertThat(cluster.state.written()).contains(new StateRecord(open, null));
        assertThat(cluster.state.view().openRequests("west", FakeCluster.NOW_MS))
                .isEmpty();
    }

    @Test
    void invalidInputIsReportedWithAnErrorCode() {
        refused(cluster, cluster.run("stop", "wset"), CliError.UNKNOWN_MIRROR, "'wset'", "closest match: 'west'");
        refused(
                cluster,
                cluster.run("stop", "west", "--topics", "orders,invoices"),
                CliError.NO_TOPIC_MATCHES,
                "matches invoices",
                "orders, users");
        refused(cluster, cluster.run("pause", "west", "--topics", "("), CliError.BAD_PATTERN, "'('");
    }
}
