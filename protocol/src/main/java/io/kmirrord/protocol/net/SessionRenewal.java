// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.net;

import io.kmirrord.protocol.ChannelSecurity.Session;
import io.kmirrord.protocol.WireException;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Re-authenticates before the session of a connection ends (KIP-368), so that the broker does not close it: from 85 to 95 % of its lifetime
 * on, the next call waits until all calls in flight have their responses and the re-authentication has finished. A connection without calls
 * is left as it is. Confined to the event loop.
 */
final class SessionRenewal {

    /** Brokers accept one authentication per second on a connection. */
    private static final long SHORTEST_MS = 1_100;

    private static final long LONGEST_MS = Duration.ofDays(1).toMillis();
    private static final double EARLIEST = 0.85;
    private static final double LATEST = 0.95;

    private enum State {
        /** The session is not due for renewal, or does not expire. */
        VALID,
        /** The next call waits for re-authentication. */
        DUE,
        /** New calls wait while the calls in flight complete. */
        DRAINING,
        /** Calls wait while the re-authentication runs. */
        RUNNING
    }

    private final EventLoop loop;
    private final Runnable onRenewed;
    private final Consumer<WireException> onRefused;
    private State state = State.VALID;
    private @Nullable Supplier<? extends CompletionStage<Session>> login;
    private @Nullable Future<?> timer;

    /**
     * @param onRenewed calls need not wait any more
     * @param onRefused the connection must close
     */
    SessionRenewal(EventLoop loop, Runnable onRenewed, Consumer<WireException> onRefused) {
        this.loop = loop;
        this.onRenewed = onRenewed;
        this.onRefused = onRefused;
    }

    /** Starts a session. The lifetime that the peer reports is clamped to between 1 s and 1 day. */
    void begin(Session session, Supplier<? extends CompletionStage<Session>> loginAgain) {
        state = State.VALID;
        login = loginAgain;
        if (session.lifetimeMs() > 0) {
            double share = ThreadLocalRandom.current().nextDouble(EARLIEST, LATEST);
            long afterMs = Math.max(SHORTEST_MS, (long) (Math.min(session.lifetimeMs(), LONGEST_MS) * share));
            timer = loop.schedule(() -> state = State.DUE, afterMs, TimeUnit.MILLISECONDS);
        }
    }

    /** Returns whether calls wait for re-authentication. */
    boolean running() {
        return state == State.DRAINING || state == State.RUNNING;
    }

    /** A call is about to be sent. */
    void startIfDue() {
        if (state == State.DUE) {
            state = State.DRAINING;
        }
    }

    /** Nothing is in flight. */
    void onQuiet() {
        Supplier<? extends CompletionStage<Session>> again = login;
        if (state != State.DRAINING || again == null) {
            return;
        }
        state = State.RUNNING;
        Futures.onDone(
                again.get(),
                session -> {
                    begin(session, again);
                    onRenewed.run();
                },
                onRefused);
    }

    /** The connection has closed. */
    void stop() {
        state = State.VALID;
        Future<?> running = timer;
        if (running != null) {
            running.cancel(false);
        }
    }
}
