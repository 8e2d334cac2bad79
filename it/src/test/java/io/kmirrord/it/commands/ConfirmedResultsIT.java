// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.client.BridgeClients;
import io.kmirrord.bridge.client.ClientConfig;
import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.bridge.rpo.Limit;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.PluginJar;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.TopicSettings;
import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A result describes the cluster, which another administrator has changed (I20). */
@Tag("failover")
class ConfirmedResultsIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static TwoSites sites;

    @BeforeAll
    static void start() throws IOException {
        sites = TwoSites.start(
                CLUSTERS,
                KafkaCluster.builder(),
                KafkaCluster.builder()
                        .property("log.retention.check.interval.ms", "500")
                        .property("log.initial.task.delay.ms", "500")
                        .jvmOption("-javaagent:" + PluginJar.write(CLUSTERS.dir(), NamingPolicy.class))
                        .property("create.topic.policy.class.name", NamingPolicy.class.getName()));
    }

    private static String east(int exitCode, String line) {
        return sites.run(exitCode, "--cluster east " + line);
    }

    private static Admin admin(String cluster) {
        return sites.site(cluster).offsets().admin();
    }

    private static void create(String topic, int records) {
        Records.create(sites.cluster("west"), topic, 2, 1);
        Records.write(sites.cluster("west"), new TopicPartition(topic, 0), records, 10);
    }

    private static void mirror(String name, String pattern) {
        east(ExitCode.OK, "create " + name + " --source west --topics " + pattern);
        east(ExitCode.OK, "start " + name);
        awaitOutput("describe " + name, "is healthy");
    }

    private static void awaitOutput(String line, String... texts) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(east(ExitCode.OK, line)).contains(texts));
    }

    private static long write(String cluster, String topic, int partition) throws Exception {
        try (Producer<String, String> producer = Clients.producer(
                sites.cluster(cluster).bootstrapServers(), "enable.idempotence", false, "retries", 0)) {
            return Clients.send(producer, topic, partition, "probe");
        }
    }

    @Test
    @Tag("invariant")
    void aFailoverNamesAndCountsTheTopicsThatTheDestinationLacks() throws Exception {
        create("t-kept", 5);
        create("t-deleted", 50);
        mirror("missing", "t-.*");
        admin("east").deleteTopics(List.of("t-deleted")).all().get();
        Records.create(sites.cluster("east"), "t-a.b", 1, 1);
        create("t-a_b", 300);
        create("t-forbidden", 1_000);
        awaitOutput("describe missing -o json", "\"offsets\" : 50", "\"offsets\" : 300", "\"offsets\" : 1000");
        String names = "t-a_b, t-deleted, t-forbidden";
        assertThat(east(ExitCode.OK, "plan failover missing"))
                .contains("1350 records")
                .contains(names.split(", ", -1));
        assertThat(east(ExitCode.PARTIAL, "failover missing --yes"))
                .contains("Lost: at least 1350 records", "2 of 5 partitions done")
                .contains(names.split(", ", -1));
        assertThat(write("east", "t-kept", 0)).as("after the offset gap").isGreaterThan(1_000_005);
        assertThat(east(ExitCode.PARTIAL, "failover missing --yes")).contains(names.split(", ", -1));
    }

    @Test
    void fiveDamagedTopicsAreFiveLinesOfOneScreen() throws Exception {
        List.of("orders", "refunds", "clicks", "images").forEach(topic -> create(topic, 50));
        Records.create(sites.cluster("west"), "ledger", 1, 1);
        long yesterday = System.currentTimeMillis() - Duration.ofDays(1).toMillis();
        Records.write(
                sites.cluster("west"),
                IntStream.range(0, 100)
                        .mapToObj(number -> new ProducerRecord<>("ledger", 0, yesterday, new byte[1], new byte[1]))
                        .toList());
        mirror("west", "orders,refunds,clicks,images,ledger,audit.*");
        admin("east").deleteTopics(List.of("refunds")).all().get();
        admin("east")
                .createPartitions(Map.of("clicks", NewPartitions.increaseTo(4)))
                .all()
                .get();
        Records.create(sites.cluster("east"), "audit.eu", 1, 1);
        create("audit_eu", 5);
        try (TopicSettings settings = new TopicSettings(sites.cluster("east"))) {
            settings.set("ledger", Map.of("retention.ms", "3600000"));
            settings.set("images", Map.of("max.message.bytes", "1000"));
        }
        awaitOutput(
                "describe west",
                "; 50 offsets are only",
                "; 5 offsets are only",
                "has 4 partitions",
                "HISTORY_DELETED",
                "BREAKS_CLIENTS");

        assertFiveCauses(east(ExitCode.OK, "describe west"));
        assertFiveCauses(east(ExitCode.OK, "plan failover west"));
        String result = east(ExitCode.PARTIAL, "failover west --yes");
        assertFiveCauses(result);
        assertThat(result)
                .contains("Writable, but different", "Lost: at least 55 records")
                .doesNotContain("--accept");
    }

    private static void assertFiveCauses(String screen) {
        System.out.println(screen);
        assertThat(screen.lines()).hasSizeLessThanOrEqualTo(40);
        assertThat(screen.lines()
                        .filter(line -> line.endsWith("]"))
                        .map(line -> line.strip().replaceFirst(" .* ", " ")))
                .as(screen)
                .containsExactly(
                        "refunds [TOPIC_MISSING]",
                        "audit_eu [TOPIC_MISSING]",
                        "clicks [SOURCE_PARTITION_MISSING]",
                        "ledger [HISTORY_DELETED]",
                        "images [BREAKS_CLIENTS]");
    }

    @ParameterizedTest
    @CsvSource({"promote, --yes --quiet-period 1s, 8", "switchover, --yes, 3"})
    void aWidenedTopicBlocksAPlannedMoveUntilItIsAccepted(String verb, String options, int blocked) throws Exception {
        String topic = "wide-" + verb;
        create(topic, 5);
        mirror(topic, topic);
        admin("east")
                .createPartitions(Map.of(topic, NewPartitions.increaseTo(4)))
                .all()
                .get();
        String command = verb + " " + topic + " " + options;
        assertThat(east(blocked, command))
                .containsPattern(topic + "  .*so keys map")
                .containsPattern("--accept \\S*SOURCE_PARTITION_MISSING");
        assertThat(east(ExitCode.OK, "plan promote " + topic)).contains("blocked by SOURCE_PARTITION_MISSING");
        assertThat(write("west", topic, 0)).isEqualTo(5);
        assertThat(east(ExitCode.OK, command + " --accept SOURCE_PARTITION_MISSING"))
                .contains("accepted: SOURCE_PARTITION_MISSING");
        assertThat(write("east", topic, 3)).isNotNegative();
    }

    @Test
    void aStoppedPartitionThatItsLeaderKeepsClosedIsNotDone() throws Exception {
        create("closed", 5);
        mirror("closed", "closed");
        east(ExitCode.OK, "failover closed --yes");
        Uuid id = admin("east")
                .describeTopics(List.of("closed"))
                .allTopicNames()
                .get()
                .values()
                .iterator()
                .next()
                .topicId();
        List<UUID> ids = List.of(new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits()));
        Limit limit = new Limit(1, Limit.Step.ENFORCED, 5_000, "other", "another-cluster", List.of());
        Hold hold = new Hold(1, Hold.Step.DRAINING, System.currentTimeMillis() + 600_000, "other", "another-cluster");
        put(new Request.PutRpoLimit(limit.toText(), ids));
        assertClosed("an RPO limit on this cluster");
        put(new Request.PutRpoLimit(limit.at(Limit.Step.RELEASED).toText(), ids));
        put(new Request.PutHold(ids, hold, List.of(), false));
        put(new Request.PutHold(ids, hold.at(Hold.Step.CLOSED), List.of(), false));
        assertClosed("a switchover away from this cluster");
        put(new Request.PutHold(ids, hold.at(Hold.Step.RELEASED), List.of(), false));
        east(ExitCode.OK, "failover closed --yes");
        assertThat(write("east", "closed", 0) % 1_000_000)
                .as("the checks have written nothing after the offset gap")
                .isEqualTo(6);
    }

    private static void assertClosed(String reason) {
        assertThat(east(ExitCode.PARTIAL, "failover closed --yes")).contains("0 of 2 partitions done", reason);
        assertThatThrownBy(() -> write("east", "closed", 0)).isInstanceOf(NotEnoughReplicasException.class);
    }

    /** Changes east's metadata log without a record in the state topic, and waits until the broker has applied it. */
    private static void put(Request request) throws Exception {
        try (BridgeClient bridge = BridgeClients.connect(
                ClientConfig.of(sites.site("east").bridges().socket(1), "it"))) {
            bridge.hello().get();
            long offset = bridge.send(request, Response.Written.class).get().metadataOffset();
            Awaitility.await()
                    .until(() -> bridge.send(new Request.Describe(List.of()), Response.Description.class)
                                    .get()
                                    .viewOffset()
                            >= offset);
        }
    }

    @Test
    void theLimitOfADeletedTopicEndsWhenItsIdIsUsedAgain() throws Exception {
        create("limited", 5);
        mirror("limited", "limited");
        east(ExitCode.OK, "rpo set limited --topics limited --max 60s --yes");
        east(ExitCode.OK, "failover limited --yes");
        admin("west").deleteTopics(List.of("limited")).all().get();
        Console failback = sites.run("--cluster east failback limited --active east --yes -o json");
        assertThat(failback.exitCode()).as(failback.out() + failback.err()).isZero();
        sites.run(
                ExitCode.OK,
                "--cluster west failover " + failback.json().path("mirror").asText() + " --yes");
        assertThat(write("west", "limited", 0)).isPositive();
    }
}
