// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.monitoring.metrics;

import io.kmirrord.daemon.writable.Activity;
import io.kmirrord.daemon.writable.MirrorSelector;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Registered by the engine: returns its state. */
@FunctionalInterface
public interface MetricsSource {

    /**
     * Asks all queues of the engine. Called from any thread, never again before the answer to the call before; must not
     * block. A queue that does not move is allowed to keep the answer away for ever: whoever asks has a deadline.
     *
     * @return completes on any thread; exceptionally when there is no answer, which counts as none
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
