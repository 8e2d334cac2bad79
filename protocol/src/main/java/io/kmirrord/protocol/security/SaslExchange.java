// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.security;

import io.kmirrord.protocol.ChannelSecurity.Exchange;
import io.kmirrord.protocol.ChannelSecurity.Session;
import io.kmirrord.protocol.ErrorCategory;
import io.kmirrord.protocol.Peer;
import io.kmirrord.protocol.WireException;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import javax.security.auth.login.LoginException;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramMessages;
import org.jspecify.annotations.Nullable;

/**
 * One authentication on one connection: SaslHandshake, then SaslAuthenticate until the client is done and the broker's last response is
 * read. Steps follow each other, on whatever thread the one before completed.
 */
final class SaslExchange {

    /** For all steps together: others may wait for the outcome. */
    private static final Duration LIMIT = Duration.ofMinutes(1);

    /** Amazon MSK reports its connection rate limit with the error code of a wrong password, and this text. */
    private static final String THROTTLED = "Too many connects";

    /** The transient failures of Kafka's own OAuth handler, which reach the caller only as text. */
    private static final Pattern TRANSIENT = Pattern.compile("Caused by: java\\.net\\.|unexpected response code");

    private final String mechanism;
    private final SaslLogin login;
    private final BlockingSteps steps;
    private final Exchange exchange;
    private final Peer peer;
    private @Nullable String user;

    SaslExchange(String mechanism, SaslLogin login, BlockingSteps steps, Exchange exchange, Peer peer) {
        this.mechanism = mechanism;
        this.login = login;
        this.steps = steps;
        this.exchange = exchange;
        this.peer = peer;
    }

    /** Completes with the session, exceptionally with WireException. To be called once. */
    CompletableFuture<Session> run() {
        byte[] nothing = new byte[0];
        return exchange.send(new SaslHandshakeRequestData().setMechanism(mechanism))
                .thenAccept(answer -> checkAccepted((SaslHandshakeResponseData) answer))
                .thenCompose(accepted -> steps.run("authentication to " + peer, () -> login.begin(peer)))
                .thenCompose(client -> {
                    user = client.user();
                    return client.client().hasInitialResponse()
                            ? answer(client, nothing, Session.ENDLESS, 0)
                            : send(client, nothing, 1);
                })
                .orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS)
                .handle((session, error) -> {
                    if (error != null) {
                        throw failure(error);
                    }
                    return session;
                });
    }

    private void checkAccepted(SaslHandshakeResponseData answer) {
        Errors error = Errors.forCode(answer.errorCode());
        if (error == Errors.UNSUPPORTED_SASL_MECHANISM) {
            throw WireException.found(
                    error,
                    peer + " does not accept sasl.mechanism " + mechanism + "; enabled mechanisms: "
                            + String.join(", ", answer.mechanisms()),
                    null);
        }
        if (error != Errors.NONE) {
            throw WireException.found(
                    error,
                    peer + " does not use SASL on this listener (" + error
                            + "): set security.protocol=PLAINTEXT or SSL, or connect to another listener",
                    null);
        }
    }

    /** Sends the client's response to a challenge; without one the exchange is over. */
    private CompletableFuture<Session> answer(
            SaslLogin.Conversation client, byte[] challenge, Session session, int round) {
        return steps.run("the response to the SASL challenge of " + peer, () -> {
                    if (round == 1 && ScramMechanism.isScram(mechanism)) {
                        checkIterations(challenge);
                    }
                    return client.answer(challenge);
                })
                .thenCompose(token -> {
                    if (token != null) {
                        return send(client, token, round + 1);
                    }
                    if (!client.client().isComplete()) {
                        throw new IllegalStateException("the exchange ended too early");
                    }
                    return CompletableFuture.completedFuture(session);
                });
    }

    /** Its hash is computed this often, and a hostile broker may demand 2^31 - 1. */
    private void checkIterations(byte[] serverFirst) throws SaslException {
        int requested = new ScramMessages.ServerFirstMessage(serverFirst).iterations();
        int most = ScramMechanism.forMechanismName(mechanism).maxIterations();
        if (requested > most) {
            throw new SaslException(
                    "the broker requests " + requested + " SCRAM iterations; accepted: at most " + most);
        }
    }

    private CompletableFuture<Session> send(SaslLogin.Conversation client, byte[] token, int round) {
        return exchange.send(new SaslAuthenticateRequestData().setAuthBytes(token))
                .thenCompose(message -> {
                    SaslAuthenticateResponseData answer = (SaslAuthenticateResponseData) message;
                    Errors error = Errors.forCode(answer.errorCode());
                    if (error != Errors.NONE) {
                        String why = answer.errorMessage() == null ? error.message() : answer.errorMessage();
                        throw rejection(error, why);
                    }
                    Session session = new Session(answer.sessionLifetimeMs());
                    return client.client().isComplete()
                            ? CompletableFuture.completedFuture(session)
                            : answer(client, answer.authBytes(), session, round);
                });
    }

    private WireException rejection(Errors error, String why) {
        if (why.contains(THROTTLED)) {
            return new WireException(
                    ErrorCategory.RETRY,
                    peer + " limits the rate of new connections: " + why
                            + ". The credentials were not rejected; retrying",
                    null);
        }
        return WireException.found(
                error, peer + " rejected authentication" + who() + ": " + why + ". Check the credentials", null);
    }

    private String who() {
        return user == null ? " with " + mechanism : " of " + user + " with " + mechanism;
    }

    /** Converts a local error to a {@link WireException}. A rejection by the broker is returned unchanged. */
    private WireException failure(Throwable outcome) {
        Throwable cause = outcome.getCause();
        Throwable error = outcome instanceof CompletionException && cause != null ? cause : outcome;
        if (error instanceof WireException wire) {
            return wire;
        }
        if (error instanceof TimeoutException) {
            return new WireException(
                    ErrorCategory.RETRY,
                    "authentication to " + peer + " took longer than " + LIMIT.toSeconds() + " s",
                    error);
        }
        String message = "authentication" + who() + " to " + peer + " failed: " + reason(error);
        return isNetwork(error)
                ? WireException.withoutIssuer(message, error)
                : WireException.found(Errors.SASL_AUTHENTICATION_FAILED, message, error);
    }

    private static String reason(Throwable error) {
        Throwable cause = error.getCause();
        String text = error.getMessage() == null ? error.toString() : error.getMessage();
        if (error instanceof LoginException && cause == null) {
            // The JDK prints the stack trace of a login handler's exception into the message.
            return text.lines().findFirst().orElse(text);
        }
        return cause == null || cause.getMessage() == null || text.contains(cause.getMessage())
                ? text
                : text + ": " + cause.getMessage();
    }

    /** The authorization server or the KDC cannot be reached, which says nothing about the credentials. */
    private static boolean isNetwork(Throwable error) {
        for (Throwable next = error; next != null; next = next.getCause()) {
            if (next instanceof SocketException
                    || next instanceof InterruptedIOException
                    || next instanceof UnknownHostException
                    || (next instanceof LoginException
                            && TRANSIENT
                                    .matcher(String.valueOf(next.getMessage()))
                                    .find())) {
                return true;
            }
        }
        return false;
    }
}
