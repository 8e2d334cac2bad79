// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import io.kmirrord.cli.base.io.CliError;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.security.JaasContext;

/**
 * The parts of an administrator's client file that every client of that listener shares. It holds no credential. Immutable.
 *
 * @param mechanism empty without SASL
 * @param authorities the trusted certificates as PEM text; empty for those of the JVM
 * @param certificates whether clients present a certificate
 * @param verifiesHosts whether clients verify the brokers' host names
 * @param shared the settings of TLS and the mechanism, such as the token endpoint, by their keys in a source profile
 */
record ClientSecurity(
        String protocol,
        String mechanism,
        String authorities,
        boolean certificates,
        boolean verifiesHosts,
        Map<String, String> shared) {
    static final String TOKEN_URL = SaslConfigs.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL;
    static final String AUDIENCE = "sasl.oauthbearer.audience";
    static final String EXTENSION = "sasl.oauthbearer.extension.";
    static final String TOKEN_TLS = "sasl.oauthbearer.token.endpoint.";
    /** Present if the token endpoint gets a client certificate. Each account replaces the value. */
    static final String TOKEN_KEY = TOKEN_TLS + "keystore.location";
    /** The token endpoint's trusted certificates as PEM text, which a profile has in a file. */
    static final String TOKEN_AUTHORITIES = TOKEN_TLS + "truststore.certificates";

    static final String OAUTH = "OAUTHBEARER";
    static final String KERBEROS = "GSSAPI";

    private static final List<String> MECHANISMS = List.of("SCRAM-SHA-512", "SCRAM-SHA-256", "PLAIN", OAUTH, KERBEROS);

    /** The parameters of a token URL that select the token. Any other could be a credential. */
    private static final Pattern PUBLIC_PARAMETER =
            Pattern.compile("(audience|resource|scope|grant_type|tenant|realm|api-version|p)=.*");

    ClientSecurity {
        shared = Map.copyOf(shared);
    }

    /**
     * Reads properties with which an Admin client has connected, and their trust store.
     *
     * @throws io.kmirrord.cli.base.io.CliException BAD_CLIENT_CONFIG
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
            shared.putAll(oauthOptions(
                    jaas(config), !shared.getOrDefault(TOKEN_URL, "").isEmpty()));
            if (config.getBoolean(SaslConfigs.SASL_OAUTHBEARER_HEADER_URLENCODE)) {
                shared.put(SaslConfigs.SASL_OAUTHBEARER_HEADER_URLENCODE, "true");
            }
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

    private static Map<String, ?> jaas(AdminClientConfig config) {
        return config.getPassword(SaslConfigs.SASL_JAAS_CONFIG) == null
                ? Map.of()
                : JaasContext.loadClientContext(config.values())
                        .configurationEntries()
                        .getFirst()
                        .getOptions();
    }

    /** Reads the JAAS options of Kafka's login handler, and those of Strimzi's, which have the prefix {@code oauth.}. */
    private static Map<String, String> oauthOptions(Map<String, ?> jaas, boolean endpoint) {
        Map<String, String> shared = new TreeMap<>();
        Map<String, String> trust = new TreeMap<>();
        jaas.forEach((option, value) -> {
            String name = option.replaceFirst("^oauth[.]", "");
            if (name.matches("(extension_|sasl[.]extension[.]).+")) {
                shared.put(name.replaceFirst("extension_|sasl[.]extension[.]", EXTENSION), value.toString());
            } else if (endpoint && name.equals("audience")) {
                shared.put(AUDIENCE, value.toString());
            } else if (endpoint && name.startsWith("ssl.truststore.")) {
                trust.put(name, value.toString());
            } else if (endpoint && name.matches("ssl[.]keystore[.](location|key)")) {
                shared.put(TOKEN_KEY, name);
            }
        });
        shared.put(
                TOKEN_AUTHORITIES,
                TrustStore.pem(new AbstractConfig(new ConfigDef().withClientSslSupport(), trust, false)));
        return shared;
    }

    /** Returns a property, or else the first of some JAAS options that is set; empty if none is. */
    private static String value(AdminClientConfig config, String key, String... options) {
        Map<String, ?> jaas = jaas(config);
        return Stream.concat(
                        Stream.ofNullable(config.getString(key)),
                        Stream.of(options).flatMap(option -> Stream.ofNullable(jaas.get(option))))
                .map(Object::toString)
                .findFirst()
                .orElse("");
    }

    /** Omits the parts that can hold credentials. A file URL names the administrator's own token. */
    private static String tokenEndpoint(String url) {
        if (!url.matches("https?://.*")) {
            return "";
        }
        String[] parts = url.replaceFirst("^(https?://)[^?#]*@", "$1")
                .replaceFirst("#.*", "")
                .split("[?]", 2);
        String query = Stream.of((parts.length == 2 ? parts[1] : "").split("&", -1))
                .filter(PUBLIC_PARAMETER.asMatchPredicate())
                .collect(Collectors.joining("&"));
        return parts[0] + (query.isEmpty() ? "" : "?" + query);
    }

    /** Returns the JVM option without which Kafka's clients reject these token URLs, which are separated by commas. */
    static String allowing(String urls) {
        return "-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=" + urls;
    }

    boolean isScram() {
        return mechanism.startsWith("SCRAM");
    }

    /** Returns the prefix of the TLS settings for each server to which a client presents its certificate. */
    List<String> keyPrefixes() {
        return Stream.of("ssl.", TOKEN_TLS)
                .filter(prefix -> prefix.equals(TOKEN_TLS) ? shared.containsKey(TOKEN_KEY) : certificates)
                .toList();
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
