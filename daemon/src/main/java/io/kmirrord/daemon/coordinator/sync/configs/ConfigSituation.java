// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import io.kmirrord.model.settings.ConfigSettings;
import io.kmirrord.model.view.RecordValue.ConfigSync;
import java.util.Map;

/**
 * Input of a decision about a topic's configs. Immutable.
 *
 * @param supportsUncleanElection the mirror's setting, for reports
 * @param memory the configs synced in the topic's current generation, under any coordinator
 * @param largeBatches a batch of the source is larger than a segment on the destination
 * @param refused the values that the destination recently rejected, by key
 * @param nowMs wall clock
 */
public record ConfigSituation(
        String topic,
        TopicConfigs source,
        TopicConfigs here,
        ConfigSettings settings,
        boolean supportsUncleanElection,
        ConfigSync memory,
        boolean largeBatches,
        Map<String, RefusedValue> refused,
        long nowMs) {
    public ConfigSituation {
        refused = Map.copyOf(refused);
    }
}
