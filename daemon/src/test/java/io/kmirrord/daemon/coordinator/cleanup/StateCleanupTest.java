// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.cleanup;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.config.CleanupConfig;
import io.kmirrord.daemon.coordinator.CoordinatorFixture;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigRefusal;
import io.kmirrord.model.view.ApiReceipts;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.SalvageOrigin;
import io.kmirrord.statemachine.SalvageReason;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.mirror.StateValues;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

final class StateCleanupTest {
    private static final Duration DELAY = Duration.ofDays(1);
    private static final UUID LIVE = new UUID(1, 1);
    private static final UUID OLD = new UUID(1, 2);
    private static final UUID NEW = new UUID(1, 3);

    private final CoordinatorFixture site = new CoordinatorFixture();
    private final AtomicBoolean coordinates = new AtomicBoolean(true);
    private final StateCleanup cleanup =
            new StateCleanup(site.calls().parts(), new CleanupConfig(DELAY, 2), mirror -> coordinates.get());

    @BeforeEach
    void oneTopicRunsAndOneIsDeletedOnBothClusters() {
        site.states.mirror("m", "source", List.of("t-.*"), List.of());
        site.source.admin().clusterId("source");
        site.destination.topic("t-live", LIVE, 1);
        site.states.desired("m", "t-live", LIVE, 10, 0, Desired.MIRRORING);
        site.states.state("m", "t-live", LIVE, 0, 10, StateName.MIRRORING);
        site.states.desired("m", "t-old", OLD, 10, 0, Desired.MIRRORING);
        site.states.desired("m", "t-old", OLD, 10, 1, Desired.STOPPED);
        site.states.state("m", "t-old", OLD, 0, 10, StateName.STOPPED);
        sourceResponds(ConfigRefusal.Kind.MISSING);
    }

    @AfterEach
    void close() {
        site.close();
    }

    private void sourceResponds(ConfigRefusal.Kind kind) {
        site.source.admin().fakeConfigs().refuse("t-old", new ConfigRefusal(kind, kind.name()));
    }

    private void runAfter(Duration time) {
        site.nanos.addAndGet(time.toNanos());
        cleanup.run();
    }

    private void passTheDelay() {
        runAfter(Duration.ZERO);
        runAfter(DELAY);
    }

    private List<RecordKey> keys() {
        return site.topic.ask(StateView::records).stream().map(StateRecord::key).toList();
    }

    private void assertKept() {
        assertThat(site.states.facts("m").own()).containsKey("t-old");
        assertThat(site.states.facts("m").withState()).contains(OLD);
    }

    @Test
    void aTopicThatBothClustersLackIsForgottenAfterTheDelayAndNeverLooksStarted() {
        site.topic.put(
                new RecordKey.Verification("m", OLD, 0), new RecordValue.Verification("t-old", null, null, 0, 0));
        runAfter(Duration.ZERO);
        runAfter(DELAY.minusSeconds(1));
        assertKept();

        runAfter(Duration.ofSeconds(1));

        assertThat(keys()).hasSize(3);
        assertThat(site.states.facts("m").own()).containsOnlyKeys("t-live");
        assertThat(site.topic.writes())
                .last()
                .isEqualTo(List.of(new StateRecord(new RecordKey.MirrorTopic("m", "t-old", 10, 1, "op"), null)));
    }

    enum Doubt {
        SOURCE_HAS_IT,
        SOURCE_DENIES,
        SOURCE_UNREACHABLE,
        OTHER_CLUSTER,
        DESTINATION_HAS_IT,
        DESTINATION_DENIES,
        NOT_STOPPED,
        LAST_TOPIC,
        NAMED,
        DRILLED,
        NOT_COORDINATOR
    }

