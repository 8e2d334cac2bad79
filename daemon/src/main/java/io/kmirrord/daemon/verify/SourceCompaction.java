// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.verify;

import io.kmirrord.daemon.sync.configs.ClusterConfigs;
import io.kmirrord.daemon.sync.configs.ConfigAnswer;
import io.kmirrord.daemon.sync.configs.TopicConfigs;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Reads a source topic's configs once for all partitions of a round. For one thread, which the calls block. */
final class SourceCompaction {
    private final ClusterConfigs source;
    private final Map<String, ConfigAnswer> known = new HashMap<>();

    SourceCompaction(ClusterConfigs source) {
        this.source = source;
    }

    /** Returns whether the source compacts a topic. If its configs cannot be read, it may. */
    boolean isPossible(String topic) throws InterruptedException {
        ConfigAnswer before = known.get(topic);
        TopicConfigs configs = (before == null ? read(topic) : before).configs();
        return configs == null || configs.isCompacted();
    }

    /** Returns the configs by which to judge a missing record. Compaction may just have been enabled, so its absence is read again. */
    ConfigAnswer confirmed(String topic) throws InterruptedException {
        ConfigAnswer before = known.get(topic);
        return before != null && before.configs() != null && before.configs().isCompacted() ? before : read(topic);
    }

    private ConfigAnswer read(String topic) throws InterruptedException {
        ConfigAnswer response = Objects.requireNonNull(
                Connections.await(source.read(Set.of(topic))).get(topic));
        known.put(topic, response);
        return response;
    }
}
