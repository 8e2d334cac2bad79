// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.verify;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Leaders;
import io.kmirrord.it.fixture.LogBytes;
import io.kmirrord.it.fixture.Metrics;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.TopicSettings;
import io.kmirrord.model.assessment.FindingCode;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.compare.LogBatch;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import io.kmirrord.testkit.workload.ContinuousLoad;
import io.kmirrord.testkit.workload.LoadSpec;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * {@code mirrorctl verify} finds changes on the brokers' disks while clients write, names the node and offsets, and reports nothing else.
 * Prints its cost compared with the replication itself; {@code -Dverify.records=} sets the number of 1,000-byte records.
 */
@Tag("sources")
class VerifyIT {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final int BATCHES = 20;
    private static final int RECORDS = 10;
    private static final int LEADER_EPOCH_AT = 12;
    private static final int RECORD_AT = 80;
    private static final String[] NOT_COMPACTED = {"--topics", "orders,live"};
    private static final String CLEANER = "log.cleaner.backoff.ms";
    private static final int BULK = Integer.getInteger("verify.records", 200_000);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static MirrorFixture fixture;

    @BeforeAll
    static void start() {
        fixture = MirrorFixture.start(
                CLUSTERS,
                KafkaCluster.builder().brokers(1).property(CLEANER, "300"),
                KafkaCluster.builder().brokers(3).property(CLEANER, "3600000"),
                List.of(),
                Map.of());
        KafkaCluster source = fixture.source();
        Records.create(source, "orders", 1, 1);
        for (int batch = 0; batch < BATCHES; batch++) {
            Records.write(source, ORDERS, RECORDS, "batch " + batch);
        }
        Records.create(source, "live", 3, 1);
        fixture.startTopics(List.of("orders", "live"));
        fixture.awaitMirrored(List.of("orders"));
    }

    private static Console verify(String... arguments) {
        return verify(fixture, arguments);
    }

    private static Console verify(MirrorFixture mirror, String... arguments) {
        String[] all = new String[arguments.length + 4];
        all[0] = "verify";
        all[1] = mirror.mirror();
        System.arraycopy(arguments, 0, all, 2, arguments.length);
        all[all.length - 2] = "-o";
        all[all.length - 1] = "json";
        return Console.at(fixture.destination(), all);
    }

    private static List<String> differences(Console run) throws IOException {
        assertThat(run.exitCode()).as(run + "\n" + fixture.daemonLogs()).isEqualTo(ExitCode.DIFFERENCES);
        return StreamSupport.stream(run.json().path("differences").spliterator(), false)
                .map(row -> row.path("topic").asText() + "-" + row.path("partition") + " node " + row.path("node")
                        + " " + row.path("firstOffset") + "-" + row.path("lastOffset") + " "
                        + row.path("difference").asText())
                .toList();
    }

    private static void isEqual(Console run) throws IOException {
        assertThat(run.exitCode()).as(run + "\n" + fixture.daemonLogs()).isEqualTo(ExitCode.OK);
        JsonNode report = run.json();
        assertThat(report.path("verdict").asText()).isEqualTo("EQUAL");
        assertThat(report.path("compared").asInt())
                .isEqualTo(report.path("partitions").asInt());
        assertThat(report.path("excusedByCompaction").asInt()).isZero();
    }

    private static KafkaNode follower() {
        KafkaNode leader = fixture.destinationLeader(ORDERS);
        return fixture.destination().brokers().stream()
                .filter(node -> node.id() != leader.id())
                .findFirst()
                .orElseThrow();
    }

    /** Changes one bit under a running broker; the same call changes it back. */
    private static void flip(KafkaNode node, int batch, int at) throws IOException {
        flip(LogBytes.batches(node, ORDERS).get(batch), at);
    }

