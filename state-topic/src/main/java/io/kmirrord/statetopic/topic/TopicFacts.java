// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.topic;

import java.util.Map;

/**
 * Description of an existing topic. Immutable.
 *
 * @param replicas of the partition that has the fewest
 * @param configs the effective configs, including the brokers' defaults
 */
record TopicFacts(String name, int partitions, int replicas, Map<String, String> configs) {
    TopicFacts {
        configs = Map.copyOf(configs);
    }

    String config(String key) {
        return configs.getOrDefault(key, "unknown");
    }
}
