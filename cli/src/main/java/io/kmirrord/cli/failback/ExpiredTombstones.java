// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failback;

import io.kmirrord.bridge.truncation.Obstacle;
import io.kmirrord.bridge.truncation.Truncation;
import io.kmirrord.cli.base.cluster.TopicLookup;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.TombstoneHistory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * The tombstone retention of the active cluster since its failover. Immutable.
 *
 * @param histories of the compacted topics, by their names on that cluster
 */
public record ExpiredTombstones(Direction direction, Map<String, TombstoneHistory> histories) {
    /** Reads what the active cluster's coordinators have recorded. Call it on the view's thread. */
    public static ExpiredTombstones recorded(Direction direction, StateView view) {
        return new ExpiredTombstones(
                direction,
                direction.pending().stream()
                        .collect(Collectors.toMap(
                                MirrorTopic::name, topic -> TombstoneHistory.afterStop(view, topic.desired()))));
    }

    /** Adds the current configs. Blocks for some seconds at most. */
    public ExpiredTombstones observed(TopicLookup active, long nowMs) {
        Map<String, TombstoneHistory> current = new HashMap<>(histories);
        active.configs(histories.keySet())
                .forEach((topic, configs) ->
                        current.computeIfPresent(topic, (name, history) -> history.observed(configs::get, nowMs)));
        return new ExpiredTombstones(direction, current);
    }

    /** Returns the returned cluster's partitions whose deadline has passed, unless the active cluster's cleaners have not reached the stop. Blocks. */
    public Set<TopicPartition> partitions(TopicLookup active, long nowMs) {
        record Late(TopicPartition partition, long sinceMs) {}
        Map<Truncation, Late> late = new HashMap<>();
        for (MirrorTopic topic : direction.pending()) {
            TombstoneHistory history = histories.getOrDefault(topic.name(), TombstoneHistory.NONE);
            for (TopicPartition partition : direction.returned().partitionsOf(topic)) {
                int number = partition.partition();
                long since = history.reachedMs(topic.contactMs(number));
                if (topic.contactMs(number) > 0 && topic.lmo(number) > 0 && nowMs > history.deadlineMs(since)) {
                    late.put(
                            new Truncation(
                                    Objects.requireNonNull(topic.desired().topicId()), number, topic.openedAt(number)),
                            new Late(partition, since));
                }
            }
        }
        active.obstacles(List.copyOf(late.keySet()))
                .forEach((truncation, found) -> late.computeIfPresent(
                        truncation,
                        (key, one) -> found.writtenAfter(one.sinceMs()).kind() == Obstacle.Kind.NONE ? null : one));
        return late.values().stream().map(Late::partition).collect(Collectors.toSet());
    }
}
