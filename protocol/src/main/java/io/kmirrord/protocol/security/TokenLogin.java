// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.security;

import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.SaslExtensions;
import org.apache.kafka.common.security.auth.SaslExtensionsCallback;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;
import org.apache.kafka.common.security.oauthbearer.internals.secured.JaasOptionsUtils;
import org.apache.kafka.common.security.oauthbearer.internals.secured.UnretryableException;
import org.jspecify.annotations.Nullable;

/**
 * Supplies tokens for OAUTHBEARER, as the {@code sasl.login.callback.handler.class} of all clients of a source. An expired token
 * is rejected, because kafka-clients would send it to the brokers and never look for another one. A failure says where the token
 * was to come from and why there is none. Used by one login at a time.
 */
public abstract class TokenLogin implements AuthenticateCallbackHandler {
    private static final String EXTENSION = "extension_";
    /** Bounds the wait for a refresh that is far overdue, as after the host was suspended. */
    private static final long MAX_DELAY_MS = 120_000;

    private final Map<String, String> extensions = new HashMap<>();
    private String origin = "";
    private volatile boolean supplied;
    private volatile @Nullable String outage;

    /**
     * Returns the current token. May block.
     *
     * @throws IOException if none could be requested
     * @throws IllegalArgumentException if the one that was found cannot be used; the message contains no secret
     */
    protected abstract OAuthBearerToken token() throws IOException;

    @Override
    public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {
        origin = String.valueOf(configs.get(SaslConfigs.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL));
        JaasOptionsUtils.getOptions(mechanism, entries).forEach((option, value) -> {
            if (option.startsWith(EXTENSION)) {
                extensions.put(option.substring(EXTENSION.length()), String.valueOf(value));
            }
        });
    }

    /** Returns the URL of the token endpoint or file. */
    protected final String origin() {
        return origin;
    }

    /** Returns why there is no new token, if the reason is transient: the authorization server is unreachable or failing. */
    final Optional<String> outage() {
        return Optional.ofNullable(outage);
    }

    /**
     * As {@link #outage}, for a token that has expired. Its refresh may not have finished or even started: Kafka refreshes one login
     * at a time, and the others also retry during an outage.
     */
    final Optional<String> delay(long expiredForMs) {
        return outage().or(() -> supplied && expiredForMs < MAX_DELAY_MS
                ? Optional.of(withoutQuery("no new token from " + origin + " yet"))
                : Optional.empty());
    }

    @Override
    public final void handle(Callback[] callbacks) throws UnsupportedCallbackException {
        for (Callback callback : callbacks) {
            if (callback instanceof OAuthBearerTokenCallback wanted) {
                outage = supply(wanted);
                supplied = wanted.token() != null;
            } else if (callback instanceof SaslExtensionsCallback wanted) {
                wanted.extensions(new SaslExtensions(extensions));
            } else {
                throw new UnsupportedCallbackException(callback);
            }
        }
    }

    /** Reports failures through the callback: the login module drops the reason of an exception. Returns a transient one. */
    private @Nullable String supply(OAuthBearerTokenCallback wanted) {
        String problem;
        try {
            OAuthBearerToken token = token();
            if (token.lifetimeMs() > System.currentTimeMillis()) {
                wanted.token(token);
                return null;
            }
            problem = "expired at " + Instant.ofEpochMilli(token.lifetimeMs());
        } catch (IllegalArgumentException e) {
            problem = "cannot be used: " + e.getMessage();
        } catch (IOException e) {
            String failure = withoutQuery("cannot get a token from " + origin + ": " + innermost(e));
            wanted.error("unavailable", failure, null);
            return refused(e) ? null : failure;
        }
        wanted.error("invalid_token", withoutQuery("the token from " + origin + " " + problem), null);
        return null;
    }

    /** Some endpoints take a key in the query, and the JDK's errors repeat the URL. */
    private String withoutQuery(String message) {
        int query = origin.indexOf('?');
        return query < 0 ? message : message.replace(origin.substring(query), "?...");
    }

    private static boolean refused(@Nullable Throwable error) {
        return error != null && (error instanceof UnretryableException || refused(error.getCause()));
    }

    private static String innermost(Throwable error) {
        Throwable cause = error.getCause();
        return cause == null ? String.valueOf(error.getMessage()) : innermost(cause);
    }

    @Override
    public void close() {
        // No file or connection stays open between two tokens.
    }
}
