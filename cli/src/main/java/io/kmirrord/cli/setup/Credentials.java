// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import io.kmirrord.statetopic.kafka.Jaas;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Writes the security settings of one account, for Kafka's clients and for a source profile. Pure.
 *
 * @param dir the absolute directory of the account's files, on the host that uses them
 */
record Credentials(Account account, String dir, Passwords passwords) {
    private static final String MODULES = "org.apache.kafka.common.security.";
    private static final String JAAS = "sasl.jaas.config";
    private static final String CLIENT_ID = "sasl.oauthbearer.client.credentials.client.id";
    private static final String CLIENT_SECRET = "sasl.oauthbearer.client.credentials.client.secret";

    private static final String STORE_PASSWORD = "ssl.keystore.password";
    private static final String KEY_PASSWORD = "ssl.key.password";

    private static final String PASSWORD = "password";
    private static final String KEYTAB = "keytab";
    private static final String TOKEN = "token";

    /** Returns the files that the operator must supply, with a description of each. */
    static Map<String, String> supplied(Account account) {
        ClientSecurity security = account.cluster().security();
        Map<String, String> files = new LinkedHashMap<>();
        if (!security.keyPrefixes().isEmpty()) {
            files.put(
                    account.keyFile(),
                    "the PKCS#8 key and the certificate chain, or instead a key store with the extension .p12 or .jks,");
        }
        if (security.mechanism().equals(ClientSecurity.KERBEROS)) {
            files.put(account.file(KEYTAB), "the keytab");
        } else if (security.mechanism().equals(ClientSecurity.OAUTH) && !security.usesPassword()) {
            files.put(account.file(TOKEN), "a current OAuth token");
        }
        return files;
    }

    private static String authoritiesFile(ClusterFacts cluster) {
        return cluster.name() + "-ca.pem";
    }

    private static String tokenAuthoritiesFile(ClusterFacts cluster) {
        return cluster.name() + "-token-ca.pem";
    }

    /** Returns the certificates that the clients of a cluster trust, by the names of their files. */
    static Map<String, String> authorities(ClusterFacts cluster) {
        Map<String, String> files = new TreeMap<>();
        files.put(authoritiesFile(cluster), cluster.security().authorities());
        files.put(
                tokenAuthoritiesFile(cluster),
                cluster.security().shared().getOrDefault(ClientSecurity.TOKEN_AUTHORITIES, ""));
        files.values().removeIf(String::isEmpty);
        return files;
    }

    static boolean hasStorePassword(Account account) {
        return !account.cluster().security().keyPrefixes().isEmpty() && account.keyStore() != Account.KeyStoreType.PEM;
    }

    /** Returns the keys in the file of passwords that the account uses, by the extension of the file in which a profile has each. */
    private Map<String, String> passwordKeys() {
        Map<String, String> keys = new LinkedHashMap<>();
        if (security().usesPassword()) {
            keys.put(PASSWORD, account.passwordKey());
        }
        if (hasStorePassword(account)) {
            keys.put(STORE_PASSWORD, account.keyFile());
        }
        String ofKey = account.keyFile() + ".key";
        if (!security().keyPrefixes().isEmpty() && passwords.of(ofKey).isPresent()) {
            keys.put(KEY_PASSWORD, ofKey);
        }
        return keys;
    }

    /** Returns the keys in the file of passwords that the operator must still fill in. */
    List<String> missingPasswords() {
        return passwordKeys().values().stream()
                .filter(key -> passwords.of(key).isEmpty())
                .toList();
    }

    /** Returns the names of the password files that a profile names. */
    List<String> passwordFileNames() {
        return passwordKeys().keySet().stream().map(account::file).toList();
    }

    /** Returns the contents of those files whose passwords are known, by their names. */
    Map<String, String> passwordFiles() {
        Map<String, String> files = new LinkedHashMap<>();
        passwordKeys()
                .forEach((extension, key) ->
                        passwords.of(key).ifPresent(password -> files.put(account.file(extension), password + "\n")));
        return files;
    }

    private ClientSecurity security() {
        return account.cluster().security();
    }

    private String path(String extension) {
        return dir + "/" + account.file(extension);
    }

    /** Returns the properties that clients and profiles have in common. None is secret. */
    private Map<String, String> common() {
        Map<String, String> properties = new LinkedHashMap<>();
        properties.put("security.protocol", security().protocol());
        if (!security().authorities().isEmpty()) {
            properties.put("ssl.truststore.type", "PEM");
            properties.put("ssl.truststore.location", dir + "/" + authoritiesFile(account.cluster()));
        }
        for (String prefix : security().keyPrefixes()) {
            properties.put(prefix + "keystore.type", account.keyStore().name());
            properties.put(prefix + "keystore.location", dir + "/" + account.keyFile());
        }
        if (!security().mechanism().isEmpty()) {
            properties.put("sasl.mechanism", security().mechanism());
        }
        new TreeMap<>(security().shared()).forEach(properties::putIfAbsent);
        return properties;
    }

