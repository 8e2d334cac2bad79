// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.net;

import io.kmirrord.protocol.BrokerTlsException;
import io.kmirrord.protocol.ChannelSecurity;
import io.kmirrord.protocol.ErrorCategory;
import io.kmirrord.protocol.Peer;
import io.kmirrord.protocol.WireConfig;
import io.kmirrord.protocol.WireException;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoop;
import io.netty.handler.timeout.IdleStateHandler;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Opens one connection: resolve, connect to the addresses in turn, TLS, ApiVersions, authentication, greeting. Thread-safe. */
final class Connector {

    private final WireConfig config;
    private final NettyResources resources;
    private final Greeting greeting;
    private final ChannelSecurity security;

    Connector(WireConfig config, NettyResources resources, Greeting greeting) {
        this.config = config;
        this.resources = resources;
        this.greeting = greeting;
        this.security = config.security();
    }

    /** Completes on the loop with a connection that is ready for calls, or exceptionally with WireException. */
    CompletableFuture<Connection> connect(Peer peer, EventLoop loop) {
        WireException refusal = security.backoff().refusal(peer);
        if (refusal != null) {
            return CompletableFuture.failedFuture(refusal);
        }
        return open(peer, loop, this::handshake);
    }

    /** Completes when the peer responds to ApiVersions, or when TLS fails with {@link BrokerTlsException}. */
    CompletableFuture<Void> probe(Peer peer, EventLoop loop) {
        return open(
                peer,
                loop,
                assembled -> versions(assembled).handle((response, failure) -> {
                    assembled.connection().close();
                    if (failure != null && !BrokerTlsException.caused(failure)) {
                        throw Futures.unwrap(failure);
                    }
                    return null;
                }));
    }

    private <T> CompletableFuture<T> open(
            Peer peer, EventLoop loop, Function<Assembled, CompletableFuture<T>> connected) {
        try {
            return CompletableFuture.supplyAsync(() -> resolve(peer), resources.resolvers())
                    .thenComposeAsync(
                            addresses -> tryInTurn(peer, loop, addresses, new ArrayList<>(), connected), loop);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(
                    new WireException(ErrorCategory.FATAL, "the network threads have stopped", e));
        }
    }

    private List<InetAddress> resolve(Peer peer) {
        try {
            return config.resolver().resolve(peer.reachable().host());
        } catch (UnknownHostException e) {
            throw unreachable(peer, "its name cannot be resolved", e);
        }
    }

