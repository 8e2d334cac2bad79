// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import io.kmirrord.model.view.BridgeCondition;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Rehearsal;
import io.kmirrord.model.view.Skipped;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Derives a mirror's reports from the reports of the working daemons about their own nodes. Pure.
 *
 * @param bridges by node
 */
public record NodeReports(Map<Integer, BridgeCondition> bridges, Rehearsals rehearsals) {
    static final String BRIDGES = "bridges";

    /** Returns a mirror's reports, and those about degraded bridges and lasting faults if there are any. */
    public Map<String, RecordValue.SyncReport> addedTo(Map<String, RecordValue.SyncReport> reports) {
        return addedTo(reports, Rehearsal.Fault::lasting);
    }

    /** Does the same with a choice of the faults. */
    public Map<String, RecordValue.SyncReport> addedTo(
            Map<String, RecordValue.SyncReport> reports, Predicate<Rehearsal.Fault> faults) {
        Map<String, RecordValue.SyncReport> all = new HashMap<>(reports);
        MirrorReports.add(all, BRIDGES, degradations());
        MirrorReports.add(all, Rehearsals.SUBJECT, rehearsals.items(faults));
        return all;
    }

    /** Returns the findings of these reports alone. */
    public List<Finding> findings() {
        return MirrorReports.findings(addedTo(Map.of()));
    }

    private List<Skipped> degradations() {
        List<Skipped> items = new ArrayList<>();
        new TreeMap<>(bridges).forEach((node, bridge) -> {
            bridge.failedHooks().forEach(hook -> items.add(item("hook", "hook " + hook + " failed on node " + node)));
            bridge.unavailable()
                    .forEach(feature -> items.add(item("feature", "node " + node + " lacks '" + feature + "'")));
        });
        return items;
    }

    private static Skipped item(String kind, String name) {
        return new Skipped(kind, name, FindingCode.BRIDGE_DEGRADED.name(), "degrades the storage bridge");
    }
}
