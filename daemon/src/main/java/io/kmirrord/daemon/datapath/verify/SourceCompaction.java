// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.verify;

import io.kmirrord.daemon.coordinator.sync.configs.ClusterConfigs;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigAnswer;
import io.kmirrord.daemon.coordinator.sync.configs.TopicConfigs;
import io.kmirrord.daemon.threads.Calls;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads the configs of source topics together, once for all partitions of a round. For one thread, which the calls block. */
final class SourceCompaction {
    private final ClusterConfigs source;
    private final Supplier<List<String>> upcoming;
    private final Map<String, ConfigAnswer> known = new HashMap<>();

    /** @param upcoming the topics that are compared next */
    SourceCompaction(ClusterConfigs source, Supplier<List<String>> upcoming) {
        this.upcoming = upcoming;
        this.source = source;
    }

    /** Returns whether the source compacts a topic. If its configs cannot be read, it may. */
    boolean isPossible(String topic) throws InterruptedException {
        TopicConfigs configs = configs(topic);
        return configs == null || configs.isCompacted();
    }

    /** Returns whether a topic's configs can be read, and say that the source compacts it. */
    boolean isCertain(String topic) throws InterruptedException {
        TopicConfigs configs = configs(topic);
        return configs != null && configs.isCompacted();
    }

    private @Nullable TopicConfigs configs(String topic) throws InterruptedException {
        if (!known.containsKey(topic)) {
            Set<String> topics = new HashSet<>(upcoming.get());
            topics.add(topic);
            topics.removeIf(known::containsKey);
            known.putAll(Connections.await(Calls.start(() -> source.read(topics))));
        }
        return Objects.requireNonNull(known.get(topic)).configs();
    }

    /** Returns the configs by which to judge a missing record. Compaction may just have been enabled, so its absence is read again. */
    ConfigAnswer confirmed(String topic) throws InterruptedException {
        ConfigAnswer before = known.get(topic);
        return before != null && before.configs() != null && before.configs().isCompacted() ? before : read(topic);
    }

    private ConfigAnswer read(String topic) throws InterruptedException {
        ConfigAnswer response = Connections.read(source, topic);
        known.put(topic, response);
        return response;
    }
}
