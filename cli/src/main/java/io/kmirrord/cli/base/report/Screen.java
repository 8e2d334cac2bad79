// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.report;

import io.kmirrord.model.assessment.Consequence;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.settings.Plural;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lays out the text of {@code describe}, the plans and the moves: a headline, the causes with the worst first, further facts, the loss
 * and the next step. It summarizes the causes until the text fits a terminal, but always keeps their codes and counts. For one thread.
 */
public final class Screen {
    /** Items of a series, such as the rows of a table, that are listed without {@code --all}. */
    public static final int SOME = 5;

    /** The label of a predicted loss. */
    public static final String LOST = "Lost in a failover now";

    /** Leaves room for a prompt and progress lines on a terminal of 40 lines. */
    private static final int LINES = 31;

    /** That room is used before a cause is reduced to its code. */
    private static final int RESERVE = 7;

    private static final int COLUMNS = 120;
    private static final int LABEL_WIDTH = 32;
    private static final int NAMES = 3;
    private static final String INDENT = "  ";

    /** The forms of the causes, longest first. */
    private enum Form {
        EACH_ITEM(SOME, true, Integer.MAX_VALUE),
        EACH_CAUSE(1, true, Integer.MAX_VALUE),
        WITHOUT_ADVICE(1, false, Integer.MAX_VALUE),
        WORST_CAUSES(1, false, 2);

        private final int rowsPerCause;
        private final boolean advice;
        private final int causesPerHeading;

        Form(int rowsPerCause, boolean advice, int causesPerHeading) {
            this.rowsPerCause = rowsPerCause;
            this.advice = advice;
            this.causesPerHeading = causesPerHeading;
        }
    }

    private record Line(String label, String text) {}

    private final boolean all;
    private final List<String> head = new ArrayList<>();
    private final List<CauseRow> causes = new ArrayList<>();
    private final List<String> body = new ArrayList<>();
    private final List<String> foot = new ArrayList<>();
    private boolean writable;
    private long budget = LINES;

    /** @param all whether nothing is summarized */
    public Screen(String headline, boolean all) {
        this.all = all;
        head.add(headline);
    }

    /** Adds lines above the causes. */
    public void head(List<String> lines) {
        head.addAll(lines);
    }

    /** Adds a table that the operator requested above the causes, which are not shortened to make room for it. */
    public void table(String table) {
        append(head, List.of(table));
        budget += table.lines().count() + 1;
    }

    /** Adds the causes of failed partitions; {@code opened} says whether the command has made their topics writable. */
    public void causes(List<CauseRow> rows, boolean opened) {
        causes.addAll(rows);
        writable = opened;
    }

    /** Adds a paragraph below the causes, unless it is empty. */
    public void paragraph(List<String> lines) {
        append(body, lines);
    }

    /** Adds indented lines, which follow the headline directly if nothing is more important. Must be called after {@link #causes}. */
    public void facts(List<String> lines) {
        List<String> indented = lines.stream().map(line -> INDENT + line).toList();
        if (causes.isEmpty() && head.size() == 1) {
            head.addAll(indented);
        } else if (!lines.isEmpty()) {
            paragraph(Stream.concat(Stream.of("Details"), indented.stream()).toList());
        }
    }

    /** Adds a closing line, such as the loss or the next step, unless the text is empty. A full stop follows, so it must not end with a value to copy. */
    public void closing(String label, String text) {
        if (!text.isEmpty()) {
            foot.add(label + ": " + text + ".");
        }
    }

    /** Returns the first lines of a series, and how many more there are. */
    public List<String> some(List<String> lines) {
        return all || lines.size() <= SOME + 1
                ? lines
                : Stream.concat(lines.stream().limit(SOME), Stream.of(more(lines.size() - SOME, "line")))
                        .toList();
    }

    public static String more(long count, String noun) {
        return "and " + Plural.of(count, "more " + noun) + ", which --all shows";
    }

    public String print() {
        List<String> lines = List.of();
        for (Form form : Form.values()) {
            lines = lines(form);
            if (all
                    || lines.stream()
                                    .flatMap(line -> (line + " ").lines())
                                    .mapToInt(line -> 1 + line.length() / COLUMNS)
                                    .sum()
                            <= budget + (form.advice ? 0 : RESERVE)) {
                break;
            }
        }
        return String.join(System.lineSeparator(), lines);
    }

