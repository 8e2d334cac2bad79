// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.groups;

import static io.kmirrord.it.fixture.AdminAnswers.answer;
import static io.kmirrord.it.fixture.Tour.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Leaders;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Places;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Sites;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.DaemonProcess;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The sync makes no group skip records. The destination has three brokers, and its offsets topic has one replica. */
@Tag("sync")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class GroupSafetyIT {
    private static final String OFFSETS = "__consumer_offsets";
    private static final int OFFSETS_PARTITIONS = 6;
    private static final List<String> TOPICS = List.of("input", "output", "both", "gap");
    private static final Duration POLL = Duration.ofMillis(100);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static MirrorFixture fixture;
    private static Places source;
    private static Places destination;

    @BeforeAll
    static void start() {
        fixture = MirrorFixture.start(
                CLUSTERS,
                Sites.oneBroker(),
                Sites.destination()
                        .property("offsets.topic.replication.factor", "1")
                        .property("offsets.topic.num.partitions", Integer.toString(OFFSETS_PARTITIONS)),
                List.of(),
                Map.of("groups.sync.interval.ms", "1000"));
        source = CLUSTERS.manage(new Places(fixture.source()));
        destination = CLUSTERS.manage(new Places(fixture.destination()));
        for (String topic : TOPICS) {
            Records.create(fixture.source(), topic, 1, 1);
            write(topic, 10);
            source.commit(topic, first(topic), 5);
        }
        fixture.startTopics(TOPICS);
        fixture.awaitMirrored(TOPICS);
        TOPICS.forEach(topic -> awaitOffset(topic, topic, 5));
    }

    private static TopicPartition first(String topic) {
        return new TopicPartition(topic, 0);
    }

    private static void write(String topic, int records) {
        Records.write(fixture.source(), topic, 1, records);
    }

    private static void awaitOffset(String group, String topic, long offset) {
        soon().untilAsserted(() -> assertThat(destination.offset(group, first(topic)))
                .as(fixture::notSynced)
                .isEqualTo(offset));
    }

    private static String run(int exitCode, String verb, String... options) {
        String[] words = new String[options.length + 2];
        words[0] = verb;
        words[1] = fixture.mirror();
        System.arraycopy(options, 0, words, 2, options.length);
        Console done = Console.at(fixture.destination(), words);
        assertThat(done.exitCode()).as(done.out() + done.err()).isEqualTo(exitCode);
        return done.out() + done.err();
    }

    private static int coordinator() {
        return Objects.requireNonNull(
                fixture.mirrors().topic().leaders().join().get(StatePartitions.of(fixture.mirror())));
    }

    /** Joins the topic's group on the destination, reads a number of records, commits and leaves. */
    private static void consume(String topic, int records) {
        AtomicInteger read = new AtomicInteger();
        try (KafkaConsumer<byte[], byte[]> consumer = destination.consumer(topic)) {
            consumer.subscribe(List.of(topic));
            soon().pollInSameThread()
                    .until(() -> read.addAndGet(consumer.poll(POLL).count()) >= records);
            consumer.commitSync();
        }
        assertThat(read).hasValue(records);
    }

    @Test
    @Order(1)
    void anInputOffsetWaitsForItsOutput() {
        Leaders leaders = new Leaders(fixture.destinationOffsets().admin());
        while (fixture.destinationLeader(first("output")).id() == coordinator()) {
            leaders.moveOn(first("output"));
        }
        write("output", 1);
        fixture.awaitMirrored(TOPICS);
        DaemonProcess daemon = fixture.actingDaemon(first("output"));
        daemon.pause();
        try {
            write("output", 5);
            source.commit("input", first("input"), 10);
            run(0, "sync");
            assertThat(destination.offset("input", first("input"))).isEqualTo(5);
            soon().untilAsserted(() -> assertThat(fixture.notSynced()).contains("topic output", "AWAITS_RECORDS"));
        } finally {
            daemon.resume();
        }
        awaitOffset("input", "input", 10);
    }

    @Test
    @Order(2)
    void aGroupOnBothClustersReadsEveryRecordAndItsPromotionNeedsConfirmation() {
        consume("both", 5);
        write("both", 20);
        source.commit("both", first("both"), 30);
        fixture.awaitMirrored(TOPICS);
        run(0, "sync");
        assertThat(fixture.notSynced()).contains("GROUP_ON_BOTH", "--delete-offsets --group both --topic both");
        consume("both", 20);

        answer(destination
                .admin()
                .deleteConsumerGroupOffsets("both", Set.of(first("both")))
                .all());
        awaitOffset("both", "both", 30);
        soon().untilAsserted(() -> assertThat(fixture.notSynced()).doesNotContain("GROUP_ON_BOTH"));

        destination.commit("both", first("both"), 25);
        assertThat(run(8, "promote", "--topics", "both", "--quiet-period", "1s", "--yes"))
                .contains("group both", "--confirm-consumers");
        assertThat(run(0, "promote", "--topics", "both", "--quiet-period", "1s", "--yes", "--confirm-consumers"))
                .contains("group both");
        assertThat(destination.offset("both", first("both"))).isEqualTo(25);
    }

    @Test
    @Order(3)
    void aGroupThatReadsItsLastRecordsAfterAStopMovesPastTheGap() {
        run(0, "stop", "--topics", "gap", "--offset-gap", "1000000", "--yes");
        destination.commit("gap", first("gap"), 10);
        awaitOffset(
                "gap", "gap", fixture.destinationOffsets().require(first("gap")).highWatermark());
        assertThat(destination.offset("gap", first("gap"))).isGreaterThan(1_000_000);
    }

    @Test
    @Order(4)
    void groupsThatHaveACoordinatorAreSyncedWhileABrokerIsDown() {
        int coordinator = coordinator();
        int lost = fixture.destination().brokers().stream()
                .mapToInt(broker -> broker.id())
                .filter(id -> id != coordinator)
                .findFirst()
                .orElseThrow();
        List<String> groups =
                IntStream.range(0, 12).mapToObj(number -> "app-" + number).toList();
        List<String> served = groups.stream()
                .filter(group -> fixture.destinationLeader(
                                        new TopicPartition(OFFSETS, Utils.abs(group.hashCode()) % OFFSETS_PARTITIONS))
                                .id()
                        != lost)
                .toList();
        assertThat(served).isNotEmpty().hasSizeLessThan(groups.size());
        fixture.destination().brokers().stream()
                .filter(broker -> broker.id() == lost)
                .forEach(broker -> broker.stop());

        for (int offset : List.of(3, 7)) {
            groups.forEach(group -> source.commit(group, first("input"), offset));
            served.forEach(group -> awaitOffset(group, "input", offset));
        }
        assertThat(fixture.notSynced()).contains("its partition of __consumer_offsets has no leader");
    }
}
