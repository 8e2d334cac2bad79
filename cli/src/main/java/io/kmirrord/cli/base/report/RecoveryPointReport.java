// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.report;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.kmirrord.cli.base.facts.Figure;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.view.RecoveryPoint;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Output of {@code plan failover --consistent}. Immutable.
 *
 * @param topics that would become writable
 * @param recoveryPoint the oldest point of the sets, with the totals of all; null if an earlier request has completed the failover
 * @param left the mirror's other running topics
 * @param command the failover with the confirmation that it needs; null if it needs no further one
 * @param loss the records that are not replicated, without the truncation
 * @param incomplete why the failover would exit with 7; empty if it would not
 */
public record RecoveryPointReport(
        String verb,
        String mirror,
        List<String> topics,
        @Nullable RecoveryPoint recoveryPoint,
        RecoverySetsReport recoverySets,
        List<String> left,
        @Nullable String command,
        @JsonIgnore List<MoveFinding> findings,
        @JsonIgnore Figure loss,
        @JsonIgnore List<String> warnings,
        @JsonIgnore String incomplete)
        implements Report {
    private static final int NOT_COVERED_SHOWN = 20;

    /** Scripts interpret 0 to mean that the same failover would succeed. */
    @Override
    public int exitCode() {
        if (command != null) {
            return ExitCode.REFUSED;
        }
        return incomplete.isEmpty() ? ExitCode.OK : ExitCode.PARTIAL;
    }

    /** Returns a copy for a failover that would leave topics out. */
    public RecoveryPointReport leavingOut(String why) {
        return new RecoveryPointReport(
                verb, mirror, topics, recoveryPoint, recoverySets, left, command, findings, loss, warnings, why);
    }

    @Override
    public String print() {
        return print(false);
    }

    @Override
    public String print(boolean all) {
        String name = verb + " " + mirror + " --consistent";
        if (recoveryPoint == null) {
            return name + " would change nothing: an earlier consistent failover has completed";
        }
        Screen screen = new Screen(
                name + " would make " + Plural.of(topics.size(), "topic") + " writable: "
                        + (all ? String.join(", ", topics) : Texts.some(topics)),
                all);
        List<CauseRow> rows = MoveFinding.rows(findings);
        screen.causes(rows, false);
        List<String> lines = new ArrayList<>();
        warnings.forEach(warning -> lines.add("warning: " + warning));
        lines.addAll(effects(recoveryPoint));
        lines.addAll(screen.some(notCovered(recoveryPoint)));
        lines.addAll(sets(recoverySets, all));
        if (!left.isEmpty()) {
            lines.add("would stay read-only: " + (all ? String.join(", ", left) : Texts.some(left)));
        }
        screen.facts(lines);
        screen.closing(Screen.LOST, loss.text() + plusTruncation(recoveryPoint) + MoveFinding.uncounted(rows));
        screen.closing(
                "Next",
                command == null ? ChangeText.proceeding(verb) : "to accept the recovery point, run `" + command + "`");
        return screen.print();
    }

    /** Returns the addition to a figure of the unreplicated records; empty if nothing is truncated. */
    public static String plusTruncation(@Nullable RecoveryPoint point) {
        return point == null || point.truncatedOffsets() == 0 ? "" : ", plus the truncation";
    }

    /** Returns a line for each set of topics; without {@code all}, for the most urgent ones, and the number of the others by status. */
    public static List<String> sets(RecoverySetsReport report, boolean all) {
        if (all || report.sets().size() <= Screen.SOME) {
            return report.lines();
        }
        String others = report.sets().stream()
                .skip(Screen.SOME)
                .collect(
                        Collectors.groupingBy(RecoverySetsReport.TopicSet::status, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(one -> one.getValue() + " " + one.getKey())
                .collect(Collectors.joining(", "));
        return Stream.concat(
                        report.lines().stream().limit(Screen.SOME),
                        Stream.of("more sets: " + others
                                + (report.omitted() == 0
                                        ? ""
                                        : ", and " + report.omitted() + " that are no more urgent")))
                .toList();
    }

    /** Returns the lines that describe a failover to the recovery point. */
    public static List<String> preview(RecoveryPoint point) {
        return Stream.concat(effects(point).stream(), notCovered(point).stream())
                .toList();
    }

    private static List<String> effects(RecoveryPoint point) {
        List<String> lines = new ArrayList<>();
        lines.add("recovery point: " + summary(point));
        lines.add(plannedTruncation(point));
        lines.add("would set or delete " + Plural.of(point.changedOffsets(), "group offset"));
        lines.add(
                point.tornTransactions() == 0
                        ? "no transaction was found that a plain failover would tear"
                        : "a plain failover would tear at least " + Plural.of(point.tornTransactions(), "transaction")
                                + (point.torn().isEmpty() ? "" : "; transactional ids: " + Texts.some(point.torn())));
        return lines;
    }

    /** Returns the time of the recovery point and its extra loss. */
    public static String summary(RecoveryPoint point) {
        return Instant.ofEpochMilli(point.atMs()) + "; extra loss: "
                + (point.undoneTransactions() == 0 && point.extraLossMs() == 0
                        ? "no committed transaction"
                        : Plural.of(point.undoneTransactions(), "committed transaction") + ", about "
                                + String.format(Locale.ROOT, "%,d ms", point.extraLossMs())
                                + " before the end of the slowest partition");
    }

    /** Returns the notes of a failover that has reached the recovery point. */
    public static List<String> notes(String mirror, RecoveryPoint point) {
        return Stream.concat(Stream.of(salvaged(mirror, point)), notCovered(point).stream())
                .toList();
    }

    public static String plannedTruncation(RecoveryPoint point) {
        return point.truncatedOffsets() == 0
                ? "no partition would be truncated"
                : "would salvage and truncate " + truncation(point);
    }

    public static String salvaged(String mirror, RecoveryPoint point) {
        return point.truncatedOffsets() == 0
                ? "no partition was truncated, so there is no salvage"
                : "salvaged and truncated " + truncation(point) + "; run `mirrorctl salvage list " + mirror
                        + "` to see the files";
    }

    private static String truncation(RecoveryPoint point) {
        return Plural.of(point.truncatedOffsets(), "offset") + " in "
                + Plural.of(point.truncatedPartitions(), "partition");
    }

    private static List<String> notCovered(RecoveryPoint point) {
        List<String> lines = new ArrayList<>();
        point.notCovered().stream().limit(NOT_COVERED_SHOWN).forEach(line -> lines.add("not covered: " + line));
        if (point.notCovered().size() > NOT_COVERED_SHOWN) {
            lines.add("not covered: " + (point.notCovered().size() - NOT_COVERED_SHOWN)
                    + " more, which the JSON output lists");
        }
        return lines;
    }
}
