// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.statetopic.kafka.Problems;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Retries reads that the bridge rejects while its earlier responses are in transit. Thread-safe; does not block. */
public final class BridgeReads {
    private static final long FIRST_BACKOFF_MS = 10;
    private static final long LAST_BACKOFF_MS = 5_120;

    private BridgeReads() {}

    /** Sends a request that changes nothing. The result fails as the request does, but with OVERLOADED only after about 10 s. */
    public static <R> CompletableFuture<R> retried(Supplier<CompletableFuture<R>> request) {
        return retried(request, FIRST_BACKOFF_MS);
    }

    private static <R> CompletableFuture<R> retried(Supplier<CompletableFuture<R>> request, long backoffMs) {
        return request.get()
                .exceptionallyCompose(problem ->
                        isRejection(problem, ErrorCode.OVERLOADED) && backoffMs <= LAST_BACKOFF_MS
                                ? after(backoffMs).thenCompose(waited -> retried(request, 2 * backoffMs))
                                : CompletableFuture.failedFuture(problem));
    }

    /** Completes after a delay in milliseconds, on a shared timer thread: a dependent action must not block. */
    public static CompletableFuture<Void> after(long delayMs) {
        return CompletableFuture.runAsync(
                () -> {}, CompletableFuture.delayedExecutor(delayMs, TimeUnit.MILLISECONDS, Runnable::run));
    }

    /** Sends DESCRIBE_LIGHT. */
    public static CompletableFuture<Response.Description> describeLight(
            BridgeClient bridge, List<TopicIdPartition> partitions) {
        return retried(() -> bridge.send(new Request.DescribeLight(partitions), Response.Description.class));
    }

    /** Returns whether a failure is the bridge's rejection with a code. */
    public static boolean isRejection(Throwable problem, ErrorCode code) {
        return Problems.unwrap(problem) instanceof BridgeException rejection && rejection.code() == code;
    }
}
