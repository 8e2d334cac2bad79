// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static io.kmirrord.deploy.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.deploy.DemoRecords.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Follows docs/deploy/kubernetes.md on a real kubelet: adds the sidecar to three running brokers, and operates a mirror. */
@Tag("kubelet")
@Timeout(3600)
final class SidecarIT {
    private static final String WEST = "west:9092";
    private static final String EAST = "kafka:9092";
    private static final String ORDERS = "orders";
    private static final String LOCAL = "local";
    private static final List<String> BROKERS = List.of("broker-0", "broker-1", "broker-2");
    private static final Map<TopicPartition, OffsetAndMetadata> COMMITTED =
            Map.of(new TopicPartition(ORDERS, 0), new OffsetAndMetadata(1));
    private static final String PROFILE = """
            bootstrap.servers=west:9094
            security.protocol=SASL_PLAINTEXT
            sasl.mechanism=SCRAM-SHA-512
            sasl.username=east
            sasl.password.file=/mnt/kmirrord/sources/west-password
            """;

    private final Node node = Node.assumeRunning();
    /** The acknowledged records of the mirrored topic, and of a topic that east had before. */
    private final Set<Entry> orders = new HashSet<>();

    private final Set<Entry> local = new HashSet<>();

    @AfterEach
    void saveLogs() throws IOException, InterruptedException {
        node.saveLogs(Path.of("target/it/sidecar"));
    }

    @Test
    void runningBrokersGetTheSidecarAndKeepEveryRecordUntilAfterAFailover() throws Exception {
        startStockClusters();
        addTheComponent();
        startTheMirror();
        deleteAPod();

        List<String> containers = containerIds();
        rotateThePassword();
        killADaemon();
        fillAVolume();
        failOver();
        assertThat(containerIds()).as("no container has restarted").isEqualTo(containers);
        assertThat(DemoRecords.inCluster(EAST, LOCAL)).isEqualTo(local);
    }

    private void startStockClusters() throws Exception {
        node.load(Images.stock().get(), "docker.io/library/kafka:stock");
        node.load(Images.kmirrord().get(), "registry.example.com/kmirrord:0.8.0");
        node.kubectl("apply -f " + Kubectl.SIDECAR + "/kafka.yaml -f " + Kubectl.SIDECAR + "/west.yaml");
        node.awaitReady("west");
        for (String broker : BROKERS) {
            assertThat(containerNames(node.awaitReady(broker))).containsExactly("kafka");
        }
        try (Admin west = admin(WEST);
                Admin east = admin(EAST)) {
            west.createTopics(List.of(new NewTopic(ORDERS, DemoRecords.PARTITIONS, (short) 1)))
                    .all()
                    .get();
            east.createTopics(List.of(new NewTopic(LOCAL, DemoRecords.PARTITIONS, (short) 3)))
                    .all()
                    .get();
            orders.addAll(write(WEST, ORDERS));
            local.addAll(write(EAST, LOCAL));
            west.alterConsumerGroupOffsets("billing", COMMITTED).all().get();
        }
    }

    private void addTheComponent() throws Exception {
        node.kubectl("delete statefulset broker --cascade=orphan");
        node.kubectl("apply -k " + Kubectl.SIDECAR);
        node.kubectl("rollout status statefulset/controller");
        for (String broker : BROKERS) {
            List<String> before = containerIds();
            node.kubectl("delete pod " + broker);
            assertThat(containerNames(node.awaitReady(broker))).containsExactly("kafka", "kmirrord");
            if (broker.equals("broker-0")) {
                // The Secret is optional: the pod is ready although its daemon has no settings yet.
                awaitDaemonLog(broker, "exited with code 2; restarting");
                String settings = Files.readString(Path.of("kubernetes/sidecar/kmirrord.properties"));
                node.secret("kmirrord", Map.of("kmirrord.properties", settings));
            }
            awaitInSync(LOCAL);
            local.addAll(write(EAST, LOCAL));
            assertThat(before)
                    .filteredOn(id -> !id.startsWith(broker))
                    .as("only %s restarts", broker)
                    .isSubsetOf(containerIds());
        }
        node.kubectl("rollout status statefulset/broker");
    }

    private void startTheMirror() throws Exception {
        setPasswordOnWest("first");
        node.secret("kmirrord-sources", Map.of("west.properties", PROFILE, "west-password", "first"));
        node.secret("mirrorctl", Map.of("bootstrap.servers", EAST, "client.properties", ""));
        // The kubelet has backed off from the first Job, whose Secret was missing.
        node.kubectl("delete job kmirrord-apply --ignore-not-found");
        node.kubectl("apply -k " + Kubectl.SIDECAR);
        node.kubectl("wait --for=condition=Complete --timeout=7m job/kmirrord-apply");
        for (String broker : BROKERS) {
            eventually(Node.SLOW, () -> node.exec(broker, "kmirrord", "healthcheck /readyz"));
        }
        eventually(Node.SLOW, () -> mirrorctl("check west"));
        mirrorctl("start west --timeout 5m");
        awaitMirrored();
        assertFenced();
    }

