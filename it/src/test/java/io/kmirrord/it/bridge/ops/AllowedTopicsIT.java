// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.bridge.ops;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.it.fixture.BridgeCluster;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.BridgeJar;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests which topics an allowed peer can use: no ordinary ones, and none that the broker's owner excludes. */
@Tag("storage")
final class AllowedTopicsIT {
    private static final int NODE = 1;
    private static final int STOP_EPOCH = 1 << 20;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static BridgeCluster bridges;
    private static TopicIdPartition payments;

    @BeforeAll
    static void start() throws Exception {
        bridges = BridgeCluster.start(CLUSTERS, "allowed", KafkaCluster.builder());
        Uuid id = bridges.admin()
                .createTopics(List.of(new NewTopic("payments", 1, (short) 1)))
                .topicId("payments")
                .get(30, TimeUnit.SECONDS);
        payments = new TopicIdPartition(new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits()), 0);
        BridgeCluster.until("a leader", () -> !describe(payments).isEmpty());
    }

    private static List<Response.PartitionDescription> describe(TopicIdPartition partition) throws BridgeException {
        return bridges.call(NODE, new Request.Describe(List.of(partition)), Response.Description.class)
                .partitions();
    }

    private static void assertRefused(Request request, ErrorCode code) {
        assertThat(bridges.refusal(NODE, request).code()).as(request.toString()).isEqualTo(code);
    }

    @Test
    void nonMirrorTopicsAreNotReadAndATopicThatIsNoLongerAllowedCanStillBeStopped() throws Exception {
        MirrorTopic orders = MirrorTopic.create(bridges, "orders");
        orders.begin();
        orders.append(0, Batches.plain(0, 3, 1, "x"));
        Request read = new Request.Read(orders.partition(), 0, 1000);
        assertThat(bridges.call(NODE, read, Response.Records.class).records().remaining())
                .isPositive();
        for (Request request : requestsWithoutMirror(payments)) {
            assertRefused(request, ErrorCode.NOT_FENCED);
        }

        restartAllowing("other.*");
        Request.Begin begin = new Request.Begin(
                orders.ref(), orders.partition(), orders.leaderState().leaderEpoch(), -1);
        assertRefused(begin, ErrorCode.TOPIC_NOT_ALLOWED);
        assertRefused(orders.truncateRequest(1, 2), ErrorCode.TOPIC_NOT_ALLOWED);
        assertRefused(orders.restartRequest(5, 1000), ErrorCode.TOPIC_NOT_ALLOWED);
        assertRefused(
                new Request.PutFence(payments.topicId(), orders.fence(Phase.PREPARING, -1)),
                ErrorCode.TOPIC_NOT_ALLOWED);
        Request.CreateTopic create = orders.createRequest(1, 1, Map.of());
        assertRefused(
                new Request.CreateTopic(UUID.randomUUID(), "salaries", 1, (short) 1, 5, Map.of(), create.fence()),
                ErrorCode.TOPIC_NOT_ALLOWED);
        assertThat(describe(payments)).as("of no interest to a daemon").isEmpty();

        orders.phase(Phase.STOPPING, STOP_EPOCH);
        orders.ensureEpoch(STOP_EPOCH);
        bridges.call(NODE, new Request.AbortOpen(orders.ref(), orders.partition(), STOP_EPOCH), Response.Aborted.class);
        bridges.call(NODE, new Request.ResetMark(orders.ref(), orders.partition(), STOP_EPOCH), Response.Marked.class);
        orders.awaitHighWatermark(4);
        orders.phase(Phase.STOPPED, STOP_EPOCH);
        for (Request request : requestsWithoutMirror(orders.partition())) {
            assertRefused(request, ErrorCode.NOT_FENCED);
        }
        assertThat(auditLines())
                .anyMatch(line -> line.contains("op=READ user=") && line.contains(" topic=orders "))
                .anyMatch(line -> line.contains("op=READ user=") && line.contains(" topic=payments "))
                .anyMatch(line -> line.contains("op=CREATE_TOPIC user=") && line.contains(" topic=salaries "));
    }

    /** Requests that name no mirror. */
    private static List<Request> requestsWithoutMirror(TopicIdPartition partition) {
        return List.of(
                new Request.Read(partition, 0, 1000),
                new Request.EndOffsetForEpoch(partition, 0),
                new Request.Await(partition, 0, 0, 1000));
    }

    private static void restartAllowing(String topics) {
        KafkaNode node = bridges.kafka().node(NODE);
        assertThat(node.stop()).isTrue();
        String settings = "socket.path=" + bridges.socket(NODE) + ",disk.floor.bytes=0,topics.allowed=" + topics;
        node.reconfigure(options -> options.agent(BridgeJar.find(), plan -> settings));
        node.start();
    }

    private static List<String> auditLines() throws Exception {
        return Files.readAllLines(bridges.kafka().node(NODE).logFile()).stream()
                .filter(line -> line.contains("io.kmirrord.bridge.audit"))
                .toList();
    }
}
