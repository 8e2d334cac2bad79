// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.testkit.cluster.KafkaClassPath;
import io.kmirrord.testkit.cluster.Versions;
import io.kmirrord.testkit.compare.ClusterReader;
import io.kmirrord.testkit.compare.Offsets;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * A host with a stock Kafka node, before the operator follows the guides: the unit kafka, its jars in /opt/kafka/libs, its tools on the
 * path. The first node of a cluster is kafka-1.NAME on all hosts of a test. Not thread-safe.
 */
final class KafkaHost implements AutoCloseable {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final Path GIVEN = Path.of("src", "test", "kafka-host");
    private static final List<String> NAMES = List.of("west", "east");

    private final Host host;
    private final String name;
    private final int id;

    private KafkaHost(Host host, String name, int id) {
        this.host = host;
        this.name = name;
        this.id = id;
    }

    /** Starts a host called west or east, and its Kafka node. */
    static KafkaHost start(Path folder, String name) throws IOException, InterruptedException {
        KafkaHost started = boot(folder, name, 1);
        started.installKafka("auto.create.topics.enable=false\n");
        started.awaitServing();
        return started;
    }

    /** Starts the host for a node of the cluster west or east, without Kafka. */
    static KafkaHost boot(Path folder, String name, int id) throws IOException {
        KafkaHost started = new KafkaHost(Host.boot(folder.resolve(name + "-" + id)), name, id);
        for (String packageName : Packages.NAMES) {
            Files.copy(Packages.deb(packageName), started.host.path("/root/" + packageName + ".deb"));
        }
        return started;
    }

    /** Launches the node, with lines that override those of a plaintext cluster of one node. */
    void installKafka(String settings) throws IOException, InterruptedException {
        Path libs = Files.createDirectories(host.path("/opt/kafka/libs"));
        for (Path jar : KafkaClassPath.tools(Versions.DEFAULT)) {
            Files.copy(jar, libs.resolve(jar.getFileName()));
        }
        Path given = Files.createDirectories(host.path("/root/given"));
        try (var files = Files.list(GIVEN)) {
            for (Path file : files.toList()) {
                String text = Files.readString(file).replace("ADDRESS", address());
                Files.writeString(given.resolve(file.getFileName()), text);
            }
        }
        Files.writeString(given.resolve("server.properties"), settings, StandardOpenOption.APPEND);
        StringBuilder names = new StringBuilder(Files.readString(host.path("/etc/hosts")));
        NAMES.forEach(each ->
                names.append(address(each, 1)).append(" kafka-1.").append(each).append('\n'));
        Files.writeString(host.path("/etc/hosts"), names);
        host.ok("sh given/install kmirrord" + name + "Cluster00A");
    }

    /** An address of the loopback device that no other test run uses. */
    static String address(String name, int id) {
        long run = ProcessHandle.current().pid();
        return "127." + (1 + run / 250 % 250) + "." + (1 + run % 250) + "."
                + (NAMES.size() * (id - 1) + 1 + NAMES.indexOf(name));
    }

    Host host() {
        return host;
    }

    String name() {
        return name;
    }

    /** Returns a new client with all permissions; the caller closes it. */
    Admin admin() {
        return Admin.create(Map.<String, Object>of("bootstrap.servers", bootstrapServers()));
    }

    /** Waits until this node serves requests, and no partition of its cluster is under-replicated. */
    void awaitInSync() {
        Eventually.eventually(SOON.multipliedBy(2), () -> {
            try (Admin admin = admin()) {
                assertThat(admin.describeCluster().nodes().get()).anyMatch(node -> node.id() == id);
                Set<String> topics = admin.listTopics(new ListTopicsOptions().listInternal(true))
                        .names()
                        .get();
                assertThat(admin.describeTopics(topics).allTopicNames().get().values())
                        .flatMap(TopicDescription::partitions)
                        .allMatch(partition -> partition.leader() != null
                                && partition.isr().size()
                                        == partition.replicas().size());
            }
        });
    }

