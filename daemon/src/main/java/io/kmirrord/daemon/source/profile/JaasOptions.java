// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source.profile;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;

/**
 * The {@code sasl.jaas.config} of a profile, translated to profile keys. The text itself never reaches a client, and no part
 * of it appears in a message: with a misplaced quote, any part can be a password. Immutable.
 *
 * @param mechanisms those that the login module serves
 * @param settings values by profile key; a secret has the key of its file without {@code .file}
 */
record JaasOptions(List<String> mechanisms, Map<String, String> settings) {
    static final String KEY = "sasl.jaas.config";

    private static final String EXTENSION = "extension_";
    private static final String ANY = "true|false";

    /**
     * A standard login module.
     *
     * @param keys profile keys by option
     * @param implied options without a profile key, with a pattern of the values that the daemon's own entry satisfies
     */
    private record LoginModule(List<String> mechanisms, Map<String, String> keys, Map<String, String> implied) {}

    /** Kafka's clients accept either password module with any password mechanism. */
    private static final LoginModule PASSWORD = new LoginModule(
            List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"),
            Map.of("username", "sasl.username", "password", "sasl.password", "tokenauth", SaslKeys.DELEGATION_TOKEN),
            Map.of("serviceName", ".*"));

    private static final Map<String, LoginModule> MODULES = Map.of(
            "org.apache.kafka.common.security.plain.PlainLoginModule",
            PASSWORD,
            "org.apache.kafka.common.security.scram.ScramLoginModule",
            PASSWORD,
            "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule",
            new LoginModule(
                    List.of("OAUTHBEARER"),
                    Map.of(
                            "clientId",
                            OAuthKeys.ID,
                            "clientSecret",
                            OAuthKeys.SECRET,
                            "scope",
                            OAuthKeys.SCOPE,
                            "ssl.truststore.location",
                            OAuthKeys.TRUST + "location",
                            "ssl.truststore.type",
                            OAuthKeys.TRUST + "type",
                            "ssl.truststore.password",
                            OAuthKeys.TRUST + "password",
                            "ssl.keystore.location",
                            OAuthKeys.KEYS + "location",
                            "ssl.keystore.type",
                            OAuthKeys.KEYS + "type",
                            "ssl.keystore.password",
                            OAuthKeys.KEYS + "password",
                            "ssl.key.password",
                            OAuthKeys.KEY_PASSWORD),
                    Map.of()),
            "com.sun.security.auth.module.Krb5LoginModule",
            new LoginModule(
                    List.of("GSSAPI"),
                    Map.of(
                            "keyTab", "sasl.kerberos.keytab",
                            "principal", "sasl.kerberos.principal",
                            "serviceName", "sasl.kerberos.service.name"),
                    Map.of(
                            "useKeyTab", "true",
                            "useTicketCache", "false",
                            "renewTGT", "false",
                            "isInitiator", "true",
                            "client", "true",
                            "storeKey", ANY,
                            "doNotPrompt", ANY,
                            "refreshKrb5Config", ANY,
                            "debug", ANY)));

    /**
     * Parses the value.
     *
     * @throws IllegalArgumentException describing the accepted format
     */
    static JaasOptions parse(String text) {
        AppConfigurationEntry entry = entry(text);
        LoginModule module = MODULES.get(entry.getLoginModuleName());
        if (module == null) {
            throw new IllegalArgumentException(
                    "the login module is not supported, because the daemon loads no class that a"
                            + " profile names; accepted: " + String.join(", ", new TreeMap<>(MODULES).keySet()));
        }
        boolean oauth = module.mechanisms().contains("OAUTHBEARER");
        if (oauth && entry.getOptions().keySet().stream().anyMatch(name -> name.startsWith(StrimziOptions.PREFIX))) {
            return new JaasOptions(module.mechanisms(), StrimziOptions.settings(entry.getOptions()));
        }
        Map<String, String> settings = new TreeMap<>();
        entry.getOptions().forEach((option, object) -> {
            String value = String.valueOf(object);
            String key = option.startsWith(EXTENSION) && oauth
                    ? OAuthKeys.EXTENSION + option.substring(EXTENSION.length())
                    : module.keys().get(option);
            if (key != null) {
                settings.put(key, value);
            } else if (!module.implied().containsKey(option)
                    || !value.matches("(?i)" + module.implied().get(option))) {
                throw new IllegalArgumentException("an option of the login module is not supported; accepted: "
                        + String.join(", ", new TreeMap<>(module.keys()).keySet())
                        + (module.implied().isEmpty() ? "" : ", " + new TreeMap<>(module.implied())));
            }
        });
        return new JaasOptions(module.mechanisms(), settings);
    }

    /** Uses Kafka's parser, which reads quotes and escapes as the operator's other clients do and loads no class. */
    @SuppressWarnings("UnusedException") // The messages of the parser quote the text.
    private static AppConfigurationEntry entry(String text) {
        try {
            return JaasContext.loadClientContext(Map.of(KEY, new Password(text)))
                    .configurationEntries()
                    .get(0);
        } catch (IllegalArgumentException | KafkaException e) {
            throw new IllegalArgumentException(
                    "the value is not one valid JAAS entry of a standard login module; accepted:"
                            + " MODULE required option=\"value\" ...; with the final semicolon, and with a backslash as the last"
                            + " character of each continued line");
        }
    }

    /** Omits the values, which include secrets. */
    @Override
    public String toString() {
        return "JaasOptions" + settings.keySet();
    }
}
