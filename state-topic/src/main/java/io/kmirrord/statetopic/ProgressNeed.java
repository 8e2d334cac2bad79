// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic;

import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.Recorded;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The reports that a reader needs from the progress topic. Immutable.
 *
 * @param topicIds the topics of interest, by mirror
 * @param leaderEpochs the partitions for which older reports are searched, each with the lowest leader epoch of a report that ends the
 *     search: a former leader's daemon can still be writing
 * @param daemons the last heartbeats
 */
public record ProgressNeed(
        Map<String, Set<UUID>> topicIds, Map<PartitionId, Integer> leaderEpochs, List<Daemon> daemons) {

    /**
     * Locates the last reports of a daemon.
     *
     * @param heartbeatMs wall clock of the daemon
     */
    public record Daemon(int nodeId, long heartbeatMs) {
        /** Returns one for each heartbeat. Runs on the view's thread. */
        public static List<Daemon> all(StateView view) {
            return view.heartbeats().entrySet().stream()
                    .map(node -> new Daemon(node.getKey(), node.getValue().atMs()))
                    .toList();
        }
    }

    public ProgressNeed {
        topicIds = Map.copyOf(topicIds);
        leaderEpochs = Map.copyOf(leaderEpochs);
        daemons = List.copyOf(daemons);
    }

    /** Returns the need for the topics with matching names of a mirror, or of all mirrors for null. Runs on the view's thread. */
    public static ProgressNeed of(StateView view, @Nullable String mirror, Predicate<String> topics) {
        Map<String, Set<UUID>> topicIds = new HashMap<>();
        for (String name : mirror == null ? view.mirrors() : List.of(mirror)) {
            Set<UUID> ids = new HashSet<>();
            for (StateView.DesiredTopic topic : view.topics(name).values()) {
                if (topic.topicId() != null && topics.test(topic.topic())) {
                    ids.add(topic.topicId());
                }
            }
            topicIds.put(name, ids);
        }
        Map<PartitionId, Integer> leaderEpochs = new HashMap<>();
        for (PartitionId id : view.partitions()) {
            if (topicIds.getOrDefault(id.mirror(), Set.of()).contains(id.topicId())) {
                view.partition(id).ifPresent(state -> leaderEpochs.put(id, lowestEpoch(state)));
            }
        }
        return new ProgressNeed(topicIds, leaderEpochs, Daemon.all(view));
    }

    /** Returns the need for the last known offsets of partitions, from any leader. */
    public static ProgressNeed offsetsOf(Collection<PartitionId> partitions, List<Daemon> daemons) {
        Map<String, Set<UUID>> topicIds = new HashMap<>();
        Map<PartitionId, Integer> leaderEpochs = new HashMap<>();
        for (PartitionId id : partitions) {
            topicIds.computeIfAbsent(id.mirror(), mirror -> new HashSet<>()).add(id.topicId());
            leaderEpochs.put(id, -1);
        }
        return new ProgressNeed(topicIds, leaderEpochs, daemons);
    }

    /** A stop raises the epoch. Its loss needs only the source's end offset, of which any report is a lower bound. */
    private static int lowestEpoch(Recorded state) {
        return state.position() == null ? state.id().leaderEpoch() : -1;
    }

    /** Returns whether the partition belongs to a topic of interest. */
    public boolean includes(PartitionId id) {
        return topicIds.getOrDefault(id.mirror(), Set.of()).contains(id.topicId());
    }
}
