// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source.profile;

import io.kmirrord.protocol.security.TokenLogin;
import io.kmirrord.statemachine.settings.SettingsReader;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.common.security.oauthbearer.ClientJwtValidator;

/** The settings {@code sasl.oauthbearer.*} of a profile: a token out of a file, or fetched with client credentials. */
record OAuthKeys(SettingsReader keys, NamedFiles named) {
    private static final String PREFIX = "sasl.oauthbearer.";
    static final String FILE = PREFIX + "token.file";
    static final String URL = PREFIX + "token.endpoint.url";
    private static final String AUTHORITIES = PREFIX + "token.endpoint.truststore.location";
    private static final String ID = PREFIX + "client.credentials.client.id";
    private static final String SECRET = PREFIX + "client.credentials.client.secret";
    private static final String SCOPE = PREFIX + "scope";
    static final String EXTENSION = PREFIX + "extension.";

    private static final Pattern NAME = Pattern.compile("[a-zA-Z]+");

    static final List<String> ALL = List.of(FILE, URL, AUTHORITIES, ID, SECRET + ".file", SCOPE);

    /** Kafka's classes would wait for ever. */
    private static final String TIMEOUT_MS = "10000";

    private static final String ALLOWED = "org.apache.kafka.sasl.oauthbearer.allowed.urls";

    void read(boolean unencrypted, Map<String, Object> properties) {
        Map<String, String> options = new LinkedHashMap<>();
        keys.prefixed(EXTENSION).forEach((name, value) -> {
            if (!NAME.matcher(name).matches()) {
                keys.problem(EXTENSION + name + " is not a valid extension name; accepted: letters after " + EXTENSION);
            }
            options.put("extension_" + name, value);
        });
        String url;
        if (keys.isSet(FILE)) {
            named.unused(List.of(URL, AUTHORITIES, ID, SECRET + ".file", SCOPE), FILE + " is set");
            String file = named.requiredToken(FILE);
            url = file.isEmpty() ? "" : Path.of(file).toUri().toString();
        } else {
            url = keys.required(URL, "", text -> address(text, unencrypted));
            properties.put(ID, keys.required(ID, "", text -> text));
            properties.put(SECRET, named.requiredLine(SECRET + ".file"));
            String scope = keys.optional(SCOPE, "", text -> text);
            if (!scope.isEmpty()) {
                properties.put(SCOPE, scope);
            }
            named.path(AUTHORITIES, false, path -> {
                options.put("ssl.truststore.type", "PEM");
                options.put("ssl.truststore.location", path);
            });
        }
        allow(url);
        properties.put(URL, url);
        // The default one needs a library of brokers (KAFKA-20184).
        properties.put("sasl.oauthbearer.jwt.validator.class", ClientJwtValidator.class.getName());
        properties.put("sasl.login.connect.timeout.ms", TIMEOUT_MS);
        properties.put("sasl.login.read.timeout.ms", TIMEOUT_MS);
        properties.put("sasl.login.callback.handler.class", TokenLogin.class.getName());
        properties.put(
                "sasl.jaas.config",
                Jaas.entry("org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule", options));
    }

    private static String address(String text, boolean unencrypted) {
        if (text.startsWith("https://") || (unencrypted && text.startsWith("http://"))) {
            return text;
        }
        throw new IllegalArgumentException("'" + text + "'; accepted: a URL that starts with https://");
    }

    /** Allows exactly this address or file: Kafka's classes take tokens only from where a system property allows it. */
    private static synchronized void allow(String url) {
        Set<String> urls =
                new LinkedHashSet<>(List.of(System.getProperty(ALLOWED, "").split(",", -1)));
        urls.add(url);
        urls.remove("");
        System.setProperty(ALLOWED, String.join(",", urls));
    }
}
