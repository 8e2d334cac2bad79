// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.apply;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.plan.Plan;
import io.kmirrord.cli.base.report.Report;
import java.util.ArrayList;
import java.util.List;

/**
 * Output of {@code apply}. Immutable.
 *
 * @param dryRun nothing was written
 * @param mirrors those of the file, and with {@code --prune} all others
 */
public record ApplyReport(boolean dryRun, List<Row> mirrors) implements Report {

    /**
     * One mirror.
     *
     * @param changes empty if it stays as it is
     * @param notes additional notes for the operator, including why the mirror was left unchanged
     */
    public record Row(String mirror, Outcome outcome, List<String> changes, List<String> notes) {
        public static Row of(String mirror, Plan plan) {
            return plan.steps().isEmpty()
                    ? new Row(mirror, Outcome.UNCHANGED, List.of(), List.of())
                    : new Row(mirror, Outcome.CHANGED, plan.steps(), plan.notes());
        }
    }

    /** Result for a mirror. */
    public enum Outcome {
        CHANGED,
        UNCHANGED,
        /** A concurrent command changed the mirror, and its change won. */
        OVERTAKEN,
        /** The file does not name it, and it cannot be deleted. */
        LEFT
    }

    @Override
    public int exitCode() {
        if (has(Outcome.OVERTAKEN)) {
            return ExitCode.PARTIAL;
        }
        return dryRun && has(Outcome.CHANGED) ? ExitCode.DIFFERENCES : ExitCode.OK;
    }

    private boolean has(Outcome outcome) {
        return mirrors.stream().anyMatch(row -> row.outcome() == outcome);
    }

    @Override
    public String print() {
        var lines = new ArrayList<String>();
        lines.add("apply: " + summary());
        for (var row : mirrors) {
            var mirror = "  " + row.mirror() + ": ";
            row.changes().forEach(change -> lines.add(mirror + change));
            row.notes().forEach(note -> lines.add((row.changes().isEmpty() ? mirror : "    ") + note));
        }
        return String.join(System.lineSeparator(), lines);
    }

    private String summary() {
        if (has(Outcome.OVERTAKEN)) {
            return "some changes were not applied";
        }
        if (!has(Outcome.CHANGED)) {
            return "nothing to change";
        }
        return dryRun ? "nothing written (--dry-run); planned changes:" : "done";
    }
}
