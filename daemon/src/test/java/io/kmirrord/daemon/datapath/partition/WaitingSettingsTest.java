// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Shrink;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.testkit.mirror.StateValues;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class WaitingSettingsTest {
    private final StateView view = new StateView();

    private void waits(long generation, Map<String, Shrink> settings) {
        view.apply(new StateRecord(
                new RecordKey.ConfigSync("m", "orders", generation),
                new RecordValue.ConfigSync(1, Map.of(), settings, false, 0)));
    }

    /** A setting that is due but cannot be applied leaves the time of a later one as it is. */
    @Test
    void theNewestSettingOfRetentionCounts() {
        view.apply(new StateRecord(
                new RecordKey.Mirror("m", 1, "op"),
                new RecordValue.Mirror(Map.of(), List.of(), List.of(), "us", 1, false, 0)));
        view.apply(new StateRecord(
                new RecordKey.MirrorTopic("m", "orders", 7, 1, "op"),
                StateValues.topic(new UUID(1, 2), Desired.MIRRORING, false, false, 0)));
        waits(6, Map.of("retention.ms", new Shrink("1", 900)));
        assertThat(WaitingSettings.of(view, "m")).as("another generation").isEmpty();
        waits(
                7,
                Map.of(
                        "retention.bytes", new Shrink("1000", 100),
                        "retention.ms", new Shrink("1", 500),
                        "segment.bytes", new Shrink("1000", 800)));
        assertThat(WaitingSettings.of(view, "m")).containsExactly(Map.entry("orders", 500L));
    }
}
