// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.status;

import io.kmirrord.cli.base.facts.Heartbeats;
import io.kmirrord.cli.base.io.TextTable;
import io.kmirrord.cli.base.report.MirrorReport;
import java.util.ArrayList;
import java.util.List;

/** Output of {@code describe}. Immutable. */
public record DescribeReport(
        List<MirrorReport> mirrors,
        List<DaemonReport> daemons,
        List<String> warnings,
        List<SwitchoverReport> unfinishedSwitchovers,
        List<String> movedClients) {
    public static DescribeReport of(
            List<MirrorReport> mirrors,
            Heartbeats heartbeats,
            List<String> warnings,
            List<SwitchoverReport> switchovers) {
        return new DescribeReport(mirrors, DaemonReport.of(heartbeats), warnings, switchovers, heartbeats.moved());
    }

    /**
     * Returns the text for stdout.
     *
     * @param partitions whether a table lists every partition
     * @param all whether healthy items are listed too
     */
    public String print(boolean partitions, boolean all) {
        var blocks = new ArrayList<String>();
        mirrors.forEach(mirror -> blocks.add(MirrorText.of(mirror, partitions || all, all)));
        var shown = daemons.stream()
                .filter(daemon -> all || !daemon.problem().isEmpty())
                .toList();
        if (!shown.isEmpty()) {
            blocks.add(daemons(shown));
        }
        return SwitchoverReport.after(
                blocks.isEmpty()
                        ? "no mirrors"
                        : String.join(System.lineSeparator().repeat(2), blocks),
                unfinishedSwitchovers,
                movedClients);
    }

    private static String daemons(List<DaemonReport> shown) {
        var table = new TextTable("NODE", "HOST", "VERSION", "BRIDGE", "LAST HEARTBEAT", "COMMIT");
        var lines = new ArrayList<String>();
        for (var daemon : shown) {
            table.row(
                    daemon.node(),
                    daemon.host(),
                    daemon.version(),
                    daemon.bridgeLinked() ? "linked" : "NOT LINKED",
                    daemon.lastSign(),
                    daemon.commit());
            if (!daemon.problem().isEmpty()) {
                lines.add(daemon.problem());
            }
        }
        lines.add(0, table.toString());
        return String.join(System.lineSeparator(), lines);
    }
}
