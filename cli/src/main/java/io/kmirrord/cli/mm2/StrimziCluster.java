// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mm2;

import io.kmirrord.cli.apply.YamlNode;
import io.kmirrord.cli.mm2.Connector.Entry;
import io.kmirrord.statetopic.kafka.Jaas;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Translates a cluster of a Strimzi resource to Kafka client properties. For one cluster. */
final class StrimziCluster {
    /** Starts a value that is not a secret, but names the Kubernetes Secret that contains one. */
    static final String REFERENCE = "${Kubernetes Secret ";

    private final Map<String, Entry> properties = new TreeMap<>();
    private final String label;

    private StrimziCluster(String label) {
        this.label = label;
    }

    /** Returns the properties, each labelled with the prefix and its field. */
    static Map<String, Entry> properties(YamlNode cluster, String labelPrefix) {
        StrimziCluster client = new StrimziCluster(labelPrefix);
        client.put("alias", "alias", Nodes.text(cluster, "alias"));
        client.put("bootstrapServers", "bootstrap.servers", Nodes.text(cluster, "bootstrapServers"));
        boolean tls = Nodes.has(cluster, "tls");
        String trusted = Nodes.at(cluster, "tls", "trustedCertificates").children().stream()
                .map(secret -> reference(secret, Nodes.has(secret, "pattern") ? "pattern" : "certificate"))
                .collect(Collectors.joining(" and "));
        if (!trusted.isEmpty()) {
            client.put("tls", "ssl.truststore.certificates", trusted);
        }
        if (client.authentication(Nodes.at(cluster, "authentication"))) {
            client.authenticate("security.protocol", tls ? "SASL_SSL" : "SASL_PLAINTEXT");
        } else if (tls) {
            client.put("tls", "security.protocol", "SSL");
        }
        client.properties.putAll(Nodes.entries(Nodes.at(cluster, "config"), labelPrefix + "config."));
        return client.properties;
    }

    /** Returns whether the method uses SASL. */
    private boolean authentication(YamlNode method) {
        String type = Nodes.text(method, "type");
        switch (type) {
            case "" -> {
                return false;
            }
            case "tls" -> {
                YamlNode secret = Nodes.at(method, "certificateAndKey");
                authenticate("ssl.keystore.certificate.chain", reference(secret, "certificate"));
                authenticate("ssl.keystore.key", reference(secret, "key"));
                return false;
            }
            case "custom" -> {
                properties.putAll(Nodes.entries(Nodes.at(method, "config"), label + "authentication.config."));
                return Nodes.text(method, "sasl").equalsIgnoreCase("true");
            }
            case "oauth" -> oauth(method);
            default -> {
                authenticate("sasl.mechanism", type.toUpperCase(Locale.ROOT));
                authenticate(
                        "sasl.jaas.config",
                        option("username", Nodes.text(method, "username"))
                                + option("password", reference(Nodes.at(method, "passwordSecret"), "password")));
            }
        }
        return true;
    }

    private void oauth(YamlNode method) {
        authenticate("sasl.mechanism", "OAUTHBEARER");
        for (YamlNode field : method.children()) {
            String place = "authentication." + field.key();
            String value = Nodes.text(field);
            switch (field.key()) {
                case "type" -> {}
                case "tokenEndpointUri" -> put(place, ProfileConversion.TOKEN_URL, value);
                case "accessTokenLocation" -> put(place, ProfileConversion.TOKEN_URL, "file:" + value);
                case "clientId" -> put(place, ProfileConversion.CLIENT_ID, value);
                case "clientSecret" -> put(place, ProfileConversion.CLIENT_SECRET, reference(field, "key"));
                case "scope" -> put(place, "sasl.oauthbearer.scope", value);
                case "audience" -> put(place, ProfileConversion.AUDIENCE, value);
                // Reported as having no equivalent.
                default -> put(place, "sasl.oauthbearer.strimzi." + field.key(), "");
            }
        }
    }

    private static String option(String name, String value) {
        return " " + name + "=" + Jaas.quoted(value);
    }

    private static String reference(YamlNode secret, String keyField) {
        return REFERENCE + Nodes.text(secret, "secretName") + ", key " + Nodes.text(secret, keyField) + "}";
    }

    private void authenticate(String key, String value) {
        put("authentication", key, value);
    }

    private void put(String field, String key, String value) {
        properties.put(key, new Entry(label + field, value));
    }
}
