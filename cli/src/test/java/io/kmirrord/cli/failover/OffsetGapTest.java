// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.plan.DesiredStateVerb;
import io.kmirrord.cli.base.plan.Operator;
import io.kmirrord.cli.base.plan.Plan;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.Leaders;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.cli.fake.VerbFixture;
import io.kmirrord.cli.mirror.DesiredStatePlan;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Memory;
import io.kmirrord.statemachine.OffsetGaps;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.Touch;
import io.kmirrord.statetopic.Activity;
import io.kmirrord.statetopic.PartitionProgress;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class OffsetGapTest {
    private static final long LMO = 100;

    private final FakeCluster cluster = VerbFixture.west();

    @BeforeEach
    void setUp() {
        Map<String, String> config = Map.of(
                "source.bootstrap.servers", "source:9092", "consistent.failover", "true", OffsetGaps.SETTING, "5000");
        cluster.state.seed(new StateRecord(
                new RecordKey.Mirror("west", 2, "op-0"),
                new RecordValue.Mirror(
                        config,
                        List.of("orders", "users"),
                        List.of(),
                        null,
                        Samples.GENERATION - 1,
                        false,
                        Samples.GENERATION - 1)));
        VerbFixture.caughtUp(cluster);
    }

    /** Lets upgraded daemons stop the topic with a given last mark. */
    private void stopsWith(long mark, long gap) {
        Memory memory = Memory.beginning(null).withTouch(Touch.MIRRORED).withOffsetGaps(new OffsetGaps(List.of(), gap));
        Recorded stop = new Recorded(
                new EffectId(Samples.GENERATION, Samples.EPOCH, 50),
                StateName.STOPPED,
                "",
                StateName.STOPPED,
                memory,
                -1,
                new Position("source", 5, LMO, 1 << 20, 0),
                1 << 20,
                mark,
                null,
                0,
                -1,
                FakeCluster.NOW_MS);
        cluster.state.react(record -> record.key() instanceof RecordKey.MirrorTopic
                ? List.of(Samples.record("west", "users", 0, stop))
                : List.of());
        Leaders.confirm(cluster);
    }

    private String run(int exitCode, String verb, String options) {
        FakeCluster.Run run = cluster.run((verb + " west --topics users " + options).split(" ", -1));
        assertThat(run.exitCode()).as("%s", run).isEqualTo(exitCode);
        return run.out() + run.err();
    }

    private long requested() {
        return cluster.state.view().desired("west", "users").orElseThrow().offsetGap();
    }

    @Test
    void theSettingAppliesAndItsOffsetsDoNotCountAsAbortedTransactions() {
        stopsWith(LMO + 2 + 5_000, 5_000);
        assertThat(run(ExitCode.OK, "failover", "--yes")).contains("offset gap: 5000", "transactions aborted: 2");
        assertThat(requested()).isEqualTo(5_000);
    }

    @Test
    void aRepeatedCommandKeepsTheGapOfAnUnfinishedStopUnlessItHasTheFlag() {
        Leaders.confirm(cluster);
        run(ExitCode.OK, "stop", "--yes --no-wait --offset-gap 7000");
        run(ExitCode.OK, "failover", "--yes --no-wait");
        assertThat(requested()).isEqualTo(7_000);
        run(ExitCode.OK, "failover", "--yes --no-wait --offset-gap 0");
        assertThat(requested()).isZero();
    }

    @Test
    void aPartitionThatOpenedWithoutTheGapIsNotASuccess() {
        stopsWith(LMO, 0);
        assertThat(run(ExitCode.PARTIAL, "failover", "--yes")).contains("offset gap of 0 instead of 5000");
        run(ExitCode.PARTIAL, "failover", "--yes");
    }

    @Test
    void aGapThatTheSourceHasPassedIsNotASuccess() {
        PartitionProgress lagging = Samples.progress("west", "users", 0, 9_000, LMO);
        cluster.progress.put(lagging.partition(), lagging);
        stopsWith(LMO + 5_000, 5_000);
        assertThat(run(ExitCode.OK, "failover", "--dry-run")).contains("smaller than the lag of users-0");
        assertThat(run(ExitCode.PARTIAL, "failover", "--yes"))
                .contains("had reached 9000", "Lost: at least 8900 records");
    }

    private void unsetWithRate(double peak) {
        assertThat(cluster.run("config", "west", "--unset", OffsetGaps.SETTING).exitCode())
                .isZero();
        reportRate(peak);
    }

    private void reportRate(double peak) {
        PartitionProgress report =
                Samples.progress("west", "users", 0, LMO + 10, LMO).inSnapshot(new Activity(0, 0, 9, false, peak));
        cluster.progress.put(report.partition(), report);
    }

    @Test
    void withoutTheSettingTheSizeFollowsTheRate() {
        unsetWithRate(5_000);
        stopsWith(LMO + 7_000_000, 7_000_000);
        assertThat(run(ExitCode.OK, "failover", "--yes")).contains("offset gap: 7000000");
        assertThat(requested()).isEqualTo(7_000_000);
    }

    @Test
    void anExplicitZeroLeavesNoGap() {
        assertThat(cluster.run("config", "west", "--set", OffsetGaps.SETTING + "=0")
                        .exitCode())
                .isZero();
        stopsWith(LMO, 0);
        assertThat(run(ExitCode.OK, "failover", "--yes")).doesNotContain("offset gap");
        assertThat(requested()).isZero();
    }

    @Test
    void aPartitionThatOpenedWithoutTheDerivedGapIsNamed() {
        unsetWithRate(1);
        stopsWith(LMO, 0);
        assertThat(run(ExitCode.OK, "failover", "--yes")).contains("opened without an offset gap: users-0");
    }

    @Test
    void aStopBesideAWorkingSourceLeavesNoGap() {
        unsetWithRate(1);
        stopsWith(LMO, 0);
        assertThat(run(ExitCode.OK, "stop", "--yes")).doesNotContain("offset gap");
        assertThat(requested()).isZero();
    }

    @Test
    void theFirstFailoverAfterAStopNamesTheTopicsWithoutAGap() {
        unsetWithRate(1);
        stopsWith(LMO, 0);
        run(ExitCode.OK, "stop", "--yes");
        assertThat(run(ExitCode.OK, "stop", "--yes")).doesNotContain("offset gap");
        assertThat(run(ExitCode.OK, "failover", "--yes")).contains("than it would get now: users");
        assertThat(run(ExitCode.OK, "failover", "--yes")).doesNotContain("offset gap");
    }

    @Test
    void aDrillThatBecomesTheFailoverNamesAGapThatTheSourceMayHavePassed() {
        unsetWithRate(1);
        stopsWith(LMO + 1_000_000, 1_000_000);
        run(ExitCode.OK, "failover", "--drill --yes");
        assertThat(run(ExitCode.OK, "failover", "--dry-run")).doesNotContain("stopped earlier");
        reportRate(5_000);
        assertThat(run(ExitCode.OK, "failover", "--yes")).contains("than it would get now: users");
        assertThat(run(ExitCode.OK, "failover", "--yes")).doesNotContain("stopped earlier");
    }

    @Test
    void aStateLogIsNamed() {
        stopsWith(LMO - 1, 0);
        assertThat(run(ExitCode.OK, "failover", "--yes")).contains("without the mark: users-0");
    }

    @Test
    void aPlannedMoveLeavesNoGapAndNoMark() {
        for (DesiredStateVerb verb : List.of(DesiredStateVerb.PROMOTE, DesiredStateVerb.SWITCHOVER)) {
            Plan plan = new DesiredStatePlan(verb, "west", TopicPatterns.parse(List.of()))
                    .decide(
                            cluster.state.view(),
                            new Stamp("op-1", FakeCluster.NOW_MS, new Operator("test", "host", "0.4.0")));
            assertThat(plan.records().stream()
                            .flatMap(record -> record.value() instanceof RecordValue.MirrorTopic topic
                                    ? Stream.of(topic.offsetGap())
                                    : Stream.empty()))
                    .containsExactly(OffsetGaps.LOSSLESS, OffsetGaps.LOSSLESS);
        }
    }

    @Test
    void sizesOutsideTheRangeAreRejected() {
        for (String size : List.of("999", "2000000001", "-1", "1e9", "99999999999999999999")) {
            assertThat(run(ExitCode.USAGE, "failover", "--yes --offset-gap=" + size))
                    .contains(size, "1000 to 2000000000");
            assertThat(cluster.run("config", "west", "--set", OffsetGaps.SETTING + "=" + size)
                            .exitCode())
                    .isEqualTo(ExitCode.USAGE);
        }
    }

    private FakeCluster.Run failOverWithOpenOrders(long earlierGap) {
        cluster.state.seed(
                new StateRecord(
                        new RecordKey.MirrorTopic("west", "orders", Samples.GENERATION, 1, "earlier"),
                        new RecordValue.MirrorTopic(
                                Samples.id("orders"),
                                Desired.STOPPED,
                                false,
                                false,
                                Map.of(),
                                Map.of(),
                                1,
                                null,
                                earlierGap)),
                Samples.state("west", "orders", 0, StateName.STOPPED, 10),
                Samples.state("west", "orders", 1, StateName.STOPPED, 10));
        stopsWith(LMO + 5_000, 5_000);
        return cluster.run("failover", "west", "--yes", "--offset-gap", "5000");
    }

    @Test
    void aDrillWithoutAGapThatBecomesTheFailoverIsNotASuccess() {
        cluster.state.seed(new StateRecord(
                new RecordKey.Drill("west", "orders"), new RecordValue.Drill(Samples.GENERATION, List.of(), 1)));
        FakeCluster.Run run = failOverWithOpenOrders(0);
        assertThat(run.exitCode()).isEqualTo(ExitCode.PARTIAL);
        assertThat(run.out()).containsPattern("orders-1 .* 0 instead of 5000");
    }

    @Test
    void aTopicThatMovedEarlierWithoutAGapIsNamed() {
        FakeCluster.Run run = failOverWithOpenOrders(0);
        assertThat(run.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(run.out()).contains("than it would get now: orders");
    }

    @Test
    void aTopicThatMovedEarlierKeepsItsSmallerGap() {
        FakeCluster.Run run = failOverWithOpenOrders(1_000);

        assertThat(run.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(run.out()).contains("than it would get now: orders");
    }

    @ParameterizedTest
    @ValueSource(longs = {OffsetGaps.LOSSLESS, 5_000})
    void aTopicThatMovedEarlierWithoutLossOrWithEnoughOfAGapIsNotNamed(long gap) {
        assertThat(failOverWithOpenOrders(gap).out()).doesNotContain("than it would get now");
    }
}
