// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.tiered;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Leaders;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Places;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.TopicSettings;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Mirrors into topics with tiered storage. */
@Tag("versions")
final class TieredDestinationIT {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final String PADDING = " ".repeat(20_000);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @TempDir
    static Path remote;

    private static MirrorFixture fixture;
    private static Admin admin;

    @BeforeAll
    static void start() {
        fixture = MirrorFixture.start(
                CLUSTERS,
                KafkaCluster.builder().brokers(1),
                TieredBrokers.of(remote).brokers(2),
                List.of(),
                Map.of(
                        "replication.factor", "1",
                        "topic.config.remote.storage.enable", "true",
                        "topic.config.local.retention.bytes", "1",
                        "topic.config.segment.bytes", "1048576"));
        admin = fixture.destinationOffsets().admin();
    }

    @Test
    void aTopicLargerThanLocalRetentionGainsAFollowerVerifiesAndFailsOver() throws Exception {
        TopicPartition partition = new TopicPartition("large", 0);
        Records.create(fixture.source(), "large", 1, 1);
        List<String> committed = writeTransactions(partition);
        mirror(partition);
        TieredBrokers.await(admin, partition, OffsetSpec.earliestLocal(), 200);

        int follower = addFollower(partition);
        assertThat(fixture.destination().node(follower).logDirs().get(0).resolve("large-0"))
                .isDirectory()
                .isDirectoryNotContaining("glob:**/00000000000000000000.log");
        assertThat(mirrorctl("verify", partition)).contains("equal");

        new Leaders(admin).moveTo(partition, follower);
        Records.write(fixture.source(), partition, 1, "mirrored");
        fixture.awaitMirrored(List.of("large"));
        failOver(partition);
        Records.write(fixture.destination(), partition, 1, "local");
        committed.addAll(List.of("mirrored-0", "local-0"));
        assertThat(readCommitted(partition)).isEqualTo(committed);
    }

