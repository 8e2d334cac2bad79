// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.bridge.ops;

import static io.kmirrord.it.fixture.AdminAnswers.answer;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.MirrorRef;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.it.fixture.BridgeCluster;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The active controller dies, and the next one hangs, in the middle of 1,000 operations. */
@Tag("storage")
final class ControllerFailureIT {
    private static final int TOPICS = 250;
    private static final int OPERATIONS = 4 * TOPICS;
    private static final int THREADS = 32;
    private static final int EPOCH = 50;
    private static final Duration LONG = Duration.ofMinutes(3);
    private static final MirrorRef REF = new MirrorRef("dr", 1);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private final AtomicInteger done = new AtomicInteger();

    @Test
    void eachOperationIsExecutedOnceAndReportedAccurately() throws Exception {
        BridgeCluster bridges = BridgeCluster.start(
                CLUSTERS, "failing", KafkaCluster.builder().brokers(2).dedicatedControllers(3));
        List<UUID> topics = new ArrayList<>();
        List<Future<?>> lives = new ArrayList<>();
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try {
            for (int i = 0; i < TOPICS; i++) {
                int number = i;
                UUID id = UUID.randomUUID();
                topics.add(id);
                lives.add(threads.submit(() -> live(bridges, 1 + number % 2, "topic-" + number, id)));
            }
            await(OPERATIONS / 4);
            KafkaNode killed = active(bridges);
            killed.kill();
            await(OPERATIONS / 2);
            killed.start();
            await(OPERATIONS * 5 / 8);
            KafkaNode hanging = active(bridges);
            hanging.pause();
            await(OPERATIONS * 7 / 8);
            hanging.resume();
            for (Future<?> life : lives) {
                life.get(LONG.toSeconds(), TimeUnit.SECONDS);
            }
        } finally {
            threads.shutdownNow();
        }
        assertThat(done).hasValue(OPERATIONS);
        for (UUID id : topics) {
            check(bridges, id);
        }
    }

    private static KafkaNode active(BridgeCluster bridges) {
        return bridges.kafka()
                .node(answer(bridges.admin().describeMetadataQuorum().quorumInfo())
                        .leaderId());
    }

    private void await(int operations) {
        assertThat(Poll.until(LONG, () -> done.get() >= operations))
                .as(() -> done + " of " + operations)
                .isTrue();
    }

    private Void live(BridgeCluster bridges, int broker, String name, UUID id) throws Exception {
        Fence begun = new Fence("dr", 1, Phase.PREPARING, -1, new TreeMap<>());
        ask(bridges, broker, new Request.CreateTopic(id, name, 1, (short) 1, 14, Map.of(), begun));
        ask(bridges, broker, new Request.AdvanceFence(REF, id, Phase.MIRRORING, List.of(0), false));
        ask(bridges, broker, new Request.EnsureEpoch(REF, id, Map.of(0, EPOCH)));
        ask(bridges, broker, new Request.AdvanceFence(REF, id, Phase.STOPPING, List.of(0), true));
        return null;
    }

    /** Like a daemon, retries while the outcome is unknown, but never after a rejection. */
    private void ask(BridgeCluster bridges, int broker, Request request) throws BridgeException {
        while (true) {
            try {
                bridges.call(broker, request, Response.class);
                done.incrementAndGet();
                return;
            } catch (BridgeException e) {
                if (e.code().remedy() != ErrorCode.Remedy.RETRY) {
                    throw e;
                }
            }
        }
    }

    private static void check(BridgeCluster bridges, UUID id) {
        Request describe = new Request.Describe(List.of(new TopicIdPartition(id, 0)));
        BridgeCluster.until("topic " + id + " is as it was asked for", () -> {
            for (KafkaNode broker : bridges.kafka().brokers()) {
                Response.Description description = bridges.call(broker.id(), describe, Response.Description.class);
                Fence fence = description.fences().get(id);
                for (Response.PartitionDescription partition : description.partitions()) {
                    // Each change of a partition raises its epoch by one: there was one raise and nothing else.
                    return fence != null
                            && fence.toText().equals("v1;dr;1;STOPPING;" + (1 << 20) + ";")
                            && partition.leaderEpoch() == EPOCH
                            && partition.partitionEpoch() == 1;
                }
            }
            return false;
        });
    }
}
