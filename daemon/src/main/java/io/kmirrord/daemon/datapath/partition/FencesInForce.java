// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.daemon.source.ChunkedDescribe;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Waits until the local broker has seen changes of fences in the metadata log. At most one request to the bridge is in flight, regardless
 * of how many partitions wait. Thread-safe.
 */
final class FencesInForce {
    private static final Executor SOON = CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS, Runnable::run);

    private final BridgeClient bridge;
    private List<Waiting> waiting = new ArrayList<>();
    private boolean asking;

    private record Waiting(TopicIdPartition partition, long metadataOffset, CompletableFuture<Void> done) {}

    FencesInForce(BridgeClient bridge) {
        this.bridge = bridge;
    }

    /**
     * Completes when the broker's view of the metadata reaches an offset.
     *
     * @param partition whose fence was changed at that offset
     */
    CompletableFuture<Void> at(TopicIdPartition partition, long metadataOffset) {
        Waiting one = new Waiting(partition, metadataOffset, new CompletableFuture<>());
        synchronized (this) {
            waiting.add(one);
            if (asking) {
                return one.done();
            }
            asking = true;
        }
        ask(partition);
        return one.done();
    }

    private void ask(TopicIdPartition partition) {
        // A topic name keeps the response small. Without one, it contains every fence.
        var _ = ChunkedDescribe.withoutEpochs(bridge, List.of(partition)).whenComplete(this::answered);
    }

    private void answered(Response.@Nullable Description description, @Nullable Throwable problem) {
        List<Waiting> ended = new ArrayList<>();
        TopicIdPartition next;
        synchronized (this) {
            List<Waiting> still = new ArrayList<>();
            for (Waiting one : waiting) {
                boolean over = description == null || description.viewOffset() >= one.metadataOffset();
                (over ? ended : still).add(one);
            }
            waiting = still;
            asking = !still.isEmpty();
            next = asking ? still.get(0).partition() : null;
        }
        if (next != null) {
            SOON.execute(() -> ask(next));
        }
        for (Waiting one : ended) {
            if (problem == null) {
                one.done().complete(null);
            } else {
                one.done().completeExceptionally(problem);
            }
        }
    }
}
