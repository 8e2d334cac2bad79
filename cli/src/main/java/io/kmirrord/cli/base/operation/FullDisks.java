// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.operation;

import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.model.assessment.FindingCode;
import io.kmirrord.model.assessment.MirrorReports;
import io.kmirrord.model.view.CheckOutcome;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Names the log directories that stop a mirror's replication. Pure; on the view's thread. */
public final class FullDisks {
    private FullDisks() {}

    /** Returns why a start would not replicate, from the heartbeats of these nodes. */
    public static Optional<CheckOutcome.Rejected> beforeStart(StateView view, Set<Integer> nodes) {
        List<String> full = new ArrayList<>();
        new TreeMap<>(view.heartbeats()).forEach((node, heartbeat) -> {
            if (nodes.contains(node)) {
                new TreeMap<>(heartbeat.bridge().lowDirs())
                        .forEach((dir, floor) -> full.add(dir + " on broker " + node + " (floor " + floor + " bytes)"));
            }
        });
        return full.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new CheckOutcome.Rejected(
                                FindingCode.DISK_LOW.name(),
                                "disk.floor.bytes would stop replication into " + Texts.some(full)
                                        + "; free disk space, or lower disk.floor.bytes in bridge.properties and restart the broker"));
    }

    /** Returns the directories of a running mirror, for a command whose wait has timed out. */
    static Optional<String> of(StateView view, String mirror) {
        return Optional.ofNullable(view.newestSyncReports(mirror).get(MirrorReports.DISKS))
                .map(report -> report.skipped().stream().map(Skipped::name).toList())
                .filter(names -> !names.isEmpty())
                .map(names -> "disk.floor.bytes stops replication into " + Texts.some(names) + " ["
                        + FindingCode.DISK_LOW + "]: " + FindingCode.DISK_LOW.remedy(mirror));
    }
}
