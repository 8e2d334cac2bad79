// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.explain;

import io.kmirrord.cli.explain.Code.Fact;
import io.kmirrord.cli.explain.Code.Kind;
import io.kmirrord.model.assessment.FindingCode;
import io.kmirrord.model.assessment.FormerSource;
import io.kmirrord.model.assessment.MoveTable;
import io.kmirrord.model.assessment.Reasons;
import io.kmirrord.model.assessment.RecoverySearch;
import io.kmirrord.model.assessment.RehearsalReason;
import io.kmirrord.model.assessment.UnfinishedSwitchover;
import io.kmirrord.model.survey.SourceSurvey;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Adds to the texts of {@link FindingCode} what a report does not print: thresholds, alerts, and reasons that have no enum. Pure. */
final class Findings {
    /** The enum's text for this finding is only that of an unknown reason. */
    private static final String NOT_SYNCED =
            "a sync skips an item, or a periodic check found a difference from the source";

    /** The exact conditions of the findings whose meaning does not state them. */
    private static final Map<FindingCode, String> CONDITIONS = Map.ofEntries(
            Map.entry(
                    FindingCode.SOURCE_UNREACHABLE,
                    "a daemon gets no response, or every partition has failed for that reason"),
            Map.entry(FindingCode.RPO_EXCEEDED, "a destination that cannot reach the source infers this from the time"),
            Map.entry(FindingCode.DISK_LOW, "the coordinator checks every running broker every 2 s"),
            Map.entry(FindingCode.UNDER_MIN_ISR, "such a partition cannot be failed over"),
            Map.entry(FindingCode.REHEARSAL_FAILED, "a daemon's rehearsal has failed for 30 s"),
            Map.entry(
                    FindingCode.UNVERIFIED,
                    "replication continued from a batch that could not be compared, or a topic that differed was started again. The verification ends the finding, or turns it into REPLICA_DIFFERS"),
            Map.entry(FindingCode.BRIDGE_DEGRADED, "a hook's failure counts for an hour"),
            Map.entry(FindingCode.LAGGING, "the lag is 60 s or more, or a partition has not caught up yet"),
            Map.entry(
                    FindingCode.YIELDING,
                    "a LAGGING partition has spent at least a quarter of the recent time yielding"),
            Map.entry(
                    FindingCode.NO_RECOVERY_POINT,
                    "only in a mirror with transactions or ordered topics, or with consistent.failover=true. The journal may be waiting for its permissions"),
            Map.entry(
                    FindingCode.WRITTEN_AT_SOURCE,
                    "a topic that was stopped, other than for a drill, has records on the source that are more than a minute newer than the stop"),
            Map.entry(
                    FindingCode.FAILBACK_DEADLINE,
                    "a stopped compacted topic has used half of the time until its failback deadline, or its delete.retention.ms was raised too late"),
            Map.entry(
                    FindingCode.DISCOVERY_STALE,
                    "discovery cannot start topics, or last succeeded more than three intervals plus 30 s ago"),
            Map.entry(
                    FindingCode.SYNC_STALE, "the last successful sync started more than three intervals plus 30 s ago"),
            Map.entry(
                    FindingCode.NOT_SYNCED,
                    "the item's reason has the severity warning, or is unknown to this release; the reason decides the effect on moves"),
            Map.entry(
                    FindingCode.LAG_UNKNOWN,
                    "there was no confirmation for 20 s, or the daemon's reports do not arrive"),
            Map.entry(
                    FindingCode.MIN_ISR_UNKNOWN,
                    "min.insync.replicas is needed only while a replica is out of sync, and reading it requires DESCRIBE_CONFIGS"),
            Map.entry(FindingCode.SYNC_UNKNOWN, "no coordinator is running, or it has not completed a sync yet"));

