// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.settings.MirrorSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class GapConflictsTest {
    private static final List<String> LOGS = List.of("rates", "_schemas");

    private static GapConflicts conflicts(long gap, Map<String, String> settings) {
        Map<String, String> config = new HashMap<>(settings);
        config.put("source.bootstrap.servers", "source:9092");
        return new GapConflicts(MirrorSettings.usable(config).orElseThrow(), gap);
    }

    @Test
    void aStateLogHasOnePartitionAndIsCompactedOrKeptForYears() {
        assertThat(GapConflicts.isStateLog(1, Map.of("cleanup.policy", "delete, compact")))
                .isTrue();
        assertThat(GapConflicts.isStateLog(2, Map.of("cleanup.policy", "compact")))
                .isFalse();
        assertThat(GapConflicts.isStateLog(1, Map.of())).isFalse();
        assertThat(GapConflicts.isStateLog(1, Map.of("retention.ms", "-1"))).isTrue();
        assertThat(GapConflicts.isStateLog(1, Map.of("retention.ms", "157680000000")))
                .isTrue();
        assertThat(GapConflicts.isStateLog(1, Map.of("retention.ms", "157679999999")))
                .isFalse();
        assertThat(GapConflicts.isStateLog(1, Map.of("retention.ms", "-1", "retention.bytes", "9")))
                .isFalse();
    }

    @Test
    void onlyAGapConflicts() {
        assertThat(conflicts(0, Map.of()).undecided(LOGS)).isEmpty();
        assertThat(conflicts(5_000, Map.of()).undecided(LOGS)).containsExactly("_schemas", "rates");
    }

    @Test
    void eitherNameOfATopicDecides() {
        for (String name : List.of("_schemas", "west._schemas", "_sch.*")) {
            assertThat(conflicts(5_000, Map.of("topic.prefix", "west.", "unmarked.topics", name))
                            .undecided(List.of("west._schemas", "west.rates")))
                    .containsExactly("west.rates");
        }
    }

    @Test
    void eitherSettingEndsTheConflict() {
        assertThat(conflicts(5_000, Map.of("unmarked.state.logs", "false")).undecided(LOGS))
                .isEmpty();
        assertThat(conflicts(5_000, Map.of("unmarked.topics", "_schemas,rates")).undecided(LOGS))
                .isEmpty();
    }
}
