// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.switchover;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Metrics;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.testkit.cluster.ClientListener;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** East has the mirrors a and b of west, each with its own topics and groups. The tests build on each other. */
@Tag("switchover")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class TwoMirrorsIT {
    private static final Duration SOON = Duration.ofSeconds(60);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static TwoSites sites;
    private static List<JsonNode> original;
    private static int topics;

    @BeforeAll
    static void start() {
        sites = TwoSites.start(CLUSTERS, KafkaCluster.builder(), KafkaCluster.builder());
        for (String mirror : List.of("a", "b")) {
            Records.create(sites.cluster("west"), mirror + "-0", 1, 1);
            sites.run(
                    ExitCode.OK,
                    "--cluster east create %s --source west --topics %s-.* --set groups.include=readers-%s"
                            .formatted(mirror, mirror, mirror));
            sites.run(ExitCode.OK, "--cluster east start " + mirror);
        }
        original = definitions();
    }

    private static JsonNode json(String line) {
        Console run = sites.run(line + " --output json");
        assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
        try {
            return new ObjectMapper().readTree(run.out());
        } catch (IOException e) {
            throw new AssertionError(run.out(), e);
        }
    }

    private static List<JsonNode> definitions() {
        List<JsonNode> parts = new ArrayList<>();
        json("--cluster east describe")
                .path("mirrors")
                .forEach(mirror -> List.of("mirror", "config", "includes", "excludes")
                        .forEach(field -> parts.add(mirror.path(field))));
        return parts;
    }

    /** Writes a record and returns its offset. */
    private static long write(String cluster, String topic) throws Exception {
        try (Producer<String, String> producer =
                Clients.producer(sites.cluster(cluster).bootstrapServers())) {
            return Clients.send(producer, topic, 0, "from " + cluster);
        }
    }

    /** Requires that both mirrors replicate a new topic, and the offset of their own group. */
    private static void requireFollowing(String source) throws Exception {
        KafkaCluster destination = sites.cluster(TwoSites.other(source));
        topics++;
        try (Admin onSource = sites.cluster(source).admin();
                Admin onDestination = destination.admin()) {
            for (String mirror : List.of("a", "b")) {
                String topic = mirror + "-" + topics;
                Records.create(sites.cluster(source), topic, 1, 1);
                Map<TopicPartition, OffsetAndMetadata> offsets =
                        Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(write(source, topic) + 1));
                String group = "readers-" + mirror;
                onSource.alterConsumerGroupOffsets(group, offsets).all().get();
                assertThat(Poll.until(SOON, () -> committed(onDestination, group, topic) == 1))
                        .as("offset of %s in %s on the mirror of %s", group, topic, source)
                        .isTrue();
            }
        }
    }

    private static long committed(Admin admin, String group, String topic) {
        OffsetAndMetadata offset = admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .get(new TopicPartition(topic, 0));
        return offset == null ? -1 : offset.offset();
    }

    private static void awaitUnfinished(boolean wanted, String command) {
        for (String cluster : List.of("west", "east")) {
            for (String verb : List.of("list", "describe")) {
                String line = "--cluster " + cluster + " " + verb;
                Poll.until(SOON, () -> json(line).toString().contains("SWITCHOVER_COMMITTED") == wanted);
                assertThat(json(line).findValuesAsText("code").contains("SWITCHOVER_UNFINISHED"))
                        .as(line)
                        .isEqualTo(wanted);
                assertThat(sites.run(ExitCode.OK, line).contains("`mirrorctl " + command + "`"))
                        .as(line)
                        .isEqualTo(wanted);
            }
            String series =
                    "kmirrord_findings{code=\"SWITCHOVER_UNFINISHED\",mirror=\"a\",reason=\"SWITCHOVER_COMMITTED\"}";
            assertThat(Poll.until(
                            SOON,
                            () -> Metrics.sum(
                                                    sites.site(cluster)
                                                            .daemons()
                                                            .byNode()
                                                            .values(),
                                                    series)
                                            > 0
                                    == wanted))
                    .as("the metric on " + cluster)
                    .isTrue();
        }
    }

    private static void awaitMoved(String clients) {
        Supplier<String> shown =
                () -> json("--cluster west list").path("movedClients").toString();
        Poll.until(SOON, () -> shown.get().equals(clients));
        assertThat(shown.get()).isEqualTo(clients);
    }

    @Test
    @Order(1)
    void theFirstPlanCanCheckBothClusters() {
        assertThat(sites.run(ExitCode.OK, "--cluster east plan switchover a --prepare"))
                .contains("would create mirror east on west")
                .doesNotContain("were not checked");
    }

    @Test
    @Order(2)
    void aCommandThatDiesAfterTheCommitIsAFindingOnBothClustersUntilItIsAborted() {
        String command = "--cluster east switchover a --topics a-0";
        Interruption.killAt(sites, command + " --yes", ": opening");
        awaitUnfinished(true, command);
        assertThat(json("--cluster east describe b").findValuesAsText("code")).doesNotContain("SWITCHOVER_UNFINISHED");
        sites.run(ExitCode.OK, "--cluster east switchover a --abort --force --yes");
        awaitUnfinished(false, command);
    }

    @Test
    @Order(3)
    void aDrillCannotBeFailedBackToAndEndsWithOneCommand() throws Exception {
        write("west", "a-0");
        assertThat(Poll.until(
                        SOON,
                        () -> !Committed.read(sites.cluster("east"), "a-0").isEmpty()))
                .isTrue();
        sites.run(ExitCode.OK, "--cluster east failover a --drill --yes");
        write("east", "a-0");
        assertThat(sites.run(ExitCode.REFUSED, "--cluster east failback a --yes --active east"))
                .contains("end-drill a");
        assertThat(Poll.until(
                        SOON,
                        () -> Metrics.sum(
                                        sites.site("east").daemons().byNode().values(),
                                        "kmirrord_findings{code=\"DRILL_RUNNING\",mirror=\"a\",reason=\"DRILL\"}")
                                > 0))
                .isTrue();
        write("west", "a-0");
        assertThat(sites.run(ExitCode.OK, "--cluster east end-drill a --dry-run"))
                .contains("would cut a-0-0: 1 record");
        assertThat(sites.run(ExitCode.OK, "--cluster east end-drill a --yes")).contains("records cut: 1 (");
        Map<String, String> production = Committed.read(sites.cluster("west"), "a-0");
        assertThat(Poll.until(
                        SOON, () -> Committed.read(sites.cluster("east"), "a-0").equals(production)))
                .isTrue();
        assertThat(definitions()).isEqualTo(original);
        requireFollowing("west");
    }

    @Test
    @Order(4)
    void aGroupOnTheFormerSourceRequiresTheActiveClusterToBeNamed() throws Exception {
        sites.run(ExitCode.OK, "--cluster east failover b --yes --topics b-1");
        write("east", "b-1");
        assertThat(sites.run(ExitCode.OK, "--cluster east plan failback b")).doesNotContain("--active");
        try (Consumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", sites.cluster("west").bootstrapServers(), "group.id", "production"),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.subscribe(List.of("b-1"));
            assertThat(Poll.until(
                            SOON,
                            () -> consumer.poll(Duration.ofMillis(100)).isEmpty()
                                    && !consumer.assignment().isEmpty()))
                    .isTrue();
            assertThat(sites.run(ExitCode.REFUSED, "--cluster east failback b --yes"))
                    .contains("KM2029", "production", "--active east");
        }
        sites.run(ExitCode.OK, "--cluster east start b --confirm-loss 1");
    }

    @Test
    @Order(10)
    void twoSwitchoversAndBackRestoreBothMirrors() throws Exception {
        String command = "--cluster east switchover a --move-listener " + ClientListener.NAME;
        Interruption.killAt(sites, command + " --yes", "starting mirror");
        awaitUnfinished(true, command);
        assertThat(sites.run(ExitCode.OK, command + " --yes")).contains("mirrorctl --cluster west switchover east");
        awaitUnfinished(false, command);
        awaitMoved("[\"" + ClientListener.NAME + "\"]");
        assertThat(json("--cluster west history a")
                        .at("/operations/0/details/clients to move")
                        .asText())
                .isEqualTo(ClientListener.NAME);
        assertThat(sites.run(ExitCode.OK, "--cluster east switchover b --yes --move-principal User:b"))
                .contains("mirrorctl --cluster west switchover east-b");
        awaitMoved("[\"User:b\"]");
        requireFollowing("east");
        sites.run(ExitCode.OK, "--cluster west switchover east --yes");
        awaitMoved("[]");
        sites.run(ExitCode.OK, "--cluster west switchover east-b --yes --topics b-0");
        sites.run(ExitCode.OK, "--cluster west switchover east-b --yes");
        assertThat(definitions()).isEqualTo(original);
        requireFollowing("west");
    }

    @Test
    @Order(11)
    void twoFailbacksAndBackRestoreBothMirrors() throws Exception {
        for (String mirror : List.of("b", "a")) {
            sites.run(ExitCode.OK, "--cluster east failover " + mirror + " --yes");
            write("east", mirror + "-0");
            sites.run(ExitCode.OK, "--cluster east failback " + mirror + " --yes --active east");
        }
        requireFollowing("east");
        for (String mirror : List.of("east", "east-b")) {
            sites.run(ExitCode.OK, "--cluster west failover " + mirror + " --yes");
            sites.run(ExitCode.OK, "--cluster west failback " + mirror + " --yes --active west");
        }
        assertThat(definitions()).isEqualTo(original);
        requireFollowing("west");
    }
}