    String address() {
        return address(name, id);
    }

    String bootstrapServers() {
        return address() + ":9092";
    }

    void awaitServing() throws IOException, InterruptedException {
        awaitPrinted(tool("topics") + "--list && echo served", "served");
    }

    /** Returns the beginning of a command line of one of Kafka's tools. */
    String tool(String name) {
        return "kafka-" + name + ".sh --bootstrap-server " + bootstrapServers() + " ";
    }

    /** Waits until a command prints the given text. */
    void awaitPrinted(String command, String text) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + SOON.toNanos();
        String printed = host.run(command).output();
        while (!printed.contains(text) && System.nanoTime() < deadline) {
            printed = host.run(command).output();
        }
        assertThat(printed).as(command).contains(text);
    }

    void createTopic(String topic, int partitions) throws IOException, InterruptedException {
        host.ok(tool("topics") + "--create --topic " + topic + " --partitions " + partitions);
    }

    /** Commits the end offsets of a topic, like a consumer that has read everything. */
    void commitEnds(String group, String topic) {
        Map<String, Object> settings = Map.of("bootstrap.servers", bootstrapServers(), "group.id", group);
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
                var reader = new ClusterReader(name, bootstrapServers())) {
            Map<TopicPartition, OffsetAndMetadata> ends = new HashMap<>();
            reader.partitions(topic)
                    .forEach(partition -> ends.put(
                            partition,
                            new OffsetAndMetadata(reader.offsets(partition).lastStable())));
            consumer.assign(ends.keySet());
            consumer.commitSync(ends);
        }
    }

    /** Writes records that are unique to the given text, and waits until they are acknowledged. */
    void write(TopicPartition partition, int records, String text) {
        Map<String, Object> settings = Map.of("bootstrap.servers", bootstrapServers(), "acks", "all");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            IntStream.range(0, records)
                    .mapToObj(i -> producer.send(new ProducerRecord<>(
                            partition.topic(), partition.partition(), text + "-" + i, text + "-" + i)))
                    .toList()
                    .forEach(answer -> {
                        try {
                            answer.get();
                        } catch (Exception e) {
                            throw new AssertionError("Not written to " + name + ": " + text, e);
                        }
                    });
        }
    }

    /** Returns the records of a topic, partition by partition in the order of their offsets. */
    List<String> read(String topic) {
        List<String> values = new ArrayList<>();
        try (var reader = new ClusterReader(name, bootstrapServers())) {
            for (TopicPartition partition : reader.partitions(topic)) {
                Offsets offsets = reader.offsets(partition);
                reader.read(
                        partition,
                        IsolationLevel.READ_COMMITTED,
                        offsets.logStart(),
                        offsets.lastStable(),
                        record -> values.add(new String(record.value(), StandardCharsets.UTF_8)));
            }
        }
        return values;
    }

    /** Waits until a thousand more records have been replicated to a topic. */
    void awaitMore(String topic) {
        long now = end(topic);
        assertThat(Poll.until(SOON, () -> end(topic) > now + 1000))
                .as("%s in %s grows beyond %s", topic, name, now)
                .isTrue();
    }

    private long end(String topic) {
        try (var reader = new ClusterReader(name, bootstrapServers())) {
            return reader.offsets(reader.partitions(topic)).values().stream()
                    .mapToLong(Offsets::lastStable)
                    .sum();
        }
    }

    /** Waits until a topic has the same records on both hosts. */
    void awaitSame(KafkaHost other, String topic) {
        List<String> there = other.read(topic);
        Poll.until(SOON, () -> read(topic).equals(there));
        assertThat(read(topic)).as("%s in %s", topic, name).isNotEmpty().isEqualTo(there);
    }

    @Override
    public void close() throws IOException {
        host.close();
    }
}
