// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failback;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.cluster.DestinationTopic;
import io.kmirrord.cli.base.cluster.LogOffsets;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.fake.FailedOverClusters;
import io.kmirrord.cli.fake.FakeCluster.Run;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Cuts;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.mirror.StateValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** East has taken over the topic orders at offset 100, and west has returned with 12 records that east lacks. */
final class FailbackCommandTest extends FailedOverClusters {
    @Test
    void thePlanIsTheSameFromBothClustersAndChangesNothing() {
        String plan = run(ExitCode.OK, "--cluster east plan failback west").out();

        assertThat(plan)
                .contains(
                        "would create mirror east on west",
                        "would salvage and truncate 12 records on west that east lacks",
                        "truncate orders-0: offsets 100 to 111",
                        "if the applications use east, run failback with --confirm-loss 12");
        assertThat(run(ExitCode.OK, "--cluster west failback west --peer east --dry-run")
                        .out())
                .isEqualTo(plan);
        assertUnchanged();
    }

    @Test
    void theReverseMirrorGetsThePatternsAndTheSettingsThatDoNotDescribeACluster() {
        Run run = run(ExitCode.OK, "--cluster east failback west --confirm-loss 12");

        assertThat(run.out()).contains("failback west: 1 partition is done", "pass --cluster west");
        assertThat(run.out() + run.err()).doesNotContain("failback east:");
        // A replay of any release identifies a failback by this text.
        assertThat(written(west, RecordValue.Outcome.class))
                .extracting(RecordValue.Outcome::message)
                .contains("failback east: 1 partition is done");
        assertThat(east.state.written()).isEmpty();
        assertThat(created(west))
                .singleElement()
                .extracting(RecordValue.Mirror::config)
                .isEqualTo(Map.of("source.profile", "east", "groups.include", "app-.*"));
        assertThat(written(west, DaemonRequest.StartRequest.class))
                .singleElement()
                .satisfies(start -> {
                    assertThat(start.includes()).containsExactly("orders.*");
                    assertThat(start.confirmedLoss()).isEqualTo(12);
                    assertThat(start.overwriteLocal()).isFalse();
                });
    }

    /** Adds the mirror dr, which was failed over after it had replicated west's payments as west.payments. */
    private void failOverWithPrefix(List<String> patterns, List<String> excludes) {
        east.state.seed(new StateRecord(
                new RecordKey.Mirror("dr", 1, "op-0"),
                new RecordValue.Mirror(
                        Map.of("source.profile", "west", "topic.prefix", "west."),
                        patterns,
                        excludes,
                        patterns,
                        "west-id",
                        1,
                        false,
                        1,
                        0)));
        stopped(east, "dr", "west.payments", 5, STOP_EPOCH);
        west.topics.put("payments", Samples.facts("west.payments", 1));
        west.offsets.put(new TopicPartition("payments", 0), new LogOffsets(0, 107, -1));
        east.ends.put(new TopicPartition("west.payments", 0), 131L);
    }

    @Test
    void theReverseOfAPrefixedMirrorRestoresTheNames() {
        failOverWithPrefix(List.of("west\\.pay.*"), List.of("west.payroll"));

        assertThat(run(ExitCode.OK, "--cluster east plan failback dr --topics west.payments")
                        .out())
                .contains("read-only on west: payments", "truncate payments-0: offsets 100 to 106");
        run(ExitCode.OK, "--cluster east failback dr --confirm-loss 7 --yes");

        assertThat(created(west)).singleElement().satisfies(reverse -> {
            assertThat(reverse.config()).isEqualTo(Map.of("source.profile", "east", "source.topic.prefix", "west."));
            assertThat(reverse.includes()).containsExactly("pay.*");
            assertThat(reverse.excludes()).containsExactly("payroll");
        });
    }

    @Test
    void anExclusionThatCannotBeConvertedLimitsTheReverseMirrorToNames() {
        failOverWithPrefix(List.of(".*"), List.of(".*secret.*"));

        assertThat(run(ExitCode.OK, "--cluster east plan failback dr").out())
                .contains("replicate payments from east to west", "cannot convert .*secret.*");
    }

