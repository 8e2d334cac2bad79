// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.tiered;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Places;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.TopicSettings;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A source whose records are in remote storage is read like any other, into a destination without tiered storage. */
@Tag("versions")
class TieredStorageIT {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final int RECORDS = 8_000;
    private static final int BYTES = 1_000;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @TempDir
    static Path remote;

    private static MirrorFixture fixture;
    private static Admin there;
    private static TopicSettings here;

    @BeforeAll
    static void start() {
        fixture = MirrorFixture.start(
                CLUSTERS,
                TieredBrokers.of(remote.resolve("source")),
                KafkaCluster.builder().brokers(1),
                List.of(),
                Map.of("configs.sync.interval.ms", "300"));
        KafkaCluster source = fixture.source();
        there = CLUSTERS.manage(new Places(source)).admin();
        here = CLUSTERS.manage(new TopicSettings(fixture.destination()));
    }

    private static long first(TopicPartition partition, OffsetSpec spec) throws Exception {
        return there.listOffsets(Map.of(partition, spec))
                .partitionResult(partition)
                .get()
                .offset();
    }

    @Test
    void recordsInTheSourcesRemoteStorageAreReplicatedFromTheFirstOffset() throws Exception {
        TopicPartition partition = new TopicPartition("cold", 0);
        Records.create(
                fixture.source(),
                new NewTopic("cold", 1, (short) 1)
                        .configs(Map.of(
                                "remote.storage.enable",
                                "true",
                                "segment.bytes",
                                "1048576",
                                "local.retention.bytes",
                                "1")));
        Records.write(fixture.source(), partition, RECORDS, BYTES);
        assertThat(Poll.until(SOON, () -> localStart(partition) > 0))
                .as("segments are in remote storage alone")
                .isTrue();
        assertThat(first(partition, OffsetSpec.earliest())).isZero();
        fixture.startTopics(List.of("cold"));
        fixture.awaitMirrored(List.of("cold"));
        Records.write(fixture.source(), partition, 10, BYTES);
        fixture.awaitMirrored(List.of("cold"));
        assertThat(here.own("cold")).doesNotContainKey("remote.storage.enable").containsKey("segment.bytes");
        List<String> copied = read(fixture.destination(), partition);
        assertThat(copied).hasSize(RECORDS + 10).isEqualTo(read(fixture.source(), partition));
    }

    private static long localStart(TopicPartition partition) {
        try {
            return first(partition, OffsetSpec.earliestLocal());
        } catch (Exception e) {
            throw new AssertionError("the local start is not reported", e);
        }
    }

    private static List<String> read(KafkaCluster cluster, TopicPartition partition) {
        List<String> records = new ArrayList<>();
        try (Places places = new Places(cluster);
                KafkaConsumer<byte[], byte[]> consumer = places.consumer("reader", "auto.offset.reset", "earliest")) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = Objects.requireNonNull(
                    consumer.endOffsets(List.of(partition)).get(partition));
            assertThat(Poll.until(SOON, () -> {
                        consumer.poll(Duration.ofMillis(200))
                                .forEach(record -> records.add(record.offset() + " " + record.timestamp() + " "
                                        + record.leaderEpoch() + " "
                                        + new String(record.value(), StandardCharsets.UTF_8)));
                        return consumer.position(partition) >= end;
                    }))
                    .isTrue();
        }
        return records;
    }

    @Test
    void aDestinationWithoutTieredStorageRejectsTheSetting() {
        MirrorFixture tiered = MirrorFixture.between(
                CLUSTERS,
                "tiered",
                fixture.source(),
                fixture.site(),
                Map.of("topic.config.remote.storage.enable", "true"));
        Records.create(fixture.source(), "hot", 1, 1);
        Console start = Console.at(fixture.destination(), "start", tiered.mirror(), "--topics", "hot");
        assertThat(start.exitCode()).isNotZero();
        assertThat(start.out() + start.err()).contains("remote.log.storage.system.enable=true on all brokers");
    }
}
