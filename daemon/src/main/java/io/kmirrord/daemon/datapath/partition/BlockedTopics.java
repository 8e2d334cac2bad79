// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.daemon.datapath.replication.Blockers;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the topics that must not be replicated into, as recorded by the mirror's coordinator. Pure. */
final class BlockedTopics {
    private BlockedTopics() {}

    /** Returns the reason for each blocked topic. */
    static Map<String, Failure> of(StateView view, String mirror, String ownClusterId) {
        Map<String, Failure> blocked = new HashMap<>();
        view.configSyncs(mirror).forEach((key, sync) -> {
            if (sync.remoteStorage()
                    && view.desired(mirror, key.topic()).stream()
                            .anyMatch(desired -> desired.generation() == key.generation())) {
                blocked.put(key.topic(), Blockers.remoteStorage(key.topic()));
            }
        });
        // A cycle that formed while the lineages of its clusters were being written.
        view.lineages(mirror).forEach((topic, lineage) -> {
            List<String> ring = Upstream.ring(lineage.hops(), ownClusterId);
            if (!ring.isEmpty()) {
                blocked.put(topic, new Failure(FailureCode.MIRROR_LOOP, "mirrors " + ring + " and " + mirror));
            }
        });
        return Map.copyOf(blocked);
    }
}
