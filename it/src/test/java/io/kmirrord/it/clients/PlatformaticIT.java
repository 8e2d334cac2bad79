// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.ProcessSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A client that sends the current leader epoch as its last fetched epoch follows a mirror topic. */
@Tag("clients")
final class PlatformaticIT {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void aConsumerGetsEachNewRecordOnce() {
        assumeTrue(Files.isDirectory(Application.TOOLS), "run .ci/run clients, which installs @platformatic/kafka");
        KafkaCluster west = CLUSTERS.start("west", KafkaCluster.builder());
        Site east = CLUSTERS.manage(Site.start(CLUSTERS, "east", KafkaCluster.builder()));
        Records.create(west, ORDERS.topic(), 1, 1);
        Console created = Console.at(
                east.cluster(), "create", "west", "--source", west.bootstrapServers(), "--topics", ORDERS.topic());
        assertThat(created.exitCode()).as("%s", created).isZero();
        Console started = Console.at(east.cluster(), "start", "west");
        assertThat(started.exitCode()).as("%s", started).isZero();

        Path ledger = Application.ledger(CLUSTERS.dir());
        CLUSTERS.manage(new Application(new ProcessSpec(
                "platformatic",
                List.of(
                        Application.TOOLS.resolve("bin/node").toString(),
                        Application.SCRIPTS.resolve("platformatic.js").toString(),
                        east.cluster().bootstrapServers(),
                        ORDERS.topic(),
                        ledger.toString()),
                Map.of(
                        "NODE_PATH",
                        Application.TOOLS.resolve("lib/node_modules").toString()),
                CLUSTERS.dir(),
                CLUSTERS.dir().resolve("client.log"))));
        for (int round = 1; round <= 3; round++) {
            Records.write(west, ORDERS, 10, "round " + round);
            List<Long> offsets = LongStream.range(0, 10L * round).boxed().toList();
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(Application.values(ledger)).isEqualTo(offsets));
        }
    }
}
