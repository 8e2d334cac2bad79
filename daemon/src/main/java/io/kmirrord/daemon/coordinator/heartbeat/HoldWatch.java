// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.heartbeat;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.model.settings.Names;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.HeldTopics;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statetopic.Health;
import io.kmirrord.statetopic.StateTopic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the topics that the local broker leads and that an unfinished switchover or a failover keeps read-only, and the moved clients. Both are in the metadata log,
 * which neither {@code mirrorctl} nor the other cluster can read. Confined to its queue, except for {@link #start}.
 */
public final class HoldWatch {
    private static final Logger LOG = LoggerFactory.getLogger(HoldWatch.class);

    private static final Duration CHECK_EVERY = Duration.ofMillis(500);

    /** Released holds stay, so a response can be large, and checks are rare while nothing is held. */
    private static final long IDLE_MS = 30_000;

    /** For this long after a hold request or a stop, every check is made. */
    private static final long ALERT_MS = 10_000;

    /** Keeps a heartbeat far below the size limit of a record. */
    private static final int MOST = 1_000;

    private final EventQueue queue;
    private final BridgeClient bridge;
    private final StateTopic topic;
    private final LongSupplier nowMs;
    private final Map<TopicIdPartition, String> led = new HashMap<>();
    private List<HeldTopics> held = List.of();
    private List<HeldTopics> unclosed = List.of();
    private List<String> moved = List.of();
    private long requestedMs;
    private long checkedMs;
    private boolean checking;

    /** @param nowMs wall clock */
    public HoldWatch(EventQueue queue, BridgeClient bridge, StateTopic topic, LongSupplier nowMs) {
        this.queue = queue;
        this.bridge = bridge;
        this.topic = topic;
        this.nowMs = nowMs;
    }

    /** Starts the checks, which end with the queue. To be called once. */
    public void start() {
        topic.listen(new StateTopic.Listener() {
            @Override
            public void changed(StateView view, List<StateRecord> records) {
                if (records.stream().anyMatch(HoldWatch::mayChangeHolds)) {
                    queue.post(() -> requestedMs = nowMs.getAsLong());
                }
            }

            @Override
            public void health(Health health) {
                // The holds do not depend on the state topic.
            }
        });
        queue.repeat(this::check, CHECK_EVERY);
    }

    /** The stop of a reverse mirror ends a move. */
    private static boolean mayChangeHolds(StateRecord record) {
        return record.value() instanceof DaemonRequest.HoldRequest
                || (record.value() instanceof RecordValue.MirrorTopic desired && desired.desired() == Desired.STOPPED);
    }

    /** Records whether the local broker leads a partition of the named topic. */
    public void leadership(TopicIdPartition partition, String name, boolean leads) {
        if (!leads) {
            led.remove(partition);
        } else if (led.put(partition, name) == null) {
            checkedMs = 0;
        }
    }

    /** Returns the result of the last check. */
    public List<HeldTopics> topics() {
        return Stream.concat(held.stream(), unclosed.stream()).toList();
    }

    /** Takes the topics that stay open after their failover, and checks the holds, which a failover may have changed. Thread-safe. */
    public void failedOver(List<HeldTopics> open) {
        queue.post(() -> {
            unclosed = open;
            requestedMs = nowMs.getAsLong();
        });
    }

    /** Returns the listeners and principals whose clients were moved at the last check, sorted. */
    public List<String> moved() {
        return moved;
    }

    private void check() {
        long now = nowMs.getAsLong();
        boolean idle = held.isEmpty() && Math.abs(now - requestedMs) > ALERT_MS;
        if (checking || (idle && Math.abs(now - checkedMs) < IDLE_MS)) {
            return;
        }
        checking = true;
        checkedMs = now;
        Map<TopicIdPartition, String> partitions = new HashMap<>(led);
        queue.then(bridge.send(new Request.DescribeMove(), Response.Move.class), (move, problem) -> {
            if (move == null) {
                LOG.debug("cannot read the moved clients", problem);
            } else {
                moved = move.clients().stream().sorted().toList();
            }
        });
        // The fences first: a reverse mirror that stops releases the hold in the same write.
        queue.then(
                bridge.send(new Request.Describe(List.of()), Response.Description.class)
                        .thenCompose(
                                description -> bridge.send(new Request.DescribeHolds(List.of()), Response.Holds.class)
                                        .thenApply(seen -> held(partitions, seen.holds(), description.fences()))),
                (found, problem) -> {
                    checking = false;
                    if (found == null) {
                        LOG.debug("cannot read the holds", problem);
                    } else {
                        held = found;
                    }
                });
    }

    /** Returns the topics that have a hold and no fence of a running mirror, by switchover. */
    static List<HeldTopics> held(Map<TopicIdPartition, String> led, Map<UUID, Hold> holds, Map<UUID, Fence> fences) {
        SortedMap<String, Hold> byTopic = new TreeMap<>();
        led.forEach((partition, name) -> {
            Hold hold = holds.get(partition.topicId());
            Fence fence = fences.get(partition.topicId());
            if (hold != null
                    && hold.step() != Hold.Step.RELEASED
                    && (fence == null || fence.phaseOf(partition.partition()) == Phase.STOPPED)) {
                byTopic.put(name, hold);
            }
        });
        Map<Hold, List<String>> byHold = new TreeMap<>(Comparator.comparing(Hold::toText));
        byTopic.entrySet().stream()
                .limit(MOST)
                .forEach(one -> byHold.computeIfAbsent(one.getValue(), hold -> new ArrayList<>())
                        .add(one.getKey()));
        return byHold.entrySet().stream()
                .map(one -> new HeldTopics(
                        // An unreadable hold names no mirror, and readers would reject the whole heartbeat.
                        Names.isMirror(one.getKey().mirror()) ? one.getKey().mirror() : "unknown",
                        one.getKey().destination(),
                        !one.getKey().isPending() || one.getKey().isOfFailover(),
                        one.getValue(),
                        one.getKey().isOfFailover()))
                .toList();
    }
}
