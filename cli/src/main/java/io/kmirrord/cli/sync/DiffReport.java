// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.sync;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.io.TextTable;
import io.kmirrord.cli.base.report.Report;
import io.kmirrord.cli.base.report.Verbatim;
import io.kmirrord.model.diff.DiffAnswer;
import io.kmirrord.model.diff.Difference;
import io.kmirrord.model.diff.Subject;
import io.kmirrord.model.diff.Unread;
import io.kmirrord.model.settings.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Output of {@code diff}. Immutable.
 *
 * @param subjects that were compared
 * @param more how many differences are not listed, by subject
 */
public record DiffReport(
        String mirror, List<String> subjects, List<Row> differences, List<NotRead> notRead, Map<String, Integer> more)
        implements Report, Verbatim {
    private static final String ABSENT = "-";

    /**
     * One difference.
     *
     * @param source the value on the source, null if there is none
     * @param destination the value on the destination, null if there is none
     * @param note null if there is none
     * @param intended whether the mirror intends the difference, or it resolves automatically in normal operation
     */
    public record Row(
            String subject,
            String name,
            Difference.Kind kind,
            @Nullable String source,
            @Nullable String destination,
            @Nullable String note,
            boolean intended) {
        private Row withNote(UnaryOperator<String> change) {
            return note == null
                    ? this
                    : new Row(subject, name, kind, source, destination, change.apply(note), intended);
        }

        private static Row of(Difference one) {
            return new Row(
                    one.subject().toString(),
                    one.name(),
                    one.kind(),
                    one.source(),
                    one.destination(),
                    one.note().isEmpty() ? null : one.note(),
                    one.intended());
        }
    }

    /** A part of a subject that was not compared. {@code side} is source or destination. */
    public record NotRead(String subject, String side, String message, String whatToDo) {
        private static NotRead of(Unread one) {
            return new NotRead(one.subject(), one.side().toString(), one.text(), one.remedy());
        }
    }

    public static DiffReport of(String mirror, DiffAnswer answer) {
        var more = new TreeMap<String, Integer>();
        answer.more().forEach((subject, count) -> more.put(subject.toString(), count));
        return new DiffReport(
                mirror,
                answer.subjects().stream().map(Subject::toString).toList(),
                answer.differences().stream().map(Row::of).toList(),
                answer.unread().stream().map(NotRead::of).toList(),
                more);
    }

    /** Returns a copy with changed notes and remedies. Names and values stay as the clusters have them. */
    public DiffReport withAdvice(UnaryOperator<String> change) {
        return new DiffReport(
                mirror,
                subjects,
                differences.stream().map(row -> row.withNote(change)).toList(),
                notRead.stream()
                        .map(one -> new NotRead(one.subject(), one.side(), one.message(), change.apply(one.whatToDo())))
                        .toList(),
                more);
    }

    /** Intended differences do not count. */
    @Override
    public int exitCode() {
        if (!notRead.isEmpty()) {
            return ExitCode.PARTIAL;
        }
        return differences.stream().allMatch(Row::intended) ? ExitCode.OK : ExitCode.DIFFERENCES;
    }

    @Override
    public String print() {
        var blocks = new ArrayList<String>();
        blocks.add(summary());
        subjects.forEach(subject -> block(blocks, subject));
        if (differences.stream().anyMatch(Row::intended)) {
            var table = new TextTable("SUBJECT", "NAME", "SOURCE", "DESTINATION", "NOTE");
            differences.stream()
                    .filter(Row::intended)
                    .forEach(row -> table.row(
                            row.subject(),
                            row.name(),
                            text(row.source()),
                            text(row.destination()),
                            row.note() == null ? "" : row.note()));
            blocks.add("intended" + System.lineSeparator() + table);
        }
        if (!more.isEmpty()) {
            blocks.add(more.entrySet().stream()
                    .map(entry -> entry.getKey() + ": " + entry.getValue()
                            + " more not listed; narrow the comparison with --only and --topics")
                    .collect(Collectors.joining(System.lineSeparator())));
        }
        if (!notRead.isEmpty()) {
            blocks.add(notRead.stream()
                    .map(one -> "not read: " + one.subject() + " " + one.message() + System.lineSeparator()
                            + "  what to do: " + one.whatToDo())
                    .collect(Collectors.joining(System.lineSeparator())));
        }
        return String.join(System.lineSeparator().repeat(2), blocks);
    }

    private void block(List<String> blocks, String subject) {
        var rows = differences.stream()
                .filter(row -> row.subject().equals(subject) && !row.intended())
                .toList();
        if (rows.isEmpty()) {
            return;
        }
        var table = new TextTable("NAME", "SOURCE", "DESTINATION", "NOTE");
        rows.forEach(row -> table.row(
                row.name(), text(row.source()), text(row.destination()), row.note() == null ? "" : row.note()));
        blocks.add(subject + System.lineSeparator() + table);
    }

    public String summary() {
        var unintended = differences.stream().filter(row -> !row.intended()).count();
        var intended = differences.size() - unintended;
        var text = new ArrayList<String>();
        text.add(
                subjects.isEmpty()
                        ? "nothing was compared"
                        : (unintended == 0 ? "no differences" : Plural.of(unintended, "difference")) + " in "
                                + String.join(", ", subjects));
        if (intended > 0) {
            text.add(intended + " intended");
        }
        if (!notRead.isEmpty()) {
            text.add(notRead.size() + " not read");
        }
        return "diff " + mirror + ": " + String.join("; ", text);
    }

    private static String text(@Nullable String value) {
        return value == null ? ABSENT : value;
    }
}
