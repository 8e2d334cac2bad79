// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.replication;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.daemon.shard.EventQueue;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Requests the high watermarks that no append response will bring, in one request for all waiting partitions. One
 * request at a time. Confined to the shard's queue.
 */
final class HighWatermarks {
    private static final int MAX_PARTITIONS = 500;

    private final EventQueue queue;
    private final BridgeClient bridge;
    private boolean asking;

    HighWatermarks(EventQueue queue, BridgeClient bridge) {
        this.queue = queue;
        this.bridge = bridge;
    }

    private record Requested(CopyRunner runner, long attempt) {}

    /** Asks for those of the first runners that wait. Returns them: the others have their turn before them next time. */
    List<CopyRunner> poll(Collection<CopyRunner> runners) {
        if (asking) {
            return List.of();
        }
        Map<TopicIdPartition, Requested> requested = new HashMap<>();
        for (CopyRunner runner : runners) {
            Progress progress = runner.progress();
            if (progress != null && progress.wantsHighWatermark() && requested.size() < MAX_PARTITIONS) {
                requested.put(runner.target().partition(), new Requested(runner, runner.attempt()));
            }
        }
        if (requested.isEmpty()) {
            return List.of();
        }
        asking = true;
        Request request = new Request.Describe(List.copyOf(requested.keySet()));
        queue.then(bridge.send(request, Response.Description.class), (description, problem) -> {
            asking = false;
            // Without an answer the next poll asks again, and WATCH reports a lost connection.
            if (description != null) {
                report(description, requested);
            }
        });
        return requested.values().stream().map(Requested::runner).toList();
    }

    private static void report(Response.Description description, Map<TopicIdPartition, Requested> requested) {
        for (Response.PartitionDescription partition : description.partitions()) {
            Requested who = requested.get(partition.partition());
            // Under a later leader, the high watermark may cover the local writes that follow a failover.
            if (who != null && partition.leaderEpoch() <= who.runner().target().leaderEpoch()) {
                who.runner().handle(new CopyEvent.HighWatermark(who.attempt(), partition.highWatermark()));
            }
        }
    }
}
