// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.status;

import io.kmirrord.cli.base.facts.Figure;
import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.cli.base.io.TextTable;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.base.report.CauseRow;
import io.kmirrord.cli.base.report.CauseRows;
import io.kmirrord.cli.base.report.FailureReport;
import io.kmirrord.cli.base.report.MirrorReport;
import io.kmirrord.cli.base.report.MoveFinding;
import io.kmirrord.cli.base.report.PartitionReport;
import io.kmirrord.cli.base.report.Screen;
import io.kmirrord.cli.base.report.StageReport;
import io.kmirrord.cli.base.report.StageText;
import io.kmirrord.cli.base.report.TopicReport;
import io.kmirrord.cli.base.report.Verdict;
import io.kmirrord.cli.check.ReadinessReport;
import io.kmirrord.model.assessment.Cause;
import io.kmirrord.model.assessment.Causes;
import io.kmirrord.model.assessment.FindingCode;
import io.kmirrord.model.assessment.Health;
import io.kmirrord.model.assessment.MoveRule;
import io.kmirrord.model.assessment.MoveTable;
import io.kmirrord.model.assessment.PartitionEvidence;
import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.stage.TopicStage;
import io.kmirrord.model.view.Skipped;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Puts the state of a mirror on a {@link Screen}. For one thread. */
public final class MirrorText {
    private static final String ABSENT = "-";
    private final MirrorReport mirror;
    private final boolean all;

    private MirrorText(MirrorReport mirror, boolean all) {
        this.mirror = mirror;
        this.all = all;
    }

    /**
     * Returns the description of a mirror.
     *
     * @param detailed whether the partitions and the daemons' messages are listed
     * @param all whether nothing is shortened
     */
    public static String of(MirrorReport mirror, boolean detailed, boolean all) {
        return new MirrorText(mirror, all).print(detailed);
    }

    private String print(boolean detailed) {
        CauseRows words = new CauseRows(mirror.about());
        List<Cause> causes = Causes.of(entries(detailed), mirror.evidence());
        Map<String, TopicReport> topics =
                mirror.topics().stream().collect(Collectors.toMap(TopicReport::topic, topic -> topic));
        // The headline then says everything.
        boolean onlyOutage = !detailed
                && Verdict.isSourceDown(mirror)
                && causes.stream()
                        .allMatch(cause -> cause.main().rule() == MoveRule.NO_SOURCE
                                || cause.main().rule() == MoveRule.LAG);
        List<CauseRow> rows = causes.stream()
                .filter(cause -> !onlyOutage && cause.main().finding().code() != FindingCode.SOURCE_UNREACHABLE)
                .flatMap(cause -> words.of(cause).stream()
                        .map(row ->
                                withFailure(row, cause, topics.get(row.items().topic()))))
                .toList();
        Screen screen = new Screen(Verdict.of(mirror, causes, words), all);
        screen.head(head());
        if (detailed && !mirror.topics().isEmpty()) {
            screen.table(table());
        }
        screen.causes(rows, false);
        screen.paragraph(screen.some(gaps()));
        screen.paragraph(screen.some(held()));
        screen.paragraph(screen.some(mirror.followUps().texts()));
        screen.paragraph(notSynced(detailed));
        screen.paragraph(ReadinessReport.reminder(mirror).stream().toList());
        mirror.stages()
                .forEach(stage -> screen.closing("Stage" + StageText.topics(stage, mirror.stages()), stage.text()));
        if (!causes.isEmpty() && mirror.evidence().partitions().stream().anyMatch(PartitionEvidence::isActive)) {
            screen.closing(Screen.LOST, Figure.of(mirror.assessment().loss()).text() + MoveFinding.uncounted(rows));
        }
        next(causes).forEach(step -> screen.closing("Next", step));
        return screen.print();
    }

    /** Returns the next steps, the most urgent first. An optional one is only printed if nothing else is to be done. */
    private Set<String> next(List<Cause> causes) {
        Set<String> steps = new LinkedHashSet<>(steps(step -> step == TopicStage.Step.END_DRILL));
        if (Verdict.isSourceDown(mirror)) {
            steps.add(mirror.about().previewFailover());
        } else if (!all
                && causes.stream()
                        .anyMatch(cause -> steps.isEmpty() || cause.main().rule() != MoveRule.DRILL)) {
            steps.add("start with the first cause; `mirrorctl describe " + mirror.mirror()
                    + " --all` shows all details and remedies");
        }
        steps.addAll(steps(step -> !step.isOptional()));
        boolean idle = steps.isEmpty() && mirror.health() == Health.HEALTHY;
        if (!Verdict.isSourceDown(mirror)) {
            mirror.followUps().steps().stream()
                    .limit(all ? Long.MAX_VALUE : Screen.SOME)
                    .forEach(steps::add);
        }
        if (idle) {
            steps.addAll(steps(TopicStage.Step::isOptional));
        }
        return steps;
    }

    private List<String> steps(Predicate<TopicStage.Step> wanted) {
        return mirror.stages().stream()
                .filter(stage -> wanted.test(stage.step()))
                .map(StageReport::next)
                .toList();
    }

    /** Leaves out missing evidence next to known problems, which usually cause it, and failures that repeat the source's outage. */
    private List<MoveTable.Entry> entries(boolean detailed) {
        return Verdict.isEmpty(mirror)
                ? List.of()
                : MoveTable.entries(mirror.evidence()).stream()
                        .filter(entry -> mirror.health() == Health.UNKNOWN || entry.severity() != Health.UNKNOWN)
                        .filter(entry -> detailed
                                || !Verdict.isSourceDown(mirror)
                                || entry.rule() != MoveRule.NO_SOURCE
                                || entry.finding().code() != FindingCode.PARTITION_FAILED)
                        .toList();
    }