    /** A remote read does not continue in a local segment, so no segment may end inside the gap. */
    @Test
    void aConsumerLeavesAnUploadedOffsetGap() {
        TopicPartition partition = new TopicPartition("gap", 0);
        Records.create(fixture.source(), "gap", 1, 1);
        Records.write(fixture.source(), partition, 1, "old");
        mirror(partition);
        mirrorctl("failover", partition, "--offset-gap", "2000000000", "--yes");
        Records.write(fixture.destination(), partition, 1_500, 1_000);
        TieredBrokers.await(admin, partition, OffsetSpec.earliestLocal(), 2_000_000_002);

        assertThat(readCommitted(partition)).hasSize(1_501);
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", fixture.destination().bootstrapServers(), "auto.offset.reset", "none"),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, 800);
            // A poll that only passes the second mark returns immediately, without records.
            assertThat(Stream.generate(() -> consumer.poll(SOON))
                            .limit(2)
                            .filter(records -> !records.isEmpty())
                            .findFirst()
                            .orElseThrow())
                    .first()
                    .returns(2_000_000_002L, ConsumerRecord::offset);
        }
    }

    @Test
    void aPartitionWithoutLocalRecordsResumesAndFailsOver() {
        TopicPartition partition = new TopicPartition("idle", 0);
        Records.create(fixture.source(), "idle", 1, 1);
        Records.write(fixture.source(), partition, 1, "first");
        mirror(partition);
        CLUSTERS.manage(new TopicSettings(fixture.destination())).set("idle", Map.of("local.retention.ms", "1"));
        TieredBrokers.await(admin, partition, OffsetSpec.earliestLocal(), 1);
        mirrorctl("pause", partition);
        Records.write(fixture.source(), partition, 1, "second");
        mirrorctl("resume", partition);
        TieredBrokers.await(admin, partition, OffsetSpec.earliestLocal(), 2);
        failOver(partition);
        assertThat(readCommitted(partition)).containsExactly("first-0", "second-0");
    }

    @Test
    void aTopicWhoseFirstBatchesWereRemovedByCompactionIsReadFromTheStart() throws Exception {
        TopicPartition partition = new TopicPartition("once-compacted", 0);
        TopicSettings source = CLUSTERS.manage(new TopicSettings(fixture.source()));
        source.create(
                partition.topic(),
                Map.of("cleanup.policy", "compact", "segment.ms", "1", "min.cleanable.dirty.ratio", "0"));
        Map<String, Object> configs = new HashMap<>(fixture.source().client());
        // The cleaner keeps the last batch of an idempotent producer.
        configs.put("enable.idempotence", false);
        try (var producer = new KafkaProducer<>(configs, new StringSerializer(), new StringSerializer())) {
            long timestamp = System.currentTimeMillis();
            for (String key : List.of("a", "a", "b")) {
                timestamp += 10;
                producer.send(new ProducerRecord<>(partition.topic(), 0, timestamp, key, key))
                        .get();
            }
        }
        TieredBrokers.await(fixture.sourceOffsets().admin(), partition, OffsetSpec.forTimestamp(0), 1);
        source.set(partition.topic(), Map.of("cleanup.policy", "delete", "segment.ms", "3600000"));
        assertThat(fixture.sourceOffsets().require(partition).logStart()).isZero();
        Records.write(fixture.source(), partition, 3_000, 1_000);

        fixture.startTopics(List.of(partition.topic()));
        fixture.mirrors().awaitState(fixture.mirror(), partition.topic(), 1, StateName.MIRRORING, SOON);
        TieredBrokers.await(admin, partition, OffsetSpec.latest(), 3_003);
        TieredBrokers.await(admin, partition, OffsetSpec.earliestLocal(), 1_500);
        assertThat(readCommitted(partition)).hasSize(3_002).startsWith("a", "b");
        assertThat(mirrorctl("verify", partition)).contains("equal");
    }

    @Test
    void aLocalTailIsTruncatedUntilItIsUploaded() {
        TopicPartition partition = new TopicPartition("drill", 0);
        Records.create(fixture.source(), "drill", 1, 1);
        Records.write(fixture.source(), partition, 3_000, 1_000);
        mirror(partition);
        TieredBrokers.await(admin, partition, OffsetSpec.earliestLocal(), 1_500);
        failOver(partition);
        Records.write(fixture.destination(), partition, 5, "short");
        Records.write(fixture.source(), partition, 1, "source");
        fixture.startTopics(List.of("drill"), true);
        fixture.awaitMirrored(List.of("drill"));
        assertThat(readCommitted(partition)).hasSize(3_001).endsWith("source-0");

        failOver(partition);
        Records.write(fixture.destination(), partition, 3_000, 1_000);
        TieredBrokers.await(admin, partition, OffsetSpec.earliestLocal(), 3_500);
        fixture.startTopics(List.of("drill"), true);
        assertThat(fixture.mirrors().awaitFailed(fixture.mirror(), "drill", 1, FailureCode.UPLOADED_DATA, SOON))
                .contains("offset 3001 of drill-0", "only in tiered storage");
        mirrorctl("stop", partition, "--yes");
        Records.write(fixture.destination(), partition, 1, "kept");
        assertThat(readCommitted(partition)).hasSize(6_002).endsWith("kept-0");
    }

    @Test
    void anUploadedTailIsNotTruncatedWhileItIsStillLocal() {
        MirrorFixture retaining = MirrorFixture.between(
                CLUSTERS,
                "retaining",
                fixture.source(),
                fixture.site(),
                Map.of("topic.config.remote.storage.enable", "true", "topic.config.segment.bytes", "1048576"));
        TopicPartition partition = new TopicPartition("retained", 0);
        List<String> topics = List.of("retained");
        Records.create(fixture.source(), "retained", 1, 1);
        Records.write(fixture.source(), partition, 10, "common");
        retaining.startTopics(topics);
        retaining.awaitMirrored(topics);
        stop(retaining, topics);
        Records.write(fixture.destination(), partition, 3_000, 1_000);
        TieredBrokers.await(admin, partition, OffsetSpec.latestTiered(), 500);

        retaining.startTopics(topics, true);
        assertThat(fixture.mirrors().awaitFailed("retaining", "retained", 1, FailureCode.UPLOADED_DATA, SOON))
                .contains("truncation of retained-0 at 10", "nothing was removed");
        stop(retaining, topics);
        Records.write(fixture.destination(), partition, 1, "kept");
        assertThat(readCommitted(partition)).hasSize(3_011).endsWith("kept-0");
    }

    private static void stop(MirrorFixture mirror, List<String> topics) {
        mirror.mirrors().request(mirror.mirror(), topics, Desired.STOPPED);
        mirror.mirrors().awaitState(mirror.mirror(), topics.get(0), 1, StateName.STOPPED, SOON);
    }

    private static void mirror(TopicPartition partition) {
        fixture.startTopics(List.of(partition.topic()));
        fixture.awaitMirrored(List.of(partition.topic()));
    }

    private static void failOver(TopicPartition partition) {
        mirrorctl("failover", partition, "--yes");
    }

    private static String mirrorctl(String command, TopicPartition partition, String... flags) {
        List<String> arguments = new ArrayList<>(List.of(command, fixture.mirror(), "--topics", partition.topic()));
        arguments.addAll(List.of(flags));
        Console console = Console.at(fixture.destination(), arguments.toArray(String[]::new));
        assertThat(console.exitCode())
                .as(() -> console.out() + console.err() + fixture.daemonLogs())
                .isZero();
        return console.out();
    }

    /** Aborts every third transaction; some span two segments. Returns the committed values. */
    private static List<String> writeTransactions(TopicPartition partition) {
        Map<String, Object> configs = new HashMap<>(fixture.source().client());
        configs.put("transactional.id", "writer");
        List<String> committed = new ArrayList<>();
        try (var producer = new KafkaProducer<>(configs, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            for (int transaction = 0; transaction < 15; transaction++) {
                List<String> values = new ArrayList<>();
                producer.beginTransaction();
                for (int i = 0; i < 20; i++) {
                    String value = transaction + "-" + i;
                    values.add(value);
                    var _ = producer.send(new ProducerRecord<>(partition.topic(), value + PADDING));
                }
                producer.flush();
                if (transaction % 3 == 1) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                    committed.addAll(values);
                }
            }
        }
        return committed;
    }

    private static int addFollower(TopicPartition partition) throws Exception {
        int leader = fixture.destinationLeader(partition).id();
        int follower = fixture.destination().brokers().stream()
                .map(KafkaNode::id)
                .filter(id -> id != leader)
                .findFirst()
                .orElseThrow();
        admin.alterPartitionReassignments(
                        Map.of(partition, Optional.of(new NewPartitionReassignment(List.of(leader, follower)))))
                .all()
                .get();
        assertThat(Poll.until(
                        SOON,
                        () -> admin.listPartitionReassignments(Set.of(partition))
                                .reassignments()
                                .toCompletionStage()
                                .toCompletableFuture()
                                .join()
                                .isEmpty()))
                .as("the new follower is in sync")
                .isTrue();
        return follower;
    }

    private static List<String> readCommitted(TopicPartition partition) {
        List<String> values = new ArrayList<>();
        try (Places places = new Places(fixture.destination());
                KafkaConsumer<byte[], byte[]> consumer =
                        places.consumer("reader", "isolation.level", "read_committed", "auto.offset.reset", "none")) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = TieredBrokers.offset(admin, partition, OffsetSpec.latest());
            assertThat(Poll.until(SOON, () -> {
                        consumer.poll(Duration.ofMillis(200))
                                .forEach(record ->
                                        values.add(new String(record.value(), StandardCharsets.UTF_8).trim()));
                        return consumer.position(partition) >= end;
                    }))
                    .isTrue();
        }
        return values;
    }
}
