// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.cli.fake.VerbFixture;
import io.kmirrord.model.assessment.UnfinishedSwitchover;
import io.kmirrord.model.view.DaemonRequest.LeaderProbe;
import io.kmirrord.model.view.HeldTopics;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.RpoLimit;
import io.kmirrord.model.view.RpoReport;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.Takeover;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A failover beside a source that may be running, and what it records for that source. */
final class SourceRunningTest {

    private final FakeCluster cluster = VerbFixture.west();

    /** Each daemon responds with the number of partitions whose leaders respond, or -1 if the source is unreachable. */
    private void daemons(Map<Integer, Integer> answers) {
        for (int node : List.of(1, 2)) {
            cluster.state.seed(new StateRecord(
                    new RecordKey.Heartbeat(node),
                    new RecordValue.Heartbeat(9, "host", "0.8.0", true, FakeCluster.NOW_MS, "")));
        }
        VerbFixture.obey(cluster, StateName.STOPPED);
        cluster.state.also(record -> {
            if (record.key() instanceof RecordKey.Request key
                    && record.value() instanceof LeaderProbe probe
                    && answers.containsKey(probe.nodeId())) {
                int count = answers.getOrDefault(probe.nodeId(), 0);
                return List.of(new StateRecord(
                        new RecordKey.RequestOutcome("west", key.requestId()),
                        new RecordValue.Outcome(
                                count >= 0,
                                "",
                                probe.nodeId(),
                                1,
                                Map.of(LeaderProbe.PARTITIONS, Integer.toString(Math.max(0, count))))));
            }
            return List.of();
        });
    }

    private FakeCluster.Run run(int exitCode, String line) {
        FakeCluster.Run run = cluster.run(line.split(" ", -1));
        assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(exitCode);
        return run;
    }

    private List<String> verdicts() {
        StateView view = cluster.state.view();
        return view.topics("west").values().stream()
                .flatMap(topic -> Takeover.of(view, topic).map(one -> topic.topic() + " " + one.verdict()).stream())
                .toList();
    }

    @Test
    void aRunningSourceRejectsTheFailoverUntilItIsAccepted() {
        daemons(Map.of(1, 2, 2, 1));
        assertThat(run(ExitCode.REFUSED, "failover west --yes").err())
                .contains("KM2080", "3 selected partitions", "switchover west", "--drill", "--accept SOURCE_RUNNING");
        assertThat(VerbFixture.written(cluster, RecordValue.MirrorTopic.class)).isEmpty();
        assertThat(cluster.state.view().outcomes("west")).isEmpty();

        cluster.type(null);
        assertThat(run(ExitCode.REFUSED, "failover west --accept SOURCE_RUNNING")
                        .err())
                .contains("KM2025");
        assertThat(verdicts()).isEmpty();

        run(ExitCode.OK, "failover west --accept SOURCE_RUNNING --yes");
        assertThat(verdicts()).containsExactly("orders CLOSE", "users CLOSE");
        run(ExitCode.OK, "failover west");
    }

    /** A restored state topic has no heartbeats at first. */
    @Test
    void aFailoverBeforeTheFirstHeartbeatIsRecordedForTheSource() {
        List.of(1, 2).forEach(node -> cluster.state.seed(new StateRecord(new RecordKey.Heartbeat(node), null)));
        VerbFixture.obey(cluster, StateName.STOPPED);
        run(ExitCode.OK, "failover west --topics orders --yes");
        run(ExitCode.OK, "failover west --topics users --yes --accept SOURCE_RUNNING");
        assertThat(verdicts()).containsExactly("orders UNDECIDED", "users CLOSE");
    }

    @Test
    void eachMirrorOfASiteIsRejectedOnItsOwn() {
        daemons(Map.of(1, 2, 2, 1));
        cluster.state.seed(Samples.mirror("empty"));
        assertThat(cluster.run("failover", "west", "empty", "--yes", "-o", "json")
                        .out())
                .containsOnlyOnce("KM2080");
        assertThat(verdicts()).isEmpty();
        run(ExitCode.OK, "failover west empty --yes --accept SOURCE_RUNNING");
        assertThat(verdicts()).containsExactly("orders CLOSE", "users CLOSE");
    }

