// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.heartbeat;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.model.view.FencedTopic;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statetopic.StateTopic;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the fenced topics that the local broker leads and whose start the state topic has lost. {@code mirrorctl} cannot read
 * fences, so it would otherwise report a complete failover without them. Confined to its queue, except for {@link #start}.
 */
public final class ForgottenFences {
    private static final Logger LOG = LoggerFactory.getLogger(ForgottenFences.class);
    private static final Duration CHECK_EVERY = Duration.ofSeconds(1);

    /** Both limits keep a heartbeat far below the size limit of a record. */
    private static final int MOST_PER_MIRROR = 100;

    private static final int MOST = 1_000;

    private final EventQueue queue;
    private final BridgeClient bridge;
    private final StateTopic topic;
    private final Map<TopicIdPartition, String> led = new HashMap<>();
    private List<FencedTopic> forgotten = List.of();
    private boolean due;
    private boolean checking;

    public ForgottenFences(EventQueue queue, BridgeClient bridge, StateTopic topic) {
        this.queue = queue;
        this.bridge = bridge;
        this.topic = topic;
    }

    /** Starts the checks, which end with the queue. To be called once. */
    public void start() {
        queue.repeat(this::check, CHECK_EVERY);
    }

    /** Records whether the local broker leads a partition of the named topic. */
    public void leadership(TopicIdPartition partition, String name, boolean leads) {
        if (leads) {
            led.put(partition, name);
            due = true;
        } else {
            led.remove(partition);
        }
    }

    /** Returns the result of the last check, sorted. */
    public List<FencedTopic> topics() {
        return forgotten;
    }

    /** A daemon stops all work when the state topic loses records, so only a new leadership can add a topic. */
    private void check() {
        if (checking || (!due && forgotten.isEmpty())) {
            return;
        }
        due = false;
        checking = true;
        Map<TopicIdPartition, String> partitions = new HashMap<>(led);
        queue.then(
                bridge.send(new Request.Describe(List.of()), Response.Description.class)
                        .thenApply(description -> fenced(partitions, description.fences()))
                        .thenCompose(fenced -> topic.read(view -> forgotten(fenced, view))),
                (found, problem) -> {
                    checking = false;
                    if (found == null) {
                        LOG.debug("cannot compare the fences with the state topic; retrying", problem);
                        due = true;
                    } else {
                        forgotten = found;
                    }
                });
    }

    private static Set<FencedTopic> fenced(Map<TopicIdPartition, String> partitions, Map<UUID, Fence> fences) {
        Set<FencedTopic> fenced =
                new TreeSet<>(Comparator.comparing(FencedTopic::mirror).thenComparing(FencedTopic::topic));
        partitions.forEach((partition, name) -> {
            Fence fence = fences.get(partition.topicId());
            if (fence != null && fence.phaseOf(partition.partition()) != Phase.STOPPED) {
                fenced.add(new FencedTopic(fence.mirror(), name, fence.generation()));
            }
        });
        return fenced;
    }

    private static List<FencedTopic> forgotten(Set<FencedTopic> fenced, StateView view) {
        Map<String, Integer> counts = new HashMap<>();
        return fenced.stream()
                .filter(one -> one.isForgotten(view) && counts.merge(one.mirror(), 1, Integer::sum) <= MOST_PER_MIRROR)
                .limit(MOST)
                .toList();
    }
}
