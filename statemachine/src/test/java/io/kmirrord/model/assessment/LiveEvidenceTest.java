// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.survey.SourceSurvey;
import io.kmirrord.model.view.Coordinated;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.statemachine.RefusalCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class LiveEvidenceTest {
    private static final long SURVEYED_MS = 2_000_000;

    private static SourceSurvey.Partition offsets(long logStart, long highWatermark, long destinationEnd) {
        return new SourceSurvey.Partition(logStart, highWatermark, highWatermark, destinationEnd);
    }

    private static SourceSurvey.Topic topic(SourceSurvey.Partition... partitions) {
        return new SourceSurvey.Topic(new UUID(1, 1), true, List.of(partitions), null, "");
    }

    private static SourceSurvey.Topic skipped(String name, RefusalCode reason, SourceSurvey.Partition... partitions) {
        return new SourceSurvey.Topic(
                new UUID(1, 1), true, List.of(partitions), new Skipped("topic", name, reason.name(), "text"), "");
    }

    private static Assessment assessed(Evidence reported, Map<String, SourceSurvey.Topic> topics) {
        return Assessment.of(LiveEvidence.of(reported, new SourceSurvey(topics, SURVEYED_MS)), SURVEYED_MS);
    }

    /** Returns the loss of a topic whose only partition was reported as caught up at offset 100. */
    private static Quantity loss(SourceSurvey.Topic orders) {
        return assessed(Samples.evidence(Samples.caughtUp()), Map.of("orders", orders))
                .loss();
    }

    private static Quantity exactly(long offsets) {
        return new Quantity.Exact(offsets, SURVEYED_MS);
    }

    private static void assertAtLeast(Quantity loss, long offsets) {
        assertThat(loss.certainty()).isEqualTo(Quantity.Certainty.AT_LEAST);
        assertThat(loss.lowerBound()).isEqualTo(offsets);
    }

    @Test
    void theLossIsExactIfBothEndOffsetsWereRead() {
        assertThat(loss(topic(offsets(0, 150, 120)))).isEqualTo(exactly(30));
        assertThat(loss(topic(offsets(0, 100, 100))).isExactlyZero()).isTrue();
        assertThat(loss(topic(offsets(0, 101, 100))).isExactlyZero()).isFalse();
        Evidence empty = Samples.evidence(Samples.mirroring(SourceEnd.UNKNOWN, 0));
        assertThat(assessed(empty, Map.of("orders", topic(offsets(0, 0, 0)))).loss())
                .isEqualTo(exactly(0));
    }

    @Test
    void anOffsetThatWasNotReadLeavesALowerBound() {
        assertAtLeast(loss(topic(offsets(0, 150, SourceSurvey.UNKNOWN))), 50);
        assertAtLeast(loss(topic(offsets(0, SourceSurvey.UNKNOWN, 100))), 0);
        assertAtLeast(loss(topic()), 0);
        assertThat(loss(topic()).isExactlyZero()).isFalse();
        assertAtLeast(assessed(Samples.evidence(Samples.caughtUp()), Map.of()).loss(), 0);
    }

    @Test
    void recordsAboveTheDestinationsHighWatermarkAreNotLost() {
        assertAtLeast(loss(topic(offsets(0, 150, 90))), 50);
    }

    @Test
    void partitionsThatWereAddedOnTheSourceCountInFull() {
        assertThat(loss(topic(offsets(0, 100, 100), offsets(5, 12, SourceSurvey.UNKNOWN))))
                .isEqualTo(exactly(7));
    }

    @Test
    void aRecreatedSourceTopicCountsInFull() {
        assertAtLeast(loss(skipped("orders", RefusalCode.SOURCE_TOPIC_RECREATED, offsets(0, 130, 100))), 130);
    }

    @Test
    void aTopicThatWasDeletedOnTheDestinationCountsInFull() {
        assertThat(loss(skipped("orders", RefusalCode.DELETED_AT_DESTINATION, offsets(10, 100, SourceSurvey.UNKNOWN))))
                .isEqualTo(exactly(90));
        // The end offset on the destination shows that discovery's reason is outdated.
        assertThat(loss(skipped("orders", RefusalCode.DELETED_AT_DESTINATION, offsets(10, 100, 100))))
                .isEqualTo(exactly(0));
    }

    @Test
    void aStoppedTopicCountsOnlyIfTheSourceHasAnotherMatchingTopicOfThatName() {
        Evidence stopped = Samples.evidence(Samples.stopped());
        SourceSurvey.Topic recreated = skipped("orders", RefusalCode.SOURCE_TOPIC_RECREATED, offsets(0, 40, 100));
        SourceSurvey.Topic deleted =
                skipped("orders", RefusalCode.DELETED_AT_DESTINATION, offsets(0, 40, SourceSurvey.UNKNOWN));
        SourceSurvey.Topic excluded =
                new SourceSurvey.Topic(recreated.id(), false, recreated.partitions(), recreated.skipped(), "");

        assertThat(assessed(stopped, Map.of("orders", recreated)).loss()).isEqualTo(exactly(40));
        assertThat(assessed(stopped, Map.of("orders", deleted)).loss()).isEqualTo(exactly(40));
        assertThat(assessed(stopped, Map.of("orders", excluded)).loss()).isEqualTo(exactly(0));
        assertThat(assessed(stopped, Map.of("orders", topic(offsets(0, 150, 100), offsets(0, 9, -1))))
                        .loss())
                .isEqualTo(exactly(0));
    }

    @Test
    void aSkippedTopicWithUnknownPartitionsMakesTheLossALowerBound() {
        Map<String, SourceSurvey.Topic> topics = Map.of(
                "orders",
                topic(offsets(0, 100, 100)),
                "new",
                skipped("new", RefusalCode.NOT_STARTED),
                "removed",
                topic());

        Assessment assessment = assessed(Samples.evidence(Samples.caughtUp()), topics);

        assertAtLeast(assessment.loss(), 0);
        assertThat(assessment.findings()).containsExactly(Finding.of(FindingCode.TOPIC_MISSING, List.of("new")));
    }

    @Test
    void topicsThatDiscoveryOnlyCountedAreNamedWithTheirReason() {
        String reason = RefusalCode.NOT_CREATED.name();
        Map<String, SourceSurvey.Topic> topics = new HashMap<>(Map.of("orders", topic(offsets(0, 100, 100))));
        List.of("a", "b", "c")
                .forEach(name -> topics.put(name, skipped(name, RefusalCode.NOT_CREATED, offsets(0, 1, -1))));
        RecordValue.SyncReport discovered =
                new RecordValue.SyncReport(List.of(new Skipped("topic", "a", reason, "text")), Map.of(reason, 2), 1);

        assertThat(assessed(Samples.reported(Samples.caughtUp(), Map.of(Coordinated.DISCOVERY, discovered)), topics)
                        .findings())
                .containsExactly(
                        new Finding(FindingCode.TOPIC_MISSING, reason, 2, List.of("a", "b"), -1),
                        Finding.of(FindingCode.TOPIC_MISSING, List.of("c")));
    }

    @Test
    void aSurveyKeepsTheReportsOfTheSyncs() {
        Evidence reported = Samples.reported(
                Samples.caughtUp(), Map.of("groups", Samples.report(new Skipped("group", "g", "REFUSED", "text"))));

        assertThat(assessed(reported, Map.of("orders", topic(offsets(0, 100, 100))))
                        .findings())
                .map(Finding::code)
                .containsExactly(FindingCode.NOT_SYNCED);
    }
}
