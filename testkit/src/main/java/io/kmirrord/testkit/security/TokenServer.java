// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.security;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Function;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** Token endpoint of an authorization server on loopback: issues tokens for client credentials. Thread-safe. */
public final class TokenServer implements AutoCloseable {
    private static final int OK = 200;
    private static final int UNAUTHORIZED = 401;

    private final BiFunction<String, Duration, String> issuer;
    /** The client ids by the Authorization header that proves them. */
    private final Map<String, String> clients = new HashMap<>();

    private final HttpServer server;
    private final AtomicInteger issued = new AtomicInteger();
    private volatile Duration lifetime = Duration.ofHours(1);
    private volatile int status = OK;

    private TokenServer(BiFunction<String, Duration, String> issuer, Map<String, String> secrets, HttpServer server) {
        this.issuer = issuer;
        this.server = server;
        secrets.forEach((id, secret) -> clients.put(
                "Basic " + Base64.getEncoder().encodeToString((id + ":" + secret).getBytes(StandardCharsets.UTF_8)),
                id));
    }

    /** Starts a server that knows a single client. Its tokens are for a user named after the client's id. */
    public static TokenServer start(TokenAuthority authority, String clientId, String secret) {
        return start(lifetime -> authority.token(clientId, lifetime), clientId, secret);
    }

    /** Starts a server whose tokens come from a function of their lifetime. */
    public static TokenServer start(Function<Duration, String> issuer, String clientId, String secret) {
        try {
            return new TokenServer(
                            (id, lifetime) -> issuer.apply(lifetime), Map.of(clientId, secret), HttpServer.create())
                    .listen();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Starts a server with TLS that also publishes the authority's keys.
     *
     * @param secrets by client id, which is also the user of the client's tokens
     */
    public static TokenServer start(
            TokenAuthority authority, Map<String, String> secrets, IssuedCertificate certificate)
            throws IOException, GeneralSecurityException {
        return start(authority, secrets, certificate, null);
    }

    /** Like the other overload, but accepts only the clients that have a certificate of an authority, unless that is null. */
    public static TokenServer start(
            TokenAuthority authority,
            Map<String, String> secrets,
            IssuedCertificate certificate,
            @Nullable CertificateAuthority clients)
            throws IOException, GeneralSecurityException {
        char[] password = CertificateAuthority.PASSWORD.toCharArray();
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(KeyStore.getInstance(certificate.keyStore().toFile(), password), password);
        SSLContext tls = SSLContext.getInstance("TLS");
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(
                clients == null
                        ? null
                        : KeyStore.getInstance(clients.trustStore().toFile(), password));
        tls.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        HttpsServer server = HttpsServer.create();
        server.setHttpsConfigurator(new HttpsConfigurator(tls) {
            @Override
            public void configure(HttpsParameters connection) {
                SSLParameters parameters = tls.getDefaultSSLParameters();
                parameters.setNeedClientAuth(clients != null);
                connection.setSSLParameters(parameters);
            }
        });
        byte[] keySet = Files.readAllBytes(Path.of(URI.create(authority.keySetUrl())));
        server.createContext("/keys", exchange -> {
            try (exchange) {
                exchange.getResponseHeaders().set("Content-Type", "application/json");
                exchange.sendResponseHeaders(OK, keySet.length);
                exchange.getResponseBody().write(keySet);
            }
        });
        return new TokenServer(authority::token, secrets, server).listen();
    }

    private TokenServer listen() throws IOException {
        server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/token", this::answer);
        server.start();
        return this;
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            String client = clients.getOrDefault(exchange.getRequestHeaders().getFirst("Authorization"), "");
            int code = status == OK && client.isEmpty() ? UNAUTHORIZED : status;
            String body = code == OK
                    ? "{\"access_token\":\"" + issuer.apply(client, lifetime)
                            + "\",\"token_type\":\"Bearer\",\"expires_in\":" + lifetime.toSeconds() + "}"
                    : "{\"error\":\"" + (code == UNAUTHORIZED ? "invalid_client" : "server_error") + "\"}";
            if (code == OK) {
                issued.incrementAndGet();
            }
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(code, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    /** Returns the URL of the token endpoint. */
    public String url() {
        return root() + "/token";
    }

    /** Returns the URL of the key set (JWKS) of a server with TLS. */
    public String keySetUrl() {
        return root() + "/keys";
    }

    private String root() {
        return (server instanceof HttpsServer ? "https://" : "http://")
                + server.getAddress().getAddress().getHostAddress() + ":"
                + server.getAddress().getPort();
    }

    /** Returns how many tokens were issued. */
    public int issued() {
        return issued.get();
    }

    /** Sets the lifetime of tokens that are issued from now on. */
    public void lifetime(Duration value) {
        lifetime = value;
    }

    /** Sets the HTTP status of all later responses; 200 issues tokens. */
    public void status(int value) {
        status = value;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
