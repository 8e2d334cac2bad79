// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.settings.Capability;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DaemonSupportTest {
    private static final long NOW_MS = 1_800_000_000_000L;

    private static RecordValue.Heartbeat heartbeat(String version, long atMs, String problem, String... listed) {
        return new RecordValue.Heartbeat(
                1,
                "host",
                version,
                true,
                atMs,
                problem,
                null,
                List.of(listed),
                Map.of(),
                List.of(),
                List.of(),
                List.of(),
                Rehearsal.NONE,
                BridgeCondition.NONE,
                -1);
    }

    @ParameterizedTest
    @CsvSource({
        "0.2.0, SurveyRequest PromotionCheck SwitchoverCheck ConsistentFailover TieredStorage",
        "0.3.0, ScopedFailover ProgressSnapshots RpoLimit",
        "0.4.0, RpoPolicy UnmarkedStops OffsetGap WriteCheck",
        "0.5.0, ReadinessRequest",
        "0.6.0, Rehearsal"
    })
    void theStringsOfAReleaseNeverChange(String release, String listed) {
        assertThat(Stream.of(Capability.values())
                        .filter(capability -> capability.release().equals(release))
                        .map(Capability::listed))
                .hasSameElementsAs(List.of(listed.split(" ", -1)));
    }

    @Test
    void theListDecidesWheneverADaemonReportsOne() {
        assertThat(DaemonSupport.has(heartbeat("0.6.0", NOW_MS, ""), Capability.TIERED_STORAGE))
                .isFalse();
        RecordValue.Heartbeat unlinked = heartbeat("0.6.0", NOW_MS, "its bridge is not linked", "Rehearsal");
        assertThat(DaemonSupport.has(unlinked, Capability.CONSISTENT_FAILOVER)).isFalse();
        assertThat(DaemonSupport.has(unlinked, Capability.SALVAGE_SCOPE)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "0.3.0+0123456789ab, false",
        "0.1.0-SNAPSHOT, false",
        "0.4.0-SNAPSHOT, true",
        "0.4.0+0123456789ab-dirty, true",
        "0.10.0, true",
        "unknown, false",
        "'', false",
        "99999999999.0.0, false"
    })
    void theVersionDecidesWhileADaemonRejectsTheStateTopic(String version, boolean expected) {
        assertThat(DaemonSupport.has(
                        heartbeat(version, NOW_MS, "the state topic was recreated"), Capability.UNMARKED_STOPS))
                .isEqualTo(expected);
    }

    @Test
    void aDaemonCountsForAnHourAfterItsLastHeartbeat() {
        StateView view = new StateView();
        Map.of(
                        1,
                        heartbeat("0.6.0", NOW_MS, "", "Rehearsal"),
                        2,
                        heartbeat("0.5.0", NOW_MS - 3_599_999, "", "ReadinessRequest"),
                        3,
                        heartbeat("0.5.0", NOW_MS - 3_600_000, "", "ReadinessRequest"),
                        10,
                        heartbeat("0.5.0", NOW_MS, "", "ReadinessRequest"))
                .forEach((node, heartbeat) -> view.apply(new StateRecord(new RecordKey.Heartbeat(node), heartbeat)));
        assertThat(DaemonSupport.nodesWithout(view, Capability.REHEARSAL, NOW_MS))
                .containsExactly(2, 10);
    }
}
