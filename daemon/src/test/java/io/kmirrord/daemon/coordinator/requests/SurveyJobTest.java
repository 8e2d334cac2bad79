// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.CoordinatorFixture;
import io.kmirrord.daemon.fake.FakeGroups;
import io.kmirrord.model.assessment.Assessment;
import io.kmirrord.model.assessment.Evidence;
import io.kmirrord.model.assessment.LiveEvidence;
import io.kmirrord.model.assessment.PartitionEvidence;
import io.kmirrord.model.assessment.SourceEnd;
import io.kmirrord.model.codec.OutcomeParts;
import io.kmirrord.model.codec.SurveyCodec;
import io.kmirrord.model.survey.SourceSurvey;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.ObstacleLines;
import io.kmirrord.model.view.PromotionOutlook;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Surveys of a mirror with the topic {@code a}. Regular discovery runs too rarely to matter. */
final class SurveyJobTest {
    private static final UUID A = new UUID(1, 1);
    private static final UUID B = new UUID(2, 2);

    private final CoordinatorFixture site = new CoordinatorFixture(Duration.ofHours(1));
    private final FakeGroups source = site.source.admin().fake();

    @BeforeEach
    void mirrored() {
        site.destination.nodes(Set.of(1), Set.of(1));
        site.states.mirror("m", "source", List.of("a", "b.*"), List.of("b-excluded"));
        site.source.topic("a", A, 3);
        site.destination.topic("a", A, 1);
        site.states.desired("m", "a", A, 7, 0, Desired.MIRRORING);
        site.states.state("m", "a", A, 0, 7, StateName.MIRRORING);
        source.log(new TopicPartition("a", 0), 10, 100);
        site.groups.log(new TopicPartition("a", 0), 10, 70);
        site.start();
    }

    @AfterEach
    void close() {
        site.close();
    }

    private RecordValue.Outcome request(String... topics) {
        site.topic.put(
                new RecordKey.Request("m", "r"),
                new DaemonRequest.SurveyRequest(List.of(topics), site.clock.get() + 60_000));
        assertThat(Poll.until(Duration.ofSeconds(30), () -> outcome("r").isPresent()))
                .isTrue();
        return (RecordValue.Outcome) outcome("r").orElseThrow();
    }

    private Optional<RecordValue> outcome(String id) {
        return site.topic.ask(view -> view.get(new RecordKey.RequestOutcome("m", id)));
    }

    private Map<String, SourceSurvey.Topic> survey(String... topics) {
        return new SurveyCodec()
                .decode(OutcomeParts.join(request(topics), part -> outcome(OutcomeParts.id("r", part))), 0)
                .topics();
    }

    private static String reason(SourceSurvey.@Nullable Topic topic) {
        return Objects.requireNonNull(Objects.requireNonNull(topic).skipped()).reason();
    }

    @Test
    void aPausedTopicAndATopicThatWasNeverStartedAreRead() {
        site.states.desired("m", "a", A, 7, 1, Desired.PAUSED);
        site.source.topic("b", B, 0, 0);
        site.source.topic("b-excluded", new UUID(3, 3), 0);
        site.source.topic("other", new UUID(4, 4), 0);
        source.log(new TopicPartition("b", 0), 0, 500);

        Map<String, SourceSurvey.Topic> topics = survey();

        assertThat(topics).containsOnlyKeys("a", "b");
        assertThat(topics.get("a"))
                .isEqualTo(new SourceSurvey.Topic(
                        A, true, List.of(new SourceSurvey.Partition(10, 100, 100, 70)), null, ""));
        SourceSurvey.Topic b = Objects.requireNonNull(topics.get("b"));
        assertThat(reason(b)).isEqualTo(SourceSurvey.NOT_STARTED);
        assertThat(b.partitions())
                .containsExactly(
                        new SourceSurvey.Partition(0, 500, 500, -1), new SourceSurvey.Partition(-1, -1, -1, -1));
        assertThat(b.unread()).contains("b-1", "no leader");
    }

    @Test
    void anotherTopicOfTheSameNameOnTheDestinationIsNamedAndItsOffsetsAreNotUsed() {
        site.destination.topic("b", new UUID(9, 9), 1);
        site.groups.log(new TopicPartition("b", 0), 0, 333);
        source.log(new TopicPartition("b", 0), 0, 333);
        site.source.topic("b", B, 0);

        Map<String, SourceSurvey.Topic> topics = survey("b");

        assertThat(topics).containsOnlyKeys("b");
        assertThat(reason(topics.get("b"))).isEqualTo("EXISTS_AT_DESTINATION");
        assertThat(Objects.requireNonNull(topics.get("b")).partitions())
                .containsExactly(new SourceSurvey.Partition(0, 333, 333, -1));
    }

