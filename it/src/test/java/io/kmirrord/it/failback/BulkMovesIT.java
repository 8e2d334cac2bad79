// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static io.kmirrord.it.failback.UnevenSites.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.LogBytes;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Moves of many partitions send their requests in bulk (I27). West's third broker is down. The tests build on each other. */
@Tag("failback")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class BulkMovesIT {
    private static final String TOPIC = "wide";
    private static final int COUNT = 300;
    private static final List<TopicPartition> PARTITIONS = IntStream.range(0, COUNT)
            .mapToObj(number -> new TopicPartition(TOPIC, number))
            .toList();
    private static final String FAILBACK = "east failback west --yes --active east --confirm-loss " + COUNT;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static UnevenSites sites;

    @BeforeAll
    static void mirror() throws Exception {
        sites = UnevenSites.start(
                CLUSTERS, UnevenSites.cluster().jvmOption(Breakpoint.JVM_OPTION), UnevenSites.cluster());
        Records.create(sites.west().cluster(), TOPIC, COUNT, 3);
        write(sites.west(), "common");
        sites.run(ExitCode.OK, "east create west --source west --topics wide --set replication.factor=1");
        sites.run(ExitCode.OK, "east start west");
        Records.create(sites.east().cluster(), "other", 3, 1);
        sites.run(ExitCode.OK, "west create other --source east --topics other --set replication.factor=3");
        sites.run(ExitCode.OK, "west start other");
        sites.west().cluster().node(3).stop();
        awaitEqual();
    }

    @Test
    @Order(1)
    void aFailbackSharesItsTransactionsMetadataWritesAndLookups() throws Exception {
        sites.run(ExitCode.OK, "east failover west --yes");
        write(sites.west(), "lost");
        write(sites.east(), "after the failover");
        int transactions = transactions();
        List<BrokerLog> brokers = westLogs();
        BrokerLog source = BrokerLog.fromNow(sites.east().cluster().node(1));
        logRequestsOfEast("DEBUG");

        sites.run(ExitCode.OK, FAILBACK);

        logRequestsOfEast("WARN");
        // Each partition records six states, changes its fence and epoch six times, and looks up the source twenty
        // times.
        assertThat(transactions() - transactions).as("state transactions").isBetween(1, COUNT / 4);
        assertThat(controllerCalls(brokers)).as("metadata writes").isBetween(1L, COUNT / 4L);
        String ofTheMirror = "\"clientId\":\"kmirrord-east\",\"requestApiKeyName\":\"";
        assertThat(source.count(ofTheMirror + "(LIST_OFFSETS|OFFSET_FOR_LEADER_EPOCH)"))
                .as("offset lookups")
                .isBetween(1L, 2L * COUNT);
        assertThat(source.count(ofTheMirror + "METADATA"))
                .as("metadata requests, including the periodic ones")
                .isBetween(1L, 4L * COUNT);
        write(sites.east(), "after the failback");
        awaitEqual();
    }

    @Test
    @Order(2)
    void aFailoverSharesItsTransactionsAndMetadataWrites() throws Exception {
        int transactions = transactions();
        List<BrokerLog> brokers = westLogs();

        sites.run(ExitCode.OK, "west failover east --yes");

        assertThat(transactions() - transactions).as("state transactions").isBetween(1, COUNT / 6);
        assertThat(controllerCalls(brokers)).as("metadata writes").isBetween(1L, COUNT / 4L);
        write(sites.west(), "after the second failover");
    }

    @Test
    @Order(3)
    void aTruncationThatIsStuckDelaysNeitherTheFailoverOfAnotherMirrorNorTheOtherPartitions() throws Exception {
        sites.run(ExitCode.OK, "west failback east --yes --active west");
        awaitEqual();
        sites.run(ExitCode.OK, "east failover west --yes");
        write(sites.west(), "lost again");
        write(sites.east(), "after the third failover");

        CompletableFuture<String> failback;
        try (Breakpoint scan =
                Breakpoint.in(sites.west().cluster().node(1), "io.kmirrord.bridge.kafka.ProducerScan", "run")) {
            failback = CompletableFuture.supplyAsync(() -> sites.run(ExitCode.OK, FAILBACK));
            scan.awaitHit();

            sites.run(ExitCode.OK, "west failover other --yes");

            Records.write(sites.west().cluster(), "other", 3, 1);
            eventually(() -> assertThat(PARTITIONS)
                    .filteredOn(partition -> !isEqual(partition))
                    .hasSize(1));
            assertThat(failback).isNotDone();
        }
        failback.get();
        awaitEqual();
    }

    /** Each transaction raises the epoch of its producer. */
    private static int transactions() throws Exception {
        return sites
                .west()
                .offsets()
                .admin()
                .describeTransactions(List.of("kmirrord-__mirror_state-1", "kmirrord-__mirror_state-2"))
                .all()
                .get()
                .values()
                .stream()
                .mapToInt(TransactionDescription::producerEpoch)
                .sum();
    }

    private static List<BrokerLog> westLogs() throws Exception {
        KafkaCluster west = sites.west().cluster();
        return List.of(BrokerLog.fromNow(west.node(1)), BrokerLog.fromNow(west.node(2)));
    }

    private static long controllerCalls(List<BrokerLog> brokers) throws Exception {
        long calls = 0;
        for (BrokerLog broker : brokers) {
            calls += broker.count(" op=(ADVANCE_FENCE|ENSURE_EPOCH) ");
        }
        return calls;
    }

    private static void logRequestsOfEast(String level) throws Exception {
        AlterConfigOp change =
                new AlterConfigOp(new ConfigEntry("kafka.request.logger", level), AlterConfigOp.OpType.SET);
        sites.east()
                .offsets()
                .admin()
                .incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.BROKER_LOGGER, "1"), List.of(change)))
                .all()
                .get();
    }

    private static void write(Site site, String value) {
        Records.write(
                site.cluster(),
                PARTITIONS.stream()
                        .map(partition -> new ProducerRecord<byte[], byte[]>(
                                TOPIC, partition.partition(), null, Utils.utf8(value)))
                        .toList());
    }

    private static void awaitEqual() {
        eventually(() -> assertThat(PARTITIONS).allMatch(BulkMovesIT::isEqual));
    }

    private static boolean isEqual(TopicPartition partition) {
        byte[] east = LogBytes.join(LogBytes.batches(sites.east().cluster().node(1), partition));
        return IntStream.of(1, 2)
                .allMatch(id -> Arrays.equals(
                        east,
                        LogBytes.join(LogBytes.batches(sites.west().cluster().node(id), partition))));
    }
}
