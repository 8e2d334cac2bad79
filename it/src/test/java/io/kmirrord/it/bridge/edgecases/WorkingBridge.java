// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.bridge.edgecases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.it.bridge.ops.Batches;
import io.kmirrord.it.bridge.ops.MirrorTopic;
import io.kmirrord.it.fixture.BridgeCluster;
import io.kmirrord.it.fixture.Clients;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.errors.PolicyViolationException;

/** A check of the bridge in a cluster of one node, which it restarts. Stateless. */
public final class WorkingBridge {
    private static final int NODE = 1;

    private WorkingBridge() {}

    /** The fence, the operations and a stop work, and clients continue with an open topic. */
    public static void require(BridgeCluster bridges) throws Exception {
        assertThat(bridges.client(NODE).hello().get(30, TimeUnit.SECONDS).linkProblems())
                .isEmpty();
        assertThat(bridges.client(NODE).hello().get(30, TimeUnit.SECONDS).fenceInstalled())
                .isTrue();
        MirrorTopic topic = MirrorTopic.create(bridges, "orders", 1, Map.of());
        topic.begin();
        topic.append(0, Batches.plain(0, 3, 1, "x"));
        try (Admin admin = bridges.kafka().admin();
                Producer<String, String> producer =
                        Clients.idempotent(bridges.kafka().bootstrapServers())) {
            admin.createTopics(List.of(new NewTopic("local", 1, (short) 1)))
                    .all()
                    .get(30, TimeUnit.SECONDS);
            assertThat(Clients.send(producer, "local", 0, "mine")).isZero();
            assertThatThrownBy(() -> Clients.send(producer, "orders", 0, "refused"))
                    .isInstanceOf(PolicyViolationException.class);
            bridges.kafka().node(NODE).kill();
            bridges.kafka().node(NODE).start();
            topic.awaitLeader();
            assertThat(topic.leaderState().epochs())
                    .as("Empty leader epoch: no entry of its own")
                    .hasSize(1);
            long mark = Steps.stop(bridges, topic);
            assertThat(Clients.send(producer, "orders", 0, "open")).isEqualTo(mark + 1);
        }
    }
}
