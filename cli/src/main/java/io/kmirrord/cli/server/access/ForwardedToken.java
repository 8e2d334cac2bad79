// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server.access;

import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;

/**
 * Gives Kafka's client a caller's token. The token is an option of the JAAS configuration, because clients with equal configurations
 * share one login. Kafka creates the instances.
 */
public final class ForwardedToken implements AuthenticateCallbackHandler {
    /** Only keeps the client from refreshing the token; the broker checks the real expiry. */
    private static final long LIFETIME_MS = 3_600_000;

    private Map<String, ?> options = Map.of();

    private record Token(String value, String principalName, Set<String> scope, Long startTimeMs, long lifetimeMs)
            implements OAuthBearerToken {
        @Override
        public String toString() {
            return "a forwarded token";
        }
    }

    @Override
    public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {
        options = entries.get(0).getOptions();
    }

    @Override
    public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
        for (Callback callback : callbacks) {
            if (!(callback instanceof OAuthBearerTokenCallback wanted)) {
                throw new UnsupportedCallbackException(callback);
            }
            long nowMs = System.currentTimeMillis();
            wanted.token(new Token(
                    String.valueOf(options.get("password")),
                    String.valueOf(options.get("username")),
                    Set.of(),
                    nowMs,
                    nowMs + LIFETIME_MS));
        }
    }

    @Override
    public void close() {
        options = Map.of();
    }
}