    @Test
    void aLostSourceNeedsNoConfirmationAndIsToCloseTheSelectedTopics() {
        daemons(Map.of(1, -1, 2, 0));
        cluster.type(null);
        run(ExitCode.OK, "failover west --topics orders");
        assertThat(verdicts()).containsExactly("orders CLOSE");
    }

    static List<Map<Integer, Integer>> inconclusive() {
        return List.of(Map.of(1, 2), Map.of(1, 1, 2, 1));
    }

    @ParameterizedTest
    @MethodSource("inconclusive")
    void withoutEvidenceForEveryPartitionTheCoordinatorDecides(Map<Integer, Integer> answers) {
        daemons(answers);
        cluster.type(null);
        run(ExitCode.OK, "failover west");
        assertThat(verdicts()).containsExactly("orders UNDECIDED", "users UNDECIDED");
    }

    @Test
    void silentDaemonsAreNotAwaitedUntilTheTimeoutOfTheCommand() {
        daemons(Map.of());
        run(ExitCode.OK, "failover west --timeout 1h");
        assertThat(verdicts()).containsExactly("orders UNDECIDED", "users UNDECIDED");
    }

    /** The source keeps a topic open whose hold is not older than the failover. */
    @Test
    void theAdviceForAnOpenSourceRenewsTheFailover() {
        daemons(Map.of(1, -1, 2, -1));
        run(ExitCode.OK, "failover west --yes");
        long first = takeover().atMs();
        run(ExitCode.OK, "failover west --yes");
        assertThat(takeover().atMs()).isEqualTo(first);
        run(ExitCode.OK, "failover west --accept SOURCE_RUNNING --yes");
        assertThat(takeover().atMs()).isGreaterThan(first);
        assertThat(takeover().firstMs()).isEqualTo(first);
    }

    private Takeover takeover() {
        StateView view = cluster.state.view();
        return Takeover.of(view, view.desiredTopic("west", "orders").orElseThrow())
                .orElseThrow();
    }

    @Test
    void aSourceThatOnlyOneHostHasLostNeedsNoConfirmationAndIsNotClosed() {
        daemons(Map.of(1, -1, 2, 2));
        cluster.type(null);
        run(ExitCode.OK, "failover west");
        assertThat(verdicts()).containsExactly("orders RESPONDED", "users RESPONDED");
    }

    @Test
    void anEarlierFailoverOfAnotherTopicDoesNotReplaceTheConfirmation() {
        daemons(Map.of(1, 2, 2, 1));
        run(ExitCode.OK, "failover west --topics users --accept SOURCE_RUNNING --yes");
        cluster.type(null);
        assertThat(run(ExitCode.REFUSED, "failover west").err()).contains("KM2025");
    }

    @Test
    void aPartlyFinishedFailoverContinuesButClosesARunningSourceOnlyWithConsent() {
        daemons(Map.of(1, 2, 2, 1));
        run(ExitCode.OK, "failover west --topics users --accept SOURCE_RUNNING --yes");
        run(ExitCode.OK, "failover west --yes");
        assertThat(verdicts()).containsExactly("orders RESPONDED", "users CLOSE");
        run(ExitCode.OK, "failover west --accept SOURCE_RUNNING --yes");
        assertThat(verdicts()).containsExactly("orders CLOSE", "users CLOSE");
    }

    @Test
    void anEarlierStopOrDrillDoesNotMakeAFailoverARepeatedOne() {
        daemons(Map.of(1, 2, 2, 1));
        run(ExitCode.OK, "stop west --topics users --yes");
        run(ExitCode.OK, "failover west --topics orders --drill --yes");
        run(ExitCode.REFUSED, "failover west --yes");
        assertThat(verdicts()).isEmpty();
        run(ExitCode.OK, "failover west --accept SOURCE_RUNNING --yes");
        assertThat(verdicts()).containsExactly("orders CLOSE");
    }

    @Test
    void onlyADrilledTopicThatCannotBePausedIsSentToEndDrill() {
        daemons(Map.of(1, 2, 2, 1));
        run(ExitCode.OK, "stop west --topics users --yes");
        run(ExitCode.OK, "failover west --topics orders --drill --yes");
        assertThat(run(ExitCode.REFUSED, "pause west --topics orders").err())
                .contains("end-drill west --topics orders")
                .doesNotContain("failback");
        assertThat(run(ExitCode.REFUSED, "pause west --topics users").err()).doesNotContain("end-drill");
    }

