// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.client;

import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import java.util.concurrent.CompletableFuture;

/**
 * A connection to the bridge of the local broker or controller. Thread-safe; only {@link #close} blocks. Requests are pipelined in call
 * order. Requests with the same {@link Request#orderedBy} are executed in that order, and others in any order. Above 4,000 in-flight
 * requests, further requests are queued in the client.
 *
 * <p>The client reconnects indefinitely, with backoff, until {@link #close}. A request that is in flight when the connection breaks fails
 * with {@link java.io.IOException}, and may or may not have been executed. A request submitted while there is no connection fails
 * immediately.
 *
 * <p>Futures complete and listeners are called on the client's single thread. Callbacks must not block, and must not wait for another
 * future of the same client.
 */
public interface BridgeClient extends AutoCloseable {

    /** As {@link #send(Request, Class, Runnable)} for a caller that keeps its buffers until the future completes. */
    default <R extends Response> CompletableFuture<R> send(Request request, Class<R> answer) {
        return send(request, answer, () -> {});
    }

    /**
     * Sends a request. The records of an APPEND are written directly from its buffer, without a copy; the buffer's position and limit do
     * not change.
     *
     * @param answer the response type that the request's Javadoc names
     * @param onReleased called exactly once, on the client's thread or the calling thread, when the client no longer uses the request's
     *     buffers, because the request was fully written or has failed. Until then, the buffers must not be changed or freed. It always
     *     runs before the future completes, and usually long before, because it does not wait for the response
     * @return completes with the response, or exceptionally with {@link io.kmirrord.bridge.wire.BridgeException} (rejected by the bridge;
     *     or by the client with OVERLOADED if too many bytes are in flight, FRAME_TOO_LARGE, or the reason why the bridge rejected the
     *     connection) or {@link java.io.IOException} (not connected, connection lost, or timed out). Cancelling the future has no effect on
     *     the request
     */
    <R extends Response> CompletableFuture<R> send(Request request, Class<R> answer, Runnable onReleased);

    /**
     * Runs calls of {@link #send} so that their requests are written together. The bridge wakes the followers once for appends that
     * arrive together.
     *
     * @param sends runs on the calling thread; must not block
     */
    default void together(Runnable sends) {
        sends.run();
    }

    /**
     * Subscribes to leadership changes. On the client's thread, the listener receives a snapshot after each (re)connect, then the changes,
     * and {@link WatchListener#onDisconnected} when the connection is lost. Changes that the client does not read in time are merged into
     * one update.
     *
     * @throws IllegalStateException on a second call, because a client has only one listener
     */
    void watch(WatchListener listener);

    /**
     * Returns a future of the HELLO response on the current connection, or on the next one if there is none; fails with
     * {@link java.io.IOException} at {@link #close}.
     */
    CompletableFuture<Response.Hello> hello();

    /** Returns the total size of the submitted frames that have no response yet, at most {@link ClientConfig#maxInFlightBytes}. */
    long inFlightBytes();

    /** Fails all in-flight requests with {@link java.io.IOException} and ends the thread. Returns within 1 s. */
    @Override
    void close();

    /** Receives the watch stream. Called on one thread; must not block. */
    interface WatchListener {
        void onUpdate(Response.WatchUpdate update);

        void onDisconnected();
    }
}
