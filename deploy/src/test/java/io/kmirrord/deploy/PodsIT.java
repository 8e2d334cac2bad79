// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static io.kmirrord.deploy.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaVersion;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.FreePorts;
import io.kmirrord.testkit.process.SupervisedProcess;
import io.kmirrord.testkit.security.CertificateAuthority;
import io.kmirrord.testkit.security.SecuredListeners;
import io.kmirrord.testkit.security.SecuredListeners.Listener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Strimzi's pods as processes, from the rendered manifests and the Dockerfiles, through a failover. */
@Tag("kubernetes")
final class PodsIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static final String DAEMON = "io.kmirrord.daemon.Main";
    private static final String SOURCES = "kmirrord-sources";
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required";

    private static CertificateAuthority authority;
    private static SecuredListeners listeners;
    private static KafkaCluster source;
    private static ImageTree kmirrord;

    private final List<Integer> ports = FreePorts.pick(4, new Random());
    private final String plain = "127.0.0.1:" + ports.get(0);
    private final String secured = "127.0.0.1:" + ports.get(1);
    private final String quorum = "127.0.0.1:" + ports.get(2);
    private final Path dir = CLUSTERS.dir().resolve("east-" + ports.get(0));

    @BeforeAll
    static void startSource() throws Exception {
        Kubectl.assumeInstalled();
        assumeTrue("root".equals(System.getProperty("user.name")), "only root may mount volumes and change users");
        assertThat(Tool.run("getent", "passwd", "23456").output())
                .as("passwd entry of the pods' user")
                .isEmpty();
        kmirrord = ImageTree.kmirrord(CLUSTERS.dir().resolve("kmirrord"));
        authority = CertificateAuthority.create(CLUSTERS.dir().resolve("ca"));
        listeners = new SecuredListeners(authority);
        source = CLUSTERS.start("west", listeners.addTo(KafkaCluster.builder()));
        try (Admin admin = source.admin()) {
            admin.createTopics(List.of(new NewTopic(ORDERS.topic(), 1, (short) 1)))
                    .all()
                    .get();
        }
    }

    @Test
    void aStrimziNodeWithTheDaemonInItsContainer() throws Exception {
        List<JsonNode> rendered = Kubectl.render(Kubectl.STRIMZI);
        JsonNode kafka = Kubectl.find(rendered, "Kafka", "east");
        JsonNode pod = Strimzi.pod(kafka, Strimzi.documented("Node pools"));
        ImageTree image = strimziImage(kafka);
        Pod broker = node("broker", pod, rendered);
        broker.configMap(
                "kmirrord",
                Map.of(
                        "kmirrord.properties",
                        onLoopback(Kubectl.find(rendered, "ConfigMap", "kmirrord")
                                .at("/data/kmirrord.properties")
                                .asText())));
        // As during a key replacement, when the broker's certificate is still one of the previous CA.
        broker.secret(
                "east-cluster-ca-cert",
                Map.of(
                        "ca.crt",
                        Files.readString(CertificateAuthority.create(dir.resolve("next-ca"))
                                .trustPem()),
                        "ca-2026-01-01T00-00-00Z.crt",
                        Files.readString(authority.trustPem())));
        SupervisedProcess controller = node("controller", pod, rendered).start("kafka", image);
        SupervisedProcess container = broker.start("kafka", image);
        createUser(Kubectl.find(rendered, "KafkaUser", "kmirrord"), broker);

        mirror(broker, container);
        failOver();
        assertThat(controller.logFile()).content().doesNotContain("kmirrord starts", "kmirrord-launch");

        assertThat(Pod.terminate(container)).isEqualTo(143);
        assertDaemonStopped(container);
        assertThat(broker.volume("data").resolve("kafka-log1/.kafka_cleanshutdown"))
                .exists();

        // A broker that dies ends its container, although the daemon was healthy.
        SupervisedProcess restarted = broker.start("kafka", image);
        awaitReady();
        Pod.jvms(restarted, "kafka.Kafka").forEach(ProcessHandle::destroyForcibly);
        eventually(() -> assertThat(restarted.exitCode()).hasValue(137));
        assertDaemonStopped(restarted);
        controller.kill();
    }

    /** The pool's property replaces all mounts. The node must still start, enforce fences and name the missing file. */
    @Test
    void aPoolWithItsOwnKafkaContainerLosesTheSettingsOfTheBridge() throws Exception {
        List<JsonNode> rendered = Kubectl.render(Kubectl.STRIMZI);
        JsonNode kafka = Kubectl.find(rendered, "Kafka", "east");
        JsonNode pool = Kubectl.YAML.readTree("spec: {template: {kafkaContainer: {env: [{name: TZ, value: UTC}]}}}");
        SupervisedProcess controller =
                node("controller", Strimzi.pod(kafka, pool), rendered).start("kafka", strimziImage(kafka));
        eventually(() -> assertThat(controller.logFile())
                .content()
                .contains("/mnt/kmirrord/bridge/bridge.properties", "the fences remain in force")
                .contains("Performing controller activation"));
        controller.kill();
    }

    private ImageTree strimziImage(JsonNode kafka) throws Exception {
        KafkaVersion version =
                KafkaVersion.parse(kafka.at("/spec/kafka/version").asText());
        return ImageTree.kafka(dir.resolve("image"), version).with("strimzi");
    }

    /** Acts as Strimzi's User Operator does once the brokers run. */
    private void createUser(JsonNode user, Pod broker) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", plain, "default.api.timeout.ms", 180_000))) {
            admin.createAcls(Strimzi.acls(user)).all().get();
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                            "kmirrord", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096), "secret")))
                    .all()
                    .get();
        }
        broker.secret("kmirrord", Map.of("sasl.jaas.config", SCRAM + " username=\"kmirrord\" password=\"secret\";"));
    }

    private Pod node(String role, JsonNode spec, List<JsonNode> rendered) throws IOException {
        Pod pod = new Pod(CLUSTERS, dir.resolve(role), spec, rendered);
        String own = role.equals("broker")
                ? "node.id=1\nlisteners=PLAINTEXT://" + plain + ",SASL_SSL://" + secured
                : "node.id=2\nlisteners=CONTROLLER://" + quorum;
        String certificate = Files.readString(
                authority.issue(role + ports.get(0), "ip:127.0.0.1").pem());
        pod.configMap(
                "server", Map.of("node.pem", certificate, "server.config", """
                process.roles=%s
                %s
                controller.quorum.voters=2@%s
                controller.listener.names=CONTROLLER
                listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL_SSL:SASL_SSL
                log.dirs=/var/lib/kafka/data-0/kafka-log1
                ssl.keystore.type=PEM
                ssl.keystore.location=/opt/kafka/custom-config/node.pem
                sasl.enabled.mechanisms=SCRAM-SHA-512
                listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config=%s;
                authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
                super.users=User:ANONYMOUS
                offsets.topic.replication.factor=1
                offsets.topic.num.partitions=1
                transaction.state.log.replication.factor=1
                transaction.state.log.min.isr=1
                transaction.state.log.num.partitions=1
                log.cleaner.dedupe.buffer.size=4194304
                """.formatted(role, own, quorum, SCRAM)));
        return pod;
    }

    private String onLoopback(String settings) {
        return settings.replace("=east-kafka-bootstrap:9093", "=" + secured)
                .replace("0.0.0.0:9464", "127.0.0.1:" + ports.get(3));
    }

    private void mirror(Pod broker, SupervisedProcess container) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", plain))) {
            eventually(() -> assertThat(admin.describeCluster().nodes().get()).hasSize(1));
            mirrorctl("apply", "-f", Kubectl.SIDECAR + "/mirrors.yaml");
            awaitReady();

            // A file of the daemon's own user, who has no passwd entry.
            Files.setAttribute(
                    Files.copy(authority.trustPem(), broker.volume("data").resolve("west.pem")), "unix:uid", 23456);
            provideProfile(broker, "/var/lib/kafka/data-0/west.pem");
            produce(source.bootstrapServers());
            eventually(() -> mirrorctl("start", "west", "--topics", "orders"));
            assertThatThrownBy(() -> produce(plain)).hasCauseInstanceOf(ApiException.class);

            assertThat(Pod.jvms(container, DAEMON)).singleElement().matches(ProcessHandle::destroyForcibly);
            eventually(() -> assertThat(container.logFile()).content().contains("exited with code 137; restarting"));
            awaitReplicated(produce(source.bootstrapServers()));
        }
    }

    private void awaitReplicated(long offset) {
        eventually(() -> assertThat(endOffset()).isEqualTo(offset + 1));
    }

    private long endOffset() throws InterruptedException, ExecutionException {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", plain))) {
            return admin.listOffsets(Map.of(ORDERS, OffsetSpec.latest()))
                    .partitionResult(ORDERS)
                    .get()
                    .offset();
        }
    }

    private void failOver() throws Exception {
        long end = endOffset();
        mirrorctl("verify", "west");
        mirrorctl("failover", "west", "--yes", "--accept", "SOURCE_RUNNING");
        assertThat(produce(plain)).isGreaterThanOrEqualTo(end);
    }

    /** Offers the profile in the ways that must be rejected, then rotates its password to the right one. */
    private void provideProfile(Pod broker, String trustStore) throws Exception {
        String profile = """
                bootstrap.servers=%s
                security.protocol=SASL_SSL
                ssl.truststore.location=%s
                sasl.mechanism=PLAIN
                sasl.username=%s
                sasl.password.file=/mnt/kmirrord/sources/west-password
                """.formatted(listeners.address(Listener.SASL_TLS), trustStore, SecuredListeners.USER);
        // Read-only and world-writable, but not the kubelet's: how the systemd unit sees such a directory of a host.
        Path plainFile = Files.writeString(broker.volume(SOURCES).resolve("west.properties"), profile);
        assertCheckFails("/mnt/kmirrord/sources is writable by its group or by all users");
        Files.delete(plainFile);

        Map<String, String> outdated = Map.of("west.properties", profile, "west-password", "outdated");
        broker.publish(SOURCES, 0644, outdated);
        assertCheckFails("defaultMode: 0440");
        broker.secret(SOURCES, outdated);
        assertCheckFails("Invalid username or password");
        broker.secret(SOURCES, Map.of("west.properties", profile, "west-password", SecuredListeners.PASSWORD));
    }

    private void assertCheckFails(String reason) {
        eventually(() -> assertThatThrownBy(() -> mirrorctl("check", "west")).hasMessageContaining(reason));
    }

    private void mirrorctl(String... arguments) throws IOException, InterruptedException {
        Tool tool = run(arguments);
        assertThat(tool.exitCode()).as(tool.output()).isZero();
    }

    private Tool run(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(arguments));
        command.add(0, kmirrord.dir() + "/opt/kmirrord/bin/mirrorctl");
        Tool tool = Tool.run(Map.of("MIRRORCTL_BOOTSTRAP_SERVER", plain), command);
        System.out.print(tool.output());
        return tool;
    }

    private static long produce(String bootstrap) throws InterruptedException, ExecutionException {
        try (Producer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap), new StringSerializer(), new StringSerializer())) {
            return producer.send(new ProducerRecord<>(ORDERS.topic(), "order"))
                    .get()
                    .offset();
        }
    }

    private void awaitReady() {
        eventually(() -> Tool.output(
                "../docker/kmirrord/healthcheck", "/readyz", ports.get(3).toString()));
    }

    /** The daemon's own last line shows that it got SIGTERM and was not killed with its container. */
    private static void assertDaemonStopped(SupervisedProcess container) throws IOException {
        String log = Files.readString(container.logFile());
        assertThat(log.substring(log.lastIndexOf("kmirrord starts"))).containsPattern("(?m) stopped(, some .*)?$");
    }
}
