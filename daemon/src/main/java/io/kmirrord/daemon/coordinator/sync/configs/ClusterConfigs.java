// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import java.util.Map;
import java.util.Set;

/** Topic configs of one cluster. Thread-safe; blocks. Fails as a whole if the cluster does not respond. */
public interface ClusterConfigs {

    /** Requests the configs of topics; the result has an entry for each. */
    Map<String, ConfigAnswer> read(Set<String> topics);

    /**
     * Changes configs, atomically per topic. Idempotent.
     *
     * @return why topics were not changed; those that were are left out
     */
    Map<String, ConfigRefusal> alter(Map<String, ConfigChange> changes);
}
