// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.sourcefaults;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.LogBytes;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The source removes the last mirrored leader epoch by compaction and then moves its replica (hazards.md#compacted-epoch). */
@Tag("sources")
final class CompactedEpochIT {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final List<String> TOPICS = List.of("paused", "drilled");
    private static final long SEGMENT_MS = 1_000;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static MirrorFixture fixture;
    private static long timestampMs = System.currentTimeMillis() - 100 * SEGMENT_MS;

    @BeforeAll
    static void compactAndMove() throws Exception {
        fixture = MirrorFixture.start(
                CLUSTERS,
                KafkaCluster.builder().brokers(2).property("log.cleaner.backoff.ms", "200"),
                KafkaCluster.builder().brokers(1),
                List.of(),
                Map.of());
        for (String topic : TOPICS) {
            Records.create(
                    fixture.source(),
                    new NewTopic(topic, Map.of(0, List.of(1)))
                            .configs(Map.of(
                                    "cleanup.policy",
                                    "compact",
                                    "segment.ms",
                                    Long.toString(SEGMENT_MS),
                                    "min.cleanable.dirty.ratio",
                                    "0")));
        }
        write("kept");
        moveTo(2);
        write("replaced");
        fixture.startTopics(TOPICS);
        fixture.awaitMirrored(TOPICS);
        request("paused", Desired.PAUSED, StateName.PAUSED);
        request("drilled", Desired.STOPPED, StateName.STOPPED);

        moveTo(1);
        write("replaced");
        write("active");
        for (String topic : TOPICS) {
            assertThat(Poll.until(
                            SOON, () -> offsets(fixture.source().node(1), topic).equals(List.of(0L, 2L, 3L))))
                    .as("%s is compacted", topic)
                    .isTrue();
        }
        moveTo(2);
    }

    /** Each record rolls a segment. The cleaner would keep the last batch of an idempotent producer. */
    private static void write(String key) throws Exception {
        timestampMs += 2 * SEGMENT_MS;
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", fixture.source().bootstrapServers(), "enable.idempotence", false),
                new StringSerializer(),
                new StringSerializer())) {
            for (String topic : TOPICS) {
                producer.send(new ProducerRecord<>(topic, 0, timestampMs, key, "value"))
                        .get();
            }
        }
    }

    private static void moveTo(int broker) throws Exception {
        for (String topic : TOPICS) {
            fixture.sourceOffsets()
                    .admin()
                    .alterPartitionReassignments(Map.of(
                            new TopicPartition(topic, 0), Optional.of(new NewPartitionReassignment(List.of(broker)))))
                    .all()
                    .get();
        }
        Path former = fixture.source().node(3 - broker).logDirs().get(0);
        assertThat(Poll.until(
                        SOON, () -> TOPICS.stream().noneMatch(topic -> Files.exists(former.resolve(topic + "-0")))))
                .isTrue();
    }

    private static void request(String topic, Desired desired, StateName state) {
        fixture.mirrors().request(fixture.mirror(), List.of(topic), desired);
        fixture.mirrors().awaitState(fixture.mirror(), topic, 1, state, SOON);
    }

    private static List<Long> offsets(KafkaNode node, String topic) {
        return LogBytes.batches(node, new TopicPartition(topic, 0)).stream()
                .map(batch -> batch.header().baseOffset())
                .toList();
    }

    private static void requireCaughtUpWithoutTruncation(String topic) {
        fixture.awaitMirrored(List.of(topic));
        assertThat(fixture.mirrors().states(fixture.mirror(), topic).values())
                .singleElement()
                .satisfies(state -> {
                    assertThat(state.state()).isEqualTo(StateName.MIRRORING);
                    assertThat(state.memory().cuts().newest())
                            .as("only the mark is truncated")
                            .noneMatch(cut -> cut.from() < 2);
                });
    }

    @Test
    void aPausedPartitionResumes() {
        fixture.mirrors().request(fixture.mirror(), List.of("paused"), Desired.MIRRORING);
        requireCaughtUpWithoutTruncation("paused");
    }

    @Test
    void aStartAfterADrillKeepsTheMirroredRecords() {
        fixture.startTopics(List.of("drilled"));
        requireCaughtUpWithoutTruncation("drilled");
    }
}
