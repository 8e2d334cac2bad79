// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.LogBytes;
import io.kmirrord.it.fixture.Places;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Previews, confirmations and results of starts that truncate, as an operator sees them. */
@Tag("failback")
final class DrillIT {
    private static final Duration SOON = Duration.ofSeconds(90);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static Pair.Way forth;
    private static Pair.Way back;

    @BeforeAll
    static void start() {
        Pair pair =
                Pair.start(CLUSTERS, () -> KafkaCluster.builder().property("log.cleaner.backoff.ms", "500"), Map.of());
        forth = pair.forth();
        back = pair.back();
    }

    /** Runs a command for a topic on the destination of a mirror, and returns both output streams. */
    private static String run(Pair.Way way, int exitCode, String verb, TopicPartition partition, String... options) {
        List<String> arguments = new ArrayList<>(List.of(verb.split(" ", -1)));
        arguments.addAll(List.of(way.fixture().mirror(), "--topics", partition.topic()));
        arguments.addAll(List.of(options));
        Console run = Console.at(way.destination().cluster(), arguments.toArray(String[]::new));
        assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(exitCode);
        return run.out() + run.err();
    }

    private static TopicPartition mirrored(String topic) {
        TopicPartition partition = new TopicPartition(topic, 0);
        Records.create(forth.source(), topic, 1, 1);
        Records.write(forth.source(), partition, 100, "common");
        forth.start(topic, 1);
        return partition;
    }

