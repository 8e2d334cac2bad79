// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.daemon.coordinator.sync.groups.GroupScope;
import io.kmirrord.daemon.source.AdminSource;
import io.kmirrord.daemon.source.profile.SourcePolicy;
import io.kmirrord.daemon.source.profile.SourceProfile;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Mirrors;
import io.kmirrord.it.fixture.Places;
import io.kmirrord.it.fixture.PluginJar;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.statetopic.kafka.RoutedClients;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.fault.FaultLink;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.DaemonProcess;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A source whose bootstrap address leads to the destination unless the address map is applied, as when two networks use the same
 * names. The destination has a {@link SegmentPolicy}.
 */
@Tag("sync")
final class TunneledSourceIT {
    private static final Duration SOON = Duration.ofMinutes(2);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static MirrorFixture fixture;
    private static String advertised;
    private static String tunnel;

    @BeforeAll
    static void start() throws IOException {
        fixture = MirrorFixture.start(
                CLUSTERS,
                KafkaCluster.builder().brokers(1),
                KafkaCluster.builder()
                        .brokers(1)
                        .jvmOption("-javaagent:" + PluginJar.write(CLUSTERS.dir(), SegmentPolicy.class))
                        .property("create.topic.policy.class.name", SegmentPolicy.class.getName()),
                List.of(),
                Map.of());
        advertised = fixture.destination().bootstrapServers();
        tunnel = fixture.source().bootstrapServers();
        // A source with a state topic, which the daemons read with Kafka's consumer.
        Mirrors.open(tunnel).close();
        fixture.daemons()
                .profiles()
                .write("west", Map.of("bootstrap.servers", advertised, "address.map", advertised + "=" + tunnel));
    }

    private static String run(int exitCode, String line) {
        Console run = Console.at(fixture.destination(), line.split(" ", -1));
        assertThat(run.exitCode())
                .as(() -> line + "\n" + run.out() + run.err() + fixture.daemonLogs())
                .isEqualTo(exitCode);
        return run.out() + run.err();
    }

    private static String describe(String mirror) {
        return Console.at(fixture.destination(), "describe", mirror, "-o", "json")
                .out();
    }

    @Test
    void offsetsAreSyncedThroughTheMapAndOutlastTheLossOfTheOffsetsTopic() throws Exception {
        List<String> names = List.of("failed", "promoted");
        try (Places source = new Places(fixture.source());
                Places destination = new Places(fixture.destination())) {
            for (String name : names) {
                TopicPartition partition = new TopicPartition(name, 0);
                Records.create(fixture.source(), name, 1, 1);
                Records.write(fixture.source(), name, 1, 40);
                source.commit("billing", partition, 7);
                run(0, "create " + name + " --source west --topics " + name + " --set groups.sync.interval.ms=2000");
                run(0, "start " + name + " --timeout 2m");
                assertThat(Poll.until(SOON, () -> destination.offset("billing", partition) == 7))
                        .as(fixture::daemonLogs)
                        .isTrue();
            }
            run(0, "check failed");

            source.admin().deleteTopics(List.of("__consumer_offsets")).all().get();

            for (String name : names) {
                assertThat(Poll.until(
                                SOON,
                                Duration.ofSeconds(2),
                                () -> describe(name).contains("OFFSETS_VANISHED")))
                        .as(() -> describe(name) + fixture.daemonLogs())
                        .isTrue();
            }
            // The group's partition grows again, so the next coordinator has only the state topic as evidence.
            Records.create(fixture.source(), "other", 1, 1);
            source.commit("billing", new TopicPartition("other", 0), 0);
            DaemonProcess daemon = fixture.daemons().beside(1);
            daemon.kill();
            daemon.start();

            run(0, "sync failed --timeout 2m");
            assertThat(run(0, "promote promoted --yes --timeout 2m -o json")).contains("billing", "OFFSETS_VANISHED");
            assertThat(run(0, "failover failed --yes --timeout 2m -o json")).contains("OFFSETS_VANISHED");
            assertThat(destination.all("billing").values())
                    .extracting(OffsetAndMetadata::offset)
                    .containsExactly(7L, 7L);
        }
    }

    @Test
    void aBrokerThatIsMappedToAnotherClusterFailsTheCheck() {
        fixture.daemons()
                .profiles()
                .write(
                        "crossed",
                        Map.of(
                                "bootstrap.servers",
                                advertised,
                                "address.map",
                                advertised + "=" + tunnel + "," + tunnel + "=" + advertised));
        Records.create(fixture.source(), "crossed", 1, 1);
        run(0, "create crossed --source crossed --topics crossed");

        Console check = Console.at(fixture.destination(), "check", "crossed");

        assertThat(check.exitCode()).isNotZero();
        assertThat(check.out() + check.err()).contains("reports cluster id");
    }

    @Test
    void anAdminClientThatReachesAnotherClusterReturnsNothingFromIt() {
        try (AdminSource admin = new AdminSource(
                Map.of("bootstrap.servers", advertised),
                SourcePolicy.EVERYTHING,
                () -> CompletableFuture.completedFuture(Optional.of("cluster-west")),
                () -> 0)) {
            assertThatThrownBy(() -> admin.groups().list(GroupScope.ALL))
                    .hasMessageContaining("expected: cluster-west");
        }
    }

    @Test
    void aStateTopicThatThePolicyStillRejectsCanBeCreatedByHand() {
        String create = "--state-topic strict create manual --source west --topics manual";
        assertThat(run(3, create))
                .contains("segment.ms must not be set", "--create --topic strict --partitions 50")
                .doesNotContain("unreachable");

        Records.create(
                fixture.destination(),
                new NewTopic("strict", 50, (short) 1).configs(Map.of("cleanup.policy", "compact")));

        run(0, create);
    }

    @Test
    void addressesFromMetadataAreMappedToo() throws Exception {
        try (FaultLink link = FaultLink.open(new InetSocketAddress(
                InetAddress.getLoopbackAddress(),
                fixture.source().node(1).plan().port()))) {
            String map = advertised + "=" + tunnel + "," + tunnel + "=127.0.0.1:"
                    + link.address().getPort();
            SourceProfile profile = SourceProfile.unlisted(
                    MirrorSettings.parse(Map.of("source.bootstrap.servers", advertised, "source.address.map", map))
                            .source());
            try (Admin admin = RoutedClients.admin(profile.kafkaClient())) {
                admin.describeCluster().clusterId().get();
                assertThat(link.connections()).isNotEmpty();
            }
        }
    }
}
