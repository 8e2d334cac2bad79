// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.BridgeJar;
import io.kmirrord.testkit.mirror.Bridges;
import io.kmirrord.testkit.mirror.Daemons;
import io.kmirrord.testkit.process.JavaCommand;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs docker/demo without Docker: each cluster is one broker process, with the demo's topic and daemon settings. */
@Tag("packages")
final class ComposeDemoIT {
    private static final Pattern TOPIC = Pattern.compile("--topic (\\S+) --partitions (\\d+)");
    private static final Duration WAIT = Duration.ofMinutes(6);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private record Site(KafkaCluster kafka, String topic) {}

    @Test
    void theDemoMirrorsInBothDirectionsAndCanRunTwice() throws IOException, InterruptedException, ExecutionException {
        Site west = start("west");
        Site east = start("east");
        Path calls = CLUSTERS.dir().resolve("calls");
        Map<String, String> environment = Map.of(
                "PATH", Path.of("src/test/sh").toAbsolutePath() + ":" + System.getenv("PATH"),
                "JAVA_HOME", System.getProperty("java.home"),
                "CLASSPATH", System.getProperty("java.class.path"),
                "CALLS", calls.toString(),
                "WEST", west.kafka().bootstrapServers(),
                "EAST", east.kafka().bootstrapServers());
        List<String> up = List.of(demoWithoutBuild().toString(), "up");

        Tool first = Tool.run(environment, up, WAIT);
        assertThat(first.exitCode()).as(first.output()).isZero();
        assertReplicates(west, east);
        assertReplicates(east, west);

        Files.delete(calls);
        Tool second = Tool.run(environment, up, WAIT);
        assertThat(second.exitCode()).as(second.output()).isZero();
        assertThat(Files.readAllLines(calls)).hasSize(2).allMatch(call -> call.contains(" describe "));
    }

    /** Copies the script into a tree whose mvnw does nothing. */
    private static Path demoWithoutBuild() throws IOException {
        Path docker = Files.createDirectories(CLUSTERS.dir().resolve("clone/docker"));
        Path mvnw = Files.writeString(docker.resolveSibling("mvnw"), "#!/bin/sh\n");
        assertThat(mvnw.toFile().setExecutable(true)).isTrue();
        return Files.copy(Compose.DOCKER.resolve("demo"), docker.resolve("demo"), StandardCopyOption.COPY_ATTRIBUTES);
    }

    private static Site start(String name) throws IOException, InterruptedException, ExecutionException {
        Bridges bridges = new Bridges(BridgeJar.find(), CLUSTERS.socketDir(), Map.of());
        KafkaCluster kafka =
                CLUSTERS.start(name, bridges.installIn(KafkaCluster.builder().brokers(1)));
        Path daemons = CLUSTERS.dir().resolve(name + "-daemons");
        CLUSTERS.manage(new Daemons(kafka, bridges, daemons, JavaCommand.ownClassPath(), daemonSettings(name)))
                .start();
        Matcher topic = TOPIC.matcher(
                Compose.service(name + "-topics").required("command").toString());
        assertThat(topic.find()).isTrue();
        try (Admin admin = kafka.admin()) {
            NewTopic created =
                    new NewTopic(topic.group(1), Optional.of(Integer.valueOf(topic.group(2))), Optional.empty());
            admin.createTopics(List.of(created)).all().get();
        }
        return new Site(kafka, topic.group(1));
    }

    /** Returns the demo's settings without the addresses, which the testkit supplies. */
    private static Map<String, String> daemonSettings(String name) throws IOException {
        Properties file = new Properties();
        try (Reader reader = Files.newBufferedReader(Compose.daemonSettings(name + "-1"))) {
            file.load(reader);
        }
        // The daemon's default: the testkit's would hide a demo that lacks this setting.
        Map<String, String> settings = new HashMap<>(Map.of("sources.unlisted.allowed", "false"));
        file.stringPropertyNames().forEach(key -> settings.put(key, file.getProperty(key)));
        settings.remove("bootstrap.servers");
        settings.remove("http.listen");
        return settings;
    }

    private static void assertReplicates(Site source, Site destination)
            throws InterruptedException, ExecutionException {
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(source.kafka().client(), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(source.topic(), 0, "key", "value"))
                    .get();
        }
        List<String> read = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(destination.kafka().client(), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition(source.topic(), 0)));
            consumer.seekToBeginning(List.of());
            Poll.until(WAIT, () -> {
                consumer.poll(Duration.ofMillis(200))
                        .forEach(record -> read.add(record.offset() + "=" + record.value()));
                return !read.isEmpty();
            });
        }
        assertThat(read).containsExactly("0=value");
    }
}
