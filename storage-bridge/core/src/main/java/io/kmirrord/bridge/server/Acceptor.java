// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.server;

import io.kmirrord.bridge.wire.EncodedFrame;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.FrameWriter;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.WireVersion;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.attribute.UserPrincipal;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts connections from allowed peers, and recreates the socket file if it is deleted. Once a second, it checks that the socket exists,
 * and retries indefinitely to recreate it. It may block on user lookups, so it is separate from the I/O loop.
 */
final class Acceptor implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(Acceptor.class);
    private static final long CHECK_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int SOCKET_BUFFER_BYTES = 1 << 20;
    /**
     * The pause after a connection from a user who is not allowed. In a tight loop, such connections would cost the broker most of a core.
     */
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private final ServerConfig config;
    private final IoLoop loop;
    private final ServerCounters counters;
    private final SocketFile socketFile;
    private final AllowedPeers allowed;
    private final LogLimiter limiter = new LogLimiter(LOG, System::nanoTime);
    private volatile boolean running = true;
    private volatile @Nullable Selector selector;
    private @Nullable ServerSocketChannel listening;
    private long nextCheckNs = System.nanoTime();

    Acceptor(ServerConfig config, IoLoop loop, ServerCounters counters) {
        this.config = config;
        this.loop = loop;
        this.counters = counters;
        this.socketFile = new SocketFile(config.socketPath());
        this.allowed = new AllowedPeers(config.allowedUsers(), System.nanoTime());
    }

    void stop() {
        running = false;
        Selector opened = selector;
        if (opened != null) {
            opened.wakeup();
        }
    }

    @Override
    public void run() {
        if (!allowed.unresolved().isEmpty()) {
            LOG.warn("allowed.users lists users that do not exist on this host (yet): {}", allowed.unresolved());
        }
        while (running) {
            try {
                Selector opened = selector;
                if (opened == null) {
                    selector = Selector.open();
                    continue;
                }
                keepSocketFile(opened);
                opened.select(Math.max(1, TimeUnit.NANOSECONDS.toMillis(nextCheckNs - System.nanoTime())));
                opened.selectedKeys().clear();
                acceptAll();
            } catch (Throwable e) {
                limiter.error("accept", "storage bridge: accepting connections failed; continuing", e);
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
            }
        }
        end();
    }

    private void end() {
        try {
            stopListening();
            socketFile.leave();
            Selector opened = selector;
            if (opened != null) {
                opened.close();
            }
        } catch (IOException | RuntimeException e) {
            LOG.warn("failed to remove socket {} of the storage bridge: {}", config.socketPath(), e.toString());
        }
    }

    private void keepSocketFile(Selector opened) throws IOException {
        if (System.nanoTime() - nextCheckNs < 0) {
            return;
        }
        nextCheckNs = System.nanoTime() + CHECK_NS;
        if (listening != null && !socketFile.stillThere()) {
            LOG.warn("socket {} was removed; recreating it", config.socketPath());
            stopListening();
            opened.selectNow();
        }
        if (listening == null) {
            listen(opened);
        }
    }

    private void listen(Selector opened) {
        try {
            ServerSocketChannel channel = socketFile.bind();
            listening = channel;
            channel.register(opened, SelectionKey.OP_ACCEPT);
            UserPrincipal self = socketFile.owner();
            if (self != null) {
                allowed.self(self);
            }
            LOG.info("storage bridge listens on {} for {}", config.socketPath(), allowed.accepted());
        } catch (IOException | RuntimeException e) {
            limiter.warn("bind", "storage bridge cannot listen on " + config.socketPath() + "; retrying: " + e);
        }
    }

    private void stopListening() throws IOException {
        ServerSocketChannel channel = listening;
        listening = null;
        if (channel != null) {
            channel.close();
        }
    }

    private void acceptAll() throws IOException {
        while (running && listening != null) {
            SocketChannel channel = listening.accept();
            if (channel == null) {
                return;
            }
            try {
                let(channel);
            } catch (IOException | RuntimeException e) {
                IoLoop.closeQuietly(channel);
                limiter.warn("accept", "storage bridge: connection closed: " + e);
            }
        }
    }

    private void let(SocketChannel channel) throws IOException {
        UserPrincipal user =
                channel.getOption(ExtendedSocketOptions.SO_PEERCRED).user();
        if (!allowed.permits(user, System.nanoTime())) {
            counters.peersRefused.incrementAndGet();
            limiter.warn(
                    "peer",
                    "storage bridge: connection of user " + user.getName() + " closed; allowed.users: "
                            + allowed.accepted());
            IoLoop.closeQuietly(channel);
            LockSupport.parkNanos(PAUSE_NS);
            return;
        }
        channel.configureBlocking(false);
        channel.setOption(StandardSocketOptions.SO_SNDBUF, SOCKET_BUFFER_BYTES);
        if (counters.connections.get() >= config.maxConnections()) {
            turnAway(channel);
            return;
        }
        loop.adopt(channel, user.getName());
    }

    /** One small frame always fits into the empty buffer of a new socket. */
    private void turnAway(SocketChannel channel) throws IOException {
        String message = "max.connections is reached (" + config.maxConnections() + "); retry later";
        limiter.warn("connections", "storage bridge: connection rejected: " + message);
        EncodedFrame frame = AnswerEncoder.encode(
                WireVersion.OF_HELLO,
                0,
                new Response.Refused(ErrorCode.OVERLOADED, config.maxConnections(), message),
                config.maxFrameBytes());
        FrameWriter writer = new FrameWriter();
        writer.add(frame, () -> {});
        writer.write(channel);
        IoLoop.closeQuietly(channel);
    }
}