    private void deleteAPod() throws Exception {
        String broker = leader();
        node.exec(broker, "kmirrord", "echo kept >/var/lib/kmirrord/probe");
        // The finalizer keeps the exit codes readable.
        node.kubectl(
                "patch pod " + broker + " --type=merge --patch={\"metadata\":{\"finalizers\":[\"kmirrord.io/test\"]}}");
        node.kubectl("delete pod " + broker + " --wait=false");
        orders.addAll(write(WEST, ORDERS));
        eventually(
                Node.SLOW,
                () -> assertThat(
                                node.pod(broker).at("/status/containerStatuses").valueStream())
                        .map(status -> status.get("name").asText() + " " + status.at("/state/terminated/exitCode"))
                        .containsExactly("kafka 143", "kmirrord 0"));
        orders.addAll(write(WEST, ORDERS));
        awaitMirrored();

        node.kubectl("patch pod " + broker + " --type=merge --patch={\"metadata\":{\"finalizers\":null}}");
        node.awaitReady(broker);
        eventually(Node.SLOW, () -> node.exec(broker, "kmirrord", "healthcheck /readyz"));
        awaitInSync(ORDERS);
        assertThat(node.exec(broker, "kmirrord", "cat /var/lib/kmirrord/probe")).isEqualTo("kept\n");
        try (Admin east = admin(EAST)) {
            eventually(() -> {
                east.electLeaders(ElectionType.PREFERRED, null).all().get();
                assertThat(leader()).isEqualTo(broker);
            });
        }
        orders.addAll(write(WEST, ORDERS));
        awaitMirrored();
        assertFenced();
    }

    private void rotateThePassword() throws Exception {
        setPasswordOnWest("second");
        eventually(
                Node.SLOW,
                () -> assertThat(partitions())
                        .hasSize(DemoRecords.PARTITIONS)
                        .allSatisfy(
                                partition -> assertThat(partition.toString()).contains("SOURCE_UNAUTHENTICATED")));
        orders.addAll(write(WEST, ORDERS));
        node.secret("kmirrord-sources", Map.of("west.properties", PROFILE, "west-password", "second"));
        awaitMirrored();
    }

    private void killADaemon() throws Exception {
        String broker = leader();
        node.exec(broker, "kmirrord", "kill -KILL $(cat /proc/1/task/1/children)");
        awaitDaemonLog(broker, "exited with code 137; restarting");
        orders.addAll(write(WEST, ORDERS));
        awaitMirrored();
    }

    /** The manifests' floor is a share of the volume: replication stops below 10% of free space, and resumes above it. */
    private void fillAVolume() throws Exception {
        String filler = "/var/lib/kafka/data/filler";
        for (String broker : BROKERS) {
            node.exec(
                    broker,
                    "kafka",
                    "head -c $(($(stat -f -c '(%a - %b / 20) * %S' /var/lib/kafka/data))) /dev/zero >" + filler);
        }
        // The bridge caches the free space, so the first records may still be appended.
        eventually(Node.SLOW, () -> {
            orders.addAll(write(WEST, ORDERS));
            assertThat(node.kubectl("logs --container=kmirrord " + leader())).contains("DISK_LOW");
        });
        Set<Entry> held = write(WEST, ORDERS);
        orders.addAll(held);
        Entry last = held.stream().filter(one -> one.partition() == 0).findAny().orElseThrow();
        eventually(Node.SLOW, () -> {
            JsonNode first = partitions().get(0);
            assertThat(first.path("state").asText()).isEqualTo("MIRRORING");
            assertThat(first.path("sourceOffset").asLong()).isEqualTo(last.offset() + 1);
            assertThat(first.required("destinationOffset").asLong()).isLessThan(last.offset());
        });
        assertThat(DemoRecords.inCluster(EAST, ORDERS)).doesNotContain(last);
        for (String broker : BROKERS) {
            node.exec(broker, "kafka", "rm " + filler);
        }
        awaitMirrored();
    }

