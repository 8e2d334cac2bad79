// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import static io.kmirrord.model.assessment.Samples.NOW_MS;
import static io.kmirrord.model.assessment.Samples.caughtUp;
import static io.kmirrord.model.assessment.Samples.discovered;
import static io.kmirrord.model.assessment.Samples.skippedTopic;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.RefusalCode;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class EvidenceTest {
    private static final Skipped NOT_CREATED =
            skippedTopic("orders", RefusalCode.NOT_CREATED).withOffsets(500L);

    private static List<Finding> findings(Evidence evidence) {
        return Assessment.of(evidence, NOW_MS).findings();
    }

    private static Quantity loss(Evidence evidence) {
        return Assessment.of(evidence, NOW_MS).loss();
    }

    @Test
    void aSelectionKeepsItsOwnProblemsAndThoseThatNameNoTopic() {
        RecordValue.SyncReport report = new RecordValue.SyncReport(
                List.of(
                        new Skipped("topic", "orders", "REFUSED", "text"),
                        new Skipped("topic", "other", "REFUSED", "text"),
                        new Skipped("partition", "orders-1", "REFUSED", "text"),
                        new Skipped("partition", "other-12", "REFUSED", "text"),
                        new Skipped("group", "other", "REFUSED", "text")),
                Map.of("REFUSED", 9),
                1);
        SourceEnd seven = SourceEnd.live(0, 7, NOW_MS);
        Evidence all = Samples.reported(caughtUp(), Map.of("groups", report))
                .with(
                        List.of(caughtUp(), Samples.named("other", Samples.failed(FailureCode.GAP))),
                        new Evidence.Listed(List.of(
                                new Evidence.Unmirrored("orders", seven), new Evidence.Unmirrored("other", seven))));

        Evidence selected = all.only("orders"::equals);

        assertThat(findings(selected))
                .containsExactly(
                        Finding.of(FindingCode.TOPIC_MISSING, List.of("orders")),
                        new Finding(FindingCode.NOT_SYNCED, "REFUSED", 7, List.of("orders", "orders-1", "other"), -1));
        assertThat(loss(selected).lowerBound()).isEqualTo(7);
    }

    @Test
    void aSelectionDoesNotClaimThatTheSourceWasListed() {
        assertThat(Samples.evidence(caughtUp()).only(topic -> true).coverage()).isEqualTo(Samples.NOT_LISTED);
    }

    @Test
    void aMissingTopicIsNoLongerReportedOnceItReplicates() {
        Evidence started = discovered(caughtUp(), NOT_CREATED);

        assertThat(findings(started.withoutOutdatedItems(topic -> true))).isEmpty();
        assertThat(findings(started.withoutOutdatedItems(topic -> false))).hasSize(1);
    }

    @Test
    void aMissingTopicStaysReportedUnlessItsMirrorPartitionContradictsThat() {
        PartitionEvidence.Local gone = new PartitionEvidence.Local(-1, "", 3, 3, 2, 0, true);
        PartitionEvidence deleted = new PartitionEvidence(
                "orders",
                0,
                Desired.MIRRORING,
                caughtUp().recorded(),
                caughtUp().source(),
                gone,
                0,
                false);
        for (Evidence evidence : List.of(
                discovered(deleted, NOT_CREATED),
                discovered(Samples.failed(FailureCode.GAP), NOT_CREATED),
                discovered(
                        Samples.partition(Desired.STOPPED, caughtUp().recorded(), SourceEnd.UNKNOWN, 0), NOT_CREATED),
                discovered(Samples.named("other", caughtUp()), NOT_CREATED),
                discovered(caughtUp(), skippedTopic("orders", RefusalCode.MORE_PARTITIONS_AT_DESTINATION)),
                discovered(
                        caughtUp(),
                        skippedTopic("orders", RefusalCode.SOURCE_TOPIC_RECREATED)
                                .withOffsets(5L)))) {
            assertThat(evidence.withoutOutdatedItems(topic -> true)).isEqualTo(evidence);
        }
    }

    @Test
    void theLossIncludesWhatDiscoveryCountedInMissingTopics() {
        PartitionEvidence lagging = Samples.mirroring(Samples.source(150, SourceEnd.Basis.CONFIRMED), 100);
        Skipped other = skippedTopic("other", RefusalCode.NOT_CREATED);

        assertThat(loss(discovered(lagging, other.withOffsets(7L))).lowerBound())
                .isEqualTo(57);
        assertThat(loss(discovered(lagging, other)).lowerBound()).isEqualTo(50);
        assertThat(loss(discovered(lagging, NOT_CREATED)).lowerBound()).isEqualTo(500);
        assertThat(loss(discovered(lagging, NOT_CREATED.withOffsets(20L))).lowerBound())
                .isEqualTo(50);
        // A listing of the source is newer than discovery's count.
        Evidence listed = discovered(lagging, NOT_CREATED).with(List.of(lagging), new Evidence.Listed(List.of()));
        assertThat(loss(listed).lowerBound()).isEqualTo(50);
    }

    @Test
    void theSourceIsLostOnlyIfNoPartitionHasAConfirmedEndOffset() {
        PartitionEvidence unconfirmed = Samples.mirroring(Samples.source(100, SourceEnd.Basis.UNCONFIRMED), 100);
        PartitionEvidence unreachable = new PartitionEvidence(
                "orders",
                1,
                Desired.MIRRORING,
                caughtUp().recorded(),
                caughtUp().source(),
                caughtUp().local(),
                0,
                true);
        Skipped outage = new Skipped("mirror", "west", RefusalCode.SOURCE_UNREACHABLE.name(), "text");

        assertThat(Samples.evidence(unreachable).isSourceLost()).isTrue();
        assertThat(discovered(unconfirmed, outage).isSourceLost()).isTrue();
        assertThat(Samples.evidence(unreachable, caughtUp()).isSourceLost()).isFalse();
        assertThat(discovered(caughtUp(), outage).isSourceLost()).isFalse();
        assertThat(discovered(unconfirmed, NOT_CREATED).isSourceLost()).isFalse();
    }

    @Test
    void aSelectionKeepsTheFailuresOfItsPartitions() {
        Evidence selected = Samples.evidence(Samples.failed(FailureCode.GAP)).only("orders"::equals);

        assertThat(findings(selected)).containsExactly(Finding.of(FindingCode.PARTITION_FAILED, List.of("orders-0")));
    }
}
