// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Writes the security settings of one account, for Kafka's clients and for a source profile. Pure.
 *
 * @param dir the absolute directory of the account's files, on the host that uses them
 */
record Credentials(Account account, String dir) {
    private static final String MODULES = "org.apache.kafka.common.security.";
    private static final String CLIENT_ID = "sasl.oauthbearer.client.credentials.client.id";
    private static final String CLIENT_SECRET = "sasl.oauthbearer.client.credentials.client.secret";

    static final String PASSWORD = "password";

    private static final String KEY = "pem";
    private static final String KEYTAB = "keytab";
    private static final String TOKEN = "token";

    /** Returns the files that the operator must supply, with a description of each. */
    static Map<String, String> supplied(Account account) {
        ClientSecurity security = account.cluster().security();
        Map<String, String> files = new LinkedHashMap<>();
        if (security.certificates()) {
            files.put(account.file(KEY), "the unencrypted PKCS#8 key and the certificate chain");
        }
        if (security.mechanism().equals(ClientSecurity.KERBEROS)) {
            files.put(account.file(KEYTAB), "the keytab");
        } else if (security.mechanism().equals(ClientSecurity.OAUTH) && !security.usesPassword()) {
            files.put(account.file(TOKEN), "a current OAuth token");
        }
        return files;
    }

    static String authoritiesFile(ClusterFacts cluster) {
        return cluster.name() + "-ca.pem";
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
        if (security().certificates()) {
            properties.put("ssl.keystore.type", "PEM");
            properties.put("ssl.keystore.location", path(KEY));
        }
        if (!security().mechanism().isEmpty()) {
            properties.put("sasl.mechanism", security().mechanism());
        }
        properties.putAll(new TreeMap<>(security().shared()));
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
                    "sasl.jaas.config",
                    "com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true keyTab="
                            + quoted(path(KEYTAB)) + " principal=" + quoted(account.user()) + ";");
        } else if (security().mechanism().equals(ClientSecurity.OAUTH)) {
            properties.put("sasl.jaas.config", MODULES + "oauthbearer.OAuthBearerLoginModule required;");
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

    /** Returns the properties of Kafka's clients that contain the password. */
    Map<String, String> secret(String password) {
        if (security().mechanism().equals(ClientSecurity.OAUTH)) {
            return Map.of(CLIENT_SECRET, password);
        }
        String module = security().isScram() ? "scram.ScramLoginModule" : "plain.PlainLoginModule";
        return Map.of(
                "sasl.jaas.config",
                MODULES + module + " required username=" + quoted(account.user()) + " password=" + quoted(password)
                        + ";");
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
        if (security().exposesCredentials()) {
            properties.put("unencrypted.credentials.allowed", "true");
        }
        return properties;
    }

    private static String quoted(String text) {
        return "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
    }
}
