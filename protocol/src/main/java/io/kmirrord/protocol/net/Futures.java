// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.net;

import io.kmirrord.protocol.ErrorCategory;
import io.kmirrord.protocol.WireException;
import io.netty.channel.EventLoop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Callbacks on futures, with errors always as {@link WireException}. Pure, except for logging. */
public final class Futures {

    private static final Logger LOG = LoggerFactory.getLogger(Futures.class);

    private Futures() {}

    /** Calls one of the two callbacks, on the thread that completes the stage. An exception from a callback is logged. */
    public static <T> void onDone(CompletionStage<T> stage, Consumer<T> value, Consumer<WireException> error) {
        var _ = stage.handle((result, failure) -> {
                    if (failure == null) {
                        value.accept(result);
                    } else {
                        error.accept(unwrap(failure));
                    }
                    return result;
                })
                .exceptionally(thrown -> {
                    LOG.error("a callback failed", thrown);
                    return null;
                });
    }

    /** Completes a future with the outcome of a stage. */
    public static <T> void pipe(CompletionStage<T> from, CompletableFuture<T> to) {
        onDone(from, to::complete, to::completeExceptionally);
    }

    /** Runs an action when a stage has ended in any way. An exception from it is logged. */
    public static void onEnd(CompletionStage<?> stage, Runnable action) {
        var _ = stage.whenComplete((result, failure) -> runLogged(action));
    }

    /** Returns a result that cancels the request behind it if it ends first, as when it is cancelled or times out. */
    public static <T> CompletableFuture<T> cancelling(CompletableFuture<?> request, CompletableFuture<T> result) {
        onEnd(result, () -> request.cancel(false));
        return result;
    }

    /** Unlike {@code thenApply}, fails with the {@link WireException} itself, and is {@link #cancelling} the request. */
    public static <T, R> CompletableFuture<R> map(CompletableFuture<T> request, Function<T, R> function) {
        CompletableFuture<R> result = new CompletableFuture<>();
        pipe(request.thenApply(function), result);
        return cancelling(request, result);
    }

    /** Runs an action on a loop later. An exception from it is logged; nothing happens once the loop has ended. */
    public static void later(EventLoop loop, long delayMs, Runnable action) {
        var _ = loop.schedule(() -> runLogged(action), delayMs, TimeUnit.MILLISECONDS);
    }

    private static void runLogged(Runnable action) {
        try {
            action.run();
        } catch (RuntimeException e) {
            LOG.error("a callback failed", e);
        }
    }

    /** Returns the WireException inside a stage's failure. */
    public static WireException unwrap(Throwable error) {
        Throwable inner = error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
        return inner instanceof WireException wire
                ? wire
                : new WireException(ErrorCategory.RETRY, "unexpected error: " + inner, inner);
    }
}
