// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.server;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * The broker-side operations that the socket server calls. Thread-safe; called on threads of the bridge, never on a broker thread. Requests
 * for one partition ({@link Request#orderedBy}) run sequentially in arrival order, and those for different partitions run concurrently.
 * Requests that wait for replicas or a controller run on separate threads.
 *
 * <p>These threads are never interrupted, because an interrupt inside a file channel would close a log segment of the broker.
 */
public interface BridgeOperations {

    /**
     * Executes one request and returns its response. May block: AWAIT and RESTART_AT up to their timeout, and controller operations up to
     * 25 s. A request whose client disconnects before it starts is not executed.
     *
     * <p>The records of an APPEND are a slice of the receive buffer, which is direct if they are larger than a few KiB. They are valid
     * until this method returns, and the response must not refer to them. The server owns the buffer of {@link Response.Records} from then
     * until it is written.
     *
     * @throws BridgeException a rejection; nothing was changed unless the operation documents otherwise
     */
    Response handle(Request request) throws BridgeException;

    /**
     * As {@link #handle} for an APPEND, but the caller decides when the waiting fetches of followers and consumers are completed.
     *
     * @param wakeUps receives the task that completes them, before this method returns
     */
    default Response append(Request.Append request, Consumer<Runnable> wakeUps) throws BridgeException {
        return handle(request);
    }

    /**
     * Starts a stream: calls {@code sink} with a snapshot, then with each change, from any bridge thread, one at a time. The sink does not
     * block and never throws; updates that the peer does not read in time are merged. Ends when the returned handle is closed.
     */
    AutoCloseable watch(Consumer<Response.WatchUpdate> sink) throws BridgeException;

    /** Returns the name that the node's metadata has for a topic, {@code ?} if it has none. Does not block. */
    String topicName(UUID topicId);
}
