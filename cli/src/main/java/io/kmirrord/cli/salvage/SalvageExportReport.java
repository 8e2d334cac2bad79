// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage;

import io.kmirrord.cli.base.report.Report;
import io.kmirrord.model.settings.Plural;
import java.util.List;

/**
 * Output of {@code salvage export}. Immutable.
 *
 * @param files written, the manifest last
 */
public record SalvageExportReport(String mirror, String id, long records, long bytes, List<String> files)
        implements Report {
    @Override
    public String print() {
        return "exported salvage " + id + ", " + Plural.of(records, "record") + ", " + Plural.of(bytes, "byte")
                + ", CRC verified:" + System.lineSeparator() + "  " + String.join(System.lineSeparator() + "  ", files);
    }
}
