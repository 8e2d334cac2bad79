// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.security;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** Token endpoint of an authorization server on loopback, in plain text: issues tokens for client credentials. Thread-safe. */
public final class TokenServer implements AutoCloseable {
    private static final int OK = 200;
    private static final int UNAUTHORIZED = 401;

    private final Function<Duration, String> issuer;
    private final String accepted;
    private final HttpServer server;
    private final AtomicInteger issued = new AtomicInteger();
    private volatile Duration lifetime = Duration.ofHours(1);
    private volatile int status = OK;

    private TokenServer(Function<Duration, String> issuer, String accepted, HttpServer server) {
        this.issuer = issuer;
        this.accepted = accepted;
        this.server = server;
    }

    /** Starts a server that knows a single client. Its tokens are for a user named after the client's id. */
    public static TokenServer start(TokenAuthority authority, String clientId, String secret) {
        return start(lifetime -> authority.token(clientId, lifetime), clientId, secret);
    }

    /** Starts a server whose tokens come from a function of their lifetime. */
    public static TokenServer start(Function<Duration, String> issuer, String clientId, String secret) {
        try {
            HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            String credentials =
                    Base64.getEncoder().encodeToString((clientId + ":" + secret).getBytes(StandardCharsets.UTF_8));
            TokenServer made = new TokenServer(issuer, "Basic " + credentials, server);
            server.createContext("/token", made::answer);
            server.start();
            return made;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            boolean known = accepted.equals(exchange.getRequestHeaders().getFirst("Authorization"));
            int code = status == OK && !known ? UNAUTHORIZED : status;
            String body = code == OK
                    ? "{\"access_token\":\"" + issuer.apply(lifetime) + "\",\"token_type\":\"Bearer\",\"expires_in\":"
                            + lifetime.toSeconds() + "}"
                    : "{\"error\":\"" + (code == UNAUTHORIZED ? "invalid_client" : "server_error") + "\"}";
            if (code == OK) {
                issued.incrementAndGet();
            }
            byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(code, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    /** Returns the URL of the token endpoint. */
    public String url() {
        return "http://" + server.getAddress().getHostString() + ":"
                + server.getAddress().getPort() + "/token";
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
