// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.report;

import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.model.settings.Plural;
import java.util.List;

/**
 * Salvages on one cluster that have not been replayed, and that one command replays. They may be the only copy of their
 * records. Immutable.
 *
 * @param mirror that made them
 * @param records an upper bound, because it includes transaction markers and aborted records
 * @param salvages their ids
 * @param command to run on each of the hosts
 */
public record LostRecordsReport(
        String mirror, long records, List<String> salvages, List<String> hosts, String command) {

    /** Returns a clause that states the records. */
    public String text() {
        return "up to " + Plural.of(records, "record") + " in " + Plural.of(salvages.size(), "salvage") + " "
                + (records == 1 ? "has" : "have") + " not been replayed";
    }

    /** Returns a clause with the command. */
    public String next() {
        return "to recover the salvaged records, run `" + command + "` on " + Texts.some(hosts);
    }
}
