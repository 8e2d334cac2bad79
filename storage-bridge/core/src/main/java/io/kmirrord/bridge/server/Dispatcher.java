// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.server;

import io.kmirrord.bridge.wire.BodyBuffer;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Frames;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs requests on the bridge's pools, in order per partition. Truncations, requests that wait for replicas, and requests that wait for a
 * controller each have their own pool. Thread-safe. Threads are never interrupted ({@link BridgeOperations}).
 */
final class Dispatcher {
    private static final Logger LOG = LoggerFactory.getLogger(Dispatcher.class);

    /** This many calls can be batched into one request to the controller. */
    private static final int CONTROLLER_THREADS = 64;

    private final BridgeOperations operations;
    private final ServerCounters counters;
    private final AuditLog auditLog;
    private final int maxInFlight;
    private final PartitionQueues queues = new PartitionQueues();
    private final ThreadPoolExecutor operationPool;
    private final ThreadPoolExecutor waitPool;
    private final ThreadPoolExecutor truncationPool;
    private final ThreadPoolExecutor controllerPool;
    private final LogLimiter limiter = new LogLimiter(LOG, System::nanoTime);
    private final WakeUps wakeUps = new WakeUps(limiter);
    /** Submitted and not started, in order. Confined to the I/O loop. */
    private final Queue<Submitted> submitted = new ArrayDeque<>();

    private volatile boolean closed;

    private record Submitted(Connection connection, long correlationId, Request request, BodyBuffer body) {}

    Dispatcher(ServerConfig config, BridgeOperations operations, ServerCounters counters, AuditLog auditLog) {
        this.operations = operations;
        this.auditLog = auditLog;
        this.counters = counters;
        this.maxInFlight = config.maxRequestsInFlight();
        this.operationPool = BridgeThreads.pool("op", config.operationThreads());
        this.waitPool = BridgeThreads.pool("wait", config.waitThreads());
        this.truncationPool = BridgeThreads.pool("truncate", config.operationThreads());
        this.controllerPool = BridgeThreads.pool("controller", CONTROLLER_THREADS);
    }

    /**
     * Submits a request, on the I/O loop. The body is released when the request is executed, rejected or dropped. A small append waits for
     * {@link #startSubmitted}, so that it cannot finish before the rest of its round has been read. Does not block.
     */
    void submit(Connection connection, long correlationId, Request request, BodyBuffer body) {
        counters.requestsTotal.incrementAndGet();
        int inFlight = counters.requestsInFlight.incrementAndGet();
        if (inFlight > maxInFlight) {
            String message =
                    inFlight + " requests in flight; accepted: max.requests.in.flight " + maxInFlight + "; retry later";
            finish(connection, correlationId, body, new Response.Refused(ErrorCode.OVERLOADED, maxInFlight, message));
            return;
        }
        Submitted next = new Submitted(connection, correlationId, request, body);
        if (WakeUps.covers(request)) {
            submitted.add(next);
        } else {
            startSubmitted();
            start(next, false);
        }
    }

    /** Starts the small appends that were submitted. The I/O loop calls it whenever it stops reading from a connection. */
    void startSubmitted() {
        // A single append is not a round, and under an RPO limit of 0 a producer waits for its followers.
        boolean sharesWakeUp = submitted.size() > 1;
        if (sharesWakeUp) {
            submitted.forEach(each -> wakeUps.expect());
        }
        while (!submitted.isEmpty()) {
            start(submitted.remove(), sharesWakeUp);
        }
    }

    private void start(Submitted next, boolean sharesWakeUp) {
        Consumer<Runnable> wake = sharesWakeUp ? wakeUps::defer : Runnable::run;
        PartitionQueues.Job job = new PartitionQueues.Job(
                poolOf(next.request()),
                () -> run(next.connection(), next.correlationId(), next.request(), next.body(), wake),
                problem -> notStarted(next.connection(), next.correlationId(), next.body(), problem));
        queues.submit(next.request().orderedBy(), sharesWakeUp ? job.followedBy(wakeUps::finished) : job);
    }

    private ThreadPoolExecutor poolOf(Request request) {
        if (request.isForController() || request instanceof Request.CheckControllers) {
            return controllerPool;
        }
        if (request instanceof Request.Truncate) {
            // It must neither delay appends, nor queue behind the barriers that wait for a frozen follower.
            return truncationPool;
        }
        boolean waits = request instanceof Request.Await
                || request instanceof Request.RestartAt
                || request instanceof Request.CheckTruncations;
        return waits ? waitPool : operationPool;
    }

