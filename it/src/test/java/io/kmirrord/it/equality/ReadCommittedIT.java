// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.equality;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Leaders;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.ShownOffsets;
import io.kmirrord.it.fixture.ToolRun;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.BridgeJar;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Applications that read with read_committed get the records that they would get on the source, from every replica. */
@Tag("push")
final class ReadCommittedIT {
    /** The size of a transaction index entry: version, producer id, first offset, last offset and last stable offset. */
    private static final int ENTRY_BYTES = 34;

    private static final int LAST_STABLE_OFFSET = 26;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static KafkaCluster source;
    private static MirrorFixture fixture;

    @BeforeAll
    static void start() {
        fixture = MirrorFixture.start(
                CLUSTERS,
                KafkaCluster.builder().brokers(1),
                KafkaCluster.builder().brokers(2),
                List.of(),
                Map.of());
        source = fixture.source();
    }

    @Test
    void recordsOfAbortedTransactionsStayHiddenOnEveryReplica() throws Exception {
        TopicPartition partition = mirrored("aborted");
        List<Long> there = ShownOffsets.committed(source, partition, 0);
        assertThat(there).as("one record is committed").hasSize(1);

        Leaders leaders = new Leaders(fixture.destinationOffsets().admin());
        for (KafkaNode node : fixture.destination().brokers()) {
            assertThat(index(node, partition))
                    .as("transaction index of node %s", node.id())
                    .isEqualTo(index(source.node(1), partition));
            leaders.moveTo(partition, node.id());
            assertThat(ShownOffsets.committed(fixture.destination(), partition, 0))
                    .as("led by node %s", node.id())
                    .isEqualTo(there);
        }
    }

    /** Earlier releases, and followers of stock Kafka, write a last stable offset beyond the next transaction. */
    @Test
    void anIndexWrittenByAnEarlierReleaseIsFoundAndRepaired() throws Exception {
        TopicPartition partition = mirrored("earlier");
        List<Long> there = ShownOffsets.committed(source, partition, 0);
        KafkaNode node = fixture.destinationLeader(partition);
        byte[] right = index(node, partition);
        node.stop();
        ByteBuffer wrong = ByteBuffer.wrap(right.clone());
        assertThat(wrong.capacity()).as("two aborted transactions").isEqualTo(2 * ENTRY_BYTES);
        wrong.putLong(LAST_STABLE_OFFSET, there.get(0));
        Files.write(indexFile(node, partition), wrong.array());

        ToolRun found =
                ToolRun.jar(BridgeJar.find(), "txnindex", node.logDirs().get(0).toString());
        assertThat(found.exitCode()).as(found.toString()).isEqualTo(1);
        assertThat(found.out()).contains(partition + "/").doesNotContain("aborted-0");
        assertThat(index(node, partition)).as("changed by a check").isEqualTo(wrong.array());

        node.start();
        assertThat(index(node, partition)).isEqualTo(right);
        assertThat(Files.readString(node.logFile())).contains("repaired").contains(partition + "/");
        new Leaders(fixture.destinationOffsets().admin()).moveTo(partition, node.id());
        assertThat(ShownOffsets.committed(fixture.destination(), partition, 0)).isEqualTo(there);
    }

    private static TopicPartition mirrored(String topic) throws Exception {
        Records.create(source, topic, 1, 1);
        abortTwice(topic);
        fixture.startTopics(List.of(topic));
        fixture.awaitMirrored(List.of(topic));
        return new TopicPartition(topic, 0);
    }

    /** One producer aborts, starts a new transaction, writes many records, and aborts again after another producer has committed. */
    private static void abortTwice(String topic) throws Exception {
        try (Producer<String, String> aborts = Clients.transactional(source.bootstrapServers(), topic + "-aborts");
                Producer<String, String> commits =
                        Clients.transactional(source.bootstrapServers(), topic + "-commits")) {
            aborts.beginTransaction();
            Clients.send(aborts, topic, 0, "first, aborted");
            aborts.abortTransaction();
            aborts.beginTransaction();
            for (int i = 0; i < 40; i++) {
                Clients.send(aborts, topic, 0, "second, aborted " + "x".repeat(2_000));
            }
            commits.beginTransaction();
            Clients.send(commits, topic, 0, "committed");
            commits.commitTransaction();
            aborts.abortTransaction();
        }
    }

    private static Path indexFile(KafkaNode node, TopicPartition partition) {
        return node.logDirs().get(0).resolve(partition.toString()).resolve("00000000000000000000.txnindex");
    }

    private static byte[] index(KafkaNode node, TopicPartition partition) throws IOException {
        return Files.readAllBytes(indexFile(node, partition));
    }
}
