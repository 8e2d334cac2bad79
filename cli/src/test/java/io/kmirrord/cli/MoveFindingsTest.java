// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.cluster.DestinationTopic;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.Leaders;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.cli.fake.Surveys;
import io.kmirrord.cli.fake.VerbFixture;
import io.kmirrord.model.view.Coordinated;
import io.kmirrord.model.view.DaemonRequest.PromotionCheck;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The moves take every finding of {@code describe} into account, even if the coordinator's comparison finds nothing. */
final class MoveFindingsTest {
    private final FakeCluster cluster = VerbFixture.west();

    @BeforeEach
    void obey() {
        VerbFixture.caughtUp(cluster);
        Surveys.coordinate(cluster);
        cluster.state.react(record -> {
            if (record.key() instanceof RecordKey.Request key && record.value() instanceof PromotionCheck) {
                return List.of(new StateRecord(
                        new RecordKey.RequestOutcome("west", key.requestId()),
                        new RecordValue.Outcome(
                                true,
                                "level",
                                1,
                                FakeCluster.NOW_MS,
                                Map.of("generation", Long.toString(Samples.GENERATION)))));
            }
            return record.key() instanceof RecordKey.MirrorTopic desired ? stopped(desired.topic()) : List.of();
        });
        Leaders.confirm(cluster);
    }

    private List<StateRecord> stopped(String name) {
        DestinationTopic topic = cluster.topics.get(name);
        int partitions = topic != null && topic.topicId().equals(Samples.id(name))
                ? topic.leaders().size()
                : 0;
        return IntStream.range(0, partitions)
                .mapToObj(partition -> Samples.state("west", name, partition, StateName.STOPPED, 20))
                .toList();
    }

    private static StateRecord report(String subject, Skipped item) {
        return new StateRecord(
                new RecordKey.SyncReport("west", subject, 1),
                new RecordValue.SyncReport(List.of(item), Map.of(item.reason(), 1), FakeCluster.NOW_MS));
    }

    private static String row(String name, String code) {
        return "(?m)^  " + name + "  .* \\[" + code + "]$";
    }

