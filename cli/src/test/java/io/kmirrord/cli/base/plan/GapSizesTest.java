// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.cli.mirror.ConsistentPlan;
import io.kmirrord.cli.mirror.DesiredStatePlan;
import io.kmirrord.model.view.DaemonRequest.ScopedFailover;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.OffsetGaps;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statetopic.Activity;
import io.kmirrord.statetopic.PartitionProgress;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class GapSizesTest {
    private static final long MILLION = 1_000_000;
    private static final long NOW_MS = FakeCluster.NOW_MS;
    private static final String CHANGELOG = "app-counts-changelog";
    private static final TopicPatterns ALL = TopicPatterns.parse(List.of());
    private static final Stamp STAMP = new Stamp("op-1", NOW_MS, new Operator("test", "host", "0.8.0"));

    private final FakeCluster cluster = new FakeCluster();
    private final Map<PartitionId, PartitionProgress> reports = new HashMap<>();

    @BeforeEach
    void mirror() {
        cluster.state.seed(Samples.mirror("west", ".*"), Samples.state("west", "orders", 1, StateName.MIRRORING, 4));
        for (String topic : List.of("orders", "users", CHANGELOG)) {
            cluster.state.seed(
                    Samples.desired("west", topic, Desired.MIRRORING),
                    Samples.state("west", topic, 0, StateName.MIRRORING, 4));
            report(topic, 0, 0, 0, 0);
        }
        report("orders", 1, 0, 0, 0);
    }

    /** The source is unreachable if {@code silentMs} is positive. Its rate has left the window by then. */
    private void report(String topic, int partition, long lag, double peak, long silentMs) {
        PartitionId id = new PartitionId("west", Samples.id(topic), partition);
        long contactMs = NOW_MS - silentMs;
        reports.put(
                id,
                new PartitionProgress(
                                id,
                                topic,
                                0,
                                0,
                                100 + lag,
                                100,
                                100,
                                0,
                                silentMs > 0 ? contactMs : -1,
                                0,
                                "",
                                NOW_MS,
                                new PartitionProgress.Confirmation(1, contactMs, silentMs == 0))
                        .with(new Activity(0, 0, -1, false, peak)));
    }

    private OffsetGapPlan derived(DesiredStateVerb verb, long nowMs) {
        return OffsetGapPlan.BY_SETTING.with(new GapSizes(reports, nowMs, verb == DesiredStateVerb.STOP));
    }

    private Map<String, Long> written(DesiredStateVerb verb, OffsetGapPlan gap) {
        Map<String, Long> sizes = new HashMap<>();
        new DesiredStatePlan(verb, "west", ALL, gap)
                .decide(cluster.state.view(), STAMP)
                .records()
                .forEach(record -> {
                    if (record.key() instanceof RecordKey.MirrorTopic key
                            && record.value() instanceof RecordValue.MirrorTopic topic) {
                        sizes.put(key.topic(), topic.offsetGap());
                    }
                });
        return sizes;
    }

    private Map<String, Long> written(DesiredStateVerb verb) {
        return written(verb, derived(verb, NOW_MS));
    }

    private ScopedFailover rewinding(long confirmedLoss) {
        RecordKey.Request key = new RecordKey.Request("west", "op-1");
        Plan plan = new ConsistentPlan("west", ALL, ALL, confirmedLoss, derived(DesiredStateVerb.FAILOVER, NOW_MS))
                .request(cluster.state.view(), STAMP, key, NOW_MS, false);
        return (ScopedFailover) Objects.requireNonNull(plan.records().getLast().value());
    }

    @Test
    void eachTopicGetsTheSizeOfItsBusiestPartitionInAFailoverAndADrill() {
        report("orders", 1, 200_000, 1_000, 600_000);
        assertThat(written(DesiredStateVerb.FAILOVER))
                .isEqualTo(Map.of("orders", 8 * MILLION, "users", MILLION, CHANGELOG, 0L))
                .isEqualTo(written(DesiredStateVerb.DRILL));
    }

    @Test
    void theSizeGrowsWithTheSilenceEvenIfThisHostsClockIsBehind() {
        report("orders", 0, 0, 1_000, 86_400_000);
        assertThat(written(DesiredStateVerb.FAILOVER, derived(DesiredStateVerb.FAILOVER, 0)))
                .containsEntry("orders", 866 * MILLION);
    }

    @Test
    void theSizeIsCappedAndABillionWithoutARate() {
        report("orders", 0, 5_000 * MILLION, 1, 1_000);
        report("users", 0, 0, -1, 1_000);
        assertThat(written(DesiredStateVerb.FAILOVER))
                .containsEntry("orders", OffsetGaps.MAX)
                .containsEntry("users", 1_000 * MILLION);
        reports.remove(new PartitionId("west", Samples.id("orders"), 0));
        assertThat(written(DesiredStateVerb.FAILOVER)).containsEntry("orders", 1_000 * MILLION);
    }

    @Test
    void aStopLeavesAGapOnlyWhereTheSourceIsUnreachable() {
        report("orders", 1, 0, 0, 30_000);
        assertThat(written(DesiredStateVerb.STOP)).isEqualTo(Map.of("orders", MILLION, "users", 0L, CHANGELOG, 0L));
    }

    private void unconfirmed(String topic, long forMs) {
        reports.computeIfPresent(
                new PartitionId("west", Samples.id(topic), 0),
                (_, report) -> report.withSourceEnd(100, new PartitionProgress.Confirmation(1, NOW_MS - forMs, false)));
    }

    @Test
    void aStopLeavesAGapWhereABrokerRespondsButAReplicatingPartitionIsOffline() {
        unconfirmed("orders", 30_000);
        report("users", 0, 5 * MILLION, 1_000, 0);
        assertThat(written(DesiredStateVerb.STOP))
                .containsEntry("orders", MILLION)
                .containsEntry("users", 0L);
    }

    @Test
    void aStopNeedsNoConfirmationOfAPartitionThatDoesNotReplicate() {
        unconfirmed("users", 30_000);
        int step = 5;
        for (StateName state : List.of(StateName.PAUSED, StateName.PREPARING)) {
            cluster.state.seed(Samples.state("west", "users", 0, state, step++));
            assertThat(written(DesiredStateVerb.STOP)).as("%s", state).containsEntry("users", 0L);
        }
    }

    @Test
    void aStopNeedsNoConfirmationOfAPartitionThatHasJustStartedOrResumed() {
        unconfirmed("orders", 5_000);
        long startedMs = Samples.recorded(StateName.MIRRORING, Samples.GENERATION, 4, null, 0, -1)
                .sinceMs();
        PartitionId id = new PartitionId("west", Samples.id("users"), 0);
        reports.put(id, new PartitionProgress(id, "users", 0, -1, -1, -1, -1, -1, -1, 0, "", startedMs + 1_000));
        assertThat(written(DesiredStateVerb.STOP, derived(DesiredStateVerb.STOP, startedMs + 2_000)))
                .containsEntry("orders", 0L)
                .containsEntry("users", 0L);
    }

    @Test
    void anIdleTopicsRateIsUnknownAfterSomeMinutesOfSilence() {
        report("users", 0, 0, 0, 240_000);
        assertThat(written(DesiredStateVerb.FAILOVER)).containsEntry("users", MILLION);
        report("users", 0, 0, 0, 360_000);
        report("orders", 0, 0, 0, 360_000);
        report("orders", 1, 0, 10, 360_000);
        assertThat(written(DesiredStateVerb.FAILOVER))
                .containsEntry("users", 1_000 * MILLION)
                .containsEntry("orders", MILLION);
    }

    @Test
    void anOldReportDoesNotShowThatTheSourceWorks() {
        assertThat(written(DesiredStateVerb.STOP, derived(DesiredStateVerb.STOP, NOW_MS + 120_000)))
                .containsEntry("users", MILLION);
    }

    @Test
    void aFailoverAfterAnUnfinishedPromotionLeavesAGap() {
        new DesiredStatePlan(DesiredStateVerb.PROMOTE, "west", ALL)
                .decide(cluster.state.view(), STAMP)
                .records()
                .forEach(cluster.state::seed);
        cluster.state.seed(Samples.state("west", "users", 0, StateName.STOPPED, 9));
        assertThat(written(DesiredStateVerb.FAILOVER))
                .containsEntry("orders", MILLION)
                .doesNotContainKey("users");
    }

    @Test
    void aChosenSizeAppliesToEveryTopic() {
        assertThat(written(DesiredStateVerb.FAILOVER, new OffsetGapPlan(Optional.of(5_000L)))
                        .values())
                .containsExactly(5_000L, 5_000L, 5_000L);
    }

    @Test
    void aRewindGetsTheSameSizesAndAlsoCoversItsConfirmedLoss() {
        report("orders", 1, 200_000, 1_000, 600_000);
        ScopedFailover request = rewinding(ScopedFailover.UNCONFIRMED);
        written(DesiredStateVerb.FAILOVER)
                .forEach((topic, size) ->
                        assertThat(request.gapOf(topic)).as(topic).isEqualTo(size));
        assertThat(rewinding(30 * MILLION).gapOf("orders")).isEqualTo(38 * MILLION);
    }
}
