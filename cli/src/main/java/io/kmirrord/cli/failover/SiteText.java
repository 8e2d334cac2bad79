// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failover;

import io.kmirrord.cli.base.facts.Figure;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.io.TextTable;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.base.report.ChangeReport;
import io.kmirrord.cli.base.report.ChangeText;
import io.kmirrord.cli.base.report.ErrorReport;
import io.kmirrord.cli.base.report.MoveFinding;
import io.kmirrord.cli.base.report.RecoveryPointReport;
import io.kmirrord.cli.base.report.Screen;
import io.kmirrord.cli.failover.SiteReport.Member;
import io.kmirrord.cli.mirror.PlainFailover;
import io.kmirrord.model.assessment.Evidence;
import io.kmirrord.model.assessment.Quantity;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.view.RecoveryPoint;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Puts a {@link SiteReport} on one screen. A summary names every mirror that has failed or is in a drill, and every kind of warning. Pure. */
record SiteText(SiteReport report, boolean all) {
    /** Notes whose clauses start with the same words differ only in their topics and figures. */
    private static final int WORDS_OF_A_KIND = 4;

    private record Remark(String mirror, String kind, String text) {}

    String print(boolean withNext) {
        Screen screen = new Screen(headline(), all);
        if (!report.unreadableStatePartitions().isEmpty()) {
            screen.paragraph(List.of("Mirrors may be missing: partitions " + report.unreadableStatePartitions()
                    + " of the state topic have no leader. Start their brokers, and repeat the command."));
        }
        if (!report.drill()) {
            section(
                    screen,
                    "In a drill: a failover keeps the test records as production data. First run",
                    having(one -> one.endDrill() != null).stream()
                            .map(one -> Commands.bare(Objects.requireNonNull(one.endDrill())))
                            .toList());
        }
        screen.paragraph(table());
        section(screen, "Problems", grouped(report.mirrors().stream().flatMap(SiteText::problems), true));
        section(screen, "Details", details(screen));
        if (all) {
            report.mirrors().stream()
                    .flatMap(one -> Stream.ofNullable(one.result()))
                    .forEach(result -> screen.paragraph(List.of(result.print(true))));
        }
        if (!report.preview()) {
            section(
                    screen,
                    report.drill()
                            ? "To end the drill, run"
                            : "When the source is back, plan each failback, and run the command that the plan prints",
                    wayBack());
        }
        screen.closing(report.preview() || report.drill() ? Screen.LOST : "Lost", lost());
        screen.closing("Next", withNext ? next() : "");
        return screen.print();
    }

    private static void section(Screen screen, String heading, List<String> lines) {
        if (!lines.isEmpty()) {
            screen.paragraph(Stream.concat(Stream.of(heading), lines.stream().map(line -> "  " + line))
                    .toList());
        }
    }

    private List<Member> having(Predicate<Member> test) {
        return report.mirrors().stream().filter(test).toList();
    }

    private static String names(List<Member> members) {
        return members.stream().map(Member::mirror).collect(Collectors.joining(", "));
    }

    private static boolean isUnawaited(Member one) {
        return one.result() instanceof ChangeReport change && change.phase() == ChangeReport.Phase.ACKNOWLEDGED;
    }

    private String headline() {
        String name = report.verb() + (report.source() == null ? "" : " --source " + report.source());
        String count = having(one -> one.exitCode() == ExitCode.OK).size() + " of "
                + Plural.of(report.mirrors().size(), "mirror");
        if (!report.preview()) {
            return name + ": " + count
                    + (having(SiteText::isUnawaited).isEmpty()
                            ? " done"
                            : " requested; not waiting for completion (--no-wait)");
        }
        return name + " would make the topics of " + count + " from cluster "
                + Texts.some(report.mirrors().stream()
                        .map(one -> Objects.requireNonNullElse(one.sourceClusterId(), "(unknown)"))
                        .distinct()
                        .toList())
                + " writable in cluster " + report.destinationClusterId();
    }

    private List<String> table() {
        List<Member> members = report.mirrors();
        int shown = all ? members.size() : Math.min(members.size(), Screen.SOME);
        TextTable table = new TextTable("MIRROR", "MODE", "RESULT", "LOSS");
        members.subList(0, shown)
                .forEach(one -> table.row(
                        one.mirror(),
                        one.consistent() || one.point().isPresent() ? "consistent" : "plain",
                        status(one),
                        one.loss().map(Figure::text).orElse("unknown")
                                + RecoveryPointReport.plusTruncation(one.point().orElse(null))));
        List<String> lines = new ArrayList<>(List.of(table.toString()));
        members.stream()
                .skip(shown)
                .collect(Collectors.groupingBy(this::status, LinkedHashMap::new, Collectors.toList()))
                .forEach((status, same) -> lines.add("also " + status + ": " + names(same)));
        return lines;
    }