    private String run(int exitCode, String line) {
        FakeCluster.Run run = cluster.run(line.split(" ", -1));
        assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(exitCode);
        return run.out() + run.err();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeletedTopicIsNamedAndCountedAlsoByARepeatedFailover(boolean replaced) {
        cluster.topics.remove("users");
        if (replaced) {
            cluster.topics.put("users", Samples.facts("another", 1));
        }
        for (int time = 0; time < 2; time++) {
            assertThat(run(ExitCode.PARTIAL, "failover west"))
                    .contains("2 of 3 partitions done", "Lost: at least 100 records")
                    .containsPattern("users .*deleted on the destination");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWiderTopicIsMissingUnlessItIsReplicated(boolean replicated) {
        String topic = replicated ? "users" : "unstarted";
        cluster.state.seed(report(
                Coordinated.DISCOVERY, new Skipped("topic", topic, "MORE_PARTITIONS_AT_DESTINATION", "is wider")));
        for (int time = 0; time < 2; time++) {
            assertThat(run(replicated ? ExitCode.OK : ExitCode.PARTIAL, "failover west"))
                    .containsPattern(row(topic, replicated ? "SOURCE_PARTITION_MISSING" : "TOPIC_MISSING"));
        }
    }

    @Test
    void aStopTakesADeletedTopicOutOfTheMirror() {
        cluster.topics.remove("users");
        assertThat(run(ExitCode.OK, "stop west --topics users")).containsPattern(row("users", "TOPIC_MISSING"));
        assertThat(run(ExitCode.OK, "failover west"))
                .contains("all 2 partitions are done", "no longer on the destination: users");
    }

    @Test
    void aTopicThatOnlyDiscoveryKnowsIsCountedAlthoughTheStopEndsItsReport() {
        StateRecord missing = report(
                Coordinated.DISCOVERY, new Skipped("topic", "a_b", "NAME_CONFLICT", "collides").withOffsets(50L));
        cluster.state.seed(missing);
        assertThat(run(ExitCode.OK, "failover west --topics users")).doesNotContain("a_b");
        assertThat(run(ExitCode.OK, "failover west --dry-run")).containsPattern(row("a_b", "TOPIC_MISSING"));
        cluster.state.also(record -> List.of(new StateRecord(missing.key(), null)));
        for (int time = 0; time < 2; time++) {
            assertThat(run(ExitCode.PARTIAL, "failover west"))
                    .containsPattern(row("a_b", "TOPIC_MISSING"))
                    .contains("Lost: at least 50 records");
        }
        run(ExitCode.OK, "config west --add-exclude a_b");
        run(ExitCode.OK, "failover west");
    }

    @Test
    void syncsThatFailedAsAWholeAreOneCauseOfTheMirror() {
        for (String sync : List.of("configs", "groups")) {
            cluster.state.seed(report(sync, new Skipped(sync, Skipped.ALL, "ROUND_FAILED", "not compared")));
        }
        for (String command : List.of("describe west", "failover west")) {
            assertThat(run(ExitCode.OK, command))
                    .containsIgnoringWhitespaces("failed (configs, groups) [ROUND_FAILED]")
                    .doesNotContain(Skipped.ALL);
        }
    }

    @Test
    void aTopicThatWasStartedSinceDiscoveryCountedItIsNotLost() {
        cluster.state.seed(report(
                Coordinated.DISCOVERY, new Skipped("topic", "users", "NOT_CREATED", "is rejected").withOffsets(50L)));
        assertThat(run(ExitCode.OK, "failover west")).contains("Lost: unknown; no record was known to be missing");
    }

    @Test
    void aTopicThatAnotherMirrorHasStartedSinceItsStopIsOnlyNamed() {
        run(ExitCode.OK, "stop west --topics users");
        cluster.state.seed(Samples.mirror("north", "users"), Samples.desired("north", "users", Desired.MIRRORING));
        assertThat(run(ExitCode.OK, "failover west")).contains("all 2 partitions are done", "in another mirror: users");
    }

    @Test
    void aFailedRequestToTheBrokersHidesNoResult() {
        cluster.beforeListingBrokers = () -> {
            throw CliError.UNREACHABLE.with("no response");
        };
        assertThat(run(ExitCode.OK, "failover west"))
                .contains(
                        "all 3 partitions are done",
                        "cannot be described",
                        "Lost: unknown; no record was known to be missing");
    }

    @Test
    void aPromotionComparesAgainAfterItWaitedForAFinding() {
        cluster.topics.put("users", Samples.facts("users", -1));
        cluster.beforeListingBrokers = () -> cluster.topics.put("users", Samples.facts("users", 1));
        run(ExitCode.OK, "promote west --yes");
        assertThat(VerbFixture.written(cluster, PromotionCheck.class))
                .extracting(PromotionCheck::afterStop)
                .containsExactly(false, false, true);
    }

    @ParameterizedTest
    @EnumSource(FailureCode.class)
    void everyFailureBlocksAPromotionAndNoneAFailover(FailureCode code) {
        cluster.state.seed(Samples.failed("west", "orders", 1, code, 1, -1));
        assertThat(run(ExitCode.LAGGING, "promote west --timeout 1ms"))
                .containsPattern(row("orders(-1)?", "blocked by " + code))
                .contains("--accept " + code);
        assertThat(VerbFixture.written(cluster, RecordValue.MirrorTopic.class)).isEmpty();
        assertThat(cluster.run("failover", "west").out()).contains("all 3 partitions are done");
    }

    @ParameterizedTest
    @CsvSource({
        "topic, orders, RECORDS_REMOVED",
        "partition, orders-1, BEGINNING_LOST",
        "topic, orders, OF_A_LATER_RELEASE"
    })
    void aFindingBlocksOnlyItsTopicAndUntilItIsAccepted(String kind, String name, String reason) {
        cluster.state.seed(report("logs", new Skipped(kind, name, reason, "is damaged")));
        assertThat(run(ExitCode.OK, "promote west --dry-run")).contains("blocked by " + reason);
        assertThat(run(ExitCode.LAGGING, "promote west --accept PAUSED"))
                .containsPattern(row(name, "blocked by " + reason));
        run(ExitCode.OK, "promote west --topics users");
        assertThat(run(ExitCode.OK, "promote west --accept " + reason)).contains("accepted: " + reason);
        assertThat(run(ExitCode.OK, "history west --details")).contains("findings", reason);
    }

    @ParameterizedTest
    @CsvSource({"HISTORY_DELETED, RETAINS_LESS", "HISTORY_DELETED, RECORDS_REMOVED", "RETAINS_LESS, HISTORY_DELETED"})
    void aRejectionNamesTheTopicAlthoughAnotherFindingOfItsCauseIsAccepted(String accepted, String blocking) {
        cluster.state.seed(
                report("logs", new Skipped("topic", "orders", accepted, "is damaged")),
                report("configs", new Skipped("topic", "orders", blocking, "is damaged")));
        assertThat(run(ExitCode.LAGGING, "promote west --accept " + accepted))
                .containsPattern(row("orders", "blocked by " + blocking));
        run(ExitCode.OK, "promote west --accept " + accepted + "," + blocking);
    }

    @Test
    void aFindingThatAppearsDuringTheStopMakesAPromotionIncomplete() {
        cluster.state.also(record -> record.key() instanceof RecordKey.MirrorTopic
                ? List.of(report("logs", new Skipped("topic", "users", "RECORDS_REMOVED", "is damaged")))
                : List.of());
        assertThat(run(ExitCode.PARTIAL, "promote west"))
                .contains("may be incomplete", "Lost: unknown")
                .containsPattern(row("users", "RECORDS_REMOVED"));
    }

    @Test
    void aFailoverNamesDamageWithoutTheRemedyForAStandby() {
        cluster.state.seed(report("logs", new Skipped("topic", "users", "RECORDS_REMOVED", "delete the topic")));
        assertThat(run(ExitCode.OK, "failover west -o json"))
                .contains("RECORDS_REMOVED", "REPORTED")
                .doesNotContain("delete the topic", "follow the advice");
    }

    @ParameterizedTest
    @CsvSource({
        "users, DESTINATION_UNAUTHORIZED, 0",
        "users, DESTINATION_UNREADABLE, 0",
        "new, DESTINATION_UNAUTHORIZED, 7"
    })
    void aTopicThatTheCoordinatorCannotDescribeIsMissingOnlyIfItNeverStarted(
            String topic, String reason, int exitCode) {
        cluster.state.seed(report(Coordinated.DISCOVERY, new Skipped("topic", topic, reason, "cannot be described")));
        assertThat(run(exitCode, "failover west")).containsPattern(row(topic, "TOPIC_MISSING"));
    }
}
