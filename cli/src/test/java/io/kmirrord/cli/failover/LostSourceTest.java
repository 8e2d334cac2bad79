// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.Scene;
import io.kmirrord.model.view.BridgeCondition;
import io.kmirrord.model.view.Coordinated;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Rehearsal;
import io.kmirrord.model.view.StateRecord;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A failover says once that its source is lost, although discovery and every sync have noticed it. */
final class LostSourceTest {
    private static final String[] REPETITIONS = {"SYNC_STALE", "SYNC_UNKNOWN", "DISCOVERY_STALE", "ROUND_FAILED"};

    private static Scene scene(boolean consistent, long syncAgeMs) {
        Scene scene = new Scene(consistent);
        Coordinated.Round round = new Coordinated.Round(syncAgeMs, 10_000);
        Coordinated coordinated = new Coordinated(
                600_000, Map.of(Coordinated.DISCOVERY, round, Coordinated.GROUPS, round, "configs", round));
        scene.east.state.seed(new StateRecord(
                new RecordKey.Heartbeat(1),
                new RecordValue.Heartbeat(
                        3,
                        "host-1",
                        "0.7.0",
                        true,
                        FakeCluster.NOW_MS,
                        "",
                        null,
                        List.of(),
                        Map.of("west", coordinated),
                        List.of(),
                        List.of(),
                        List.of(),
                        Rehearsal.NONE,
                        BridgeCondition.NONE,
                        -1)));
        return scene;
    }

    /** The reports of stopped partitions no longer show the outage. */
    private static void loseSource(Scene scene) {
        scene.killSource();
        scene.east.progress.clear();
    }

    private static String text(Scene scene, String line) {
        return scene.run(line).out().replaceAll("\\s+", " ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"failover west", "failover west --consistent", "failover west --drill", "stop west"})
    void theResultAndTheHistoryStateTheLastSyncOfGroupOffsets(String command) {
        Scene scene = scene(command.endsWith("--consistent"), 120_000);
        loseSource(scene);

        assertThat(List.of(text(scene, command + " --yes"), text(scene, "history west")))
                .allSatisfy(text -> assertThat(text)
                        .containsOnlyOnce("source: unreachable; group offsets were last synced at 2026-12-01T11:58:00Z")
                        .doesNotContain(REPETITIONS));
    }

    @Test
    void aCoordinatorThatNeverReachedTheSourceKnowsNoTime() {
        Scene scene = scene(false, -1);
        loseSource(scene);

        assertThat(text(scene, "failover west --yes"))
                .contains("the time of the last sync of group offsets is unknown")
                .doesNotContain(REPETITIONS);
    }

    @Test
    void aStaleSyncIsAFindingWhileTheSourceResponds() {
        assertThat(text(scene(false, 120_000), "failover west --yes"))
                .contains("SYNC_STALE")
                .doesNotContain("unreachable");
    }
}
