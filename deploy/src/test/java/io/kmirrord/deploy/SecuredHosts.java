// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import io.kmirrord.testkit.security.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;

/**
 * Starts clusters of {@link KafkaHost}s whose clients need TLS, SCRAM and ACLs. The brokers and the test's own clients use a plaintext
 * listener of which kmirrord is never told. Not thread-safe.
 */
final class SecuredHosts {
    private static final String ADMINISTRATOR = "admin";
    private static final String PASSWORD = "the-administrator's";

    @SuppressWarnings("InlineFormatString") // The template is too long to read inside its method.
    private static final String SETTINGS = """
            node.id=%1$d
            controller.quorum.voters=%2$s
            listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,CLIENTS:SASL_SSL
            listeners=PLAINTEXT://%3$s:9092,CONTROLLER://%3$s:9093,CLIENTS://%3$s:9094
            sasl.enabled.mechanisms=SCRAM-SHA-512
            listener.name.clients.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
            ssl.keystore.type=PEM
            ssl.keystore.location=/opt/broker.pem
            super.users=User:ANONYMOUS;User:admin
            default.replication.factor=%4$d
            offsets.topic.replication.factor=%4$d
            transaction.state.log.replication.factor=%4$d
            """;

    /** The settings that replace SCRAM with client certificates. */
    static final String MUTUAL_TLS = """
            listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,CLIENTS:SSL
            ssl.client.auth=required
            ssl.truststore.type=PEM
            ssl.truststore.location=/opt/trust.pem
            """;

    private final Path folder;
    private final CertificateAuthority authority;

    SecuredHosts(Path folder) {
        this.folder = folder;
        authority = CertificateAuthority.create(folder.resolve("authority"));
    }

    CertificateAuthority authority() {
        return authority;
    }

    /**
     * Launches the nodes of a cluster, without waiting for them.
     *
     * @param started receives each node immediately, so that the caller can close it after a failure
     */
    void start(String name, int nodes, String settings, List<KafkaHost> started)
            throws IOException, InterruptedException {
        List<Integer> ids = IntStream.rangeClosed(1, nodes).boxed().toList();
        String voters = ids.stream()
                .map(id -> id + "@" + KafkaHost.address(name, id) + ":9093")
                .collect(Collectors.joining(","));
        Path certificate = authority
                .issue(
                        name,
                        ids.stream()
                                .map(id -> "ip:" + KafkaHost.address(name, id))
                                .toArray(String[]::new))
                .pem();
        for (int id : ids) {
            KafkaHost node = KafkaHost.boot(folder, name, id);
            started.add(node);
            Files.writeString(node.host().path("/opt/broker.pem"), Files.readString(certificate));
            Files.writeString(node.host().path("/opt/trust.pem"), Files.readString(authority.trustPem()));
            node.installKafka(SETTINGS.formatted(id, voters, node.address(), nodes) + settings);
        }
    }

    /** Creates the administrator and the application {@code shop}, and writes the administrator's client file on a host. */
    void addUsers(KafkaHost node, Host desk) throws Exception {
        node.awaitInSync();
        try (Admin admin = node.admin()) {
            ScramCredentialInfo scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096);
            admin.alterUserScramCredentials(List.of(
                            new UserScramCredentialUpsertion(ADMINISTRATOR, scram, PASSWORD),
                            new UserScramCredentialUpsertion("shop", scram, "shop")))
                    .all()
                    .get();
        }
        Files.copy(authority.trustStore(), desk.path("/root/trust.p12"), StandardCopyOption.REPLACE_EXISTING);
        Files.writeString(desk.path("/root/" + node.name() + "-admin.properties"), """
                bootstrap.servers=%s:9094
                security.protocol=SASL_SSL
                ssl.truststore.location=/root/trust.p12
                ssl.truststore.password=%s
                sasl.mechanism=SCRAM-SHA-512
                sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="%s" password="%s";
                """.formatted(
                        node.address(), CertificateAuthority.PASSWORD, ADMINISTRATOR, PASSWORD));
    }
}