    private List<String> lines(Form form) {
        List<String> lines = new ArrayList<>(head);
        causes.stream()
                .sorted(Comparator.comparing(CauseRow::severity).reversed().thenComparing(CauseRow::meaning))
                .collect(Collectors.groupingBy(CauseRow::consequence, TreeMap::new, Collectors.toList()))
                .forEach((consequence, rows) -> append(lines, section(consequence, rows, form)));
        lines.addAll(body);
        append(lines, foot);
        return lines;
    }

    private static void append(List<String> lines, List<String> paragraph) {
        if (!paragraph.isEmpty()) {
            lines.add("");
            lines.addAll(paragraph);
        }
    }

    private List<String> section(Consequence consequence, List<CauseRow> rows, Form form) {
        List<List<CauseRow>> groups = grouped(
                rows,
                row -> List.of(row.codes().get(0), row.meaning(), row.items().kind()));
        List<Line> entries = new ArrayList<>();
        for (List<CauseRow> same : groups.subList(0, Math.min(groups.size(), form.causesPerHeading))) {
            List<List<CauseRow>> parts = all ? same.stream().map(List::of).toList() : grouped(same, CauseRow::text);
            boolean sampled = same.stream()
                    .anyMatch(row -> row.items().count() > row.items().names().size());
            (all || (!sampled && same.size() <= SOME && parts.size() <= form.rowsPerCause) ? parts : List.of(same))
                    .forEach(part -> entries.add(line(part)));
            if (form.advice) {
                same.stream()
                        .limit(all ? same.size() : 1)
                        .flatMap(row -> row.advice().stream())
                        .distinct()
                        .forEach(advice -> entries.add(new Line("", advice)));
            }
        }
        if (groups.size() > form.causesPerHeading) {
            entries.add(new Line(
                    "also",
                    groups.stream()
                            .skip(form.causesPerHeading)
                            .map(same -> same.get(0).codes().get(0) + " (" + counted(same) + ")")
                            .collect(Collectors.joining(", "))));
        }
        int width = entries.stream()
                .mapToInt(line -> line.label().length())
                .filter(length -> length <= LABEL_WIDTH)
                .max()
                .orElse(0);
        List<String> lines = new ArrayList<>(List.of(heading(consequence)));
        entries.forEach(line -> lines.add(INDENT
                + line.label()
                + " ".repeat(Math.max(0, width - line.label().length()))
                + INDENT
                + line.text()));
        return lines;
    }

    private String heading(Consequence consequence) {
        if (writable && consequence == Consequence.DIFFERENT) {
            return "Writable, but different from the source";
        }
        return writable && consequence == Consequence.NOT_READY
                ? "Not ready when the command started"
                : consequence.heading();
    }

    private static List<List<CauseRow>> grouped(List<CauseRow> rows, Function<CauseRow, Object> key) {
        return List.copyOf(rows.stream()
                .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
                .values());
    }

    /** The figures of one item never stand for the others. */
    private Line line(List<CauseRow> rows) {
        CauseRow first = rows.get(0);
        boolean equal = rows.stream().allMatch(row -> row.text().equals(first.text()));
        String text = (equal && rows.size() <= SOME) ? first.text() : first.meaning();
        String codes =
                " [" + (all ? String.join(", ", first.codes()) : first.codes().get(0)) + "]";
        List<String> names = rows.stream()
                .flatMap(row -> row.items().names().stream())
                .sorted()
                .toList();
        String joined = String.join(", ", names);
        long count = count(rows);
        if (names.isEmpty()) {
            return new Line(counted(rows), text + (count == 0 ? "" : " (not reported by name)") + codes);
        }
        if (count == names.size() && (count == 1 || joined.length() <= LABEL_WIDTH)) {
            return new Line(joined, text + codes);
        }
        List<String> shown =
                names.stream().limit(all || count <= SOME ? count : NAMES).toList();
        return new Line(
                counted(rows),
                text
                        + (!text.equals(first.meaning()) ? ", in each of " : ": ")
                        + new NameList(shown, (int) Math.min(count - shown.size(), Integer.MAX_VALUE)).text()
                        + codes);
    }

    private static long count(List<CauseRow> rows) {
        return rows.stream().mapToLong(row -> row.items().count()).sum();
    }

    private static String counted(List<CauseRow> rows) {
        String kind = rows.get(0).items().kind();
        return count(rows) == 0 ? "(" + kind + ")" : Plural.of(count(rows), kind);
    }
}
