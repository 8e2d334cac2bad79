// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import io.kmirrord.cli.io.CliError;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.security.JaasContext;

/**
 * The parts of an administrator's client file that every client of that listener shares. It holds no credential. Immutable.
 *
 * @param mechanism empty without SASL
 * @param authorities the trusted certificates as PEM text; empty for those of the JVM
 * @param certificates whether clients present a certificate
 * @param verifiesHosts whether the administrator's client verifies the brokers' host names
 * @param shared client properties of TLS and the mechanism, such as the token endpoint
 */
record ClientSecurity(
        String protocol,
        String mechanism,
        String authorities,
        boolean certificates,
        boolean verifiesHosts,
        Map<String, String> shared) {
    static final String TOKEN_URL = SaslConfigs.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL;
    static final String OAUTH = "OAUTHBEARER";
    static final String KERBEROS = "GSSAPI";

    private static final List<String> MECHANISMS = List.of("SCRAM-SHA-512", "SCRAM-SHA-256", "PLAIN", OAUTH, KERBEROS);

    ClientSecurity {
        shared = Map.copyOf(shared);
    }

    /**
     * Reads properties with which an Admin client has connected, and their trust store.
     *
     * @throws io.kmirrord.cli.io.CliException BAD_CLIENT_CONFIG
     */
    static ClientSecurity of(Map<String, Object> properties) {
        AdminClientConfig config = new AdminClientConfig(properties);
        String protocol =
                config.getString(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG).toUpperCase(Locale.ROOT);
        boolean tls = protocol.endsWith("SSL");
        String mechanism = protocol.startsWith("SASL") ? config.getString(SaslConfigs.SASL_MECHANISM) : "";
        if (!mechanism.isEmpty() && !MECHANISMS.contains(mechanism)) {
            throw CliError.BAD_CLIENT_CONFIG.with(
                    "sasl.mechanism=" + mechanism + "; accepted by the daemons: " + String.join(", ", MECHANISMS));
        }
        Map<String, String> shared = new TreeMap<>();
        for (String key : List.of(SslConfigs.SSL_ENABLED_PROTOCOLS_CONFIG, SslConfigs.SSL_CIPHER_SUITES_CONFIG)) {
            if (tls && properties.containsKey(key) && !config.getList(key).isEmpty()) {
                shared.put(key, String.join(",", config.getList(key)));
            }
        }
        if (mechanism.equals(OAUTH)) {
            shared.put(TOKEN_URL, tokenEndpoint(value(config, TOKEN_URL, "oauth.token.endpoint.uri")));
            shared.put(
                    SaslConfigs.SASL_OAUTHBEARER_SCOPE,
                    value(config, SaslConfigs.SASL_OAUTHBEARER_SCOPE, "scope", "oauth.scope"));
        } else if (mechanism.equals(KERBEROS)) {
            String service = value(config, SaslConfigs.SASL_KERBEROS_SERVICE_NAME, "serviceName");
            shared.put(SaslConfigs.SASL_KERBEROS_SERVICE_NAME, service.isEmpty() ? "kafka" : service);
        }
        shared.values().removeIf(String::isEmpty);
        return new ClientSecurity(
                protocol,
                mechanism,
                tls ? TrustStore.pem(config) : "",
                tls
                        && (config.getString(SslConfigs.SSL_KEYSTORE_LOCATION_CONFIG) != null
                                || config.getPassword(SslConfigs.SSL_KEYSTORE_KEY_CONFIG) != null),
                !tls || !"".equals(config.getString(SslConfigs.SSL_ENDPOINT_IDENTIFICATION_ALGORITHM_CONFIG)),
                shared);
    }

    /** Returns a property, or else the first of some JAAS options that is set; empty if none is. */
    private static String value(AdminClientConfig config, String key, String... options) {
        Map<String, ?> jaas = config.getPassword(SaslConfigs.SASL_JAAS_CONFIG) == null
                ? Map.of()
                : JaasContext.loadClientContext(config.values())
                        .configurationEntries()
                        .get(0)
                        .getOptions();
        return Stream.concat(
                        Stream.ofNullable(config.getString(key)),
                        Stream.of(options).flatMap(option -> Stream.ofNullable(jaas.get(option))))
                .map(Object::toString)
                .findFirst()
                .orElse("");
    }

    /** Omits the user and the query, which can hold credentials. A file URL names the administrator's own token. */
    private static String tokenEndpoint(String url) {
        return url.matches("https?://.*")
                ? url.replaceFirst("^(https?://)[^?#]*@", "$1").replaceFirst("[?#].*", "")
                : "";
    }

    /** Returns the JVM option without which Kafka's clients reject these token URLs, which are separated by commas. */
    static String allowing(String urls) {
        return "-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=" + urls;
    }

    boolean isScram() {
        return mechanism.startsWith("SCRAM");
    }

    boolean authenticates() {
        return certificates || !mechanism.isEmpty();
    }

    /** Returns whether a client needs a password or an OAuth client secret. */
    boolean usesPassword() {
        return isScram() || mechanism.equals("PLAIN") || shared.containsKey(TOKEN_URL);
    }

    /** Returns whether an eavesdropper could reuse a client's credentials. */
    boolean exposesCredentials() {
        return shared.getOrDefault(TOKEN_URL, "").startsWith("http:")
                || (protocol.equals("SASL_PLAINTEXT") && (mechanism.equals("PLAIN") || mechanism.equals(OAUTH)));
    }
}
