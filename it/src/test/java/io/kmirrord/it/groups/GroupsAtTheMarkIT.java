// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.groups;

import static io.kmirrord.it.fixture.AdminAnswers.answer;
import static io.kmirrord.it.fixture.Tour.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.daemon.coordinator.sync.groups.ProducerCommits;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Places;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.ShareGroups;
import io.kmirrord.it.fixture.Sites;
import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.DaemonProcess;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Groups that had read everything, through every kind of stop and back. Each topic has ten records, and a group of the same name. */
@Tag("sync")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class GroupsAtTheMarkIT {
    private static final int LMO = 10;
    private static final long GAP = 1_000_000_000;
    private static final int WIDE = 6;
    private static final Duration POLL = Duration.ofMillis(100);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static TwoSites sites;
    private static Places west;
    private static Places east;

    @BeforeAll
    static void mirror() {
        sites = TwoSites.start(
                CLUSTERS,
                KafkaCluster.builder(),
                Sites.destination()
                        .property("log.retention.check.interval.ms", "1000")
                        .property("log.initial.task.delay.ms", "1000"));
        west = CLUSTERS.manage(new Places(sites.cluster("west")));
        east = CLUSTERS.manage(new Places(sites.cluster("east")));
        for (String topic : List.of(
                "quiet", "wide", "drilled", "expired", "promoted", "switched", "rewound", "killed", "blocked")) {
            int partitions = topic.equals("wide") ? WIDE : 1;
            Records.create(sites.cluster("west"), topic, partitions, 1);
            Records.write(sites.cluster("west"), topic, partitions, LMO);
            for (int number = 0; number < partitions; number++) {
                west.commit(
                        topic, new TopicPartition(topic, number), new OffsetAndMetadata(LMO, Optional.of(0), "note"));
            }
        }
        Records.create(
                sites.cluster("west"), new NewTopic("rates", 1, (short) 1).configs(Map.of("retention.ms", "-1")));
        Records.write(sites.cluster("west"), "rates", 1, LMO);
        west.commit("rates", first("rates"), LMO);
        west.commit("lagging", first("quiet"), LMO - 1);
        onEast("create west --source west --topics quiet,wide,drilled,expired,promoted,killed,blocked,rates"
                + " --set failover.offset.gap=0 --set consistent.failover=false");
        onEast("start west");
        synced("west", "quiet", first("quiet"), LMO);
    }

    private static TopicPartition first(String topic) {
        return new TopicPartition(topic, 0);
    }

    private static String onEast(String command) {
        return sites.run(ExitCode.OK, "--cluster east " + command);
    }

    private static void synced(String mirror, String group, TopicPartition partition, long offset) {
        soon().untilAsserted(() -> {
            onEast("sync " + mirror);
            assertThat(east.offset(group, partition)).isEqualTo(offset);
        });
    }

    private static long offset(TopicPartition partition, OffsetSpec which) {
        return answer(east.admin().listOffsets(Map.of(partition, which)).partitionResult(partition))
                .offset();
    }

    /** Reads as a consumer does, which waits for pending transactional commits. */
    private static OffsetAndMetadata committed(Places cluster, String group, TopicPartition partition) {
        try (KafkaConsumer<byte[], byte[]> consumer = cluster.consumer(group)) {
            return Objects.requireNonNull(consumer.committed(Set.of(partition)).get(partition));
        }
    }

    private static void requireNoLag(TopicPartition partition, long end) {
        assertThat(offset(partition, OffsetSpec.latest())).isEqualTo(end);
        assertThat(committed(east, partition.topic(), partition)).isEqualTo(new OffsetAndMetadata(end, "note"));
    }

    /** Without a mark, the group keeps the source's commit, including its leader epoch. */
    private static void requireUnmoved(Places cluster, TopicPartition partition) {
        assertThat(offset(partition, OffsetSpec.latest())).isEqualTo(LMO);
        assertThat(committed(cluster, partition.topic(), partition))
                .isEqualTo(new OffsetAndMetadata(LMO, Optional.of(0), "note"));
    }

    private static void configure(String topic, String key, String value) {
        answer(east.admin()
                .incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.TOPIC, topic),
                        List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET))))
                .all());
    }

    private static void expire(TopicPartition partition) {
        configure(partition.topic(), "retention.ms", "1");
        soon().until(() -> offset(partition, OffsetSpec.earliest()) == offset(partition, OffsetSpec.latest()));
        configure(partition.topic(), "retention.ms", "604800000");
    }

    private static void requireReadsFiveNewRecords(String group, TopicPartition partition) {
        List<String> read = new ArrayList<>();
        long end = offset(partition, OffsetSpec.latest());
        try (KafkaConsumer<byte[], byte[]> consumer = east.consumer(group, "auto.offset.reset", "latest")) {
            consumer.assign(List.of(partition));
            soon().pollInSameThread().pollInterval(POLL).until(() -> {
                consumer.poll(POLL).forEach(record -> read.add(new String(record.value(), StandardCharsets.UTF_8)));
                return consumer.position(partition) >= end;
            });
        }
        assertThat(read).containsExactly("new-0", "new-1", "new-2", "new-3", "new-4");
    }

    @Test
    @Order(1)
    void newRecordsAreReadAfterRetentionHasDeletedTheMark() {
        TopicPartition quiet = first("quiet");
        onEast("failover west --topics quiet --yes");
        requireNoLag(quiet, LMO + 1);
        assertThat(east.offset("lagging", quiet)).isEqualTo(LMO - 1);
        expire(quiet);
        Records.write(sites.cluster("east"), quiet, 5, "new");
        requireReadsFiveNewRecords("quiet", quiet);
    }

    @Test
    @Order(2)
    void allDaemonsMoveOneGroupPastAbortMarkersAndGaps() throws Exception {
        try (Producer<String, String> open =
                        Clients.transactional(sites.cluster("west").bootstrapServers(), "open", 300_000);
                ShareGroups shares = new ShareGroups(sites.cluster("east"))) {
            shares.set("workers", new TopicPartition("wide", 1), LMO);
            open.beginTransaction();
            Clients.send(open, "wide", 0, "aborted");
            west.commit("wide", first("wide"), new OffsetAndMetadata(LMO + 1, "note"));
            synced("west", "wide", first("wide"), LMO + 1);
            assertThat(onEast("failover west --topics wide,rates --yes --offset-gap " + GAP))
                    .containsIgnoringWhitespaces(
                            "no offset gap in the state logs, which stop without the mark: rates-0");
            open.abortTransaction();
            assertThat(shares.start("workers", new TopicPartition("wide", 1))).isEqualTo(LMO + GAP + 1);
        }
        requireNoLag(first("wide"), LMO + GAP + 3);
        IntStream.range(1, WIDE).forEach(number -> requireNoLag(new TopicPartition("wide", number), LMO + GAP + 1));
        assertThat(east.offset("rates", first("rates")))
                .as("a state log has no mark")
                .isEqualTo(LMO);
    }

    /** Sarama commits the offset after its last message, which in a transactional topic is that of a marker. */
    @Test
    @Order(2)
    void aGroupAtTheLastTransactionMarkerMovesPastTheGap() throws Exception {
        TopicPartition paid = first("paid");
        Records.create(sites.cluster("west"), paid.topic(), 1, 1);
        try (Producer<String, String> payer =
                Clients.transactional(sites.cluster("west").bootstrapServers(), "payer")) {
            payer.beginTransaction();
            Clients.send(payer, paid.topic(), 0, "committed");
            payer.commitTransaction();
        }
        west.commit("sarama", paid, 1);
        west.commit("unread", paid, 0);
        onEast(
                "create payments --source west --topics paid --set groups.include=sarama,unread --set consistent.failover=false");
        onEast("start payments");
        soon().until(() -> offset(paid, OffsetSpec.latest()) == 2);
        synced("payments", "sarama", paid, 1);
        onEast("failover payments --yes");
        long end = offset(paid, OffsetSpec.latest());
        assertThat(end).isGreaterThan(1_000_000);
        soon().untilAsserted(() -> assertThat(east.offset("sarama", paid)).isEqualTo(end));
        assertThat(east.offset("unread", paid)).isZero();
    }

    @Test
    @Order(3)
    void theSourcesRecordAtLmoIsReadAfterADrillEvenIfItsMarkHasExpired() {
        List<TopicPartition> both = List.of(first("drilled"), first("expired"));
        both.forEach(partition -> east.commit("local", partition, LMO));
        onEast("failover west --topics drilled,expired --drill --yes");
        for (TopicPartition partition : both) {
            requireNoLag(partition, LMO + 1);
            assertThat(committed(east, "local", partition).offset()).isEqualTo(LMO + 1);
            Records.write(sites.cluster("west"), partition, 5, "new");
        }
        expire(first("expired"));
        onEast("end-drill west --yes");
        both.forEach(partition -> soon().until(() -> offset(partition, OffsetSpec.latest()) == LMO + 5));
        onEast("failover west --topics drilled,expired --yes");
        for (TopicPartition partition : both) {
            requireReadsFiveNewRecords(partition.topic(), partition);
            requireReadsFiveNewRecords("local", partition);
        }
    }

    @Test
    @Order(4)
    void aPromotionMovesNoGroup() {
        assertThat(onEast("promote west --topics promoted --quiet-period 1s --yes"))
                .doesNotContain("group promoted");
        requireUnmoved(east, first("promoted"));
        onEast("start west --topics promoted");
        synced("west", "promoted", first("promoted"), LMO);
    }

    @Test
    @Order(5)
    void aSwitchoverAndBackAndAFailback() {
        TopicPartition switched = first("switched");
        onEast("create planned --source west --topics switched --set failover.offset.gap=0");
        onEast("start planned");
        onEast("switchover planned --yes");
        requireUnmoved(east, switched);
        sites.run(ExitCode.OK, "--cluster west switchover east-planned --yes");
        requireUnmoved(west, switched);

        synced("planned", "switched", switched, LMO);
        onEast("failover planned --yes");
        requireNoLag(switched, LMO + 1);
        Records.write(sites.cluster("east"), switched, 5, "new");
        onEast("failback planned --yes");
        sites.run(ExitCode.OK, "--cluster west promote east-planned --quiet-period 1s --yes");
        assertThat(committed(west, "switched", switched).offset()).isEqualTo(LMO + 1);
    }

    @Test
    @Order(6)
    void aConsistentFailover() {
        onEast(
                "create whole --source west --topics rewound --set failover.offset.gap=0 --set consistent.failover=true");
        onEast("start whole");
        soon().untilAsserted(() -> onEast("plan failover whole --consistent"));
        onEast("failover whole --consistent --yes");
        requireNoLag(first("rewound"), LMO + 1);
    }

    @Test
    @Order(7)
    void aPendingCommitHidesNoEarlierCommitAndOverwritesNoLaterOne() {
        TopicPartition partition = first("quiet");
        Map<String, Map<TopicPartition, OffsetAndMetadata>> move =
                Map.of("own", Map.of(partition, new OffsetAndMetadata(11)));
        east.commit("own", partition, 12);
        try (ProducerCommits commits = new ProducerCommits(
                Map.of("bootstrap.servers", sites.cluster("east").bootstrapServers()),
                new Cluster(east.admin(), Duration.ofMinutes(1), Calls::failure),
                "test")) {
            commits.begin();
            assertThatThrownBy(() -> commits.commitIf(move, groups -> east.offset("own", partition) != 12))
                    .hasMessageContaining("cancelled");
            assertThat(committed(east, "own", partition).offset()).isEqualTo(12);
            commits.begin();
            assertThat(commits.commitIf(move, groups -> {
                        east.commit("own", partition, 13);
                        return true;
                    }))
                    .isEmpty();
            assertThat(committed(east, "own", partition).offset()).isEqualTo(13);
        }
    }

    private static Recorded stateOfKilled() {
        return Objects.requireNonNull(
                sites.site("east").mirrors().states("west", "killed").get(0));
    }

    @Test
    @Order(8)
    void coordinatorsThatCannotCommitBlockNoFailoverAndARestartedDaemonFinishesTheMove() {
        int leader = Objects.requireNonNull(
                sites.site("east").offsets().leaders(List.of("killed")).get(first("killed")));
        sites.cluster("east").node(leader % 3 + 1).stop();
        configure("__consumer_offsets", "min.insync.replicas", "3");
        onEast("failover west --topics blocked --yes");
        Records.write(sites.cluster("east"), first("blocked"), 5, "new");

        DaemonProcess daemon = sites.site("east").daemons().beside(leader);
        onEast("failover west --topics killed --yes --no-wait");
        soon().pollInterval(POLL).until(() -> stateOfKilled().mark() == LMO);
        daemon.kill();
        assertThat(stateOfKilled().state()).isEqualTo(StateName.STOPPING);
        configure("__consumer_offsets", "min.insync.replicas", "1");
        daemon.start();
        soon().until(() -> stateOfKilled().state() == StateName.STOPPED);
        requireNoLag(first("killed"), LMO + 1);
        requireReadsFiveNewRecords("blocked", first("blocked"));
    }
}