    private void failOver() throws Exception {
        awaitInSync(ORDERS);
        JsonNode verified = mirrorctl("verify west");
        assertThat(verified.required("compared").asInt()).isEqualTo(DemoRecords.PARTITIONS);
        assertThat(verified.required("differences")).isEmpty();
        try (Admin east = admin(EAST)) {
            eventually(
                    Node.SLOW,
                    () -> assertThat(east.listConsumerGroupOffsets("billing")
                                    .partitionsToOffsetAndMetadata()
                                    .get())
                            .isEqualTo(COMMITTED));
        }
        node.kubectl("delete pod west --now");

        mirrorctl("failover west --yes --timeout 5m");

        assertThat(partitions()).map(one -> one.path("state").asText()).containsOnly("STOPPED");
        orders.addAll(write(EAST, ORDERS));
        assertThat(DemoRecords.inCluster(EAST, ORDERS)).isEqualTo(orders);
    }

    private JsonNode mirrorctl(String arguments) throws IOException, InterruptedException {
        return Kubectl.YAML.readTree(node.exec(
                "broker-0",
                "kmirrord",
                "mirrorctl --bootstrap-server %s %s -o json 2>/tmp/errors || { cat /tmp/errors; exit 1; }"
                        .formatted(EAST, arguments)));
    }

    private List<JsonNode> partitions() throws IOException, InterruptedException {
        return mirrorctl("describe west --all")
                .requiredAt("/mirrors/0/topics/0/partitions")
                .valueStream()
                .toList();
    }

    private void awaitMirrored() {
        eventually(
                Node.SLOW, () -> assertThat(DemoRecords.inCluster(EAST, ORDERS)).isEqualTo(orders));
    }

    private void awaitDaemonLog(String broker, String text) {
        eventually(
                Node.SLOW,
                () -> assertThat(node.kubectl("logs --container=kmirrord " + broker))
                        .contains(text));
    }

    private static List<String> containerNames(JsonNode pod) {
        return pod.at("/spec/containers")
                .valueStream()
                .map(container -> container.get("name").asText())
                .toList();
    }

    /** Returns the running containers of the brokers, each as its pod's name and an id that a restart changes. */
    private List<String> containerIds() throws IOException, InterruptedException {
        List<String> ids = new ArrayList<>();
        for (String broker : BROKERS) {
            for (JsonNode status : node.pod(broker).at("/status/containerStatuses")) {
                assertThat(status.get("restartCount").asInt()).as("%s", status).isZero();
                ids.add(broker + " " + status.required("containerID").asText());
            }
        }
        return ids;
    }

    private static Admin admin(String servers) {
        return Admin.create(Map.of("bootstrap.servers", servers, "default.api.timeout.ms", 180_000));
    }

    private static List<TopicPartitionInfo> describe(String topic) throws InterruptedException, ExecutionException {
        try (Admin east = admin(EAST)) {
            return east.describeTopics(List.of(topic)).allTopicNames().get().values().stream()
                    .flatMap(description -> description.partitions().stream())
                    .toList();
        }
    }

    /** Returns the pod that leads the first partition of the mirrored topic. */
    private static String leader() throws InterruptedException, ExecutionException {
        return BROKERS.get(describe(ORDERS).get(0).leader().id());
    }

    private static void awaitInSync(String topic) {
        eventually(
                Node.SLOW,
                () -> assertThat(describe(topic))
                        .allSatisfy(partition -> assertThat(partition.isr()).hasSize(BROKERS.size())));
    }

    private static void setPasswordOnWest(String password) throws InterruptedException, ExecutionException {
        try (Admin west = admin(WEST)) {
            west.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                            "east", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096), password)))
                    .all()
                    .get();
        }
    }

    private static Producer<String, String> producer(String servers) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", servers, "delivery.timeout.ms", 300_000, "max.block.ms", 300_000),
                new StringSerializer(),
                new StringSerializer());
    }

    /** Writes a record to each partition. */
    private static Set<Entry> write(String servers, String topic) throws InterruptedException, ExecutionException {
        Set<Entry> written = new HashSet<>();
        try (Producer<String, String> producer = producer(servers)) {
            for (int partition = 0; partition < DemoRecords.PARTITIONS; partition++) {
                String value = UUID.randomUUID().toString();
                long offset = producer.send(new ProducerRecord<>(topic, partition, "order", value))
                        .get()
                        .offset();
                written.add(new Entry(partition, offset, value));
            }
        }
        return written;
    }

    private static void assertFenced() {
        for (int partition = 0; partition < DemoRecords.PARTITIONS; partition++) {
            ProducerRecord<String, String> stray = new ProducerRecord<>(ORDERS, partition, "order", "stray");
            try (Producer<String, String> producer = producer(EAST)) {
                assertThatThrownBy(() -> producer.send(stray).get())
                        .cause()
                        .isInstanceOf(ApiException.class)
                        .isNotInstanceOf(RetriableException.class);
            }
        }
    }
}
