// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.CoordinatorFixture;
import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigRefusal;
import io.kmirrord.model.assessment.Finding;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The coordinator reports the partitions whose ISR is too small for a failover, and never keeps an old verdict. */
final class InSyncCheckTest {
    private static final Duration SOON = Duration.ofSeconds(10);
    private static final String TOPIC = "orders";
    private static final UUID ID = new UUID(1, 1);
    private static final List<Integer> REPLICAS = List.of(1, 2, 3);

    private final CoordinatorFixture site = new CoordinatorFixture();

    @BeforeEach
    void belowTheMinimum() {
        site.destination.nodes(Set.of(1), Set.of(1));
        site.states.mirror("m", "source", List.of(TOPIC), List.of());
        site.states.desired("m", TOPIC, ID, 7, 0, Desired.MIRRORING);
        site.states.state("m", TOPIC, ID, 0, 7, StateName.MIRRORING);
        site.configs.inherit("min.insync.replicas", "2");
        partition(1, List.of(1));
        site.start();
        awaitFindings("UNDER_MIN_ISR [orders-0]");
    }

    @AfterEach
    void close() {
        site.close();
    }

    private void partition(int leader, List<Integer> inSync) {
        site.destination.topic(new DestinationAccess.Topic(
                TOPIC, ID, List.of(new DestinationAccess.Partition(0, leader, REPLICAS, inSync))));
    }

    private @Nullable List<String> findings() {
        List<Finding> found = site.coordinator.status().inSync().get("m");
        return found == null
                ? null
                : found.stream().map(one -> one.code() + " " + one.scope()).toList();
    }

    private void awaitFindings(String... expected) {
        assertThat(Poll.until(SOON, () -> List.of(expected).equals(findings())))
                .as(() -> "expected " + List.of(expected) + ", but found " + findings())
                .isTrue();
    }

    @Test
    void theFindingFollowsTheIsrWithOrWithoutALeader() {
        partition(1, List.of(1, 2));
        awaitFindings();

        partition(-1, List.of());
        awaitFindings("UNDER_MIN_ISR [orders-0]");
    }

    @Test
    void aStoppedTopicIsNotChecked() {
        site.states.desired("m", TOPIC, ID, 7, 1, Desired.STOPPED);

        awaitFindings();
    }

    @Test
    void aMinimumThatCannotBeReadIsUnknown() {
        site.configs.refuse(TOPIC, new ConfigRefusal(ConfigRefusal.Kind.DENIED, "not authorized"));
        awaitFindings("MIN_ISR_UNKNOWN [orders-0]");

        site.configs.fail(new IllegalStateException("no response"));
        awaitFindings("MIN_ISR_UNKNOWN []");
    }

    @Test
    void aTopicThatCannotBeDescribedIsUnknown() {
        site.destination.hide(TOPIC);

        awaitFindings("MIN_ISR_UNKNOWN []");
    }
}
