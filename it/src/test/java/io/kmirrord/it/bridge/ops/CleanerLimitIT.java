// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.bridge.ops;

import static io.kmirrord.bridge.wire.Response.CleanerLimits.NONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.JournalTopics;
import io.kmirrord.bridge.wire.MirrorRef;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.it.fixture.BridgeCluster;
import io.kmirrord.it.fixture.Clients;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The bridge's part of a consistent failover, on three brokers with active log cleaners. */
@Tag("storage")
final class CleanerLimitIT {
    private static final int EPOCH = 1;
    private static final int STOP_EPOCH = 1 << 20;
    private static final Batches.Producer FIRST = new Batches.Producer(7, (short) 0, 0, true);
    private static final Batches.Producer SECOND = new Batches.Producer(8, (short) 0, 0, true);

    /** Two records of this size exceed 1 MiB, so each one starts a segment. */
    private static final String PADDING = " ".repeat(600_000);

    private static final Map<String, String> COMPACTED = Map.of(
            "cleanup.policy",
            "compact",
            "segment.bytes",
            "1048576",
            "min.cleanable.dirty.ratio",
            "0",
            "max.compaction.lag.ms",
            "1000");

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static BridgeCluster bridges;
    private static MirrorTopic unlimited;

    @BeforeAll
    static void start() throws BridgeException {
        bridges = BridgeCluster.start(
                CLUSTERS,
                "limit",
                KafkaCluster.builder().brokers(3).logDirsPerBroker(2).property("log.cleaner.backoff.ms", "100"));
        unlimited = MirrorTopic.create(bridges, "unlimited", 3, COMPACTED);
        append(unlimited, 0, "u", Batches.Producer.NONE);
    }

    @Test
    void everyReplicaKeepsTheValuesThatATruncationUncovers() throws Exception {
        MirrorTopic topic = MirrorTopic.create(bridges, "changelog", 3, COMPACTED);
        limit(topic, Map.of());
        appendHistory(topic);
        assertCleanersStayAt(topic, -1);

        limit(topic, Map.of(0, 4L));
        awaitCheckpoints(topic, 4);
        limit(topic, Map.of(0, 2L));
        assertThat(limitsOf(topic)).containsOnly(4L);
        bridges.kafka().node(topic.awaitLeader()).restart();
        topic.awaitInSync(3);
        unlimited.awaitInSync(3);
        moveToTheOtherLogDirectory(bridges.kafka().node(topic.awaitLeader()), topic);
        assertCleanersStayAt(topic, 4);
        assertThat(readCommitted(topic)).containsExactly("a1", "b2", "c3", "a4", "b5", "c8", "d9");

        topic.phase(Phase.STOPPING, -1);
        assertThat(topic.truncate(6, STOP_EPOCH).logEndOffset()).isEqualTo(6);
        topic.awaitBarrier();
        topic.ensureEpoch(STOP_EPOCH);
        Request end = Request.endOpen(
                topic.ref(), topic.partition(), topic.leaderState().leaderEpoch(), List.of(FIRST.id(), 99L));
        assertThat(bridges.call(topic.awaitLeader(), end, Response.Aborted.class)
                        .transactions())
                .hasSize(2);
        assertThat(bridges.call(topic.awaitLeader(), end, Response.Aborted.class))
                .as("repeated")
                .isEqualTo(new Response.Aborted(List.of(), 8));
        topic.awaitHighWatermark(8);
        assertThat(readCommitted(topic)).containsExactly("a1", "b2", "c3", "a4");
        topic.assertReplicasEqual();

        topic.phase(Phase.STOPPED, STOP_EPOCH);
        assertThat(limitsOf(topic)).containsOnly(NONE);
        BridgeCluster.until(
                "every cleaner passes the lapsed limit",
                () -> checkpoints(topic).stream().allMatch(offset -> offset > 4));
        assertThat(readCommitted(topic)).containsExactly("b2", "c3", "a4");
    }

    /** A stop has its own check, which queries no other replica. */
    @ParameterizedTest
    @EnumSource(names = {"MIRRORING", "STOPPING"})
    void aTransactionThatTheCleanerReachedIsNotReopened(Phase phase) throws Exception {
        MirrorTopic topic = MirrorTopic.create(bridges, "reached-" + phase, 3, COMPACTED);
        limit(topic, Map.of(0, 5L));
        appendHistory(topic);
        awaitCheckpoints(topic, 5);

        topic.phase(phase, -1);
        assertThat(bridges.refusal(topic.awaitLeader(), topic.truncateRequest(4, 9)))
                .hasMessageContaining("has reached offset 5");
        BridgeException reopened = bridges.refusal(topic.awaitLeader(), topic.truncateRequest(6, 9));
        assertThat(reopened.code()).isEqualTo(ErrorCode.CUT_NOT_ALLOWED);
        assertThat(reopened).hasMessageContaining("marker at offset 6");
        assertThat(topic.truncate(7, 9).logEndOffset())
                .as("reopens the transaction that starts at the limit")
                .isEqualTo(7);
    }

