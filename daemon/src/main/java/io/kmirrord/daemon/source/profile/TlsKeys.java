// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source.profile;

import io.kmirrord.model.settings.SettingsReader;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The settings {@code ssl.*} of a profile. The names of brokers are checked against their certificates, unless one key consents. */
record TlsKeys(SettingsReader keys, NamedFiles named) {
    private static final String TRUST = "ssl.truststore.";
    private static final String KEYS = "ssl.keystore.";
    /** A key of its own, so that a line in a copied client file does not switch the check off. */
    static final String UNVERIFIED = "unverified.hostnames.allowed";

    static final String PROTOCOL = "ssl.protocol";
    /** Certificates and keys as inline PEM text, instead of a store. */
    static final List<String> PEM = List.of(TRUST + "certificates", KEYS + "certificate.chain", KEYS + "key");

    private static final List<String> PLAIN = List.of("ssl.enabled.protocols", "ssl.cipher.suites");
    static final List<String> ALL = List.of(
            TRUST + "location",
            TRUST + "type",
            TRUST + "password.file",
            KEYS + "location",
            KEYS + "type",
            KEYS + "password.file",
            "ssl.key.password.file",
            PLAIN.get(0),
            PLAIN.get(1),
            UNVERIFIED);

    /** Returns the properties of Kafka's clients. */
    Map<String, Object> read(Protocol protocol) {
        Map<String, Object> properties = new HashMap<>();
        if (!protocol.tls()) {
            String why = "security.protocol is " + protocol + "; accepted for TLS: SSL, SASL_SSL";
            List.of(ALL, PEM, List.of(PROTOCOL)).forEach(names -> named.unused(names, why));
            return properties;
        }
        store(TRUST, false, properties);
        store(KEYS, true, properties);
        password("ssl.key.password", properties);
        if (keys.flag(UNVERIFIED, false)) {
            properties.put(ClientKeys.HOSTNAMES, "");
        }
        String version = keys.optional(PROTOCOL, "", TlsKeys::version);
        if (!version.isEmpty()) {
            properties.put(PROTOCOL, version);
        }
        for (String key : PLAIN) {
            String value = keys.optional(key, "", text -> text);
            if (!value.isEmpty()) {
                properties.put(key, value);
            }
        }
        return properties;
    }

    private void store(String prefix, boolean secret, Map<String, Object> properties) {
        String location = prefix + "location";
        List<String> inline = PEM.stream()
                .filter(key -> key.startsWith(prefix) && keys.isSet(key))
                .toList();
        if (!inline.isEmpty()) {
            inline.forEach(key -> properties.put(key, keys.optional(key, "", text -> text)));
            named.unused(List.of(location, prefix + "password.file"), inline.get(0) + " is set");
            properties.put(prefix + "type", keys.optional(prefix + "type", "PEM", TlsKeys::type));
            return;
        }
        if (!keys.isSet(location)) {
            named.unused(List.of(prefix + "type", prefix + "password.file"), location + " is not set");
            return;
        }
        named.path(location, secret, path -> properties.put(location, path));
        String type = keys.optional(prefix + "type", typeOf(String.valueOf(properties.get(location))), TlsKeys::type);
        properties.put(prefix + "type", type);
        if (properties.get(location) instanceof String path && opensWithEmptyPassword(path)) {
            // Kafka distinguishes it from no password, with which a PKCS12 store shows no certificate.
            properties.put(prefix + "password", named.lineOrEmpty(prefix + "password.file"));
        } else {
            password(prefix + "password", properties);
        }
    }

    private static boolean opensWithEmptyPassword(String path) {
        try {
            return KeyStore.getInstance(Path.of(path).toFile(), new char[0]).size() > 0;
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            // It has a password, is PEM text, or is damaged, which is reported when the profile's stores are loaded.
            return false;
        }
    }

    private void password(String key, Map<String, Object> properties) {
        String password = named.line(key + ".file");
        if (!password.isEmpty()) {
            properties.put(key, password);
        }
    }

    private static String version(String text) {
        if (!List.of("TLS", "TLSv1.2", "TLSv1.3").contains(text)) {
            throw new IllegalArgumentException("'" + text + "'; accepted: TLSv1.3, TLSv1.2, TLS");
        }
        return text;
    }

    static String type(String text) {
        String type = text.toUpperCase(Locale.ROOT);
        if (!List.of("PEM", "JKS", "PKCS12").contains(type)) {
            throw new IllegalArgumentException("'" + text + "'; accepted: PEM, JKS, PKCS12");
        }
        return type;
    }

    private static String typeOf(String path) {
        String name = path.toLowerCase(Locale.ROOT);
        if (name.endsWith(".pem") || name.endsWith(".crt")) {
            return "PEM";
        }
        return name.endsWith(".p12") || name.endsWith(".pfx") ? "PKCS12" : "JKS";
    }
}
