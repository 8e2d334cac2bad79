// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.bridge.edgecases;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.it.bridge.ops.Batches;
import io.kmirrord.it.bridge.ops.MirrorTopic;
import io.kmirrord.it.fixture.BridgeCluster;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A log directory that fails during an append. */
@Tag("bridge")
final class LogDirFailureIT {
    private static final int NODE = 1;
    private static final int BATCH_BYTES = 400_000;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    @DisplayName(
            "An append to a failed log directory fails with STORAGE_ERROR; the broker and the other directory continue")
    void aFailedLogDirFailsOnlyItsOwnPartitions() throws Exception {
        BridgeCluster bridges =
                BridgeCluster.start(CLUSTERS, "dirs", KafkaCluster.builder().logDirsPerBroker(2));
        KafkaNode node = bridges.kafka().node(NODE);
        // The first log dir also holds the metadata log, whose loss stops any broker.
        Path second = node.logDirs().get(1);
        MirrorTopic breaks = topicIn(bridges, second, "breaks");
        MirrorTopic stays = topicIn(bridges, node.logDirs().get(0), "stays");
        breaks.begin();
        stays.begin();
        breaks.append(0, Batches.large(0, 1, BATCH_BYTES));
        stays.append(0, Batches.plain(0, 2, 1, "x"));

        // The next roll finds a file where the partition's directory was.
        Path dir = second.resolve(breaks.name() + "-0");
        Files.move(dir, second.resolveSibling("moved-away"));
        Files.createFile(dir);
        BridgeException refused = Assertions.catchThrowableOfType(BridgeException.class, () -> {
            for (int offset = 1; offset < 10; offset++) {
                breaks.append(offset, Batches.large(offset, 1, BATCH_BYTES));
            }
        });
        assertThat(refused).as("a segment of 1 MiB was rolled").isNotNull();
        assertThat(refused.code()).isEqualTo(ErrorCode.STORAGE_ERROR);
        BridgeCluster.until(
                "the log dir is offline",
                () -> Files.readString(node.logFile()).contains("Stopping serving logs in dir " + second));

        assertThat(stays.append(2, Batches.plain(2, 2, 1, "x")).logEndOffset()).isEqualTo(4);
        stays.awaitHighWatermark(4);
        BridgeException later = bridges.refusal(NODE, breaks.appendRequest(3, Batches.plain(3, 1, 1, "x")));
        assertThat(later.code())
                .isIn(ErrorCode.STORAGE_ERROR, ErrorCode.NOT_LEADER, ErrorCode.UNKNOWN_PARTITION, ErrorCode.TOKEN_DEAD);
        assertThat(node.isAlive()).isTrue();
    }

    /**
     * Kafka waits for such a follower, whose broker is still running, and checks again on the next append. A dead source sends no appends.
     */
    @Test
    void theHighWatermarkPassesAFollowerThatLostItsLogDir() throws Exception {
        BridgeCluster bridges = BridgeCluster.start(
                CLUSTERS,
                "replicated",
                KafkaCluster.builder().brokers(3).logDirsPerBroker(2).property("replica.lag.time.max.ms", "10000"));
        Followed followed = followedFromSecondDir(bridges);
        MirrorTopic topic = followed.topic();
        KafkaNode follower = followed.follower();
        topic.begin();
        topic.append(0, Batches.large(0, 1, BATCH_BYTES), Batches.large(1, 1, BATCH_BYTES));
        topic.awaitHighWatermark(2);

        Path dir = follower.logDirs().get(1).resolve(topic.name() + "-0");
        Files.move(dir, dir.resolveSibling("moved-away"));
        Files.createFile(dir);
        topic.append(2, Batches.large(2, 1, BATCH_BYTES));
        Path log = follower.logFile();
        BridgeCluster.until(
                "the log dir is offline", () -> Files.readString(log).contains("Stopping serving logs in dir"));
        topic.append(3, Batches.plain(3, 1, 1, "the last record"));
        assertThat(topic.awaitHighWatermark(4).highWatermark()).isEqualTo(4);
    }

    private record Followed(MirrorTopic topic, KafkaNode follower) {}

    /** Creates topics until one has a follower whose log is in its second log dir. */
    private static Followed followedFromSecondDir(BridgeCluster bridges) throws BridgeException {
        for (int i = 0; i < 10; i++) {
            MirrorTopic topic =
                    MirrorTopic.create(bridges, "followed" + i, 3, Map.of("segment.bytes", Integer.toString(1 << 20)));
            topic.awaitInSync(3);
            int leader = topic.awaitLeader();
            for (KafkaNode node : bridges.kafka().brokers()) {
                if (node.id() != leader
                        && Files.isDirectory(node.logDirs().get(1).resolve(topic.name() + "-0"))) {
                    return new Followed(topic, node);
                }
            }
        }
        throw new AssertionError("no topic of 10 has a follower in a second log dir");
    }

    /** Creates topics until one has its log in the directory. */
    private static MirrorTopic topicIn(BridgeCluster bridges, Path dir, String name) throws BridgeException {
        for (int i = 0; i < 10; i++) {
            MirrorTopic topic =
                    MirrorTopic.create(bridges, name + i, 1, Map.of("segment.bytes", Integer.toString(1 << 20)));
            topic.awaitLeader();
            if (Files.isDirectory(dir.resolve(topic.name() + "-0"))) {
                return topic;
            }
        }
        throw new AssertionError("no topic of 10 has its log in " + dir);
    }
}
