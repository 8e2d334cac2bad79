// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.assessment;

import io.kmirrord.statemachine.view.BridgeCondition;
import io.kmirrord.statemachine.view.RecordValue;
import io.kmirrord.statemachine.view.Skipped;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Derives the finding about failed hooks and missing features. Pure.
 *
 * @param byNode of the working daemons
 */
public record DegradedBridges(Map<Integer, BridgeCondition> byNode) {
    static final String SUBJECT = "bridges";

    /** Returns a mirror's reports, and one about the bridges if any is degraded. */
    public Map<String, RecordValue.SyncReport> addedTo(Map<String, RecordValue.SyncReport> reports) {
        List<Skipped> items = new ArrayList<>();
        new TreeMap<>(byNode).forEach((node, bridge) -> {
            bridge.failedHooks().forEach(hook -> items.add(item("hook", "hook " + hook + " failed on node " + node)));
            bridge.unavailable()
                    .forEach(feature -> items.add(item("feature", "node " + node + " lacks '" + feature + "'")));
        });
        Map<String, RecordValue.SyncReport> all = new HashMap<>(reports);
        MirrorReports.add(all, SUBJECT, items);
        return all;
    }

    /** Returns the finding, if there is one. */
    public List<Finding> findings() {
        return MirrorReports.findings(addedTo(Map.of()));
    }

    private static Skipped item(String kind, String name) {
        return new Skipped(kind, name, FindingCode.BRIDGE_DEGRADED.name(), "degrades the storage bridge");
    }
}