    @Test
    void aRecreatedSourceTopicIsNamed() {
        site.source.topic("a", B, 0);
        assertThat(reason(survey().get("a"))).isEqualTo(SourceSurvey.SOURCE_TOPIC_RECREATED);
    }

    @Test
    void recordsThatTheDestinationHasJustLostAreReportedBeforeTheOutcome() {
        TopicPartition partition = new TopicPartition("a", 0);
        site.groups.log(partition, 50, 70);
        source.young(partition, 20);

        assertThat(request().done()).isTrue();

        List<Skipped> reported = site.topic.ask(view -> view.syncReports("m").values().stream()
                .flatMap(report -> report.skipped().stream())
                .toList());
        assertThat(reported).extracting(Skipped::reason).contains("BEGINNING_LOST");
    }

    @Test
    void lagIsNoObstacleOfAPromotion() {
        assertThat(PromotionOutlook.of(request())).isEqualTo(PromotionOutlook.NONE);
    }

    @Test
    void aRecreatedSourceTopicIsAnObstacleOfAPromotion() {
        site.source.topic("a", B, 0);
        RecordValue.Outcome outcome = request();
        assertThat(outcome.done()).isTrue();
        assertThat(ObstacleLines.of(outcome).texts()).singleElement().asString().contains("topic 'a'");
    }

    @Test
    void obstaclesThatCannotBeReadAreUnknown() {
        site.states.desired("m", "a", A, 7, 1, Desired.STOPPED);
        site.source.failUpstream(new IllegalStateException("no response"));

        RecordValue.Outcome outcome = request();

        assertThat(outcome.done()).isTrue();
        assertThat(PromotionOutlook.of(outcome)).isEqualTo(new PromotionOutlook(ObstacleLines.NONE, true));
    }

    @Test
    void checksThatTimeOutAreReportedAndTheOffsetsAreStillReturned() {
        RecordKey.Request key = new RecordKey.Request("m", "r");
        Surveyor surveyor = new Surveyor(
                site.calls(), () -> CompletableFuture.failedFuture(new IllegalStateException("no discovery")));

        new SurveyJob(
                        surveyor,
                        CompletableFuture::new,
                        key,
                        new DaemonRequest.SurveyRequest(List.of(), site.clock.get() + 9_000))
                .run();

        RecordValue.Outcome outcome = (RecordValue.Outcome) outcome("r").orElseThrow();
        assertThat(outcome.done()).isTrue();
        assertThat(PromotionOutlook.of(outcome).incomplete()).isTrue();
    }

    @Test
    void anotherClusterIsNotSurveyed() {
        site.source.clusterId("elsewhere");
        assertThat(request().details()).containsEntry("code", "OTHER_CLUSTER");
    }

    @Test
    void anUnreachableSourceIsReported() {
        site.source.fail(new org.apache.kafka.common.errors.TimeoutException("no response"));
        assertThat(request().details()).containsEntry("code", "UNREACHABLE");
    }

    @ParameterizedTest
    @CsvSource({
        "MIRRORING,deleted",
        "PAUSED,replaced",
        "STOPPED,deleted",
        "STOPPED,replaced",
        "STOPPED,recreated",
        "PAUSED,recreated"
    })
    void allRecordsOfATopicThatTheDestinationLacksAreCounted(Desired desired, String change) {
        site.states.desired("m", "a", A, 7, 1, desired);
        switch (change) {
            case "deleted" -> site.destination.delete("a");
            case "replaced" -> site.destination.topic("a", B, 1);
            default -> site.source.topic("a", B, 0);
        }
        PartitionEvidence caughtUp = new PartitionEvidence(
                "a",
                0,
                desired,
                null,
                SourceEnd.live(10, 100, 0),
                PartitionEvidence.Local.withoutReplicas(100, 0),
                0,
                false);
        Evidence reported = new Evidence(List.of(caughtUp), Map.of(), null, List.of(), new Evidence.NotListed("so"));

        Evidence live = LiveEvidence.of(reported, new SourceSurvey(survey(), 0));

        assertThat(Assessment.of(live, 0).loss().lowerBound()).isEqualTo(90);
    }
}
