// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.security.oauthbearer.DefaultJwtRetriever;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Observes the token requests of Kafka's OAuth login handler. After a failed refresh, Kafka's clients keep sending the expired token, and
 * report only that a broker rejected it. Kafka creates the instances. Thread-safe.
 */
public final class TokenRequests extends DefaultJwtRetriever {
    static final String HANDLER = "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler";

    private static final Logger LOG = LoggerFactory.getLogger(TokenRequests.class);

    /** Kafka has none by default, so one lost response would end all refreshes. */
    private static final String TIMEOUT_MS = "10000";

    /** By URL, if the last request failed. Static because Kafka shares one login among all clients with the same settings. */
    private static final Map<String, ClientException> FAILURES = new ConcurrentHashMap<>();

    private volatile String url = "";

    /** Returns client properties whose token requests are observed and have timeouts; the same ones for any other login. */
    static Map<String, Object> observed(Map<String, Object> properties) {
        if (!text(properties, SaslConfigs.SASL_LOGIN_CALLBACK_HANDLER_CLASS).equals(HANDLER)) {
            return properties;
        }
        Map<String, Object> observed = new HashMap<>(properties);
        observed.putIfAbsent(SaslConfigs.SASL_OAUTHBEARER_JWT_RETRIEVER_CLASS, TokenRequests.class.getName());
        observed.putIfAbsent(SaslConfigs.SASL_LOGIN_CONNECT_TIMEOUT_MS, TIMEOUT_MS);
        observed.putIfAbsent(SaslConfigs.SASL_LOGIN_READ_TIMEOUT_MS, TIMEOUT_MS);
        return observed;
    }

    /** Returns why the clients with these properties have no current token; empty if their last request succeeded. */
    public static Optional<ClientException> failure(Map<String, Object> properties) {
        return Optional.ofNullable(FAILURES.get(
                text(LiveCredentials.current(properties), SaslConfigs.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL)));
    }

    private static String text(Map<String, ?> properties, String key) {
        return String.valueOf(properties.get(key)).strip();
    }

    @Override
    public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {
        super.configure(configs, mechanism, entries);
        url = text(configs, SaslConfigs.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL);
    }

    @Override
    public String retrieve() {
        try {
            String token = super.retrieve();
            if (FAILURES.remove(url) != null) {
                LOG.info("The token endpoint of the destination issues tokens again");
            }
            return token;
        } catch (KafkaException e) {
            ClientException failure = ClientException.ofLogin(e, url);
            if (FAILURES.put(url, failure) == null) {
                LOG.warn("Connections to the destination fail once their token has expired: {}", failure.getMessage());
            }
            throw e;
        }
    }
}