    @Test
    void aDrillOfAPrefixedMirrorIsRecognized() {
        failOverWithPrefix(List.of(".*"), List.of());
        east.ends.put(new TopicPartition("west.payments", 0), 101L);
        west.offsets.put(new TopicPartition("payments", 0), new LogOffsets(0, 107, 100));

        assertThat(rejected(ExitCode.REFUSED, "--cluster east failback dr --yes --confirm-loss 7 --active east"))
                .contains("west appears to be the active cluster of payments");
    }

    @Test
    void aMirrorWithOtherNamesIsNotUsedAsTheReverse() {
        failOverWithPrefix(List.of(".*"), List.of());
        west.restoreStateTopic();
        defineReverse(1, List.of());

        assertThat(run(ExitCode.OK, "--cluster east plan failback dr").out())
                .contains("would create mirror east-dr on west");
        define(west, "east-dr", "north-id", Map.of());
        assertThat(run(ExitCode.REFUSED, "--cluster east plan failback dr").err())
                .contains("create NAME --source east --set source.topic.prefix=west.");
    }

    @Test
    void onlyTheExactNumberConfirmsTheTruncation() {
        for (String option : List.of("", " --confirm-loss 11", " --confirm-loss 999999")) {
            assertThat(rejected(ExitCode.REFUSED, "--cluster east failback west --yes" + option))
                    .contains("KM2029", "truncate orders-0: offsets 100 to 111", "--confirm-loss 12");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"table", "json"})
    void theCommandsInTheResultNameTheReturnedCluster(String format) {
        west.state.react(record -> {
            List<StateRecord> records = new ArrayList<>(daemons(record));
            if (record.value() instanceof DaemonRequest.StartRequest start) {
                records.add(
                        records.size() - 1,
                        Samples.cut("east", "orders", 0, start.generation(), new Cuts(1, 12, 120, List.of())));
            }
            return records;
        });
        assertThat(run(ExitCode.OK, "--cluster east failback west --confirm-loss 12 --active east --yes -o " + format)
                        .out()
                        .replaceAll("\\s+", " "))
                .contains("`mirrorctl --cluster west salvage list east`");
    }

    @Test
    void aDeclinedPromptChangesNothing() {
        east.type("no");

        assertThat(rejected(ExitCode.REFUSED, "--cluster east failback west --confirm-loss 12"))
                .contains("make these topics read-only on west: orders");

        east.type(null);
        assertThat(rejected(ExitCode.REFUSED, "--cluster east failback west --confirm-loss 12"))
                .contains("--yes");
    }

    @Test
    void aSourceThatIsTheOnlyClusterInUseIsNeverTruncated() {
        west.offsets.put(ORDERS, new LogOffsets(0, 112, 105));
        east.ends.put(ORDERS, 101L);

        assertThat(rejected(ExitCode.REFUSED, "--cluster east failback west --confirm-loss 12 --active east"))
                .contains("west appears to be the active cluster", "drill")
                .doesNotContain("--confirm-loss");
        assertThat(rejected(ExitCode.REFUSED, "--cluster east plan failback west"))
                .doesNotContain("--confirm-loss");
    }

    @Test
    void ifBothWereWrittenTheOperatorNamesTheActiveCluster() {
        west.offsets.put(ORDERS, new LogOffsets(0, 112, 105));

        assertThat(rejected(ExitCode.REFUSED, "--cluster east failback west --confirm-loss 12"))
                .contains("both clusters were written", "--active east");
        assertThat(rejected(ExitCode.REFUSED, "--cluster east failback west --confirm-loss 12 --active west"))
                .contains("east took over at the last failover");
        run(ExitCode.OK, "--cluster east failback west --confirm-loss 12 --active east");
    }

    @Test
    void ifTheFormerSourceHasLiveGroupsTheOperatorNamesTheActiveCluster() {
        west.groups.put("billing", Set.of(ORDERS));
        west.groups.put("unrelated", Set.of(new TopicPartition("reports", 0)));
        west.liveGroups = Set.of("unrelated");
        assertThat(run(ExitCode.OK, "--cluster east plan failback west").out()).doesNotContain("--active");
        west.liveGroups = null;
        assertThat(rejected(ExitCode.REFUSED, "--cluster east failback west --confirm-loss 12 --yes"))
                .contains("KM2029", "--active east");
        west.liveGroups = Set.of("billing", "unrelated");
        assertThat(rejected(ExitCode.REFUSED, "--cluster east failback west --confirm-loss 12 --yes"))
                .contains("KM2029", "billing", "--active east");
        run(ExitCode.OK, "--cluster east failback west --confirm-loss 12 --active east --confirm-consumers");
    }

