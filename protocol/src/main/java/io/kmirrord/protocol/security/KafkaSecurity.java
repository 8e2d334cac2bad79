// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.security;

import io.kmirrord.protocol.ChannelSecurity;
import io.kmirrord.protocol.ErrorCategory;
import io.kmirrord.protocol.LoginBackoff;
import io.kmirrord.protocol.Peer;
import io.kmirrord.protocol.net.Futures;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.SslHandler;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The security protocol of one source cluster: PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL. Thread-safe. Share one among all clients of the
 * source, so that they share the login and its back-off, and close it after them.
 *
 * <p>Settings never change, and key and trust stores are read once: when a file or a password changes, create a new instance and new
 * clients with it. Tokens and Kerberos tickets are renewed without that.
 */
public final class KafkaSecurity implements ChannelSecurity, AutoCloseable {

    /** An authorization server or a KDC may be slow; a request that takes longer than this is retried. */
    private static final Duration STEP_LIMIT = Duration.ofSeconds(30);

    private final SecuritySettings settings;
    private final @Nullable TlsEngines tls;
    private final Optional<ClientCertificate> certificate;
    private final @Nullable SaslLogin login;
    private final BlockingSteps steps = new BlockingSteps(STEP_LIMIT);
    private final LoginBackoff backoff = new LoginBackoff();

    private KafkaSecurity(SecuritySettings settings, Map<String, ?> clientProperties) {
        this.settings = settings;
        this.tls = settings.tls() ? TlsEngines.of(settings) : null;
        this.certificate = ClientCertificate.of(clientProperties);
        this.login = settings.sasl() ? new SaslLogin(settings) : null;
    }

    /**
     * Reads settings and the stores that they name. Neither connects nor authenticates: that happens with the first connection.
     *
     * @param clientProperties keys, values and defaults as kafka-clients have them: {@code security.protocol} (absent: PLAINTEXT),
     *     {@code ssl.*}, {@code sasl.*}; others are ignored. OAUTHBEARER needs {@code sasl.login.callback.handler.class} as it does in
     *     kafka-clients
     * @throws IllegalArgumentException naming the setting that is missing, unreadable or not accepted; never a password
     */
    public static KafkaSecurity of(Map<String, ?> clientProperties) {
        return new KafkaSecurity(SecuritySettings.parse(clientProperties), clientProperties);
    }

    /** Returns the certificate that is presented to brokers, if there is one. */
    public Optional<ClientCertificate> certificate() {
        return certificate;
    }

    @Override
    public CompletionStage<Void> install(ChannelPipeline pipeline, Peer peer) {
        TlsEngines engines = tls;
        CompletableFuture<Void> secured = new CompletableFuture<>();
        if (engines == null) {
            secured.complete(null);
            return secured;
        }
        SslHandler handler = new SslHandler(engines.engine(peer.advertised()), steps.executor());
        TlsFailures failures =
                new TlsFailures(peer, engines.ownCertificate(), () -> engines.hasValidPeer(handler.engine()));
        handler.handshakeFuture().addListener(done -> {
            if (done.isSuccess()) {
                secured.complete(null);
            } else {
                secured.completeExceptionally(failures.explain(done.cause()));
            }
        });
        pipeline.addLast(handler, failures);
        return secured;
    }

    @Override
    public CompletionStage<Session> authenticate(Exchange exchange, Peer peer) {
        SaslLogin known = login;
        if (known == null) {
            return CompletableFuture.completedFuture(Session.ENDLESS);
        }
        CompletableFuture<Session> session = new SaslExchange(settings.mechanism(), known, steps, exchange, peer).run();
        Futures.onDone(session, accepted -> {}, error -> {
            if (error.category() == ErrorCategory.UNAUTHENTICATED) {
                // The next attempt reads or fetches the credentials again.
                forget(known);
            }
        });
        return session;
    }

    private void forget(SaslLogin known) {
        var _ = steps.run("logging out", () -> {
            known.forget();
            return null;
        });
    }

    @Override
    public LoginBackoff backoff() {
        return backoff;
    }

    /** Ends logins and forgets credentials. Idempotent, does not block. */
    @Override
    public void close() {
        SaslLogin known = login;
        if (known != null) {
            forget(known);
        }
        steps.close();
    }

    /** Protocol and mechanism; never a secret. */
    @Override
    public String toString() {
        return settings.toString();
    }
}
