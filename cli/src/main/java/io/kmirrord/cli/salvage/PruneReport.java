// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.io.TextTable;
import io.kmirrord.cli.base.report.LostRecordsReport;
import io.kmirrord.cli.base.report.Report;
import io.kmirrord.model.settings.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Output of {@code salvage prune}. Immutable.
 *
 * @param salvages that were chosen
 * @param skipped those that are old enough, but have not been replayed
 * @param withheld ids of the others that are old enough, but may have the only copy of records that a replay leaves out
 */
public record PruneReport(
        String verb, String mirror, List<Row> salvages, List<LostRecordsReport> skipped, List<String> withheld)
        implements Report {

    /** Outcome for a salvage. */
    public enum Result {
        /** Nothing was written: {@code --dry-run}. */
        WOULD_DELETE,
        /** The request is written, and the command did not wait: {@code --no-wait}. */
        ASKED,
        DELETED,
        /** Its daemon could not delete it. */
        FAILED,
        /** Its daemon did not respond in time, or its shortened response omits this salvage. */
        NO_ANSWER
    }

    /**
     * One salvage.
     *
     * @param reason empty unless it is FAILED or has NO_ANSWER
     */
    public record Row(String id, int node, String host, long bytes, Result result, String reason) {}

    /** Returns the same report with the skipped salvages. */
    public PruneReport with(List<LostRecordsReport> unreplayed, List<String> others) {
        return new PruneReport(verb, mirror, salvages, unreplayed, others);
    }

    @Override
    public int exitCode() {
        if (missing().isEmpty()) {
            return ExitCode.OK;
        }
        return salvages.stream().allMatch(row -> row.result() == Result.NO_ANSWER)
                ? ExitCode.TIMEOUT
                : ExitCode.PARTIAL;
    }

    private List<Row> missing() {
        return salvages.stream()
                .filter(row -> row.result() == Result.FAILED || row.result() == Result.NO_ANSWER)
                .toList();
    }

    public String summary() {
        if (salvages.isEmpty()) {
            return verb + " " + mirror + ": nothing to do";
        }
        var counts = salvages.stream()
                .collect(Collectors.groupingBy(
                        Row::result, () -> new java.util.EnumMap<>(Result.class), Collectors.counting()));
        return verb + " " + mirror + ": " + Plural.of(salvages.size(), "salvage") + ", "
                + counts.entrySet().stream()
                        .map(entry -> entry.getKey() + " " + entry.getValue())
                        .collect(Collectors.joining(", "));
    }

    @Override
    public String print() {
        List<String> lines = new ArrayList<>(List.of(summary()));
        var table = new TextTable("ID", "NODE", "HOST", "BYTES", "RESULT", "REASON");
        salvages.forEach(row -> table.row(row.id(), row.node(), row.host(), row.bytes(), row.result(), row.reason()));
        if (!salvages.isEmpty()) {
            lines.add(table.toString());
        }
        for (LostRecordsReport lost : skipped) {
            lines.add("skipped " + String.join(", ", lost.salvages()) + ": " + lost.text() + "; " + lost.next());
        }
        if (!withheld.isEmpty()) {
            lines.add("skipped " + String.join(", ", withheld)
                    + ": a replay leaves out incomplete transactions, and without --from-offset a whole log's records before its LMO,"
                    + " so no other copy may exist;"
                    + " to read the records, run `mirrorctl salvage export " + mirror + " " + withheld.getFirst()
                    + " --to exported` on the salvage's host");
        }
        if (!skipped.isEmpty() || !withheld.isEmpty()) {
            lines.add("to delete such a salvage and its records permanently, pass its ID");
        }
        return String.join(System.lineSeparator(), lines);
    }
}
