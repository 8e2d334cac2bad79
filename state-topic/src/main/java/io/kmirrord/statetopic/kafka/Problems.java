// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import io.kmirrord.model.permission.Grant;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.statetopic.StateTopicException.Reason;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** Interprets errors of Kafka's clients. Pure functions. */
public final class Problems {
    private Problems() {}

    /** As the other overload, for an operation that requires no specific permission. */
    public static StateTopicException of(Throwable error, String what, StateTopicConfig config) {
        return of(error, what, Optional.empty(), config);
    }

    /**
     * Returns an error with its reason and remedy.
     *
     * @param what the attempted operation
     * @param needed the permission that it requires
     */
    public static StateTopicException of(Throwable error, String what, Grant needed, StateTopicConfig config) {
        return of(error, what, Optional.of(needed), config);
    }

    private static StateTopicException of(
            Throwable error, String what, Optional<Grant> needed, StateTopicConfig config) {
        Throwable cause = unwrap(error);
        if (cause instanceof StateTopicException known) {
            return known;
        }
        if (cause instanceof AuthorizationException) {
            return new StateTopicException(
                    Reason.NOT_AUTHORIZED,
                    what + ": " + text(cause) + " "
                            + needed.map(grant -> Login.grantee(config.clientProperties())
                                            .needs(grant))
                                    .orElseGet(() -> Login.principal(LiveCredentials.current(config.clientProperties()))
                                            + " lacks a permission on the cluster at " + config.bootstrapServers()
                                            + "; see the brokers' authorizer log"),
                    cause);
        }
        if (isConnectionLimit(cause)) {
            return new StateTopicException(
                    Reason.UNREACHABLE,
                    what + ": " + text(cause) + ". The cluster limits the rate of new connections; retry",
                    cause);
        }
        Optional<ClientException> local = ClientException.in(cause)
                .or(() -> cause instanceof SaslAuthenticationException
                        ? TokenRequests.failure(config.clientProperties())
                        : Optional.empty());
        if (local.isPresent()) {
            ClientException failure = local.get();
            return new StateTopicException(
                    failure.kind() == ClientException.Kind.REJECTED ? Reason.LOGIN_REFUSED : Reason.UNREACHABLE,
                    what + ": " + failure.getMessage() + "; " + failure.remedy("the client's settings"),
                    failure);
        }
        if (cause instanceof SaslAuthenticationException
                && "OAUTHBEARER".equals(config.clientProperties().get("sasl.mechanism"))) {
            // Kafka's clients repeat a rejection for some time after they have a new token.
            return new StateTopicException(
                    Reason.LOGIN_REFUSED,
                    what + ": " + text(cause) + ". If this continues, check that the client can renew its token, and"
                            + " that the brokers accept its issuer and audience",
                    cause);
        }
        if (cause instanceof AuthenticationException) {
            return new StateTopicException(
                    Reason.LOGIN_REFUSED,
                    what + ": " + text(cause) + ". Check the security settings of the client, which has "
                            + new java.util.TreeSet<>(LiveCredentials.current(config.clientProperties())
                                    .keySet()),
                    cause);
        }
        return new StateTopicException(
                Reason.UNREACHABLE,
                what + " at " + config.bootstrapServers() + ": " + text(cause) + ". "
                        + (isSilence(cause)
                                ? "Check that the brokers are running and that the network and security settings allow this"
                                        + " client to connect"
                                : "See the brokers' logs"),
                cause);
    }

    /** Returns whether an error is Amazon MSK's connection rate limit, which it reports as an authentication failure. */
    public static boolean isConnectionLimit(Throwable cause) {
        return cause instanceof AuthenticationException && text(cause).contains("Too many connects");
    }

    /** Returns whether an error is a timeout, or transient in another way. */
    public static boolean isSilence(Throwable cause) {
        return cause instanceof RetriableException || cause instanceof java.util.concurrent.TimeoutException;
    }

    /**
     * Returns whether the error for one of several items concerns only that item. Transient, connection and unsupported-version errors
     * concern all items.
     */
    public static boolean isOfOneItem(Throwable cause) {
        return cause instanceof ApiException
                && !(cause instanceof RetriableException
                        || cause instanceof AuthenticationException
                        || cause instanceof UnsupportedVersionException);
    }

    /** Returns the cause, without the wrapper exceptions of futures. */
    public static Throwable unwrap(Throwable error) {
        Throwable cause = error;
        while ((cause instanceof ExecutionException || cause instanceof CompletionException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }

    /** Returns an error as one line. It names the class only where the message may not explain the error. */
    public static String text(Throwable error) {
        String message = error.getMessage();
        if (error instanceof TimeoutException
                || error instanceof java.util.concurrent.TimeoutException
                || error instanceof NetworkException
                || error instanceof DisconnectException) {
            return "no response" + (message == null ? "" : " (" + message + ")");
        }
        if (message != null && error.getClass().getName().startsWith("io.kmirrord.")) {
            return message;
        }
        return error.getClass().getSimpleName() + (message == null ? "" : ": " + message);
    }
}
