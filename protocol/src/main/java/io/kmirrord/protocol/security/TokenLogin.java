// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.security;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;
import org.apache.kafka.common.security.oauthbearer.internals.secured.UnretryableException;
import org.jspecify.annotations.Nullable;

/**
 * Fetches or reads tokens for OAUTHBEARER as kafka-clients do, with two differences. An expired token is refused: kafka-clients
 * would show it to the brokers, and never look for another one. And a failure says where the token was to come from and why there is
 * none. For {@code sasl.login.callback.handler.class} of all clients of a source. Used by one login at a time.
 */
public final class TokenLogin extends OAuthBearerLoginCallbackHandler {

    private String origin = "";
    private volatile boolean unavailable;

    @Override
    public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {
        origin = String.valueOf(configs.get(SaslConfigs.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL));
        try {
            super.configure(configs, mechanism, entries);
        } catch (KafkaException e) {
            // A file is read here already. The message would name classes.
            throw new KafkaException("the token from " + origin + " cannot be used: " + innermost(e), e);
        }
    }

    /** Returns whether there was no token for a reason that passes: the authorization server is away or out of order. */
    boolean unavailable() {
        return unavailable;
    }

    @Override
    public void handle(Callback[] callbacks) throws IOException, UnsupportedCallbackException {
        for (Callback callback : callbacks) {
            if (callback instanceof OAuthBearerTokenCallback wanted) {
                token(wanted);
            } else {
                super.handle(new Callback[] {callback});
            }
        }
    }

    private void token(OAuthBearerTokenCallback wanted) throws UnsupportedCallbackException {
        unavailable = false;
        try {
            super.handle(new Callback[] {wanted});
        } catch (IOException | RuntimeException e) {
            // The login module would drop the reason of the one, and show the stack trace of the other.
            unavailable = !refused(e);
            wanted.error("unavailable", "cannot get a token from " + origin + ": " + innermost(e), null);
            return;
        }
        OAuthBearerToken token = wanted.token();
        if (token == null) {
            wanted.error(
                    "invalid_token",
                    "the token from " + origin + " cannot be used: " + wanted.errorDescription(),
                    null);
        } else if (token.lifetimeMs() <= System.currentTimeMillis()) {
            wanted.error(
                    "invalid_token",
                    "the token from " + origin + " expired at " + Instant.ofEpochMilli(token.lifetimeMs()),
                    null);
        }
    }

    private static boolean refused(@Nullable Throwable error) {
        return error != null && (error instanceof UnretryableException || refused(error.getCause()));
    }

    private static String innermost(Throwable error) {
        Throwable cause = error.getCause();
        return cause == null ? String.valueOf(error.getMessage()) : innermost(cause);
    }
}
