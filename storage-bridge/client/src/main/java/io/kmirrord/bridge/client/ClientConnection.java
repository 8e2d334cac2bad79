// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.client;

import io.kmirrord.bridge.client.BridgeClient.WatchListener;
import io.kmirrord.bridge.wire.BodyBuffer;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.EncodedFrame;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.FrameReader;
import io.kmirrord.bridge.wire.FrameWriter;
import io.kmirrord.bridge.wire.Frames;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.bridge.wire.WireVersion;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One connection of a client, from connect to loss. Confined to the client's thread. */
final class ClientConnection {
    private static final System.Logger LOG = System.getLogger(ClientConnection.class.getName());
    private static final long HELLO_ID = 1;
    private static final long FRAME_LIMIT_ID = Long.MAX_VALUE;
    /** The default of {@code max.frame.bytes}, which is assumed for a bridge that has not reported its own. */
    private static final int ASSUMED_FRAME_BYTES = 32 << 20;

    private static final int SOCKET_BUFFER_BYTES = 1 << 20;

    /** Below the bridge's default {@code max.requests.in.flight}, which a command on thousands of partitions would exceed. */
    private static final int MAX_PENDING = 4_000;

    private static final long EXPIRE_EVERY_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final ClientConfig config;
    private final ClientLoop loop;
    private final SocketChannel channel;
    private final SelectionKey key;
    private final FrameReader reader;
    private final FrameWriter writer = new FrameWriter();
    private final Map<Long, PendingRequest<?>> pending = new LinkedHashMap<>();

    /** Requests that wait for room in {@link #pending}. */
    private final Queue<PendingRequest<?>> unsent = new ArrayDeque<>();

    private final long helloDeadlineNs;
    private long expireAtNs = System.nanoTime();
    private @Nullable WatchListener listener;
    /** 0 while the watch is not requested. */
    private long watchId;

    private long watchAtNs;
    private boolean watchRefusalLogged;
    private long lastId = HELLO_ID;
    /** 0 until the HELLO response arrives. */
    private int version;

    /** The bridge would close the connection for a larger frame, and thereby fail the requests of all partitions. */
    private int bridgeFrameBytes = ASSUMED_FRAME_BYTES;

    private boolean frameLimitAnswered;

    private ClientConnection(ClientConfig config, ClientLoop loop, SocketChannel channel, SelectionKey key) {
        this.config = config;
        this.loop = loop;
        this.channel = channel;
        this.key = key;
        this.reader = new FrameReader(config.maxFrameBytes(), BodyBuffer::onHeap);
        this.helloDeadlineNs = System.nanoTime() + config.requestTimeout().toNanos();
        String client = config.name() + " pid " + ProcessHandle.current().pid();
        Request hello = new Request.Hello(WireVersion.MIN, WireVersion.MAX, client);
        writer.add(Frames.encode(WireVersion.OF_HELLO, HELLO_ID, hello), () -> {});
    }

