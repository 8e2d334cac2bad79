// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.monitoring.metrics;

import io.kmirrord.daemon.node.writable.Activity;
import io.kmirrord.daemon.node.writable.MirrorSelector;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Supplies the engine's state. The engine registers it. */
@FunctionalInterface
public interface MetricsSource {

    /**
     * Queries all queues of the engine. Called from any thread, but never before the previous call has completed; must not block. A stalled
     * queue may delay the result indefinitely, because the caller has a deadline.
     *
     * @return completes on any thread; an exceptional completion counts as no result
     */
    CompletionStage<DaemonSnapshot> snapshot();

    /** Returns the lasting faults that the rehearsal of a failover has found. Called from any thread; must not block. */
    default List<String> faults() {
        return List.of();
    }

    /** Returns additional lines for the {@code notes} of the health pages. Called from any thread; must not block. */
    default List<String> notes() {
        return List.of();
    }

    /** Returns the role of this cluster for a mirror, or fails if it is unknown. Called from any thread; must not block. */
    default CompletableFuture<Activity> activity(MirrorSelector mirror) {
        return CompletableFuture.failedFuture(new IllegalStateException("the daemon is starting"));
    }
}