    /** Gives the group billing a member on west that appears in the given number of listings. Returns the number of remaining listings. */
    private AtomicInteger memberOnWest(int listings) {
        AtomicInteger left = new AtomicInteger(listings);
        west.groups.put("billing", Set.of(ORDERS));
        west.liveGroups = Set.of("billing");
        west.beforeListingGroups = () -> {
            if (left.getAndDecrement() == 0) {
                west.liveGroups = Set.of();
            }
        };
        return left;
    }

    @Test
    void theStartIsRequestedOnlyAfterTheMembersOfTheReturnedClusterHaveExpired() {
        AtomicInteger left = memberOnWest(4);
        assertThat(run(ExitCode.OK, "--cluster east plan failback west").out()).contains("--timeout");

        run(ExitCode.OK, "--cluster east failback west --confirm-loss 12 --active east");

        assertThat(left).hasValue(-1);
        assertThat(written(west, DaemonRequest.StartRequest.class))
                .singleElement()
                .matches(start -> !start.confirmConsumers());
    }

    @Test
    void aGroupThatCannotBeReadDoesNotProlongTheWaitForMembers() {
        AtomicInteger listings = new AtomicInteger();
        west.groups.put("billing", Set.of(ORDERS));
        west.beforeListingGroups = () -> west.liveGroups = listings.incrementAndGet() < 4 ? Set.of("billing") : null;

        run(ExitCode.OK, "--cluster east failback west --confirm-loss 12 --active east");

        assertThat(listings).hasValue(4);
    }

    @Test
    void membersThatStayAreLeftToTheDaemonWithoutConsent() {
        memberOnWest(Integer.MAX_VALUE);

        run(ExitCode.OK, "--cluster east failback west --confirm-loss 12 --active east --timeout 1s");

        assertThat(written(west, DaemonRequest.StartRequest.class))
                .singleElement()
                .matches(start -> !start.confirmConsumers());
    }

    @ParameterizedTest
    @CsvSource({"112, --confirm-loss 12 --confirm-consumers", "112, --confirm-loss 12 --no-wait", "100, --yes"})
    void membersAreNotAwaitedWithConsentOrWithoutATruncation(long end, String options) {
        AtomicInteger left = memberOnWest(4);
        west.offsets.put(ORDERS, new LogOffsets(0, end, -1));

        run(ExitCode.OK, "--cluster east failback west --active east " + options);

        assertThat(left).as("only the plan lists the groups").hasValue(3);
    }

    private void markAsDrill(String topic) {
        east.state.seed(new StateRecord(
                new RecordKey.Drill("west", topic), new RecordValue.Drill(Samples.GENERATION, List.of(), 1)));
    }

    @Test
    void noOptionFailsBackToADrill() {
        markAsDrill("orders");
        for (String line : List.of(
                "--cluster east failback west --confirm-loss 12 --active east --yes",
                "--cluster west failback west --peer east --confirm-loss 12 --active east --yes",
                "--cluster east plan failback west",
                "--cluster east switchover west --yes")) {
            assertThat(rejected(ExitCode.REFUSED, line)).contains("`mirrorctl --cluster east end-drill west`");
        }
    }

    @Test
    void thePatternsOfAFailbackDoNotReachADrill() {
        stopped(east, "west", "orders-drilled", 5, STOP_EPOCH);
        markAsDrill("orders-drilled");
        run(ExitCode.OK, "--cluster east failback west --topics orders --confirm-loss 12");
        assertThat(written(west, DaemonRequest.StartRequest.class).get(0).includes())
                .containsExactly("orders");
    }

    @Test
    void ifNeitherWasWrittenTheOperatorNamesTheActiveCluster() {
        east.ends.put(ORDERS, 101L);

        assertThat(rejected(ExitCode.REFUSED, "--cluster east failback west --confirm-loss 12 --yes"))
                .contains("no client has written to orders", "--active east");
    }

