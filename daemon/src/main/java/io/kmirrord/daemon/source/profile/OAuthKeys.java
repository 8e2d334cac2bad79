// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source.profile;

import io.kmirrord.daemon.source.token.EndpointTokens;
import io.kmirrord.daemon.source.token.FileTokens;
import io.kmirrord.daemon.source.token.MskTokens;
import io.kmirrord.model.settings.SettingsReader;
import io.kmirrord.protocol.security.TokenLogin;
import io.kmirrord.statetopic.kafka.Jaas;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The OAUTHBEARER settings of a profile: a token read from a file, fetched with client credentials, or signed for Amazon MSK. */
record OAuthKeys(SettingsReader keys, NamedFiles named) {
    private static final String PREFIX = "sasl.oauthbearer.";
    static final String FILE = PREFIX + "token.file";
    static final String URL = PREFIX + "token.endpoint.url";
    /** Replaces {@code ssl.} in the names of the JAAS options for TLS to the token endpoint. */
    private static final String TLS = PREFIX + "token.endpoint.";

    static final String TRUST = TLS + "truststore.";
    static final String KEYS = TLS + "keystore.";
    static final String KEY_PASSWORD = TLS + "key.password";
    static final String ID = PREFIX + "client.credentials.client.id";
    static final String SECRET = PREFIX + "client.credentials.client.secret";
    static final String SCOPE = PREFIX + "scope";
    static final String AUDIENCE = PREFIX + "audience";
    static final String ENCODED = PREFIX + "header.urlencode";
    static final String EXTENSION = PREFIX + "extension.";

    private static final Pattern NAME = Pattern.compile("[a-zA-Z]+");

    private static final Pattern USER = Pattern.compile("^(https?://)[^/?#]*@");
    /** An @ in the path may end a password that contains a slash. Messages omit the query. */
    private static final Pattern ENDPOINT =
            Pattern.compile("https?://(\\[[^\\]/]+]|[^:/?#@]+)(:[0-9]{0,5}(?![^?]*@))?([/?#].*)?");

    static final String AWS_FILE = "sasl.aws.credentials.file";
    static final String AWS_REGION = "sasl.aws.region";
    private static final Pattern REGION = Pattern.compile("[a-z]+(-[a-z]+)+-[0-9]+");
    private static final List<String> OF_ENDPOINT = List.of(
            URL,
            TRUST + "location",
            TRUST + "type",
            TRUST + "password.file",
            KEYS + "location",
            KEYS + "type",
            KEYS + "password.file",
            KEY_PASSWORD + ".file",
            ID,
            SECRET + ".file",
            SCOPE,
            AUDIENCE);
    static final List<String> ALL = Stream.concat(OF_ENDPOINT.stream(), Stream.of(FILE, ENCODED, AWS_FILE, AWS_REGION))
            .toList();

    void read(boolean unencrypted, Map<String, Object> properties) {
        Map<String, String> options = new LinkedHashMap<>();
        keys.prefixed(EXTENSION).forEach((name, value) -> {
            if (!NAME.matcher(name).matches()) {
                keys.problem(
                        EXTENSION + name,
                        EXTENSION + name + " is not a valid extension name; accepted: letters after " + EXTENSION);
            }
            options.put("extension_" + name, value);
        });
        // A client.properties may have it beside a token file, where Kafka's clients ignore it too.
        String encoded = keys.optional(ENCODED, "", OAuthKeys::bool);
        String url;
        Class<? extends TokenLogin> login;
        if (keys.isSet(AWS_FILE) || keys.isSet(AWS_REGION)) {
            named.unused(
                    Stream.concat(Stream.of(FILE), OF_ENDPOINT.stream()).toList(), "sasl.aws.* selects Amazon MSK IAM");
            options.put(MskTokens.REGION_OPTION, keys.required(AWS_REGION, "", OAuthKeys::region));
            url = fileUrl(AWS_FILE);
            login = MskTokens.class;
        } else if (keys.isSet(FILE)) {
            named.unused(OF_ENDPOINT, FILE + " is set");
            url = fileUrl(FILE);
            login = FileTokens.class;
        } else {
            login = EndpointTokens.class;
            url = keys.required(URL, "", text -> address(text, unencrypted));
            properties.put(ID, keys.required(ID, "", text -> text));
            properties.put(SECRET, named.requiredLine(SECRET + ".file"));
            String scope = keys.optional(SCOPE, "", text -> text);
            if (!scope.isEmpty()) {
                properties.put(SCOPE, scope);
            }
            if (!encoded.isEmpty()) {
                options.put(EndpointTokens.ENCODED_OPTION, encoded);
            }
            String audience = keys.optional(AUDIENCE, "", text -> text);
            if (!audience.isEmpty()) {
                options.put(EndpointTokens.AUDIENCE_OPTION, audience);
            }
            store("truststore.", options);
            store("keystore.", options);
            String keyPassword = named.line(KEY_PASSWORD + ".file");
            if (!keyPassword.isEmpty()) {
                options.put("ssl.key.password", keyPassword);
            }
        }
        properties.put(URL, url);
        properties.put("sasl.login.callback.handler.class", login.getName());
        properties.put(
                "sasl.jaas.config",
                Jaas.entry("org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule", options));
    }

    private void store(String store, Map<String, String> options) {
        String key = TLS + store;
        String option = "ssl." + store;
        if (!keys.isSet(key + "location")) {
            named.unused(List.of(key + "password.file"), key + "location is not set");
            return;
        }
        String password = named.line(key + "password.file");
        // Only PEM files have no password, and Java's PKCS12 also reads JKS.
        options.put(option + "type", keys.optional(key + "type", password.isEmpty() ? "PEM" : "PKCS12", TlsKeys::type));
        named.path(key + "location", key.equals(KEYS), path -> options.put(option + "location", path));
        if (!password.isEmpty()) {
            options.put(option + "password", password);
        }
    }

    private static String address(String text, boolean unencrypted) {
        // The JDK never sends the user information of a URL, so removing it only keeps it out of messages.
        String url = USER.matcher(text).replaceFirst("$1");
        if ((url.startsWith("https://") || (unencrypted && url.startsWith("http://")))
                && ENDPOINT.matcher(url).matches()) {
            return url;
        }
        throw new IllegalArgumentException(
                "not a token endpoint; accepted: a URL that starts with https://, without credentials; write @ as %40");
    }

    /** Kafka's clients accept any case. */
    private static String bool(String text) {
        String value = text.toLowerCase(Locale.ROOT);
        if (!value.equals("true") && !value.equals("false")) {
            throw new IllegalArgumentException("not a boolean; accepted: true, false");
        }
        return value;
    }

    private String fileUrl(String key) {
        String file = named.requiredToken(key);
        return file.isEmpty() ? "" : Path.of(file).toUri().toString();
    }

    private static String region(String text) {
        if (!REGION.matcher(text).matches()) {
            throw new IllegalArgumentException(
                    "'" + text + "'; accepted: the AWS region of the cluster, such as eu-west-1");
        }
        return text;
    }
}
