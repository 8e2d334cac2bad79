// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.configs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.ShareGroups;
import io.kmirrord.model.brokers.BrokerComparison;
import io.kmirrord.model.brokers.BrokerConfig;
import io.kmirrord.model.brokers.FeatureLevel;
import io.kmirrord.model.brokers.GroupFeature;
import io.kmirrord.statetopic.cluster.AdminBrokers;
import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.statetopic.cluster.ClusterBrokers;
import io.kmirrord.statetopic.kafka.Answers;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaVersion;
import io.kmirrord.testkit.cluster.Versions;
import io.kmirrord.testkit.junit.Clusters;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Reads and compares real brokers of the oldest and newest Kafka versions, whose defaults and keys differ. */
@Tag("versions")
final class BrokerDefaultsIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private record Read(Map<Integer, Map<String, BrokerConfig>> configs, Map<String, FeatureLevel> features) {}

    @Test
    void defaultClustersOfDifferentVersionsHaveNoDifferences() {
        List<KafkaVersion> destinations = ends(Versions.DESTINATIONS);
        Map<KafkaVersion, Read> clusters = new LinkedHashMap<>();
        Stream.concat(destinations.stream(), ends(Versions.OLD_SOURCES).stream())
                .forEach(version -> clusters.put(version, read(version)));

        clusters.forEach((version, source) -> {
            assertThat(BrokerComparison.isReported(source.configs()))
                    .as("%s", version)
                    .isTrue();
            for (KafkaVersion other : destinations) {
                Read destination = Objects.requireNonNull(clusters.get(other));
                assertThat(BrokerComparison.of(
                                source.configs(),
                                destination.configs(),
                                destination.features(),
                                Set.of(GroupFeature.CONSUMER),
                                Set.of()))
                        .as("from %s to %s", version, other)
                        .isEqualTo(new BrokerComparison(List.of(), List.of()));
            }
        });
    }

    @Test
    void aShareGroupUsesTheSecondLevelOnlyWithADeadLetterQueue() {
        try (KafkaCluster cluster = CLUSTERS.start("shares", KafkaCluster.builder());
                Admin admin = cluster.admin();
                ShareGroups groups = new ShareGroups(cluster)) {
            ClusterBrokers brokers = new AdminBrokers(() -> new Cluster(admin, Duration.ofMinutes(1), Calls::failure));
            Records.create(cluster, "jobs", 1, 1);
            Records.create(
                    cluster,
                    new NewTopic("dlq.jobs", 1, (short) 1)
                            .configs(Map.of("errors.deadletterqueue.group.enable", "true")));
            groups.set("workers", new TopicPartition("jobs", 0), 0);
            assertThat(brokers.groups(any -> true).byFeature())
                    .isEqualTo(Map.of(GroupFeature.SHARE, Set.of("workers")));
            assertThat(brokers.groups(any -> false).byFeature()).isEmpty();

            AlterConfigOp queue = new AlterConfigOp(
                    new ConfigEntry("errors.deadletterqueue.topic.name", "dlq.jobs"), AlterConfigOp.OpType.SET);
            Answers.future(admin.incrementalAlterConfigs(
                                    Map.of(new ConfigResource(ConfigResource.Type.GROUP, "workers"), List.of(queue)))
                            .all())
                    .join();
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(brokers.groups(any -> true).byFeature())
                            .containsEntry(GroupFeature.DEAD_LETTER_QUEUE, Set.of("workers")));
        }
    }

    private static List<KafkaVersion> ends(List<KafkaVersion> versions) {
        return List.of(versions.get(0), versions.get(versions.size() - 1));
    }

    private static Read read(KafkaVersion version) {
        try (KafkaCluster cluster = CLUSTERS.start(
                        "kafka-" + version, KafkaCluster.builder().version(version));
                Admin admin = cluster.admin()) {
            ClusterBrokers brokers = new AdminBrokers(() -> new Cluster(admin, Duration.ofMinutes(1), Calls::failure));
            assertThat(brokers.groups(any -> true).byFeature()).isEmpty();
            return new Read(brokers.configs(), brokers.features());
        }
    }
}
