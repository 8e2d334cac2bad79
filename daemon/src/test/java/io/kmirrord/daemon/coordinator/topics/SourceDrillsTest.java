// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.CoordinatorFixture;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statemachine.Desired;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** A start on the production cluster, whose source is the cluster that runs the drill. */
final class SourceDrillsTest {
    private static final UUID A = new UUID(1, 1);
    private static final UUID B = new UUID(2, 2);

    @Test
    void onlyRunningDrillsOfMirrorsFromTheRequestingClusterCount() {
        try (CoordinatorFixture source = new CoordinatorFixture()) {
            source.states.mirror("m", "production", List.of("a", "b"), List.of());
            source.states.desired("m", "a", A, 7, 1, Desired.STOPPED);
            source.states.desired("m", "b", B, 8, 1, Desired.STOPPED);
            List.of("a", "b")
                    .forEach(topic ->
                            source.topic.put(new RecordKey.Drill("m", topic), new RecordValue.Drill(7, List.of(), 1)));
            Function<String, Set<UUID>> drilled =
                    asking -> source.topic.ask(view -> SourceDrills.topicIds(view, asking));
            assertThat(drilled.apply("production")).containsExactly(A);
            assertThat(drilled.apply("third")).isEmpty();
        }
    }

    @Test
    void theTopicsOfTheDrillAreRejected() {
        try (CoordinatorFixture site = new CoordinatorFixture()) {
            site.destination.topic("a", A, 1);
            site.destination.topic("b", B, 1);
            site.source.drill(A);
            assertThat(SourceDrills.refusals(site.calls(), site.destination.topics(Set.of("a", "b"))))
                    .containsOnlyKeys("a");
        }
    }
}
