// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.bridge.ops;

import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.cluster.NodeRole;
import io.kmirrord.testkit.process.FreePorts;
import io.kmirrord.testkit.security.CertificateAuthority;
import io.kmirrord.testkit.security.IssuedCertificate;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Nodes that connect to each other over SASL_SSL as {@code User:broker}, with StandardAuthorizer; clients use a plaintext listener.
 * {@code User:alice} can also authenticate, but has no permissions of its own. Immutable.
 */
final class NodeListeners {
    private static final String LOGIN =
            "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"%s\""
                    + " password=\"not a secret\"";

    private final CertificateAuthority authority;
    private final IssuedCertificate certificate;

    /** @param dir of the certificates */
    NodeListeners(Path dir) {
        this.authority = CertificateAuthority.create(dir);
        this.certificate = authority.issue("node", "ip:127.0.0.1");
    }

    KafkaClusterBuilder addTo(KafkaClusterBuilder builder) {
        String login = String.format(LOGIN, "broker") + " user_broker=\"not a secret\" user_alice=\"not a secret\";";
        List<Integer> ports = FreePorts.pick(8, new Random());
        ssl().forEach(builder::property);
        return builder.property("ssl.keystore.type", "PKCS12")
                .property("ssl.keystore.location", certificate.keyStore().toString())
                .property("ssl.keystore.password", CertificateAuthority.PASSWORD)
                .property("ssl.key.password", CertificateAuthority.PASSWORD)
                .property("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,NODES:SASL_SSL,CONTROLLER:SASL_SSL")
                .property("inter.broker.listener.name", "NODES")
                .property("sasl.enabled.mechanisms", "PLAIN")
                .property("sasl.mechanism.inter.broker.protocol", "PLAIN")
                .property("sasl.mechanism.controller.protocol", "PLAIN")
                .property("listener.name.nodes.plain.sasl.jaas.config", login)
                .property("listener.name.controller.plain.sasl.jaas.config", login)
                .property("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .property("super.users", "User:broker")
                .property("allow.everyone.if.no.acl.found", "true")
                .eachNode((node, options) -> {
                    if (node.role() != NodeRole.CONTROLLER) {
                        String brokers =
                                "PLAINTEXT://127.0.0.1:" + node.port() + ",NODES://127.0.0.1:" + ports.get(node.id());
                        options.property(
                                "listeners",
                                node.role().isController()
                                        ? brokers + ",CONTROLLER://127.0.0.1:" + node.controllerPort()
                                        : brokers);
                        options.property("advertised.listeners", brokers);
                    }
                });
    }

    private Map<String, String> ssl() {
        return Map.of(
                "ssl.truststore.type",
                "PKCS12",
                "ssl.truststore.location",
                authority.trustStore().toString(),
                "ssl.truststore.password",
                CertificateAuthority.PASSWORD);
    }

    /** Returns the client settings for these listeners. */
    Map<String, Object> client(String user) {
        Map<String, Object> client = new HashMap<>(ssl());
        client.put("security.protocol", "SASL_SSL");
        client.put("sasl.mechanism", "PLAIN");
        client.put("sasl.jaas.config", String.format(LOGIN, user) + ";");
        return client;
    }
}