    /** The alerts of each finding, without their common prefix. */
    private static final Map<FindingCode, String> ALERTS = Map.ofEntries(
            Map.entry(FindingCode.SOURCE_UNREACHABLE, "SourceAway"),
            Map.entry(FindingCode.SWITCHOVER_UNFINISHED, "SwitchoverUnfinished"),
            Map.entry(FindingCode.FORMER_SOURCE, "FormerSource"),
            Map.entry(FindingCode.RPO_EXCEEDED, "RpoExceeded"),
            Map.entry(FindingCode.RPO_RELEASED, "RpoReleased"),
            Map.entry(FindingCode.RPO_ORPHANED, "RpoOrphaned"),
            Map.entry(FindingCode.PARTITION_FAILED, "PartitionsFailed"),
            Map.entry(FindingCode.TOPIC_MISSING, "TopicMissing"),
            Map.entry(FindingCode.REPLICA_DIFFERS, "CopyDiffers"),
            Map.entry(FindingCode.DISK_LOW, "DiskLow"),
            Map.entry(FindingCode.UNDER_MIN_ISR, "UnderMinIsr"),
            Map.entry(FindingCode.BRIDGE_NOT_LINKED, "BridgeDown"),
            Map.entry(FindingCode.REHEARSAL_FAILED, "RehearsalFailed"),
            Map.entry(FindingCode.WIDER_ACCESS, "WiderAccess"),
            Map.entry(FindingCode.RPO_AT_RISK, "RpoAtRisk"),
            Map.entry(FindingCode.RPO_NOT_IN_FORCE, "RpoNotInForce"),
            Map.entry(FindingCode.UNVERIFIED, "Unverified"),
            Map.entry(FindingCode.BRIDGE_DEGRADED, "BridgeDegraded"),
            Map.entry(FindingCode.DAEMON_DOWN, "DaemonDown"),
            Map.entry(FindingCode.NOT_IN_DESIRED_STATE, "PartitionsStuck PartitionsUnowned"),
            Map.entry(FindingCode.DRILL_RUNNING, "DrillRunning"),
            Map.entry(FindingCode.PAUSED, "Behind"),
            Map.entry(FindingCode.LAGGING, "Behind CopyIncomplete"),
            Map.entry(FindingCode.YIELDING, "Behind CopyIncomplete"),
            Map.entry(FindingCode.NO_RECOVERY_POINT, "NoRecoveryPoint"),
            Map.entry(FindingCode.OLD_RECOVERY_POINT, "OldRecoveryPoint"),
            Map.entry(FindingCode.WRITTEN_AT_SOURCE, "WrittenAtSource"),
            Map.entry(FindingCode.FAILBACK_DEADLINE, "FailbackDeadline"),
            Map.entry(FindingCode.DISCOVERY_STALE, "SyncStale"),
            Map.entry(FindingCode.SYNC_STALE, "SyncStale"),
            Map.entry(FindingCode.NOT_SYNCED, "NotSynced"),
            Map.entry(FindingCode.LAG_UNKNOWN, "LagUnconfirmed"),
            Map.entry(FindingCode.MIN_ISR_UNKNOWN, "MinIsrUnknown"),
            Map.entry(FindingCode.SYNC_UNKNOWN, "SyncStale NoCoordinator"));

    private Findings() {}

    static Code of(FindingCode finding) {
        String meaning = finding == FindingCode.NOT_SYNCED ? NOT_SYNCED : finding.meaning();
        Code code = new Code(finding.name(), Kind.FINDING, meaning, finding.remedy(Codes.MIRROR))
                .with(Fact.SEVERITY, severity(finding));
        String condition = CONDITIONS.get(finding);
        if (condition != null) {
            code = code.with(Fact.CONDITION, condition);
        }
        String alerts = ALERTS.get(finding);
        if (alerts != null) {
            List<String> names = Stream.of(alerts.split(" ", -1))
                    .map(alert -> "Kmirrord" + alert)
                    .toList();
            code = code.with(Fact.ALERTS, names);
        }
        boolean reasonDecides = finding == FindingCode.PARTITION_FAILED || finding == FindingCode.NOT_SYNCED;
        return reasonDecides ? code : code.with(MoveTable.of(finding));
    }

    static String severity(FindingCode finding) {
        return finding.severity().name().toLowerCase(Locale.ROOT);
    }