    private void run(
            Connection connection, long correlationId, Request request, BodyBuffer body, Consumer<Runnable> wake) {
        if (closed || !connection.isOpen()) {
            // The client has disconnected and its successor may be active, so the request is not executed.
            release(body);
            return;
        }
        if (request instanceof Request.Watch) {
            watch(connection, correlationId, body);
            return;
        }
        if (connection.outputFull()
                && (request instanceof Request.Read
                        || request instanceof Request.Describe
                        || request instanceof Request.DescribeLight)) {
            String message = "earlier responses have not been read; read them, then retry";
            finish(connection, correlationId, body, new Response.Refused(ErrorCode.OVERLOADED, -1, message));
            return;
        }
        long startedNs = System.nanoTime();
        Response response = carryOut(request, wake);
        if (auditLog.isDue(connection.user(), request, startedNs)) {
            audit(connection, request, response, startedNs);
        }
        finish(connection, correlationId, body, response);
    }

    private Response carryOut(Request request, Consumer<Runnable> wake) {
        try {
            Response response = WakeUps.covers(request)
                    ? operations.append((Request.Append) request, wake)
                    : operations.handle(request);
            if (response == null) {
                throw new IllegalStateException("operation returned null");
            }
            return response;
        } catch (BridgeException e) {
            return Response.Refused.of(e);
        } catch (Throwable e) {
            return internal(Frames.nameOf(request), e);
        }
    }

    private void watch(Connection connection, long correlationId, BodyBuffer body) {
        WatchStream stream = connection.watchStream();
        release(body);
        try {
            AutoCloseable handle = operations.watch(stream);
            if (!stream.attach(handle)) {
                close(handle);
            }
        } catch (BridgeException e) {
            connection.refuseWatch(correlationId, Response.Refused.of(e));
        } catch (Throwable e) {
            connection.refuseWatch(correlationId, internal("WATCH", e));
        }
    }

    /** Ends a stream; its source is closed on a thread of the pool. */
    void closeWatch(WatchStream stream) {
        AutoCloseable handle = stream.detach();
        if (handle != null) {
            queues.submit(null, new PartitionQueues.Job(operationPool, () -> close(handle), problem -> close(handle)));
        }
    }

    private void close(AutoCloseable handle) {
        try {
            handle.close();
        } catch (Throwable e) {
            limiter.error("watch", "storage bridge: closing a watch failed", e);
        }
    }

    private void notStarted(Connection connection, long correlationId, BodyBuffer body, Throwable problem) {
        if (closed) {
            // Dropped like the queued requests: the client learns of the end from its connection, and not of an
            // overload.
            release(body);
            return;
        }
        limiter.error("thread", "storage bridge: no thread for a request", problem);
        String message = "no thread for the request: " + problem + "; retry later";
        finish(connection, correlationId, body, new Response.Refused(ErrorCode.OVERLOADED, -1, message));
    }

    private void finish(Connection connection, long correlationId, BodyBuffer body, Response response) {
        release(body);
        try {
            connection.answer(correlationId, response);
        } catch (Throwable e) {
            limiter.error("answer", "storage bridge: a response was lost", e);
        }
    }

    /** Removes a request from the in-flight count. Called exactly once per request. */
    private void release(BodyBuffer body) {
        body.release();
        counters.requestsInFlight.decrementAndGet();
    }

    private void audit(Connection connection, Request request, Response response, long startedNs) {
        String outcome = response instanceof Response.Refused refused
                ? refused.code() + ": " + refused.message()
                : response.toString();
        long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedNs);
        try {
            auditLog.write(connection.user(), connection.client(), topicOf(request), request, outcome, tookMs);
        } catch (Throwable e) {
            limiter.error("audit", "storage bridge: an audit line was lost", e);
        }
    }

    private String topicOf(Request request) {
        if (request instanceof Request.CreateTopic create) {
            return create.name();
        }
        UUID topicId = AuditLog.topicOf(request);
        return topicId == null ? "-" : operations.topicName(topicId);
    }

    private Response.Refused internal(String operation, Throwable e) {
        limiter.error(
                "internal " + operation + ' ' + e.getClass().getName(), "storage bridge: " + operation + " failed", e);
        return new Response.Refused(
                ErrorCode.INTERNAL, -1, operation + " failed in the bridge: " + e + "; see the broker's log");
    }

    /** Stops accepting requests. Queued requests are dropped, and running ones complete on daemon threads. */
    void close() {
        closed = true;
        operationPool.shutdown();
        waitPool.shutdown();
        truncationPool.shutdown();
        controllerPool.shutdown();
    }

    /** Waits for the running requests, at most until the deadline. */
    void awaitIdle(long deadlineNs) throws InterruptedException {
        for (ThreadPoolExecutor pool :
                new ThreadPoolExecutor[] {operationPool, waitPool, truncationPool, controllerPool}) {
            if (!pool.awaitTermination(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                LOG.debug("operations of the storage bridge still run at its end");
            }
        }
    }
}
