// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static io.kmirrord.it.failback.UnevenSites.SOON;
import static io.kmirrord.it.failback.UnevenSites.eventually;
import static io.kmirrord.it.failback.UnevenSites.offsets;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.bridge.ops.BrokerMeters;
import io.kmirrord.it.fixture.Leaders;
import io.kmirrord.it.fixture.LogBytes;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.RenamedMembers;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.statemachine.Rewind;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.cluster.Versions;
import io.kmirrord.testkit.junit.Clusters;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Replica fetchers and paced truncations (decision 0020). Broker 1 of west leads every partition. The tests build on each other. */
@Tag("failback")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class IsolationIT {
    private static final String TOPIC = "wide";
    private static final List<TopicPartition> PARTITIONS = IntStream.range(0, 96)
            .mapToObj(number -> new TopicPartition(TOPIC, number))
            .toList();
    private static final List<TopicPartition> NEIGHBOUR =
            List.of(new TopicPartition("neighbour", 0), new TopicPartition("neighbour", 1));

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static UnevenSites sites;

    @BeforeAll
    static void failOver() throws Exception {
        sites = UnevenSites.start(CLUSTERS);
        for (List<TopicPartition> topic : List.of(PARTITIONS, NEIGHBOUR)) {
            Records.create(
                    sites.west().cluster(),
                    new NewTopic(
                            topic.get(0).topic(),
                            topic.stream()
                                    .collect(Collectors.toMap(
                                            TopicPartition::partition, partition -> List.of(1, 2, 3)))));
            write(sites.west(), topic, "common");
        }
        sites.run(
                ExitCode.OK,
                "east create west --source west --topics wide --set replication.factor=1 --set failover.offset.gap=0");
        sites.run(ExitCode.OK, "east start west");
        awaitEqual(1, 2, 3);
        sites.run(ExitCode.OK, "east failover west --yes");
    }

    @Test
    @Order(1)
    void aFailbackChangesTheFetcherBeforeItTruncates() throws Exception {
        write(sites.west(), PARTITIONS, "lost");
        write(sites.east(), PARTITIONS, "after the failover");
        requireFetchers(2, PARTITIONS, 0);
        BrokerLog leader = BrokerLog.fromNow(broker(1));
        BrokerLog second = BrokerLog.fromNow(broker(2));
        BrokerLog third = BrokerLog.fromNow(broker(3));

        sites.run(ExitCode.OK, "east failback west --yes --active east --confirm-loss " + PARTITIONS.size());

        awaitEqual(1, 2, 3);
        requireIsolatedAndPaced(leader, second);
        requireIsolatedAndPaced(leader, third);
        requireFetchers(2, PARTITIONS, -1);
        requireFetchers(2, NEIGHBOUR, 0);
    }

    @Test
    @Order(2)
    void theFetchersStaySeparateWhenTheirNumberChanges() throws Exception {
        resizeFetchers(2);
        requireFetchers(2, PARTITIONS, -1, -2);
        requireFetchers(2, NEIGHBOUR, 0, 1);
        resizeFetchers(1);
        requireFetchers(2, PARTITIONS, -1);
        requireFetchers(2, NEIGHBOUR, 0);
    }

    @Test
    @Order(3)
    void aDrillEndsAlthoughAFollowerDiesDuringTheTruncations() throws Exception {
        sites.run(ExitCode.OK, "west failover east --drill --yes");
        write(sites.west(), PARTITIONS, "test");
        write(sites.east(), PARTITIONS, "during the drill");
        BrokerLog leader = BrokerLog.fromNow(broker(1));
        BrokerLog follower = BrokerLog.fromNow(broker(2));

        CompletableFuture<String> ended =
                CompletableFuture.supplyAsync(() -> sites.run(ExitCode.OK, "west end-drill east --yes --timeout 180s"));
        eventually(() -> assertThat(leader.truncationTimes(TOPIC)).isNotEmpty());
        broker(3).kill();

        assertThat(ended.get()).contains("records cut: " + PARTITIONS.size() + " (");
        awaitEqual(1, 2);
        requireIsolatedAndPaced(leader, follower);
    }

    @Test
    @Order(4)
    void aBrokerWithoutTheFetcherHookFollowsAndLeads() throws Exception {
        Path patch = RenamedMembers.write(CLUSTERS.dir(), Versions.DEFAULT, "getFetcherId");
        broker(3).reconfigure(options -> options.patch(patch)).start();
        awaitEqual(1, 2, 3);
        assertThat(Files.readAllLines(broker(3).logFile()))
                .filteredOn(line -> line.contains("an optional hook is unavailable"))
                .singleElement()
                .asString()
                .contains("getFetcherId");
        requireFetchers(3, PARTITIONS, 0);

        for (int leader : List.of(3, 1)) {
            new Leaders(sites.west().offsets().admin()).moveTo(PARTITIONS.get(0), leader);
            write(sites.east(), PARTITIONS, "through broker " + leader);
            awaitEqual(1, 2, 3);
        }
    }

    @Test
    @Order(5)
    void theRewindOfAConsistentFailoverIsPacedWithoutAnAbsentBroker() throws Exception {
        assertThat(broker(3).stop()).isTrue();
        BrokerLog leader = BrokerLog.fromNow(broker(1));
        BrokerLog follower = BrokerLog.fromNow(broker(2));
        Map<Integer, Rewind.Target> targets = PARTITIONS.stream()
                .collect(Collectors.toMap(TopicPartition::partition, partition -> new Rewind.Target(3, -1, List.of())));

        sites.west().mirrors().rewind("east", Map.of(TOPIC, new Rewind(targets, true)));

        sites.west().mirrors().awaitState("east", TOPIC, PARTITIONS.size(), StateName.STOPPED, SOON);
        requireIsolatedAndPaced(leader, follower);
        for (TopicPartition partition : PARTITIONS) {
            assertThat(offsets(sites.west(), 2, partition))
                    .as("%s ends with the mark", partition)
                    .containsExactly(0L, 1L, 2L, 3L)
                    .isEqualTo(offsets(sites.west(), 1, partition));
        }
        write(sites.west(), PARTITIONS, "in production");
        requireFetchers(2, PARTITIONS, 0);
    }

    private static KafkaNode broker(int id) {
        return sites.west().cluster().node(id);
    }

    private static void write(Site site, List<TopicPartition> partitions, String value) {
        Records.write(
                site.cluster(),
                partitions.stream()
                        .map(partition -> new ProducerRecord<byte[], byte[]>(
                                partition.topic(), partition.partition(), null, value.getBytes(StandardCharsets.UTF_8)))
                        .toList());
    }

    private static void awaitEqual(Integer... brokers) {
        sites.awaitInSync(PARTITIONS.get(0), brokers);
        eventually(() -> {
            for (int id : brokers) {
                for (TopicPartition partition : PARTITIONS) {
                    assertThat(LogBytes.join(LogBytes.batches(broker(id), partition)))
                            .as("%s on broker %d", partition, id)
                            .isEqualTo(LogBytes.join(
                                    LogBytes.batches(sites.east().cluster().node(1), partition)));
                }
            }
        });
    }

    private static void resizeFetchers(int threads) throws Exception {
        ConfigEntry entry = new ConfigEntry("num.replica.fetchers", Integer.toString(threads));
        sites.west()
                .offsets()
                .admin()
                .incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.BROKER, "2"),
                        List.of(new AlterConfigOp(entry, AlterConfigOp.OpType.SET))))
                .all()
                .get();
        eventually(() -> assertThat(Files.readAllLines(broker(2).logFile()))
                .anyMatch(line -> line.contains("Resizing fetcher thread pool") && line.contains(" to " + threads)));
        // A fetcher has a metric for a partition only after a response for it.
        write(sites.west(), NEIGHBOUR, "resized");
        write(sites.east(), PARTITIONS, "resized");
        awaitEqual(1, 2, 3);
    }

    /** Requires that a follower fetches each partition on one thread, and uses exactly these fetcher ids for them. */
    private static void requireFetchers(int follower, List<TopicPartition> partitions, int... ids) throws Exception {
        List<String> expected = IntStream.of(ids)
                .mapToObj(id -> "ReplicaFetcherThread-" + id + "-1")
                .toList();
        try (BrokerMeters meters = BrokerMeters.of(broker(follower).pid())) {
            eventually(() -> {
                Set<String> used = new HashSet<>();
                for (TopicPartition partition : partitions) {
                    List<String> threads = meters.fetchers(partition);
                    assertThat(threads).as("the fetchers of %s", partition).hasSize(1);
                    used.addAll(threads);
                }
                assertThat(used).containsExactlyInAnyOrderElementsOf(expected);
            });
        }
    }

    private static void requireIsolatedAndPaced(BrokerLog leader, BrokerLog follower) throws IOException {
        assertThat(follower.truncatingFetchers(TOPIC).values())
                .hasSameSizeAs(PARTITIONS)
                .containsOnly("-1");
        List<String> led =
                leader.truncationTimes(TOPIC).values().stream().sorted().toList();
        List<String> followed =
                follower.truncationTimes(TOPIC).values().stream().sorted().toList();
        assertThat(led).hasSameSizeAs(PARTITIONS).hasSameSizeAs(followed);
        for (int index = 64; index < led.size(); index++) {
            assertThat(led.get(index))
                    .as("the leader is at most 64 truncations ahead: %s and %s", led, followed)
                    .isGreaterThanOrEqualTo(followed.get(index - 64));
        }
    }
}
