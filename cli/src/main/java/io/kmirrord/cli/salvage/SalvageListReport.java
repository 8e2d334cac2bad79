// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage;

import io.kmirrord.cli.base.io.TextTable;
import io.kmirrord.cli.base.report.LostRecordsReport;
import io.kmirrord.cli.base.report.Report;
import io.kmirrord.cli.salvage.replay.SalvageRow;
import java.util.ArrayList;
import java.util.List;

/** Output of {@code salvage list}. Immutable. */
public record SalvageListReport(List<SalvageRow> salvages, List<LostRecordsReport> unreplayed) implements Report {
    @Override
    public String print() {
        if (salvages.isEmpty()) {
            return "no salvages";
        }
        var table = new TextTable(
                "MIRROR", "ID", "REASON", "OFFSETS", "RECORDS", "BYTES", "NODE", "HOST", "SAVED", "REPLAYABLE");
        salvages.forEach(row -> table.row(
                row.mirror(),
                row.id(),
                row.reasonText(),
                row.offsets(),
                row.records(),
                row.bytes(),
                row.node(),
                row.host(),
                row.saved(),
                row.replayable() == 0 ? "-" : row.replayable()));
        List<String> lines = new ArrayList<>(List.of(table.toString()));
        unreplayed.forEach(lost -> lines.add(lost.text() + "; " + lost.next()));
        return String.join(System.lineSeparator(), lines);
    }
}
