// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.rescue;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TopicIdPartition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The replicas of the local broker, as the bridge last reported them. Thread-safe. */
final class LocalReplicas implements BridgeClient.WatchListener {
    private final Map<TopicIdPartition, Response.LocalReplica> replicas = new HashMap<>();
    private final CompletableFuture<Void> known = new CompletableFuture<>();

    @Override
    public synchronized void onUpdate(Response.WatchUpdate update) {
        if (update.snapshot()) {
            replicas.clear();
        }
        update.changed().forEach(replica -> replicas.put(replica.partition(), replica));
        update.removed().forEach(replicas::remove);
        known.complete(null);
    }

    @Override
    public void onDisconnected() {
        // The replicas are kept: an empty list would be reported as "nothing is fenced".
    }

    /** Completes with the first report. */
    CompletableFuture<Void> known() {
        return known;
    }

    synchronized List<Response.LocalReplica> all() {
        return List.copyOf(replicas.values());
    }
}
