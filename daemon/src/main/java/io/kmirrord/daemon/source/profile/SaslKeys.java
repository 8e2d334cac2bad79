// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source.profile;

import io.kmirrord.model.settings.SettingsReader;
import io.kmirrord.statetopic.kafka.Jaas;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The settings {@code sasl.*} of a profile, for the mechanisms that Kafka has. Classes and JAAS text are chosen here. */
record SaslKeys(SettingsReader keys, NamedFiles named) {
    private static final String MECHANISM = "sasl.mechanism";
    private static final String UNENCRYPTED = "unencrypted.credentials.allowed";
    /** The JAAS option tokenauth: user name and password are the id and HMAC of a delegation token. */
    static final String DELEGATION_TOKEN = "sasl.scram.tokenauth";

    private static final String SECURITY = "org.apache.kafka.common.security.";

    private static final List<String> PASSWORD = List.of("sasl.username", "sasl.password.file");
    private static final List<String> SCRAM = List.of("sasl.username", "sasl.password.file", DELEGATION_TOKEN);
    private static final List<String> KERBEROS =
            List.of("sasl.kerberos.service.name", "sasl.kerberos.principal", "sasl.kerberos.keytab");

    /** Mechanisms by name, with the settings that each takes. */
    static final Map<String, List<String>> MECHANISMS = new TreeMap<>(Map.of(
            "PLAIN", PASSWORD,
            "SCRAM-SHA-256", SCRAM,
            "SCRAM-SHA-512", SCRAM,
            "OAUTHBEARER", OAuthKeys.ALL,
            "GSSAPI", KERBEROS));

    /** Returns the properties of Kafka's clients. */
    Map<String, Object> read(Protocol protocol) {
        boolean unencrypted = keys.flag(UNENCRYPTED, false);
        if (!protocol.sasl()) {
            String why = "security.protocol is " + protocol + "; accepted for SASL: SASL_SSL, SASL_PLAINTEXT";
            named.unused(List.of(MECHANISM), why);
            unused(List.of(), why);
            return Map.of();
        }
        String mechanism = keys.required(MECHANISM, "", SaslKeys::mechanism);
        if (mechanism.isEmpty()) {
            unused(List.of(), MECHANISM + " is missing or invalid");
            return Map.of();
        }
        unused(MECHANISMS.getOrDefault(mechanism, List.of()), MECHANISM + " is " + mechanism);
        if (!protocol.tls() && !unencrypted && List.of("PLAIN", "OAUTHBEARER").contains(mechanism)) {
            keys.problem(
                    MECHANISM,
                    MECHANISM + " " + mechanism + " sends credentials unencrypted, because security.protocol is "
                            + protocol + "; accepted: SASL_SSL, or " + UNENCRYPTED + "=true on a trusted network");
        }
        Map<String, Object> properties = new HashMap<>();
        properties.put(MECHANISM, mechanism);
        switch (mechanism) {
            case "OAUTHBEARER" -> new OAuthKeys(keys, named).read(unencrypted, properties);
            case "GSSAPI" -> kerberos(properties);
            default -> password(mechanism, properties);
        }
        return Collections.unmodifiableMap(properties);
    }

    private static String mechanism(String text) {
        if (!MECHANISMS.containsKey(text)) {
            throw new IllegalArgumentException("'" + text + "'; accepted: " + String.join(", ", MECHANISMS.keySet()));
        }
        return text;
    }

    private void unused(List<String> used, String why) {
        List<String> others = new ArrayList<>();
        MECHANISMS.values().forEach(others::addAll);
        others.removeAll(used);
        if (!used.equals(OAuthKeys.ALL)) {
            keys.prefixed(OAuthKeys.EXTENSION).keySet().forEach(name -> others.add(OAuthKeys.EXTENSION + name));
        }
        named.unused(others.stream().distinct().toList(), why);
    }

    private void password(String mechanism, Map<String, Object> properties) {
        Map<String, String> options = new LinkedHashMap<>();
        options.put("username", keys.required("sasl.username", "", text -> text));
        options.put("password", named.requiredLine("sasl.password.file"));
        if (keys.flag(DELEGATION_TOKEN, false)) {
            options.put("tokenauth", "true");
        }
        String module = mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
        properties.put("sasl.jaas.config", Jaas.entry(SECURITY + module, options));
    }

    private void kerberos(Map<String, Object> properties) {
        Map<String, String> options = new LinkedHashMap<>();
        options.put("useKeyTab", "true");
        options.put("storeKey", "true");
        options.put("doNotPrompt", "true");
        options.put("refreshKrb5Config", "true");
        options.put("keyTab", named.requiredPath("sasl.kerberos.keytab"));
        options.put("principal", keys.required("sasl.kerberos.principal", "", text -> text));
        properties.put(
                "sasl.kerberos.service.name", keys.optional("sasl.kerberos.service.name", "kafka", text -> text));
        properties.put("sasl.jaas.config", Jaas.entry("com.sun.security.auth.module.Krb5LoginModule", options));
    }
}
