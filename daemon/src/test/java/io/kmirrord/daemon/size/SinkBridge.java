// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.size;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TopicIdPartition;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A bridge to logs that discard their records: each accepts one record, and then ends at offset 1. Responds on its own thread. Thread-safe.
 */
final class SinkBridge implements BridgeClient {
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private final Map<TopicIdPartition, Long> ends = new ConcurrentHashMap<>();
    private final AtomicInteger begun = new AtomicInteger();

    /** The number of partitions whose replication has started. */
    int begun() {
        return begun.get();
    }

    /** Logs that have their record. */
    int filled() {
        return ends.size();
    }

    @Override
    public <R extends Response> CompletableFuture<R> send(Request request, Class<R> answer, Runnable onReleased) {
        return CompletableFuture.supplyAsync(
                () -> {
                    onReleased.run();
                    return answer.cast(answer(request));
                },
                thread);
    }

    private Response answer(Request request) {
        if (request instanceof Request.Begin begin) {
            begun.incrementAndGet();
            return new Response.Begun(1, 0, end(begin.partition()), end(begin.partition()), -1);
        }
        if (request instanceof Request.Append append) {
            ends.put(append.partition(), 1L);
            return new Response.Appended(1, 1, 1);
        }
        if (request instanceof Request.DescribeLight describe) {
            Map<UUID, Fence> fences = new HashMap<>();
            describe.partitions()
                    .forEach(one -> fences.put(
                            one.topicId(), new Fence(Copies.MIRROR, 1, Phase.MIRRORING, -1, new TreeMap<>())));
            return new Response.Description(1, fences, java.util.List.of());
        }
        throw new java.util.concurrent.CompletionException(
                new BridgeException(ErrorCode.INVALID_REQUEST, "a copy that goes on needs no " + request));
    }

    private long end(TopicIdPartition partition) {
        return ends.getOrDefault(partition, 0L);
    }

    @Override
    public void watch(WatchListener listener) {
        // An engine does not watch leaderships: its caller reports them.
        throw new UnsupportedOperationException("leaderships are given by the program");
    }

    @Override
    public CompletableFuture<Response.Hello> hello() {
        return new CompletableFuture<>();
    }

    @Override
    public long inFlightBytes() {
        return 0;
    }

    @Override
    public void close() {
        thread.shutdown();
    }
}
