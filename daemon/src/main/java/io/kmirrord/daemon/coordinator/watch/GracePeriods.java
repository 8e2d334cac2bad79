// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Reports a problem only after its grace period. Confined to one thread; time is an argument. */
final class GracePeriods {
    private static final long NANOS_PER_MS = 1_000_000;

    private final Map<Unowned.Key, Long> since = new HashMap<>();

    /** Records the current problems, and returns those that have outlasted their grace period. */
    List<Unowned> take(List<Unowned> now, long nowNs) {
        Set<Unowned.Key> keys = now.stream().map(Unowned::key).collect(Collectors.toSet());
        since.keySet().retainAll(keys);
        keys.forEach(key -> since.putIfAbsent(key, nowNs));
        return now.stream()
                .filter(one -> nowNs - since.getOrDefault(one.key(), nowNs)
                        >= one.reason().graceMs() * NANOS_PER_MS)
                .toList();
    }
}
