// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import io.kmirrord.model.permission.Grantee;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.types.Password;

/**
 * Derives a client's principal from its settings. Brokers do not report the principal, and may map the name. Pure
 * functions.
 */
public final class Login {
    /** An option of a login module: a name, and a value with or without quotes. */
    private static final Pattern OPTION =
            Pattern.compile("([\\w.]++)\\s*=\\s*(\"(?:[^\"\\\\]++|\\\\.)*+\"|'[^']*+'|[^\\s;]++)");

    private Login() {}

    /** Returns a client with its current credentials, as authorization errors name it. */
    public static Grantee grantee(Map<String, Object> client) {
        Map<String, Object> current = LiveCredentials.current(client);
        Optional<String> certain = certainPrincipal(current);
        return new Grantee(
                certain.orElseGet(() -> principal(current)), certain.isPresent(), text(current, "bootstrap.servers"));
    }

    /**
     * Returns the principal for messages, such as {@code User:alice}.
     *
     * @param client properties of Kafka's clients
     */
    public static String principal(Map<String, ?> client) {
        String protocol = text(client, "security.protocol").toUpperCase(Locale.ROOT);
        if (protocol.startsWith("SASL")) {
            return ofSasl(client);
        }
        return protocol.equals("SSL") && !text(client, "ssl.keystore.location").isEmpty()
                ? "the subject of the certificate in " + text(client, "ssl.keystore.location")
                : "User:ANONYMOUS";
    }

    /**
     * Returns the principal if Kafka's own rules leave no doubt: the user of SCRAM or PLAIN, or the anonymous one. The brokers map
     * certificates and Kerberos names by their own rules, and choose the claim of an OAuth token.
     */
    public static Optional<String> certainPrincipal(Map<String, ?> client) {
        String protocol = text(client, "security.protocol").toUpperCase(Locale.ROOT);
        if (!protocol.startsWith("SASL")) {
            boolean certificate = protocol.equals("SSL")
                    && !(text(client, "ssl.keystore.location") + text(client, "ssl.keystore.key")).isEmpty();
            return certificate ? Optional.empty() : Optional.of("User:ANONYMOUS");
        }
        String mechanism = text(client, "sasl.mechanism");
        Map<String, String> options = options(client);
        return Optional.ofNullable(options.get("username"))
                .filter(user -> mechanism.equals("PLAIN") || mechanism.startsWith("SCRAM-"))
                .filter(user -> !"true".equalsIgnoreCase(options.get("tokenauth")))
                // Kafka's client resolves variables and escapes.
                .filter(user -> !user.contains("$") && !user.contains("\\"))
                .map(user -> "User:" + user);
    }

    private static Map<String, String> options(Map<String, ?> client) {
        Map<String, String> options = new HashMap<>();
        OPTION.matcher(text(client, "sasl.jaas.config"))
                .results()
                .forEach(option -> options.put(option.group(1), option.group(2).replaceAll("^[\"']|[\"']$", "")));
        return options;
    }

    private static String ofSasl(Map<String, ?> client) {
        Map<String, String> options = options(client);
        String id = options.getOrDefault(
                "clientId",
                options.getOrDefault("oauth.client.id", text(client, "sasl.oauthbearer.client.credentials.client.id")));
        if (!id.isEmpty()) {
            // The brokers choose the claim of the token that names it.
            return "the principal of OAuth client " + id;
        }
        if (options.containsKey("principal")) {
            // The default of sasl.kerberos.principal.to.local.rules removes the host and the realm.
            return "User:" + options.get("principal").replaceFirst("[/@].*", "");
        }
        return options.containsKey("username") && !"true".equalsIgnoreCase(options.get("tokenauth"))
                ? "User:" + options.get("username")
                : "the user of sasl.jaas.config";
    }

    private static String text(Map<String, ?> client, String key) {
        Object value = client.get(key);
        return value instanceof Password hidden ? hidden.value() : value == null ? "" : value.toString();
    }
}
