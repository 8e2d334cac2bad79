// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.fake;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.client.BridgeClient.WatchListener;
import io.kmirrord.bridge.truncation.Obstacle;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.testkit.process.Observations;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A bridge in memory. Responds on the calling thread. Partitions are logs with a token, an end offset and a high watermark. A rule can
 * respond to or reject a request first. Thread-safe by one lock.
 */
public final class FakeBridge implements BridgeClient {
    private final Map<TopicIdPartition, FakeLog> logs = new HashMap<>();
    private final Map<UUID, Fence> fences = new HashMap<>();
    private final List<Request> requests = new ArrayList<>();
    private Function<Request, @Nullable Object> rule = request -> null;
    private @Nullable WatchListener listener;
    private Response.@Nullable Hello hello;
    private Obstacle obstacle = Obstacle.NONE;

    /** Sets the result of every truncation check. */
    public synchronized void obstacle(Obstacle result) {
        obstacle = result;
    }

    /** Sets a rule that sees each request first, and returns a Response, an Exception, a future of either, or null for the default response. */
    public synchronized void rule(Function<Request, @Nullable Object> first) {
        rule = first;
    }

    public synchronized FakeLog log(TopicIdPartition partition) {
        return logs.computeIfAbsent(partition, key -> new FakeLog());
    }

    /** Sets the fence of a topic, by its id. */
    public synchronized void fence(UUID topicId, Fence fence) {
        fences.put(topicId, fence);
    }

    /** All requests so far. */
    public synchronized List<Request> requests() {
        return List.copyOf(requests);
    }

    public synchronized <T extends Request> List<T> requests(Class<T> form) {
        return Observations.saw(
                "bridge requests of type " + form.getSimpleName(),
                requests.stream().filter(form::isInstance).map(form::cast).toList());
    }

    public synchronized WatchListener listener() {
        if (listener == null) {
            throw new IllegalStateException("nobody watches");
        }
        return listener;
    }

    @Override
    public synchronized <R extends Response> CompletableFuture<R> send(
            Request request, Class<R> answer, Runnable onReleased) {
        requests.add(request);
        CompletableFuture<R> future = new CompletableFuture<>();
        try {
            Object first = rule.apply(request);
            if (first instanceof CompletableFuture<?> later) {
                onReleased.run();
                return later.thenApply(answer::cast);
            }
            if (first instanceof Exception refusal) {
                throw refusal;
            }
            future.complete(answer.cast(first == null ? ordinary(request) : first));
        } catch (Exception e) {
            future.completeExceptionally(e);
        }
        onReleased.run();
        return future;
    }

    private Response ordinary(Request request) throws BridgeException {
        if (request instanceof Request.Begin begin) {
            return log(begin.partition()).begin();
        }
        if (request instanceof Request.Append append) {
            return log(append.partition()).append(append);
        }
        if (request instanceof Request.RestartAt restart) {
            return log(restart.partition()).restartAt(restart.offset(), restart.expectedEndOffset());
        }
        if (request instanceof Request.SetLogStart start) {
            return log(start.partition()).logStart(start.offset());
        }
        if (request instanceof Request.DescribeLight light) {
            return ordinary(new Request.Describe(light.partitions()));
        }
        if (request instanceof Request.Describe describe) {
            return new Response.Description(
                    1,
                    Map.copyOf(fences),
                    describe.partitions().stream()
                            .map(partition -> log(partition).describe(partition))
                            .toList());
        }
        if (request instanceof Request.DescribeCleanerLimits limits) {
            return new Response.CleanerLimits(
                    Collections.nCopies(limits.partitions().size(), Response.CleanerLimits.NONE));
        }
        if (request instanceof Request.CheckTruncations check) {
            return new Response.Obstacles(
                    Collections.nCopies(check.truncations().size(), obstacle));
        }
        return stopping(request);
    }

    /** Handles the requests of a stop. */
    private Response stopping(Request request) throws BridgeException {
        if (request instanceof Request.Await await) {
            return log(await.partition()).awaited();
        }
        if (request instanceof Request.AbortOpen abort) {
            return log(abort.partition()).aborted();
        }
        if (request instanceof Request.DescribeStop stop) {
            FakeLog log = log(stop.partition());
            return new Response.StopFacts(
                    log.start(), log.end(), false, true, stop.lmo() < log.end(), Response.Marks.NONE);
        }
        if (request instanceof Request.ResetMark mark) {
            return log(mark.partition()).mark();
        }
        if (request instanceof Request.AdvanceFence) {
            return new Response.FenceAdvanced(-1, 1 << 20);
        }
        if (request instanceof Request.EnsureEpoch) {
            return new Response.Written(-1);
        }
        throw new BridgeException(ErrorCode.INVALID_REQUEST, "no answer is set for " + request);
    }

    @Override
    public synchronized void watch(WatchListener follower) {
        listener = follower;
    }

    @Override
    public synchronized CompletableFuture<Response.Hello> hello() {
        return hello == null ? new CompletableFuture<>() : CompletableFuture.completedFuture(hello);
    }

    /** Sets the response to HELLO; null means not connected. */
    public synchronized void hello(Response.@Nullable Hello answer) {
        hello = answer;
    }

    @Override
    public long inFlightBytes() {
        return 0;
    }

    @Override
    public void close() {
        // There is nothing to close.
    }
}
