// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.stage;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.stage.MirroredTopic.Ending;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.StoredVerb;
import io.kmirrord.model.view.Takeover;
import io.kmirrord.statemachine.Desired;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The coordinator has stopped a topic, and the operator's clock is behind the time of the topic's start. */
final class MirroredTopicsTest {
    private static final long GENERATION = 5_000;
    private static final long BEHIND_MS = 4_000;

    private final StateView view = new StateView();

    @BeforeEach
    void stop() {
        put(
                new RecordKey.Mirror("west", 1, "create"),
                new RecordValue.Mirror(Map.of(), List.of("orders"), List.of(), "west-id", 1, false, 1));
        put(
                new RecordKey.MirrorTopic("west", "orders", GENERATION, 1, "stop"),
                new RecordValue.MirrorTopic(new UUID(1, 1), Desired.STOPPED, false, false, Map.of(), Map.of(), 6_000));
    }

    private void put(RecordKey key, RecordValue value) {
        view.apply(new StateRecord(key, value));
    }

    private void command(String id, StoredVerb verb) {
        put(
                new RecordKey.Operation("west", id),
                new RecordValue.Operation(verb.text(), List.of("orders"), "ada", "host", "1", BEHIND_MS, 0, true));
    }

    private void takeOver(long generation) {
        put(
                new RecordKey.Takeover("west", "orders"),
                new Takeover(generation, Takeover.Verdict.CLOSE, 0, BEHIND_MS, 0));
    }

    private MirroredTopic topic() {
        return MirroredTopics.of(view, "west").getFirst();
    }

    @Test
    void theTakeoverIdentifiesAConsistentFailover() {
        takeOver(GENERATION);
        assertThat(topic().ending()).as("without a history").isEqualTo(Ending.FAILOVER);

        command("request", StoredVerb.CONSISTENT_FAILOVER);
        assertThat(topic().ending()).isEqualTo(Ending.FAILOVER);
        assertThat(topic().tracksStandby()).isTrue();
    }

    @Test
    void theFailoverOfAnEarlierGenerationDoesNotCount() {
        takeOver(GENERATION - 2_000);
        command("request", StoredVerb.CONSISTENT_FAILOVER);
        assertThat(topic().ending()).isEqualTo(Ending.STOP);
    }

    @Test
    void aDrillAndTheCommandThatWroteTheStopTakePrecedence() {
        takeOver(GENERATION);
        command("stop", StoredVerb.PROMOTE);
        assertThat(topic().ending()).isEqualTo(Ending.PROMOTION);

        put(new RecordKey.Drill("west", "orders"), new RecordValue.Drill(GENERATION, List.of("orders"), BEHIND_MS));
        assertThat(topic().ending()).isEqualTo(Ending.DRILL);
    }
}
