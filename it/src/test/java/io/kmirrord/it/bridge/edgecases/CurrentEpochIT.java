// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.bridge.edgecases;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.it.bridge.ops.Batches;
import io.kmirrord.it.bridge.ops.MirrorTopic;
import io.kmirrord.it.fixture.BridgeCluster;
import io.kmirrord.it.fixture.Shared;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Fetches whose last fetched epoch is the current leader epoch, of which a mirrored log has no batch. */
@Tag("bridge")
final class CurrentEpochIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static BridgeCluster bridges;

    @BeforeAll
    static void start() {
        bridges = CLUSTERS.share(Shared.THREE_BRIDGES);
    }

    /** Fetches as @platformatic/kafka does. */
    private static RawFetch.Answer fetch(MirrorTopic topic, int leader, long offset, int leaderEpoch) throws Exception {
        return RawFetch.fetch(bridges.kafka().node(leader).address(), topic.name(), offset, leaderEpoch, leaderEpoch);
    }

    @Test
    void aConsumerGetsNewRecords() throws Exception {
        MirrorTopic topic = MirrorTopic.create(bridges, "current-epoch");
        topic.begin();
        topic.append(0, Batches.plain(0, 3, 5, "x"));
        topic.awaitHighWatermark(3);
        int leader = topic.awaitLeader();
        int epoch = topic.leaderState().leaderEpoch();
        assertThat(fetch(topic, leader, 3, epoch)).isEqualTo(new RawFetch.Answer(Errors.NONE, -1, -1, 0));

        topic.append(3, Batches.plain(3, 3, 5, "x"));
        topic.awaitHighWatermark(6);
        assertThat(fetch(topic, leader, 3, epoch).bytes()).isPositive();
        assertThat(fetch(topic, leader, 7, epoch)).isEqualTo(new RawFetch.Answer(Errors.NONE, epoch, 6, 0));
        assertThat(RawFetch.fetch(bridges.kafka().node(leader).address(), topic.name(), 3, epoch, epoch - 1))
                .isEqualTo(new RawFetch.Answer(Errors.NONE, 5, 6, 0));
    }

    /** The leader removes its own mark and a mirrored batch, and its log then grows beyond the absent follower's. */
    @ParameterizedTest(name = "returns in the same epoch: {0}")
    @ValueSource(booleans = {true, false})
    void anAbsentFollowerSeesATruncationWithinTheEpoch(boolean sameEpoch) throws Exception {
        MirrorTopic topic = MirrorTopic.create(bridges, "within-epoch-" + sameEpoch);
        topic.begin();
        topic.append(0, Batches.plain(0, 3, 5, "x"), Batches.plain(3, 3, 5, "lost"));
        topic.awaitHighWatermark(6);
        Steps.stop(bridges, topic);
        MirrorTopic again = topic.inNextGeneration();
        again.phase(Phase.PREPARING, -1);
        again.phase(Phase.MIRRORING, -1);
        again.awaitInSync(3);
        int leader = again.awaitLeader();
        Request truncate = again.truncateRequest(3, 5);
        Request barrier = new Request.Await(again.partition(), Steps.BLOCK, -1, 60_000);
        KafkaNode absent = pausable(leader);

        // Only the leader is queried, because the paused node would not respond.
        absent.pause();
        try {
            assertThat(bridges.call(leader, truncate, Response.Cut.class)).isEqualTo(new Response.Cut(3, Steps.BLOCK));
            again.beginAt(leader, Steps.BLOCK);
            assertThat(bridges.refusal(leader, again.appendRequest(3, Batches.plain(3, 6, 9, "new")))
                            .code())
                    .isEqualTo(ErrorCode.BARRIER_PENDING);
            assertThat(fetch(again, leader, 7, Steps.BLOCK))
                    .isEqualTo(new RawFetch.Answer(Errors.NONE, Steps.BLOCK, 3, 0));
            if (!sameEpoch) {
                BridgeCluster.until(
                        "a new leader epoch",
                        () -> bridges.refusal(leader, barrier).code() == ErrorCode.FENCED_LEADER_EPOCH);
                appendInNewEpoch(again, leader);
            }
        } finally {
            absent.resume();
        }
        again.awaitInSync(3);
        if (sameEpoch) {
            again.awaitBarrier();
            again.begin();
            again.append(3, Batches.plain(3, 6, 9, "new"));
        }
        again.awaitHighWatermark(9);
        again.assertReplicasEqual();
    }

    private static void appendInNewEpoch(MirrorTopic topic, int leader) throws Exception {
        int epoch = topic.describe(leader).leaderEpoch();
        topic.beginAt(leader, epoch);
        bridges.call(leader, topic.appendRequest(3, Batches.plain(3, 6, 9, "new")), Response.Appended.class);
        assertThat(RawFetch.fetch(bridges.kafka().node(leader).address(), topic.name(), 7, epoch, Steps.BLOCK))
                .as("the absent follower's next fetch")
                .isEqualTo(new RawFetch.Answer(Errors.NONE, 9, 9, 0));
    }

    private static KafkaNode pausable(int leader) throws Exception {
        try (Admin admin = bridges.kafka().admin()) {
            int controller = admin.describeMetadataQuorum().quorumInfo().get().leaderId();
            return bridges.kafka().brokers().stream()
                    .filter(node -> node.id() != leader && node.id() != controller)
                    .findFirst()
                    .orElseThrow();
        }
    }
}
