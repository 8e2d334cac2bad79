// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Derives a client's principal from its settings. Brokers do not report the principal, and may map the name. Pure
 * functions.
 */
public final class Login {
    /** An option of a login module: a name, and a value with or without quotes. */
    private static final Pattern OPTION =
            Pattern.compile("([\\w.]++)\\s*=\\s*(\"(?:[^\"\\\\]++|\\\\.)*+\"|'[^']*+'|[^\\s;]++)");

    private Login() {}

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

    private static String ofSasl(Map<String, ?> client) {
        Map<String, String> options = new HashMap<>();
        OPTION.matcher(text(client, "sasl.jaas.config"))
                .results()
                .forEach(option -> options.put(option.group(1), option.group(2).replaceAll("^[\"']|[\"']$", "")));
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
        return value == null ? "" : value.toString();
    }
}
