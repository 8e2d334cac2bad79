// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.it.fixture.Sites;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The periodic discovery never runs here. */
@Tag("sources")
final class AddedPartitionsIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void partitionsAreReplicatedWithoutThePeriodicDiscovery() throws Exception {
        Map.Entry<KafkaCluster, Site> both = CLUSTERS.both(
                () -> CLUSTERS.start("source", Sites.oneBroker()),
                () -> CLUSTERS.manage(Site.start(
                        CLUSTERS,
                        "destination",
                        KafkaCluster.builder().brokers(2),
                        Map.of("discovery.interval.ms", "3600000"))),
                Map::entry);
        KafkaCluster source = both.getKey();
        List<String> topics = List.of("orders", "refunds", "bills");
        topics.forEach(topic -> Records.create(source, topic, 1, 1));
        MirrorFixture fixture = MirrorFixture.between(CLUSTERS, "west", source, both.getValue(), Map.of());
        fixture.startTopics(topics);
        topics.forEach(topic -> Records.write(source, topic, 1, 5));
        fixture.awaitMirrored(topics);

        for (String topic : topics) {
            source.admin()
                    .createPartitions(Map.of(topic, NewPartitions.increaseTo(3)))
                    .all()
                    .get();
            Records.write(source, new TopicPartition(topic, 2), 10, "added");
            fixture.awaitMirrored(List.of(topic));
            assertThat(fixture.mirrors().states("west", topic)).hasSize(3);
        }
    }
}
