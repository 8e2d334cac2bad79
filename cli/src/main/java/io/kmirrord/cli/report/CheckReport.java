// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.report;

import io.kmirrord.cli.io.ExitCode;
import io.kmirrord.cli.io.Plural;
import io.kmirrord.cli.io.TextTable;
import io.kmirrord.statemachine.view.RecordValue;
import java.util.List;
import java.util.stream.Stream;

/**
 * Results of the daemons' checks of a source. Immutable.
 *
 * @param results a line for each node that can use the source, and for each problem of the others
 */
public record CheckReport(String mirror, List<Row> results) implements Report {

    /** A result of one node. {@code whatToDo} is empty where nothing is wrong. */
    public record Row(int node, String host, boolean ok, String result, String whatToDo) {}

    /** Returns the lines of a node that answered. */
    public static List<Row> rows(int node, String host, RecordValue.Outcome answer) {
        if (answer.done()) {
            return List.of(new Row(node, host, true, "ok: " + answer.message(), ""));
        }
        if (answer.details().isEmpty()) {
            return List.of(new Row(node, host, false, answer.message(), "check the log of the daemon on node " + node));
        }
        return answer.details().entrySet().stream()
                .sorted(java.util.Map.Entry.comparingByKey())
                .map(one -> {
                    var lines = one.getValue().split("\n", 2);
                    var remedy = lines.length > 1 ? lines[1] : "";
                    return new Row(node, host, false, one.getKey() + ": " + lines[0], remedy);
                })
                .toList();
    }

    /** Returns whether every node can use the source. */
    public boolean isOk() {
        return !results.isEmpty() && results.stream().allMatch(Row::ok);
    }

    @Override
    public int exitCode() {
        return isOk() ? ExitCode.OK : ExitCode.PARTIAL;
    }

    public String summary() {
        var nodes = nodes(results.stream());
        return "check " + mirror + ": " + nodes(results.stream().filter(Row::ok)) + " of " + Plural.of(nodes, "daemon")
                + " can use the source";
    }

    private static long nodes(Stream<Row> rows) {
        return rows.map(Row::node).distinct().count();
    }

    @Override
    public String print() {
        var table = new TextTable("NODE", "HOST", "RESULT");
        results.forEach(row -> table.row(
                row.node(),
                row.host(),
                row.result() + (row.whatToDo().isEmpty() ? "" : "; what to do: " + row.whatToDo())));
        return summary() + System.lineSeparator() + table;
    }
}
