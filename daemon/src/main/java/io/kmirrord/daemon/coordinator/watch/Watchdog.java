// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import io.kmirrord.daemon.coordinator.heartbeat.HeartbeatMonitor;
import io.kmirrord.daemon.coordinator.heartbeat.NodeHealth;
import io.kmirrord.daemon.coordinator.job.CoordinatorParts;
import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.CpuShare;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks that every partition of this daemon's mirrors has an actor until it is stopped as desired, and moves leaderships away from nodes
 * without a working daemon. A partition of the state topic is moved by the daemon that it moves to, because no other daemon is responsible
 * for a dead one. Confined to the queue.
 */
public final class Watchdog {
    private static final Logger LOG = LoggerFactory.getLogger(Watchdog.class);

    private final CoordinatorParts parts;
    private final HeartbeatMonitor heartbeats;
    private final ReplicaOrders replicaOrders;
    private final GracePeriods gracePeriods = new GracePeriods();
    private final LeaderMoves moves = new LeaderMoves();
    /** Stopped topics that are not described again, because their state is final. */
    private Set<WatchFacts.WatchedTopic> settled = Set.of();

    private List<Unowned> unowned = List.of();
    private Map<String, Integer> expected = Map.of();
    private boolean checking;
    private String problem = "";
    private final CpuShare share = new CpuShare();

    public Watchdog(CoordinatorParts parts, HeartbeatMonitor heartbeats, ReplicaOrders replicaOrders) {
        this.parts = parts;
        this.heartbeats = heartbeats;
        this.replicaOrders = replicaOrders;
    }

    public List<Unowned> unowned() {
        return unowned;
    }

    /** Returns the last known partition count of each mirror on the destination, without stopped topics. */
    public Map<String, Integer> expected() {
        return expected;
    }

    /** Returns the time until the next check: longer if there are thousands of partitions. */
    public Duration pause() {
        return share.pause(parts.timing().watch());
    }

    /** Checks once, unless the previous check is still running; {@code then} runs when it is done. */
    public void check(Set<String> mirrors, Runnable then) {
        if (checking) {
            return;
        }
        checking = true;
        Set<WatchFacts.WatchedTopic> known = settled;
        parts.queue().then(parts.topic().read(view -> WatchFacts.read(view, mirrors, known)), (facts, failure) -> {
            if (facts == null) {
                failed(failure, then);
                return;
            }
            Set<String> names = new TreeSet<>(facts.topics());
            names.add(parts.stateTopic());
            parts.queue().then(Calls.start(() -> parts.destination().topics(names)), (topics, refused) -> {
                if (topics == null) {
                    failed(refused, then);
                } else {
                    checking = false;
                    problem = "";
                    share.run(() -> seen(facts, topics));
                    then.run();
                }
            });
        });
    }

    private void failed(@Nullable Throwable failure, Runnable then) {
        checking = false;
        String text = String.valueOf(failure == null ? null : failure.getMessage());
        if (!text.equals(problem)) {
            LOG.warn("cannot monitor the partitions: {}", text);
            problem = text;
        }
        then.run();
    }

    private void seen(WatchFacts facts, Map<String, DestinationAccess.Topic> topics) {
        long now = parts.nanos().getAsLong();
        DestinationAccess.Topic state = topics.get(parts.stateTopic());
        List<Unowned> found = gracePeriods.take(OwnerCheck.of(facts, topics, node -> heartbeats.of(node, now)), now);
        log(found);
        unowned = List.copyOf(found);
        expected = count(facts, topics);
        Set<WatchFacts.WatchedTopic> all = new HashSet<>(facts.settled());
        facts.watched().stream()
                .filter(watched -> facts.isSettled(watched, topics.get(watched.topic())))
                .forEach(all::add);
        settled = Set.copyOf(all);
        List<LeaderMoves.Candidate> candidates = new ArrayList<>(ofStateTopic(state, now));
        for (Unowned one : found) {
            boolean atDaemon =
                    one.reason() == Unowned.Reason.DAEMON_SILENT || one.reason() == Unowned.Reason.BRIDGE_NOT_LINKED;
            DestinationAccess.Topic topic = topics.get(one.topic());
            if (atDaemon && topic != null) {
                candidates.add(new LeaderMoves.Candidate(
                        new TopicPartition(one.topic(), one.partition()),
                        topic.partitions().get(one.partition())));
            }
        }
        move(moves.next(candidates, node -> heartbeats.of(node, now).live(), now), topics);
    }

    private static Map<String, Integer> count(WatchFacts facts, Map<String, DestinationAccess.Topic> topics) {
        Map<String, Integer> counts = new TreeMap<>();
        for (WatchFacts.WatchedTopic watched : facts.watched()) {
            if (watched.stop()) {
                continue;
            }
            DestinationAccess.Topic topic = topics.get(watched.topic());
            counts.merge(
                    watched.mirror(), topic == null ? 0 : topic.partitions().size(), Integer::sum);
        }
        return counts;
    }

    private List<LeaderMoves.Candidate> ofStateTopic(DestinationAccess.@Nullable Topic topic, long now) {
        List<LeaderMoves.Candidate> mine = new ArrayList<>();
        if (topic != null) {
            for (DestinationAccess.Partition partition : topic.partitions()) {
                NodeHealth leader = partition.leader() < 0 ? null : heartbeats.of(partition.leader(), now);
                boolean broken = leader != null
                        && (leader.kind() == NodeHealth.Kind.SILENT || leader.kind() == NodeHealth.Kind.NOT_LINKED);
                OptionalInt successor = LeaderMoves.successor(
                        partition, node -> heartbeats.of(node, now).live());
                if (broken && successor.isPresent() && successor.getAsInt() == parts.nodeId()) {
                    mine.add(
                            new LeaderMoves.Candidate(new TopicPartition(topic.name(), partition.number()), partition));
                }
            }
        }
        return mine;
    }

    private void move(Map<TopicPartition, List<Integer>> orders, Map<String, DestinationAccess.Topic> topics) {
        if (orders.isEmpty()) {
            return;
        }
        orders.forEach((partition, order) -> LOG.warn(
                "moving leadership of {} to node {}: the current leader has no working daemon",
                partition,
                order.get(0)));
        replicaOrders.move(orders, topics);
    }

    private void log(List<Unowned> now) {
        Set<Unowned.Key> before = unowned.stream().map(Unowned::key).collect(Collectors.toSet());
        List<Unowned> fresh =
                now.stream().filter(one -> !before.contains(one.key())).toList();
        Unowned.summary(fresh).forEach(LOG::warn);
        if (!unowned.isEmpty() && now.isEmpty()) {
            LOG.info("every partition that needs an actor has one again");
        }
    }
}
