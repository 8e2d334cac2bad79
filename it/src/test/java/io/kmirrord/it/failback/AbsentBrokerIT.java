// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static io.kmirrord.it.failback.UnevenSites.COMPACTED;
import static io.kmirrord.it.failback.UnevenSites.awaitEnd;
import static io.kmirrord.it.failback.UnevenSites.eventually;
import static io.kmirrord.it.failback.UnevenSites.offsets;
import static io.kmirrord.it.failback.UnevenSites.producer;
import static io.kmirrord.it.failback.UnevenSites.record;
import static io.kmirrord.it.failback.UnevenSites.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Invariant I23: broker 3 of west dies as a leader, and stays down through every step. The tests build on each other. */
@Tag("push")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class AbsentBrokerIT {
    private static final TopicPartition NEW = new TopicPartition("t-new", 0);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static UnevenSites sites;
    private static TopicPartition table;
    private static TopicPartition empty;
    private static TopicPartition orders;

    @BeforeAll
    static void loseALeaderAndFailOver() throws Exception {
        sites = UnevenSites.start(CLUSTERS);
        table = sites.create("t-table", COMPACTED, 3, 1, 2);
        empty = sites.create("t-empty", Map.of(), 3, 1, 2);
        orders = sites.create("t-orders", Map.of(), 3, 2, 1);
        write(sites.west(), table, 0, "a", "b");
        write(sites.west(), orders, 0, "1", "2");
        sites.run(ExitCode.OK, "east create west --source west --topics t-.* --set replication.factor=1");
        sites.run(ExitCode.OK, "east start west");
        awaitEnd(sites.east(), table, 2);
        awaitEnd(sites.east(), orders, 2);
        sites.run(ExitCode.OK, "east failover west --yes");
        write(sites.west(), orders, 0, "lost");
        killLeaderWithUnreplicatedRecords();
        assertThat(offsets(sites.west(), 3, table)).containsExactly(0L, 1L, 2L, 3L);
        assertThat(offsets(sites.west(), 1, table)).containsExactly(0L, 1L);

        write(sites.east(), orders, 0, "3");
        write(sites.east(), table, 2, "hot", "hot", "hot");
        write(sites.east(), table, 4, "last");
        eventually(() -> assertThat(offsets(sites.east(), 1, table))
                .as("no mark, and the next epoch starts at broker 3's log end")
                .containsExactly(0L, 1L, 4L, 5L));
    }

    private static void killLeaderWithUnreplicatedRecords() throws Exception {
        KafkaCluster west = sites.west().cluster();
        TopicPartition decoy = sites.create("decoy", Map.of(), 3, 1, 2);
        write(sites.west(), decoy, 0, "both followers fetch this partition");
        List<KafkaNode> followers = List.of(west.node(1), west.node(2));
        try (KafkaProducer<String, String> producer = producer(sites.west(), "1")) {
            producer.partitionsFor(decoy.topic());
            producer.partitionsFor(table.topic());
            followers.forEach(KafkaNode::pause);
            try {
                // Completes the followers' pending fetches, whose responses they would read when they resume.
                for (int i = 0; i < 10; i++) {
                    producer.send(record(decoy, 0, "decoy", "")).get();
                }
                producer.send(record(table, 0, "ghost", "lost")).get();
                producer.send(record(table, 0, "b", null)).get();
                west.node(3).kill();
            } finally {
                followers.forEach(KafkaNode::resume);
            }
        }
        sites.awaitInSync(table, 1, 2);
        sites.awaitInSync(orders, 1, 2);
    }

    @Test
    @Order(1)
    void aFailbackDoesNotWaitForTheBroker() {
        assertThat(sites.run(ExitCode.OK, "east plan failback west"))
                .contains("records to truncate: 1")
                .doesNotContain("scratch", "not checked");
        assertThat(sites.run(ExitCode.OK, "east failback west --yes --confirm-loss 1"))
                .contains("records cut: 1 (");
        List.of(table, empty, orders).forEach(partition -> sites.awaitEqual(partition, 1, 2));
    }

    @Test
    @Order(2)
    void aNewTopicReplicates() throws Exception {
        sites.run(ExitCode.OK, "west config east --set replication.factor=3");
        Records.create(sites.east().cluster(), NEW.topic(), 1, 1);
        write(sites.east(), NEW, 0, "first");
        sites.awaitEqual(NEW, 1, 2);
    }

    @Test
    @Order(3)
    void aDrillEnds() throws Exception {
        sites.run(ExitCode.OK, "west failover east --drill --topics t-orders --yes");
        write(sites.west(), orders, 0, "test", "test");
        write(sites.east(), orders, 0, "4");
        assertThat(sites.run(ExitCode.OK, "west end-drill east --yes")).contains("records cut: 2 (");
        sites.awaitEqual(orders, 1, 2);
    }

    @Test
    @Order(4)
    void theBrokerDropsOnlyItsOwnRecordsWhenItReturns() throws IOException {
        KafkaNode broker = sites.west().cluster().node(3).start();
        List.of(table, empty, orders, NEW).forEach(partition -> sites.awaitEqual(partition, 1, 2, 3));
        assertThat(Files.readAllLines(broker.logFile()))
                .filteredOn(line -> line.contains(": this replica "))
                .hasSize(2)
                .allMatch(line -> line.contains("missed a truncation to offset 2"));
    }

    @Test
    @Order(5)
    void afterTheSwitchBackEveryReplicaOfBothClustersHasTheSameTable() {
        sites.run(ExitCode.OK, "west switchover east --yes");

        sites.awaitEqual(table, 1, 2, 3);
        assertThat(sites.run(ExitCode.OK, "east verify west --topics t-table")).contains("equal; 1 of 1");
    }
}
