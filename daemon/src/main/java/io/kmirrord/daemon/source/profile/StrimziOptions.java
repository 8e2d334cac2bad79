// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source.profile;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Translates the JAAS options of Strimzi's OAuth client to profile keys. No message contains a value or an unknown option. Pure. */
final class StrimziOptions {
    static final String PREFIX = "oauth.";

    private static final String EXTENSION = "oauth.sasl.extension.";

    private static final Map<String, String> KEYS = Map.of(
            "oauth.token.endpoint.uri", OAuthKeys.URL,
            "oauth.client.id", OAuthKeys.ID,
            "oauth.client.secret", OAuthKeys.SECRET,
            "oauth.scope", OAuthKeys.SCOPE,
            "oauth.audience", OAuthKeys.AUDIENCE,
            "oauth.access.token.location", OAuthKeys.FILE,
            "oauth.ssl.truststore.location", OAuthKeys.TRUST + "location",
            "oauth.ssl.truststore.type", OAuthKeys.TRUST + "type",
            "oauth.ssl.truststore.password", OAuthKeys.TRUST + "password");

    /** As {@code option=value}: these tune only Strimzi's client, or state what the daemon does anyway. */
    private static final Pattern IGNORED = Pattern.compile("(?is)oauth\\.("
            + "((fallback\\.)?username\\.(claim|prefix)|force\\.jsonpath\\.username\\.extraction"
            + "|(connect|read)\\.timeout\\.seconds|http\\.retries|http\\.retry\\.pause\\.millis"
            + "|max\\.token\\.expiry\\.seconds|access\\.token\\.is\\.jwt|tokens\\.not\\.jwt"
            + "|include\\.accept\\.header|enable\\.metrics|config\\.id)=.*"
            + "|ssl\\.endpoint\\.identification\\.algorithm=https"
            + "|client\\.credentials\\.grant\\.type=client_credentials)");

    private static final Set<String> OTHER_GRANTS = Set.of(
            "oauth.access.token",
            "oauth.refresh.token",
            "oauth.refresh.token.location",
            "oauth.client.assertion",
            "oauth.client.assertion.location",
            "oauth.client.assertion.type",
            "oauth.client.credentials.grant.type",
            "oauth.password.grant.username",
            "oauth.password.grant.password");

    private StrimziOptions() {}

    /**
     * Returns the values by profile key; a secret has the key of its file without {@code .file}.
     *
     * @throws IllegalArgumentException naming the keys to use instead
     */
    static Map<String, String> settings(Map<String, ?> options) {
        Map<String, String> settings = new TreeMap<>();
        options.forEach((option, value) -> {
            String key = option.startsWith(EXTENSION)
                    ? OAuthKeys.EXTENSION + option.substring(EXTENSION.length())
                    : KEYS.get(option);
            if (key != null) {
                settings.put(key, String.valueOf(value));
            } else if (!IGNORED.matcher(option + "=" + value).matches()) {
                throw new IllegalArgumentException(rejection(option));
            }
        });
        return settings;
    }

    private static String rejection(String option) {
        if (OTHER_GRANTS.contains(option)) {
            return option + " is not supported; use the client credentials flow with " + OAuthKeys.ID + " and "
                    + OAuthKeys.SECRET + ".file, or keep a current token in " + OAuthKeys.FILE;
        }
        return switch (option) {
            case "oauth.ssl.truststore.certificates" ->
                option + " is not supported; write the certificates to a file, and set " + OAuthKeys.TRUST + "location";
            case "oauth.ssl.endpoint.identification.algorithm" ->
                option + " must be https, because the daemon always verifies the host name of the token endpoint";
            default ->
                "an option of the login module is not supported; accepted beside Strimzi's tuning options: "
                        + String.join(", ", new TreeSet<>(KEYS.keySet())) + ", " + EXTENSION + "NAME";
        };
    }
}
