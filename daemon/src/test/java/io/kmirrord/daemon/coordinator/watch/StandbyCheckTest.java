// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.CoordinatorFixture;
import io.kmirrord.daemon.coordinator.States;
import io.kmirrord.daemon.fake.FakeStateTopic;
import io.kmirrord.model.stage.MirroredTopics;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A topic counts as lacking a standby from its failover until its failback. */
final class StandbyCheckTest {
    private static final UUID ORDERS = new UUID(1, 1);
    private static final UUID USERS = new UUID(1, 2);

    private final CoordinatorFixture site = new CoordinatorFixture();
    private final StandbyCheck check = new StandbyCheck(site.calls());

    @BeforeEach
    void failOver() {
        site.states.mirror("m", "source", List.of(".*"), List.of());
        Map.of("orders", ORDERS, "users", USERS).forEach((topic, id) -> {
            site.states.desired("m", topic, id, 7, 1, Desired.STOPPED);
            site.destination.topic(topic, id, 1);
        });
        stoppedBy("failover", true);
    }

    @AfterEach
    void close() {
        site.close();
    }

    private void stoppedBy(String verb, boolean tracksStandby) {
        site.topic.put(
                new RecordKey.Operation("m", "op"),
                new RecordValue.Operation(verb, List.of("orders", "users"), "ann", "host", "1", 8, 0, tracksStandby));
    }

    private void failBackOrders() {
        failBackOrders(states -> states.state("back", "orders", ORDERS, 0, 9, StateName.MIRRORING));
    }

    private void failBackOrders(Consumer<States> partitions) {
        FakeStateTopic onSource = new FakeStateTopic();
        States states = new States(onSource);
        states.mirror("back", "here", List.of(".*"), List.of());
        states.desired("back", "orders", ORDERS, 9, 0, Desired.MIRRORING);
        partitions.accept(states);
        site.source.mirrorBack(onSource.ask(view -> MirroredTopics.from(view, "here")));
    }

    private int count() {
        check.run();
        return check.withoutStandby();
    }

    @Test
    void aFailbackEndsItForItsTopicsEvenIfTheSourceIsUnreachableLater() {
        assertThat(check.withoutStandby()).isEqualTo(-1);
        assertThat(count()).isEqualTo(2);

        failBackOrders();
        assertThat(count()).isEqualTo(1);

        site.source.fail(new IllegalStateException("no response"));
        assertThat(count()).isEqualTo(1);
    }

    @Test
    void aFailbackCountsOnlyOnceEveryPartitionReplicates() {
        site.states.state("m", "orders", ORDERS, 0, 7, StateName.STOPPED);
        site.states.state("m", "orders", ORDERS, 1, 7, StateName.STOPPED);
        failBackOrders();
        assertThat(count()).as("one partition has no state").isEqualTo(2);

        failBackOrders(states -> {
            states.state("back", "orders", ORDERS, 0, 9, StateName.MIRRORING);
            states.failed("back", "orders", ORDERS, 1, 9, FailureCode.SALVAGE_FAILED);
        });
        assertThat(count()).as("one partition has failed").isEqualTo(2);

        failBackOrders(states -> {
            states.state("back", "orders", ORDERS, 0, 9, StateName.MIRRORING);
            states.state("back", "orders", ORDERS, 1, 9, StateName.MIRRORING);
        });
        assertThat(count()).isOne();
    }

    @Test
    void aLostSourceIsNoStandby() {
        site.source.fail(new IllegalStateException("no response"));

        assertThat(count()).isEqualTo(2);
    }

    @Test
    void anotherClusterAtTheSourcesAddressConfirmsNothing() {
        failBackOrders();
        site.source.admin().clusterId("other");

        assertThat(count()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"promote", "switchover", "stop", "failover"})
    void otherStopsAndFailoversOfEarlierReleasesDoNotCount(String verb) {
        stoppedBy(verb, false);
        // A later failover of the whole mirror names them too.
        site.topic.put(
                new RecordKey.Operation("m", "later"),
                new RecordValue.Operation("failover", List.of("orders", "users"), "ann", "host", "1", 9, 0, true));

        assertThat(count()).isZero();
    }

    @Test
    void neitherADrillNorADeletedTopicCounts() {
        site.topic.put(new RecordKey.Drill("m", "orders"), new RecordValue.Drill(7, List.of(), 1));
        site.destination.topic("users", new UUID(2, 2), 1);

        assertThat(count()).isZero();
    }

    @Test
    void theOperatorCanDismissIt() {
        site.states.configure("m", "source", Map.of("check.dismissed", "drill,standby"), List.of(".*"));

        assertThat(count()).isZero();
    }
}
