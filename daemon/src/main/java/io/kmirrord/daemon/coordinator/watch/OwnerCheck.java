// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import io.kmirrord.daemon.coordinator.heartbeat.NodeHealth;
import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.statemachine.PartitionId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Finds partitions without an actor. Pure; how long it lasts is judged by {@link GracePeriods}. */
final class OwnerCheck {
    private OwnerCheck() {}

    /**
     * @param destination the topics of {@code facts} that exist
     * @param health of the daemon beside a node
     */
    static List<Unowned> of(
            WatchFacts facts, Map<String, DestinationAccess.Topic> destination, IntFunction<NodeHealth> health) {
        List<Unowned> found = new ArrayList<>();
        for (WatchFacts.WatchedTopic watched : facts.watched()) {
            DestinationAccess.Topic topic = destination.get(watched.topic());
            if (topic == null || !topic.id().equals(watched.topicId())) {
                if (!watched.stop() && !facts.lived(watched)) {
                    found.add(new Unowned(
                            watched.mirror(),
                            watched.topic(),
                            -1,
                            Unowned.Reason.NOT_CREATED,
                            "the topic does not exist on the destination yet"));
                }
                continue;
            }
            for (DestinationAccess.Partition partition : topic.partitions()) {
                Unowned one = check(facts, watched, topic, partition, health);
                if (one != null) {
                    found.add(one);
                }
            }
        }
        return found;
    }

    private static @Nullable Unowned check(
            WatchFacts facts,
            WatchFacts.WatchedTopic watched,
            DestinationAccess.Topic topic,
            DestinationAccess.Partition partition,
            IntFunction<NodeHealth> health) {
        PartitionId id = new PartitionId(watched.mirror(), topic.id(), partition.number());
        if (facts.isStopped(watched, id)) {
            return null;
        }
        int leader = partition.leader();
        if (leader < 0) {
            return found(
                    watched,
                    partition,
                    Unowned.Reason.NO_LEADER,
                    "it has no leader; replicas: " + partition.replicas() + ", in sync: " + partition.inSync());
        }
        NodeHealth state = health.apply(leader);
        if (state.kind() == NodeHealth.Kind.SILENT) {
            return found(
                    watched,
                    partition,
                    Unowned.Reason.DAEMON_SILENT,
                    "its leader is node " + leader + ", and " + state.text());
        }
        if (state.kind() == NodeHealth.Kind.NOT_LINKED) {
            return found(
                    watched,
                    partition,
                    Unowned.Reason.BRIDGE_NOT_LINKED,
                    "its leader is node " + leader + ", and " + state.text());
        }
        Long generation = facts.generations().get(id);
        if (generation == null || generation < watched.generation()) {
            return found(
                    watched,
                    partition,
                    Unowned.Reason.NOT_TAKEN_UP,
                    "its leader is node " + leader + ", whose daemon has recorded no state for generation "
                            + watched.generation() + "; check that daemon's log");
        }
        return null;
    }

    private static Unowned found(
            WatchFacts.WatchedTopic watched,
            DestinationAccess.Partition partition,
            Unowned.Reason reason,
            String text) {
        return new Unowned(watched.mirror(), watched.topic(), partition.number(), reason, text);
    }
}