    /** Returns the properties of Kafka's clients, except for those of {@link #secret}. */
    Map<String, String> client() {
        Map<String, String> properties = common();
        if (!security().verifiesHosts()) {
            properties.put("ssl.endpoint.identification.algorithm", "");
        }
        if (security().mechanism().equals(ClientSecurity.KERBEROS)) {
            properties.put(
                    JAAS,
                    "com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true keyTab="
                            + Jaas.quoted(path(KEYTAB)) + " principal=" + Jaas.quoted(account.user()) + ";");
        } else if (security().mechanism().equals(ClientSecurity.OAUTH)) {
            moveToJaas(properties);
            properties.put(
                    "sasl.login.callback.handler.class", MODULES + "oauthbearer.OAuthBearerLoginCallbackHandler");
            if (security().usesPassword()) {
                properties.put(CLIENT_ID, account.user());
            } else {
                properties.put(
                        ClientSecurity.TOKEN_URL, Path.of(path(TOKEN)).toUri().toString());
            }
        }
        return properties;
    }

    /** Replaces the OAuth settings that only a profile has by their forms for Kafka's login handler. */
    private static void moveToJaas(Map<String, String> properties) {
        StringBuilder jaas = new StringBuilder(MODULES + "oauthbearer.OAuthBearerLoginModule required");
        if (properties.containsKey(ClientSecurity.TOKEN_AUTHORITIES)) {
            jaas.append(" ssl.truststore.type=\"PEM\"");
        }
        for (String key : List.copyOf(properties.keySet())) {
            String option =
                    key.replace(ClientSecurity.EXTENSION, "extension_").replace(ClientSecurity.TOKEN_TLS, "ssl.");
            if (!option.equals(key) && !key.equals(ClientSecurity.TOKEN_URL)) {
                jaas.append(" " + option + "=" + Jaas.quoted(Objects.requireNonNull(properties.remove(key))));
            }
        }
        properties.put(JAAS, jaas + ";");
        String audience = properties.remove(ClientSecurity.AUDIENCE);
        if (audience != null) {
            // The handler cannot add a parameter to the body of its request.
            properties.computeIfPresent(
                    ClientSecurity.TOKEN_URL,
                    (_, url) -> url + (url.contains("?") ? "&" : "?") + "audience="
                            + URLEncoder.encode(audience, StandardCharsets.UTF_8));
        }
    }

    /** Returns the properties of Kafka's clients that contain a password, as far as the passwords are known. */
    Map<String, String> secret() {
        Map<String, String> properties = new LinkedHashMap<>();
        StringBuilder options = new StringBuilder();
        passwordKeys()
                .forEach((use, key) -> passwords.of(key).ifPresent(password -> {
                    properties.putAll(use.equals(PASSWORD) ? login(password) : Map.of(use, password));
                    options.append(use.equals(PASSWORD) ? "" : " " + use + "=" + Jaas.quoted(password));
                }));
        if (!options.isEmpty() && security().shared().containsKey(ClientSecurity.TOKEN_KEY)) {
            // Kafka rejects the password of a store that it is not given.
            properties
                    .keySet()
                    .removeIf(key -> key.startsWith("ssl.") && !security().certificates());
            properties.put(JAAS, client().getOrDefault(JAAS, "").replaceFirst(";$", "") + options + ";");
        }
        return properties;
    }

    private Map<String, String> login(String password) {
        if (security().mechanism().equals(ClientSecurity.OAUTH)) {
            return Map.of(CLIENT_SECRET, password);
        }
        String module = security().isScram() ? "scram.ScramLoginModule" : "plain.PlainLoginModule";
        return Map.of(
                JAAS,
                MODULES + module + " required username=" + Jaas.quoted(account.user()) + " password="
                        + Jaas.quoted(password) + ";");
    }

    /** Returns the keys of a source profile, which names the files of all secrets. */
    Map<String, String> profile() {
        Map<String, String> properties = common();
        if (security().mechanism().equals(ClientSecurity.KERBEROS)) {
            properties.put("sasl.kerberos.principal", account.user());
            properties.put("sasl.kerberos.keytab", path(KEYTAB));
        } else if (security().mechanism().equals(ClientSecurity.OAUTH)) {
            if (security().usesPassword()) {
                properties.put(CLIENT_ID, account.user());
                properties.put(CLIENT_SECRET + ".file", path(PASSWORD));
            } else {
                properties.put("sasl.oauthbearer.token.file", path(TOKEN));
            }
        } else if (security().usesPassword()) {
            properties.put("sasl.username", account.user());
            properties.put("sasl.password.file", path(PASSWORD));
        }
        if (properties.remove(ClientSecurity.TOKEN_AUTHORITIES) != null) {
            properties.put(
                    ClientSecurity.TOKEN_TLS + "truststore.location",
                    dir + "/" + tokenAuthoritiesFile(account.cluster()));
        }
        for (String prefix : security().keyPrefixes()) {
            passwordKeys().keySet().stream()
                    .filter(key -> !key.equals(PASSWORD))
                    .forEach(key -> properties.put(key.replace("ssl.", prefix) + ".file", path(key)));
        }
        if (!security().verifiesHosts()) {
            properties.put("unverified.hostnames.allowed", "true");
        }
        if (security().exposesCredentials()) {
            properties.put("unencrypted.credentials.allowed", "true");
        }
        return properties;
    }
}
