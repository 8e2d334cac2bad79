// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.promote;

import static io.kmirrord.cli.fake.VerbFixture.refused;
import static io.kmirrord.cli.fake.VerbFixture.west;
import static io.kmirrord.cli.fake.VerbFixture.written;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.FakeCluster.Run;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.cli.fake.Surveys;
import io.kmirrord.model.view.DaemonRequest.PromotionCheck;
import io.kmirrord.model.view.FencedTopic;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.RecordValue.Outcome;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.mirror.StateValues;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PromoteCommandTest {
    private static final Outcome LEVEL = outcome(
            true,
            "3 partitions have caught up",
            Map.of("generation", Long.toString(Samples.GENERATION), "notes", "group app lacks its changelog"));

    private final FakeCluster cluster = west();

    private static Outcome outcome(boolean done, String message, Map<String, String> details) {
        return new Outcome(done, message, 1, FakeCluster.NOW_MS, details);
    }

    /** Simulates daemons that respond to the checks before and after the stop (null for no response), and stop the requested topics. */
    private void answer(Outcome before, @Nullable Outcome after) {
        Surveys.coordinate(cluster);
        cluster.state.react(record -> {
            if (record.key() instanceof RecordKey.Request request && record.value() instanceof PromotionCheck check) {
                return Stream.ofNullable(check.afterStop() ? after : before)
                        .map(outcome -> new StateRecord(
                                new RecordKey.RequestOutcome(request.mirror(), request.requestId()), outcome))
                        .toList();
            }
            return record.key() instanceof RecordKey.MirrorTopic desired
                    ? Stream.of(0, 1)
                            .filter(partition -> desired.topic().equals("orders") || partition == 0)
                            .map(partition -> Samples.state("west", desired.topic(), partition, StateName.STOPPED, 20))
                            .toList()
                    : List.of();
        });
    }

    @Test
    void topicsAreStoppedBetweenTwoComparisonsWithTheSource() {
        answer(LEVEL, outcome(true, "", Map.of("notes", "group g has active members")));
        Run run = cluster.run("promote", "west");
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        assertThat(run.out())
                .contains(
                        "promote west: all 3 partitions are done",
                        "group g has active members",
                        "group app lacks its changelog");
        assertThat(run.err()).contains("3 partitions have caught up");
        assertThat(written(cluster, PromotionCheck.class))
                .containsExactly(
                        new PromotionCheck(
                                List.of(), 10_000, PromotionCheck.BEFORE_STOP, FakeCluster.NOW_MS + 70_000, true),
                        new PromotionCheck(List.of(), 10_000, FakeCluster.NOW_MS, FakeCluster.NOW_MS + 60_000, true));
        assertThat(cluster.state.view().records()).noneMatch(record -> record.key() instanceof RecordKey.Request);
        assertThat(written(cluster, RecordValue.MirrorTopic.class))
                .hasSize(2)
                .allMatch(desired -> desired.desired() == Desired.STOPPED);
        assertThat(written(cluster, RecordValue.Operation.class))
                .isNotEmpty()
                .allMatch(operation -> operation.verb().equals("promote"));
    }

    @Test
    void unreplicatedDataBeforeTheStopChangesNothing() {
        answer(outcome(false, "timed out: orders-0 (producer id 7 epoch 0)", Map.of("code", "LAG")), null);
        Run run = cluster.run("promote", "west", "--topics", "orders", "--timeout", "5s", "--quiet-period", "2s");
        assertThat(run.exitCode()).isEqualTo(ExitCode.LAGGING);
        assertThat(run.err()).contains("KM6001", "producer id 7", "mirrorctl failover west");
        assertThat(written(cluster, RecordValue.MirrorTopic.class)).isEmpty();
        assertThat(written(cluster, PromotionCheck.class))
                .containsExactly(new PromotionCheck(
                        List.of("orders"), 2_000, PromotionCheck.BEFORE_STOP, FakeCluster.NOW_MS + 7_000, true));
        assertThat(written(cluster, Outcome.class)).singleElement().matches(outcome -> !outcome.done());
    }

    @Test
    void unreplicatedDataAfterTheStopIsReportedRecordedAndReportedAgain() {
        answer(LEVEL, outcome(false, "", Map.of("code", "LAG", "left", "orders-0 is 5 offsets behind\ngroup g")));
        for (int attempt = 0; attempt < 2; attempt++) {
            Run run = cluster.run("promote", "west");
            assertThat(run.exitCode()).isEqualTo(ExitCode.PARTIAL);
            assertThat(run.out()).contains("may be incomplete", "left behind: orders-0 is 5 offsets behind; group g");
        }
        assertThat(cluster.run("history").out()).contains("NOT COMPLETED", "orders-0 is 5 offsets behind");
    }

    @Test
    void aFencedTopicThatTheStateTopicHasLostIsNotASuccess() {
        answer(LEVEL, outcome(true, "", Map.of()));
        cluster.state.seed(Samples.forgotten(0, new FencedTopic("west", "never-seen", 1)));

        Run run = cluster.run("promote", "west");

        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.PARTIAL);
        assertThat(run.out()).containsPattern("never-seen .*still fenced");
    }

    @Test
    void aMissingComparisonAfterTheStopIsNotASuccess() {
        answer(LEVEL, null);
        Run run = cluster.run("promote", "west", "--timeout", "50ms");
        assertThat(run.exitCode()).isEqualTo(ExitCode.PARTIAL);
        assertThat(run.out()).contains("left behind: unknown");
    }

    @Test
    void aPartitionThatIsNotReplicatingIsARejection() {
        answer(outcome(false, "orders-0 is FAILED", Map.of("code", "NOT_MIRRORING")), null);
        Run run = cluster.run("promote", "west");
        assertThat(run.exitCode()).isEqualTo(ExitCode.REFUSED);
        assertThat(run.err()).contains("KM2015", "orders-0 is FAILED");
        assertThat(written(cluster, RecordValue.MirrorTopic.class)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPromotionFailsWithoutADaemon(boolean recorded) {
        cluster.state.lose(record -> !recorded && record.value() instanceof Outcome);
        Run run = cluster.run("promote", "west", "--timeout", "50ms", "--quiet-period", "1ms");
        assertThat(run.exitCode()).isEqualTo(ExitCode.TIMEOUT);
        assertThat(run.err()).contains("KM5002", "promote request for mirror 'west'");
        assertThat(written(cluster, RecordValue.MirrorTopic.class)).isEmpty();
    }

    @Test
    void theTimeoutOfAPromotionStartsWhenTheOperatorConfirms() {
        answer(LEVEL, LEVEL);
        cluster.typeFor(Duration.ofMinutes(5));
        // The daemons keep sending heartbeats meanwhile.
        cluster.state.also(record -> record.value() instanceof PromotionCheck
                ? cluster.state.view().heartbeats().entrySet().stream()
                        .map(one -> new StateRecord(new RecordKey.Heartbeat(one.getKey()), one.getValue()))
                        .toList()
                : List.of());
        assertThat(cluster.run("promote", "west").exitCode()).isEqualTo(ExitCode.OK);
        long agreedMs = FakeCluster.NOW_MS + 300_000;
        assertThat(written(cluster, PromotionCheck.class).get(0).expiresMs()).isEqualTo(agreedMs + 70_000);
        assertThat(written(cluster, PromotionCheck.class).get(1).stoppedMs()).isEqualTo(agreedMs);
        assertThat(written(cluster, RecordValue.MirrorTopic.class))
                .as("records of the source that are later than this are reported")
                .allMatch(desired -> desired.atMs() == agreedMs);
    }

    @Test
    void aTopicThatWasStartedAfterTheComparisonIsNotStopped() {
        answer(LEVEL, outcome(false, "topic 'late' is still mirrored", Map.of()));
        cluster.state.seed(new StateRecord(
                new RecordKey.MirrorTopic("west", "late", Samples.GENERATION + 1, 0, "discovery"),
                StateValues.topic(Samples.id("late"), Desired.MIRRORING, false, false, 0)));
        Run run = cluster.run("promote", "west");
        assertThat(run.exitCode()).isEqualTo(ExitCode.PARTIAL);
        assertThat(run.out())
                .contains("late was added while this command ran and is still mirrored; run promote again");
        assertThat(cluster.state.view().topics("west").values())
                .filteredOn(desired -> desired.state() != Desired.STOPPED)
                .extracting(StateView.DesiredTopic::topic)
                .containsExactly("late");
    }

    @Test
    void aDryRunWritesNothingAndBadOptionsAreRejected() {
        assertThat(cluster.run("promote", "west", "--dry-run").out())
                .contains("promote orders, desired state MIRRORING");
        refused(cluster, cluster.run("promote", "west", "--no-wait"), CliError.CONTRADICTION, "promote", "--no-wait");
        refused(cluster, cluster.run("promote", "west", "--topics", "nothing"), CliError.NO_TOPIC_MATCHES, "nothing");
        refused(cluster, cluster.run("promote", "west", "--quiet-period", "soon"), CliError.BAD_DURATION, "soon");
    }
}
