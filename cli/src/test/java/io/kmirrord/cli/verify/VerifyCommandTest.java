// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verify;

import static io.kmirrord.cli.fake.VerbFixture.refused;
import static io.kmirrord.cli.fake.VerbFixture.west;
import static io.kmirrord.cli.fake.VerbFixture.written;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.cli.fake.Surveys;
import io.kmirrord.model.survey.SourceSurvey;
import io.kmirrord.model.verify.CopyDifference;
import io.kmirrord.model.verify.VerifyPass;
import io.kmirrord.model.view.ComparisonCode;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Rejection;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statetopic.PartitionProgress;
import io.kmirrord.testkit.junit.Golden;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

final class VerifyCommandTest {
    private static final long DAY = 86_400_000;
    private static final long RATE = 20_000_000;
    private static final CopyDifference DAMAGED =
            new CopyDifference(2, 70, 79, "damaged: the checksum of the batch does not fit");

    private final FakeCluster cluster = west();

    private static StateRecord ended(String topic, int partition, VerifyPass pass) {
        return new StateRecord(
                new RecordKey.Verification("west", Samples.id(topic), partition),
                new RecordValue.Verification(topic, pass.ended(FakeCluster.NOW_MS), null, 0, FakeCluster.NOW_MS));
    }

    private static VerifyPass compared(long sinceMs) {
        return VerifyPass.begin(Samples.GENERATION, sinceMs).within(10, 90).advanced(90, 4_096, 0, List.of());
    }

    /** Simulates daemons that complete a comparison immediately. */
    private void daemons(UnaryOperator<VerifyPass> ordersOne) {
        cluster.state.react(record -> record.value() instanceof DaemonRequest.VerifyRequest request
                ? List.of(
                        ended("orders", 0, compared(request.atMs())),
                        ended("orders", 1, ordersOne.apply(compared(request.atMs()))),
                        ended("users", 0, compared(request.atMs())))
                : List.of());
    }

    @Test
    void equalPartitionsExitWithZeroAndTheRequestIsRemoved() {
        daemons(pass -> pass);
        var run = cluster.run("verify", "west");
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        assertThat(run.out().strip())
                .isEqualTo("verify west: equal; 3 of 3 partitions compared, 12288 bytes read from the source");
        assertThat(cluster.state.written())
                .containsExactly(
                        new StateRecord(
                                new RecordKey.Request("west", "op-1"),
                                new DaemonRequest.VerifyRequest(
                                        List.of(), RATE, FakeCluster.NOW_MS, FakeCluster.NOW_MS + 30 * DAY)),
                        new StateRecord(new RecordKey.Request("west", "op-1"), null));
    }

