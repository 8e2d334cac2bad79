// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Memory;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.RefusalCode;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The reasons are spelled out, because they are stored and must keep their names. */
final class CausesTest {
    private static PartitionEvidence partition(
            String topic, int number, Recorded recorded, PartitionEvidence.Local local, long lagMs) {
        return new PartitionEvidence(
                topic,
                number,
                Desired.MIRRORING,
                recorded,
                Samples.source(100, SourceEnd.Basis.CONFIRMED),
                local,
                lagMs,
                false);
    }

    private static PartitionEvidence mirroring(String topic, int number, long lagMs) {
        return partition(topic, number, Samples.recorded(StateName.MIRRORING), Samples.local(100), lagMs);
    }

    private static PartitionEvidence failed(String topic, int number, FailureCode code) {
        return partition(
                topic,
                number,
                Samples.recorded(StateName.FAILED, Memory.beginning(null), null, new Failure(code, "")),
                Samples.local(0),
                90_000);
    }

    private static PartitionEvidence deleted(String topic) {
        return partition(
                topic,
                0,
                Samples.recorded(StateName.MIRRORING),
                new PartitionEvidence.Local(-1, "deleted", -1, -1, -1, 0, true),
                0);
    }

    private static RecordValue.SyncReport report(Skipped... items) {
        return new RecordValue.SyncReport(
                Stream.of(items).limit(100).toList(),
                Stream.of(items).collect(Collectors.toMap(Skipped::reason, item -> 1, Integer::sum)),
                1);
    }

    private static List<Cause> causes(Map<String, RecordValue.SyncReport> reports, PartitionEvidence... partitions) {
        Evidence evidence =
                new Evidence(List.of(partitions), reports, Samples.COORDINATED, List.of(), Samples.NOT_LISTED);
        List<MoveTable.Entry> entries = MoveTable.entries(evidence);
        List<Cause> causes = Causes.of(entries, evidence);
        assertThat(causes).flatExtracting(Cause::entries).containsAll(entries);
        return causes;
    }

    private static String line(Cause cause) {
        return cause.consequence() + " " + cause.topic() + " " + cause.text() + " " + cause.names();
    }

    @Test
    void eachLossAppearsOnceWithItsFiguresAndWithoutAdvice() {
        Map<String, RecordValue.SyncReport> reports = Map.of(
                "topics",
                        report(
                                new Skipped(
                                                "topic",
                                                "lost",
                                                "DELETED_AT_DESTINATION",
                                                "topic 'lost' was deleted; stop it")
                                        .withOffsets(50L),
                                new Skipped(
                                        "topic",
                                        "a.b",
                                        "NAME_CONFLICT",
                                        "topic 'a.b': its name collides with 'a_b'; exclude it"),
                                new Skipped(
                                        "topic",
                                        "wide",
                                        "MORE_PARTITIONS_AT_DESTINATION",
                                        "topic 'wide' has 2 partitions, not 1; recreate it")),
                "configs", report(new Skipped("topic", "table-1", "RECORDS_REMOVED", "may lack records. Run verify")),
                "logs",
                        report(
                                new Skipped("partition", "table-1-0", "BEGINNING_LOST", "starts at offset 100"),
                                new Skipped("topic", "table-1", "HISTORY_DELETED", "lacks 100 offsets. Use --accept")));

        assertThat(causes(
                        reports,
                        deleted("lost"),
                        mirroring("table", 1, 0),
                        mirroring("table-1", 0, 0),
                        mirroring("wide", 0, 0),
                        failed("wide", 1, FailureCode.SOURCE_PARTITION_MISSING)))
                .map(CausesTest::line)
                .containsExactly(
                        "UNAVAILABLE a.b its name collides with 'a_b' [TOPIC_MISSING]",
                        "UNAVAILABLE lost was deleted; 50 offsets are only on the source [TOPIC_MISSING, NOT_IN_DESIRED_STATE]",
                        "DIFFERENT table-1 lacks 100 offsets [HISTORY_DELETED, BEGINNING_LOST, RECORDS_REMOVED]",
                        "DIFFERENT wide has 2 partitions, not 1, so keys map differently [SOURCE_PARTITION_MISSING, LAGGING]");
    }

    @Test
    void aFailureExplainsOnlyTheLagOfItsOwnPartitions() {
        assertThat(causes(Map.of(), failed("t", 0, FailureCode.GAP), mirroring("t", 1, 0)))
                .map(CausesTest::line)
                .containsExactly(
                        "BEHIND t the source deleted records before they were replicated (1 of 2 partitions) [GAP, LAGGING]");
        assertThat(causes(Map.of(), failed("t", 0, FailureCode.GAP), mirroring("t", 1, 90_000)))
                .map(Cause::names)
                .containsExactly(List.of("GAP"), List.of("LAGGING"));
    }

