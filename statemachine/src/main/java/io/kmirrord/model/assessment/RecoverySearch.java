// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import io.kmirrord.model.view.Coordinated;
import io.kmirrord.model.view.DaemonRequest.ConsistentFailover;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.RecoveryPoint;
import io.kmirrord.model.view.RecoverySets;
import io.kmirrord.model.view.Skipped;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Judges the coordinator's periodic search for a consistent recovery point, which is reported like a sync. Pure. */
public final class RecoverySearch {
    /** Reason of the finding: the last search found no recovery point. */
    public static final String FAILED = "SEARCH_FAILED";

    /** Reason of the finding: no search has completed under this lease, or none recently. */
    public static final String OVERDUE = "NO_RECENT_SEARCH";

    /** Reason of the finding: an old point is kept, to which a failover needs a confirmation. */
    public static final String HELD = "HELD";

    /** Reason of the finding: keeping an old point will soon take too much disk space. */
    public static final String AT_RISK = "AT_RISK";

    /** Reason of the finding: the point is the newest that the journal allows, but the source has not been recorded since. */
    public static final String NOT_RECORDED = "NOT_RECORDED";

    /** The allowance for the time between two searches. */
    private static final long ALLOWANCE_MS = 30_000;

    private RecoverySearch() {}

    /** Returns the reports without those of the search and of operations, which are not items that a sync skipped. */
    public static Map<String, RecordValue.SyncReport> syncsOnly(Map<String, RecordValue.SyncReport> reports) {
        Map<String, RecordValue.SyncReport> syncs = new TreeMap<>(reports);
        syncs.remove(RecoveryPoint.SUBJECT);
        syncs.keySet().removeIf(subject -> FindingCode.ofSubject(subject).isPresent());
        return syncs;
    }

    /**
     * Returns the entries of the report on a search.
     *
     * @param warning the limit that is nearly reached by keeping an old point
     */
    public static List<Skipped> report(String mirror, RecoverySets sets, Optional<String> warning) {
        List<Skipped> report = new ArrayList<>();
        sets.first(RecoverySets.Status.BLOCKED)
                .ifPresent(set ->
                        report.add(new Skipped("mirror", mirror, ConsistentFailover.NO_RECOVERY_POINT, set.reason())));
        sets.first(RecoverySets.Status.NEEDS_CONFIRMATION)
                .ifPresent(set -> report.add(new Skipped("mirror", mirror, HELD, set.reason())));
        warning.ifPresent(text -> report.add(new Skipped("mirror", mirror, AT_RISK, text)));
        return report;
    }

    /** Returns the text that the last search reported for a finding's reason. */
    public static Optional<String> text(Evidence evidence, String reason) {
        String reported = reason.equals(FAILED) ? ConsistentFailover.NO_RECOVERY_POINT : reason;
        return Optional.ofNullable(evidence.reports().get(RecoveryPoint.SUBJECT))
                .flatMap(report -> report.skipped().stream()
                        .filter(one -> one.reason().equals(reported))
                        .findFirst())
                .map(Skipped::text);
    }

    /** A report counts only while the coordinator searches: it can outlive the setting and the topics. */
    static List<Finding> findings(Evidence evidence) {
        Coordinated coordinated = evidence.coordinated();
        Coordinated.Round round =
                coordinated == null ? null : coordinated.rounds().get(RecoveryPoint.SUBJECT);
        if (coordinated == null || round == null) {
            return List.of();
        }
        List<Finding> findings = new ArrayList<>();
        boolean failed = text(evidence, FAILED).isPresent();
        if (failed || round.ageMs() < 0 || SyncFindings.isStale(round.ageMs(), round)) {
            findings.add(
                    new Finding(FindingCode.NO_RECOVERY_POINT, failed ? FAILED : OVERDUE, 1, List.of(), round.ageMs()));
        }
        // The interval of this subject is the window.
        boolean behind = findings.isEmpty() && coordinated.pointAgeMs() > round.intervalMs() + ALLOWANCE_MS;
        Stream.of(AT_RISK, HELD)
                .filter(reason -> text(evidence, reason).isPresent())
                .findFirst()
                .or(() -> behind ? Optional.of(NOT_RECORDED) : Optional.empty())
                .ifPresent(reason -> findings.add(
                        new Finding(FindingCode.OLD_RECOVERY_POINT, reason, 1, List.of(), coordinated.pointAgeMs())));
        return Collections.unmodifiableList(findings);
    }
}
