// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.statemachine.view.Editions;
import io.kmirrord.statemachine.view.RecordKey;
import io.kmirrord.statemachine.view.StateRecord;
import io.kmirrord.statemachine.view.StateView;
import io.kmirrord.testkit.mirror.StateValues;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Plans definitions during a rolling upgrade. */
final class OlderDaemonsTest {
    private final StateView view = new StateView();
    private final Stamp stamp = new Stamp("op", 10, new Operator("ada", "console-1", "0.5.0"));
    private final CreatePlan plan = new CreatePlan(
            "west",
            Map.of("source.profile", "west", "fetch.interval.ms", "0"),
            Patterns.parse(List.of()),
            Patterns.parse(List.of()));

    private void heartbeat(int node, long beat, String... requests) {
        view.apply(new StateRecord(
                new RecordKey.Heartbeat(node),
                StateValues.heartbeat(beat, "host", "1", true, beat, "", null, List.of(requests))));
    }

    @Test
    void theFetchIntervalIsRejectedUntilEveryDaemonKnowsIt() {
        heartbeat(1, 1, "ReadinessRequest");
        heartbeat(2, 1);
        assertThatThrownBy(() -> plan.decideWithinLimits(view, stamp))
                .hasMessageContainingAll("fetch.interval.ms is unknown", "would stop replicating: 2");

        heartbeat(2, 2, "ReadinessRequest");
        assertThat(plan.decideWithinLimits(view, stamp).records()).isNotEmpty();
    }

    @Test
    void aCopiedFetchIntervalIsOmittedOnlyForOlderDaemons() {
        heartbeat(1, 1, "ReadinessRequest");
        assertThat(plan.forDaemonsOf(view, stamp.nowMs())).isSameAs(plan);

        heartbeat(2, 1);
        CreatePlan adapted = plan.forDaemonsOf(view, stamp.nowMs());
        assertThat(adapted.check().config()).containsOnlyKeys("source.profile");
        assertThat(adapted.edition()).isEqualTo(Editions.WITHOUT_ROUNDS);
    }

    private CreatePlan with(String key, String value) {
        return new CreatePlan("west", Map.of("source.profile", "west", key, value), plan.includes(), plan.excludes());
    }

    @Test
    void aDispensableSettingIsOmittedWithoutChangingTheEdition() {
        heartbeat(1, 1, "ReadinessRequest");
        CreatePlan adapted = with("salvage.scope", "unreplicated").forDaemonsOf(view, stamp.nowMs());
        assertThat(adapted.config()).containsOnlyKeys("source.profile");
        assertThat(adapted.edition()).isEqualTo(Editions.CURRENT);
    }

    @Test
    void aNewerItemOfAKnownSettingIsRejected() {
        heartbeat(1, 1, "ReadinessRequest");
        assertThat(with("check.dismissed", "quotas")
                        .decideWithinLimits(view, stamp)
                        .records())
                .isNotEmpty();
        assertThatThrownBy(() -> with("check.dismissed", "quotas,topics").decideWithinLimits(view, stamp))
                .hasMessageContaining("the item topics of check.dismissed is unknown");
    }
}
