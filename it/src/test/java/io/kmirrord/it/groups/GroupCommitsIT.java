// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.daemon.coordinator.sync.groups.AdminGroups;
import io.kmirrord.daemon.coordinator.sync.groups.CommitRefusal;
import io.kmirrord.daemon.coordinator.sync.groups.CommittedOffset;
import io.kmirrord.daemon.coordinator.sync.groups.GroupList;
import io.kmirrord.daemon.coordinator.sync.groups.GroupOffsets;
import io.kmirrord.daemon.coordinator.sync.groups.GroupScope;
import io.kmirrord.daemon.coordinator.sync.groups.GroupType;
import io.kmirrord.daemon.coordinator.sync.groups.LogRange;
import io.kmirrord.daemon.coordinator.sync.groups.OffsetParts;
import io.kmirrord.daemon.coordinator.sync.groups.ProducerCommits;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.it.fixture.Places;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Sites;
import io.kmirrord.model.permission.Role;
import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests how stock brokers treat commits of group offsets from outside the group. */
@Tag("sync")
class GroupCommitsIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static KafkaCluster cluster;
    private static Places places;

    @BeforeAll
    static void start() {
        cluster = CLUSTERS.start("three", Sites.destination().property("offsets.topic.num.partitions", "50"));
        places = CLUSTERS.manage(new Places(cluster));
        Records.create(cluster, "t", 1, 1);
        Records.write(cluster, PARTITION, 100, 10);
        places.commit("g-first", PARTITION, 1);
    }

    @AfterAll
    static void close() {
        places.close();
    }

    private static ProducerCommits commits(String id) {
        return CLUSTERS.manage(new ProducerCommits(
                Map.of("bootstrap.servers", cluster.bootstrapServers()),
                new Cluster(places.admin(), Duration.ofMinutes(1), Calls::failure),
                id));
    }

    private static Map<String, Map<TopicPartition, OffsetAndMetadata>> at(long offset, String... groups) {
        Map<String, Map<TopicPartition, OffsetAndMetadata>> commits = new HashMap<>();
        for (String group : groups) {
            commits.put(group, Map.of(PARTITION, new OffsetAndMetadata(offset, Optional.of(0), "note")));
        }
        return commits;
    }

    /** A transaction's marker is written after its producer has received the response. */
    private static void awaitCommitted(String group, long offset) {
        assertThat(Poll.until(Duration.ofSeconds(30), () -> places.offset(group, PARTITION) == offset))
                .as(() -> group + " is at " + places.of(group, PARTITION) + ", not at " + offset)
                .isTrue();
    }

    @Test
    @DisplayName("Stale group offsets: a fenced producer commits nothing more, whichever daemon fenced it")
    void aFencedHolderCommitsNothing() throws Exception {
        ProducerCommits sleeper = commits("fenced");
        sleeper.begin();
        assertThat(sleeper.commit(at(10, "g-fenced"))).isEmpty();
        awaitCommitted("g-fenced", 10);
        assertThat(places.of("g-fenced", PARTITION)).isEqualTo(new OffsetAndMetadata(10, Optional.of(0), "note"));
        try (Admin admin = cluster.admin()) {
            admin.fenceProducers(List.of("fenced")).all().get();
        }
        places.commit("g-fenced", PARTITION, 50);
        assertThatThrownBy(() -> sleeper.commit(at(11, "g-fenced"))).isNotNull();
        assertThat(sleeper.holds()).isFalse();
        assertThat(places.offset("g-fenced", PARTITION)).isEqualTo(50);
        sleeper.begin();
        ProducerCommits next = commits("fenced");
        next.begin();
        assertThatThrownBy(() -> sleeper.commit(at(12, "g-fenced"))).isNotNull();
        assertThat(next.commit(at(13, "g-fenced"))).isEmpty();
        awaitCommitted("g-fenced", 13);
    }

    @Test
    void groupsWithMembersRejectTheCommitAndOthersInTheRoundAcceptIt() {
        ProducerCommits commits = commits("members");
        commits.begin();
        try (KafkaConsumer<byte[], byte[]> classic = places.consumer("g-classic", "auto.offset.reset", "earliest");
                KafkaConsumer<byte[], byte[]> modern =
                        places.consumer("g-consumer", "auto.offset.reset", "earliest", "group.protocol", "consumer")) {
            join(classic);
            join(modern);
            Map<String, CommitRefusal> refused = commits.commit(at(10, "g-classic", "g-consumer", "g-empty"));
            assertThat(refused).containsOnlyKeys("g-classic", "g-consumer");
            assertThat(refused.values()).allMatch(CommitRefusal::hasMembers);
            assertThat(places.all("g-classic")).isEmpty();
            awaitCommitted("g-empty", 10);
            GroupList listed = groups().list(GroupScope.ALL);
            assertThat(listed.groups())
                    .containsEntry("g-classic", GroupList.Kind.ACTIVE)
                    .containsEntry("g-consumer", GroupList.Kind.ACTIVE)
                    .containsEntry("g-empty", GroupList.Kind.EMPTY);
        }
        assertThat(Poll.until(
                        SOON,
                        () -> commits.commit(at(20, "g-classic", "g-consumer")).isEmpty()))
                .isTrue();
        awaitCommitted("g-consumer", 20);
    }

    private static void join(KafkaConsumer<byte[], byte[]> consumer) {
        consumer.subscribe(List.of("t"));
        List<Object> read = new ArrayList<>();
        assertThat(Poll.until(SOON, () -> {
                    consumer.poll(Duration.ofMillis(100)).forEach(read::add);
                    return !read.isEmpty();
                }))
                .isTrue();
    }

    @Test
    void offsetsAreCommittedAndReadForMoreGroupsThanFitIntoOneTransaction() {
        ProducerCommits commits = commits("many");
        commits.begin();
        for (int count : List.of(1_000, 10_000)) {
            String[] many = IntStream.range(0, count)
                    .mapToObj(n -> "g-" + count + "-" + n)
                    .toArray(String[]::new);
            long startNanos = System.nanoTime();
            assertThat(commits.commit(at(7, many))).isEmpty();
            long committedNanos = System.nanoTime();
            Map<TopicPartition, CommittedOffset> expected = Map.of(PARTITION, new CommittedOffset(7, 0, "note"));
            assertThat(Poll.until(SOON, () -> {
                        GroupOffsets offsets = groups().offsets(Set.of(many));
                        return offsets.offsets().size() == count
                                && offsets.offsets().values().stream().allMatch(expected::equals);
                    }))
                    .isTrue();
            System.out.printf(
                    "%d groups: committed in %d ms, read in %d ms, load average %.1f%n",
                    count,
                    Duration.ofNanos(committedNanos - startNanos).toMillis(),
                    Duration.ofNanos(System.nanoTime() - committedNanos).toMillis(),
                    ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
        }
        assertThat(groups().ranges(Set.of(PARTITION))).isEqualTo(Map.of(PARTITION, new LogRange(0, 100)));
    }

    @Test
    void offsetsThatTheBrokerRejectsDoNotBlockOtherCommits() {
        Records.create(cluster, "u", 1, 1);
        TopicPartition other = new TopicPartition("u", 0);
        OffsetAndMetadata sound = new OffsetAndMetadata(10);
        Map<String, Map<TopicPartition, OffsetAndMetadata>> wanted = Map.of(
                "", Map.of(PARTITION, sound),
                "g-sound", Map.of(PARTITION, sound),
                // Longer than offset.metadata.max.bytes, which the source may have set higher.
                "g-note", Map.of(PARTITION, new OffsetAndMetadata(10, "x".repeat(5_000)), other, sound));
        ProducerCommits commits = commits("unfit");
        commits.begin();
        Map<String, CommitRefusal> refused = commits.commit(wanted);
        assertThat(refused).containsOnlyKeys("", "g-note");
        awaitCommitted("g-sound", 10);
        assertThat(Poll.until(SOON, () -> places.offset("g-note", other) == 10)).isTrue();
        assertThat(places.offset("g-note", PARTITION)).isEqualTo(-1);
        assertThat(places.offset("", PARTITION)).isEqualTo(-1);
    }

    @Test
    void wideGroupsAreCommittedReadAndRemoved() throws Exception {
        Records.create(cluster, "wide", 40, 1);
        // Each record repeats the group id, so that even the 40 tombstones exceed a batch.
        String longId = "g".repeat(30_000);
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        IntStream.range(0, 40)
                .forEach(n -> offsets.put(new TopicPartition("wide", n), new OffsetAndMetadata(0, "m".repeat(4_000))));
        ProducerCommits commits = commits("wide");
        commits.begin();
        assertThat(commits.commit(Map.of(longId, offsets)).values()).isEmpty();
        assertThat(Poll.until(SOON, () -> offsetCount(longId) == 40)).isTrue();
        OffsetParts.delete(new Cluster(places.admin(), Duration.ofMinutes(1), Calls::failure), longId, offsets.keySet())
                .toCompletionStage()
                .toCompletableFuture()
                .join();
        assertThat(offsetCount(longId)).isZero();

        setBatchLimit(new AlterConfigOp(new ConfigEntry("max.message.bytes", "20000"), AlterConfigOp.OpType.SET));
        try {
            Map<TopicPartition, OffsetAndMetadata> plain = Map.copyOf(offsets);
            assertThat(Poll.until(
                            SOON,
                            () -> places.admin()
                                    .alterConsumerGroupOffsets("g-plain", plain)
                                    .all()
                                    .toCompletionStage()
                                    .handle((done, problem) -> problem != null)
                                    .toCompletableFuture()
                                    .join()))
                    .as("one request is rejected")
                    .isTrue();
            assertThat(commits.commit(Map.of("g-plain", offsets, "g-wide", offsets)))
                    .isEmpty();
            assertThat(Poll.until(SOON, () -> offsetCount("g-wide") == 40)).isTrue();
            assertThat(commits.remove(Map.of("g-wide", offsets.keySet()))).isEmpty();
            assertThat(Poll.until(SOON, () -> offsetCount("g-wide") == 0)).isTrue();
        } finally {
            setBatchLimit(new AlterConfigOp(new ConfigEntry("max.message.bytes", ""), AlterConfigOp.OpType.DELETE));
        }
    }

    private static int offsetCount(String group) {
        GroupOffsets read = groups().offsets(Set.of(group));
        assertThat(read.failed().values()).isEmpty();
        return read.offsets().getOrDefault(group, Map.of()).size();
    }

    private static void setBatchLimit(AlterConfigOp change) throws Exception {
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "__consumer_offsets");
        places.admin()
                .incrementalAlterConfigs(Map.of(topic, List.of(change)))
                .all()
                .get();
    }

    private static AdminGroups groups() {
        Admin admin = places.admin();
        return new AdminGroups(
                GroupType.CONSUMER, Role.DAEMON, () -> new Cluster(admin, Duration.ofMinutes(1), Calls::failure));
    }
}
