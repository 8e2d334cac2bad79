// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.CoordinatorFixture;
import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Topic {@code a} has three replicas on the source, and one on a destination of three brokers. */
final class FewerReplicasTest {
    private static final UUID A = new UUID(1, 1);

    private final CoordinatorFixture site = new CoordinatorFixture();

    @BeforeEach
    void mirrored() {
        site.destination.nodes(Set.of(1, 2, 3), Set.of(1));
        site.states.mirror("m", "source", List.of("a"), List.of());
        site.source.topic("a", A, 3);
        site.source.replicas("a", List.of(1, 2, 3));
        replicas(List.of(1));
        site.states.desired("m", "a", A, 7, 0, Desired.MIRRORING);
        site.states.state("m", "a", A, 0, 7, StateName.MIRRORING);
        site.start();
        awaitReasons(List.of("FEWER_REPLICAS"));
    }

    @AfterEach
    void close() {
        site.close();
    }

    private void replicas(List<Integer> brokers) {
        site.destination.topic(
                new DestinationAccess.Topic("a", A, List.of(new DestinationAccess.Partition(0, 1, brokers, brokers))));
    }

    private List<String> reasons() {
        return site.topic.ask(view -> view.syncReports("m").entrySet().stream()
                .filter(report -> report.getKey().subject().equals(FewerReplicas.SUBJECT))
                .flatMap(report -> report.getValue().skipped().stream())
                .map(Skipped::reason)
                .toList());
    }

    private void awaitReasons(List<String> expected) {
        assertThat(Poll.until(Duration.ofSeconds(20), () -> reasons().equals(expected)))
                .as("%s", reasons())
                .isTrue();
    }

    @Test
    void aReassignmentEndsTheFinding() {
        assertThat(SyncReason.isProblem("FEWER_REPLICAS")).isTrue();
        replicas(List.of(1, 2, 3));
        awaitReasons(List.of());
    }

    @Test
    void theOperatorCanChooseFewerReplicas() {
        site.states.configure("m", "source", Map.of("replication.factor", "1"), List.of("a"));
        awaitReasons(List.of());
    }

    @Test
    void aDestinationWithoutMoreBrokersHasNoFinding() {
        site.destination.nodes(Set.of(1), Set.of(1));
        awaitReasons(List.of());
    }
}
