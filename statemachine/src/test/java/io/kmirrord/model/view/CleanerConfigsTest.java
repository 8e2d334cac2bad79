// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.Desired;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class CleanerConfigsTest {
    private static final long DAY_MS = 86_400_000;
    private static final String RATIO = "min.cleanable.dirty.ratio";
    private static final String LAG = "max.compaction.lag.ms";
    private static final CleanerConfigs AT_STOP = new CleanerConfigs(Map.of(LAG, "1000"), 10);

    private final StateView view = new StateView();

    @Test
    void aRemovedLagCountsAsRaisedAndALowerValueDoesNot() {
        assertThat(AT_STOP.raised(Map.of(), 20)).containsExactly(LAG);
        assertThat(AT_STOP.raised(Map.of(LAG, "500", RATIO, "0.1"), 20)).isEmpty();
        assertThat(CleanerConfigs.NONE.raised(Map.of(RATIO, "1"), 20)).isEmpty();
    }

    @Test
    void onlyAPauseIsReportedAfterThirtyDays() {
        assertThat(AT_STOP.raised(Map.of(LAG, "2000"), 31 * DAY_MS)).isEmpty();
        assertThat(AT_STOP.raised(Map.of(RATIO, "1.0"), 365 * DAY_MS)).containsExactly(LAG, RATIO);
    }

    @Test
    void onlyValuesThatStillEqualTheAdviceAreRestored() {
        String retention = TombstoneHistory.RETENTION;
        Map<String, String> inherited = Map.of(retention, "1000");
        Map<String, String> advised = Map.of(RATIO, "1", LAG, Long.toString(Long.MAX_VALUE), retention, "604801000");
        assertThat(AT_STOP.advised(advised, inherited, 20)).containsExactly(retention, LAG, RATIO);
        assertThat(AT_STOP.advised(Map.of(RATIO, "0.9", retention, "999999999"), inherited, 20))
                .isEmpty();
        assertThat(new CleanerConfigs(advised, 10).advised(advised, inherited, 20))
                .isEmpty();
        assertThat(new CleanerConfigs(Map.of(), 10, 15, false).advised(advised, inherited, 20))
                .as("changed after the standby had caught up")
                .isEmpty();
    }

    @Test
    void aPauseLongAfterARestorationIsTheOperatorsOwn() {
        CleanerConfigs restored = new CleanerConfigs(Map.of(), 10, 15, true);
        assertThat(restored.raised(Map.of(RATIO, "1"), DAY_MS)).containsExactly(RATIO);
        assertThat(restored.raised(Map.of(RATIO, "1"), 8 * DAY_MS)).isEmpty();
        assertThat(restored.advised(Map.of(RATIO, "1"), Map.of(), 100 * DAY_MS)).isEmpty();
    }

    private CleanerConfigs stop(long generation, String ratio, boolean drill) {
        view.apply(new StateRecord(
                new RecordKey.Mirror("m", 1, "op"),
                new RecordValue.Mirror(Map.of(), List.of("t"), List.of(), "source", 1, false, 1)));
        view.apply(new StateRecord(
                new RecordKey.MirrorTopic("m", "t", generation, 1, "op"),
                new RecordValue.MirrorTopic(
                        new UUID(1, 1), Desired.STOPPED, false, false, Map.of(), Map.of(), generation + 1)));
        view.apply(new StateRecord(
                new RecordKey.ConfigSync("m", "t", generation),
                new RecordValue.ConfigSync(1, Map.of("cleanup.policy", "compact", RATIO, ratio), Map.of(), false, 1)));
        view.apply(new StateRecord(
                new RecordKey.Drill("m", "t"), drill ? new RecordValue.Drill(generation, List.of(), 1) : null));
        CleanerConfigs configs =
                CleanerConfigs.of(view, view.desiredTopic("m", "t").orElseThrow());
        view.apply(new StateRecord(
                new RecordKey.TombstoneHistory("m", "t", false),
                new TombstoneHistory(
                        1, List.of(), 0, new TombstoneHistory.AfterStop(generation, 0, false, configs), 1)));
        return configs;
    }

    @Test
    void neitherADrillNorASecondFailoverHidesAPauseThatWasNeverEnded() {
        assertThat(stop(10, "0.2", true)).isEqualTo(CleanerConfigs.NONE);
        CleanerConfigs first = new CleanerConfigs(Map.of(RATIO, "0.2"), 11);
        assertThat(stop(10, "0.2", false)).isEqualTo(first);
        assertThat(stop(20, "1", true)).isEqualTo(first);
        assertThat(stop(30, "1", false)).isEqualTo(first);
        assertThat(stop(40, "0.1", false)).isEqualTo(new CleanerConfigs(Map.of(RATIO, "0.1"), 41));
    }
}
