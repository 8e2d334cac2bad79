// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.server;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.WireVersion;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Operations that record their requests in execution order and respond according to a script. Thread-safe. */
final class FakeOperations implements BridgeOperations {
    /** Responds to a request, or throws the exception that the test specifies. */
    interface Script {
        Response answer(Request request) throws Exception;
    }

    final Queue<Request> ran = new ConcurrentLinkedQueue<>();
    final Queue<Integer> woken = new ConcurrentLinkedQueue<>();
    final List<Consumer<Response.WatchUpdate>> watchers = new CopyOnWriteArrayList<>();
    private final AtomicInteger watchesToRefuse = new AtomicInteger();
    private volatile Script script = FakeOperations::byDefault;

    void script(Script next) {
        script = next;
    }

    @Override
    public Response handle(Request request) throws BridgeException {
        if (!(request instanceof Request.Hello)) {
            ran.add(request);
        }
        try {
            return request instanceof Request.Hello ? byDefault(request) : script.answer(request);
        } catch (BridgeException | RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public Response append(Request.Append request, Consumer<Runnable> wakeUps) throws BridgeException {
        Response response = handle(request);
        wakeUps.accept(() -> woken.add(request.partition().partition()));
        return response;
    }

    /** Rejects the given number of subsequent watches. */
    void refuseWatches(int count) {
        watchesToRefuse.set(count);
    }

    @Override
    public AutoCloseable watch(Consumer<Response.WatchUpdate> sink) throws BridgeException {
        if (watchesToRefuse.getAndDecrement() > 0) {
            throw new BridgeException(ErrorCode.UNSUPPORTED_BROKER, "not linked");
        }
        watchers.add(sink);
        sink.accept(new Response.WatchUpdate(true, 1, -1, List.of(), List.of()));
        return () -> watchers.remove(sink);
    }

    @Override
    public String topicName(UUID topicId) {
        return "topic-" + topicId.getLeastSignificantBits();
    }

    static Response byDefault(Request request) throws BridgeException {
        if (request instanceof Request.Hello hello) {
            int version = WireVersion.negotiate(hello.minVersion(), hello.maxVersion());
            return new Response.Hello(
                    version,
                    "0.1.0",
                    "4.4.0",
                    "cluster",
                    1,
                    Set.of(Response.Role.BROKER),
                    "4.4",
                    List.of(),
                    true,
                    true);
        }
        if (request instanceof Request.Append append) {
            long end = append.expectedEndOffset() + 1;
            return new Response.Appended(end, end, end);
        }
        if (request instanceof Request.Await await) {
            return new Response.Awaited(await.minHighWatermark(), await.minHighWatermark());
        }
        if (request instanceof Request.Describe) {
            return new Response.Description(7, Map.of(), List.of());
        }
        throw new BridgeException(ErrorCode.NOT_LEADER, "no script for " + request);
    }
}
