// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.limits;

import static io.kmirrord.it.fixture.AdminAnswers.answer;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Equality;
import io.kmirrord.it.fixture.Leaders;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.it.fixture.Sites;
import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Broker 3 has a small volume, and follows brokers 1 and 2, which have large ones (I24). */
@Tag("recovery")
@EnabledIfSystemProperty(named = "user.name", matches = "root", disabledReason = "mounts a file system")
final class FullDiskIT {
    private static final Duration LONG = Duration.ofMinutes(3);
    private static final long MIB = 1 << 20;
    private static final long FLOOR = 16 * MIB;
    private static final long ROOM = 6 * MIB;
    private static final long AMPLE = 100 * MIB;
    private static final int SMALL = 3;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static MirrorFixture fixture;
    private static SmallVolume volume;

    @BeforeAll
    static void start() {
        volume = CLUSTERS.manage(SmallVolume.mount(
                CLUSTERS.dir().resolve("destination/node-3/data-0").toAbsolutePath(), AMPLE));
        KafkaClusterBuilder destination = Sites.destination().property("min.insync.replicas", "2");
        fixture = CLUSTERS.both(
                () -> CLUSTERS.start("source", Sites.oneBroker()),
                () -> CLUSTERS.manage(Site.withBridges(
                        CLUSTERS, "destination", destination, Map.of("disk.floor.bytes", Long.toString(FLOOR)))),
                (source, site) -> MirrorFixture.between(CLUSTERS, MirrorFixture.MIRROR, source, site, Map.of()));
        assertThat(fixture.destination().node(SMALL).logDirs()).containsExactly(volume.dir());
    }

    @AfterEach
    void repair() {
        volume.leaveFree(AMPLE);
        fixture.daemons().start();
    }

    @Test
    @Tag("push")
    void twoLeadersDoNotFillTheirFollowersDisk() {
        List<TopicPartition> followed = mirror("followed");
        Records.create(
                fixture.destination(),
                new NewTopic("own", Map.of(0, List.of(1, 2, SMALL))).configs(Map.of("min.insync.replicas", "3")));
        volume.leaveFree(FLOOR + ROOM);

        write(followed, 2 * FLOOR);

        requireStoppedAtTheFloor();
        awaitInSync(followed, 3);
        Records.write(fixture.destination(), "own", 1, 10);
        requireRecovery("followed");
    }

    @Test
    void aFullBrokerLimitsItsLeadersWithoutItsDaemonButNotWhileItIsAbsent() {
        List<TopicPartition> followed = mirror("missed");
        fixture.daemons().beside(SMALL).kill();
        volume.leaveFree(FLOOR + ROOM);
        write(followed, FLOOR);
        requireStoppedAtTheFloor();

        fixture.destination().node(SMALL).kill();

        fixture.awaitMirrored(List.of("missed"), LONG);
        failOver("missed");
        volume.leaveFree(AMPLE);
        fixture.destination().node(SMALL).start();
        awaitInSync(followed, 3);
        new Leaders(fixture.destinationOffsets().admin()).moveTo(followed.get(0), SMALL);
        Records.write(fixture.destination(), "missed", 3, 10);
    }

    @Test
    void aThrottledReplicaKeepsRoomForWhatItHasNotFetched() {
        List<TopicPartition> moved = mirror("added");
        reassign(moved, List.of(1, 2));
        awaitInSync(moved, 2);
        write(moved, ROOM);
        fixture.awaitMirrored(List.of("added"), LONG);
        configure(ConfigResource.Type.TOPIC, "added", "leader.replication.throttled.replicas", "*");
        throttle(1);
        volume.leaveFree(FLOOR + ROOM);
        reassign(moved, List.of(1, 2, SMALL));
        await(() ->
                moved.stream().allMatch(one -> Files.isDirectory(volume.dir().resolve(one.toString()))));

        write(moved, 2 * FLOOR);
        await(() -> describe().contains("disk.floor.bytes stops replication"));
        answer(fixture.destinationOffsets()
                .admin()
                .electLeaders(ElectionType.PREFERRED, Set.copyOf(moved))
                .partitions());
        await(() ->
                moved.stream().allMatch(one -> fixture.destinationLeader(one).id() == 1));
        // Long enough for the former leader's grant to expire, unless it is renewed.
        Awaitility.await()
                .during(Duration.ofSeconds(20))
                .atMost(LONG)
                .untilAsserted(() -> assertThat(bytesOn(1, moved)).isLessThanOrEqualTo(2 * ROOM));
        throttle(Long.MAX_VALUE);

        awaitInSync(moved, 3);
        assertThat(volume.freeBytes())
                .as("only the replica's own catch-up is unguarded")
                .isGreaterThanOrEqualTo(FLOOR - ROOM);
        volume.leaveFree(AMPLE);
        requireRecovery("added");
    }