    /** Adds the daemon's message about the first failed partition. */
    private static CauseRow withFailure(CauseRow row, Cause cause, @Nullable TopicReport topic) {
        if (topic != null && cause.main().finding().code() == FindingCode.PARTITION_FAILED) {
            for (PartitionReport partition : topic.partitions()) {
                FailureReport failure = partition.failure();
                if (failure != null
                        && failure.code().equals(cause.main().finding().reason())) {
                    return row.with(
                            row.codes(),
                            List.of(
                                    topic.topic() + "-" + partition.partition() + ": " + failure.detail() + "; "
                                            + failure.retry(),
                                    "what to do: " + failure.whatToDo()));
                }
            }
        }
        return row;
    }

    private List<String> head() {
        List<String> lines = new ArrayList<>();
        lines.add("source " + mirror.source()
                + (mirror.sourceClusterId() == null ? "" : ", cluster " + mirror.sourceClusterId()));
        if (!mirror.includes().isEmpty()) {
            lines.add("patterns " + String.join(", ", mirror.includes())
                    + (mirror.excludes().isEmpty() ? "" : " excluding " + String.join(", ", mirror.excludes())));
        }
        Long pointAgeMs = mirror.recoveryPointAgeMs();
        if (pointAgeMs != null) {
            lines.add("consistent recovery point " + Durations.text(pointAgeMs) + " old");
        }
        return lines.stream()
                .map(line -> all ? line : Texts.withShortLists(line))
                .toList();
    }

    private String table() {
        var table = new TextTable("PARTITION", "STATE", "SOURCE", "HERE", "LAG", "BEHIND", "LEADER");
        for (var topic : mirror.topics()) {
            for (var row : topic.partitions()) {
                table.row(
                        topic.topic() + "-" + row.partition(),
                        row.state(),
                        text(row.sourceOffset()),
                        text(row.destinationOffset()),
                        text(row.lag()),
                        Durations.behind(row.lagMs()),
                        text(row.leader()));
            }
            if (topic.partitions().isEmpty()) {
                table.row(topic.topic(), "UNKNOWN", ABSENT, ABSENT, ABSENT, ABSENT, ABSENT);
            }
        }
        return table.toString();
    }

    private static String text(@Nullable Object value) {
        return value == null ? ABSENT : value.toString();
    }

    private List<String> gaps() {
        var sentences = new ArrayList<String>();
        for (var topic : mirror.topics()) {
            for (var row : topic.partitions()) {
                var gaps = row.gaps();
                if (gaps != null) {
                    sentences.add(topic.topic() + "-" + row.partition() + " is missing "
                            + Plural.of(gaps.offsets(), "offset") + " that the source deleted before replication, in "
                            + Plural.of(gaps.count(), "gap") + (gaps.count() == 1 ? ": " : ", most recently: ")
                            + gaps.from() + ".." + gaps.to());
                }
            }
        }
        return sentences;
    }

    private List<String> held() {
        var sentences = new ArrayList<String>();
        for (var topic : mirror.topics()) {
            for (var row : topic.partitions()) {
                if (row.heldSince() != null) {
                    sentences.add(topic.topic() + "-" + row.partition()
                            + " retains records that the source has deleted: the source has retained much less than the destination since "
                            + row.heldSince() + "; " + mirror.heldUntil(Objects.requireNonNull(row.heldSince())));
                }
            }
        }
        return sentences;
    }

    /** Returns the daemons' messages about skipped items. A summary has only the notes, because the problems are among its causes. */
    private List<String> notSynced(boolean detailed) {
        boolean outage = Verdict.isSourceDown(mirror);
        Predicate<String> wanted = reason ->
                (outage && SyncReason.OUTAGE.contains(reason)) ? all : (detailed || !SyncReason.isProblem(reason));
        Set<String> printed = new HashSet<>();
        List<Skipped> shown = mirror.notSynced().stream()
                .filter(one -> wanted.test(one.reason()))
                // Discovery and each sync report the same outage.
                .filter(one -> !SyncReason.OUTAGE.contains(one.reason()) || printed.add(outage ? "" : one.text()))
                .filter(one -> detailed || printed.add(one.reason()))
                .sorted(Comparator.comparing((Skipped one) -> !SyncReason.isProblem(one.reason()))
                        .thenComparing(one -> !one.kind().equals("topic")))
                .limit(all ? Long.MAX_VALUE : Screen.SOME)
                .toList();
        List<String> lines = new ArrayList<>();
        Map<String, Integer> more = new TreeMap<>(mirror.notSyncedCounts());
        for (Skipped one : shown) {
            lines.add("not synced: " + one.kind() + " " + one.name() + " " + one.text() + " (" + one.reason() + ")");
            more.computeIfPresent(one.reason(), (reason, count) -> count - 1);
        }
        more.entrySet().removeIf(one -> one.getValue() <= 0 || !wanted.test(one.getKey()));
        if (!more.isEmpty()) {
            lines.add("not synced: "
                    + more.values().stream().mapToLong(Integer::longValue).sum() + " more: "
                    + more.entrySet().stream()
                            .map(one -> one.getValue() + " " + one.getKey())
                            .collect(Collectors.joining(", ")));
        }
        return lines;
    }
}
