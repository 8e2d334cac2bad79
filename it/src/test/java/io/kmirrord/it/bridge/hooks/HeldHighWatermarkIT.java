// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.bridge.hooks;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.it.fixture.BridgeCluster;
import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.TopicSettings;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A switchover waits for the source's high watermark, which Kafka does not raise without a write. */
@Tag("switchover")
final class HeldHighWatermarkIT {
    private static final String TOPIC = "held";

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void aHeldPartitionSettlesOnceItHasEnoughReplicas() throws Exception {
        BridgeCluster cluster = BridgeCluster.start(
                CLUSTERS, "west", KafkaCluster.builder().brokers(2).dedicatedControllers(1));
        KafkaNode leader = cluster.kafka().brokers().get(0);
        KafkaNode follower = cluster.kafka().brokers().get(1);
        Records.create(
                cluster.kafka(),
                new NewTopic(TOPIC, Map.of(0, List.of(leader.id(), follower.id())))
                        .configs(Map.of("min.insync.replicas", "2")));
        follower.stop();
        BridgeCluster.until(
                "the ISR shrinks",
                () -> describe(cluster).partitions().get(0).isr().size() == 1);
        try (Producer<String, String> producer = Clients.plain(leader.address(), "1")) {
            Clients.send(producer, TOPIC, 0, "above the high watermark");
        }

        Uuid id = describe(cluster).topicId();
        List<UUID> topics = List.of(new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits()));
        for (Hold.Step step : List.of(Hold.Step.DRAINING, Hold.Step.CLOSED)) {
            cluster.write(
                    new Request.PutHold(topics, new Hold(1, step, Long.MAX_VALUE, "west", "east"), List.of(), false));
        }
        Request holds = new Request.DescribeHolds(topics);
        assertThat(cluster.call(leader.id(), holds, Response.Holds.class).unsettled())
                .hasSize(1);
        CLUSTERS.manage(new TopicSettings(cluster.kafka())).set(TOPIC, Map.of("min.insync.replicas", "1"));
        BridgeCluster.until(
                "the partition settles",
                () -> cluster.call(leader.id(), holds, Response.Holds.class)
                        .unsettled()
                        .isEmpty());
    }

    private static TopicDescription describe(BridgeCluster cluster) throws Exception {
        return Objects.requireNonNull(cluster.admin()
                .describeTopics(List.of(TOPIC))
                .allTopicNames()
                .get()
                .get(TOPIC));
    }
}
