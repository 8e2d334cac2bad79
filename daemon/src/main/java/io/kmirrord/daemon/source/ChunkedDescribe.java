// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TopicIdPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Describes many partitions, one chunk after the other, so that no response exceeds the frame size. */
public final class ChunkedDescribe {
    private static final int MOST_PARTITIONS = 500;

    private final BridgeClient bridge;
    private final Map<UUID, Fence> fences = new HashMap<>();
    private final List<Response.PartitionDescription> described = new ArrayList<>();
    private long viewOffset = Long.MAX_VALUE;

    private ChunkedDescribe(BridgeClient bridge) {
        this.bridge = bridge;
    }

    /**
     * Returns the description of {@link io.kmirrord.bridge.wire.Request.DescribeLight}. Thread-safe; does not block.
     *
     * @return fails if any chunk does
     */
    public static CompletableFuture<Response.Description> withoutEpochs(
            BridgeClient bridge, List<TopicIdPartition> partitions) {
        return new ChunkedDescribe(bridge).describe(partitions);
    }

    private CompletableFuture<Response.Description> describe(List<TopicIdPartition> remaining) {
        List<TopicIdPartition> chunk = remaining.subList(0, Math.min(MOST_PARTITIONS, remaining.size()));
        return BridgeReads.describeLight(bridge, chunk)
                .thenCompose(response -> take(response, remaining, chunk.size()));
    }

    private CompletableFuture<Response.Description> take(
            Response.Description response, List<TopicIdPartition> remaining, int count) {
        viewOffset = Math.min(viewOffset, response.viewOffset());
        // The newest response decides, also if a topic has lost its fence.
        remaining.subList(0, count).forEach(partition -> fences.remove(partition.topicId()));
        fences.putAll(response.fences());
        described.addAll(response.partitions());
        if (count == remaining.size()) {
            return CompletableFuture.completedFuture(new Response.Description(viewOffset, fences, described));
        }
        return describe(remaining.subList(count, remaining.size()));
    }
}
