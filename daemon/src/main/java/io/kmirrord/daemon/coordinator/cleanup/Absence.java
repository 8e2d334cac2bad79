// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.cleanup;

import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.daemon.coordinator.job.SourceCalls;
import io.kmirrord.daemon.coordinator.sync.configs.ClusterConfigs;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigAnswer;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigRefusal;
import io.kmirrord.daemon.threads.Calls;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The topics that the clusters have reported as unknown when they were requested by name. A listing would not do, because it also
 * omits topics that the principal may not describe. Immutable.
 *
 * @param destination by name, the topic's id, or empty if there is none. A name without a response is left out
 */
record Absence(Map<String, Optional<UUID>> destination, Set<String> onBothClusters) {
    static final Absence UNKNOWN = new Absence(Map.of(), Set.of());

    /** Queries both clusters, if a record depends on them. Blocks, and fails as {@link Calls} says. */
    static Absence read(ObsoleteRecords records, DestinationAccess local, SourceCalls source) {
        Set<String> gone = new HashSet<>(records.forgettable());
        Set<String> names = new HashSet<>(gone);
        names.addAll(records.unclaimed());
        if (names.isEmpty()) {
            return UNKNOWN;
        }
        DestinationAccess.Described described = local.describe(Set.copyOf(names));
        names.removeAll(described.unreadable().keySet());
        Map<String, Optional<UUID>> destination = new HashMap<>();
        names.forEach(name -> destination.put(
                name, Optional.ofNullable(described.topics().get(name)).map(DestinationAccess.Topic::id)));
        gone.retainAll(names);
        gone.removeAll(described.topics().keySet());
        if (!gone.isEmpty()) {
            ClusterConfigs configs = source.admin().configs();
            Map<String, ConfigAnswer> responses = configs.read(Set.copyOf(gone));
            gone.removeIf(name -> !isMissing(responses.get(name)));
        }
        return new Absence(destination, gone);
    }

    private static boolean isMissing(@Nullable ConfigAnswer response) {
        ConfigRefusal refusal = response == null ? null : response.refusal();
        return refusal != null && refusal.kind() == ConfigRefusal.Kind.MISSING;
    }

    /** Returns whether the destination is known to lack the topic with this name and id. */
    boolean onDestination(String name, UUID id) {
        return destination.containsKey(name) && !Optional.of(id).equals(destination.get(name));
    }
}
