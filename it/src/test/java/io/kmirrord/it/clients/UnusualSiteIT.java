// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.DaemonProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code check} on a site whose bootstrap name has a dead address, and whose consumer has the default client id of kafka-go. */
@Tag("clients")
final class UnusualSiteIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int RECORDS = 10;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void theRehearsalSucceedsAndAStopWithoutAGapOmitsTheMark() throws Exception {
        MirrorFixture fixture = startWithADeadFirstAddress();
        TopicPartition orders = new TopicPartition("orders", 0);
        Records.create(fixture.source(), "orders", 1, 1);
        Records.write(fixture.source(), orders, RECORDS, "before");
        fixture.startTopics(List.of("orders"));
        fixture.awaitMirrored(List.of("orders"));

        Map<String, Object> configs = new HashMap<>(fixture.source().client());
        configs.putAll(Map.of("group.id", "shop", "client.id", "shop@host-1 (github.com/segmentio/kafka-go)"));
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(configs, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            await().atMost(PATIENCE).pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(200));
                return consumer.assignment().contains(orders);
            });
            Console check = run(fixture, "check", fixture.mirror(), "-o", "json");
            assertThat(item(check, "rehearsal").path("status").asText())
                    .as(check.out())
                    .isEqualTo("READY");
        }

        run(fixture, "stop", fixture.mirror(), "--yes");
        Records.write(fixture.destination(), orders, 1, "after");
        assertThat(fixture.destinationOffsets().require(orders).highWatermark()).isEqualTo(RECORDS + 1);
    }

    /** The brokers listen only on 127.0.0.1, and their port is known only after the daemon's first start. */
    private static MirrorFixture startWithADeadFirstAddress() throws IOException {
        Path hosts = Files.writeString(
                Files.createDirectories(CLUSTERS.dir()).resolve("hosts").toAbsolutePath(),
                "127.0.0.2 east.test\n127.0.0.1 east.test localhost "
                        + InetAddress.getLocalHost().getHostName() + "\n");
        String usual = System.getProperty(DaemonProcess.JVM_OPTIONS, "");
        System.setProperty(DaemonProcess.JVM_OPTIONS, (usual + " -Djdk.net.hosts.file=" + hosts).strip());
        MirrorFixture fixture;
        try {
            fixture =
                    MirrorFixture.start(CLUSTERS, KafkaCluster.builder(), KafkaCluster.builder(), List.of(), Map.of());
        } finally {
            System.setProperty(DaemonProcess.JVM_OPTIONS, usual);
        }
        DaemonProcess daemon = fixture.daemons().beside(1);
        daemon.stop();
        Path file = daemon.logFile().resolveSibling(daemon.name() + ".properties");
        String settings = Files.readString(file);
        assertThat(settings).contains("bootstrap.servers=127.0.0.1:");
        Files.writeString(file, settings.replace("bootstrap.servers=127.0.0.1:", "bootstrap.servers=east.test:"));
        daemon.start();
        return fixture;
    }

    private static Console run(MirrorFixture fixture, String... arguments) {
        Console console = Console.at(fixture.destination(), arguments);
        assertThat(console.exitCode()).as(console.out() + console.err()).isZero();
        return console;
    }

    private static JsonNode item(Console check, String word) throws IOException {
        return check.json()
                .at("/readiness/items")
                .valueStream()
                .filter(item -> item.path("item").asText().equals(word))
                .findFirst()
                .orElseThrow();
    }
}
