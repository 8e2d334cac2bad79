// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.monitoring.http;

import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Checks that an event queue still runs its events. A stalled queue is never given a second event. Thread-safe. */
public final class QueueProbe {
    private final String name;
    private final Predicate<Runnable> post;
    private @Nullable CompletableFuture<Void> pending;

    /**
     * Creates a probe without posting an event.
     *
     * @param name for messages, that of the queue's thread
     * @param post adds an event; false when the queue is closed. Must not block
     */
    public QueueProbe(String name, Predicate<Runnable> post) {
        this.name = name;
        this.post = post;
    }

    String name() {
        return name;
    }

    /** Completes when the queue has run its pending events. A closed queue counts as live, because its daemon is stopping. */
    synchronized CompletableFuture<Void> moved() {
        CompletableFuture<Void> requested = pending;
        if (requested != null && !requested.isDone()) {
            return requested;
        }
        CompletableFuture<Void> fresh = new CompletableFuture<>();
        pending = fresh;
        if (!post.test(() -> fresh.complete(null))) {
            fresh.complete(null);
        }
        return fresh;
    }
}
