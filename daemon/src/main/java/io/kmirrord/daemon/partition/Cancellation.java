// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.partition;

import io.kmirrord.protocol.net.Futures;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** Notifies one effect that a stop or a new leadership no longer needs its result. Thread-safe. */
@SuppressWarnings("UndefinedEquals") // Futures are distinguished by identity.
final class Cancellation {
    private final CompletableFuture<Void> signal = new CompletableFuture<>();
    private final List<CompletableFuture<?>> requests = new CopyOnWriteArrayList<>();

    void cancel() {
        signal.complete(null);
        requests.forEach(request -> request.cancel(false));
    }

    boolean isCancelled() {
        return signal.isDone();
    }

    /** Throws {@link CancellationException} once cancelled. */
    void check() {
        if (isCancelled()) {
            throw new CancellationException("the effect is no longer needed");
        }
    }

    /** Runs an action on the cancelling thread, or immediately if that has happened. */
    void onCancel(Runnable action) {
        var _ = signal.thenRun(action);
    }

    /** Sends a request unless this is cancelled, and cancels it with this. */
    <T> CompletableFuture<T> untilCancelled(Supplier<CompletableFuture<T>> send) {
        if (isCancelled()) {
            return CompletableFuture.failedFuture(new CancellationException("the effect is no longer needed"));
        }
        CompletableFuture<T> request = send.get();
        // A comparison sends many requests, whose responses must not stay reachable until it ends.
        requests.add(request);
        Futures.onEnd(request, () -> requests.remove(request));
        if (isCancelled()) {
            request.cancel(false);
        }
        return request;
    }
}