    private String status(Member one) {
        if (one.result() instanceof RecoveryPointReport && one.exitCode() == ExitCode.PARTIAL) {
            return "INCOMPLETE";
        }
        if (report.preview()) {
            return one.exitCode() != ExitCode.OK ? "BLOCKED" : one.blocked().isEmpty() ? "planned" : "NOT READY";
        }
        return switch (one.exitCode()) {
            case ExitCode.OK -> isUnawaited(one) ? "requested" : "done";
            case ExitCode.TIMEOUT -> "TIMED OUT";
            case ExitCode.PARTIAL -> "INCOMPLETE";
            default -> "FAILED";
        };
    }

    private static Stream<Remark> problems(Member one) {
        List<Remark> found = new ArrayList<>();
        BiConsumer<String, String> add = (kind, text) -> found.add(new Remark(one.mirror(), kind, text));
        ErrorReport.Body error = one.error();
        if (error != null) {
            add.accept(
                    error.number() + " " + error.cause(),
                    (error.number() == null ? "" : error.number() + ": ") + error.message() + remedy(error.whatToDo()));
        }
        one.blocked().forEach((reason, partitions) -> add.accept(reason, Texts.some(partitions) + ": " + reason));
        if (one.result() instanceof RecoveryPointReport point && point.command() != null) {
            add.accept(point.command(), "to accept its old recovery point, run `" + point.command() + "`");
        }
        if (one.result() instanceof RecoveryPointReport point
                && !point.incomplete().isEmpty()) {
            add.accept(point.incomplete(), point.incomplete());
        }
        if (one.result() instanceof ChangeReport change) {
            // Each mirror has its own command for the topics that are still read-only.
            change.shortfalls()
                    .forEach((kind, reason) -> add.accept(
                            kind == ChangeReport.Shortfall.STILL_READ_ONLY ? reason : kind.key(),
                            kind.key() + ": " + reason + remedy(change.layout().remedy())));
            change.missing().stream()
                    .collect(Collectors.groupingBy(
                            open -> open.state() + kind(open.reason()) + open.remedy(),
                            TreeMap::new,
                            Collectors.toList()))
                    .forEach((kind, same) -> add.accept(
                            kind,
                            Texts.some(same.stream().map(ChangeText::name).toList()) + ": "
                                    + (same.get(0).reason().isEmpty()
                                            ? "still " + same.get(0).state()
                                            : same.get(0).reason())
                                    + remedy(same.get(0).remedy())));
        }
        return found.stream();
    }

    private static String remedy(@Nullable String text) {
        return text == null || text.isEmpty() ? "" : "; what to do: " + text;
    }

    private static String kind(String text) {
        return Stream.of(text.split("; ", -1))
                .flatMap(clause -> Stream.of(clause.split(" ", -1)).limit(WORDS_OF_A_KIND))
                .collect(Collectors.joining(" "));
    }

    /** Prints the first remark of each kind, and the other mirrors that have one. */
    private List<String> grouped(Stream<Remark> remarks, boolean everyName) {
        List<String> lines = new ArrayList<>();
        remarks.collect(Collectors.groupingBy(
                        one -> all ? one.text() : one.kind(), LinkedHashMap::new, Collectors.toList()))
                .values()
                .forEach(same -> {
                    List<String> others =
                            same.stream().map(Remark::mirror).distinct().skip(1).toList();
                    lines.add(same.get(0).mirror() + ": " + same.get(0).text()
                            + (others.isEmpty()
                                    ? ""
                                    : " (similarly "
                                            + (all || everyName ? String.join(", ", others) : Texts.some(others))
                                            + ")"));
                });
        return lines;
    }

    private static Stream<Remark> notes(Member one) {
        List<Remark> found = new ArrayList<>();
        one.notes().forEach(text -> found.add(new Remark(one.mirror(), kind(text), text)));
        if (one.result() instanceof ChangeReport change) {
            Map<String, String> details = new TreeMap<>(change.details());
            details.keySet().removeAll(change.layout().folded().keySet());
            details.keySet().removeAll(change.guarantees().keySet());
            // RPO bounds are in the keys, so a different bound is never called similar.
            details.forEach((key, value) -> found.add(new Remark(one.mirror(), key, key + ": " + value)));
        }
        return found.stream();
    }

