// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.ToolRun;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Debian's old Kafka clients read across the mark as they read across a transaction marker. */
@Tag("versions")
final class OldClientsIT {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final String GOPATH = "/usr/share/gocode";
    private static final long COMMIT_MARKER = 1;
    private static final long MARK = 120;
    private static final long END = 169;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static MirrorFixture fixture;

    @BeforeAll
    static void failOver() throws Exception {
        assumeTrue(
                Files.isDirectory(Path.of(GOPATH, "src/github.com/Shopify/sarama"))
                        && Files.isDirectory(Path.of("/usr/lib/python3/dist-packages/kafka")),
                "install golang-go, golang-github-shopify-sarama-dev and python3-kafka to run this test");
        fixture = MirrorFixture.start(CLUSTERS, KafkaCluster.builder(), KafkaCluster.builder(), List.of(), Map.of());
        Records.create(fixture.source(), ORDERS.topic(), 1, 1);
        commitOneRecord();
        Records.write(fixture.source(), ORDERS, 118, "before");
        fixture.startTopics(List.of(ORDERS.topic()));
        fixture.awaitMirrored(List.of(ORDERS.topic()));
        Console failover =
                Console.at(fixture.destination(), "failover", fixture.mirror(), "--offset-gap", "0", "--yes");
        assertThat(failover.exitCode()).as(failover.out() + failover.err()).isZero();
        Records.write(fixture.destination(), ORDERS, 48, "after");
    }

    private static void commitOneRecord() throws Exception {
        Map<String, Object> configs = new HashMap<>(fixture.source().client());
        configs.put("transactional.id", "one");
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(configs, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(ORDERS.topic(), "committed")).get();
            producer.commitTransaction();
        }
        assertThat(Poll.until(
                        Duration.ofSeconds(60),
                        () -> fixture.sourceOffsets().require(ORDERS).highWatermark() > COMMIT_MARKER))
                .isTrue();
    }

    private static List<Long> offsets(ToolRun run) {
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out().lines().map(Long::valueOf).toList();
    }

    @Test
    void saramaDeliversEveryRecordAndNoControlRecord() throws Exception {
        ToolRun run = ToolRun.program(
                "env",
                "GO111MODULE=off",
                "CGO_ENABLED=0",
                "GOPATH=" + GOPATH,
                "go",
                "run",
                "src/test/old-clients/consume.go",
                fixture.destination().bootstrapServers(),
                ORDERS.topic(),
                Long.toString(END));
        assertThat(offsets(run))
                .isEqualTo(LongStream.range(0, END)
                        .filter(offset -> offset != COMMIT_MARKER && offset != MARK)
                        .boxed()
                        .toList());
    }

    /** Version 2.0.2 delivers every control record as a message. */
    @Test
    void kafkaPythonDeliversEveryRecordAndTreatsTheMarkLikeATransactionMarker() throws Exception {
        List<Long> offsets = offsets(ToolRun.program(
                "/usr/bin/python3",
                "src/test/old-clients/consume.py",
                fixture.destination().bootstrapServers(),
                ORDERS.topic(),
                Long.toString(END)));
        boolean deliversMarkers = offsets.contains(COMMIT_MARKER);
        assertThat(offsets)
                .isEqualTo(LongStream.range(0, END)
                        .filter(offset -> deliversMarkers || (offset != COMMIT_MARKER && offset != MARK))
                        .boxed()
                        .toList());
    }
}
