// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.status;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.cli.base.io.TextTable;
import io.kmirrord.cli.base.report.FindingReport;
import io.kmirrord.cli.base.report.MirrorReport;
import io.kmirrord.cli.base.report.Report;
import io.kmirrord.cli.base.report.RpoLimitsReport;
import io.kmirrord.cli.base.report.StageReport;
import io.kmirrord.cli.base.report.StageText;
import io.kmirrord.cli.base.report.Verdict;
import io.kmirrord.model.assessment.Health;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Output of {@code list}. Immutable. */
public record ListReport(
        List<Row> mirrors, List<SwitchoverReport> unfinishedSwitchovers, List<String> movedClients, RpoLimitsReport rpo)
        implements Report {

    /**
     * One mirror.
     *
     * @param topics number of topics that were ever started
     * @param states number of partitions by state
     * @param lagMs of the partition with the highest time lag, null if none is known
     * @param sourceAwaySince in UTC, when the source last responded; null while it responds
     * @param sourceClusterId null until a daemon has reached the source
     * @param problem the findings in words, a lost source first; empty if there are none
     */
    record Row(
            String mirror,
            int topics,
            String source,
            Map<String, Long> states,
            @Nullable Long lagMs,
            @Nullable String sourceAwaySince,
            Health health,
            List<FindingReport> findings,
            @Nullable String sourceClusterId,
            List<StageReport> stages,
            @JsonIgnore String problem) {}

    public static ListReport of(
            List<MirrorReport> mirrors, List<SwitchoverReport> switchovers, List<String> moved, RpoLimitsReport rpo) {
        return new ListReport(
                mirrors.stream()
                        .map(mirror -> new Row(
                                mirror.mirror(),
                                mirror.topics().size(),
                                mirror.source(),
                                mirror.states(),
                                mirror.lagMs(),
                                mirror.sourceAwaySince(),
                                mirror.health(),
                                mirror.findings(),
                                mirror.sourceClusterId(),
                                mirror.stages(),
                                Verdict.problemsAndUrgentRemedies(mirror)))
                        .toList(),
                switchovers,
                moved,
                rpo);
    }

    @Override
    public String print() {
        return SwitchoverReport.after(rpo.after(table()), unfinishedSwitchovers, movedClients);
    }

    private String table() {
        if (mirrors.isEmpty()) {
            return "no mirrors";
        }
        var table = new TextTable("MIRROR", "TOPICS", "BEHIND", "SOURCE", "STATES", "PROBLEM");
        mirrors.forEach(row -> table.row(
                row.mirror(), row.topics(), Durations.behind(row.lagMs()), row.source(), states(row), row.problem()));
        return table.toString();
    }

    /**
     * Returns the lines with each mirror's stages and next steps. They are not part of {@link #print}, because scripts take every line below
     * the header for a mirror, and the rest of a row for its problem.
     */
    public List<String> stages() {
        List<String> lines = new ArrayList<>();
        for (Row row : mirrors) {
            row.stages()
                    .forEach(stage -> lines.add("Stage of mirror " + row.mirror()
                            + StageText.topics(stage, row.stages()) + ": " + stage.text() + "."));
            row.stages().stream().map(StageReport::next).distinct().forEach(step -> lines.add("Next: " + step + "."));
        }
        return lines;
    }

    private static String states(Row row) {
        return row.states().isEmpty()
                ? "-"
                : row.states().entrySet().stream()
                        .map(entry -> entry.getKey() + " " + entry.getValue())
                        .collect(Collectors.joining(", "));
    }
}
