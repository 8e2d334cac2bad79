// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.cluster;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.config.TopicConfig;

/** Reads {@code min.insync.replicas} of destination topics. */
final class MinInSync {
    private MinInSync() {}

    /** See {@link TopicLookup#minInSync}. */
    static Map<String, Integer> of(Map<String, Map<String, String>> topics) {
        Map<String, Integer> found = new HashMap<>();
        topics.forEach((topic, configs) -> {
            String minimum = configs.get(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG);
            if (minimum != null) {
                found.put(topic, Integer.valueOf(minimum.trim()));
            }
        });
        return found;
    }
}
