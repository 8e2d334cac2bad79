// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static io.kmirrord.it.failback.UnevenSites.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import java.nio.file.Files;
import java.util.List;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A drill on three replicas, of which one is absent when the drill ends. */
@Tag("failback")
final class LargeLogDrillIT {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final int LMO = 5;
    private static final String PLAN = "west plan failover east";
    private static final String READ_ONLY = "would stay read-only";

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void noRunningReplicaScansItsSegmentAndAFirstTransactionGetsARecoveryPoint() throws Exception {
        UnevenSites sites = UnevenSites.start(CLUSTERS);
        Records.create(sites.east().cluster(), "orders", 1, 1);
        for (int batch = 0; batch < LMO; batch++) {
            Records.write(sites.east().cluster(), ORDERS, 1, 700_000);
        }
        sites.run(ExitCode.OK, "west create east --source east --set replication.factor=3");
        sites.run(ExitCode.OK, "west start east --topics orders");
        sites.awaitEqual(ORDERS, 1, 2, 3);
        sites.run(ExitCode.OK, "west failover east --drill --yes");
        write(sites.west(), ORDERS, 60, "1", "2", "3");
        String snapshot = "orders-0/%020d.snapshot".formatted(LMO);
        KafkaCluster west = sites.west().cluster();
        west.brokers()
                .forEach(broker ->
                        assertThat(broker.logDirs().get(0).resolve(snapshot)).exists());

        west.node(3).stop();
        sites.awaitInSync(ORDERS, 1, 2);
        assertThat(sites.run(ExitCode.OK, "west end-drill east --yes")).contains("records cut: 3 (");
        for (int broker : List.of(1, 2)) {
            assertThat(Files.readAllLines(west.node(broker).logFile()).stream().filter(line -> line.contains(snapshot)))
                    .as("broker %d", broker)
                    .anyMatch(line -> line.contains("Loading producer state from snapshot"));
        }

        // The coordinator may still be moving away from the absent broker.
        UnevenSites.eventually(
                () -> assertThat(sites.run(ExitCode.OK, PLAN)).doesNotContain("recovery point", READ_ONLY));
        try (Producer<String, String> producer =
                Clients.transactional(sites.east().cluster().bootstrapServers(), "app")) {
            producer.beginTransaction();
            producer.send(UnevenSites.record(ORDERS, 60, "key", "value")).get();
            producer.commitTransaction();
        }
        sites.awaitEqual(ORDERS, 1, 2);
        UnevenSites.eventually(() -> assertThat(sites.run(ExitCode.OK, PLAN))
                .contains("recovery point: ")
                .doesNotContain(READ_ONLY));
    }
}
