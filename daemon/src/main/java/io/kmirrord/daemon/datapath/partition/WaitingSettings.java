// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.model.view.Shrink;
import io.kmirrord.model.view.StateView;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Finds source configs that shorten retention and are not applied on the destination yet. Pure. */
final class WaitingSettings {
    private static final Set<String> RETENTION = Set.of("cleanup.policy", "retention.bytes", "retention.ms");

    private WaitingSettings() {}

    /** Returns when the newest such config was first seen, by topic. Until that config is due, the source's deletions may be a mistake. */
    static Map<String, Long> of(StateView view, String mirror) {
        Map<String, Long> since = new HashMap<>();
        view.configSyncs(mirror).forEach((key, sync) -> {
            Map<String, Shrink> shrinks = new HashMap<>(sync.shrinks());
            shrinks.keySet().retainAll(RETENTION);
            boolean present = view.desired(mirror, key.topic()).stream()
                    .anyMatch(desired -> desired.generation() == key.generation());
            if (present) {
                shrinks.values().forEach(shrink -> since.merge(key.topic(), shrink.sinceMs(), Math::max));
            }
        });
        return Map.copyOf(since);
    }
}
