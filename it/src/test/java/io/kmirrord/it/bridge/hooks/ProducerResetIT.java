// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.bridge.hooks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kmirrord.it.fixture.BridgeCluster;
import io.kmirrord.it.fixture.Leaders;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.cluster.Versions;
import io.kmirrord.testkit.junit.Clusters;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The producer ids of the mirrored records after a stop, on every later leader. */
@Tag("bridge")
final class ProducerResetIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static final long MIRRORED_PID = 50;
    private static final long LOCAL_PID = 7_000_001;

    @Test
    @DisplayName(
            "Mirrored producer state: no new record is mistaken for a retry of a mirrored one, and no retry for a new one")
    void theResetAppliesOnEveryLeader() throws Exception {
        forget(Versions.DEFAULT.toString());
    }

    @ParameterizedTest
    @MethodSource("io.kmirrord.testkit.cluster.Versions#olderDestinations")
    @DisplayName("Mirrored producers are forgotten on the other Kafka versions, too")
    void theResetAppliesOnTheOtherKafkaVersions(String version) throws Exception {
        forget(version);
    }

    @Test
    void aMarkLeavesRetentionAloneAndResetsARebuiltReplica() throws Exception {
        BridgeCluster cluster = BridgeCluster.start(
                CLUSTERS,
                "untimed",
                KafkaCluster.builder()
                        .brokers(3)
                        .property("log.retention.check.interval.ms", "1000")
                        .property("log.initial.task.delay.ms", "1000"));
        Mirrored topic = Mirrored.create(cluster, "orders", 3);
        // It gets the later mark, with the max timestamp of release 0.7.0, and so shows when the other would have
        // expired.
        Mirrored control = Mirrored.create(cluster, "control", 3);
        for (Mirrored one : List.of(topic, control)) {
            one.timestamps = false;
            one.append(0, MIRRORED_PID, 0, 3, 6);
        }
        long first = topic.stop() + 1;
        control.stop(true);

        KafkaNode rebuilt = cluster.kafka().node(topic.leader() % 3 + 1);
        assertThat(rebuilt.stop()).isTrue();
        Utils.delete(rebuilt.logDirs().getFirst().resolve("orders-0").toFile());
        rebuilt.start();
        topic.awaitInSync(3);
        new Leaders(cluster.admin()).moveTo(new TopicPartition(topic.name, 0), rebuilt.id());
        assertThat(send(cluster, topic, MIRRORED_PID, 0, -1))
                .as("not a retry of the mirrored batch")
                .isEqualTo(stored(first));
        assertThat(send(cluster, topic, MIRRORED_PID, 0, -1)).as("a retry").isEqualTo(stored(first));

        // The restart can outlast the retention, so the control needs a fresh record before that is lowered.
        assertThat(send(cluster, control, MIRRORED_PID, 0, -1)).isEqualTo(stored(first));

        AlterConfigOp retention = new AlterConfigOp(new ConfigEntry("retention.ms", "30000"), AlterConfigOp.OpType.SET);
        for (Mirrored one : List.of(topic, control)) {
            cluster.admin()
                    .incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.TOPIC, one.name), List.of(retention)))
                    .all()
                    .get();
        }
        AtomicInteger sequence = new AtomicInteger();
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> {
                    int next = sequence.getAndAdd(3);
                    assertThat(send(cluster, topic, LOCAL_PID, next, -1).error())
                            .isEqualTo(Errors.NONE);
                    send(cluster, control, LOCAL_PID, next, -1);
                    return control.describe(control.leader()).logStartOffset() > first;
                });
        assertThat(topic.describe(topic.leader()).logStartOffset()).isZero();
        cluster.close();
        cluster.kafka().close();
    }

    private static void forget(String version) throws Exception {
        BridgeCluster cluster = BridgeCluster.start(
                CLUSTERS,
                "reset-" + version,
                KafkaCluster.builder().version(version).brokers(3));
        Mirrored topic = Mirrored.create(cluster, "orders", 3);
        topic.append(0, MIRRORED_PID, 0, 3, 6);
        long mark = topic.stop();
        assertThat(mark).isEqualTo(9);

        long first = mark + 1;
        assertThat(send(cluster, topic, MIRRORED_PID, 0)).isEqualTo(stored(first));
        assertThat(send(cluster, topic, LOCAL_PID, 0)).isEqualTo(stored(first + 3));

        moveLeader(cluster, topic);
        assertThat(send(cluster, topic, MIRRORED_PID, 3))
                .as("sequence 3 of the mirrored part is not this one")
                .isEqualTo(stored(first + 6));
        assertThat(send(cluster, topic, MIRRORED_PID, 0))
                .as("a retry of a batch that the destination stored")
                .isEqualTo(stored(first));
        assertThat(send(cluster, topic, LOCAL_PID, 0))
                .as("Lost local producer state: a live local producer is known on the new leader")
                .isEqualTo(stored(first + 3));

        KafkaNode leader = cluster.kafka().node(topic.leader());
        leader.kill();
        BridgeCluster.until("another leader", () -> topic.leader() != leader.id());
        assertThat(send(cluster, topic, MIRRORED_PID, 6)).isEqualTo(stored(first + 9));
        assertThat(send(cluster, topic, 51, 0)).isEqualTo(stored(first + 12));
        leader.start();
        topic.awaitInSync(3);
        moveLeader(cluster, topic);
        assertThat(send(cluster, topic, MIRRORED_PID, 3)).isEqualTo(stored(first + 6));
        assertThat(send(cluster, topic, MIRRORED_PID, 9)).isEqualTo(stored(first + 15));
        cluster.close();
        cluster.kafka().close();
    }

    private static RawProducer.Answer stored(long offset) {
        return new RawProducer.Answer(Errors.NONE, offset);
    }

    /** Sends to the leader, and retries only while the leader does not know yet that it leads. */
    private static RawProducer.Answer send(BridgeCluster cluster, Mirrored topic, long producerId, int sequence) {
        return send(cluster, topic, producerId, sequence, System.currentTimeMillis());
    }

    private static RawProducer.Answer send(
            BridgeCluster cluster, Mirrored topic, long producerId, int sequence, long timestampMs) {
        RawProducer.Answer[] answer = new RawProducer.Answer[1];
        BridgeCluster.until("an answer of the leader", () -> {
            try (RawProducer producer =
                    new RawProducer(cluster.kafka().node(topic.leader()).address(), timestampMs)) {
                answer[0] = producer.send(topic.name, 0, producerId, (short) 0, sequence);
                return answer[0].error() != Errors.NOT_LEADER_OR_FOLLOWER;
            }
        });
        return answer[0];
    }

    /** Makes another replica the leader, with all in sync; returns it. */
    static int moveLeader(BridgeCluster cluster, Mirrored topic) {
        topic.awaitInSync(3);
        return new Leaders(cluster.admin()).moveOn(new TopicPartition(topic.name, 0));
    }
}
