// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.configs;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.brokers.BrokerComparison;
import io.kmirrord.statemachine.brokers.BrokerConfig;
import io.kmirrord.statemachine.brokers.FeatureLevel;
import io.kmirrord.statemachine.brokers.GroupFeature;
import io.kmirrord.statetopic.kafka.AdminBrokers;
import io.kmirrord.statetopic.kafka.ClusterBrokers;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaVersion;
import io.kmirrord.testkit.cluster.Versions;
import io.kmirrord.testkit.junit.Clusters;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Compares real brokers of the oldest and newest Kafka versions, whose defaults and keys differ. */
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

    private static List<KafkaVersion> ends(List<KafkaVersion> versions) {
        return List.of(versions.get(0), versions.get(versions.size() - 1));
    }

    private static Read read(KafkaVersion version) {
        try (KafkaCluster cluster = CLUSTERS.start(
                        "kafka-" + version, KafkaCluster.builder().version(version));
                Admin admin = cluster.admin()) {
            ClusterBrokers brokers = new AdminBrokers(() -> CompletableFuture.completedFuture(admin));
            assertThat(brokers.groups(any -> true).join()).isEmpty();
            return new Read(brokers.configs().join(), brokers.features().join());
        }
    }
}
