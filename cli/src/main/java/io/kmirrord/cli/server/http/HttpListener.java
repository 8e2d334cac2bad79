// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server.http;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.io.Json;
import io.kmirrord.cli.base.report.ErrorReport;
import io.kmirrord.statetopic.kafka.Threads;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves one request on each connection. A request takes a thread only once it has arrived in full. Thread-safe. */
public final class HttpListener implements AutoCloseable {
    public static final int MAX_BODY_BYTES = 256 << 10;
    public static final int MAX_REQUESTS = 16;

    private static final Logger LOG = LoggerFactory.getLogger(HttpListener.class);
    private static final int MAX_HEADER_BYTES = 16 << 10;
    private static final Duration RECEIVE_TIME = Duration.ofSeconds(10);
    private static final Duration SEND_TIME = Duration.ofSeconds(60);

    private final Slots connections = new Slots(256, 64);
    private final Slots requests = new Slots(MAX_REQUESTS, MAX_REQUESTS / 2);
    private final Slots urgentRequests = new Slots(MAX_REQUESTS, MAX_REQUESTS / 2);
    private final Slots reservedRequests = new Slots(MAX_REQUESTS, MAX_REQUESTS);
    private final ExecutorService workers = Threads.pool("mirrorctl-request", Lane.values().length * MAX_REQUESTS);
    private final TrustedProxies proxies;
    private final Function<ApiRequest, Lane> lanes;
    private final Function<ApiRequest, ApiResponse> handler;
    private final EventLoopGroup loop;
    private final Channel listening;

    /** A kind of request, whose slots the other kinds cannot take. */
    public enum Lane {
        ORDINARY,
        URGENT,
        /** Urgent, and from a caller that has been authenticated before. */
        RESERVED
    }

    /** PEM files: a certificate chain, and its unencrypted PKCS #8 key. */
    public record Tls(Path certificate, Path key) {
        private SslContext context() {
            try {
                return SslContextBuilder.forServer(certificate.toFile(), key.toFile())
                        .sslProvider(SslProvider.JDK)
                        .protocols("TLSv1.3", "TLSv1.2")
                        .build();
            } catch (SSLException | IllegalArgumentException e) {
                throw CliError.CANNOT_SERVE.withRemedy(
                        "pass readable PEM files: the certificate chain as --tls-cert, and its unencrypted PKCS #8 key as --tls-key",
                        e.getMessage());
            }
        }
    }