    @ParameterizedTest
    @EnumSource
    void aTopicIsKeptIfItsAbsenceIsUncertain(Doubt doubt) {
        runAfter(Duration.ZERO);
        switch (doubt) {
            case SOURCE_HAS_IT -> site.source.admin().fakeConfigs().refuse("t-old", null);
            case SOURCE_DENIES -> sourceResponds(ConfigRefusal.Kind.DENIED);
            case SOURCE_UNREACHABLE -> site.source.fail(new IllegalStateException("unreachable"));
            case OTHER_CLUSTER -> site.source.admin().clusterId("other");
            case DESTINATION_HAS_IT -> site.destination.topic("t-old", OLD, 1);
            case DESTINATION_DENIES -> site.destination.hide("t-old");
            case NOT_STOPPED -> site.states.desired("m", "t-old", OLD, 11, 0, Desired.PAUSED);
            case LAST_TOPIC -> site.topic.put(new RecordKey.MirrorTopic("m", "t-live", 10, 0, "op"), null);
            case NAMED -> site.states.configure("m", "source", Map.of(), List.of("t-.*", "t-old"));
            case DRILLED -> site.topic.put(new RecordKey.Drill("m", "t-old"), new RecordValue.Drill(10, List.of(), 0));
            case NOT_COORDINATOR -> coordinates.set(false);
        }
        passTheDelay();
        assertKept();
    }

    @Test
    void oneInconclusiveCheckRestartsTheDelay() {
        runAfter(Duration.ZERO);
        sourceResponds(ConfigRefusal.Kind.DENIED);
        runAfter(DELAY);
        sourceResponds(ConfigRefusal.Kind.MISSING);
        runAfter(DELAY);
        assertKept();
    }

    @Test
    void aLateResumeDoesNotOutliveTheStop() {
        runAfter(Duration.ZERO);
        site.states.desired("m", "t-old", OLD, 10, 2, Desired.MIRRORING);
        runAfter(DELAY);
        assertThat(site.states.facts("m").own())
                .hasEntrySatisfying("t-old", topic -> assertThat(topic.state()).isEqualTo(Desired.STOPPED));
        passTheDelay();
        assertThat(keys()).hasSize(3);
    }

    @Test
    void aReusedNameKeepsOnlyItsNewTopic() {
        runAfter(Duration.ZERO);
        site.destination.topic("t-old", NEW, 1);
        site.states.desired("m", "t-old", NEW, 20, 0, Desired.MIRRORING);
        site.states.state("m", "t-old", NEW, 0, 20, StateName.MIRRORING);
        runAfter(DELAY);
        assertThat(keys()).hasSize(5).contains(new RecordKey.MirrorTopic("m", "t-old", 20, 0, "op"));
        assertThat(site.states.facts("m").withState()).containsOnly(LIVE, NEW);
    }

    @Test
    void replacedRevisionsAreRemoved() {
        site.states.configure("m", "source", Map.of(), List.of("t-.*"));
        site.states.desired("m", "t-live", LIVE, 10, 1, Desired.PAUSED);
        site.states.desired("m", "t-live", LIVE, 10, 2, Desired.MIRRORING);
        passTheDelay();
        assertThat(keys())
                .hasSize(3)
                .contains(new RecordKey.Mirror("m", 2, "op"), new RecordKey.MirrorTopic("m", "t-live", 10, 2, "op"));
    }

    @Test
    void recordsThatSurviveALossOfTheStateTopicAreKept() {
        site.topic.put(new RecordKey.MirrorTopic("m", "t-live", 10, 0, "op"), null);
        site.states.state("undefined", "other", NEW, 0, 10, StateName.MIRRORING);
        passTheDelay();
        assertThat(site.topic.ask(StateView::partitions))
                .extracting(PartitionId::topicId)
                .contains(LIVE, NEW);
    }

    @Test
    void aDeletedMirrorKeepsItsRevisionAndItsHighestGeneration() {
        site.states.desired("m", "t-live", LIVE, 30, 1, Desired.STOPPED);
        site.topic.put(
                new RecordKey.Mirror("m", 2, "op"),
                new RecordValue.Mirror(Map.of(), List.of(), List.of(), "source", 1, true, 0));
        passTheDelay();
        assertThat(keys())
                .containsOnly(
                        new RecordKey.Mirror("m", 2, "op"), new RecordKey.MirrorTopic("m", "t-live", 30, 1, "op"));
    }

    private void operation(String id, String verb, long atMs, String... topics) {
        site.topic.put(
                new RecordKey.Operation("m", id),
                new RecordValue.Operation(verb, List.of(topics), "ann", "host", "1", atMs));
        site.topic.put(new RecordKey.OperationOutcome("m", id), new RecordValue.Outcome(true, "", -1, atMs, Map.of()));
    }

