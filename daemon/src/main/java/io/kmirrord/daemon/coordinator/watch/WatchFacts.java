// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.StateName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Input of the watchdog from the view. Immutable.
 *
 * @param settled topics that were settled before and whose desired state is the same; nothing else is read for them
 * @param generations of the newest state, by partition, of the topics
 * @param stopped partitions whose newest state is STOPPED
 */
record WatchFacts(
        List<WatchedTopic> watched,
        Set<WatchedTopic> settled,
        Map<PartitionId, Long> generations,
        Set<PartitionId> stopped) {

    /**
     * A topic with a desired state, STOPPED included.
     *
     * @param stop its desired state is STOPPED: until it has stopped, each partition needs an actor (hazards.md#dead-daemon)
     */
    record WatchedTopic(
            String mirror, String topic, @Nullable UUID topicId, long generation, boolean stop) {}

    WatchFacts {
        watched = List.copyOf(watched);
        settled = Set.copyOf(settled);
        generations = Map.copyOf(generations);
        stopped = Set.copyOf(stopped);
    }

    /**
     * Reads a view, on its thread.
     *
     * @param settled topics that need no further action; they can accumulate indefinitely
     */
    static WatchFacts read(StateView view, Collection<String> mirrors, Set<WatchedTopic> settled) {
        List<WatchedTopic> watched = new ArrayList<>();
        Set<WatchedTopic> still = new HashSet<>();
        Set<UUID> ids = new HashSet<>();
        for (String mirror : mirrors) {
            view.topics(mirror).values().forEach(own -> {
                WatchedTopic one = new WatchedTopic(
                        mirror,
                        own.topic(),
                        own.topicId(),
                        own.desired().generation(),
                        own.desired().state() == Desired.STOPPED);
                if (settled.contains(one)) {
                    still.add(one);
                    return;
                }
                watched.add(one);
                if (own.topicId() != null) {
                    ids.add(own.topicId());
                }
            });
        }
        Map<PartitionId, Long> generations = new HashMap<>();
        Set<PartitionId> stopped = new HashSet<>();
        for (PartitionId id : view.partitions()) {
            if (ids.contains(id.topicId())) {
                view.partition(id).ifPresent(state -> {
                    generations.put(id, state.id().generation());
                    if (state.state() == StateName.STOPPED) {
                        stopped.add(id);
                    }
                });
            }
        }
        return new WatchFacts(watched, still, generations, stopped);
    }

    Set<String> topics() {
        Set<String> topics = new TreeSet<>();
        watched.forEach(topic -> topics.add(topic.topic()));
        return topics;
    }

    boolean isStopped(WatchedTopic topic, PartitionId partition) {
        return topic.stop()
                && stopped.contains(partition)
                && generations.getOrDefault(partition, -1L) >= topic.generation();
    }

    /**
     * Returns whether a topic whose desired state is STOPPED needs no further action, because all its partitions are stopped or it was
     * deleted.
     */
    boolean isSettled(WatchedTopic topic, DestinationAccess.@Nullable Topic there) {
        if (!topic.stop()) {
            return false;
        }
        if (there == null || !there.id().equals(topic.topicId())) {
            return lived(topic);
        }
        return there.partitions().stream()
                .allMatch(
                        partition -> isStopped(topic, new PartitionId(topic.mirror(), there.id(), partition.number())));
    }

    /** Returns whether any partition of a topic ever had a state. */
    boolean lived(WatchedTopic topic) {
        return generations.keySet().stream()
                .anyMatch(
                        id -> id.mirror().equals(topic.mirror()) && id.topicId().equals(topic.topicId()));
    }
}
