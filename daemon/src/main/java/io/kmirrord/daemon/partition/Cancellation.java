// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.partition;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;

/** Notifies one effect that a stop or a new leadership no longer needs its result. Thread-safe. */
final class Cancellation {
    private final CompletableFuture<Void> signal = new CompletableFuture<>();

    void cancel() {
        signal.complete(null);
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
}
