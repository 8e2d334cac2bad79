// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.report;

import io.kmirrord.cli.base.facts.Figure;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.io.TextTable;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.base.progress.GoalStatus;
import io.kmirrord.cli.base.progress.PartitionResult;
import io.kmirrord.model.assessment.Consequence;
import io.kmirrord.model.assessment.FindingCode;
import io.kmirrord.model.assessment.MoveRule;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Puts the result or preview of a change on a {@link Screen}. Pure. */
public record ChangeText(ChangeReport report, boolean all) {
    /** The steps for the whole mirror follow those of its topics. */
    private static final int LAST_STEPS = 3;

    String print() {
        List<CauseRow> rows = MoveFinding.rows(report.findings());
        Set<String> unavailable = rows.stream()
                .filter(row -> row.consequence() == Consequence.UNAVAILABLE)
                .map(row -> row.items().topic())
                .collect(Collectors.toSet());
        List<PartitionResult> open = report.missing().stream()
                .filter(one -> !(report.layout().opened()
                        && one.arrived() == GoalStatus.FAILED
                        && one.partition() == PartitionResult.WHOLE_TOPIC
                        && unavailable.contains(one.topic())))
                .toList();
        Set<String> listed = open.stream().map(ChangeText::name).collect(Collectors.toSet());
        Screen screen = new Screen(report.headline(), all);
        screen.head(table(all ? report.missing() : open));
        screen.causes(
                rows.stream()
                        .filter(row -> !(row.codes().equals(List.of(FindingCode.NOT_IN_DESIRED_STATE.name()))
                                && listed.containsAll(row.items().names())))
                        .toList(),
                report.layout().opened() && report.phase() == ChangeReport.Phase.ENDED && open.isEmpty());
        screen.facts(facts(screen));
        Figure loss = report.loss();
        screen.closing(
                "Lost",
                loss == null || !report.layout().lost().isEmpty()
                        ? report.layout().lost()
                        : loss.text()
                                + RecoveryPointReport.plusTruncation(report.recoveryPoint())
                                + MoveFinding.uncounted(rows));
        screen.closing("Next", next(open, unavailable));
        return screen.print();
    }

    private List<String> facts(Screen screen) {
        Set<String> lines = new LinkedHashSet<>();
        if (report.phase() == ChangeReport.Phase.DRY_RUN) {
            List<String> steps =
                    report.steps().stream().map(step -> "would " + step).toList();
            int last = Math.max(0, steps.size() - LAST_STEPS);
            lines.addAll(screen.some(steps.subList(0, last)));
            lines.addAll(steps.subList(last, steps.size()));
        }
        Map<String, String> folded = all ? Map.of() : report.layout().folded();
        report.details().forEach((key, value) -> moveToEnd(lines, folded.getOrDefault(key, key + ": " + value)));
        report.notes().forEach(note -> moveToEnd(lines, folded.getOrDefault(note, note)));
        lines.remove("");
        return lines.stream()
                .map(line -> all ? line : Texts.withShortLists(line))
                .toList();
    }

    /** A line that replaces several entries takes the place of the last one. */
    private static void moveToEnd(Set<String> lines, String line) {
        lines.remove(line);
        lines.add(line);
    }

    /** Returns the step after a preview, which both {@code plan} and {@code --dry-run} print. */
    public static String proceeding(String verb) {
        return "to proceed, run " + verb + " with the same options, but not as a preview";
    }

    private String watching() {
        return "run `mirrorctl describe " + report.mirror() + "` to see the progress";
    }

    private String next(List<PartitionResult> open, Set<String> unavailable) {
        Layout layout = report.layout();
        if (!layout.remedy().isEmpty()) {
            return layout.remedy();
        }
        if (layout.next().isEmpty()) {
            return report.phase() == ChangeReport.Phase.OUT_OF_TIME ? "the daemons continue; " + watching() : "";
        }
        return switch (report.phase()) {
            case DRY_RUN ->
                MoveFinding.unblocking(report.mirror(), report.findings())
                        .orElse(report.steps().isEmpty() ? "" : proceeding(report.verb()));
            case ACKNOWLEDGED -> watching();
            case ENDED, OUT_OF_TIME -> {
                boolean lacksTopics =
                        layout.opened() && report.findings().stream().anyMatch(one -> one.rule() == MoveRule.MISSING);
                if (report.exitCode() == ExitCode.OK && !lacksTopics) {
                    yield layout.next();
                }
                String first = firstStep(open);
                yield report.partitions().stream()
                                .allMatch(one -> one.arrived() != GoalStatus.YES
                                        || (lacksTopics && unavailable.contains(one.topic())))
                        ? first
                        : first + ". For the other topics, " + layout.next();
            }
        };
    }

    private static String firstStep(List<PartitionResult> open) {
        if (open.isEmpty()) {
            return "check which applications need the topics above";
        }
        return open.stream().allMatch(ChangeText::onlyWaits)
                ? "repeat the command with a longer --timeout; no partition has reported an error"
                : "resolve what the table lists, and repeat the command";
    }

    private static boolean onlyWaits(PartitionResult result) {
        return result.arrived() == GoalStatus.WAITING && result.reason().isEmpty();
    }

    /** Lists one partition of each kind of outcome first, so that a frequent outcome does not hide a rare one. */
    private List<String> table(List<PartitionResult> open) {
        if (open.isEmpty()) {
            return List.of();
        }
        Set<PartitionResult> ranked = new LinkedHashSet<>();
        Set<Object> seen = new HashSet<>();
        open.stream()
                .filter(one -> seen.add(List.of(one.state(), one.arrived(), one.remedy())))
                .forEach(ranked::add);
        int limit = all ? open.size() : Math.max(Screen.SOME, ranked.size());
        open.stream().filter(one -> seen.add(one.reason())).forEach(ranked::add);
        ranked.addAll(open);
        Set<PartitionResult> shown = ranked.stream().limit(limit).collect(Collectors.toSet());
        Set<String> remedies = new HashSet<>();
        TextTable table = ChangeReport.partitionTable();
        open.stream()
                .filter(shown::contains)
                .sorted(Comparator.comparing(one -> one.arrived() != GoalStatus.FAILED))
                .forEach(one -> table.row(
                        name(one),
                        one.state(),
                        one.arrived(),
                        one.reason()
                                + (!one.remedy().isEmpty() && (remedies.add(one.remedy()) || all)
                                        ? "; what to do: " + one.remedy()
                                        : "")));
        return open.size() <= limit
                ? List.of("", table.toString())
                : List.of("", table.toString(), Screen.more(open.size() - limit, "partition"));
    }

    public static String name(PartitionResult result) {
        return result.topic() + (result.partition() == PartitionResult.WHOLE_TOPIC ? "" : "-" + result.partition());
    }
}
