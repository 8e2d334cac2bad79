// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.client;

import io.kmirrord.protocol.ErrorCategory;
import io.kmirrord.protocol.FetchOptions;
import io.kmirrord.protocol.FetchPosition;
import io.kmirrord.protocol.FetchResult;
import io.kmirrord.protocol.ParallelFetches;
import io.kmirrord.protocol.WireException;
import io.kmirrord.protocol.net.ByteBudget;
import io.kmirrord.protocol.net.Futures;
import io.kmirrord.protocol.net.Link;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Fetches over a pool of links that grows as needed. */
final class NettyParallelFetches implements ParallelFetches {

    private final Supplier<Link> newLink;
    private final ByteBudget budget;
    private final Duration timeout;
    private final Consumer<NettyParallelFetches> onClosed;
    /** Guarded by this. */
    private final List<Link> links = new ArrayList<>();
    /** Links without a fetch, most recently used first: its TCP window is still open. Guarded by this. */
    private final Deque<Link> idle = new ArrayDeque<>();
    /** Guarded by this. */
    private boolean closed;

    NettyParallelFetches(
            Supplier<Link> newLink, ByteBudget budget, Duration timeout, Consumer<NettyParallelFetches> onClosed) {
        this.newLink = newLink;
        this.budget = budget;
        this.timeout = timeout;
        this.onClosed = onClosed;
    }

    @Override
    public Optional<CompletableFuture<FetchResult>> fetch(FetchPosition position) {
        ByteBudget.Reservation reservation = budget.reserveSpare(position.maxBytes());
        if (reservation == null) {
            return Optional.empty();
        }
        CompletableFuture<FetchResult> result = new CompletableFuture<>();
        Link link = take();
        if (link == null) {
            reservation.release();
            result.completeExceptionally(new WireException(ErrorCategory.FATAL, "the fetches were closed", null));
            return Optional.of(result);
        }
        SessionState state = SessionState.none();
        state.update(List.of(position), List.of());
        FetchOptions options = new FetchOptions(0, 0, position.maxBytes());
        Futures.onDone(
                link.sendOn(connection -> new FetchCall(connection, state, options, reservation, timeout)),
                raw -> {
                    giveBack(link);
                    received(raw, state, reservation, result);
                },
                error -> {
                    reservation.release();
                    drop(link);
                    result.completeExceptionally(error);
                });
        return Optional.of(result);
    }

    private static void received(
            RawFetch raw,
            SessionState state,
            ByteBudget.Reservation reservation,
            CompletableFuture<FetchResult> result) {
        NettyFetchResult read;
        try {
            Errors error = state.handle(raw.message());
            if (error != Errors.NONE) {
                throw new WireException(error, "FETCH without a session rejected");
            }
            read = FetchResults.read(raw, state, reservation);
        } catch (WireException e) {
            raw.frame().release();
            reservation.release();
            result.completeExceptionally(e);
            return;
        }
        if (!result.complete(read)) {
            read.close();
        }
    }

    private synchronized @Nullable Link take() {
        if (closed) {
            return null;
        }
        Link known = idle.poll();
        if (known != null) {
            return known;
        }
        Link made = newLink.get();
        links.add(made);
        return made;
    }

    private synchronized void giveBack(Link link) {
        idle.push(link);
    }

    /** A link that failed backs off before it connects again: the next fetch must not wait for that. */
    private synchronized void drop(Link link) {
        links.remove(link);
        link.close();
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            links.forEach(Link::close);
        }
        onClosed.accept(this);
    }
}
