// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import io.kmirrord.testkit.process.SupervisedProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the recipe of docs/deploy/sources.md against a source without kmirrord. A compacted topic simulates a registry. */
@Tag("clients")
final class InternalTopicsIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String SCHEMAS = "_schemas";
    private static final String ID = Client.CONNECT.id();

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    /** Returns the arguments of the recipe's commands, with the topic names of {@link ConnectWorker}. */
    private static List<String[]> recipe() throws IOException {
        return Files.readAllLines(Path.of("..", "docs", "deploy", "sources.md")).stream()
                .map(String::strip)
                .filter(line -> line.startsWith("mirrorctl "))
                .map(line -> line.replace("mirrorctl ", "")
                        .replace("'", "")
                        .replace("connect-", ID + "-")
                        .replace("orders", ID)
                        .split(" ", -1))
                .toList();
    }

    private static void run(KafkaCluster cluster, String... arguments) {
        Console run = Console.at(cluster, arguments);
        assertThat(run.exitCode()).as(run.toString()).isEqualTo(ExitCode.OK);
    }

    private static void register(KafkaCluster cluster, String subject) {
        byte[] bytes = subject.getBytes(StandardCharsets.UTF_8);
        Records.write(cluster, List.of(new ProducerRecord<>(SCHEMAS, 0, bytes, bytes)));
    }

    private static void awaitNewRecord(Path dir) {
        long now = System.currentTimeMillis();
        await().atMost(PATIENCE)
                .until(() ->
                        Application.values(Application.ledger(dir)).stream().anyMatch(value -> value > now));
    }

    @Test
    void connectorsResumeAndTheSchemaLogContinues() throws Exception {
        KafkaCluster west = CLUSTERS.start("west", KafkaCluster.builder());
        Site site = CLUSTERS.manage(Site.start(CLUSTERS, "east", KafkaCluster.builder()));
        KafkaCluster east = site.cluster();
        site.daemons().profiles().write("west", Map.of("bootstrap.servers", west.bootstrapServers()));
        Records.create(west, new NewTopic(SCHEMAS, 1, (short) 1).configs(Map.of("cleanup.policy", "compact")));
        Records.create(west, ID, 1, 1);
        register(west, "first");
        Path dir = Files.createDirectories(CLUSTERS.dir().resolve(ID));
        ConnectWorker connect = CLUSTERS.manage(new ConnectWorker(dir));
        SupervisedProcess worker = CLUSTERS.manage(SupervisedProcess.start(connect.command(west.bootstrapServers())));
        connect.startConnectors();
        awaitNewRecord(dir);

        List<String[]> recipe = recipe();
        assertThat(recipe).extracting(command -> command[0]).containsExactly("create", "check", "start", "promote");
        run(east, recipe.get(0));
        requireThatCheckFindsAPrematureRegistry(east, recipe.get(1));
        run(east, recipe.get(1));
        run(east, recipe.get(2));
        register(west, "second");
        assertThat(worker.stop(PATIENCE)).isTrue();
        run(east, recipe.get(3));

        CLUSTERS.manage(SupervisedProcess.start(connect.command(east.bootstrapServers())));
        awaitNewRecord(dir);
        List<Long> delivered = Application.values(Application.ledger(dir));
        assertThat(Application.values(connect.input())).startsWith(delivered.toArray(Long[]::new));

        register(east, "third");
        assertThat(schemas(east)).containsExactly("first", "second", "third");
        try (Admin admin = east.admin()) {
            ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, SCHEMAS);
            assertThat(admin.describeConfigs(List.of(topic)).all().get().values())
                    .extracting(config -> config.get("cleanup.policy").value())
                    .containsExactly("compact");
        }
    }

    private static void requireThatCheckFindsAPrematureRegistry(KafkaCluster east, String[] check) throws Exception {
        Records.create(east, SCHEMAS, 1, 1);
        Console rejected = Console.at(east, check);
        assertThat(rejected.exitCode()).as(rejected.toString()).isEqualTo(ExitCode.REFUSED);
        assertThat(rejected.err()).contains("topic '_schemas' exists on the destination");
        try (Admin admin = east.admin()) {
            admin.deleteTopics(List.of(SCHEMAS)).all().get();
            await().atMost(PATIENCE)
                    .until(() -> !admin.listTopics().names().get().contains(SCHEMAS));
        }
    }

    private static List<String> schemas(KafkaCluster cluster) {
        List<String> keys = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(
                new HashMap<String, Object>(cluster.client()), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition(SCHEMAS, 0)));
            consumer.seekToBeginning(consumer.assignment());
            assertThat(Poll.until(PATIENCE, () -> {
                        consumer.poll(Duration.ofMillis(100)).forEach(record -> keys.add(record.key()));
                        return keys.contains("third");
                    }))
                    .isTrue();
        }
        return keys;
    }
}
