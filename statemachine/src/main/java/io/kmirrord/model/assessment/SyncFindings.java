// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import io.kmirrord.model.view.Coordinated;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.RecoveryPoint;
import io.kmirrord.model.view.Skipped;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives the findings about discovery and the syncs, which the coordinator runs for the whole mirror. Pure. */
final class SyncFindings {

    /** A subject is stale after three intervals and this allowance for the duration of its rounds. */
    private static final long ALLOWANCE_MS = 30_000;

    private static final int INTERVALS = 3;

    private record Key(FindingCode code, String reason) {}

    private SyncFindings() {}

    /** Returns a finding for each subject whose last successful round is too old or unknown. */
    static List<Finding> ofRounds(@Nullable Coordinated coordinated) {
        if (coordinated == null) {
            return List.of(new Finding(FindingCode.SYNC_UNKNOWN, "", 1, List.of(), -1));
        }
        List<Finding> findings = new ArrayList<>();
        new TreeMap<>(coordinated.rounds()).forEach((subject, round) -> {
            if (subject.equals(RecoveryPoint.SUBJECT)) {
                return;
            }
            long ageMs = round.ageMs() < 0 ? coordinated.leaseAgeMs() : round.ageMs();
            if (isStale(ageMs, round)) {
                FindingCode code =
                        subject.equals(Coordinated.DISCOVERY) ? FindingCode.DISCOVERY_STALE : FindingCode.SYNC_STALE;
                findings.add(new Finding(code, subject, 1, List.of(), ageMs));
            } else if (round.ageMs() < 0) {
                findings.add(new Finding(FindingCode.SYNC_UNKNOWN, subject, 1, List.of(), -1));
            }
        });
        return Collections.unmodifiableList(findings);
    }

    static boolean isStale(long ageMs, Coordinated.Round round) {
        return ageMs > INTERVALS * round.intervalMs() + ALLOWANCE_MS;
    }

    /**
     * Returns one finding for each code and reason of the skipped items.
     *
     * @param outage whether the source is unreachable: reasons that only repeat that are left out
     */
    static List<Finding> ofReports(Map<String, RecordValue.SyncReport> reports, boolean outage) {
        Map<Key, Finding> findings = new LinkedHashMap<>();
        new TreeMap<>(reports)
                .forEach((subject, report) -> new TreeMap<>(report.counts()).forEach((reason, count) -> {
                    List<Skipped> named = report.skipped().stream()
                            .filter(one -> one.reason().equals(reason))
                            .toList();
                    FindingCode code = code(subject, reason, named);
                    if (code != null && count > 0 && !(outage && SyncReason.OUTAGE.contains(reason))) {
                        List<String> names = named.stream().map(Skipped::name).toList();
                        findings.merge(
                                new Key(code, reason), new Finding(code, reason, count, names, -1), SyncFindings::both);
                    }
                }));
        return List.copyOf(findings.values());
    }

    private static @Nullable FindingCode code(String subject, String reason, List<Skipped> named) {
        Optional<FindingCode> own = FindingCode.ofSubject(subject);
        if (own.isPresent()) {
            return own.get();
        }
        if (subject.equals(Coordinated.DISCOVERY)) {
            if (named.stream().anyMatch(one -> one.kind().equals("mirror"))) {
                return FindingCode.DISCOVERY_STALE;
            }
            return Reasons.ofSkippedTopic(reason);
        }
        if (reason.equals(FindingCode.WRITTEN_AT_SOURCE.name())) {
            return FindingCode.WRITTEN_AT_SOURCE;
        }
        return SyncReason.isProblem(reason) ? FindingCode.NOT_SYNCED : null;
    }

    private static Finding both(Finding one, Finding two) {
        return new Finding(
                one.code(),
                one.reason(),
                (int) Math.min(Integer.MAX_VALUE, (long) one.count() + two.count()),
                Stream.concat(one.scope().stream(), two.scope().stream())
                        .distinct()
                        .toList(),
                -1);
    }
}