    @Test
    void aLimitBelowTheCheckpointOrTheLogStartStopsTheCleanerUntilItIsReleased() throws Exception {
        MirrorTopic topic = MirrorTopic.create(bridges, "late", 3, COMPACTED);
        appendHistory(topic);
        awaitCheckpoints(topic, 9);
        limit(topic, Map.of(0, 1L));
        append(topic, 10, "d", Batches.Producer.NONE);
        assertCleanersStayAt(topic, 9);
        bridges.call(
                topic.awaitLeader(),
                new Request.SetLogStart(
                        topic.ref(), topic.partition(), topic.leaderState().leaderEpoch(), 9),
                Response.LogStart.class);
        append(topic, 11, "d", Batches.Producer.NONE);
        assertCleanersStayAt(topic, 9);

        MirrorRef other = new MirrorRef(topic.ref().mirror(), 2);
        assertThat(bridges.refusedByController(new Request.LimitCleaner(other, topic.id(), Map.of()))
                        .code())
                .isEqualTo(ErrorCode.FENCE_MISMATCH);
        bridges.write(new Request.ReleaseCleaner(other, topic.id()));
        assertThat(limitsOf(topic)).containsOnly(1L);
        bridges.write(new Request.ReleaseCleaner(topic.ref(), topic.id()));
        awaitCheckpoints(topic, 11);
    }

    @Test
    void theLimitOfADeletedTopicIsRemoved() throws Exception {
        MirrorTopic topic = MirrorTopic.create(bridges, "deleted");
        limit(topic, Map.of(0, 3L));

        bridges.admin().deleteTopics(List.of(topic.name())).all().get(30, TimeUnit.SECONDS);

        BridgeCluster.until(
                "the limit is removed", () -> limitsOf(topic).stream().allMatch(limit -> limit == NONE));
        assertThat(bridges.atController(new Request.Describe(List.of()), Response.Description.class)
                        .fences())
                .as("the fence stays, so the limit did not merely lapse")
                .containsKey(topic.id());
    }

    @Test
    void everyReplicaKeepsProducerSnapshotsFromTheLimitOn() throws Exception {
        MirrorTopic topic = MirrorTopic.create(bridges, "snapshots", 3, Map.of("segment.bytes", "67108864"));
        Map<Long, List<Long>> snapshotsByEnd =
                new TreeMap<>(Map.of(2L, List.of(2L), 4L, List.of(2L, 4L), 6L, List.of(4L, 6L)));
        for (Map.Entry<Long, List<Long>> step : snapshotsByEnd.entrySet()) {
            long end = step.getKey();
            append(topic, end - 2, "a", end == 2 ? FIRST : Batches.Producer.NONE);
            append(topic, end - 1, "a", Batches.Producer.NONE);
            // A topic's first limit lists no partition.
            limit(topic, end == 2 ? Map.of() : Map.of(0, end - 1));
            for (KafkaNode node : bridges.kafka().brokers()) {
                BridgeCluster.until(
                        "snapshots at " + step.getValue() + " on " + node,
                        () -> snapshots(node, topic).equals(step.getValue()));
            }
        }

        topic.truncate(5, 9);
        assertThat(topic.leaderState().openTransactions())
                .extracting(Response.OpenTransaction::producerId)
                .containsExactly(FIRST.id());
    }

