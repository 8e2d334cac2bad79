// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import static io.kmirrord.model.assessment.Samples.NOW_MS;
import static io.kmirrord.model.assessment.Samples.caughtUp;
import static io.kmirrord.model.assessment.Samples.evidence;
import static io.kmirrord.model.assessment.Samples.failed;
import static io.kmirrord.model.assessment.Samples.mirroring;
import static io.kmirrord.model.assessment.Samples.partition;
import static io.kmirrord.model.assessment.Samples.recorded;
import static io.kmirrord.model.assessment.Samples.reported;
import static io.kmirrord.model.assessment.Samples.source;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.kmirrord.model.assessment.PartitionEvidence.Local;
import io.kmirrord.model.assessment.SourceEnd.Basis;
import io.kmirrord.model.view.Coordinated;
import io.kmirrord.model.view.ReadinessSummary;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.RecoveryPoint;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.Suspicion;
import io.kmirrord.statemachine.Continuity;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Memory;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class AssessmentTest {

    private static final SourceEnd CONFIRMED = source(100, Basis.CONFIRMED);

    private static void assertFinds(Evidence evidence, Health health, FindingCode... codes) {
        Assessment assessment = Assessment.of(evidence, NOW_MS);
        assertThat(assessment.findings()).extracting(Finding::code).containsExactly(codes);
        assertThat(assessment.health()).isEqualTo(health);
    }

    private static PartitionEvidence with(Local local, long lagMs, boolean unreachable) {
        return new PartitionEvidence(
                "orders", 0, Desired.MIRRORING, recorded(StateName.MIRRORING), CONFIRMED, local, lagMs, unreachable);
    }

    @Test
    void aStoppedTopicThatWasDeletedIsNotAFinding() {
        Local deleted = new Local(-1, "deleted on the destination", -1, -1, -1, 0);
        PartitionEvidence stopped = new PartitionEvidence(
                "gone", 0, Desired.STOPPED, recorded(StateName.STOPPED), SourceEnd.UNKNOWN, deleted, -1, false);
        assertFinds(Samples.evidence(caughtUp(), stopped), Health.HEALTHY);
    }

    private static Map<String, RecordValue.SyncReport> skipped(String subject, String kind, String reason, int count) {
        List<Skipped> named = List.of(new Skipped(kind, "name", reason, "text"));
        return Map.of(subject, new RecordValue.SyncReport(named, Map.of(reason, count), 1));
    }

    private static Evidence coordinated(@Nullable Coordinated coordinated) {
        return new Evidence(List.of(caughtUp()), Map.of(), coordinated, List.of(), Samples.NOT_LISTED);
    }

    private static Evidence round(String subject, long leaseAgeMs, long ageMs) {
        return coordinated(new Coordinated(leaseAgeMs, Map.of(subject, new Coordinated.Round(ageMs, 10_000))));
    }

    @Test
    void healthyNeedsCurrentEvidence() {
        assertFinds(evidence(caughtUp()), Health.HEALTHY);
        assertFinds(evidence(), Health.UNKNOWN);
        assertFinds(evidence(mirroring(source(100, Basis.UNCONFIRMED), 100)), Health.UNKNOWN, FindingCode.LAG_UNKNOWN);
        assertFinds(evidence(mirroring(SourceEnd.UNKNOWN, -1)), Health.UNKNOWN, FindingCode.LAG_UNKNOWN);
        assertFinds(coordinated(null), Health.UNKNOWN, FindingCode.SYNC_UNKNOWN);
    }

    @Test
    void aPausedPartitionIsNeverHealthy() {
        assertFinds(
                evidence(partition(Desired.PAUSED, recorded(StateName.PAUSED), CONFIRMED, 100)),
                Health.WARNING,
                FindingCode.PAUSED);
    }

    @Test
    void lagIsAFindingAfterAMinuteOrBeforeTheFirstCatchUp() {
        assertFinds(evidence(with(Samples.local(50), 59_000, false)), Health.HEALTHY);
        assertFinds(evidence(with(Samples.local(50), 60_000, false)), Health.WARNING, FindingCode.LAGGING);
        assertFinds(evidence(with(Samples.local(50), -1, false)), Health.WARNING, FindingCode.LAGGING);
    }

    private static Evidence yielding(StateName state, SourceEnd source, long lagMs) {
        return evidence(new PartitionEvidence(
                "orders",
                0,
                Desired.valueOf(state.name()),
                recorded(state),
                source,
                Samples.local(50),
                lagMs,
                false,
                true));
    }

    @Test
    void yieldingIsAFindingOnlyWhereItExplainsThePresentLag() {
        assertFinds(yielding(StateName.MIRRORING, CONFIRMED, 59_000), Health.HEALTHY);
        for (long lagMs : new long[] {60_000, -1}) {
            assertFinds(
                    yielding(StateName.MIRRORING, CONFIRMED, lagMs),
                    Health.WARNING,
                    FindingCode.LAGGING,
                    FindingCode.YIELDING);
        }
        assertFinds(
                yielding(StateName.PAUSED, CONFIRMED, 60_000), Health.WARNING, FindingCode.PAUSED, FindingCode.LAGGING);
        assertFinds(
                yielding(StateName.MIRRORING, source(100, Basis.UNCONFIRMED), 60_000),
                Health.WARNING,
                FindingCode.LAGGING,
                FindingCode.LAG_UNKNOWN);
    }

    @Test
    void failedPartitionsAreDistinguishedFromALostSource() {
        assertFinds(evidence(failed(FailureCode.GAP)), Health.CRITICAL, FindingCode.PARTITION_FAILED);
        assertFinds(
                evidence(failed(FailureCode.SOURCE_UNREACHABLE), caughtUp()),
                Health.CRITICAL,
                FindingCode.PARTITION_FAILED);
        assertFinds(
                evidence(failed(FailureCode.SOURCE_UNREACHABLE)),
                Health.CRITICAL,
                FindingCode.SOURCE_UNREACHABLE,
                FindingCode.PARTITION_FAILED);
    }

    @Test
    void anOutageIsReportedOnce() {
        assertFinds(
                reported(with(Samples.local(100), 0, true), skipped("groups", "groups", "ROUND_FAILED", 1)),
                Health.CRITICAL,
                FindingCode.SOURCE_UNREACHABLE);
    }

    @Test
    void theMinimumIsrIsCappedAtTheReplicationFactor() {
        assertFinds(
                evidence(with(new Local(100, "", 1, 3, 2, 0), 0, false)), Health.CRITICAL, FindingCode.UNDER_MIN_ISR);
        assertFinds(evidence(with(new Local(100, "", 2, 3, 2, 0), 0, false)), Health.HEALTHY);
        assertFinds(evidence(with(new Local(100, "", 1, 1, 2, 0), 0, false)), Health.HEALTHY);
        assertFinds(
                evidence(with(new Local(100, "", 2, 3, -1, 0), 0, false)), Health.UNKNOWN, FindingCode.MIN_ISR_UNKNOWN);
    }

    @Test
    void obstaclesDifferencesAndNodesAreFindings() {
        assertFinds(
                evidence(with(new Local(100, "has no leader", 3, 3, 2, 0), 0, false)),
                Health.WARNING,
                FindingCode.NOT_IN_DESIRED_STATE);
        assertFinds(
                evidence(with(new Local(100, "", 3, 3, 2, 1), 0, false)), Health.CRITICAL, FindingCode.REPLICA_DIFFERS);
        List<Evidence.Node> nodes = List.of(new Evidence.Node(2, false), new Evidence.Node(3, true));
        assertFinds(
                new Evidence(List.of(caughtUp()), Map.of(), Samples.COORDINATED, nodes, Samples.NOT_LISTED),
                Health.CRITICAL,
                FindingCode.BRIDGE_NOT_LINKED,
                FindingCode.DAEMON_DOWN);
    }

    @Test
    void skippedTopicsAreMissing() {
        for (String reason : List.of("EXISTS_AT_DESTINATION", "PARTITIONS_NOT_ADDED", "SOURCE_CONFIGS_UNREADABLE")) {
            assertFinds(
                    reported(caughtUp(), skipped("topics", "topic", reason, 1)),
                    Health.CRITICAL,
                    FindingCode.TOPIC_MISSING);
        }
        assertFinds(
                reported(caughtUp(), skipped("topics", "mirror", "NODES_UNKNOWN", 1)),
                Health.WARNING,
                FindingCode.DISCOVERY_STALE);
    }

    @Test
    void everySkipReasonIsAProblemUnlessItIsKnownAsANote() {
        assertFinds(reported(caughtUp(), skipped("groups", "group", "GROUP_ACTIVE", 3)), Health.HEALTHY);
        for (String reason : List.of("LOG_UNREADABLE", "USERS_UNREADABLE", "OF_A_LATER_RELEASE")) {
            assertThat(Assessment.of(reported(caughtUp(), skipped("groups", "group", reason, 600)), NOW_MS)
                            .findings())
                    .containsExactly(new Finding(FindingCode.NOT_SYNCED, reason, 600, List.of("name"), -1));
        }
    }

    @Test
    void aStoppedMirrorIsJudgedByWritesOnItsSourceAlone() {
        PartitionEvidence stopped = partition(Desired.STOPPED, recorded(StateName.STOPPED), SourceEnd.UNKNOWN, -1);
        assertFinds(new Evidence(List.of(stopped), Map.of(), null, List.of(), Samples.NOT_LISTED), Health.HEALTHY);
        assertFinds(
                reported(stopped, skipped("writes", "topic", "WRITTEN_AT_SOURCE", 1)),
                Health.WARNING,
                FindingCode.WRITTEN_AT_SOURCE);
    }

    @Test
    void slowRoundsAreStaleAlthoughNoneFails() {
        assertFinds(round("groups", 600_000, 60_000), Health.HEALTHY);
        assertFinds(round("groups", 600_000, 61_000), Health.WARNING, FindingCode.SYNC_STALE);
        assertFinds(round("topics", 600_000, 61_000), Health.WARNING, FindingCode.DISCOVERY_STALE);
    }

    @Test
    void onlyARecentSuccessfulSearchShowsARecoveryPoint() {
        assertFinds(round(RecoveryPoint.SUBJECT, 600_000, 60_000), Health.HEALTHY);
        assertFinds(round(RecoveryPoint.SUBJECT, 600_000, 61_000), Health.WARNING, FindingCode.NO_RECOVERY_POINT);
        assertFinds(round(RecoveryPoint.SUBJECT, 1_000, -1), Health.WARNING, FindingCode.NO_RECOVERY_POINT);
    }

    @Test
    void aFailedSearchIsOneFindingWhileTheCoordinatorSearches() {
        Map<String, RecordValue.SyncReport> failed = skipped(RecoveryPoint.SUBJECT, "mirror", "NO_RECOVERY_POINT", 1);
        Coordinated searching = round(RecoveryPoint.SUBJECT, 600_000, 1_000).coordinated();
        assertFinds(
                new Evidence(List.of(caughtUp()), failed, searching, List.of(), Samples.NOT_LISTED),
                Health.CRITICAL,
                FindingCode.NO_RECOVERY_POINT);
        assertFinds(
                new Evidence(
                        List.of(with(caughtUp().local(), 0, true)), failed, searching, List.of(), Samples.NOT_LISTED),
                Health.CRITICAL,
                FindingCode.SOURCE_UNREACHABLE,
                FindingCode.NO_RECOVERY_POINT);
        assertFinds(reported(caughtUp(), failed), Health.HEALTHY);
    }

    @Test
    void anOldRecoveryPointIsAFindingWithItsAge() {
        Map<String, Coordinated.Round> searched = Map.of(RecoveryPoint.SUBJECT, new Coordinated.Round(1_000, 60_000));
        assertFinds(coordinated(new Coordinated(600_000, searched, 90_000, ReadinessSummary.NONE)), Health.HEALTHY);
        Coordinated old = new Coordinated(600_000, searched, 90_001, ReadinessSummary.NONE);
        assertThat(RecoverySearch.findings(coordinated(old)))
                .containsExactly(
                        new Finding(FindingCode.OLD_RECOVERY_POINT, RecoverySearch.NOT_RECORDED, 1, List.of(), 90_001));
        for (String reason : List.of(RecoverySearch.HELD, RecoverySearch.AT_RISK)) {
            Evidence held = new Evidence(
                    List.of(caughtUp()),
                    skipped(RecoveryPoint.SUBJECT, "mirror", reason, 1),
                    old,
                    List.of(),
                    Samples.NOT_LISTED);
            assertFinds(held, Health.WARNING, FindingCode.OLD_RECOVERY_POINT);
            assertThat(RecoverySearch.findings(held)).map(Finding::reason).containsExactly(reason);
        }
    }

    @Test
    void aNewCoordinatorHasNoEvidenceUntilARoundSucceeds() {
        assertFinds(round("groups", 5_000, -1), Health.UNKNOWN, FindingCode.SYNC_UNKNOWN);
        assertFinds(round("groups", 61_000, -1), Health.WARNING, FindingCode.SYNC_STALE);
    }

    @Test
    void aLogThatIsSuspectedOrProvenToDifferIsNotHealthy() {
        Local suspected = Samples.local(100).with(Suspicion.UNVERIFIED);
        Memory proven = Memory.beginning(null).withContinuity(new Continuity(new Continuity.Proof(40, 5, 5), 0, 0));

        assertFinds(evidence(with(suspected, 0, false)), Health.WARNING, FindingCode.UNVERIFIED);
        assertFinds(
                evidence(partition(
                        Desired.MIRRORING, recorded(StateName.MIRRORING, proven, null, null), CONFIRMED, 100)),
                Health.WARNING,
                FindingCode.UNVERIFIED);
    }

    @Test
    void anEmptyPartitionIsHealthyAndOneWithoutInSyncReplicasIsNot() {
        assertFinds(evidence(mirroring(source(0, Basis.CONFIRMED), 0)), Health.HEALTHY);
        assertFinds(
                evidence(with(new Local(100, "", 0, 3, 1, 0), 0, false)), Health.CRITICAL, FindingCode.UNDER_MIN_ISR);
    }

    @Test
    void theItemsOfOneReasonAreCountedAcrossTheSyncs() {
        Map<String, RecordValue.SyncReport> reports = new HashMap<>(skipped("groups", "group", "REFUSED", 2));
        reports.putAll(skipped("acls", "acl", "REFUSED", 3));

        assertThat(Assessment.of(reported(caughtUp(), reports), NOW_MS).findings())
                .map(Finding::count)
                .containsExactly(5);
    }

    @Test
    void aCoordinatorJudgesItsRoundsAndTheNodesWithoutAnyPartition() {
        Coordinated stale = round("groups", 600_000, 61_000).coordinated();
        Evidence evidence =
                new Evidence(List.of(), Map.of(), stale, List.of(new Evidence.Node(2, false)), Samples.NOT_LISTED);

        assertThat(Assessment.of(evidence, NOW_MS).findings())
                .extracting(Finding::code, Finding::scope)
                .containsExactly(
                        tuple(FindingCode.DAEMON_DOWN, List.of("2")), tuple(FindingCode.SYNC_STALE, List.of()));
    }
}
