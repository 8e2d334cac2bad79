// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.net;

import java.util.concurrent.CompletableFuture;

/** The last step of connecting: checks whether the peer may be used. Thread-safe. */
@FunctionalInterface
public interface Greeting {
    /**
     * Queries the peer on the connection's loop, before the connection serves any other request.
     *
     * @return fails with {@link io.kmirrord.protocol.WireException} for a peer that may not be used: the connection is closed
     */
    CompletableFuture<Void> greet(Connection connection);
}
