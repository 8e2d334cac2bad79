// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.RpoPolicy;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the reports from which a mirror's findings are derived. Pure; to be called on the view's thread. */
public final class MirrorReports {
    /** Subject of the reports about log directories that have reached their floor. */
    public static final String DISKS = "disks";

    /** Subject of the reports about stopped topics whose tombstones will soon expire. */
    public static final String DEADLINES = "deadlines";

    /** Subject of the reports about topics that are more open than on the source. */
    public static final String ACCESS = "access";

    static final String DRILL = "drill";

    private MirrorReports() {}

    /** Returns the newest report of each subject. A switchover away from this cluster counts for the mirrors that had its topics.
     *
     * @param rpo the rule of each running topic that should have an RPO limit
     */
    public static Map<String, RecordValue.SyncReport> of(
            StateView view, String mirror, Map<String, RpoPolicy.Rule> rpo) {
        Map<String, RecordValue.SyncReport> reports = new TreeMap<>(view.newestSyncReports(mirror));
        reports.computeIfPresent(RpoEvidence.ORPHANED, (subject, report) -> aboutSource(report));
        add(
                reports,
                UnfinishedSwitchover.SUBJECT,
                UnfinishedSwitchover.of(view).stream()
                        .flatMap(switchover -> switchover.items().stream())
                        .filter(item -> view.desired(mirror, item.name()).isPresent())
                        .toList());
        add(
                reports,
                DRILL,
                view.drilled(mirror).stream()
                        .map(topic -> new Skipped("topic", topic, "DRILL", "is stopped for a drill"))
                        .toList());
        RpoEvidence.items(view, mirror, rpo).forEach((subject, items) -> add(reports, subject, items));
        return reports;
    }

    /** Returns the topics that the source rejects writes to, because of a switchover's hold or an RPO limit. */
    public static Set<String> closedOnSource(StateView view, String mirror) {
        Map<String, RecordValue.SyncReport> reports = of(view, mirror, Map.of());
        return Stream.of(FindingCode.SWITCHOVER_UNFINISHED, FindingCode.RPO_EXCEEDED)
                .flatMap(code -> Stream.ofNullable(reports.get(code.subject().name())))
                .flatMap(report -> report.skipped().stream())
                .map(Skipped::name)
                .collect(Collectors.toSet());
    }

    /** The commands that daemons of 0.4.0 store for an orphaned limit do not name their cluster. */
    private static RecordValue.SyncReport aboutSource(RecordValue.SyncReport report) {
        List<Skipped> items = report.skipped().stream()
                .map(one -> new Skipped(one.kind(), one.name(), one.reason(), Commands.on("SOURCE", one.text())))
                .toList();
        return new RecordValue.SyncReport(items, report.counts(), report.atMs());
    }

    static void add(Map<String, RecordValue.SyncReport> reports, String subject, List<Skipped> items) {
        if (items.isEmpty()) {
            return;
        }
        RecordValue.SyncReport before =
                reports.getOrDefault(subject, new RecordValue.SyncReport(List.of(), Map.of(), 0));
        Map<String, Integer> counts = new HashMap<>(before.counts());
        items.forEach(item -> counts.merge(item.reason(), 1, Integer::sum));
        List<Skipped> all =
                Stream.concat(before.skipped().stream(), items.stream()).toList();
        reports.put(subject, new RecordValue.SyncReport(all, counts, before.atMs()));
    }

    /** Returns the items of two readings of a mirror's reports, each once. */
    public static Map<String, RecordValue.SyncReport> union(
            Map<String, RecordValue.SyncReport> earlier, Map<String, RecordValue.SyncReport> later) {
        Map<String, RecordValue.SyncReport> reports = new TreeMap<>(later);
        reports.putAll(earlier);
        later.forEach((subject, report) -> {
            Set<List<String>> known = reports.getOrDefault(subject, report).skipped().stream()
                    .map(one -> List.of(one.name(), one.reason()))
                    .collect(Collectors.toSet());
            add(
                    reports,
                    subject,
                    report.skipped().stream()
                            .filter(one -> !known.contains(List.of(one.name(), one.reason())))
                            .toList());
        });
        return reports;
    }

    /** Returns the findings that have a subject of their own, such as an unfinished operation or a full disk. */
    static List<Finding> findings(Map<String, RecordValue.SyncReport> reports) {
        Map<String, RecordValue.SyncReport> operations = new HashMap<>(reports);
        operations.keySet().removeIf(subject -> FindingCode.ofSubject(subject).isEmpty());
        return SyncFindings.ofReports(operations, false);
    }

    /** Returns what to do about a finding of a mirror, as a clause. The command lines that its report has take precedence. */
    public static String remedy(Finding finding, Evidence evidence, CommandTarget target) {
        Finding.Subject subject = finding.code().subject();
        String recorded = Stream.ofNullable(
                        subject.hasRemedies() ? evidence.reports().get(subject.name()) : null)
                .flatMap(report -> report.skipped().stream())
                .filter(item -> item.reason().equals(finding.reason()))
                .map(Skipped::text)
                .distinct()
                .collect(Collectors.joining("; "));
        return recorded.isEmpty()
                ? target.fill(Reasons.of(finding.code(), finding.reason()).remedy())
                : recorded;
    }
}
