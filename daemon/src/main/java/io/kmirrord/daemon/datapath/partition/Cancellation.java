// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.protocol.net.Futures;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Notifies one effect that a stop or a new leadership no longer needs its result. A stop still waits for the effect's changes, which must
 * precede its own; an effect whose leadership has ended is also abandoned. Thread-safe.
 */
@SuppressWarnings("UndefinedEquals") // Futures are distinguished by identity.
final class Cancellation {
    private final Signal cancelled = new Signal();
    private final Signal abandoned = new Signal();

    private static final class Signal {
        private final CompletableFuture<Void> raised = new CompletableFuture<>();
        /** Only those in flight: a comparison sends many, whose responses must not stay reachable. */
        private final Set<CompletableFuture<?>> requests = ConcurrentHashMap.newKeySet();

        void raise() {
            raised.complete(null);
            requests.forEach(request -> request.cancel(false));
        }

        <T> CompletableFuture<T> send(Supplier<CompletableFuture<T>> send) {
            if (raised.isDone()) {
                return CompletableFuture.failedFuture(notNeeded());
            }
            CompletableFuture<T> request = send.get();
            requests.add(request);
            Futures.onEnd(request, () -> requests.remove(request));
            if (raised.isDone()) {
                request.cancel(false);
            }
            return request;
        }
    }

    private static CancellationException notNeeded() {
        return new CancellationException("the effect is no longer needed");
    }

    void cancel() {
        cancelled.raise();
    }

    /** Also cancels. */
    void abandon() {
        cancel();
        abandoned.raise();
    }

    boolean isCancelled() {
        return cancelled.raised.isDone();
    }

    /** Throws {@link CancellationException} once cancelled. */
    void check() {
        if (isCancelled()) {
            throw notNeeded();
        }
    }

    /** Runs an action on the cancelling thread, or immediately if that has happened. */
    void onCancel(Runnable action) {
        var _ = cancelled.raised.thenRun(action);
    }

    /** Sends a request unless this is cancelled, and cancels the request with this. */
    <T> CompletableFuture<T> untilCancelled(Supplier<CompletableFuture<T>> send) {
        return cancelled.send(send);
    }

    /** As {@link #untilCancelled}, for a request that a stop waits for. */
    <T> CompletableFuture<T> untilAbandoned(Supplier<CompletableFuture<T>> send) {
        return abandoned.send(send);
    }
}
