// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.net;

import io.kmirrord.protocol.BrokerConnection;
import io.kmirrord.protocol.ChannelSecurity;
import io.kmirrord.protocol.ErrorCategory;
import io.kmirrord.protocol.Peer;
import io.kmirrord.protocol.WireException;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.handler.timeout.IdleStateEvent;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.jspecify.annotations.Nullable;

/**
 * The last handler of a pipeline: sends calls, matches responses, and enforces timeouts and throttle times. A broker responds in request
 * order, so the oldest call in flight owns the next frame. Any other correlation id closes the connection, as does a call without a
 * response. Confined to the event loop.
 */
public final class Connection extends ChannelInboundHandlerAdapter implements BrokerConnection {

    /** Far above the window of a quota. A peer that demands weeks of throttling must be detected: it does not respond after this time. */
    private static final int MOST_THROTTLE_MS = 300_000;

    /**
     * A broker reads one request of a connection at a time. Thousands of small ones overrun its socket's memory before they fill the
     * TCP window, and the retransmissions then stall the connection until it times out.
     */
    private static final int MOST_IN_FLIGHT = 64;

    private final Peer peer;
    private final String clientId;
    private final Channel channel;
    private final FrameReader frames;
    private final CompletableFuture<Connection> closed = new CompletableFuture<>();
    private final Deque<InFlight<?>> inFlight = new ArrayDeque<>();
    /** Calls that wait for the end of a throttle time, for re-authentication or for earlier responses, in order. */
    private final Deque<Runnable> held = new ArrayDeque<>();

    private final SessionRenewal renewal;

    private @Nullable ApiVersionTable versions;
    private int nextCorrelationId;
    private int throttles;
    private boolean idle;
    private boolean served;
    private long readNanos = System.nanoTime();
    private Consumer<Duration> timeoutListener = waited -> {};
    private @Nullable Throwable cause;

    Connection(Peer peer, String clientId, int maxFrameBytes, Channel channel) {
        this.peer = peer;
        this.clientId = clientId;
        this.channel = channel;
        this.frames = new FrameReader(peer.toString(), maxFrameBytes, this::onFrameStart);
        this.renewal = new SessionRenewal(channel.eventLoop(), this::release, this::fail);
    }

    FrameReader frames() {
        return frames;
    }

    /** Returns the peer at the other end. */
    public Peer peer() {
        return peer;
    }

    @Override
    public boolean isOpen() {
        return channel.isOpen();
    }

    /** Completes (normally) when the connection has closed. */
    CompletableFuture<Connection> closed() {
        return closed;
    }

    /** Returns whether this side closed the connection because it was idle. */
    boolean closedIdle() {
        return idle;
    }

    /** Returns whether a caller's request has received a response on it, which shows that the peer is working and not just reachable. */
    boolean served() {
        return served;
    }

    /** Returns whether calls wait: for the end of a throttle time, or for re-authentication. */
    boolean throttled() {
        return throttles > 0 || renewal.running();
    }

    /**
     * Starts an authenticated session.
     *
     * @param login runs again before the session ends; its outcome is delivered on the event loop
     */
    void session(ChannelSecurity.Session session, Supplier<? extends CompletionStage<ChannelSecurity.Session>> login) {
        renewal.begin(session, login);
    }

    EventLoop loop() {
        return channel.eventLoop();
    }

    void versions(ApiVersionTable table) {
        versions = table;
    }

    /** Sends a call now, or when it need not wait any more. */
    public <R> CompletableFuture<R> send(Call<R> call) {
        CompletableFuture<R> future = new CompletableFuture<>();
        if (call instanceof ExchangeCall && throttles == 0) {
            write(call, future);
        } else {
            whenUnthrottled(() -> write(call, future));
        }
        return future;
    }

    /** Runs an action when calls need not wait: immediately, or after the calls that are already waiting. */
    void whenUnthrottled(Runnable action) {
        assert channel.eventLoop().inEventLoop();
        renewal.startIfDue();
        if (mustWait()) {
            held.add(action);
            renewIfQuiet();
        } else {
            action.run();
        }
    }

    private boolean mustWait() {
        return throttled() || inFlight.size() >= MOST_IN_FLIGHT;
    }

    private void renewIfQuiet() {
        if (inFlight.isEmpty() && throttles == 0) {
            renewal.onQuiet();
        }
    }

    private <R> void write(Call<R> call, CompletableFuture<R> future) {
        if (!channel.isActive()) {
            future.completeExceptionally(lost(call.api()));
            return;
        }
        ApiVersionTable table = versions;
        try {
            short version = table == null && call instanceof ApiVersionsCall first
                    ? first.fixedVersion()
                    : call.version(known(table));
            ByteBuf frame =
                    RequestFrame.encode(channel.alloc(), clientId, nextCorrelationId, version, call.request(version));
            InFlight<R> entry = new InFlight<>(this, call, version, nextCorrelationId++, future);
            inFlight.add(entry);
            entry.startTimeout(channel.eventLoop(), frames.received());
            var _ = channel.writeAndFlush(frame).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
        } catch (WireException e) {
            future.completeExceptionally(e);
        } catch (RuntimeException e) {
            future.completeExceptionally(new WireException(
                    ErrorCategory.FATAL, call.api() + " for " + peer + " cannot be written: " + e.getMessage(), e));
        }
    }

    private static ApiVersionTable known(@Nullable ApiVersionTable table) {
        if (table == null) {
            throw new IllegalStateException("a call before ApiVersions was answered");
        }
        return table;
    }

