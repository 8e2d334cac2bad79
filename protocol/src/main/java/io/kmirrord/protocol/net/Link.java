// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.net;

import io.kmirrord.protocol.ErrorCategory;
import io.kmirrord.protocol.Peer;
import io.kmirrord.protocol.WireConfig;
import io.kmirrord.protocol.WireException;
import io.netty.channel.EventLoop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps at most one connection to a peer. Connects on demand, and reconnects with back-off. All callers wait for a connection attempt in
 * progress and share its outcome, so a caller that retries is slowed down by the back-off and needs none of its own. Thread-safe; futures
 * complete on {@link #loop}.
 */
public final class Link implements AutoCloseable {

    private final WireConfig config;
    private final Connector connector;
    private final EventLoop loop;
    private final Connections connections;
    private final Supplier<Peer> peer;

    /** The current attempt or connection; confined to the loop. */
    private @Nullable CompletableFuture<Connection> current;

    /** Consecutive failures; confined to the loop. */
    private int failures;

    private volatile boolean healthy = true;

    /** Closed permanently; written on the loop only. */
    private volatile boolean closed;

    /**
     * @param peer evaluated at each connect: the address of a broker may change
     * @param greeting of each connection: something else may listen at an address by then
     */
    public Link(
            WireConfig config,
            NettyResources resources,
            Supplier<Peer> peer,
            Greeting greeting,
            Connections connections) {
        this.connections = connections;
        this.config = config;
        this.connector = new Connector(config, resources, greeting);
        this.loop = resources.nextLoop();
        this.peer = peer;
    }

    /** The event loop of all its connections. */
    public EventLoop loop() {
        return loop;
    }

    /** Returns whether a call would be sent immediately. To be called on {@link #loop}. */
    public boolean idle() {
        assert loop.inEventLoop();
        CompletableFuture<Connection> known = current;
        return known != null
                && known.isDone()
                && !known.isCompletedExceptionally()
                && !known.join().throttled();
    }

    /** Returns whether the last attempt did not fail. */
    public boolean healthy() {
        return healthy;
    }

    /** Sends a call, connecting first if needed. Fails with WireException. */
    public <R> CompletableFuture<R> send(Call<R> call) {
        return sendOn(connection -> call);
    }

    /** As {@link #send}, for a call that depends on its connection. The function runs on {@link #loop}. */
    public <R> CompletableFuture<R> sendOn(Function<Connection, Call<R>> call) {
        CompletableFuture<R> result = new CompletableFuture<>();
        onLoop(
                result,
                () -> Futures.onDone(
                        connection(),
                        connection -> Futures.pipe(connection.send(call.apply(connection)), result),
                        result::completeExceptionally));
        return result;
    }

    /** Completes when the peer responds on a separate, new connection. Sends no credentials over SASL, and ignores all back-off. */
    public CompletableFuture<Void> probe() {
        return CompletableFuture.completedFuture(peer).thenCompose(address -> connector.probe(address.get(), loop));
    }

    /** Completes when a connection is established and no throttle time is running. */
    public CompletableFuture<Connection> ready() {
        CompletableFuture<Connection> result = new CompletableFuture<>();
        onLoop(
                result,
                () -> Futures.onDone(
                        connection(),
                        connection -> connection.whenUnthrottled(() -> result.complete(connection)),
                        result::completeExceptionally));
        return result;
    }

    private <R> void onLoop(CompletableFuture<R> result, Runnable action) {
        try {
            if (loop.inEventLoop()) {
                action.run();
            } else {
                loop.execute(action);
            }
        } catch (RejectedExecutionException e) {
            result.completeExceptionally(new WireException(ErrorCategory.FATAL, "the network threads have stopped", e));
        }
    }

    private CompletableFuture<Connection> connection() {
        assert loop.inEventLoop();
        if (closed) {
            return CompletableFuture.failedFuture(closedError());
        }
        Peer target;
        try {
            target = peer.get();
        } catch (WireException e) {
            // A broker without an address counts as one that refuses connections, so retries are slowed down as well.
            failures(failures + 1);
            CompletableFuture<Connection> unknown = new CompletableFuture<>();
            Futures.later(loop, delayMs(), () -> unknown.completeExceptionally(e));
            return unknown;
        }
        CompletableFuture<Connection> known = current;
        if (known != null && !isObsolete(known, target)) {
            return known;
        }
        CompletableFuture<Connection> attempt = new CompletableFuture<>();
        current = attempt;
        Futures.later(loop, delayMs(), () -> start(target, attempt));
        return attempt;
    }

    private long delayMs() {
        return config.backoff().delay(failures, config.random()).toMillis();
    }

    /** Returns whether the connection is just being closed as idle, or leads to a former address of the peer, which closes it. */
    private static boolean isObsolete(CompletableFuture<Connection> known, Peer target) {
        if (!known.isDone() || known.isCompletedExceptionally()) {
            return false;
        }
        Connection connection = known.join();
        if (connection.peer().equals(target) && !connection.closedIdle()) {
            return false;
        }
        connection.close();
        return true;
    }

    private static WireException closedError() {
        return new WireException(ErrorCategory.FATAL, "the client was closed", null);
    }

    private void start(Peer target, CompletableFuture<Connection> attempt) {
        if (closed) {
            return;
        }
        Futures.onDone(
                connector.connect(target, loop),
                connection -> connected(attempt, connection),
                error -> onLoop(attempt, () -> {
                    failures(failures + 1);
                    forget(attempt);
                    attempt.completeExceptionally(error);
                }));
    }

    private void connected(CompletableFuture<Connection> attempt, Connection connection) {
        assert loop.inEventLoop();
        if (closed) {
            connection.close();
        }
        Futures.onDone(
                connection.closed(),
                gone -> {
                    // A peer that accepts connections but serves no request counts as one that refuses them: back off
                    // further.
                    failures(gone.closedIdle() ? 0 : gone.served() ? 1 : failures + 1);
                    forget(attempt);
                },
                never -> forget(attempt));
        connections.add(connection);
        attempt.complete(connection);
    }

    private void failures(int inARow) {
        failures = inARow;
        healthy = inARow == 0;
    }

    @SuppressWarnings("ReferenceEquality") // Only this attempt may clear the field.
    private void forget(CompletableFuture<Connection> attempt) {
        if (current == attempt) {
            current = null;
        }
    }

    /** Closes the connection permanently; requests in flight fail. Idempotent. */
    @Override
    public void close() {
        onLoop(new CompletableFuture<>(), () -> {
            closed = true;
            CompletableFuture<Connection> known = current;
            if (known == null || known.completeExceptionally(closedError()) || known.isCompletedExceptionally()) {
                return;
            }
            known.join().close();
        });
    }
}
