// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import io.kmirrord.daemon.coordinator.heartbeat.HeartbeatMonitor;
import io.kmirrord.daemon.coordinator.job.CoordinatorParts;
import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.daemon.coordinator.sync.Denials;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.ReplicaOrder;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reorders replicas, and restores their order when the daemon of the original preferred leader is back. The orders are in the state
 * topic, and the daemon whose broker leads their partition of it restores them. Confined to the queue.
 */
public final class ReplicaOrders {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaOrders.class);

    private static final int STATE_PARTITION = StatePartitions.of(new RecordKey.ReplicaOrder(new UUID(0, 0), 0));

    /** A failover may be waiting for the move, which therefore proceeds without its record after this time. */
    private static final long RECORD_WAIT_MS = 5_000;

    private final CoordinatorParts parts;
    private final HeartbeatMonitor heartbeats;
    private final Restorations restorations = new Restorations();
    private final Map<RecordKey.ReplicaOrder, ReplicaOrder> unwritten = new HashMap<>();
    private int writes;
    private boolean checking;

    public ReplicaOrders(CoordinatorParts parts, HeartbeatMonitor heartbeats) {
        this.parts = parts;
        this.heartbeats = heartbeats;
    }

    /** Records the current orders, as {@code topics} has them, then requests the new orders and their leaders. */
    void move(Map<TopicPartition, List<Integer>> orders, Map<String, DestinationAccess.Topic> topics) {
        parts.queue().then(parts.topic().read(StateView::replicaOrders), (recorded, failure) -> {
            if (recorded == null) {
                warn("read the recorded replica orders", failure);
                return;
            }
            Map<RecordKey.ReplicaOrder, ReplicaOrder> moves = new HashMap<>();
            orders.forEach((name, order) -> {
                DestinationAccess.Topic topic = Objects.requireNonNull(topics.get(name.topic()));
                RecordKey.ReplicaOrder key = new RecordKey.ReplicaOrder(topic.id(), name.partition());
                List<Integer> present = topic.partitions().get(name.partition()).replicas();
                ReplicaOrder earlier = unwritten.containsKey(key) ? unwritten.get(key) : recorded.get(key);
                List<Integer> original = Optional.ofNullable(earlier)
                        .map(stored -> stored.within(present))
                        .filter(stored -> stored.explains(present))
                        .map(ReplicaOrder::original)
                        .orElse(present);
                moves.put(
                        key,
                        new ReplicaOrder(
                                name.topic(),
                                original,
                                present,
                                order,
                                parts.nowMs().getAsLong()));
            });
            unwritten.putAll(moves);
            CompletableFuture<Boolean> written =
                    write(moves).completeOnTimeout(false, RECORD_WAIT_MS, TimeUnit.MILLISECONDS);
            CompletableFuture<Boolean> moved = Calls.start(() -> {
                Calls.await(() -> written);
                return prefer(unchanged(moves, parts.destination().topics(names(moves))));
            });
            parts.queue().then(moved, (done, problem) -> warn("move leadership of " + orders.keySet(), problem));
        });
    }

    /** Kafka has no conditional reassignment, so a move would undo one that has completed during the write. */
    private static Map<TopicPartition, List<Integer>> unchanged(
            Map<RecordKey.ReplicaOrder, ReplicaOrder> moves, Map<String, DestinationAccess.Topic> topics) {
        Map<TopicPartition, List<Integer>> orders = new HashMap<>();
        moves.forEach((key, move) -> {
            DestinationAccess.Partition partition = Restorations.find(key, topics.get(move.topic()));
            if (partition != null && move.explains(partition.replicas())) {
                orders.put(new TopicPartition(move.topic(), key.partition()), move.temporary());
            }
        });
        return orders;
    }

    /** Returns whether the write succeeded. The daemon's main writer would delay stops while the partition is offline. */
    private CompletableFuture<Boolean> write(Map<RecordKey.ReplicaOrder, ReplicaOrder> orders) {
        writes++;
        CompletableFuture<Void> written = parts.probes()
                .write(orders.entrySet().stream()
                        .map(one -> new StateRecord(one.getKey(), one.getValue()))
                        .toList());
        parts.queue().then(written, (done, failure) -> {
            writes--;
            warn("record the replica orders of " + names(orders), failure);
            if (failure == null) {
                orders.forEach(unwritten::remove);
            }
        });
        return written.handle((done, failure) -> failure == null);
    }

    /**
     * Retries failed writes, and restores the orders that are due. Does not block; failures are logged.
     *
     * @param led the partitions of the state topic that the local broker leads
     */
    public void check(Set<Integer> led) {
        if (writes == 0 && !unwritten.isEmpty()) {
            var _ = write(Map.copyOf(unwritten));
        }
        if (!led.contains(STATE_PARTITION)) {
            restorations.reset();
        } else if (!checking) {
            checking = true;
            parts.queue().then(Calls.start(this::facts), (facts, failure) -> {
                checking = false;
                warn("check the recorded replica orders", failure);
                if (facts == null) {
                    restorations.reset();
                } else {
                    restore(facts);
                }
            });
        }
    }

    private record Facts(Map<RecordKey.ReplicaOrder, ReplicaOrder> recorded, DestinationAccess.Described cluster) {}

    /** Blocks, so it does not run on the queue. */
    private Facts facts() {
        Map<RecordKey.ReplicaOrder, ReplicaOrder> recorded =
                Calls.await(() -> parts.topic().read(StateView::replicaOrders));
        return new Facts(recorded, parts.destination().describe(names(recorded)));
    }

    private void restore(Facts facts) {
        long nowNs = parts.nanos().getAsLong();
        Restorations.Due due = restorations.next(
                facts.recorded(),
                facts.cluster(),
                node -> heartbeats.of(node, nowNs).live(),
                nowNs);
        due.restore()
                .forEach((partition, order) -> LOG.info(
                        "restoring the replica order {} of {}: node {} has a working daemon",
                        order,
                        partition,
                        order.get(0)));
        parts.queue()
                .then(
                        Calls.start(() -> prefer(due.restore())),
                        (done, failure) -> warn(
                                "restore the replica order of " + due.restore().keySet(), failure));
        if (!due.forget().isEmpty()) {
            List<StateRecord> tombstones =
                    due.forget().stream().map(key -> new StateRecord(key, null)).toList();
            parts.queue()
                    .then(
                            parts.probes().write(tombstones),
                            (done, failure) -> warn("remove obsolete replica orders", failure));
        }
    }

    /** Blocks, so it does not run on the queue. Returns whether anything was requested. */
    private boolean prefer(Map<TopicPartition, List<Integer>> orders) {
        if (!orders.isEmpty()) {
            parts.destination().prefer(orders);
        }
        return !orders.isEmpty();
    }

    private static Set<String> names(Map<RecordKey.ReplicaOrder, ReplicaOrder> orders) {
        return orders.values().stream().map(ReplicaOrder::topic).collect(Collectors.toSet());
    }

    private void warn(String action, @Nullable Throwable failure) {
        if (failure != null) {
            LOG.warn(
                    "failed to {}: {}",
                    action,
                    Denials.named(Denials.refusal(failure, Permission.ALTER_CLUSTER.onCluster()), parts.writer()));
        }
    }
}
