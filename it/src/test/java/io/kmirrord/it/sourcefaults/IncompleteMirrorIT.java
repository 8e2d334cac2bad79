// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.sourcefaults;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Places;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.AbstractMap.SimpleEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A mirror topic whose records differ from the source's, after an outage of the mirror or of its own brokers, is detected. */
@Tag("sources")
class IncompleteMirrorIT {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final String STRICT = MirrorFixture.MIRROR;
    private static final String BY_ITSELF = "by-itself";

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static KafkaCluster source;
    private static MirrorFixture fixture;

    @BeforeAll
    static void start() {
        fixture = MirrorFixture.start(
                CLUSTERS,
                KafkaCluster.builder().brokers(1).property("log.cleaner.backoff.ms", "300"),
                // The last release that deletes segments by an empty time index.
                KafkaCluster.builder()
                        .version("4.3.1")
                        .brokers(1)
                        .property("log.initial.task.delay.ms", "500")
                        .property("log.retention.check.interval.ms", "500"),
                List.of(),
                Map.of("groups.sync.interval.ms", "300"));
        source = fixture.source();
    }

    @Test
    void aLostLogStartIsReportedAndNoGroupIsMovedPastTheMissingRecords() throws Exception {
        String topic = "history";
        TopicPartition partition = new TopicPartition(topic, 0);
        Records.create(source, new NewTopic(topic, 1, (short) 1).configs(Map.of("segment.bytes", "1048576")));
        for (int i = 0; i < 40; i++) {
            Records.write(source, partition, 1, 100_000);
        }
        fixture.startTopics(List.of(topic));
        fixture.awaitMirrored(List.of(topic));
        KafkaNode broker = fixture.destination().brokers().get(0);
        broker.stop();
        emptyTimeIndexes(broker.logDirs().get(0).resolve(partition.toString()));
        broker.start();
        assertThat(Poll.until(
                        SOON,
                        () -> fixture.destinationOffsets()
                                .find(partition)
                                .filter(offsets -> offsets.logStart() > 5)
                                .isPresent()))
                .as("the broker deletes segments that retention would keep")
                .isTrue();
        try (Places there = new Places(source);
                Places here = new Places(fixture.destination())) {
            there.commit("reader", partition, 5);
            assertThat(Poll.until(SOON, () -> here.offset("reader", partition) == 5))
                    .as(() -> "reader is at " + here.of("reader", partition))
                    .isTrue();
        }
        assertThat(Poll.until(SOON, () -> fixture.notSynced().contains("BEGINNING_LOST")))
                .as(fixture::notSynced)
                .isTrue();

        mirrorctl("stop", STRICT, "--topics", topic);
        fixture.destinationOffsets().admin().deleteTopics(List.of(topic)).all().get();
        mirrorctl("start", STRICT, "--topics", topic);
        fixture.awaitMirrored(List.of(topic));
        assertThat(fixture.destinationOffsets().require(partition))
                .isEqualTo(fixture.sourceOffsets().require(partition));
    }

    /** Simulates the state that a power loss after a clean shutdown can leave. */
    private static void emptyTimeIndexes(Path log) throws IOException {
        try (DirectoryStream<Path> indexes = Files.newDirectoryStream(log, "*.timeindex")) {
            for (Path index : indexes) {
                try (RandomAccessFile file = new RandomAccessFile(index.toFile(), "rw")) {
                    file.setLength(0);
                    file.setLength(10_485_756);
                }
            }
        }
    }

    private static void mirrorctl(String... arguments) {
        Console run = Console.at(fixture.destination(), arguments);
        assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    }

