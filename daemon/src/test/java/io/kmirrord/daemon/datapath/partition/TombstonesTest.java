// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.sync.configs.ConfigAnswer;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigRefusal;
import io.kmirrord.daemon.coordinator.sync.configs.TopicConfigs;
import io.kmirrord.model.view.CleanerConfigs;
import io.kmirrord.model.view.TombstoneHistory;
import io.kmirrord.statemachine.Position;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tombstones last as long as the lowest retention that the source's topic has had since the last contact. */
final class TombstonesTest {
    private static final Map<String, String> BROKER =
            Map.of("cleanup.policy", "delete", "delete.retention.ms", "7200000");
    private static final long CONTACT = 1_000_000;
    private static final long NOW = 2_000_000;
    private static final Map<String, String> SHORT =
            Map.of("cleanup.policy", "compact", "delete.retention.ms", "60000");
    private static final Map<String, String> LONG =
            Map.of("cleanup.policy", "compact", "delete.retention.ms", "9000000");
    private static final Map<String, String> PAUSED =
            Map.of("cleanup.policy", "compact", "delete.retention.ms", "60000", "min.cleanable.dirty.ratio", "1.0");
    private static final TombstoneHistory WAS_SHORT = TombstoneHistory.NONE.observed(SHORT::get, 1);

    private static ConfigAnswer current(Map<String, String> own) {
        return new ConfigAnswer(new TopicConfigs(own, BROKER), null);
    }

    private static long lastMs(ConfigAnswer current, TombstoneHistory seen, long contactMs) {
        return TombstoneDeadline.of(
                                current, seen, Optional.empty(), new TombstoneDeadline.Lag(10, contactMs, true), NOW)
                        .atMs()
                - CONTACT;
    }

    private static long lastMs(Map<String, String> own, TombstoneHistory seen) {
        return lastMs(current(own), seen, CONTACT);
    }

    @Test
    void theTopicOfTheSourceDecides() {
        assertThat(lastMs(SHORT, TombstoneHistory.NONE)).isEqualTo(60_000);
        assertThat(lastMs(Map.of("cleanup.policy", "compact,delete"), TombstoneHistory.NONE))
                .isEqualTo(7_200_000);
        assertThat(lastMs(Map.of(), TombstoneHistory.NONE))
                .as("nothing is compacted")
                .isEqualTo(TombstoneHistory.NEVER - CONTACT);
        ConfigRefusal denied = new ConfigRefusal(ConfigRefusal.Kind.DENIED, "not authorized");
        assertThat(lastMs(new ConfigAnswer(null, denied), TombstoneHistory.NONE, CONTACT))
                .as("Kafka's default")
                .isEqualTo(86_400_000);
    }

    @Test
    void aRaiseCountsOnlyIfItPrecededTheContact() {
        assertThat(lastMs(LONG, WAS_SHORT)).isEqualTo(60_000);
        assertThat(lastMs(LONG, WAS_SHORT.observed(LONG::get, CONTACT + 1))).isEqualTo(60_000);
        assertThat(lastMs(LONG, WAS_SHORT.observed(LONG::get, CONTACT - 1))).isEqualTo(9_000_000);
        assertThat(lastMs(Map.of(), WAS_SHORT))
                .as("compaction was turned off too late")
                .isEqualTo(60_000);
    }

    @Test
    void aRaiseDuringAFirstReplicationDoesNotCount() {
        assertThat(lastMs(current(LONG), WAS_SHORT.observed(LONG::get, CONTACT + 30_000), -CONTACT))
                .isEqualTo(60_000);
        assertThat(lastMs(current(LONG), WAS_SHORT.observed(LONG::get, CONTACT + 2_000), -CONTACT))
                .as("seen at its start")
                .isEqualTo(9_000_000);
    }

    @Test
    void manyRaisesKeepTheRecordSmallAndTheLowestValue() {
        TombstoneHistory history = WAS_SHORT;
        for (int raise = 1; raise < 100; raise++) {
            history = history.observed(
                    Map.of("delete.retention.ms", Long.toString(60_000L + raise))::get, CONTACT + raise);
        }
        assertThat(history.earlier()).hasSize(8);
        assertThat(lastMs(LONG, history)).isEqualTo(60_000);
    }

    @Test
    void aPauseOfCompactionCountsIfItStartedInTimeAndStillHolds() {
        TombstoneHistory inTime = WAS_SHORT.observed(PAUSED::get, CONTACT + 59_000);
        assertThat(lastMs(PAUSED, inTime)).isEqualTo(TombstoneHistory.NEVER - CONTACT);
        assertThat(lastMs(SHORT, inTime)).isEqualTo(60_000);
        assertThat(lastMs(PAUSED, WAS_SHORT.observed(PAUSED::get, CONTACT + 61_000)))
                .isEqualTo(60_000);
        Map<String, String> forced = new HashMap<>(PAUSED);
        forced.put("max.compaction.lag.ms", "1000");
        assertThat(lastMs(forced, inTime)).isEqualTo(60_000);
    }

    private static long afterFailover(long uncleanedMs, long offset) {
        TombstoneHistory raised = WAS_SHORT
                .observed(LONG::get, CONTACT + 5_000)
                .with(new TombstoneHistory.AfterStop(1, CONTACT + uncleanedMs, true, CleanerConfigs.NONE), NOW);
        ReverseMirrors.StopEvidence stop =
                new ReverseMirrors.StopEvidence(new Position("west", 0, 10, 9, CONTACT), raised);
        return TombstoneDeadline.of(
                                current(LONG),
                                TombstoneHistory.NONE,
                                Optional.of(stop),
                                new TombstoneDeadline.Lag(offset, CONTACT, true),
                                NOW)
                        .atMs()
                - CONTACT;
    }

    @Test
    void aRaiseAfterAFailoverCountsIfNoCleanerHadPassedTheStop() {
        assertThat(afterFailover(5_000, 10)).isEqualTo(9_005_000);
        assertThat(afterFailover(4_000, 10)).isEqualTo(64_000);
        assertThat(afterFailover(5_000, 9))
                .as("the former source lost the end of its log")
                .isEqualTo(60_000);
    }
}