    @Test
    void aStopWithdrawsWhatAFailoverThatOpenedNothingHasRecorded() {
        daemons(Map.of(1, 0, 2, 0));
        StateView view = cluster.state.view();
        view.topics("west")
                .values()
                .forEach(topic -> cluster.state.seed(
                        new Takeover(topic.generation(), Takeover.Verdict.CLOSE, 0, 1, 1).record(topic)));
        run(ExitCode.OK, "stop west --topics users --yes");
        assertThat(verdicts()).containsExactly("orders CLOSE");
    }

    /** The daemons' reports still show a working source. */
    @ParameterizedTest
    @CsvSource({"-1, -1, true", "-1, 2, true", "2, 1, false", "0, 0, false"})
    void aStopLeavesAnOffsetGapIfADaemonFindsTheSourceLost(int first, int second, boolean gap) {
        daemons(Map.of(1, first, 2, second));
        VerbFixture.caughtUp(cluster);
        run(ExitCode.OK, "stop west --yes --no-wait");

        assertThat(VerbFixture.written(cluster, RecordValue.MirrorTopic.class))
                .hasSize(2)
                .allMatch(topic -> (topic.offsetGap() > 0) == gap);
        assertThat(verdicts()).isEmpty();
    }

    @Test
    void aStopSendsNoProbeInADryRunOrWithAChosenGap() {
        daemons(Map.of(1, -1, 2, -1));
        run(ExitCode.OK, "stop west --dry-run");
        run(ExitCode.OK, "stop west --yes --offset-gap 0");

        assertThat(VerbFixture.written(cluster, LeaderProbe.class)).isEmpty();
    }

    @Test
    void aDivergedTopicIsNeverRejected() {
        daemons(Map.of(1, 2, 2, 1));
        cluster.state.seed(Samples.failed("west", "users", 0, FailureCode.SOURCE_DIVERGED, 1, -1));
        assertThat(cluster.run("failover", "west", "--yes").err()).doesNotContain("KM2080");
        assertThat(verdicts()).containsExactly("orders RESPONDED", "users CLOSE");
    }

    @Test
    void aHeldTopicIsNeverRejected() {
        daemons(Map.of(1, 2, 2, 1));
        UnfinishedSwitchover held =
                new UnfinishedSwitchover(new HeldTopics("west", "east-id", true, List.of("orders")), "");
        cluster.state.seed(new StateRecord(
                new RecordKey.SyncReport("west", UnfinishedSwitchover.SUBJECT, 1),
                new RecordValue.SyncReport(held.items(), Map.of(UnfinishedSwitchover.COMMITTED, 1), 1)));
        run(ExitCode.OK, "failover west --topics orders --yes");
        assertThat(verdicts()).containsExactly("orders CLOSE");
    }

    @Test
    void aTopicAtItsRpoLimitIsNeverRejected() {
        daemons(Map.of(1, 2, 2, 1));
        cluster.state.seed(
                new StateRecord(
                        new RecordKey.RpoLimit("west", "orders"),
                        new RpoLimit(Samples.id("orders"), Samples.GENERATION, 5, 60_000, 0, true)),
                new StateRecord(
                        new RecordKey.RpoReport(1, false),
                        new RpoReport(List.of(new RpoReport.Alarm("west", "orders", true)), List.of())));
        run(ExitCode.OK, "failover west --topics orders --yes");
        assertThat(verdicts()).containsExactly("orders CLOSE");
    }

    @Test
    void aDryRunAndADeclinedPromptRecordNothing() {
        daemons(Map.of(1, -1, 2, -1));
        run(ExitCode.OK, "failover west --dry-run");
        assertThat(cluster.state.written()).isEmpty();
        cluster.type("no");
        run(ExitCode.REFUSED, "failover west");
        assertThat(verdicts()).isEmpty();
    }

    @Test
    void beforeTheUpgradeIsCompleteNothingIsRejectedOrRecorded() {
        VerbFixture.obey(cluster, StateName.STOPPED);
        run(ExitCode.OK, "failover west --yes");
        assertThat(VerbFixture.written(cluster, LeaderProbe.class)).isEmpty();
        assertThat(verdicts()).isEmpty();
    }
}
