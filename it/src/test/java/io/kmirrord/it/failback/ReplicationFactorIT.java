// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Both clusters have two brokers, and Kafka's default of one replica. */
@Tag("failback")
class ReplicationFactorIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void startedAndDiscoveredTopicsGetTheSourcesReplicas() throws Exception {
        KafkaCluster west = CLUSTERS.start("west", KafkaCluster.builder().brokers(2));
        Site east = CLUSTERS.manage(
                Site.start(CLUSTERS, "east", KafkaCluster.builder().brokers(2)));
        east.daemons().profiles().write("west", Map.of("bootstrap.servers", west.bootstrapServers()));
        Records.create(west, "started", 1, 2);
        run(east, "create west --source west --topics .*");
        run(east, "start west");
        run(east, "config west --add-exclude other");
        Records.create(west, "discovered", 1, 2);

        Admin admin = east.offsets().admin();
        assertThat(Poll.until(
                        Duration.ofMinutes(2),
                        () -> admin.describeTopics(List.of("started", "discovered"))
                                .allTopicNames()
                                .toCompletionStage()
                                .toCompletableFuture()
                                .handle((found, missing) -> found != null
                                        && found.values().stream()
                                                .allMatch(topic -> topic.partitions()
                                                                .get(0)
                                                                .replicas()
                                                                .size()
                                                        == 2))
                                .join()))
                .as("both topics have two replicas")
                .isTrue();
    }

    private static void run(Site site, String line) {
        Console result = Console.in(
                Map.of(), ("--bootstrap-server " + site.cluster().bootstrapServers() + " " + line).split(" ", -1));
        assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
    }
}