    @Test
    void topicsBeyondTheNamesOfAReportCountOnce() {
        Map<String, RecordValue.SyncReport> reports = Map.of(
                "topics",
                report(IntStream.range(0, 1_000)
                        .mapToObj(i -> new Skipped("topic", "t" + i, "DELETED_AT_DESTINATION", "was deleted"))
                        .toArray(Skipped[]::new)));
        List<Cause> causes = causes(
                reports, IntStream.range(0, 700).mapToObj(i -> deleted("t" + i)).toArray(PartitionEvidence[]::new));

        assertThat(causes)
                .hasSize(701)
                .filteredOn(Cause::isUnnamed)
                .map(Cause::count)
                .containsExactly(300);
    }

    @Test
    void deletedTopicsDoNotHideTheUnnamedTopicsOfAnotherReason() {
        for (String other : List.of("NAME_CONFLICT", "EXISTS_AT_DESTINATION", "ALSO_CLAIMED")) {
            RecordValue.SyncReport report = report(IntStream.range(0, 400)
                    .mapToObj(i -> new Skipped("topic", "t" + i, i % 2 == 0 ? "DELETED_AT_DESTINATION" : other, ""))
                    .toArray(Skipped[]::new));
            List<Cause> causes = causes(
                    Map.of("topics", report),
                    IntStream.range(0, 200).mapToObj(i -> deleted("t" + 2 * i)).toArray(PartitionEvidence[]::new));

            assertThat(causes)
                    .hasSize(251)
                    .filteredOn(Cause::isUnnamed)
                    .map(cause -> cause.count() + " " + cause.main().finding().reason())
                    .containsExactly("150 " + other);
        }
    }

    @Test
    void aGroupIsNotMistakenForTheTopicOfItsName() {
        assertThat(causes(Map.of("groups", report(new Skipped("group", "t", "OTHER_KIND", ""))), mirroring("t", 0, 0)))
                .singleElement()
                .matches(cause -> cause.topic() == null && !cause.isUnnamed());
    }

    @Test
    void aReasonOfALaterReleaseBlocksPlannedMoves() {
        for (String subject : List.of("configs", "topics")) {
            assertThat(causes(
                            Map.of(subject, report(new Skipped("topic", "t", "FROM_THE_FUTURE", "is odd"))),
                            mirroring("t", 0, 0)))
                    .map(cause -> cause.main().rule().on(Move.PROMOTE))
                    .containsExactly(MoveEffect.BLOCKS);
        }
    }

    @Test
    void theFindingSelectsTheMeaningOfAnAmbiguousName() {
        assertThat(SyncReason.isProblem("LOG_MOVED")).isFalse();
        assertThat(Reasons.of(FindingCode.PARTITION_FAILED, "LOG_MOVED").rule()).isEqualTo(MoveRule.DIVERGED);
        assertThat(SyncReason.isProblem("INTERNAL_TOPIC")).isFalse();
        assertThat(Reasons.of(FindingCode.NOT_SYNCED, "INTERNAL_TOPIC").meaning())
                .startsWith("the topic starts with `__`");
    }

    @Test
    void noFailureAdvisesAVerificationWhichSkipsFailedPartitions() {
        assertThat(FailureCode.values()).noneMatch(code -> code.remedy().contains("verify"));
    }

    @Test
    void aBrokersRejectionIsNotTakenForAdvice() {
        String text = "Invalid topic. Names must start with x";
        Skipped item = new Skipped("topic", "a", RefusalCode.NOT_CREATED.name(), text);
        assertThat(item.fact()).isEqualTo(text);
        assertThat(item.advice()).isEmpty();
        assertThat(new Skipped("topic", "a", RefusalCode.DELETED_AT_DESTINATION.name(), "was deleted; stop it")
                        .advice())
                .contains("stop it");
    }

    @Test
    void aDeletedTopicDoesNotHideThatItsSourceRejectsWrites() {
        Skipped exceeded = new Skipped("topic", "lost", "ON_DESTINATION", "has unconfirmed records");

        assertThat(causes(Map.of("rpo-exceeded", report(exceeded)), deleted("lost")))
                .map(Cause::consequence)
                .containsExactlyInAnyOrder(Consequence.UNAVAILABLE, Consequence.SOURCE_CLOSED);
    }
}
