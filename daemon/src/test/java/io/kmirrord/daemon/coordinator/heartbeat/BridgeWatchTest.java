// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.Response;
import io.kmirrord.model.assessment.FindingCode;
import io.kmirrord.model.assessment.NodeReports;
import io.kmirrord.model.assessment.Rehearsals;
import io.kmirrord.model.view.BridgeCondition;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class BridgeWatchTest {
    @Test
    void onlyTheHooksThatFailedInTheLastHourBecomeAFinding() {
        Response.BridgeState state = new Response.BridgeState(
                List.of(
                        new Response.HookCount("APPEND", 2, 3_599_999),
                        new Response.HookCount("CLEANER", 9, 3_600_000),
                        new Response.HookCount("UPLOAD", 0, Long.MAX_VALUE)),
                List.of(),
                List.of(new Response.LogDir("/full", 9, 10, true), new Response.LogDir("/ample", 99, 10, false)));

        BridgeCondition condition = BridgeWatch.condition("1.0", state, List.of());

        assertThat(condition).isEqualTo(new BridgeCondition("1.0", List.of("APPEND"), List.of(), Map.of("/full", 10L)));
        assertThat(new NodeReports(Map.of(2, BridgeCondition.NONE, 3, condition), new Rehearsals("west", Map.of()))
                        .findings())
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.code()).isEqualTo(FindingCode.BRIDGE_DEGRADED);
                    assertThat(finding.toString()).contains("hook APPEND failed on node 3");
                });
    }
}
