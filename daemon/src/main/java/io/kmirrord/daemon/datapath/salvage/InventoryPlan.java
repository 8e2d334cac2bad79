// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.salvage;

import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statetopic.export.SalvageManifest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Records to write so that the state topic lists the salvages on this node's disk. Pure. */
final class InventoryPlan {
    private InventoryPlan() {}

    /**
     * Contents of the state topic.
     *
     * @param salvages of all nodes
     * @param prunes requested from this node
     */
    record Seen(
            Map<RecordKey.Salvage, RecordValue.Salvage> salvages,
            Map<RecordKey.Request, DaemonRequest.SalvagePruneRequest> prunes) {
        static Seen of(StateView view, int nodeId, long nowMs) {
            return new Seen(view.salvages(), view.openRequests(DaemonRequest.SalvagePruneRequest.class, nodeId, nowMs));
        }
    }

    /**
     * Announces salvages that the topic lacks or lists at another location, and tombstones those that this node announced but no longer
     * has.
     *
     * @param salvages as listed in the topic
     * @param present manifests on the disk, read after the topic
     */
    static List<StateRecord> announcements(
            Map<RecordKey.Salvage, RecordValue.Salvage> salvages, List<SalvageManifest> present, int nodeId) {
        List<StateRecord> writes = new ArrayList<>();
        Map<RecordKey.Salvage, RecordValue.Salvage> here = new HashMap<>();
        for (SalvageManifest manifest : present) {
            here.put(manifest.key(), manifest.value());
            if (!manifest.value().equals(salvages.get(manifest.key()))) {
                writes.add(manifest.record());
            }
        }
        salvages.forEach((key, value) -> {
            if (value.nodeId() == nodeId && !here.containsKey(key)) {
                writes.add(new StateRecord(key, null));
            }
        });
        return writes;
    }
}