    private <T> CompletableFuture<T> tryInTurn(
            Peer peer,
            EventLoop loop,
            List<InetAddress> addresses,
            List<String> failures,
            Function<Assembled, CompletableFuture<T>> connected) {
        if (addresses.isEmpty()) {
            return CompletableFuture.failedFuture(unreachable(peer, String.join("; ", failures), null));
        }
        Supplier<CompletableFuture<T>> others =
                () -> tryInTurn(peer, loop, addresses.subList(1, addresses.size()), failures, connected);
        CompletableFuture<Assembled> accepted = new CompletableFuture<>();
        CompletableFuture<T> result = new CompletableFuture<>();
        Futures.onDone(accepted.thenCompose(connected), result::complete, error -> {
            if (error.category() != ErrorCategory.RETRY) {
                result.completeExceptionally(error);
                return;
            }
            // A load balancer accepts connections even if its broker is down. This error says more than an unreachable
            // address.
            Futures.onDone(
                    others.get(),
                    result::complete,
                    later -> result.completeExceptionally(later.category() == ErrorCategory.RETRY ? error : later));
        });
        Assembled[] made = new Assembled[1];
        ChannelFuture connecting = resources
                .bootstrap(loop, (int) config.connectTimeout().toMillis())
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        made[0] = assemble(channel, peer);
                    }
                })
                .connect(
                        new InetSocketAddress(addresses.get(0), peer.reachable().port()));
        connecting.addListener(done -> {
            if (done.isSuccess()) {
                accepted.complete(made[0]);
                return;
            }
            failures.add(withoutSystemCall(done.cause()));
            Futures.pipe(others.get(), result);
        });
        return result;
    }

    /**
     * A connection that is not ready yet.
     *
     * @param secured completes when TLS is done
     */
    private record Assembled(Connection connection, CompletionStage<Void> secured) {}

    private Assembled assemble(Channel channel, Peer peer) {
        Connection connection = new Connection(peer, config.clientId(), config.maxFrameBytes(), channel);
        ChannelPipeline pipeline = channel.pipeline();
        int before = pipeline.names().size();
        CompletionStage<Void> secured = security.install(pipeline, peer);
        if (pipeline.names().size() == before) {
            channel.config().setRecvByteBufAllocator(new FrameReadAllocator(connection.frames()));
        }
        pipeline.addLast(connection.frames());
        pipeline.addLast(new IdleStateHandler(0, 0, config.idleTimeout().toMillis(), TimeUnit.MILLISECONDS));
        pipeline.addLast(connection);
        return new Assembled(connection, secured);
    }

    private CompletableFuture<ApiVersionsResponseData> versions(Assembled assembled) {
        return assembled
                .secured()
                .toCompletableFuture()
                .thenCompose(secured -> apiVersions(
                        assembled.connection(), ApiMessageType.API_VERSIONS.highestSupportedVersion(false), true));
    }

    private CompletableFuture<Connection> handshake(Assembled assembled) {
        Connection connection = assembled.connection();
        CompletableFuture<Void> welcomed =
                versions(assembled).thenAccept(answer -> connection.versions(ApiVersionTable.of(answer)));
        // An authentication failure is recorded where the authentication runs.
        Futures.onDone(welcomed, done -> {}, error -> {
            if (error.category() == ErrorCategory.UNAUTHENTICATED) {
                security.backoff().refused(connection.peer(), error);
            }
        });
        CompletableFuture<Connection> ready = welcomed.thenCompose(done -> login(connection))
                .thenCompose(session -> {
                    connection.session(session, () -> login(connection));
                    return greet(connection);
                })
                .thenApply(greeted -> connection);
        return ready.whenComplete((ok, error) -> {
            if (error != null) {
                connection.close();
            }
        });
    }

    /** A listener that requires authentication closes the connection at the first other request. */
    private CompletableFuture<Void> greet(Connection connection) {
        return greeting.greet(connection).exceptionally(failure -> {
            WireException error = Futures.unwrap(failure);
            boolean maybeUnwelcome = error.category() == ErrorCategory.RETRY && !connection.served();
            throw maybeUnwelcome
                    ? error.withMessage(error.getMessage()
                            + ". If this happens on every attempt, the listener may require authentication: check"
                            + " security.protocol")
                    : error;
        });
    }

    /** Completes on the loop of the connection. */
    private CompletableFuture<ChannelSecurity.Session> login(Connection connection) {
        Peer peer = connection.peer();
        return security.backoff()
                .login(peer, () -> security.authenticate(exchange(connection), peer))
                .toCompletableFuture()
                .thenApplyAsync(session -> session, connection.loop());
    }

    private CompletableFuture<ApiVersionsResponseData> apiVersions(
            Connection connection, short version, boolean mayFallBack) {
        return connection
                .send(new ApiVersionsCall(version, config.requestTimeout()))
                .thenCompose(answer -> {
                    Errors error = Errors.forCode(answer.errorCode());
                    if (error == Errors.NONE) {
                        return CompletableFuture.completedFuture(answer);
                    }
                    if (error == Errors.UNSUPPORTED_VERSION && mayFallBack) {
                        return apiVersions(connection, ApiVersionsCall.fallback(answer), false);
                    }
                    return CompletableFuture.failedFuture(
                            new WireException(error, connection.peer() + " rejected API_VERSIONS " + version));
                });
    }

    private ChannelSecurity.Exchange exchange(Connection connection) {
        return request -> CompletableFuture.completedFuture(request)
                .thenComposeAsync(
                        body -> connection.send(ExchangeCall.of(body, config.requestTimeout())), connection.loop());
    }

    /** Netty's native transport starts its messages with, for example, "finishConnect(..) failed with error(-111): ". */
    private static String withoutSystemCall(Throwable cause) {
        return String.valueOf(cause.getMessage())
                .replaceFirst("^\\w+\\(\\.\\.\\) failed[^:]*: ", "")
                .replace(": /", ": ");
    }

    private static WireException unreachable(Peer peer, String why, @Nullable Throwable cause) {
        String who = peer.brokerId() < 0
                ? "bootstrap address " + peer.advertised()
                : "broker " + peer.brokerId() + " advertises " + peer.advertised();
        String via = peer.advertised().equals(peer.reachable())
                ? ", unreachable from this host (" + why + ")"
                : ", which the address map translates to " + peer.reachable() + ", unreachable from this host (" + why
                        + ")";
        return new WireException(ErrorCategory.RETRY, who + via, cause);
    }
}
