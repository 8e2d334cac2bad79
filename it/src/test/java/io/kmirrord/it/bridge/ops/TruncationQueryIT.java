// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.bridge.ops;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.truncation.Obstacle;
import io.kmirrord.bridge.truncation.TruncationQuery;
import io.kmirrord.bridge.truncation.TruncationQuery.Scope;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.it.fixture.AdminAnswers;
import io.kmirrord.it.fixture.BridgeCluster;
import io.kmirrord.it.fixture.Leaders;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.cluster.Versions;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.security.CertificateAuthority;
import io.kmirrord.testkit.security.ClusterSecurity;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Truncation checks between secured brokers of the oldest Kafka version, and replicas that cannot report their cleaner's position. */
@Tag("storage")
final class TruncationQueryIT {
    private static final Map<String, String> COMPACTED = Map.of(
            "cleanup.policy",
            "compact",
            "segment.bytes",
            "1048576",
            "min.compaction.lag.ms",
            Long.toString(Long.MAX_VALUE));

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static ClusterSecurity security;
    private static BridgeCluster bridges;

    @BeforeAll
    static void start() {
        security = new ClusterSecurity(
                "secured", CertificateAuthority.create(CLUSTERS.dir().resolve("authority")));
        bridges = BridgeCluster.start(
                CLUSTERS,
                "secured",
                security.addTo(
                        KafkaCluster.builder().version(Versions.of("4.1")).brokers(3)));
    }

    /** Broker 1 leads. Offset 2 is the first of the second segment. */
    private static MirrorTopic table(String name) throws BridgeException {
        MirrorTopic topic = MirrorTopic.create(bridges, name, 3, COMPACTED);
        new Leaders(bridges.admin()).moveTo(new TopicPartition(name, 0), 1);
        BridgeCluster.until("broker 1 leads", () -> topic.describe(1).leader());
        topic.begin();
        for (long offset = 0; offset < 4; offset++) {
            topic.append(offset, Batches.large(offset, 2, 400_000));
            topic.awaitHighWatermark(offset + 1);
        }
        return topic;
    }

    private static Obstacle query(Admin admin, Scope scope, MirrorTopic topic) {
        ConfigResource name = new ConfigResource(
                ConfigResource.Type.TOPIC,
                new TruncationQuery(scope, topic.partition().truncatedTo(3), -1).toName());
        return Obstacle.parse(
                AdminAnswers.answer(admin.describeConfigs(List.of(name)).all())
                        .values()
                        .iterator()
                        .next()
                        .get(TruncationQuery.RESULT)
                        .value());
    }

    @Test
    void queriesNeedPermissionsThatBrokersHave() throws BridgeException {
        MirrorTopic topic = table("permissions");
        assertThat(query(bridges.admin(), Scope.PARTITION, topic)).isEqualTo(Obstacle.NONE);
        security.admit(bridges.kafka(), List.of("application"), List.of());
        Map<String, Object> configs = new HashMap<>(bridges.kafka().client());
        configs.putAll(security.client("application"));
        try (Admin application = Admin.create(configs)) {
            assertThat(query(application, Scope.PARTITION, topic).toText())
                    .isEqualTo("UNKNOWN the check requires DESCRIBE on the cluster");
            assertThat(query(application, Scope.PREPARE, topic).toText())
                    .isEqualTo("UNKNOWN the check requires CLUSTER_ACTION on the cluster");
        }
        assertThat(topic.truncate(3, 2).logEndOffset()).isEqualTo(3);
        topic.awaitBarrier();
        topic.assertReplicasEqual();
    }

    @Test
    void aReturningReplicaKeepsOnlyWhatNoCleanerCanHaveChanged() throws Exception {
        KafkaNode broker = bridges.kafka().node(3);
        MirrorTopic active = table("active");
        MirrorTopic rolled = table("rolled");

        broker.stop();
        replaceFrom(active, 3);
        replaceFrom(rolled, 1);
        broker.start();
        for (MirrorTopic topic : List.of(active, rolled)) {
            topic.awaitInSync(3);
            topic.assertReplicasEqual();
        }
        assertThat(Files.readAllLines(broker.logFile()))
                .anyMatch(line -> line.contains("rolled-0: this replica is joining"))
                .noneMatch(line -> line.contains("active-0: this replica is joining"));
    }

    private static void replaceFrom(MirrorTopic topic, long offset) throws BridgeException {
        topic.awaitInSync(2);
        // A follower that has just fetched must report its cleaner's position.
        BridgeCluster.until(
                "the truncation is accepted", () -> topic.truncate(offset, 2).logEndOffset() == offset);
        topic.awaitBarrierWithoutAbsent();
        topic.begin();
        topic.append(offset, Batches.plain(offset, (int) (4 - offset), 2, "replaced"));
        topic.awaitHighWatermark(4);
    }
}