    /**
     * Starts to listen.
     *
     * @param lanes classifies a request; must not block
     * @param handler may block; called on several threads
     * @throws CliException CANNOT_SERVE
     */
    public HttpListener(
            InetSocketAddress address,
            Optional<Tls> tls,
            TrustedProxies proxies,
            Function<ApiRequest, Lane> lanes,
            Function<ApiRequest, ApiResponse> handler) {
        Optional<SslContext> ssl = tls.map(Tls::context);
        this.proxies = proxies;
        this.lanes = lanes;
        this.handler = handler;
        this.loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        ChannelFuture bound = new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        accept(channel, ssl);
                    }
                })
                .bind(address)
                .awaitUninterruptibly();
        this.listening = bound.channel();
        if (!bound.isSuccess()) {
            close();
            throw CliError.CANNOT_SERVE.withRemedy(
                    "choose another address with --listen",
                    "cannot listen on " + address + ": " + bound.cause().getMessage());
        }
    }

    public int port() {
        return ((InetSocketAddress) listening.localAddress()).getPort();
    }

    /** Blocks until the listener is closed. */
    public void await() throws InterruptedException {
        var _ = listening.closeFuture().await();
    }

    private void accept(SocketChannel channel, Optional<SslContext> ssl) {
        String address = channel.remoteAddress().getAddress().getHostAddress();
        // A proxy carries the connections of many callers, so only the total limits it.
        String holder = proxies.contains(address) ? channel.id().asLongText() : address;
        if (!connections.take(holder)) {
            var _ = channel.close();
            return;
        }
        var _ = channel.closeFuture().addListener(closed -> connections.release(holder));
        ssl.ifPresent(context -> channel.pipeline().addLast(context.newHandler(channel.alloc())));
        channel.pipeline()
                .addLast(
                        new HttpServerCodec(MAX_HEADER_BYTES, MAX_HEADER_BYTES, MAX_HEADER_BYTES),
                        new BodyLimit(),
                        new Exchange(address, closeAfter(channel, RECEIVE_TIME)));
    }

    private static Future<?> closeAfter(Channel channel, Duration time) {
        Runnable close = () -> {
            var _ = channel.close();
        };
        Future<?> deadline = channel.eventLoop().schedule(close, time.toMillis(), TimeUnit.MILLISECONDS);
        var _ = channel.closeFuture().addListener(closed -> deadline.cancel(false));
        return deadline;
    }

    /** Names the limit, which Netty's own 413 does not. */
    private static final class BodyLimit extends HttpObjectAggregator {
        BodyLimit() {
            super(MAX_BODY_BYTES, true);
        }

        @Override
        protected @Nullable Object newContinueResponse(HttpMessage start, int limit, ChannelPipeline pipeline) {
            return isContentLengthInvalid(start, limit) ? null : super.newContinueResponse(start, limit, pipeline);
        }

        /** Closing while the client still sends would reset the connection and lose the response. The client or the deadline closes it. */
        @Override
        protected void handleOversizedMessage(ChannelHandlerContext context, HttpMessage oversized) {
            if (context.pipeline().get(Exchange.class).isFirstRequest()) {
                CliException failure = CliError.API_BAD_REQUEST.withRemedy(
                        "divide its lists among several requests, or omit topics to select all",
                        "its body is too large; accepted: up to " + MAX_BODY_BYTES + " bytes");
                var _ = context.writeAndFlush(encode(new ApiResponse(413, ErrorReport.of(failure), Map.of())));
            }
        }
    }

    private final class Exchange extends SimpleChannelInboundHandler<FullHttpRequest> {
        private final String address;
        private final Future<?> deadline;
        private boolean taken;

        Exchange(String address, Future<?> deadline) {
            this.address = address;
            this.deadline = deadline;
        }

        /** Returns true at most once. A pipelined request would get no response, so it must have no effect. */
        boolean isFirstRequest() {
            boolean first = !taken && !deadline.isDone();
            taken = true;
            return first;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, FullHttpRequest received) {
            if (!isFirstRequest()) {
                return;
            }
            deadline.cancel(false);
            Channel channel = context.channel();
            channel.config().setAutoRead(false);
            try {
                ApiRequest request = decode(received, address);
                Slots slots = switch (lanes.apply(request)) {
                    case ORDINARY -> requests;
                    case URGENT -> urgentRequests;
                    case RESERVED -> reservedRequests;
                };
                if (!slots.take(request.address())) {
                    throw slots.exhausted("requests", "address");
                }
                workers.execute(() -> respond(channel, request, slots));
            } catch (CliException e) {
                send(channel, ApiResponse.of(e));
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            // Only the type: the message of a TLS failure can quote a plaintext request with its credentials.
            LOG.debug(
                    "Closing the connection from {} after {}",
                    address,
                    cause.getClass().getName());
            var _ = context.close();
        }
    }

    private ApiRequest decode(FullHttpRequest received, String address) {
        if (received.decoderResult().isFailure()) {
            throw CliError.API_BAD_REQUEST.with(
                    "it is not HTTP/1.1, or its URL or headers exceed " + MAX_HEADER_BYTES + " bytes");
        }
        Map<String, String> headers = new HashMap<>();
        received.headers()
                .forEach(one -> headers.merge(
                        one.getKey().toLowerCase(Locale.ROOT), one.getValue(), (first, next) -> first + ", " + next));
        try {
            // By default, the decoder drops all parameters after the 1,024th.
            QueryStringDecoder uri =
                    new QueryStringDecoder(received.uri(), StandardCharsets.UTF_8, true, MAX_HEADER_BYTES);
            return new ApiRequest(
                    received.method().name(),
                    uri.rawPath(),
                    uri.parameters(),
                    headers,
                    received.content().toString(StandardCharsets.UTF_8),
                    proxies.caller(address, headers.getOrDefault("x-forwarded-for", "")));
        } catch (IllegalArgumentException e) {
            throw CliError.API_BAD_REQUEST.with("its URL has an invalid escape");
        }
    }

    private void respond(Channel channel, ApiRequest request, Slots slots) {
        ApiResponse response =
                ApiResponse.of(new CliException(ExitCode.INTERNAL, "internal error; see the server's log"));
        try {
            response = handler.apply(request);
        } catch (RuntimeException e) {
            LOG.error("The {} failed", request, e);
        } finally {
            slots.release(request.address());
            send(channel, response);
        }
    }

    private static void send(Channel channel, ApiResponse response) {
        var _ = closeAfter(channel, SEND_TIME);
        var _ = channel.writeAndFlush(encode(response)).addListener(ChannelFutureListener.CLOSE);
    }

    private static FullHttpResponse encode(ApiResponse response) {
        byte[] body = (Json.of(response.body()) + "\n").getBytes(StandardCharsets.UTF_8);
        FullHttpResponse sent = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(response.status()), Unpooled.wrappedBuffer(body));
        sent.headers()
                .set("Content-Type", "application/json")
                .set("Content-Length", body.length)
                .set("Cache-Control", "no-store")
                .set("X-Content-Type-Options", "nosniff")
                .set("Connection", "close");
        response.headers().forEach(sent.headers()::set);
        return sent;
    }

    @Override
    public void close() {
        workers.shutdownNow();
        var _ = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
