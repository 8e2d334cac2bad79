// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.fault;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One connection through a link. Thread-safe: every method takes effect on the event loop of the connection, soon after it
 * returns.
 */
public final class LinkConnection {

    private final Channel client;
    private final Pipe toTarget;
    private final Pipe toClient;
    private final Consumer<LinkConnection> whenClosed;
    private Conditions conditions;
    private @Nullable Channel target;
    private boolean closed;
    private volatile long usedNanos = System.nanoTime();

    LinkConnection(Channel client, Conditions conditions, IntConsumer fromTarget, Consumer<LinkConnection> whenClosed) {
        this.client = client;
        this.conditions = conditions;
        this.whenClosed = whenClosed;
        IntConsumer used = bytes -> usedNanos = System.nanoTime();
        this.toTarget = new Pipe(Direction.TO_TARGET, conditions, used);
        this.toClient = new Pipe(Direction.TO_CLIENT, conditions, used.andThen(fromTarget));
        var _ = client.closeFuture().addListener(done -> oneSideClosed());
    }

    Pipe toTarget() {
        return toTarget;
    }

    Pipe toClient() {
        return toClient;
    }

    /** Called on the event loop when the connection to the server is established. */
    void connected(Channel server) {
        target = server;
        var _ = server.closeFuture().addListener(done -> oneSideClosed());
        if (closed) {
            var _ = server.close();
            return;
        }
        toTarget.connect(server);
        toClient.connect(client);
    }

    /** Returns the time since either side last sent a byte. */
    public Duration idle() {
        return Duration.ofNanos(System.nanoTime() - usedNanos);
    }

    /** Changes the conditions of this connection. */
    public void change(UnaryOperator<Conditions> change) {
        client.eventLoop().execute(() -> {
            conditions = change.apply(conditions);
            toTarget.conditions(conditions);
            toClient.conditions(conditions);
        });
    }

    /** Closes both sides gracefully: both peers read an end of stream. */
    public void cut() {
        client.eventLoop().execute(this::close);
    }

    /** Closes both sides with RST: both peers get "connection reset". */
    public void reset() {
        client.eventLoop().execute(() -> {
            lingerNot(client);
            if (target != null) {
                lingerNot(target);
            }
            close();
        });
    }

    /** A close then sends RST instead of FIN. */
    static void lingerNot(Channel channel) {
        if (channel.isOpen()) {
            channel.config().setOption(ChannelOption.SO_LINGER, 0);
        }
    }

    /** On the event loop. Idempotent. */
    void close() {
        if (!closed) {
            closed = true;
            toTarget.discard();
            toClient.discard();
            var _ = client.close();
            if (target != null) {
                var _ = target.close();
            }
            whenClosed.accept(this);
        }
    }

    /** The other side is closed once it has received all bytes in flight, which ends the connection. */
    private void oneSideClosed() {
        if (!client.isOpen() && target != null && !target.isOpen()) {
            close();
        }
    }

    @Override
    public String toString() {
        return "connection of " + client.remoteAddress();
    }
}
