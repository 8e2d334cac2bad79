// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.report;

import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.base.rpo.RpoEffects;
import io.kmirrord.model.assessment.CommandTarget;
import io.kmirrord.model.assessment.Finding;
import io.kmirrord.model.assessment.RpoEvidence;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The RPO limits that concern a cluster. Immutable.
 *
 * @param limits of the running topics of its mirrors
 * @param onSource findings about the limits that it enforces, whose mirrors are on other clusters
 * @param enforced those limits, whether or not they have a finding
 */
public record RpoLimitsReport(List<Row> limits, List<SourceFinding> onSource, List<Enforced> enforced) {
    record Row(String mirror, String topic, long maxMs, boolean inForce, long releaseAfterMs) {}

    record Enforced(
            String mirror, String destination, long maxMs, long releaseAfterMs, int count, List<String> topics) {}

    record SourceFinding(String mirror, FindingReport finding) {}

    /** Reads the limits on the view's thread. */
    public static RpoLimitsReport of(StateView view) {
        List<Row> limits = new ArrayList<>();
        for (String mirror : view.mirrors()) {
            Map<String, String> lapsed = RpoEvidence.lapsed(view, mirror);
            view.rpoLimits(mirror)
                    .forEach((topic, limit) -> view.desired(mirror, topic)
                            .filter(desired -> desired.state() != Desired.STOPPED)
                            .ifPresent(running -> limits.add(new Row(
                                    mirror,
                                    topic,
                                    limit.maxMs(),
                                    !lapsed.containsKey(topic),
                                    limit.releaseAfterMs()))));
        }
        List<SourceFinding> onSource = new ArrayList<>();
        RpoEvidence.onSource(view, node -> true)
                .forEach((mirror, findings) -> findings.forEach(one -> onSource.add(new SourceFinding(
                        mirror,
                        new FindingReport(
                                one.code(),
                                one.code().severity(),
                                one.reason(),
                                one.count(),
                                one.scope(),
                                text(one),
                                one.code().remedy(new CommandTarget(mirror, List.of(), true)))))));
        return new RpoLimitsReport(
                limits,
                onSource,
                RpoEvidence.enforced(view, node -> true).stream()
                        .map(one -> new Enforced(
                                one.mirror(),
                                one.destination(),
                                one.maxMs(),
                                one.releaseAfterMs(),
                                one.count(),
                                one.topics()))
                        .distinct()
                        .toList());
    }

    static String text(Finding finding) {
        String names = Texts.some(finding.scope());
        return switch (finding.code()) {
            case RPO_EXCEEDED -> "the RPO limit of " + names + " is reached, at which the source rejects writes";
            case RPO_RELEASED ->
                "the RPO limit of " + names + " has reached its automatic release, after which the loss has no bound";
            case RPO_ORPHANED ->
                "the source enforces an RPO limit of " + names
                        + " that is not being confirmed, at which it rejects writes";
            case RPO_AT_RISK -> "more than half of the RPO limit of " + names + " is used";
            default -> "the RPO limit of " + names + " is not in force (" + finding.reason() + ")";
        };
    }

    /** Returns a text, followed by a paragraph for each limit in force and each finding. */
    public String after(String text) {
        List<String> paragraphs = new ArrayList<>(List.of(text));
        limits.stream()
                .filter(Row::inForce)
                .collect(Collectors.groupingBy(
                        row -> "mirror " + row.mirror() + ", " + label(row.maxMs(), row.releaseAfterMs()),
                        TreeMap::new,
                        Collectors.mapping(Row::topic, Collectors.toList())))
                .forEach((limit, topics) -> paragraphs.add(limit + ": " + Texts.some(topics)));
        enforced.forEach(one -> paragraphs.add("this cluster enforces for mirror " + one.mirror() + " on cluster "
                + one.destination() + ", " + label(one.maxMs(), one.releaseAfterMs()) + ": " + Texts.some(one.topics())
                + (one.count() > one.topics().size() ? " (" + one.count() + " in total)" : "") + System.lineSeparator()
                + "  to end it: fail back if the mirror was failed over; otherwise run `mirrorctl --cluster DESTINATION rpo release "
                + one.mirror() + "` on that cluster or, if it is lost, with --force on this one"));
        onSource.forEach(one -> paragraphs.add(one.finding().code() + ": this cluster is the source of mirror "
                + one.mirror() + ", and " + one.finding().text() + System.lineSeparator() + "  what to do: "
                + one.finding().remedy()));
        return String.join(System.lineSeparator().repeat(2), paragraphs);
    }

    private static String label(long maxMs, long releaseAfterMs) {
        return RpoEffects.key(maxMs) + (releaseAfterMs > 0 ? ", released after " + releaseAfterMs / 1_000 + " s" : "");
    }
}
