// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import static io.kmirrord.model.assessment.Samples.report;
import static io.kmirrord.model.assessment.StoredState.MIRROR;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.kmirrord.model.view.BridgeCondition;
import io.kmirrord.model.view.HeldTopics;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.RecoverySets;
import io.kmirrord.model.view.Rehearsal;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.statemachine.Desired;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class MirrorReportsTest {
    private static final HeldTopics HELD = new HeldTopics("east", "east-id", true, List.of("orders", "unrelated"));
    private static final String COMMAND = "mirrorctl --cluster east switchover east --topics 'orders|b'";

    private final StoredState state = new StoredState().topic("orders", 1, Desired.STOPPED);

    private void operation(String verb, long atMs, String command) {
        String id = "operation-" + atMs;
        state.put(
                        new RecordKey.Operation("east", id),
                        new RecordValue.Operation(verb, List.of("orders"), "user", "host", "1", atMs))
                .put(
                        new RecordKey.OperationOutcome("east", id),
                        new RecordValue.Outcome(false, "", 1, atMs, Map.of(UnfinishedSwitchover.COMMAND, command)));
    }

    private String remedy() {
        return MirrorReports.remedy(
                state.findings(Map.of()).get(0), state.evidence(Map.of()), CommandTarget.of(MIRROR));
    }

    @Test
    void aHoldIsAFindingUntilTheReverseMirrorStarts() {
        state.heartbeat(1, 1_000, HELD);
        assertThat(state.findings(Map.of()))
                .containsExactly(new Finding(
                        FindingCode.SWITCHOVER_UNFINISHED, UnfinishedSwitchover.COMMITTED, 1, List.of("orders"), -1));

        state.topic("orders", 2, Desired.MIRRORING);
        assertThat(state.findings(Map.of())).isEmpty();
    }

    @Test
    void theHoldsOfADaemonThatHasBeenSilentForOverAMinuteAreIgnored() {
        state.heartbeat(1, 100_000, HELD).heartbeat(2, 160_000);
        assertThat(state.findings(Map.of())).hasSize(1);

        state.heartbeat(2, 160_001);
        assertThat(state.findings(Map.of())).isEmpty();
    }

    @Test
    void theRemedyOfAHoldIsTheCommandOfTheLastSwitchover() {
        state.heartbeat(1, 1_000, HELD);
        operation(UnfinishedSwitchover.VERB, 1, "mirrorctl --cluster east switchover east");
        operation(UnfinishedSwitchover.VERB, 2, COMMAND);
        operation("pause", 3, "mirrorctl --cluster east pause east");

        assertThat(remedy()).isEqualTo("to complete the switchover, run `" + COMMAND + "`");
    }

    @Test
    void aStoredCommandThatIsNotASwitchoverOfTheMirrorIsNotPrinted() {
        state.heartbeat(1, 1_000, new HeldTopics("east", "east-id", false, List.of("orders")));
        long atMs = 0;
        for (String command : List.of(
                COMMAND + "; echo other", "mirrorctl --cluster east switchover north", COMMAND + " a".repeat(1_000))) {
            operation(UnfinishedSwitchover.VERB, ++atMs, command);
            assertThat(remedy()).startsWith("the source reopens").contains("where NAME is cluster east-id");
        }
    }

    @Test
    void aDrilledTopicIsAFindingAndCountsForTheLoss() {
        state.put(new RecordKey.Drill(MIRROR, "orders"), new RecordValue.Drill(1, List.of(), 1));
        PartitionEvidence drilled = Samples.stopped().with(SourceEnd.live(0, 130, 1), 100);

        Assessment assessment =
                Assessment.of(Samples.reported(drilled, MirrorReports.of(state.view, MIRROR, Map.of())), 1);

        assertThat(assessment.has(FindingCode.DRILL_RUNNING)).isTrue();
        assertThat(assessment.has(FindingCode.LAGGING)).isFalse();
        assertThat(assessment.loss().lowerBound()).isEqualTo(30);
        assertThat(assessment.lag().lowerBound()).isZero();
    }

    @Test
    void twoReadingsKeepEachItemOnce() {
        Skipped first = new Skipped("group", "a", "REFUSED", "text");
        Skipped second = new Skipped("group", "b", "REFUSED", "text");

        assertThat(MirrorReports.union(
                        Map.of("groups", report(first), "acls", report(first)),
                        Map.of("groups", report(first, second), "configs", report(second))))
                .isEqualTo(Map.of("groups", report(first, second), "acls", report(first), "configs", report(second)));
    }

    @Test
    void aDegradedBridgeIsAFinding() {
        BridgeCondition degraded = new BridgeCondition("", List.of("append"), List.of("holds"), Map.of());
        NodeReports nodes =
                new NodeReports(Map.of(1, degraded, 2, BridgeCondition.NONE), new Rehearsals(MIRROR, Map.of()));

        assertThat(nodes.findings())
                .extracting(Finding::code, Finding::scope)
                .containsExactly(tuple(
                        FindingCode.BRIDGE_DEGRADED, List.of("hook append failed on node 1", "node 1 lacks 'holds'")));
    }

    @Test
    void aNewFaultOfARehearsalFailsTheCheckAndALastingOneIsAlsoAFinding() {
        Rehearsal recent = new Rehearsal(
                List.of(), List.of(new Rehearsal.Fault("BROKER_UNREACHABLE", "", "broker 3 is unreachable", false)));
        Rehearsal lasting = new Rehearsal(
                List.of(), List.of(new Rehearsal.Fault("PERMISSION_MISSING", "", "ALTER is denied", true)));
        Rehearsals rehearsals = new Rehearsals(MIRROR, Map.of(1, recent, 2, lasting, 3, lasting));
        NodeReports nodes = new NodeReports(Map.of(), rehearsals);

        assertThat(new Rehearsals(MIRROR, Map.of(1, Rehearsal.NONE)).item().risk())
                .isEqualTo(Risk.NONE);
        assertThat(rehearsals.item().risk()).isEqualTo(Risk.REHEARSAL_FAILED);
        assertThat(rehearsals.item().others().names())
                .containsExactly(
                        "ALTER is denied, as tested from nodes 2, 3", "broker 3 is unreachable, as tested from node 1");
        assertThat(nodes.findings())
                .containsExactly(
                        new Finding(FindingCode.REHEARSAL_FAILED, "PERMISSION_MISSING", 2, List.of("2", "3"), -1));
    }

    @Test
    void aSearchReportsBlockedAndOldRecoveryPoints() {
        RecoverySets sets = RecoverySets.of(List.of(
                new RecoverySets.TopicSet(RecoverySets.Status.BLOCKED, List.of("a"), List.of(), -1, 0, "has a gap"),
                new RecoverySets.TopicSet(
                        RecoverySets.Status.NEEDS_CONFIRMATION, List.of("b"), List.of(), 1, 5, "is old")));

        assertThat(RecoverySearch.report(MIRROR, sets, Optional.of("is large")))
                .extracting(Skipped::reason, Skipped::text)
                .containsExactly(
                        tuple("NO_RECOVERY_POINT", "has a gap"), tuple("HELD", "is old"), tuple("AT_RISK", "is large"));
        assertThat(RecoverySearch.report(MIRROR, RecoverySets.NONE, Optional.empty()))
                .isEmpty();
    }
}