    @Test
    void writesAfterOneFailoverDoNotJustifyTruncatingTheTopicsOfAnother() {
        TopicPartition drilled = new TopicPartition("orders-drilled", 0);
        stopped(east, "west", drilled.topic(), 5, STOP_EPOCH);
        east.state.seed(new StateRecord(
                new RecordKey.MirrorTopic("west", drilled.topic(), Samples.GENERATION, 1, "op-drill"),
                StateValues.topic(Samples.id(drilled.topic()), Desired.STOPPED, false, false, 7)));
        east.ends.put(drilled, 101L);
        west.topics.put(drilled.topic(), Samples.facts(drilled.topic(), 1));
        west.offsets.put(drilled, new LogOffsets(0, 900, 100));

        assertThat(rejected(ExitCode.REFUSED, "--cluster east failback west --confirm-loss 812 --active east"))
                .contains("west appears to be the active cluster of orders-drilled:");
    }

    @Test
    void recordsThatRetentionDeletedAreNotCounted() {
        west.offsets.put(ORDERS, new LogOffsets(110, 112, -1));

        assertThat(run(ExitCode.OK, "--cluster east plan failback west").out())
                .contains("offsets 110 to 111, the whole log", "--confirm-loss 2");
    }

    @Test
    void topicsThatCannotFailBackAreNamedAndTheOthersContinue() {
        stopped(east, "west", "orders-grown", 5, STOP_EPOCH);
        west.topics.put("orders-grown", Samples.facts("orders-grown", 1, 1));
        east.state.seed(Samples.desired("west", "orders-recreated", Desired.STOPPED));
        east.topics.put("orders-recreated", Samples.facts("another", 1));
        west.topics.put("orders-recreated", Samples.facts("orders-recreated", 1));

        assertThat(run(ExitCode.PARTIAL, "--cluster east failback west --confirm-loss 12")
                        .out())
                .contains("1 of 3 partitions done")
                .containsPattern("orders-grown .*west has 2 partitions")
                .containsPattern("orders-recreated .*different topics");
    }

    @Test
    void aMisspelledTopicIsNotIgnored() {
        assertThat(rejected(ExitCode.REFUSED, "--cluster east failback west --topics orders,paymnts"))
                .contains("matches paymnts");
    }

    @Test
    void anExistingReverseMirrorKeepsItsPatternsAndMustNotExcludeTheTopic() {
        west.restoreStateTopic();
        defineReverse(1, List.of("ord.*"));
        assertThat(rejected(ExitCode.REFUSED, "--cluster east plan failback west"))
                .contains("`mirrorctl --cluster west config east --remove-exclude 'ord.*'`");

        defineReverse(2, List.of());
        assertThat(run(ExitCode.OK, "--cluster east plan failback west").out())
                .contains("replicate orders.*, payments.* from east");
    }

    @Test
    void aPausedReverseMirrorIsNotASuccess() {
        west.restoreStateTopic();
        define(west, "east", "east-id", Map.of());
        west.state.seed(Samples.desired("east", "orders", Desired.PAUSED));

        assertThat(run(ExitCode.PARTIAL, "--cluster east failback west").out())
                .contains("mirrorctl --cluster west resume east");
    }

    @Test
    void missingEvidenceIsNotReadAsNothingToTruncate() {
        east.ends.clear();
        assertThat(rejected(ExitCode.UNREACHABLE, "--cluster east failback west"))
                .contains("'east'", "orders-0");

        west.offsets.clear();
        assertThat(rejected(ExitCode.UNREACHABLE, "--cluster east failback west"))
                .contains("'west'", "orders-0");

        west.topics.put("orders", DestinationTopic.HIDDEN);
        assertThat(rejected(ExitCode.PERMISSION, "--cluster east failback west"))
                .contains("on west, User:ANONYMOUS needs DESCRIBE on topic orders of the cluster at w:9092");
    }

    @Test
    void theLaterStopDecidesTheDirection() {
        west.restoreStateTopic();
        define(west, "east", "east-id", Map.of());
        stopped(west, "east", "orders", STOP_EPOCH, 2 * STOP_EPOCH);
        east.offsets.put(ORDERS, new LogOffsets(0, 107, -1));
        west.ends.put(ORDERS, 120L);

        assertThat(run(ExitCode.OK, "--cluster east plan failback west").out())
                .contains("active cluster: west", "truncate 7 records on east")
                .doesNotContain("would create");
    }

