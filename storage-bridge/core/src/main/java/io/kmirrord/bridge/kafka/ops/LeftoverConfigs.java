// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.bridge.kafka.CompactionHold;
import io.kmirrord.bridge.rpo.ConfirmedTimes;
import io.kmirrord.bridge.rpo.Limit;
import io.kmirrord.bridge.wire.Fence;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;

/** Tracks for how long the configs of deleted topics have been unchanged. Confined to one thread; time is an argument. */
final class LeftoverConfigs {
    /** Known replicas and cleaner limits are removed with their topic, by {@link ReplicaKeeper}. */
    private static final List<String> PREFIXES = List.of(
            Fence.CONFIG_PREFIX,
            UsedEpochs.CONFIG_PREFIX,
            Hold.CONFIG_PREFIX,
            CompactionHold.CONFIG_PREFIX,
            Limit.CONFIG_PREFIX,
            ConfirmedTimes.CONFIG_PREFIX);

    private static final Pattern TOPIC_ID = Pattern.compile("[A-Za-z0-9_-]{22}");

    private final Duration delay;
    private Map<Leftover, Long> sinceNs = Map.of();

    /** All configs of a deleted topic. A topic that returns with this id gets a new generation, and so another value. */
    record Leftover(Uuid topicId, Map<String, String> configs) {
        static Leftover read(Uuid topicId, CleanerLimitRecords.Stored stored) {
            Map<String, String> configs = new TreeMap<>();
            for (String prefix : PREFIXES) {
                String value = stored.value(prefix + topicId);
                if (value != null) {
                    configs.put(prefix + topicId, value);
                }
            }
            return new Leftover(topicId, configs);
        }

        /** Returns the keys to remove, given the controller's own state, which is ahead of every image. */
        Set<String> removable(Predicate<Uuid> exists, CleanerLimitRecords.Stored stored) {
            return exists.test(topicId) || !equals(read(topicId, stored)) ? Set.of() : configs.keySet();
        }
    }

    LeftoverConfigs(Duration delay) {
        this.delay = delay;
    }

    /** Takes the configs and topics of one metadata image, and returns the leftovers whose delay is over. */
    List<Leftover> due(Map<String, String> configs, Predicate<Uuid> exists, long nowNs) {
        Map<Leftover, Long> found = new HashMap<>();
        configs.keySet().stream()
                .flatMap(key -> PREFIXES.stream().filter(key::startsWith).map(prefix -> key.substring(prefix.length())))
                .filter(TOPIC_ID.asMatchPredicate())
                .map(Uuid::fromString)
                .filter(exists.negate())
                .map(topicId -> Leftover.read(topicId, configs::get))
                .forEach(leftover -> found.put(leftover, sinceNs.getOrDefault(leftover, nowNs)));
        sinceNs = found;
        return found.entrySet().stream()
                .filter(one -> Duration.ofNanos(nowNs - one.getValue()).compareTo(delay) >= 0)
                .map(Map.Entry::getKey)
                .toList();
    }
}