    @Test
    void journalTopicsAreClosedToClientsAndToMirrors() throws Exception {
        String name = JournalTopics.TOPIC_PREFIX + "west";
        Uuid id = bridges.admin()
                .createTopics(List.of(new NewTopic(name, 1, (short) 3)))
                .topicId(name)
                .get(30, TimeUnit.SECONDS);
        String servers = bridges.kafka().bootstrapServers();
        try (Producer<String, String> client = Clients.plain(servers, "all");
                Producer<String, String> daemon =
                        Clients.producer(servers, "client.id", JournalTopics.CLIENT_ID_PREFIX + "-west")) {
            assertThatThrownBy(() -> Clients.send(client, name, 0, "by accident"))
                    .isInstanceOf(PolicyViolationException.class)
                    .hasMessageContaining("transaction journal");
            assertThat(Clients.send(daemon, name, 0, "digest")).isZero();
        }
        UUID topicId = new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits());
        assertThat(bridges.refusedByController(new Request.PutFence(topicId, unlimited.fence(Phase.PREPARING, -1)))
                        .code())
                .isEqualTo(ErrorCode.INTERNAL_TOPIC);
    }

    /** Keys a, a, b and c; two transactions that overwrite a and b and commit at offsets 6 and 7; keys c and d. */
    private static void appendHistory(MirrorTopic topic) throws BridgeException {
        List<String> keys = List.of("a", "a", "b", "c");
        for (int offset = 0; offset < keys.size(); offset++) {
            append(topic, offset, keys.get(offset), Batches.Producer.NONE);
        }
        append(topic, 4, "a", FIRST);
        append(topic, 5, "b", SECOND);
        topic.append(
                6,
                Batches.marker(6, EPOCH, FIRST, ControlRecordType.COMMIT),
                Batches.marker(7, EPOCH, SECOND, ControlRecordType.COMMIT));
        append(topic, 8, "c", Batches.Producer.NONE);
        append(topic, 9, "d", Batches.Producer.NONE);
    }

    private static void append(MirrorTopic topic, long offset, String key, Batches.Producer producer)
            throws BridgeException {
        topic.begin();
        topic.append(offset, Batches.of(offset, EPOCH, producer, Compression.NONE, key + offset + PADDING));
        topic.awaitHighWatermark(offset + 1);
    }

    private static void limit(MirrorTopic topic, Map<Integer, Long> offsets) throws BridgeException {
        bridges.write(new Request.LimitCleaner(topic.ref(), topic.id(), offsets));
    }

    private static List<Long> limitsOf(MirrorTopic topic) throws BridgeException {
        List<Long> limits = new ArrayList<>();
        for (KafkaNode node : bridges.kafka().brokers()) {
            limits.addAll(bridges.call(
                            node.id(),
                            new Request.DescribeCleanerLimits(List.of(topic.partition())),
                            Response.CleanerLimits.class)
                    .offsets());
        }
        return limits;
    }

    private static List<Long> checkpoints(MirrorTopic topic) throws BridgeException {
        List<Long> checkpoints = new ArrayList<>();
        for (KafkaNode node : bridges.kafka().brokers()) {
            checkpoints.add(topic.describe(node.id()).cleanerCheckpoint());
        }
        return checkpoints;
    }

    private static void awaitCheckpoints(MirrorTopic topic, long offset) {
        BridgeCluster.until(
                "every cleaner of " + topic.name() + " is at " + offset,
                () -> checkpoints(topic).stream().allMatch(at -> at == offset));
    }

    /** Each broker's only cleaner thread completes rounds on another topic, and starts none on this one. */
    private static void assertCleanersStayAt(MirrorTopic topic, long checkpoint) throws BridgeException, IOException {
        long before = rounds(topic);
        long othersBefore = rounds(unlimited);
        for (int round = 0; round < 3; round++) {
            long end = unlimited.leaderState().logEndOffset();
            append(unlimited, end, "u", Batches.Producer.NONE);
            awaitCheckpoints(unlimited, end);
        }
        assertThat(checkpoints(topic)).containsOnly(checkpoint);
        assertThat(rounds(unlimited)).isGreaterThan(othersBefore);
        assertThat(rounds(topic)).as("cleaning rounds").isEqualTo(before);
    }

    private static long rounds(MirrorTopic topic) throws IOException {
        long rounds = 0;
        for (KafkaNode node : bridges.kafka().brokers()) {
            rounds += Files.readAllLines(node.logFile()).stream()
                    .filter(line -> line.contains("Beginning cleaning of log " + topic.name() + "-0"))
                    .count();
        }
        return rounds;
    }

    private static Path directory(KafkaNode node, MirrorTopic topic) {
        return node.logDirs().stream()
                .map(dir -> dir.resolve(topic.name() + "-0"))
                .filter(Files::isDirectory)
                .findFirst()
                .orElseThrow();
    }

    private static void moveToTheOtherLogDirectory(KafkaNode node, MirrorTopic topic) throws Exception {
        Path from = directory(node, topic).getParent();
        Path to = node.logDirs().get(1 - node.logDirs().indexOf(from));
        bridges.admin()
                .alterReplicaLogDirs(Map.of(new TopicPartitionReplica(topic.name(), 0, node.id()), to.toString()))
                .all()
                .get(30, TimeUnit.SECONDS);
        BridgeCluster.until(
                "the future log is swapped in",
                () -> directory(node, topic).startsWith(to)
                        && !topic.describe(node.id()).moving());
    }

    private static List<Long> snapshots(KafkaNode node, MirrorTopic topic) throws IOException {
        try (Stream<Path> files = Files.list(directory(node, topic))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.contains(".snapshot"))
                    .map(name -> Long.valueOf(name.substring(0, name.indexOf('.'))))
                    .sorted()
                    .toList();
        }
    }

    private static List<String> readCommitted(MirrorTopic topic) throws BridgeException {
        TopicPartition partition = new TopicPartition(topic.name(), 0);
        long end = topic.leaderState().logEndOffset();
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", bridges.kafka().bootstrapServers(), "isolation.level", "read_committed"),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            BridgeCluster.until("the consumer reaches offset " + end, () -> {
                consumer.poll(Duration.ofMillis(100))
                        .forEach(record -> values.add(record.value().strip()));
                return consumer.position(partition) >= end;
            });
        }
        return values;
    }
}
