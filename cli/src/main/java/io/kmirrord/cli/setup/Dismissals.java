// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import io.kmirrord.model.settings.Precaution;
import java.util.List;
import java.util.Map;

/**
 * The readiness items and broker keys whose risk the operator has accepted. Immutable.
 *
 * @param settings of the mirror in its file and in the cluster, because {@code mirrorctl config} changes only the latter
 */
record Dismissals(List<Map<String, String>> settings) {
    boolean has(Precaution item) {
        return settings.stream().anyMatch(one -> Precaution.dismissed(one).contains(item));
    }

    boolean hasKey(String key) {
        return key.equals(BrokerChanges.AUTO_CREATE)
                ? has(Precaution.AUTO_CREATE)
                : has(Precaution.BROKER_SETTINGS)
                        || settings.stream()
                                .anyMatch(one -> Precaution.dismissedKeys(one).contains(key));
    }
}
