// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.truncation.Obstacle;
import io.kmirrord.daemon.coordinator.CoordinatorFixture;
import io.kmirrord.daemon.fake.RecordedStates;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.TombstoneHistory;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.SourcePosition;
import io.kmirrord.statemachine.StateName;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class FailbackDeadlinesTest {
    private static final UUID ID = new UUID(1, 2);
    private static final long DAY_MS = Duration.ofDays(1).toMillis();

    private final CoordinatorFixture it = new CoordinatorFixture();
    private final FailbackDeadlines deadlines = new FailbackDeadlines(it.calls());

    @AfterEach
    void close() {
        it.close();
    }

    /** The cleaner reached the records after the stop immediately, and more than half of the tombstones' retention has passed. */
    private void nearDeadline() {
        it.states.mirror("m", "source", List.of("orders"), List.of());
        it.states.desired("m", "orders", ID, 1, 1, Desired.STOPPED);
        StateRecord stop =
                RecordedStates.of("m", "orders", ID, 0, 1, StateName.STOPPED, new Position("source", 3, 10, 5, 1));
        it.topic.put(stop.key(), stop.value());
        it.topic.put(
                new RecordKey.TombstoneHistory("m", "orders", true),
                new TombstoneHistory(DAY_MS, List.of(), 0, null, 1));
        it.configs.set("orders", "cleanup.policy", "compact");
        it.bridge.obstacle(new Obstacle(Obstacle.Kind.FROM_SCRATCH, "compacted"));
        it.clock.set(DAY_MS * 3 / 4);
    }

    private void runAfter(Duration time) {
        it.clock.addAndGet(time.toMillis());
        deadlines.run();
    }

    @Test
    void aTopicHasOneRequestWhileTheSourceDoesNotRespond() {
        nearDeadline();
        CompletableFuture<SourcePosition> response = new CompletableFuture<>();
        it.source.holdPosition(response);

        for (int round = 0; round < 10; round++) {
            runAfter(Duration.ofMinutes(1));
        }
        assertThat(it.source.positionRequests()).isEqualTo(1);

        response.completeExceptionally(new IOException("no broker responded"));
        runAfter(Duration.ofMinutes(1));
        assertThat(it.source.positionRequests()).isEqualTo(2);
    }
}