    @Test
    void keysDeletedDuringAnOutageOrAPauseAreDeletedOnTheDestinationToo() {
        fixture.mirrors()
                .define(
                        BY_ITSELF,
                        Map.of(
                                "source.bootstrap.servers",
                                source.bootstrapServers(),
                                "replication.factor",
                                "1",
                                "on.long.pause",
                                "full-copy"));
        Map<String, String> topics = Map.of("outage", BY_ITSELF, "pause", STRICT, "in-time", STRICT);
        for (Map.Entry<String, String> topic : topics.entrySet()) {
            create(topic.getKey(), topic.getKey().equals("in-time") ? "86400000" : "1000");
            put(topic.getKey(), "deleted", "v1");
            put(topic.getKey(), "kept", "v1");
            assertThat(fixture.mirrors()
                            .start(topic.getValue(), List.of(topic.getKey()), false)
                            .done())
                    .isTrue();
            fixture.mirrors().awaitState(topic.getValue(), topic.getKey(), 1, StateName.MIRRORING, SOON);
        }
        fixture.awaitMirrored(topics.keySet());
        fixture.mirrors().request(STRICT, List.of("pause"), Desired.PAUSED);
        fixture.mirrors().awaitState(STRICT, "pause", 1, StateName.PAUSED, SOON);

        fixture.daemons().byNode().values().forEach(daemon -> daemon.kill());
        for (String topic : List.of("outage", "pause")) {
            deleteUntilNothingTellsOfIt(topic);
        }
        put("in-time", "deleted", null);
        AtomicInteger fillers = new AtomicInteger();
        assertThat(Poll.until(SOON, () -> {
                    put("in-time", "filler", "x");
                    fillers.incrementAndGet();
                    return read(source, "in-time").stream()
                                    .filter(record -> "filler".equals(record.getKey()))
                                    .count()
                            < fillers.get();
                }))
                .as("the cleaner removed records, but no tombstone")
                .isTrue();
        fixture.daemons().byNode().values().forEach(daemon -> daemon.start());

        awaitTable("outage");
        awaitTable("in-time");
        assertThat(fixture.mirrors().states(STRICT, "in-time").values())
                .as("not replicated again from scratch")
                .allSatisfy(state -> assertThat(state.memory().cuts().count()).isZero());

        fixture.mirrors().request(STRICT, List.of("pause"), Desired.MIRRORING);
        assertThat(fixture.mirrors().awaitFailed(STRICT, "pause", 1, FailureCode.LONG_PAUSE, SOON))
                .contains("delete.retention.ms was as low as 1000 on the source");
        mirrorctl("start", STRICT, "--topics", "pause", "--overwrite-local", "--timeout", "90s");
        awaitTable("pause");
    }

    private static void create(String topic, String deleteRetentionMs) {
        Records.create(
                source,
                new NewTopic(topic, 1, (short) 1)
                        .configs(Map.of(
                                "cleanup.policy", "compact",
                                "segment.ms", "500",
                                "delete.retention.ms", deleteRetentionMs,
                                "min.cleanable.dirty.ratio", "0.0001")));
    }

    private static void deleteUntilNothingTellsOfIt(String topic) {
        put(topic, "deleted", null);
        assertThat(Poll.until(SOON, () -> {
                    // A cleaner compacts only the segments that later records have rolled.
                    put(topic, "filler", "x");
                    return read(source, topic).stream().noneMatch(record -> "deleted".equals(record.getKey()));
                }))
                .as("the cleaner of the source removed key and tombstone of " + topic)
                .isTrue();
    }

    private static void put(String topic, String key, @Nullable String value) {
        try (Producer<String, String> producer = Clients.idempotent(source.bootstrapServers())) {
            // Closing the producer waits for it.
            var _ = producer.send(new ProducerRecord<>(topic, 0, key, value));
        }
    }

    private static void awaitTable(String topic) {
        Map<String, String> there = table(fixture.source(), topic);
        assertThat(Poll.until(SOON, () -> there.equals(table(fixture.destination(), topic))))
                .as("source %s, destination %s", there, table(fixture.destination(), topic))
                .isTrue();
    }

    private static Map<String, String> table(KafkaCluster cluster, String topic) {
        Map<String, String> table = new TreeMap<>();
        for (Map.Entry<String, String> record : read(cluster, topic)) {
            if (record.getValue() == null) {
                table.remove(record.getKey());
            } else {
                table.put(record.getKey(), record.getValue());
            }
        }
        return table;
    }

    private static List<Map.Entry<String, String>> read(KafkaCluster cluster, String topic) {
        Map<String, Object> config =
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "auto.offset.reset", "earliest");
        TopicPartition partition = new TopicPartition(topic, 0);
        List<Map.Entry<String, String>> all = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = Objects.requireNonNull(
                    consumer.endOffsets(List.of(partition)).get(partition));
            assertThat(Poll.until(SOON, () -> {
                        consumer.poll(Duration.ofMillis(200))
                                .forEach(record -> all.add(new SimpleEntry<>(record.key(), record.value())));
                        return consumer.position(partition) >= end;
                    }))
                    .as("%s is read to its end", topic)
                    .isTrue();
        }
        return all;
    }
}
