// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.bridge.ops;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.it.fixture.BridgeCluster;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.cluster.Versions;
import io.kmirrord.testkit.junit.Clusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Truncations and the broker's recovery point checkpoint. */
@Tag("storage")
final class RecoveryPointsIT {
    private static final FileTime UNWRITTEN = FileTime.fromMillis(0);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void oneCheckpointServesManyTruncationsAndNeverStaysAboveALogEnd() throws Exception {
        // Kafka's periodic checkpoint would be counted, and would hide a missing one.
        BridgeCluster bridges = BridgeCluster.start(
                CLUSTERS, "recovery", KafkaCluster.builder().property("log.initial.task.delay.ms", "3600000"));
        KafkaNode broker = bridges.kafka().node(1);
        Path checkpoint = broker.logDirs().get(0).resolve("recovery-point-offset-checkpoint");
        List<MirrorTopic> returned = new ArrayList<>();
        for (int index = 0; index < 5; index++) {
            returned.add(filled(bridges, "returned-" + index, Map.of()));
        }
        MirrorTopic flushed = filled(bridges, "flushed", Map.of("flush.messages", "1"));
        Records.create(bridges.kafka(), "ordinary", 1, 1);
        Records.write(bridges.kafka(), new TopicPartition("ordinary", 0), 8, "x");
        broker.restart();
        assertThat(returned)
                .allSatisfy(topic ->
                        assertThat(recoveryPoint(checkpoint, topic.name())).isEqualTo(8));

        int writes = 0;
        for (MirrorTopic topic : returned) {
            writes += truncateAndCountWrites(topic, checkpoint);
        }
        assertThat(writes).isEqualTo(1);
        assertThat(recoveryPoint(checkpoint, "ordinary")).as("not mirrored").isEqualTo(8);

        flushed.begin();
        flushed.append(8, Batches.plain(8, 4, 2, "z"));
        assertThat(truncateAndCountWrites(flushed, checkpoint))
                .as("a flush raised its recovery point again")
                .isEqualTo(1);

        MirrorTopic last = returned.get(4);
        last.begin();
        last.append(4, Batches.plain(4, 2, 9, "after"));
        broker.kill();
        broker.start();
        assertThat(last.leaderState().logEndOffset()).isEqualTo(6);
        assertThat(returned.get(0).leaderState().logEndOffset()).isEqualTo(4);
    }

    /** On the oldest supported Kafka, because IsolationIT runs the followers' hooks on the newest. */
    @Test
    void aFollowerWritesOneCheckpointTooAndRecoversAfterACrash() throws Exception {
        BridgeCluster bridges = BridgeCluster.start(
                CLUSTERS,
                "followers",
                KafkaCluster.builder()
                        .version(Versions.of("4.1"))
                        .brokers(3)
                        .property("log.initial.task.delay.ms", "3600000")
                        .property("auto.leader.rebalance.enable", "false"));
        KafkaNode follower = bridges.kafka().node(3);
        Path checkpoint = follower.logDirs().get(0).resolve("recovery-point-offset-checkpoint");
        List<MirrorTopic> topics = new ArrayList<>();
        for (int index = 0; index < 4; index++) {
            topics.add(filled(bridges, "followed-" + index, Map.of("flush.messages", "1")));
        }
        follower.restart();
        for (MirrorTopic topic : topics) {
            topic.awaitInSync(3);
            assertThat(topic.awaitLeader()).isNotEqualTo(follower.id());
            assertThat(recoveryPoint(checkpoint, topic.name())).isEqualTo(8);
        }

        int writes = 0;
        for (MirrorTopic topic : topics) {
            writes += truncateAndCountWrites(topic, checkpoint);
        }
        assertThat(writes).isEqualTo(1);
        assertThat(Files.readAllLines(follower.logFile()))
                .anyMatch(line -> line.contains("fetcherId=-1] Truncating partition followed-0-0"));

        MirrorTopic flushed = topics.get(0);
        flushed.begin();
        flushed.append(4, Batches.plain(4, 4, 3, "z"));
        flushed.awaitHighWatermark(8);
        assertThat(truncateAndCountWrites(flushed, checkpoint))
                .as("a flush raised its recovery point again")
                .isEqualTo(1);

        follower.kill();
        for (MirrorTopic topic : topics) {
            topic.begin();
            topic.append(4, Batches.plain(4, 6, 9, "after"));
        }
        follower.start();
        topics.forEach(MirrorTopic::assertReplicasEqual);
    }

    private static MirrorTopic filled(BridgeCluster bridges, String name, Map<String, String> configs)
            throws BridgeException {
        MirrorTopic topic =
                MirrorTopic.create(bridges, name, bridges.kafka().brokers().size(), configs);
        topic.begin();
        topic.append(0, Batches.plain(0, 4, 1, "x"), Batches.plain(4, 4, 2, "y"));
        topic.awaitHighWatermark(8);
        return topic;
    }

    private static int truncateAndCountWrites(MirrorTopic topic, Path checkpoint) throws BridgeException, IOException {
        Files.setLastModifiedTime(checkpoint, UNWRITTEN);
        assertThat(topic.truncate(4, 9).logEndOffset()).isEqualTo(4);
        topic.awaitBarrier();
        assertThat(recoveryPoint(checkpoint, topic.name())).as(topic.name()).isLessThanOrEqualTo(4);
        return Files.getLastModifiedTime(checkpoint).equals(UNWRITTEN) ? 0 : 1;
    }

    private static long recoveryPoint(Path checkpoint, String topic) throws IOException {
        String prefix = topic + " 0 ";
        return Files.readAllLines(checkpoint).stream()
                .filter(line -> line.startsWith(prefix))
                .mapToLong(line -> Long.parseLong(line.substring(prefix.length())))
                .findFirst()
                .orElseThrow();
    }
}