    /** Returns the reasons that are neither failure codes nor those of a start or a sync. */
    static Stream<Code> reasons() {
        return Stream.of(
                        Stream.of(RehearsalReason.values()).map(Findings::ofRehearsal),
                        ofMoves(),
                        ofRecoveryPoints(),
                        ofRpoLimits())
                .flatMap(reasons -> reasons);
    }

    private static Code ofRehearsal(RehearsalReason reason) {
        FindingCode finding = FindingCode.REHEARSAL_FAILED;
        return reason(finding, reason.name(), Reasons.of(finding, reason.name()).meaning());
    }

    private static Stream<Code> ofMoves() {
        return Stream.of(
                reason(
                        FindingCode.SWITCHOVER_UNFINISHED,
                        UnfinishedSwitchover.PENDING,
                        "the switchover is not committed, so the source reopens when its hold expires"),
                reason(
                        FindingCode.SWITCHOVER_UNFINISHED,
                        UnfinishedSwitchover.COMMITTED,
                        "the switchover is committed, so the source stays read-only until it is run again"),
                reason(
                        FindingCode.FORMER_SOURCE,
                        FormerSource.CLOSED,
                        "the former source rejects writes to the topics until a failback or `mirrorctl reopen`"),
                reason(
                        FindingCode.FORMER_SOURCE,
                        FormerSource.OPEN,
                        "both clusters accept writes, because the source was still responding at the failover, or the failover is only known from a restored state"),
                reason(
                        FindingCode.TOPIC_MISSING,
                        Reasons.MISSING_AT_FAILOVER,
                        "the topic matched the mirror, but was not replicated when the mirror was failed over"),
                reason(
                        FindingCode.TOPIC_MISSING,
                        SourceSurvey.DISCOVERY_PENDING,
                        "the topic matches the mirror, but discovery has not handled it yet"));
    }

    private static Stream<Code> ofRecoveryPoints() {
        return Stream.of(
                reason(FindingCode.NO_RECOVERY_POINT, RecoverySearch.FAILED, "the last search found no recovery point"),
                reason(
                        FindingCode.NO_RECOVERY_POINT,
                        RecoverySearch.OVERDUE,
                        "this coordinator has found no recovery point within three windows plus 30 s"),
                reason(
                        FindingCode.OLD_RECOVERY_POINT,
                        RecoverySearch.HELD,
                        "a set of topics keeps a recovery point that needs --confirm-loss"),
                reason(
                        FindingCode.OLD_RECOVERY_POINT,
                        RecoverySearch.AT_RISK,
                        "a set of topics will soon lose its recovery point for lack of disk space"),
                reason(
                        FindingCode.OLD_RECOVERY_POINT,
                        RecoverySearch.NOT_RECORDED,
                        "the source has not been recorded for one window plus 30 s"));
    }

    private static Stream<Code> ofRpoLimits() {
        FindingCode finding = FindingCode.RPO_NOT_IN_FORCE;
        return Stream.of(
                reason(
                        finding,
                        "NOT_PROVEN",
                        "a command is running or failed, the state was imported, or a daemon saw a source leader without the limit"),
                reason(finding, "RESTARTED", "the topic was stopped and started again, as in a switch there and back"),
                reason(
                        finding,
                        "GAP_OR_TRUNCATION",
                        "the source deleted records before they were replicated, or the destination truncated its log"),
                reason(finding, "NOT_SET", "the topic lacks the limit of the policy"),
                reason(finding, "OTHER_LIMIT", "the topic has another limit than the policy"),
                reason(
                        finding,
                        "CATCHING_UP",
                        "a reverse mirror has not met the limit yet. At limit 0, transactional producers also prevent that"),
                reason(FindingCode.RPO_ORPHANED, "UNCONFIRMED", "no destination confirms the topic's limit"));
    }

    private static Code reason(FindingCode finding, String name, String meaning) {
        Reasons.Row row = Reasons.of(finding, name);
        return new Code(name, Kind.FINDING_REASON, meaning, row.remedyFor(Codes.MIRROR))
                .with(Fact.FINDING, finding.name())
                .with(Fact.SEVERITY, severity(finding))
                .with(row.rule());
    }
}
