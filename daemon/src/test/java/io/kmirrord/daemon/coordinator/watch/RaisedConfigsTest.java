// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.CoordinatorFixture;
import io.kmirrord.daemon.coordinator.States;
import io.kmirrord.daemon.fake.FakeStateTopic;
import io.kmirrord.daemon.fake.RecordedStates;
import io.kmirrord.model.stage.MirroredTopic;
import io.kmirrord.model.stage.MirroredTopics;
import io.kmirrord.model.view.CleanerConfigs;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.TombstoneHistory;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RaisedConfigsTest {
    private static final UUID ID = new UUID(1, 2);
    private static final String RATIO = "min.cleanable.dirty.ratio";
    private static final long NOW_MS = 86_400_000;

    private final CoordinatorFixture site = new CoordinatorFixture();
    private final RaisedConfigs job = new RaisedConfigs(site.calls());

    @BeforeEach
    void failOverAndPauseCompaction() {
        site.clock.set(NOW_MS);
        site.states.mirror("m", "source", List.of("table"), List.of());
        site.states.desired("m", "table", ID, 7, 1, Desired.STOPPED);
        site.destination.topic("table", ID, 2);
        CleanerConfigs atStop = new CleanerConfigs(Map.of(RATIO, "0.2"), 8);
        site.topic.put(
                new RecordKey.TombstoneHistory("m", "table", false),
                new TombstoneHistory(1, List.of(), 0, new TombstoneHistory.AfterStop(7, 0, false, atStop), 1));
        site.configs.set("table", RATIO, "1");
        site.configs.set("table", TombstoneHistory.RETENTION, "999999999999");
    }

    @AfterEach
    void close() {
        site.close();
    }

    private static List<MirroredTopic> standby(long... contactMs) {
        FakeStateTopic onSource = new FakeStateTopic();
        States states = new States(onSource);
        states.mirror("back", "here", List.of("table"), List.of());
        states.desired("back", "table", ID, 9, 0, Desired.MIRRORING);
        for (int partition = 0; partition < contactMs.length; partition++) {
            StateRecord state = RecordedStates.caughtUp("back", "table", ID, partition, 9, contactMs[partition]);
            onSource.put(state.key(), state.value());
        }
        return onSource.ask(view -> MirroredTopics.from(view, "here"));
    }

    private void northIsDown() {
        site.source.mirrorBack("north", () -> {
            throw new IllegalStateException("unreachable");
        });
    }

    private Map<String, String> afterContacts(long... contactMs) {
        site.source.mirrorBack(standby(contactMs));
        runAndAwaitResponses();
        runAndAwaitResponses();
        return site.configs.own("table");
    }

    private void runAndAwaitResponses() {
        job.run();
        assertThat(Poll.until(Duration.ofSeconds(30), job::hasResponses)).isTrue();
    }

    @Test
    void onlyAdvisedValuesAreRestoredAndOnlyOnce() {
        assertThat(afterContacts(NOW_MS, NOW_MS))
                .isEqualTo(Map.of(RATIO, "0.2", TombstoneHistory.RETENTION, "999999999999"));
        site.configs.set("table", RATIO, "1");
        assertThat(afterContacts(NOW_MS, NOW_MS)).containsEntry(RATIO, "1");
    }

    @Test
    void aSecondStandbyIsAwaitedWhileItIsUnreachable() {
        site.states.mirror("north", "north", List.of("other"), List.of());
        site.source.mirrorBack("north", () -> standby(NOW_MS, 0));
        assertThat(afterContacts(NOW_MS, NOW_MS)).containsEntry(RATIO, "1");
        northIsDown();
        assertThat(afterContacts(NOW_MS, NOW_MS)).containsEntry(RATIO, "1");
        site.source.mirrorBack("north", () -> standby(NOW_MS, NOW_MS));
        assertThat(afterContacts(NOW_MS, NOW_MS)).containsEntry(RATIO, "0.2");
    }

    @Test
    void aSourceThatNeverRespondedIsAwaitedUntilItsMirrorOfTheTopicIsDeleted() {
        site.states.mirror("north", "north", List.of("tab.*"), List.of());
        northIsDown();
        assertThat(afterContacts(NOW_MS, NOW_MS)).containsEntry(RATIO, "1");
        site.topic.put(
                new RecordKey.Mirror("north", 2, "op"),
                new RecordValue.Mirror(Map.of(), List.of(), List.of(), "north", 1, true, 0));
        assertThat(afterContacts(NOW_MS, NOW_MS)).containsEntry(RATIO, "0.2");
    }

    @Test
    void aStandbyThatWasRetiredBeforeItsOutageIsNotAwaited() {
        site.states.mirror("north", "north", List.of("table"), List.of());
        site.source.mirrorBack("north", List::of);
        assertThat(afterContacts(NOW_MS, 0)).containsEntry(RATIO, "1");
        northIsDown();
        assertThat(afterContacts(NOW_MS, NOW_MS)).containsEntry(RATIO, "0.2");
    }

    @Test
    void anUnreachableSourceOfOtherTopicsIsNotAwaited() {
        site.states.mirror("north", "north", List.of(".*"), List.of("table"));
        northIsDown();
        assertThat(afterContacts(NOW_MS, NOW_MS)).containsEntry(RATIO, "0.2");
    }

    @ParameterizedTest
    @ValueSource(longs = {0, -NOW_MS, NOW_MS / 2})
    void everyPartitionMustHaveCaughtUpRecently(long contactMs) {
        assertThat(afterContacts(NOW_MS)).containsEntry(RATIO, "1");
        assertThat(afterContacts(NOW_MS, contactMs)).containsEntry(RATIO, "1");
    }
}