    private List<String> history() {
        List<String> ids = site.topic.ask(view -> view.operations("m").keySet().stream()
                .map(RecordKey.Operation::operationId)
                .toList());
        assertThat(keys())
                .filteredOn(RecordKey.OperationOutcome.class::isInstance)
                .hasSameSizeAs(ids);
        return ids;
    }

    @Test
    void theHistoryKeepsItsNewestEntriesAndTheEvidenceOfAPromotion() {
        site.destination.topic("t-old", OLD, 1);
        operation("earlier-generation", "promote", 9, "t-old");
        operation("op", "promote", 11);
        operation("repeated", "promote", 12, "t-old");
        IntStream.range(20, 25).forEach(at -> operation("p" + at, "pause", at, "t-live", "t-old"));
        passTheDelay();
        assertThat(history()).containsOnly("op", "repeated", "p23", "p24");
    }

    @Test
    void theHistoryKeepsTheStartAndTheReplayOfAListedSalvage() {
        site.topic.put(
                new RecordKey.Salvage("m", "t-live-0/12-1-1"),
                new RecordValue.Salvage(
                        "t-live",
                        LIVE,
                        0,
                        12,
                        1,
                        SalvageReason.PREPARING,
                        null,
                        0,
                        1,
                        1,
                        1,
                        1,
                        1,
                        1,
                        "h",
                        "/f",
                        12,
                        SalvageOrigin.NONE));
        operation("failback", "start", 12, "t-live");
        for (String id : List.of("t-live-0/12-1-1", "t-live-0/11-1-1")) {
            String name = id.contains("/12") ? "listed" : "pruned";
            operation(name, "salvage replay", 13, "t-live");
            site.topic.put(
                    new RecordKey.OperationOutcome("m", name),
                    new RecordValue.Outcome(true, "", -1, 13, Map.of(id, "1 record")));
        }
        IntStream.range(20, 25).forEach(at -> operation("p" + at, "pause", at, "t-live"));
        passTheDelay();
        assertThat(history()).containsOnly("failback", "listed", "p23", "p24");
    }

    @Test
    void theHistoryKeepsTheLastDrill() {
        operation("first", "end-drill", 12, "t-live");
        operation("last", "end-drill", 13, "t-live");
        IntStream.range(20, 25).forEach(at -> operation("p" + at, "pause", at, "t-live"));
        passTheDelay();
        assertThat(history()).containsOnly("last", "p23", "p24");
    }

    @Test
    void aStoppedMirrorForgetsDeletedTopicsButNoResultSinceItsStop() {
        site.topic.put(
                new RecordKey.MirrorTopic("m", "t-live", 10, 1, "op"),
                StateValues.topic(LIVE, Desired.STOPPED, false, false, 21));
        IntStream.range(20, 25).forEach(at -> operation("s" + at, "stop", at));
        operation("receipt", ApiReceipts.VERB, 22);
        site.topic.put(
                new RecordKey.OperationOutcome("m", "receipt"),
                new RecordValue.Outcome(true, "", -1, 22, Map.of(ApiReceipts.KEY, "{}")));
        IntStream.range(30, 32).forEach(at -> operation("r" + at, ApiReceipts.VERB, at));
        passTheDelay();
        assertThat(history()).containsOnly("s21", "s22", "s23", "s24", "r30", "r31");
        assertThat(site.states.facts("m").own()).containsOnlyKeys("t-live");
    }

    @ParameterizedTest
    @ValueSource(strings = {ApiReceipts.VERB, "sync", "start"})
    void requestsThatChangeNothingDisplaceNoChange(String verb) {
        IntStream.range(20, 23).forEach(at -> operation("p" + at, "pause", at, "t-live"));
        IntStream.range(30, 1_030).forEach(at -> operation("n" + at, verb, at));
        passTheDelay();
        assertThat(history()).containsOnly("p21", "p22", "n1028", "n1029");
    }

    @Test
    void theHistoryIsAlsoBoundedInBytes() {
        String[] topics = Collections.nCopies(1_000, "t".repeat(96)).toArray(String[]::new);
        IntStream.range(0, 30).forEach(at -> operation("p" + at, "pause", at, topics));
        History history = History.of(site.topic.ask(StateView::records));
        assertThat(history.newest(100)).hasSize(16).contains("p29");
        assertThat(history.newest(20)).hasSize(10);
    }
}
