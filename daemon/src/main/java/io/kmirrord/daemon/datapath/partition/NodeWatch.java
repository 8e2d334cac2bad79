// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.daemon.threads.EventQueue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the WATCH stream and reports changes. A lost connection counts as the loss of every leadership; the next snapshot restores them.
 * Confined to its queue.
 */
public final class NodeWatch implements BridgeClient.WatchListener {
    private static final Logger LOG = LoggerFactory.getLogger(NodeWatch.class);

    private final EventQueue queue;
    private final Consumer<List<LocalLeadership>> listener;
    private final Map<TopicIdPartition, LocalLeadership> led = new HashMap<>();
    private volatile boolean connected;

    /** @param listener receives the leaderships that changed, each partition once; called on the queue */
    public NodeWatch(EventQueue queue, Consumer<List<LocalLeadership>> listener) {
        this.queue = queue;
        this.listener = listener;
    }

    @Override
    public void onUpdate(Response.WatchUpdate update) {
        queue.post(() -> updated(update));
    }

    @Override
    public void onDisconnected() {
        queue.post(this::disconnected);
    }

    private void updated(Response.WatchUpdate update) {
        if (!connected) {
            connected = true;
            LOG.info("bridge connected; the node holds metadata up to offset {}", update.metadataOffset());
        }
        Map<TopicIdPartition, LocalLeadership> changes = new HashMap<>();
        if (update.snapshot()) {
            Set<TopicIdPartition> gone = new HashSet<>(led.keySet());
            update.changed().forEach(replica -> gone.remove(replica.partition()));
            gone.forEach(partition -> changes.put(partition, lost(partition)));
        }
        for (Response.LocalReplica replica : update.changed()) {
            int epoch = replica.leader() ? replica.leaderEpoch() : LocalLeadership.NOT_LED;
            changes.put(replica.partition(), new LocalLeadership(replica.partition(), replica.topicName(), epoch));
        }
        update.removed().forEach(partition -> changes.put(partition, lost(partition)));
        report(changes);
    }

    /** Returns whether the stream from the bridge is open. Thread-safe. */
    public boolean isConnected() {
        return connected;
    }

    private LocalLeadership lost(TopicIdPartition partition) {
        LocalLeadership known = led.get(partition);
        return new LocalLeadership(partition, known == null ? "" : known.topic(), LocalLeadership.NOT_LED);
    }

    private void disconnected() {
        if (connected) {
            connected = false;
            LOG.warn("bridge connection lost; retrying indefinitely");
        }
        Map<TopicIdPartition, LocalLeadership> changes = new HashMap<>();
        led.keySet().forEach(partition -> changes.put(partition, lost(partition)));
        report(changes);
    }

    private void report(Map<TopicIdPartition, LocalLeadership> changes) {
        List<LocalLeadership> news = new ArrayList<>();
        changes.forEach((partition, now) -> {
            if (now.leaderEpoch() == LocalLeadership.NOT_LED) {
                if (led.remove(partition) != null) {
                    news.add(now);
                }
            } else if (!now.equals(led.put(partition, now))) {
                news.add(now);
            }
        });
        if (!news.isEmpty()) {
            listener.accept(news);
        }
    }
}
