// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TopicIdPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * Describes many partitions, one chunk after the other. A bridge before 0.6.0 sends each log's whole leader epoch history, so a
 * single response could exceed its frame size.
 */
public final class ChunkedDescribe {
    private static final int MOST_PARTITIONS = 500;
    /** About 1 MB of a response. */
    private static final long EPOCHS_PER_CHUNK = 100_000;

    private static final int SHRINK_FACTOR = 8;

    private final BridgeClient bridge;
    private final Map<UUID, Fence> fences = new HashMap<>();
    private final List<Response.PartitionDescription> described = new ArrayList<>();
    private long viewOffset = Long.MAX_VALUE;

    private ChunkedDescribe(BridgeClient bridge) {
        this.bridge = bridge;
    }

    /**
     * Returns the description without leader epoch histories. Thread-safe; does not block.
     *
     * @return fails if any chunk does. Of a partition that exceeds the frame size alone, it has only the fence
     */
    public static CompletableFuture<Response.Description> withoutEpochs(
            BridgeClient bridge, List<TopicIdPartition> partitions) {
        return new ChunkedDescribe(bridge).describe(partitions, MOST_PARTITIONS);
    }

    private CompletableFuture<Response.Description> describe(List<TopicIdPartition> remaining, int most) {
        List<TopicIdPartition> chunk = remaining.subList(0, Math.min(most, remaining.size()));
        return BridgeReads.describeLight(bridge, chunk)
                .thenApply(Optional::of)
                .exceptionallyCompose(problem -> BridgeReads.isRejection(problem, ErrorCode.FRAME_TOO_LARGE)
                        ? tooLarge(chunk)
                        : CompletableFuture.failedFuture(problem))
                .thenCompose(response -> response.isPresent()
                        ? take(response.get(), remaining, chunk.size())
                        : describe(remaining, Math.max(1, chunk.size() / SHRINK_FACTOR)));
    }

    /** Returns nothing if the chunk can be divided. A single partition reports the failure when its own effects describe it. */
    private CompletableFuture<Optional<Response.Description>> tooLarge(List<TopicIdPartition> chunk) {
        if (chunk.size() > 1) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        // A partition that does not exist brings only its topic's fence.
        TopicIdPartition absent = new TopicIdPartition(chunk.get(0).topicId(), Integer.MAX_VALUE);
        return BridgeReads.describeLight(bridge, List.of(absent)).thenApply(Optional::of);
    }

    private CompletableFuture<Response.Description> take(
            Response.Description response, List<TopicIdPartition> remaining, int count) {
        viewOffset = Math.min(viewOffset, response.viewOffset());
        // The newest response decides, also if a topic has lost its fence.
        remaining.subList(0, count).forEach(partition -> fences.remove(partition.topicId()));
        fences.putAll(response.fences());
        response.partitions().forEach(log -> described.add(light(log)));
        if (count == remaining.size()) {
            return CompletableFuture.completedFuture(new Response.Description(viewOffset, fences, described));
        }
        long epochs = response.partitions().stream()
                .mapToLong(log -> log.epochs().size())
                .sum();
        long fitting = Math.max(1, count * EPOCHS_PER_CHUNK / Math.max(1, epochs));
        return describe(remaining.subList(count, remaining.size()), (int)
                Math.min(fitting, Math.min(2 * count, MOST_PARTITIONS)));
    }

    private static Response.PartitionDescription light(Response.PartitionDescription log) {
        return new Response.PartitionDescription(
                log.partition(),
                log.topicName(),
                log.leader(),
                log.leaderEpoch(),
                log.partitionEpoch(),
                log.logStartOffset(),
                log.logEndOffset(),
                log.highWatermark(),
                log.lastStableOffset(),
                List.of(),
                log.replicas(),
                log.cleanerCheckpoint(),
                log.usableDiskBytes(),
                log.segmentBytes(),
                log.compacted(),
                log.moving(),
                log.barrierPending(),
                log.openTransactions());
    }
}