    @Test
    void aCompactedTopicIsEqualOnlyIfItsKeysWereCompared() {
        daemons(pass -> pass.advanced(90, 0, 5, List.of()));
        var run = cluster.run("verify", "west");
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.PARTIAL);
        assertThat(run.out()).containsIgnoringWhitespaces("did not compare the keys");
    }

    @Test
    void differencesAreNamed() throws Exception {
        daemons(pass -> pass.advanced(90, 0, 5, List.of(DAMAGED, new CopyDifference(3, 20, 29, "missing")))
                .hindered("the replicas on nodes [1] are not in sync and were not compared"));
        var run = cluster.run("verify", "west");
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.DIFFERENCES);
        Golden.check("verify.txt", run.out());
        Golden.check("verify.json", cluster.run("verify", "west", "-o", "json").out());
        assertThat(cluster.run("verify", "west", "--status").out()).isEqualTo(run.out());
    }

    @Test
    void partitionsThatCannotBeComparedMakeAPartialResultAndAreNotAwaited() {
        cluster.state.seed(Samples.failed("west", "orders", 1, FailureCode.GAP, 3, -1));
        daemons(pass -> pass);
        cluster.state.react(record -> record.value() instanceof DaemonRequest.VerifyRequest request
                ? List.of(ended("orders", 0, compared(request.atMs())), ended("users", 0, compared(request.atMs())))
                : List.of());
        var run = cluster.run("verify", "west");
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.PARTIAL);
        assertThat(run.out())
                .contains(
                        "no difference found, but not everything was compared; 2 of 3 partitions",
                        "GAP: broker 3 said so");
    }

    @Test
    void aVerificationThatTimesOutContinuesAndCanBeCancelled() {
        var late = cluster.run("verify", "west", "--timeout", "50ms", "--topics", "ord.*", "--rate", "2000");
        assertThat(late.exitCode()).as(late.err()).isEqualTo(ExitCode.TIMEOUT);
        assertThat(late.out()).contains("no difference so far; 0 of 2 partitions", "mirrorctl verify west --status");
        assertThat(written(cluster, DaemonRequest.VerifyRequest.class))
                .containsExactly(new DaemonRequest.VerifyRequest(
                        List.of("ord.*"), 2_000, FakeCluster.NOW_MS, FakeCluster.NOW_MS + 30 * DAY));
        assertThat(cluster.run("verify", "west", "--stop").exitCode()).isEqualTo(ExitCode.OK);
        assertThat(cluster.state.view().openRequests("west", FakeCluster.NOW_MS))
                .isEmpty();
        assertThat(cluster.run("verify", "west", "--stop").out()).contains("no verification is pending");
        assertThat(cluster.run("verify", "west", "--stop", "-o", "json").out())
                .contains("\"message\"", "no verification is pending");
        assertThat(cluster.run("verify", "west", "--no-wait").exitCode()).isEqualTo(ExitCode.OK);
        assertThat(cluster.state.view().openRequests("west", FakeCluster.NOW_MS))
                .hasSize(1);
    }

    private void reportSourceLost() {
        Surveys.coordinate(cluster);
        PartitionProgress report = Samples.withoutSource("west", "orders", 0);
        cluster.progress.put(report.partition(), report);
    }

    private static StateRecord rejected(StateRecord request, ComparisonCode code) {
        return new StateRecord(
                new RecordKey.RequestOutcome("west", ((RecordKey.Request) request.key()).requestId()),
                new RecordValue.Outcome(
                        false, "rejected", 1, FakeCluster.NOW_MS, new Rejection(code.name(), Map.of()).details()));
    }

    @Test
    void aLostSourceIsNotAwaitedAndTheRequestStays() {
        reportSourceLost();
        cluster.state.react(record -> record.value() instanceof DaemonRequest.SurveyRequest
                ? List.of(rejected(record, ComparisonCode.UNREACHABLE))
                : List.of());

        var run = cluster.run("verify", "west");

        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.TIMEOUT);
        assertThat(run.out()).contains("0 of 3 partitions", "no response from the source since 2026-12-01T11:58:25Z");
        assertThat(cluster.state.view().openRequests("west", FakeCluster.NOW_MS).values())
                .hasExactlyElementsOfTypes(DaemonRequest.VerifyRequest.class);
    }

    @Test
    void aSourceThatHasReturnedSinceTheLastReportIsAwaited() {
        reportSourceLost();
        cluster.state.react(record -> Surveys.response(record, new SourceSurvey(Map.of(), FakeCluster.NOW_MS)));

        var run = cluster.run("verify", "west", "--timeout", "50ms");

        assertThat(run.out()).contains("no progress reported yet").doesNotContain("no response from the source");
    }

    @Test
    void theProgressNamesWhatADaemonWaitsFor() {
        VerifyPass hindered = compared(FakeCluster.NOW_MS).hindered("no broker responds");
        cluster.state.seed(new StateRecord(
                ended("orders", 0, hindered).key(),
                new RecordValue.Verification("orders", null, hindered, 0, FakeCluster.NOW_MS)));

        assertThat(cluster.run("verify", "west", "--timeout", "50ms").err())
                .contains("0 of 3 partitions compared; waiting for orders-0: no broker responds");
        assertThat(written(cluster, DaemonRequest.SurveyRequest.class)).isEmpty();
    }

    @Test
    void olderResultsCountOnlyWhereNothingNewerIsRequested() {
        cluster.state.seed(
                ended("orders", 0, compared(1_000)),
                ended("orders", 1, compared(1_000).advanced(90, 0, 0, List.of(DAMAGED))),
                ended("users", 0, compared(1_000)));
        assertThat(cluster.run("verify", "west", "--status").exitCode()).isEqualTo(ExitCode.DIFFERENCES);
        assertThat(cluster.run("verify", "west", "--no-wait").exitCode()).isEqualTo(ExitCode.OK);
        assertThat(cluster.run("verify", "west", "--status").exitCode()).isEqualTo(ExitCode.TIMEOUT);
    }

    @Test
    void wrongCommandLinesWriteNothing() {
        refused(cluster, cluster.run("verify", "wst"), CliError.UNKNOWN_MIRROR, "closest match: 'west'");
        refused(cluster, cluster.run("verify", "west", "--topics", "pay.*"), CliError.NO_TOPIC_MATCHES, "pay.*");
        refused(cluster, cluster.run("verify", "west", "--status", "--stop"), CliError.CONTRADICTION, "--stop");
        assertThat(cluster.run("verify", "west", "--rate", "10").exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(cluster.state.written()).isEmpty();
    }

    @Test
    void aMirrorThatIsDeletedLeavesNoResults() {
        for (var topic : List.of("orders", "users")) {
            cluster.state.seed(Samples.desired("west", topic, io.kmirrord.statemachine.Desired.STOPPED));
            for (var partition = 0; partition < 2; partition++) {
                cluster.state.seed(Samples.state("west", topic, partition, StateName.STOPPED, 9));
            }
        }
        cluster.state.seed(ended("orders", 0, compared(1_000)));
        var nothing = cluster.run("verify", "west");
        assertThat(nothing.exitCode()).isEqualTo(ExitCode.PARTIAL);
        assertThat(nothing.out()).contains("0 of 0 partitions", "No selected topic is being mirrored");
        assertThat(cluster.run("delete", "west").exitCode()).isEqualTo(ExitCode.OK);
        assertThat(cluster.state.view().verifications("west")).isEmpty();
    }

    @Test
    void anUnreadablePatternOfARequestDoesNotEndTheStatus() {
        cluster.state.seed(new StateRecord(
                new RecordKey.Request("west", "odd"),
                new DaemonRequest.VerifyRequest(List.of("("), RATE, FakeCluster.NOW_MS, FakeCluster.NOW_MS + DAY)));
        var run = cluster.run("verify", "west", "--status");
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.PARTIAL);
        assertThat(run.out()).contains("orders");
    }

    @Test
    void aVerificationThatWasNeverRequestedOrWasCancelledIsNotInProgress() {
        assertNothingRuns();
        cluster.run("verify", "west", "--no-wait");
        VerifyPass running = compared(FakeCluster.NOW_MS);
        cluster.state.seed(new StateRecord(
                ended("orders", 0, running).key(),
                new RecordValue.Verification("orders", null, running, 0, FakeCluster.NOW_MS)));
        assertThat(cluster.run("verify", "west", "--status").out())
                .containsOnlyOnce("in progress")
                .contains("no progress reported yet")
                .doesNotContain("no verification");
        cluster.run("verify", "west", "--stop");
        assertNothingRuns();
        cluster.run("config", "west", "--set", "verify.interval=7d");
        assertThat(cluster.run("verify", "west", "--status").exitCode()).isEqualTo(ExitCode.TIMEOUT);
    }

    private void assertNothingRuns() {
        assertThat(cluster.run("verify", "west", "--status")).satisfies(run -> {
            assertThat(run.exitCode()).isEqualTo(ExitCode.PARTIAL);
            assertThat(run.out())
                    .containsIgnoringWhitespaces("no verification is running")
                    .doesNotContain("in progress", "--stop");
        });
    }
}
