// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.ToolRun;
import io.kmirrord.statemachine.OffsetGaps;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.cluster.KafkaClassPath;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.cluster.Versions;
import io.kmirrord.testkit.compare.Offsets;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.DaemonProcess;
import io.kmirrord.testkit.mirror.Release;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The source is lost, and the state topic is leaderless, truncated or deleted while the data topics are available. */
@Tag("failover")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class StateTopicDownIT {
    private static final String MIRROR = MirrorFixture.MIRROR;
    private static final String STATE = "__mirror_state";
    private static final List<String> TOPICS = List.of("orders", "bills");

    /** Started after the export. */
    private static final String LATE = "late";

    private static final int PARTITIONS = 3;
    private static final Duration SOON = Duration.ofMinutes(2);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static MirrorFixture fixture;
    private static Map<TopicPartition, Offsets> mirrored;
    private static String export;

    @BeforeAll
    static void start() throws Exception {
        fixture = MirrorFixture.start(
                CLUSTERS,
                KafkaCluster.builder().brokers(1),
                KafkaCluster.builder().brokers(3).dedicatedControllers(1).property("min.insync.replicas", "2"),
                List.of(),
                Map.of());
        Producer<String, String> open = Clients.transactional(fixture.source().bootstrapServers(), "open", 600_000);
        try {
            open.beginTransaction();
            for (String topic : TOPICS) {
                Records.create(fixture.source(), topic, PARTITIONS, 1);
                Records.write(fixture.source(), topic, PARTITIONS, 100);
                Clients.send(open, topic, 0, "never committed");
            }
            fixture.startTopics(TOPICS);
            fixture.awaitMirrored(TOPICS, SOON);
            export = fixture.destination().dir().resolve("state.jsonl").toString();
            mirrorctl(0, "state", "export", export);
            Records.create(fixture.source(), LATE, 1, 1);
            fixture.startTopics(List.of(LATE));
            fixture.mirrors().awaitState(MIRROR, LATE, 1, StateName.MIRRORING, SOON);
            fixture.source().nodes().forEach(KafkaNode::kill);
        } finally {
            open.close(Duration.ZERO);
        }
        mirrored = fixture.destinationOffsets().of(TOPICS);
        await("all replicas are in sync", () -> new Replicas(fixture).inSync(List.of("orders", "bills", LATE, STATE)));
    }

    @Test
    @Order(1)
    void theLastLeaderOfTheStateTopicIsLost() throws Exception {
        List<KafkaNode> brokers = fixture.destination().brokers();
        List<KafkaNode> survivors = brokers.subList(1, 3);
        int unmarked = stopDuringATransaction(survivors.get(0), survivors.get(1));
        survivors.get(1).stop();
        await(
                "one broker leads",
                () -> Set.copyOf(leaders(STATE)).equals(Set.of(brokers.get(0).id())));
        brokers.get(0).kill();
        fixture.daemons().beside(brokers.get(0).id()).kill();
        survivors.forEach(KafkaNode::launch);
        survivors.forEach(node -> node.awaitReady(SOON));
        await("the data topics have recovered", () -> isLedBy(survivors));
        await(
                "the state topic is leaderless",
                () -> leaders(STATE).stream().filter(leader -> leader < 0).count() == 50);

        assertThat(mirrorctl(5, "failover", MIRROR, "--topics", "orders", "--yes")
                        .err())
                .contains("KM4003", "`kmirrord --failover " + MIRROR + " --topics orders --yes ")
                .doesNotContain("Exception");
        ToolRun rejected = failOverOn(fixture.actingDaemon(new TopicPartition("orders", 0)), "orders", false);
        assertThat(rejected.exitCode()).as("%s", rejected).isEqualTo(3);
        assertThat(rejected.out()).contains("--accept TORN_TRANSACTIONS").doesNotContain("cannot be queried");
        openOnEveryHost("orders");
        try (Producer<String, String> client =
                Clients.idempotent(fixture.destination().bootstrapServers())) {
            assertThatThrownBy(() -> Clients.send(client, "bills", 0, "fenced"))
                    .isInstanceOf(PolicyViolationException.class);
        }

        daemons().forEach(DaemonProcess::kill);
        admin().electLeaders(
                        ElectionType.UNCLEAN,
                        fixture.destinationOffsets().leaders(List.of(STATE)).keySet())
                .all()
                .get();
        await(
                "the truncated state topic has leaders",
                () -> leaders(STATE).stream().filter(leader -> leader >= 0).count() == 50);
        assertThat(abortWhatHidesRecords()).contains(unmarked);
        recordTheFailover("orders");
    }

    /** Returns a partition of the state topic in which a broker misses a marker, and which it leads after an unclean election. */
    private static int stopDuringATransaction(KafkaNode broker, KafkaNode rival) throws Exception {
        int partition = Objects.requireNonNull(admin().describeTopics(List.of(STATE))
                        .allTopicNames()
                        .get()
                        .get(STATE))
                .partitions()
                .stream()
                .filter(info -> {
                    List<Integer> replicas =
                            info.replicas().stream().map(Node::id).toList();
                    return replicas.indexOf(broker.id()) < replicas.indexOf(rival.id());
                })
                .findFirst()
                .orElseThrow()
                .partition();
        String servers = fixture.destination().bootstrapServers();
        try (Producer<String, String> writer = Clients.transactional(servers, "writer", 600_000)) {
            writer.beginTransaction();
            writer.send(new ProducerRecord<>(STATE, partition, "key", "never committed"))
                    .get();
            broker.stop();
            // A successor starts only once the markers of the abort are written.
            Clients.transactional(servers, "writer").close();
        }
        return partition;
    }

    /** The runbook's step after an unclean election. Returns the partitions that needed it. */
    private static List<Integer> abortWhatHidesRecords() throws Exception {
        Matcher unread = Pattern.compile("partition (\\d+) is read up to offset (\\d+)")
                .matcher(mirrorctl(6, "failover", MIRROR, "--topics", "orders", "--yes", "--no-wait")
                        .err());
        List<Integer> partitions = new ArrayList<>();
        while (unread.find()) {
            ToolRun abort = ToolRun.main(
                    KafkaClassPath.tools(Versions.DEFAULT),
                    "",
                    "org.apache.kafka.tools.TransactionsCommand",
                    "--bootstrap-server",
                    fixture.destination().bootstrapServers(),
                    "abort",
                    "--topic",
                    STATE,
                    "--partition",
                    unread.group(1),
                    "--start-offset",
                    unread.group(2));
            assertThat(abort.exitCode()).as("%s", abort).isZero();
            partitions.add(Integer.valueOf(unread.group(1)));
        }
        return partitions;
    }

    @Test
    @Order(2)
    void theStateTopicIsDeletedAndABrokerRecreatesIt() throws Exception {
        admin().deleteTopics(List.of(STATE)).all().get();
        await("a daemon's write or this lookup recreates the topic", StateTopicDownIT::isAutoCreated);

        assertThat(mirrorctl(3, "failover", MIRROR, "--yes").err())
                .contains("`kmirrord --failover " + MIRROR + " --yes ")
                .doesNotContain("Exception");
        daemons().forEach(DaemonProcess::kill);
        openOnEveryHost("bills");

        mirrorctl(0, "state", "import", export);
        recordTheFailover("bills");
    }

    @Test
    @Order(3)
    void aTopicThatTheRestoredStateLacksKeepsTheFailoverFromSucceeding() throws Exception {
        Console failover = mirrorctl(7, "failover", MIRROR, "--yes");
        assertThat(failover.out()).containsPattern(LATE + " .*still fenced");
        assertThat(failover.err()).contains("`kmirrord --failover " + MIRROR + " --yes ");

        failOverOnEveryHost(LATE);
        await(
                "the daemons report no fenced topic",
                () -> Console.at(fixture.destination(), "failover", MIRROR, "--yes")
                                .exitCode()
                        == 0);
    }

    private static boolean isAutoCreated() {
        try (Producer<String, String> producer =
                Clients.plain(fixture.destination().bootstrapServers(), "1")) {
            return producer.partitionsFor(STATE).size() == 1 && leaders(STATE).size() == 1;
        }
    }

    private static boolean isLedBy(List<KafkaNode> brokers) {
        List<Integer> ids = brokers.stream().map(KafkaNode::id).toList();
        Collection<Integer> leaders =
                fixture.destinationOffsets().leaders(TOPICS).values();
        return leaders.size() == TOPICS.size() * PARTITIONS && ids.containsAll(leaders);
    }

    private static ToolRun failOverOn(DaemonProcess daemon, String topic, boolean torn) throws Exception {
        List<String> arguments =
                new ArrayList<>(List.of(DaemonProcess.MAIN_CLASS, "--failover", MIRROR, "--topics", topic, "--yes"));
        arguments.addAll(torn ? List.of("--accept", "TORN_TRANSACTIONS") : List.of());
        arguments.add(
                daemon.logFile().resolveSibling(daemon.name() + ".properties").toString());
        return ToolRun.main(Release.present().classPath(), "", arguments.toArray(String[]::new));
    }

    private static void failOverOnEveryHost(String topic) throws Exception {
        List<ToolRun> runs = new ArrayList<>();
        List<DaemonProcess> hosts = daemons();
        // A second round, as in the runbook: a preferred leader election can move a partition to a host that was done.
        for (int turn = 0; turn < 2 * hosts.size() && runs.stream().noneMatch(run -> run.exitCode() == 0); turn++) {
            runs.add(failOverOn(hosts.get(turn % hosts.size()), topic, TOPICS.contains(topic)));
        }
        assertThat(runs)
                .allSatisfy(run -> assertThat(run.exitCode()).as("%s", run).isIn(0, 7));
        assertThat(runs.get(runs.size() - 1).out()).as("%s", runs).contains("all partitions are open");
    }

    private static void openOnEveryHost(String topic) throws Exception {
        failOverOnEveryHost(topic);

        try (Producer<String, String> client =
                Clients.idempotent(fixture.destination().bootstrapServers())) {
            for (int index = 0; index < PARTITIONS; index++) {
                TopicPartition partition = new TopicPartition(topic, index);
                int abortMarkersAndMark = index == 0 ? 2 : 1;
                long offset = Clients.send(client, topic, index, "after the failover");
                assertThat(offset)
                        .as("%s", partition)
                        .isEqualTo(mirroredEnd(partition) + abortMarkersAndMark + OffsetGaps.UNKNOWN_RATE);
                assertThat(fixture.destinationOffsets().require(partition).lastStable())
                        .isEqualTo(offset + 1);
            }
        }
    }

    /** The last steps of the runbook. The state topic still shows MIRRORING. */
    private static void recordTheFailover(String topic) {
        Map<TopicPartition, Offsets> before = fixture.destinationOffsets().of(List.of(topic));
        mirrorctl(0, "failover", MIRROR, "--topics", topic, "--yes", "--no-wait");
        daemons().forEach(DaemonProcess::start);
        fixture.reopenMirrors();
        fixture.mirrors().awaitState(MIRROR, topic, PARTITIONS, StateName.STOPPED, SOON);

        for (Map.Entry<Integer, Recorded> state :
                fixture.mirrors().states(MIRROR, topic).entrySet()) {
            assertThat(Objects.requireNonNull(state.getValue().position())).satisfies(position -> {
                assertThat(position.lmo()).isEqualTo(mirroredEnd(new TopicPartition(topic, state.getKey())));
                assertThat(position.lme()).isZero();
            });
        }
        assertThat(fixture.destinationOffsets().of(List.of(topic))).isEqualTo(before);
    }

    private static long mirroredEnd(TopicPartition partition) {
        return Objects.requireNonNull(mirrored.get(partition)).highWatermark();
    }

    private static List<DaemonProcess> daemons() {
        return fixture.destination().brokers().stream()
                .filter(KafkaNode::isAlive)
                .map(node -> fixture.daemons().beside(node.id()))
                .toList();
    }

    private static Admin admin() {
        return fixture.destinationOffsets().admin();
    }

    private static Collection<Integer> leaders(String topic) {
        return fixture.destinationOffsets().leaders(List.of(topic)).values();
    }

    private static Console mirrorctl(int exitCode, String... arguments) {
        Console console = Console.at(fixture.destination(), arguments);
        assertThat(console.exitCode()).as(() -> console.out() + console.err()).isEqualTo(exitCode);
        return console;
    }

    private static void await(String what, BooleanSupplier condition) {
        assertThat(Poll.until(SOON, condition))
                .as(() -> what + "\n" + fixture.daemonLogs())
                .isTrue();
    }
}