    private static void flip(LogBatch found, int at) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(found.segment().toFile(), "rw")) {
            file.seek(found.position() + at);
            int before = file.read();
            file.seek(found.position() + at);
            file.write(before ^ 1);
        }
    }

    /** Removes a batch from a log, while its broker is stopped. */
    private static void remove(KafkaNode node, int batch) throws IOException {
        LogBatch found = LogBytes.batches(node, ORDERS).get(batch);
        assertThat(node.stop()).isTrue();
        byte[] before = Files.readAllBytes(found.segment());
        int from = (int) found.position();
        int to = from + found.bytes().remaining();
        byte[] after = new byte[before.length - (to - from)];
        System.arraycopy(before, 0, after, 0, from);
        System.arraycopy(before, to, after, from, before.length - to);
        Files.write(found.segment(), after);
        String name = found.segment().getFileName().toString().replace(".log", "");
        for (String index : List.of(".index", ".timeindex")) {
            Path file = found.segment().resolveSibling(name + index);
            Files.deleteIfExists(file);
        }
        node.start();
    }

    private static void awaitInSync() {
        assertThat(Poll.until(
                        SOON,
                        () -> fixture
                                .destinationOffsets()
                                .admin()
                                .describeTopics(List.of("orders", "live"))
                                .allTopicNames()
                                .toCompletionStage()
                                .toCompletableFuture()
                                .join()
                                .values()
                                .stream()
                                .flatMap(topic -> topic.partitions().stream())
                                .allMatch(partition -> partition.isr().size() == 3)))
                .isTrue();
    }

    @Test
    void changesOnADiskAreFoundWhileClientsWrite() throws IOException {
        KafkaCluster source = fixture.source();
        try (ContinuousLoad load =
                ContinuousLoad.start(source.bootstrapServers(), LoadSpec.idempotent("live", 3, 1_000))) {
            isEqual(verify(NOT_COMPACTED));

            KafkaNode follower = follower();
            flip(follower, 3, RECORD_AT);
            assertThat(differences(verify(NOT_COMPACTED)))
                    .containsExactly(
                            "orders-0 node " + follower.id() + " 30-39 damaged: the batch checksum does not match");
            assertThat(differences(verify("--status"))).hasSize(1);
            assertThat(Metrics.sum(
                            fixture.daemons().byNode().values(),
                            "kmirrord_copy_differences{mirror=\"" + fixture.mirror() + "\"}"))
                    .isEqualTo(1);
            assertThat(Metrics.findings(fixture, FindingCode.REPLICA_DIFFERS, ""))
                    .isEqualTo(1);
            flip(follower, 3, RECORD_AT);
            isEqual(verify(NOT_COMPACTED));

            KafkaNode leader = fixture.destinationLeader(ORDERS);
            flip(leader, 5, LEADER_EPOCH_AT + 3);
            assertThat(differences(verify("--topics", "orders")))
                    .containsExactly("orders-0 node " + leader.id() + " 50-59 leader epoch 1, on the source 0");
            flip(leader, 5, LEADER_EPOCH_AT + 3);

            remove(follower, 7);
            awaitInSync();
            assertThat(differences(verify(NOT_COMPACTED)))
                    .containsExactly("orders-0 node " + follower.id() + " 70-79 missing");

            new Leaders(fixture.destinationOffsets().admin()).moveTo(ORDERS, follower.id());
            assertThat(differences(verify(NOT_COMPACTED)))
                    .as("it leads now")
                    .containsExactly("orders-0 node " + follower.id() + " 70-79 missing");

            remove(source.brokers().get(0), 11);
            assertThat(differences(verify(NOT_COMPACTED)))
                    .as("all replicas have a batch that the source does not have")
                    .hasSize(4)
                    .contains("orders-0 node " + follower.id() + " 70-79 missing")
                    .filteredOn(text -> text.endsWith(" 110-119 not on the source"))
                    .hasSize(3);
            assertThat(load.acknowledged()).isPositive();
        }
    }

    /** One partition in 50 has its state in the same partition of the state topic as its mirror. */
    @Test
    void aPartitionThatSharesTheStatePartitionOfItsMirrorIsVerified() throws Exception {
        TopicPartition partition = new TopicPartition("sharing", 0);
        Records.create(fixture.source(), partition.topic(), 1, 1);
        Records.write(fixture.source(), partition, RECORDS, "sharing");
        Uuid id = fixture.sourceOffsets()
                .admin()
                .describeTopics(List.of(partition.topic()))
                .allTopicNames()
                .get()
                .values()
                .iterator()
                .next()
                .topicId();
        UUID topicId = new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits());
        String name = IntStream.range(0, 10_000)
                .mapToObj(i -> "sharing-" + i)
                .filter(one -> StatePartitions.of(one) == StatePartitions.of(new PartitionId(one, topicId, 0)))
                .findFirst()
                .orElseThrow();
        MirrorFixture sharing = MirrorFixture.between(CLUSTERS, name, fixture.source(), fixture.site(), Map.of());
        sharing.startTopics(List.of(partition.topic()));
        sharing.awaitMirrored(List.of(partition.topic()));
        KafkaNode leader = sharing.destinationLeader(partition);
        LogBatch batch = LogBytes.batches(leader, partition).get(0);

        flip(batch, RECORD_AT);
        try {
            assertThat(differences(verify(sharing, "--timeout", "60s")))
                    .containsExactly(
                            "sharing-0 node " + leader.id() + " 0-9 damaged: the batch checksum does not match");
        } finally {
            flip(batch, RECORD_AT);
        }
        isEqual(verify(sharing));
    }

    @Test
    void recordsThatTheSourcesCleanerRemovedAreExcusedAndCounted() throws IOException {
        KafkaCluster source = fixture.source();
        TopicPartition compacted = new TopicPartition("compacted", 0);
        Records.create(
                source,
                new NewTopic("compacted", 1, (short) 1)
                        .configs(Map.of(
                                "cleanup.policy", "compact",
                                "segment.ms", "60000",
                                "min.cleanable.dirty.ratio", "0.01",
                                "min.compaction.lag.ms", "3600000")));
        long now = System.currentTimeMillis();
        for (int round = 0; round < 4; round++) {
            // Each is in its own segment, and the last segment is never cleaned.
            long at = now + round * 120_000L;
            Records.write(
                    source,
                    IntStream.range(0, RECORDS)
                            .mapToObj(key -> new ProducerRecord<>(
                                    "compacted", 0, at, new byte[] {(byte) key}, new byte[] {(byte) at}))
                            .toList());
        }
        fixture.startTopics(List.of("compacted"));
        fixture.awaitMirrored(List.of("compacted"));
        try (TopicSettings settings = new TopicSettings(source)) {
            settings.set("compacted", Map.of("min.compaction.lag.ms", "0"));
        }
        KafkaNode node = source.brokers().get(0);
        assertThat(Poll.until(
                        SOON,
                        () -> LogBytes.batches(node, compacted).stream()
                                        .mapToInt(batch -> batch.header().recordCount())
                                        .sum()
                                == 2 * RECORDS))
                .as("cleaned")
                .isTrue();
        Console run = verify("--topics", "compacted");
        assertThat(run.exitCode()).as(run + "\n" + fixture.daemonLogs()).isEqualTo(ExitCode.OK);
        assertThat(run.json().path("excusedByCompaction").asInt())
                .as("two rounds, in each replica")
                .isEqualTo(2 * RECORDS * 3);
    }

    private static Duration processorTime() {
        return fixture.daemons().byNode().values().stream()
                .map(daemon -> ProcessHandle.of(daemon.process().pid())
                        .flatMap(process -> process.info().totalCpuDuration())
                        .orElse(Duration.ZERO))
                .reduce(Duration.ZERO, Duration::plus);
    }

    private static void report(String what, long beganNanos, Duration before) {
        double megabytes = BULK / 1_000.0;
        double seconds = (System.nanoTime() - beganNanos) / 1e9;
        double processor = processorTime().minus(before).toMillis() / 1e3;
        System.out.printf(
                "%s: %.0f MB in %.1f s, %.0f MB/s; processor time of all daemons %.1f s, %.1f s for each GB%n",
                what, megabytes, seconds, megabytes / seconds, processor, processor / megabytes * 1_000);
    }

    @Test
    void theCostComparedWithReplicationIsPrinted() throws IOException {
        KafkaCluster source = fixture.source();
        Records.create(source, "bulk", 1, 1);
        TopicPartition bulk = new TopicPartition("bulk", 0);
        for (int written = 0; written < BULK; written += 900) {
            Records.write(source, bulk, Math.min(900, BULK - written), 1_000);
        }
        Duration before = processorTime();
        long began = System.nanoTime();
        fixture.startTopics(List.of("bulk"));
        fixture.awaitMirrored(List.of("bulk"));
        report("Copied", began, before);

        before = processorTime();
        began = System.nanoTime();
        Console run = verify("--topics", "bulk", "--rate", "10000000000");
        report("Verified with three replicas", began, before);
        assertThat(run.exitCode()).as(run + "\n" + fixture.daemonLogs()).isEqualTo(ExitCode.OK);
        assertThat(run.json().path("bytes").asLong()).isGreaterThan(BULK * 1_000L);
    }
}
