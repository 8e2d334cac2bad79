// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol;

import io.netty.channel.ChannelPipeline;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Protects connections by TLS and SASL. Called on the event loop of the connection, must not block. Order for each
 * connection: {@link #install} before the connect; when its stage has completed, ApiVersions; then
 * {@link #authenticate}; then ordinary requests. {@link #authenticate} is called again when the session is about to end.
 * Thread-safe.
 */
public interface ChannelSecurity {

    /**
     * Adds handlers at the head of the pipeline, before the framing.
     *
     * @return completes when the peer is known and the channel is encrypted, exceptionally (with {@link WireException})
     *     when it cannot be; on any thread
     */
    CompletionStage<Void> install(ChannelPipeline pipeline, Peer peer);

    /**
     * Authenticates the connection.
     *
     * @param exchange sends requests over this connection
     * @return completes when the peer accepts requests, exceptionally (with {@link WireException}) when it does not: the channel is closed
     *     then; on any thread
     */
    CompletionStage<Session> authenticate(Exchange exchange, Peer peer);

    /** Returns the back-off shared by all connections that authenticate with these credentials. */
    LoginBackoff backoff();

    /** Returns a new PLAINTEXT instance, which neither encrypts nor authenticates. */
    static ChannelSecurity plaintext() {
        LoginBackoff backoff = new LoginBackoff();
        return new ChannelSecurity() {
            @Override
            public CompletionStage<Void> install(ChannelPipeline pipeline, Peer peer) {
                return CompletableFuture.completedFuture(null);
            }

            @Override
            public CompletionStage<Session> authenticate(Exchange exchange, Peer peer) {
                return CompletableFuture.completedFuture(Session.ENDLESS);
            }

            @Override
            public LoginBackoff backoff() {
                return backoff;
            }
        };
    }

    /**
     * An authenticated session.
     *
     * @param lifetimeMs after which the peer closes the connection unless it re-authenticates (KIP-368); 0 or less: never
     */
    record Session(long lifetimeMs) {
        /** Lasts as long as the connection. */
        public static final Session ENDLESS = new Session(0);
    }

    /** Sends one request at a time, before the connection is ready or while its session is renewed. */
    @FunctionalInterface
    interface Exchange {
        /**
         * Sends a request in the newest version that both sides support. May be called on any thread.
         *
         * @return the response, which completes on the event loop; its error code is not checked
         */
        CompletableFuture<ApiMessage> send(ApiMessage request);
    }
}
