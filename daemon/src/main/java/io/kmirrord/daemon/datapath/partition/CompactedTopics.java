// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.bridge.wire.Response;
import io.kmirrord.model.view.StateView;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Finds the topics that are compacted on the destination. Thread-safe. */
final class CompactedTopics {
    private static final String POLICY = "cleanup.policy";

    private final Map<String, Boolean> described = new ConcurrentHashMap<>();
    /** By mirror: topics whose policy was synced from the source, which is recorded before the config is altered. */
    private final Map<String, Set<String>> recorded = new ConcurrentHashMap<>();

    /** Records the local broker's description of its logs. */
    void described(Response.Description description) {
        for (Response.PartitionDescription log : description.partitions()) {
            described.put(log.topicName(), log.compacted());
        }
    }

    void forget(Set<String> topics) {
        topics.forEach(described::remove);
    }

    /** Applies the recorded configs of a mirror's topics. */
    void recorded(StateView view, String mirror) {
        Set<String> compacted = new HashSet<>();
        view.configSyncs(mirror).forEach((key, sync) -> {
            if (sync.set().getOrDefault(POLICY, "").contains("compact")) {
                compacted.add(key.topic());
            }
        });
        recorded.put(mirror, Set.copyOf(compacted));
    }

    /** Returns whether a topic's log was compacted in its last description. */
    boolean isCompacted(String topic) {
        return described.getOrDefault(topic, false);
    }

    /** Returns whether a topic is compacted, or may be so soon. */
    boolean mayBeCompacted(String mirror, String topic) {
        return isCompacted(topic) || recorded.getOrDefault(mirror, Set.of()).contains(topic);
    }
}