    private void onFrameStart(int length) {
        InFlight<?> first = inFlight.peek();
        if (first == null) {
            throw new WireException(
                    ErrorCategory.RETRY, peer + " sent " + length + " bytes with no request in flight", null);
        }
        int most = first.call().maxAnswerBytes();
        if (length > most) {
            throw new WireException(
                    ErrorCategory.RETRY,
                    peer + " announced " + length + " bytes as the response to "
                            + first.call().api() + "; accepted: at most " + most,
                    null);
        }
        first.call().onAnswerSize(length);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf frame = (ByteBuf) message;
        InFlight<?> first = inFlight.poll();
        if (first == null) {
            frame.release();
            fail(new IllegalStateException("a frame without a call"));
            return;
        }
        int correlationId = frame.readInt();
        if (correlationId != first.correlationId()) {
            frame.release();
            WireException mismatch = new WireException(
                    ErrorCategory.RETRY,
                    peer + " responded with correlation id " + correlationId + "; expected: " + first.correlationId(),
                    null);
            first.fail(mismatch);
            fail(mismatch);
            return;
        }
        first.stopTimeout();
        answer(first, frame);
    }

    private <R> void answer(InFlight<R> entry, ByteBuf frame) {
        Call<R> call = entry.call();
        Call.Answer<R> answer;
        try {
            readHeader(call.api().responseHeaderVersion(entry.version()), frame);
            answer = call.decode(frame, entry.version());
        } catch (RuntimeException e) {
            WireException malformed = new WireException(
                    ErrorCategory.RETRY,
                    "the response of " + peer + " to " + call.api() + " version " + entry.version()
                            + " cannot be read: " + e.getMessage(),
                    e);
            entry.fail(malformed);
            fail(malformed);
            return;
        }
        served |= call.api() != ApiMessageType.API_VERSIONS;
        throttle(answer.throttleTimeMs());
        // Before the completion, whose calls would overtake those that wait.
        release();
        entry.complete(answer.value());
        renewIfQuiet();
    }

    private static void readHeader(short headerVersion, ByteBuf frame) {
        if (headerVersion == 0) {
            return;
        }
        // The header class reads the correlation id as well.
        frame.readerIndex(frame.readerIndex() - Integer.BYTES);
        try {
            new ResponseHeaderData(new ByteBufReadable(frame), headerVersion);
        } catch (RuntimeException e) {
            frame.release();
            throw e;
        }
    }

    private void throttle(int throttleTimeMs) {
        if (throttleTimeMs <= 0) {
            return;
        }
        throttles++;
        Futures.later(channel.eventLoop(), Math.min(throttleTimeMs, MOST_THROTTLE_MS), this::unthrottle);
    }

    private void unthrottle() {
        throttles--;
        renewIfQuiet();
        release();
    }

    private void release() {
        while (!mustWait() && !held.isEmpty()) {
            held.remove().run();
        }
    }

    /**
     * A call got no response: later responses would be mismatched, so the connection is closed. It stays open while bytes keep arriving,
     * because on a slow link a large response may take longer than any timeout that detects dead links in time.
     */
    void timedOut(InFlight<?> entry) {
        if (frames.received() != entry.receivedAtStart()) {
            entry.startTimeout(channel.eventLoop(), frames.received());
            return;
        }
        WireException timeout = new WireException(
                ErrorCategory.RETRY,
                peer + " did not respond to " + entry.call().api() + " within "
                        + entry.call().timeout().toMillis() + " ms",
                null);
        inFlight.remove(entry);
        timeoutListener.accept(entry.call().timeout());
        entry.fail(timeout);
        fail(timeout);
    }

    /** Sets the listener that is notified of how long a timed-out call has waited. */
    void onTimeout(Consumer<Duration> listener) {
        timeoutListener = listener;
    }

    /** Closes the connection if it has received nothing for a time, unless a quota explains that. */
    void closeIfSilent(Duration silence) {
        if (isOpen() && throttles == 0 && System.nanoTime() - readNanos >= silence.toNanos()) {
            idle = inFlight.isEmpty();
            fail(new WireException(
                    ErrorCategory.RETRY,
                    peer + " did not respond for " + silence.toMillis() + " ms, and another connection has timed out",
                    null));
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        readNanos = System.nanoTime();
        ctx.fireChannelReadComplete();
    }

    /** Closes because of an error, with which requests in flight fail. */
    private void fail(Throwable reason) {
        if (cause == null) {
            cause = reason;
        }
        close();
    }

    /** Closes. Idempotent. */
    public void close() {
        var _ = channel.close();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (!(event instanceof IdleStateEvent)) {
            ctx.fireUserEventTriggered(event);
        } else if (inFlight.isEmpty() && held.isEmpty()) {
            idle = true;
            close();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable error) {
        fail(error);
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        closed.complete(this);
        renewal.stop();
        throttles = 0;
        for (InFlight<?> entry = inFlight.poll(); entry != null; entry = inFlight.poll()) {
            entry.fail(lost(entry.call().api()));
        }
        for (Runnable action = held.poll(); action != null; action = held.poll()) {
            action.run();
        }
        ctx.fireChannelInactive();
    }

    private WireException lost(ApiMessageType api) {
        Throwable reason = cause;
        if (reason instanceof WireException wire) {
            return wire.withMessage(wire.getMessage() + " (no response to " + api + ")");
        }
        String why = reason == null ? "closed" : String.valueOf(reason.getMessage());
        return new WireException(
                ErrorCategory.RETRY, "connection to " + peer + " lost, no response to " + api + ": " + why, reason);
    }
}