    /** Opens a connection. A Unix socket either connects immediately or fails. */
    static ClientConnection open(ClientConfig config, Selector selector, ClientLoop loop) throws IOException {
        SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            channel.configureBlocking(false);
            channel.setOption(StandardSocketOptions.SO_SNDBUF, SOCKET_BUFFER_BYTES);
            channel.connect(UnixDomainSocketAddress.of(config.socketPath()));
            SelectionKey key = channel.register(selector, SelectionKey.OP_READ);
            return new ClientConnection(config, loop, channel, key);
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    boolean isReady() {
        return version != 0;
    }

    void send(PendingRequest<?> request) {
        unsent.add(request);
        sendUnsent();
    }

    private void sendUnsent() {
        while (pending.size() < MAX_PENDING && !unsent.isEmpty() && !awaitsFrameLimit(unsent.element().request)) {
            enqueue(unsent.remove());
        }
    }

    private boolean awaitsFrameLimit(Request request) {
        return !frameLimitAnswered
                && request instanceof Request.Append append
                && append.records().remaining() > ASSUMED_FRAME_BYTES / 2;
    }

    private void enqueue(PendingRequest<?> request) {
        long id = ++lastId;
        EncodedFrame frame;
        try {
            frame = Frames.encode(version, id, request.request);
            int limit = Math.min(config.maxFrameBytes(), bridgeFrameBytes);
            if (frame.remaining() > limit) {
                throw new BridgeException(
                        ErrorCode.FRAME_TOO_LARGE,
                        limit,
                        Frames.nameOf(request.request) + " of " + frame.remaining() + " bytes; accepted: at most "
                                + limit + " (max.frame.bytes)");
            }
        } catch (BridgeException | IllegalArgumentException | ArithmeticException e) {
            request.fail(e);
            return;
        }
        pending.put(id, request);
        writer.add(frame, request::release);
    }

    void watch(WatchListener follower) {
        listener = follower;
        watchAtNs = System.nanoTime();
    }

    private void askForWatch() {
        if (listener != null && watchId == 0 && System.nanoTime() - watchAtNs >= 0) {
            watchId = ++lastId;
            writer.add(Frames.encode(version, watchId, new Request.Watch()), () -> {});
        }
    }

    /** The connection remains usable, and the watch is requested again later. */
    private void onWatchRefused(Response.Refused refused) {
        watchId = 0;
        watchAtNs = System.nanoTime() + config.maxBackoff().toNanos();
        if (!watchRefusalLogged) {
            watchRefusalLogged = true;
            LOG.log(
                    System.Logger.Level.WARNING,
                    "storage bridge rejected WATCH; retrying: {0}: {1}",
                    refused.code(),
                    refused.message());
        }
    }

    /** Reads, writes and checks timeouts. */
    void turn(long nowNs) throws IOException, BridgeException {
        askForWatch();
        writer.write(channel);
        readAll();
        if (nowNs - expireAtNs >= 0) {
            expireAtNs = nowNs + EXPIRE_EVERY_NS;
            expire(nowNs);
        }
        sendUnsent();
        askForWatch();
        writer.write(channel);
        key.interestOps(SelectionKey.OP_READ | (writer.isEmpty() ? 0 : SelectionKey.OP_WRITE));
    }

    private void readAll() throws IOException, BridgeException {
        while (true) {
            FrameReader.Outcome outcome = readSome();
            if (outcome == FrameReader.Outcome.END) {
                throw new IOException("the bridge closed the connection");
            }
            if (outcome != FrameReader.Outcome.FRAME) {
                return;
            }
            FrameReader.Frame frame = reader.takeFrame();
            onAnswer(frame.header().correlationId(), decode(frame));
        }
    }

    /** Reads frames. An unreadable frame is a connection failure; a BridgeException is a rejection that the bridge sent. */
    private FrameReader.Outcome readSome() throws IOException {
        try {
            return reader.read(channel);
        } catch (BridgeException e) {
            throw new IOException("the bridge sent an invalid frame: " + e.getMessage(), e);
        }
    }

    private static Response decode(FrameReader.Frame frame) throws IOException {
        try {
            return Frames.decodeResponse(frame.header(), frame.body().buffer());
        } catch (BridgeException e) {
            throw new IOException("the bridge sent a response that cannot be read: " + e.getMessage(), e);
        }
    }

    private void onAnswer(long id, Response response) throws IOException, BridgeException {
        if (id == FRAME_LIMIT_ID) {
            frameLimitAnswered = true;
            if (response instanceof Response.FrameLimit reported) {
                bridgeFrameBytes = reported.bytes();
            }
            return;
        }
        if (id == 0 || id == HELLO_ID || id == watchId) {
            onConnectionAnswer(id, response);
            return;
        }
        PendingRequest<?> request = pending.get(id);
        if (request == null) {
            return; // the request has already timed out
        }
        if (!request.isReleased()) {
            throw new IOException("the bridge responded to a request before it was fully sent");
        }
        pending.remove(id);
        request.answer(response);
    }

    private void onConnectionAnswer(long id, Response response) throws IOException, BridgeException {
        WatchListener follower = listener;
        if (response instanceof Response.Refused refused && id != 0 && id == watchId) {
            onWatchRefused(refused);
        } else if (response instanceof Response.Refused refused) {
            throw refused.toException();
        } else if (id == HELLO_ID && response instanceof Response.Hello hello && version == 0) {
            version = WireVersion.negotiate(hello.version(), hello.version());
            writer.add(Frames.encode(version, FRAME_LIMIT_ID, new Request.DescribeFrameLimit()), () -> {});
            loop.onHello(hello);
        } else if (id == watchId && response instanceof Response.WatchUpdate update && follower != null) {
            guard(() -> follower.onUpdate(update));
        } else {
            throw new IOException(
                    "the bridge sent an unexpected " + response.getClass().getSimpleName());
        }
    }

    private void expire(long nowNs) throws IOException {
        if (version == 0 && nowNs - helloDeadlineNs > 0) {
            throw new IOException("no response to HELLO within " + config.requestTimeout());
        }
        for (Iterator<PendingRequest<?>> waiting = unsent.iterator(); waiting.hasNext(); ) {
            PendingRequest<?> request = waiting.next();
            if (nowNs - request.deadlineNs > 0) {
                waiting.remove();
                request.fail(new IOException(Frames.nameOf(request.request)
                        + " was not sent in time, because the bridge has not responded to "
                        + (frameLimitAnswered ? MAX_PENDING + " " : "") + "earlier requests"));
            }
        }
        extendForTruncations(nowNs);
        List<Long> late = new ArrayList<>();
        pending.forEach((id, request) -> {
            if (nowNs - request.deadlineNs > 0) {
                late.add(id);
            }
        });
        for (long id : late) {
            PendingRequest<?> request = pending.get(id);
            if (request == null) {
                continue;
            }
            if (!request.isReleased() && !writer.remove(id)) {
                throw new IOException("the bridge did not read a complete request within " + config.requestTimeout());
            }
            pending.remove(id);
            request.fail(new IOException(
                    "no response to " + Frames.nameOf(request.request) + " in time; its outcome is unknown"));
        }
    }

    /**
     * Kafka may scan a whole segment under the partition's lock when it truncates, which has no time limit. A retry would only queue
     * behind that scan, and the death of the broker ends the connection.
     */
    private void extendForTruncations(long nowNs) {
        Set<TopicIdPartition> truncating = new HashSet<>();
        for (PendingRequest<?> one : pending.values()) {
            if (one.request instanceof Request.Truncate truncate && one.isReleased()) {
                truncating.add(truncate.partition());
            }
        }
        if (truncating.isEmpty()) {
            return;
        }
        long deadlineNs = nowNs + config.requestTimeout().toNanos();
        for (PendingRequest<?> one : pending.values()) {
            if (one.isReleased() && deadlineNs - one.deadlineNs > 0 && one.concerns(truncating)) {
                one.deadlineNs = deadlineNs;
            }
        }
    }

    void close(IOException why) {
        try {
            key.cancel();
            channel.close();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "close", e);
        }
        writer.abandon();
        List<PendingRequest<?>> failed = new ArrayList<>(pending.values());
        failed.addAll(unsent);
        pending.clear();
        unsent.clear();
        failed.forEach(request -> request.fail(why));
        WatchListener follower = listener;
        if (follower != null) {
            guard(follower::onDisconnected);
        }
    }

    private static void guard(Runnable call) {
        try {
            call.run();
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "watch listener failed", e);
        }
    }
}
