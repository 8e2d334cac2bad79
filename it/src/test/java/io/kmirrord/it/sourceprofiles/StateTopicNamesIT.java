// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.sourceprofiles;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.it.fixture.ToolRun;
import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.BridgeJar;
import io.kmirrord.testkit.mirror.DaemonProcess;
import io.kmirrord.testkit.process.Poll;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Follows "Moving the state topic" of the upgrade runbook on east only, and then uses both clusters. */
@Tag("switchover")
final class StateTopicNamesIT {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final String MOVED = "__kmirrord_state";

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void theStateMovesWithoutReplicatingAgain() throws Exception {
        TwoSites sites = TwoSites.start(
                CLUSTERS,
                KafkaCluster.builder().property("offsets.topic.num.partitions", "50"),
                KafkaCluster.builder());
        KafkaCluster west = sites.cluster("west");
        KafkaCluster east = sites.cluster("east");
        for (String topic : List.of("orders", "looped")) {
            Records.create(west, topic, 1, 1);
            Records.write(west, topic, 1, 100);
        }
        mirrorPastAnInternalTopic(sites);
        awaitRecords(east, 100);

        moveState(sites);
        Records.write(west, "orders", 1, 10);
        awaitRecords(east, 110);
        sites.run(ExitCode.OK, "--cluster east verify west");

        sites.run(ExitCode.OK, "--cluster west create loop --source east");
        assertThat(sites.run(ExitCode.REFUSED, "--cluster west start loop --topics looped --timeout 30s"))
                .contains("the source replicates looped from this cluster through mirror west");
        sites.run(ExitCode.OK, "--cluster west delete loop --yes");

        sites.run(ExitCode.OK, "--cluster east failover west --topics orders --yes");
        Records.write(east, "orders", 1, 5);
        sites.run(ExitCode.OK, "--cluster east failback west --topics orders --yes --active east");
        awaitRecords(west, 115);
        for (KafkaCluster cluster : List.of(west, east)) {
            assertThat(Files.readString(cluster.node(1).logFile()).lines())
                    .as("the bridge's audit log: only an empty log was restarted")
                    .filteredOn(line -> line.contains(" topic=orders "))
                    .anyMatch(line -> line.contains("op=BEGIN"))
                    .noneMatch(line -> line.contains("op=RESTART_AT") && !line.contains("expectedEndOffset=0,"));
        }
    }

    @Test
    void theCheckWarnsOfAReleaseThatReservesTheName(@TempDir Path libs) throws Exception {
        String entry = "org/apache/kafka/common/internals/Topic.class";
        try (InputStream present = Topic.class.getResourceAsStream("/" + entry);
                ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(libs.resolve("kafka-clients.jar")))) {
            jar.putNextEntry(new ZipEntry(entry));
            // A constant of the same length keeps the class file valid.
            jar.write(new String(present.readAllBytes(), ISO_8859_1)
                    .replace("__consumer_offsets", "__mirror_state____")
                    .getBytes(ISO_8859_1));
        }
        ToolRun run = ToolRun.jar(BridgeJar.find(), "check", libs.toString());
        assertThat(run.exitCode()).as(run.toString()).isEqualTo(1);
        assertThat(run.out().lines()).anyMatch(line -> line.startsWith("warning: ") && line.contains("__mirror_state"));
    }

    /** No released Kafka has its own __mirror_state. The offsets topic is internal, compacted and binary too. */
    private static void mirrorPastAnInternalTopic(TwoSites sites) throws Exception {
        try (Admin admin = sites.cluster("west").admin()) {
            admin.alterConsumerGroupOffsets("app", Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(1)))
                    .all()
                    .get();
        }
        profile(sites, "west", "__consumer_offsets");
        sites.mirror("orders,looped");
    }

    private static void moveState(TwoSites sites) throws Exception {
        Site east = sites.site("east");
        DaemonProcess daemon = east.daemons().beside(1);
        assertThat(daemon.stop()).isTrue();
        Path export = CLUSTERS.dir().resolve("state.json");
        sites.run(ExitCode.OK, "--cluster east state export " + export);
        append(Path.of(sites.environment().getOrDefault("MIRRORCTL_CLUSTERS", "")), "east.state.topic=" + MOVED);
        sites.run(ExitCode.OK, "--cluster east state import " + export);
        append(daemon.logFile().resolveSibling(daemon.name() + ".properties"), "state.topic=" + MOVED);
        profile(sites, "west", "__mirror_state");
        profile(sites, "east", MOVED);
        daemon.start();
        try (Admin admin = east.cluster().admin()) {
            admin.deleteTopics(List.of("__mirror_state")).all().get();
        }
    }

    private static void profile(TwoSites sites, String source, String stateTopic) {
        sites.site(TwoSites.other(source))
                .daemons()
                .profiles()
                .write(
                        source,
                        Map.of(
                                "bootstrap.servers",
                                sites.cluster(source).bootstrapServers(),
                                "state.topic",
                                stateTopic));
    }

    private static void append(Path file, String line) throws Exception {
        Files.writeString(file, "\n" + line + "\n", StandardOpenOption.APPEND);
    }

    private static void awaitRecords(KafkaCluster cluster, int count) {
        Poll.until(SOON, () -> Committed.records(cluster, "orders").size() == count);
        assertThat(Committed.records(cluster, "orders")).hasSize(count);
    }
}
