// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.bridge.kafka.ops.OperationSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class StartGuardTest {
    private static final Map<String, String> TOPICS = Map.of("id", "orders");
    private static final Map<String, String> FENCED = Map.of("kmirrord.fence.id", "v1;west;1;MIRRORING;-1;");

    private final List<String> ends = new ArrayList<>();
    private StartGuard.Stage stage = StartGuard.Stage.STARTING;
    private final StartGuard guard = new StartGuard(() -> stage, ends::add);

    @ParameterizedTest
    @ValueSource(strings = {"v1;west;1;PREPARING;-1;", "v1;west;1;STOPPING;1048576;0=STOPPED", "v9;of a later release"})
    void aFenceHaltsAStartingBrokerEvenIfTheFirstImageLacksIt(String fence) {
        guard.check(Map.of(), Map.of());
        guard.check(Map.of("kmirrord.fence.id", fence), TOPICS);
        assertThat(ends).singleElement().asString().contains("[orders]", "fences.required=false");
    }

    @ParameterizedTest
    @ValueSource(strings = {"v1;1;CLOSED;0;west;east", "v1;1;COMMITTED;0;west;east", "v9;of a later release"})
    void aHoldThatRejectsRecordsHaltsAStartingBroker(String hold) {
        guard.check(Map.of("kmirrord.hold.id", hold), TOPICS);
        guard.check(Map.of("kmirrord.hold.id", hold, "kmirrord.fence.id", "v1;west;1;STOPPED;1048576;"), TOPICS);
        assertThat(ends).hasSize(2).allMatch(reason -> reason.contains("[orders]"));
    }

    @Test
    void onlyAnEnforcedRpoLimitCounts() {
        guard.check(Map.of("kmirrord.rpo.id", "v1;1;OBSERVED;5000;west;east;"), TOPICS);
        guard.check(Map.of("kmirrord.rpo.id", "v1;1;RELEASED;5000;west;east;"), TOPICS);
        assertThat(ends).isEmpty();
        guard.check(Map.of("kmirrord.rpo.id", "v1;1;ENFORCED;5000;west;east;"), TOPICS);
        assertThat(ends).hasSize(1);
    }

    @Test
    void otherHoldsDoNotCount() {
        guard.check(Map.of("kmirrord.hold.id", "v1;1;DRAINING;0;west;east"), TOPICS);
        guard.check(Map.of("kmirrord.hold.id", "v1;1;RELEASED;0;west;east"), TOPICS);
        guard.check(Map.of("kmirrord.hold.deleted", "v1;1;COMMITTED;0;west;east"), TOPICS);
        assertThat(ends).isEmpty();
    }

    @Test
    void fencesOfStoppedAndDeletedTopicsDoNotCount() {
        guard.check(Map.of("kmirrord.fence.id", "v1;west;1;STOPPED;1048576;", "kmirrord.epochs.id", "7"), TOPICS);
        guard.check(FENCED, Map.of("another-id", "orders"));
        assertThat(ends).isEmpty();
    }

    @Test
    void aBrokerThatHasStartedIsNeverHalted() {
        stage = StartGuard.Stage.STARTED;
        guard.check(FENCED, TOPICS);
        // Kafka reports NOT_RUNNING again at the end of a shutdown.
        stage = StartGuard.Stage.STARTING;
        guard.check(FENCED, TOPICS);
        assertThat(ends).isEmpty();
    }

    @Test
    void withoutTheBrokersStateOnlyTheFirstImageCounts() {
        stage = StartGuard.Stage.UNKNOWN;
        guard.check(Map.of(), TOPICS);
        guard.check(FENCED, TOPICS);
        assertThat(ends).isEmpty();

        new StartGuard(() -> stage, ends::add).check(FENCED, TOPICS);
        assertThat(ends).hasSize(1);
    }

    @Test
    void theSettingIsOnByDefaultAndInTheShippedFile() throws IOException {
        String shipped =
                Path.of("../../deploy/etc/bridge.properties").toAbsolutePath().toString();
        assertThat(OperationSettings.fencesRequired(AgentSettings.read(shipped)))
                .isTrue();
        assertThat(OperationSettings.fencesRequired(Map.of())).isTrue();
        assertThat(OperationSettings.fencesRequired(Map.of("fences.required", "false")))
                .isFalse();
        assertThatThrownBy(() -> OperationSettings.of(Map.of("fences.required", "yes")))
                .hasMessageEndingWith("fences.required 'yes'; accepted: true or false");
        assertThat(OperationSettings.fencesRequired(Map.of("fences.required", "True ")))
                .isTrue();
        assertThat(OperationSettings.of(Map.of("fences.required", "FALSE"))).isEqualTo(OperationSettings.DEFAULT);
    }
}
