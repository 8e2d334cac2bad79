// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.Bridges;
import io.kmirrord.testkit.mirror.DaemonProcess;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Takes batches above the default frame limit through replication, verify, a failover, a salvage and its replay. */
@Tag("failback")
final class LargeBatchIT {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final Map<String, String> RAISED = Map.of("max.frame.bytes", "80000000");
    private static final String OPTIONS = System.getProperty(DaemonProcess.JVM_OPTIONS, "");

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private Map<String, String> environment = Map.of();

    @BeforeAll
    static void useTheShippedHeap() {
        System.setProperty(DaemonProcess.JVM_OPTIONS, (OPTIONS + " -Xmx512m").strip());
    }

    @AfterAll
    static void restoreTheHeap() {
        System.setProperty(DaemonProcess.JVM_OPTIONS, OPTIONS);
    }

    @Test
    void raisingTheFrameLimitIsEnough() throws Exception {
        List<Site> sites = CLUSTERS.both(
                () -> CLUSTERS.manage(Site.withBridges(
                        CLUSTERS, "west", KafkaCluster.builder().heapMb(768), RAISED)),
                () -> CLUSTERS.manage(
                        Site.start(CLUSTERS, "east", KafkaCluster.builder().heapMb(768))),
                List::of);
        KafkaCluster west = sites.get(0).cluster();
        KafkaCluster east = sites.get(1).cluster();
        sites.get(0).daemons().profiles().write("east", Map.of("bootstrap.servers", east.bootstrapServers()));
        sites.get(1).daemons().profiles().write("west", Map.of("bootstrap.servers", west.bootstrapServers()));
        environment = Map.of(
                "MIRRORCTL_CLUSTERS",
                Files.writeString(
                                CLUSTERS.dir().resolve("clusters.properties"),
                                "west.bootstrap.servers=" + west.bootstrapServers() + "\neast.bootstrap.servers="
                                        + east.bootstrapServers() + "\n")
                        .toString());
        Records.create(west, new NewTopic("large", 1, (short) 1).configs(Map.of("max.message.bytes", "75000000")));
        write(west, 10);
        run("--cluster east create west --source west --topics large");
        run("--cluster east start west");
        write(west, 40_000_000);
        await().atMost(SOON)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(
                        () -> assertThat(Console.in(environment, "--cluster", "east", "describe", "west", "--all")
                                        .out())
                                .contains("RECORD_TOO_LARGE", "max.frame.bytes"));

        Bridges bridges = sites.get(1).bridges();
        new Bridges(bridges.jar(), bridges.socketDir(), RAISED)
                .installIn(east.node(1))
                .restart();
        requireValues(east, "large", 10, 40_000_000);
        run("--cluster east verify west");

        run("--cluster east pause west");
        // Also above the limit that mirrorctl has for other responses.
        write(west, 70_000_000);
        run("--cluster east failover west --yes");
        run("--cluster east failback west --yes --active east --confirm-loss 1");
        String replay = "--cluster west salvage replay east --peer east --topics large";
        run(replay);
        run(replay);
        requireValues(east, "large.recovered", 70_000_000);
    }

    private static byte[] value(int bytes) {
        byte[] value = new byte[bytes];
        new Random(bytes).nextBytes(value);
        return value;
    }

    private static void write(KafkaCluster cluster, int bytes) throws Exception {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                cluster.bootstrapServers(),
                "max.request.size",
                80_000_000,
                "buffer.memory",
                80_000_000L);
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.send(new ProducerRecord<>("large", value(bytes))).get();
        }
    }

    private static void requireValues(KafkaCluster cluster, String topic, Integer... sizes) {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "auto.offset.reset", "earliest");
        TopicPartition partition = new TopicPartition(topic, 0);
        List<Integer> read = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(List.of(partition));
            await().atMost(SOON).pollInSameThread().until(() -> {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> {
                    assertThat(Arrays.equals(record.value(), value(record.value().length)))
                            .isTrue();
                    read.add(record.value().length);
                });
                return read.size() >= sizes.length;
            });
            assertThat(consumer.endOffsets(List.of(partition))).containsEntry(partition, (long) sizes.length);
        }
        assertThat(read).containsExactly(sizes);
    }

    private void run(String line) {
        Console run = Console.in(environment, line.split(" ", -1));
        assertThat(run.exitCode()).as(line + "\n" + run.out() + run.err()).isEqualTo(ExitCode.OK);
    }
}
