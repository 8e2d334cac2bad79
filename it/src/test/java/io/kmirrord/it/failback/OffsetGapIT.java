// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.Leaders;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.ShareGroups;
import io.kmirrord.it.fixture.ToolRun;
import io.kmirrord.it.fixture.TopicSettings;
import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.statemachine.OffsetGaps;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.Versions;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.DaemonProcess;
import io.kmirrord.testkit.mirror.Release;
import io.kmirrord.testkit.process.Poll;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Failovers with the largest offset gap, so that the second overflows a segment's index. The tests build on each other. */
@Tag("failback")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class OffsetGapIT {
    private static final long GAP = OffsetGaps.MAX;
    private static final Duration SOON = Duration.ofSeconds(90);
    /** The second partition of each topic stays empty. */
    private static final TopicPartition EVENTS = new TopicPartition("g-events", 0);

    private static final TopicPartition TABLE = new TopicPartition("g-table", 0);
    private static final TopicPartition STATE_LOG = new TopicPartition("g-history", 0);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static TwoSites sites;
    private static KafkaCluster west;
    private static KafkaCluster east;

    @BeforeAll
    static void mirror() throws Exception {
        sites = TwoSites.start(
                CLUSTERS,
                KafkaCluster.builder().version(Versions.DESTINATIONS.get(0)),
                KafkaCluster.builder()
                        .brokers(3)
                        .property("default.replication.factor", "3")
                        .property("log.cleaner.backoff.ms", "500")
                        .property("log.retention.check.interval.ms", "1000"));
        west = sites.cluster("west");
        east = sites.cluster("east");
        Records.create(west, EVENTS.topic(), 2, 1);
        // Its tombstones expire before the failback, which must not mistake the gap for removed ones.
        Records.create(
                west,
                new NewTopic(TABLE.topic(), 2, (short) 1)
                        .configs(Map.of("cleanup.policy", "compact", "delete.retention.ms", "1")));
        Records.create(west, new NewTopic(STATE_LOG.topic(), 1, (short) 1).configs(Map.of("retention.ms", "-1")));
        Records.write(west, EVENTS, 500, "old");
        Records.write(west, STATE_LOG, 1, "old");
        update(west, "old");
        admin("west")
                .alterConsumerGroupOffsets("readers", Map.of(EVENTS, new OffsetAndMetadata(400)))
                .all()
                .get();
        sites.run(
                ExitCode.OK,
                "--cluster east create west --source west --topics g-.* --set on.long.pause=fail --set groups.exclude=workers"
                        + " --set consistent.failover=false --set failover.offset.gap="
                        + GAP);
        sites.run(ExitCode.OK, "--cluster east start west");
        awaitEqualEnds();
    }

    private static Admin admin(String cluster) {
        return sites.site(cluster).offsets().admin();
    }

    private static long end(String cluster, TopicPartition partition) {
        return sites.site(cluster).offsets().require(partition).highWatermark();
    }

    private static long committed(String cluster) throws Exception {
        return Objects.requireNonNull(admin(cluster)
                        .listConsumerGroupOffsets("readers")
                        .partitionsToOffsetAndMetadata()
                        .get()
                        .get(EVENTS))
                .offset();
    }

    private static void update(KafkaCluster cluster, String value) {
        Records.write(
                cluster,
                List.of(new ProducerRecord<>(TABLE.topic(), 0, new byte[1], value.getBytes(StandardCharsets.UTF_8))));
    }

    private static void awaitEqualEnds() {
        List<String> topics = List.of(EVENTS.topic(), TABLE.topic(), STATE_LOG.topic());
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(sites.site("east").offsets().of(topics))
                        .hasSize(5)
                        .isEqualTo(sites.site("west").offsets().of(topics)));
    }

    /** Returns a consumer that restores a checkpoint, and fails if that is out of range. */
    private static KafkaConsumer<String, String> restored(KafkaCluster cluster, long offset) {
        KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        cluster.bootstrapServers(),
                        "auto.offset.reset",
                        "none",
                        "isolation.level",
                        "read_committed"),
                new StringDeserializer(),
                new StringDeserializer());
        consumer.assign(List.of(EVENTS));
        consumer.seek(EVENTS, offset);
        return consumer;
    }

    private static List<String> readTo(KafkaConsumer<String, String> consumer, long end) {
        List<String> values = new ArrayList<>();
        assertThat(Poll.until(SOON, () -> {
                    consumer.poll(Duration.ofMillis(200)).forEach(record -> values.add(record.value()));
                    return consumer.position(EVENTS) >= end;
                }))
                .as("reaches offset %d", end)
                .isTrue();
        return values;
    }

    private static List<String> readFrom(String cluster, long offset) {
        try (KafkaConsumer<String, String> consumer = restored(sites.cluster(cluster), offset)) {
            return readTo(consumer, end(cluster, EVENTS));
        }
    }

    @Test
    @Order(1)
    void theEndOfADrillRemovesTheGapWithoutCountingIt() {
        sites.run(ExitCode.OK, "--cluster east failover west --topics g-events --drill --offset-gap 1000000000 --yes");
        assertThat(end("east", EVENTS)).isEqualTo(1_000_000_501);
        Records.write(east, EVENTS, 1, "drill");

        assertThat(sites.run(ExitCode.OK, "--cluster east end-drill west --yes"))
                .contains("records cut: 1 (");
        awaitEqualEnds();
    }

    @Test
    @Order(2)
    void aCheckpointAmongTheLostRecordsSkipsNoNewRecord() throws Exception {
        sites.run(ExitCode.OK, "--cluster east sync west");
        sites.run(ExitCode.OK, "--cluster east pause west");
        Records.write(west, EVENTS, 300, "lost");

        assertThat(sites.run(ExitCode.OK, "--cluster east failover west --yes"))
                .contains("offset gap: " + GAP, "without the mark: g-history-0")
                .doesNotContain("transactions aborted");

        assertThat(end("east", STATE_LOG)).isOne();
        assertThat(committed("east")).isEqualTo(400);
        try (KafkaConsumer<String, String> early = restored(east, 800)) {
            assertThat(readTo(early, GAP + 501)).isEmpty();
            Records.write(east, EVENTS, 400, "new");
            assertThat(readTo(early, GAP + 901)).hasSize(400).startsWith("new-0");
        }
        assertThat(readFrom("east", 800)).hasSize(400).startsWith("new-0");
        assertThat(readFrom("east", 400)).hasSize(500).startsWith("old-400");
    }

    /** Brokers and share consumers keep an entry for each acquired offset. */
    @Test
    @Order(3)
    void aShareGroupCrossesTheGap() {
        Set<Long> offsets = new HashSet<>();
        try (ShareGroups groups = new ShareGroups(east)) {
            groups.fromTheBeginning("workers");
            try (KafkaShareConsumer<byte[], byte[]> consumer = groups.consumer("workers", EVENTS.topic())) {
                await().atMost(SOON).pollInSameThread().untilAsserted(() -> {
                    consumer.poll(Duration.ofMillis(200)).forEach(record -> offsets.add(record.offset()));
                    assertThat(offsets.size()).isEqualTo(900);
                });
            }
        }
    }

    @Test
    @Order(4)
    void aFailbackSalvagesTheLostRecordsAndReplicatesAcrossTheGap() throws Exception {
        admin("east")
                .alterConsumerGroupOffsets("readers", Map.of(EVENTS, new OffsetAndMetadata(GAP + 600)))
                .all()
                .get();

        sites.run(ExitCode.OK, "--cluster east failback west --yes --confirm-loss 300 --timeout 3m");

        awaitEqualEnds();
        sites.run(ExitCode.OK, "--cluster west verify east");
        sites.run(ExitCode.OK, "--cluster west sync east");
        assertThat(committed("west")).isEqualTo(GAP + 600);
        assertThat(readFrom("west", 800)).hasSize(400).startsWith("new-0");
        assertThat(sites.site("west").mirrors().states("east", EVENTS.topic()))
                .extractingByKey(0)
                .returns(300L, state -> state.memory().cuts().records())
                .extracting(state -> state.memory().offsetGaps().source())
                .isEqualTo(List.of(new OffsetGaps.Range(500, GAP + 500)));
    }

    @Test
    @Order(5)
    void aConsistentFailoverAddsASecondGapThatFollowersReplicate() throws Exception {
        try (Producer<String, String> producer = Clients.transactional(east.bootstrapServers(), "writer")) {
            producer.beginTransaction();
            Clients.send(producer, EVENTS.topic(), 0, "committed");
            producer.commitTransaction();
        }
        sites.run(ExitCode.OK, "--cluster west config east --set consistent.failover=true");
        await().atMost(SOON)
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> sites.run(ExitCode.OK, "--cluster west plan failover east --consistent"));

        sites.run(ExitCode.OK, "--cluster west failover east --consistent --yes");

        assertThat(end("west", EVENTS)).isEqualTo(2 * GAP + 904);
        Records.write(west, EVENTS, 1, "second");
        sites.run(ExitCode.OK, "--cluster west failback east --yes");
        awaitEqualEnds();
        sites.run(ExitCode.OK, "--cluster east verify west");
        assertThat(readFrom("east", GAP + 2_000)).containsExactly("second-0");
    }

    @Test
    @Order(6)
    void aGapWithoutTheStateTopicIsRecordedLater() throws Exception {
        for (DaemonProcess daemon : sites.site("east").daemons().byNode().values()) {
            String file = daemon.logFile()
                    .resolveSibling(daemon.name() + ".properties")
                    .toString();
            ToolRun run = ToolRun.main(
                    Release.present().classPath(),
                    "",
                    DaemonProcess.MAIN_CLASS,
                    "--failover",
                    "west",
                    "--topics",
                    EVENTS.topic(),
                    "--offset-gap",
                    Long.toString(GAP),
                    "--accept",
                    "TORN_TRANSACTIONS",
                    "--yes",
                    file);
            assertThat(run.exitCode()).as("%s", run).isIn(0, 7);
        }
        Records.write(east, EVENTS, 1, "third");

        sites.run(ExitCode.OK, "--cluster east failover west --yes");

        assertThat(sites.run("--cluster east describe west --topics g-events -o json")
                        .json()
                        .findValuesAsText("offsetGap"))
                .containsExactly("" + GAP, "" + GAP);
        assertThat(sites.run(ExitCode.REFUSED, "--cluster east start west --topics g-events"))
                .containsPattern("--confirm-loss 1\\b");
    }

    @Test
    @Order(7)
    void everyReplicaServesTheGapsAlsoAfterACrash() {
        east.node(3).kill();
        east.node(3).start();
        Leaders leaders = new Leaders(admin("east"));
        assertThat(leaders.replicas(EVENTS)).hasSize(3);
        for (int node : leaders.replicas(EVENTS)) {
            leaders.moveTo(EVENTS, node);
            assertThat(readFrom("east", 800)).hasSize(403).endsWith("committed", "second-0", "third-0");
        }
    }

    @Test
    @Order(8)
    void theCleanerAndRetentionPassTheGaps() {
        TopicSettings settings = CLUSTERS.manage(new TopicSettings(east));
        settings.set(TABLE.topic(), Map.of("segment.ms", "1", "min.cleanable.dirty.ratio", "0"));
        await().atMost(SOON).untilAsserted(() -> {
            update(east, "new");
            assertThat(Committed.records(east, TABLE.topic()))
                    .map(ConsumerRecord::value)
                    .containsOnly("new");
        });

        settings.set(EVENTS.topic(), Map.of("retention.bytes", "1"));
        await().atMost(SOON)
                .until(() -> sites.site("east").offsets().require(EVENTS).logStart() > 2 * GAP);
        assertThatThrownBy(() -> readFrom("east", 800)).isInstanceOf(OffsetOutOfRangeException.class);
        assertThat(readFrom("east", 2 * GAP + 2_000))
                .as("a gap stays for as long as the record after it")
                .containsExactly("third-0");
    }
}