    /** Returns the earliest deadline, and the command that extends it. */
    private List<String> deadlines() {
        List<Map.Entry<String, ChangeReport.Expiry>> sorted = new ArrayList<>();
        report.mirrors().forEach(one -> one.expiries().forEach(expiry -> sorted.add(Map.entry(one.mirror(), expiry))));
        sorted.sort(Comparator.comparingLong(one -> one.getValue().atMs()));
        List<String> lines = new ArrayList<>(grouped(
                sorted.stream()
                        .map(one -> new Remark(one.getKey(), "", one.getValue().note())),
                false));
        List<String> extensions = sorted.stream()
                .flatMap(one -> one.getValue().extensions().stream())
                .toList();
        if (!all) {
            extensions.stream().findFirst().ifPresent(lines::add);
            if (extensions.size() > 1) {
                lines.add("--all lists that command for every compacted topic");
            }
        }
        return lines;
    }

    private List<String> details(Screen screen) {
        List<String> lines = new ArrayList<>();
        List<Member> plain = having(one -> !one.consistent());
        if (report.consistent() && !plain.isEmpty()) {
            lines.add("--consistent does not apply, because there is no journal or no topic is replicating: "
                    + names(plain));
        }
        lines.addAll(grouped(
                report.mirrors().stream()
                        .flatMap(one -> one.findings().stream()
                                .map(finding -> new Remark(one.mirror(), finding.name(), finding.clause()))),
                false));
        lines.addAll(grouped(report.mirrors().stream().flatMap(SiteText::notes), false));
        lines.addAll(screen.some(report.mirrors().stream()
                .flatMap(one -> one.point().stream()
                        .map(point -> one.mirror() + ": recovery point " + RecoveryPointReport.summary(point)))
                .toList()));
        lines.addAll(deadlines());
        return lines;
    }

    /** Many commands that differ only in the mirror, their last word, become a loop. */
    private List<String> wayBack() {
        Map<String, List<String>> byCommand = new TreeMap<>();
        for (Member one : report.mirrors()) {
            String command = report.drill() ? one.endDrill() : one.failback();
            if (command != null) {
                String word = Commands.word(one.mirror());
                byCommand
                        .computeIfAbsent(
                                command.substring(0, command.length() - word.length()), key -> new ArrayList<>())
                        .add(word);
            }
        }
        List<String> lines = new ArrayList<>();
        byCommand.forEach((command, mirrors) -> {
            if (all || mirrors.size() <= Screen.SOME) {
                mirrors.forEach(mirror -> lines.add(Commands.bare(command + mirror)));
            } else {
                lines.add(Commands.bare("for m in " + String.join(" ", mirrors) + "; do " + command + "\"$m\"; done"));
            }
        });
        return lines;
    }

    private String lost() {
        long sum = report.mirrors().stream()
                .mapToLong(one -> one.lostOffsets().orElse(0L))
                .sum();
        long truncated = report.mirrors().stream()
                .flatMap(one -> one.point().stream())
                .mapToLong(RecoveryPoint::truncatedOffsets)
                .sum();
        boolean exact = report.unreadableStatePartitions().isEmpty()
                && report.mirrors().stream()
                        .allMatch(one -> one.loss()
                                        .filter(loss -> loss.certainty() == Quantity.Certainty.EXACT)
                                        .isPresent()
                                && one.findings().stream().noneMatch(MoveFinding::lacksRecords));
        return (!exact && sum == 0 ? "unknown" : (exact ? "" : "at least ") + Plural.of(sum, "record"))
                + (truncated == 0 ? "" : ", plus the truncation of " + Plural.of(truncated, "offset"));
    }

    private String next() {
        if (report.preview()) {
            if (report.drill()) {
                return ChangeText.proceeding(report.verb());
            }
            List<Member> responding = having(one -> one.result() instanceof PlanReport plan
                    && plan.sourceAwaySince() == null
                    && !plan.topics().isEmpty()
                    && plan.assessed().evidence().coverage() instanceof Evidence.Listed);
            return (responding.isEmpty()
                            ? "if the source is lost, "
                            : "the source responds, so prefer switchover or promote, which wait for its records. Otherwise ")
                    + (having(one -> one.endDrill() != null).isEmpty() ? "" : "end the drills, then ")
                    + "run failover with the same selection, which cannot be undone";
        }
        if (!having(SiteText::isUnawaited).isEmpty()) {
            return "run `mirrorctl list` to see the progress";
        }
        List<Member> done = having(one -> one.exitCode() == ExitCode.OK);
        String move = report.drill()
                ? "test on this cluster, and keep the applications on the source"
                : "move the applications, and keep the source closed"
                        + Stream.of(PlainFailover.RECOVER_FIRST, SetsReport.LOCAL_STATE)
                                .filter(step -> done.stream()
                                        .anyMatch(one -> one.result() instanceof ChangeReport change
                                                && change.layout().next().contains(step)))
                                .map(step -> ". " + step)
                                .collect(Collectors.joining());
        return report.exitCode() == ExitCode.OK
                ? move
                : "resolve what is listed above, and repeat the command"
                        + (done.isEmpty() ? "" : ". For the mirrors that are done, " + move);
    }
}
