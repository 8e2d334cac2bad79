// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReleasesTest {
    private static final long NOW_MS = 1_800_000_000_000L;
    private final StateView view = new StateView();

    private void report(int node, String daemon, String bridge, long atMs) {
        view.apply(new StateRecord(
                new RecordKey.Heartbeat(node),
                new RecordValue.Heartbeat(
                        1,
                        "host",
                        daemon,
                        true,
                        atMs,
                        "",
                        null,
                        List.of(),
                        Map.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        Rehearsal.NONE,
                        new BridgeCondition(bridge, List.of(), List.of(), Map.of()),
                        -1)));
    }

    @ParameterizedTest
    @CsvSource({
        "0.6.0+0123456789ab, true",
        "0.1.0-SNAPSHOT, true",
        "0.7.0-SNAPSHOT, false",
        "0.7.0+0123456789ab-dirty, false",
        "0.10.0, false",
        "development, false",
        "'', false",
        "99999999999.0.0, false"
    })
    void versionsAreComparedByTheirNumbers(String version, boolean before) {
        assertThat(Releases.isBefore(version, "0.7.0")).isEqualTo(before);
    }

    @Test
    void newBehaviourStartsWithTheLastUpgradedBridge() {
        report(1, "0.8.0", "0.8.0", NOW_MS);
        report(2, "0.8.0", "0.7.0", NOW_MS);
        assertThat(Releases.isUpgraded(view, NOW_MS)).isFalse();
        assertThat(Releases.isUpgraded(view, NOW_MS + 3_600_000)).isTrue();
        report(2, "0.8.0", "0.8.0", NOW_MS);
        assertThat(Releases.isUpgraded(view, NOW_MS)).isTrue();
    }

    @Test
    void aDaemonAndItsBridgeCountForAnHourAfterTheLastHeartbeat() {
        report(1, "0.7.0", "", NOW_MS);
        report(2, "0.6.0", "", NOW_MS - 3_599_999);
        report(3, "0.6.0", "0.6.0", NOW_MS - 3_600_000);
        report(4, "0.8.0", "0.8.0", NOW_MS);
        report(17, "0.8.0", "0.5.0", NOW_MS);
        assertThat(Releases.componentsBefore(view, "0.7.0", NOW_MS))
                .containsExactly("daemon 0.6.0 on node 2", "storage bridge 0.5.0 on node 17");
        assertThat(Releases.componentsBefore(view, "0.8.0", NOW_MS))
                .containsExactly("daemon 0.7.0 on node 1", "daemon 0.6.0 on node 2", "storage bridge 0.5.0 on node 17");
    }
}