    /** Opens a transaction with one record, which leaves no room for a marker in a segment of 1 MiB. */
    private static KafkaProducer<String, String> openTransaction(TopicPartition partition) throws Exception {
        Map<String, Object> configs = new HashMap<>(forth.source().client());
        configs.putAll(Map.of("transactional.id", partition.topic(), "transaction.timeout.ms", 900_000));
        KafkaProducer<String, String> producer =
                new KafkaProducer<>(configs, new StringSerializer(), new StringSerializer());
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(partition.topic(), 0, "key", "v".repeat(1_048_460)))
                .get();
        return producer;
    }

    private static void awaitEnd(TopicPartition partition, long end) {
        assertThat(Poll.until(
                        SOON,
                        () -> forth.fixture()
                                        .destinationOffsets()
                                        .require(partition)
                                        .highWatermark()
                                == end))
                .isTrue();
    }

    @Test
    void thePlanFollowsTheActiveClusterThroughTwoCycles() {
        TopicPartition partition = mirrored("cycled");
        failBack(partition, forth, back);
        failBack(partition, back, forth);
        failBack(partition, forth, back);
    }

    private static void failBack(TopicPartition partition, Pair.Way stopped, Pair.Way reverse) {
        stopped.stop(partition.topic(), 1);
        Records.write(stopped.destination().cluster(), partition, 30, "production");
        Records.write(stopped.source(), partition, 12, "never replicated");
        assertThat(run(stopped, ExitCode.OK, "plan failback", partition))
                .contains("this cluster took over cycled")
                .doesNotContain("--confirm-loss");
        assertThat(run(reverse, ExitCode.OK, "plan failback", partition))
                .contains("the start would be rejected", "--confirm-loss 12");
        assertThat(run(reverse, ExitCode.OK, "start", partition, "--confirm-loss", "12"))
                .contains("records cut: 12 (");
        reverse.awaitEqual(partition.topic(), 1);
    }

    @Test
    void aDrillAfterAFailbackTruncatesTheConfirmedNumber() throws Exception {
        TopicPartition partition = mirrored("counted");
        forth.stop("counted", 1);
        back.start("counted", 1);
        back.stop("counted", 1);
        forth.start("counted", 1);
        Records.write(forth.source(), partition, 50, "after the failback");
        try (KafkaProducer<String, String> producer = openTransaction(partition)) {
            // Two marks, and the record of the transaction.
            awaitEnd(partition, 153);
            forth.stop("counted", 1);
            producer.commitTransaction();
        }
        Records.write(forth.destination().cluster(), partition, 7, "drill");
        assertThat(run(forth, ExitCode.REFUSED, "start", partition))
                .contains("plan failback", "Only after a drill, confirm with --confirm-loss 7");
        assertThat(forth.fixture().daemonLogs()).doesNotContain("--confirm-loss");
        assertThat(run(forth, ExitCode.OK, "start", partition, "--confirm-loss", "7"))
                .contains("records cut: 7 (");
        forth.requireSaved("counted", 1, 153, 7);
        forth.awaitEqual("counted", 1);
    }

    @Test
    void aConsumerThatPassedTheMarkBlocksTheStartUntilItIsStopped() {
        TopicPartition partition = mirrored("consumed");
        try (Places places = new Places(forth.destination().cluster());
                KafkaConsumer<byte[], byte[]> consumer = places.consumer("reader", "auto.offset.reset", "earliest")) {
            forth.stop("consumed", 1);
            consumer.subscribe(List.of("consumed"));
            assertThat(Poll.until(SOON, () -> {
                        consumer.poll(Duration.ofMillis(100));
                        return !consumer.assignment().isEmpty() && consumer.position(partition) == 101;
                    }))
                    .isTrue();
            assertThat(run(forth, ExitCode.REFUSED, "start", partition))
                    .contains("groups with active members: reader", "--confirm-consumers");
            assertThat(run(forth, ExitCode.OK, "start", partition, "--dry-run", "--confirm-consumers"))
                    .contains("would start consumed");
            consumer.commitSync();
        }
        assertThat(run(forth, ExitCode.OK, "start", partition)).contains("groups past the truncation offset: reader");
    }

    private static TopicPartition compacted(String topic) {
        Records.create(
                forth.source(),
                new NewTopic(topic, 1, (short) 1)
                        .configs(Map.of(
                                "cleanup.policy",
                                "compact",
                                "segment.bytes",
                                "1048576",
                                "segment.ms",
                                "600000",
                                "min.cleanable.dirty.ratio",
                                "0.01")));
        forth.fixture().startTopics(List.of(topic));
        return new TopicPartition(topic, 0);
    }

    private static void awaitCleanedTo(TopicPartition partition, long offset) {
        Path file =
                forth.fixture().destinationLeader(partition).logDirs().get(0).resolve("cleaner-offset-checkpoint");
        assertThat(Poll.until(SOON, () -> lines(file).contains(partition.topic() + " 0 " + offset)))
                .as(() -> lines(file).toString())
                .isTrue();
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The cleaner stops exactly at the truncation offset, having removed the record as aborted. The source commits it. */
    @Test
    void aTransactionThatTheCleanerRemovedIsReplicatedAgain() throws Exception {
        TopicPartition partition = compacted("reopened");
        try (KafkaProducer<String, String> producer = openTransaction(partition)) {
            awaitEnd(partition, 1);
            forth.stop("reopened", 1);
            awaitCleanedTo(partition, 1);
            producer.commitTransaction();
        }
        assertThat(firstBatchRecords(partition)).isZero();
        assertThat(run(forth, ExitCode.REFUSED, "start", partition))
                .contains("removes a transaction marker", "pass --overwrite-local");
        run(forth, ExitCode.OK, "start", partition, "--overwrite-local");
        awaitEnd(partition, 2);
        assertThat(firstBatchRecords(partition)).isOne();
    }

    private static int firstBatchRecords(TopicPartition partition) {
        return LogBytes.batches(forth.fixture().destinationLeader(partition), partition).stream()
                .filter(batch -> batch.header().baseOffset() == 0)
                .mapToInt(batch -> batch.header().recordCount())
                .sum();
    }

    @Test
    void aCompactedTopicWithoutAnOpenTransactionIsOnlyTruncated() {
        TopicPartition partition = compacted("closed");
        long hourAgo = System.currentTimeMillis() - Duration.ofHours(1).toMillis();
        Records.write(forth.source(), List.of(new ProducerRecord<>("closed", 0, hourAgo, new byte[1], new byte[1])));
        awaitEnd(partition, 1);
        forth.stop("closed", 1);
        // A state log gets no mark, so a client's record rolls the segment.
        Records.write(forth.fixture().destination(), List.of(new ProducerRecord<>("closed", new byte[1], new byte[1])));
        awaitCleanedTo(partition, 1);
        assertThat(run(forth, ExitCode.OK, "start", partition, "--confirm-loss", "1"))
                .contains("records cut: 1 (");
        awaitEnd(partition, 1);
    }
}
