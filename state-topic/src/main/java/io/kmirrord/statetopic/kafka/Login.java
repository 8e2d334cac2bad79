// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Derives a client's principal from its settings. Brokers do not report the principal, and may map the name. Pure
 * functions.
 */
public final class Login {
    /** An option of a login module: a name, and a value with or without quotes. */
    private static final Pattern OPTION = Pattern.compile("(\\w+)\\s*=\\s*(?:\"((?:[^\"\\\\]|\\\\.)*)\"|([^\\s;]+))");

    private static final Set<String> USERS = Set.of("username", "principal");

    private Login() {}

    /**
     * Returns the principal for messages, such as {@code User:alice}.
     *
     * @param client properties of Kafka's clients
     */
    public static String principal(Map<String, ?> client) {
        String protocol = text(client, "security.protocol").toUpperCase(Locale.ROOT);
        if (protocol.startsWith("SASL")) {
            return OPTION.matcher(text(client, "sasl.jaas.config"))
                    .results()
                    .filter(option -> USERS.contains(option.group(1)))
                    .map(option -> "User:" + (option.group(2) == null ? option.group(3) : option.group(2)))
                    .findFirst()
                    .orElse("the user of sasl.jaas.config");
        }
        return protocol.equals("SSL") && !text(client, "ssl.keystore.location").isEmpty()
                ? "the subject of the certificate in " + text(client, "ssl.keystore.location")
                : "User:ANONYMOUS";
    }

    private static String text(Map<String, ?> client, String key) {
        Object value = client.get(key);
        return value == null ? "" : value.toString();
    }
}
