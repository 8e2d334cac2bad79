// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Places;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Tour;
import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.testkit.cluster.ApplicationJars;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import java.io.IOException;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Spark's DStream connector, which requires a record at every offset, after a lossless promotion. */
@Tag("applications")
final class SparkDStreamIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static TwoSites sites;
    private static Jobs spark;

    @BeforeAll
    static void promote() throws IOException {
        spark = CLUSTERS.manage(new Jobs(
                CLUSTERS.dir().resolve("spark"),
                "DStreamJob",
                ApplicationJars.sparkStreaming(),
                "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
                "--add-opens=java.base/java.nio=ALL-UNNAMED",
                "--add-opens=java.base/java.lang.invoke=ALL-UNNAMED",
                "--add-opens=java.base/java.util=ALL-UNNAMED"));
        sites = TwoSites.start(CLUSTERS, KafkaCluster.builder(), KafkaCluster.builder());
        List<String> topics = List.of("current", "lagging");
        try (Places west = new Places(sites.cluster("west"))) {
            for (String topic : topics) {
                Records.create(sites.cluster("west"), topic, 1, 1);
                Records.write(sites.cluster("west"), new TopicPartition(topic, 0), 10, "old");
                west.commit(topic, new TopicPartition(topic, 0), topic.equals("current") ? 10 : 8);
            }
        }
        sites.mirror(String.join(",", topics));
        new Tour(sites).promoteEast();
        topics.forEach(topic -> Records.write(sites.cluster("east"), new TopicPartition(topic, 0), 2, "new"));
    }

    private static Jobs.Run read(String topic) throws IOException {
        return spark.run(sites.cluster("east").bootstrapServers(), topic);
    }

    @Test
    void aJobThatHadReadEverythingStarts() throws IOException {
        assertThat(read("current").result()).isEqualTo("new-0,new-1");
    }

    @Test
    void aJobThatLagsReadsAcrossThePromotion() throws IOException {
        assertThat(read("lagging").result()).isEqualTo("old-8,old-9,new-0,new-1");
    }
}