    @Test
    void aStopAndOpenPartitionsIgnoreTheDiskFloor() {
        List<TopicPartition> followed = mirror("needed");
        configure(ConfigResource.Type.TOPIC, "needed", "min.insync.replicas", "3");
        volume.leaveFree(FLOOR + ROOM);
        write(followed, FLOOR);
        requireStoppedAtTheFloor();
        volume.leaveFree(FLOOR - MIB);
        await(() -> Console.at(
                        fixture.destination(),
                        "create",
                        "other",
                        "--source",
                        fixture.source().bootstrapServers(),
                        "--check",
                        "--dry-run")
                .err()
                .contains("would stop replication into " + volume.dir() + " on broker 3"));

        failOver("needed");

        answer(fixture.destinationOffsets()
                .admin()
                .createPartitions(Map.of("needed", NewPartitions.increaseTo(6)))
                .all());
        Records.write(fixture.destination(), "needed", 6, 10);
        reassign(followed, List.of(1, 2));
        awaitInSync(followed, 2);
        reassign(followed, List.of(1, 2, SMALL));
        awaitInSync(followed, 3);
    }

    private static long bytesOn(int broker, List<TopicPartition> partitions) {
        Path dir = fixture.destination().node(broker).logDirs().get(0);
        return partitions.stream()
                .mapToLong(one -> dir.resolve(one + "/" + "0".repeat(20) + ".log")
                        .toFile()
                        .length())
                .sum();
    }

    private static void throttle(long bytesPerSecond) {
        for (String broker : List.of("1", "2")) {
            configure(
                    ConfigResource.Type.BROKER,
                    broker,
                    "leader.replication.throttled.rate",
                    Long.toString(bytesPerSecond));
        }
    }

    private static void configure(ConfigResource.Type type, String name, String key, String value) {
        answer(fixture.destinationOffsets()
                .admin()
                .incrementalAlterConfigs(Map.of(
                        new ConfigResource(type, name),
                        List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET))))
                .all());
    }

    /** Returns the partitions that the small broker follows. */
    private static List<TopicPartition> mirror(String topic) {
        Records.create(fixture.source(), topic, 3, 1);
        Records.write(fixture.source(), topic, 3, 1);
        fixture.startTopics(List.of(topic));
        fixture.awaitMirrored(List.of(topic), LONG);
        Map<TopicPartition, Integer> leaders =
                new HashMap<>(fixture.destinationOffsets().leaders(List.of(topic)));
        leaders.values().removeIf(leader -> leader == SMALL);
        assertThat(leaders.values()).contains(1, 2);
        return List.copyOf(leaders.keySet());
    }

    private static void write(List<TopicPartition> partitions, long bytes) {
        byte[] value = new byte[600_000];
        Records.write(
                fixture.source(),
                IntStream.range(0, (int) (bytes / value.length))
                        .mapToObj(i -> partitions.get(i % partitions.size()))
                        .map(one -> new ProducerRecord<byte[], byte[]>(one.topic(), one.partition(), null, value))
                        .toList());
    }

    private static void reassign(List<TopicPartition> partitions, List<Integer> replicas) {
        Map<TopicPartition, Optional<NewPartitionReassignment>> targets = new HashMap<>();
        partitions.forEach(one -> targets.put(one, Optional.of(new NewPartitionReassignment(replicas))));
        answer(fixture.destinationOffsets()
                .admin()
                .alterPartitionReassignments(targets)
                .all());
    }

    private static void awaitInSync(List<TopicPartition> partitions, int count) {
        Admin admin = fixture.destinationOffsets().admin();
        for (TopicPartition one : partitions) {
            await(() -> answer(admin.describeTopics(List.of(one.topic())).allTopicNames()).values().stream()
                    .allMatch(topic ->
                            topic.partitions().get(one.partition()).isr().size() == count));
        }
    }

    private static void failOver(String topic) {
        Console failover = Console.at(
                fixture.destination(), "failover", fixture.mirror(), "--topics", topic, "--yes", "--timeout", "3m");
        assertThat(failover.exitCode()).as(failover.out() + failover.err()).isZero();
        Records.write(fixture.destination(), topic, 3, 10);
    }

    private static void requireStoppedAtTheFloor() {
        await(() -> describe().contains("disk.floor.bytes stops replication into " + volume.dir() + " on broker 3"));
        assertThat(volume.freeBytes()).isBetween(FLOOR, FLOOR + ROOM);
        assertThat(fixture.destination().nodes()).allMatch(KafkaNode::isAlive);
    }

    private static void requireRecovery(String topic) {
        assertThat(volume.freeBytes()).isGreaterThanOrEqualTo(FLOOR);
        volume.leaveFree(AMPLE);
        await(() -> !describe().contains("disk.floor.bytes"));
        new Equality(fixture).requireEqualReplicas(List.of(topic));
    }

    private static String describe() {
        return Console.at(fixture.destination(), "describe", fixture.mirror()).out();
    }

    private static void await(BooleanSupplier condition) {
        assertThat(Poll.until(LONG, Duration.ofSeconds(1), condition))
                .as(() -> volume.freeBytes() + " bytes free\n" + describe() + fixture.daemonLogs())
                .isTrue();
    }
}
