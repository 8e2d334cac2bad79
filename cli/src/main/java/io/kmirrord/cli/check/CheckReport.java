// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.check;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.io.TextTable;
import io.kmirrord.cli.base.report.Report;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.view.CheckOutcome;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.SourceProbe;
import io.kmirrord.model.view.SourceProblem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Results of the daemons' checks of a source. Immutable.
 *
 * @param results a line for each node that can use the source, and for each problem of the others
 * @param readiness null where another command checks only the source
 * @param strict whether an open or unknown item fails the check
 */
public record CheckReport(
        String mirror,
        List<Row> results,
        @Nullable ReadinessReport readiness,
        PermissionReport permissions,
        @JsonIgnore boolean strict)
        implements Report {
    /** Of a 40-line screen; the rest is for notes on stderr. */
    private static final int SCREEN_LINES = 38;

    private static final int SHOWN_ROWS = 6;

    /**
     * A result of one node.
     *
     * @param whatToDo contains no names; empty where nothing is wrong
     * @param cause a failed result without names; null if it passed, like {@code topics}
     */
    public record Row(
            int node,
            String host,
            boolean ok,
            String result,
            String whatToDo,
            @Nullable String cause,
            @Nullable List<String> topics) {
        /** Creates the row of a daemon that passed, or that reported no single test. */
        public Row(int node, String host, boolean ok, String result, String whatToDo) {
            this(
                    node,
                    host,
                    ok,
                    result,
                    whatToDo,
                    ok ? null : "the daemon did not complete the check",
                    ok ? null : List.of());
        }
    }

    /** Returns the lines of a node that responded. */
    public static List<Row> rows(int node, String host, RecordValue.Outcome answer) {
        if (answer.done()) {
            return List.of(new Row(node, host, true, "ok: " + answer.message(), ""));
        }
        Map<String, SourceProblem> problems = CheckOutcome.of(answer.details()).problems();
        if (problems.isEmpty()) {
            return List.of(new Row(node, host, false, answer.message(), "check the log of the daemon on node " + node));
        }
        return problems.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(one -> {
                    SourceProblem failed = one.getValue();
                    SourceProbe probe = SourceProbe.of(one.getKey());
                    return new Row(
                            node,
                            host,
                            false,
                            one.getKey() + ": " + failed.problem(),
                            failed.remedy(),
                            probe.cause(),
                            probe.topics(one.getKey()));
                })
                .toList();
    }

    /** Returns whether every node can use the source. */
    public boolean isOk() {
        return !results.isEmpty() && results.stream().allMatch(Row::ok);
    }

    /** Returns why the check does not pass, as a clause. */
    public String failure() {
        return isOk() ? "the daemons lack a required permission" : "at least one daemon failed the source check";
    }

    /** Returns whether every node can use the source, and has the permissions that it requires on its own cluster. */
    public boolean passes() {
        return isOk() && !permissions.stopsDaemons();
    }

    @Override
    public int exitCode() {
        return passes() && (!strict || (readiness != null && readiness.ready())) ? ExitCode.OK : ExitCode.PARTIAL;
    }

    public String summary() {
        var nodes = nodes(results.stream());
        return "check " + mirror + ": " + nodes(results.stream().filter(Row::ok)) + " of " + Plural.of(nodes, "daemon")
                + " can use the source" + (permissions.stopsDaemons() ? ", but required permissions are missing" : "");
    }

    private static long nodes(Stream<Row> rows) {
        return rows.map(Row::node).distinct().count();
    }

    @Override
    public String print() {
        return print(false);
    }

    @Override
    public String print(boolean all) {
        List<String> lines = new ArrayList<>(List.of(summary()));
        lines.addAll(table(all || readiness == null));
        if (readiness != null) {
            lines.addAll(new ReadinessText(mirror, readiness, all).lines(SCREEN_LINES - lines.size()));
        }
        lines.addAll(permissions.lines());
        return String.join(System.lineSeparator(), lines);
    }

    /** Of many rows, each distinct problem comes before any repetition or success. */
    private List<String> table(boolean all) {
        Map<String, Row> first = new LinkedHashMap<>();
        results.stream().filter(row -> !row.ok()).forEach(row -> first.putIfAbsent(row.result(), row));
        List<Row> shown = all || results.size() <= SHOWN_ROWS
                ? results
                : Stream.concat(first.values().stream(), results.stream().sorted(Comparator.comparing(Row::ok)))
                        .distinct()
                        .limit(SHOWN_ROWS)
                        .toList();
        TextTable table = new TextTable("NODE", "HOST", "RESULT");
        for (Row row : shown) {
            int origin = first.getOrDefault(row.result(), row).node();
            table.row(
                    row.node(),
                    row.host(),
                    !all && origin != row.node()
                            ? "the same problem as on node " + origin
                            : row.result() + (row.whatToDo().isEmpty() ? "" : "; what to do: " + row.whatToDo()));
        }
        List<String> lines = new ArrayList<>(table.toString().lines().toList());
        if (shown.size() < results.size()) {
            lines.add("and " + Plural.of(results.size() - shown.size(), "more result") + "; --all lists them");
        }
        return lines;
    }
}
