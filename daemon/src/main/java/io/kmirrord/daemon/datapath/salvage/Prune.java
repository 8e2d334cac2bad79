// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.salvage;

import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.PruneOutcome;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statetopic.export.SalvageManifest;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes the salvages that an operator has selected. Idempotent: a missing salvage counts as deleted. Blocks. */
final class Prune {
    private static final Logger LOG = LoggerFactory.getLogger(Prune.class);

    private final SalvageStore store;
    private final Map<RecordKey.Salvage, SalvageManifest> present = new HashMap<>();

    /** @param present the salvages on the disk; nothing else is ever deleted, whatever is requested */
    Prune(SalvageStore store, List<SalvageManifest> present) {
        this.store = store;
        present.forEach(manifest -> this.present.put(manifest.key(), manifest));
    }

    /** Deletes the salvages, and returns the outcome record. */
    StateRecord serve(RecordKey.Request key, DaemonRequest.SalvagePruneRequest request) {
        Map<String, String> problems = new TreeMap<>();
        long bytes = 0;
        for (String id : request.salvageIds()) {
            SalvageManifest manifest = present.get(new RecordKey.Salvage(key.mirror(), id));
            try {
                if (manifest != null) {
                    store.delete(manifest);
                    bytes += manifest.value().bytes();
                    LOG.warn("salvage {} of mirror {} was deleted as requested", id, key.mirror());
                }
            } catch (IOException e) {
                LOG.error("salvage {} of mirror {} could not be deleted", id, key.mirror(), e);
                problems.put(id, "cannot delete " + manifest.value().path() + ": " + e);
            }
        }
        int failed = problems.size();
        int deleted = request.salvageIds().size() - failed;
        return new StateRecord(
                new RecordKey.RequestOutcome(key.mirror(), key.requestId()),
                new RecordValue.Outcome(
                        failed == 0,
                        "deleted " + deleted + " of "
                                + Plural.of(request.salvageIds().size(), "salvage"),
                        store.owner().nodeId(),
                        store.nowMs(),
                        new PruneOutcome(OptionalLong.of(bytes), problems).details()));
    }
}