    @Test
    void theStopOfAnEarlierTopicOfTheSameNameIsNotATakeover() {
        west.restoreStateTopic();
        define(west, "east", "east-id", Map.of());
        west.state.seed(new StateRecord(
                new RecordKey.MirrorTopic("east", "orders", Samples.GENERATION, 0, "op-0"),
                StateValues.topic(Samples.id("deleted"), Desired.STOPPED, false, false, Samples.GENERATION)));

        assertThat(run(ExitCode.OK, "--cluster east plan failback west").out()).contains("active cluster: east");
    }

    @Test
    void aPartitionThatOnlyAnEarlierGenerationHadIsIgnored() {
        east.state.seed(Samples.record(
                "west", "orders", 1, Samples.recorded(StateName.STOPPED, Samples.GENERATION - 1, 9, null, 0, -1)));

        assertThat(run(ExitCode.OK, "--cluster east plan failback west").out()).contains("active cluster: east");
        assertThat(run(ExitCode.OK, "--cluster east describe west -o json").out())
                .doesNotContain("orders-1", "NOT_IN_DESIRED_STATE");
    }

    @Test
    void stopsThatNeitherClusterHasSeenHaveNoDirection() {
        west.restoreStateTopic();
        define(west, "east", "east-id", Map.of());
        stopped(west, "east", "orders", 5, 2 * STOP_EPOCH);

        assertThat(rejected(ExitCode.REFUSED, "--cluster east failback west"))
                .contains("east took over orders, but west took over orders");
    }

    @Test
    void aTopicThatIsStillMirroredOrStoppingIsLeftAlone() {
        east.state.seed(Samples.desired("west", "orders-2", Desired.MIRRORING));
        east.topics.put("orders-2", Samples.facts("orders-2", 1));
        assertThat(run(ExitCode.OK, "--cluster east plan failback west").out()).contains("replicate orders from east");
        assertThat(rejected(ExitCode.REFUSED, "--cluster east failback west --topics orders-2"))
                .contains("none of these topics is failed over: orders-2");

        east.state.seed(
                Samples.desired("west", "orders-3", Desired.STOPPED),
                Samples.state("west", "orders-3", 0, StateName.STOPPING, 3));
        east.topics.put("orders-3", Samples.facts("orders-3", 1));
        assertThat(rejected(ExitCode.REFUSED, "--cluster east failback west"))
                .contains("not finished stopping on east: orders-3");
    }

    @Test
    void thePatternsDoNotReachTheTopicsOfAnotherMirror() {
        define(east, "north", "north-id", Map.of());
        stopped(east, "north", "orders-north", 5, STOP_EPOCH);

        run(ExitCode.OK, "--cluster east failback west --confirm-loss 12");

        assertThat(written(west, DaemonRequest.StartRequest.class).get(0).excludes())
                .containsExactly("orders-north");
    }

    @Test
    void anInterruptedFailbackUsesTheMirrorThatItCreated() {
        west.state.lose(record -> record.value() instanceof DaemonRequest.StartRequest);
        run(ExitCode.UNREACHABLE, "--cluster east failback west --confirm-loss 12");
        west.state.lose(record -> false);

        run(ExitCode.OK, "--cluster east failback west --confirm-loss 12");

        assertThat(created(west)).hasSize(1);
    }

    @Test
    void bothClustersMustBeNamedAndBelongToTheMirror() {
        west.state.clusterId("rebuilt-id");
        assertThat(rejected(ExitCode.REFUSED, "--cluster east failback west"))
                .contains("its source has the cluster id west-id, but west has rebuilt-id");
        assertThat(rejected(ExitCode.USAGE, "--bootstrap-server e:9092 failback west"))
                .contains("--cluster is missing");
        assertThat(rejected(ExitCode.USAGE, "--cluster west failback west"))
                .contains("`mirrorctl --cluster east failback west`");
        assertThat(rejected(ExitCode.USAGE, "--bootstrap-server e:9092 plan failback west --peer west"))
                .contains("--peer requires --cluster");
        assertThat(rejected(ExitCode.USAGE, "--cluster east plan failback west --confirm-cut"))
                .contains("cannot be used together");
    }
}
