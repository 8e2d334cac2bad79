// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.heartbeat;

import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.shard.EventQueue;
import io.kmirrord.statemachine.settings.Capability;
import io.kmirrord.statemachine.view.DaemonRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The request types and capabilities that a heartbeat lists. A consistent failover also needs support from the local bridge. Confined to its queue. */
final class ServedRequests {
    private static final Logger LOG = LoggerFactory.getLogger(ServedRequests.class);
    private static final List<String> ALL = Stream.concat(
                    DaemonRequest.CoordinatorRequest.types().stream(), Capability.allListed().stream())
            .distinct()
            .toList();

    private final EventQueue queue;
    private final Supplier<CompletableFuture<Boolean>> query;

    /** The handshake of the connection that was queried; null if a query is due. */
    private Response.@Nullable Hello queried;

    private boolean supported;
    /** Bridges support tiered topics since the same release. Kept across connections, so that a broker restart fails no topic. */
    private boolean oldBridge;

    private boolean warned;

    ServedRequests(EventQueue queue, Supplier<CompletableFuture<Boolean>> query) {
        this.queue = queue;
        this.query = query;
    }

    List<String> types() {
        List<String> types = new ArrayList<>(ALL);
        if (!supported) {
            types.remove(Capability.CONSISTENT_FAILOVER.listed());
            types.remove(Capability.SCOPED_FAILOVER.listed());
        }
        if (oldBridge) {
            types.remove(Capability.TIERED_STORAGE.listed());
        }
        return types;
    }

    /**
     * Queries each connection once, and again after a failure.
     *
     * @param hello of the current connection; null without a linked bridge
     */
    @SuppressWarnings(
            "ReferenceEquality") // Each connection has its own instance, and a restarted broker can send an equal one.
    void connection(Response.@Nullable Hello hello) {
        if (hello == queried) {
            return;
        }
        queried = hello;
        supported = false;
        if (hello == null) {
            return;
        }
        queue.then(query.get(), (result, problem) -> {
            if (hello != queried) {
                return;
            }
            supported = Boolean.TRUE.equals(result);
            if (problem == null) {
                oldBridge = !supported;
            } else {
                queried = null;
                if (!warned) {
                    LOG.warn(
                            "failed to query the storage bridge's support for consistent failover; retrying: {}",
                            problem.getMessage());
                }
            }
            warned = problem != null;
        });
    }
}
