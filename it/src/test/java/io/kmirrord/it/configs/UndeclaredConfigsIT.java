// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.configs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.PluginJar;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.TopicSettings;
import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Another administrator changes configs. The brokers have Kafka's defaults, but clean up promptly. Each topic has its own mirror. */
@Tag("sync")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class UndeclaredConfigsIT {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final String POLICY = "cleanup.policy";
    private static final String RETENTION = "retention.ms";

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static TwoSites sites;
    private static TopicSettings west;
    private static TopicSettings east;

    @BeforeAll
    static void start() throws IOException {
        sites = TwoSites.start(
                CLUSTERS,
                prompt(),
                prompt().jvmOption("-javaagent:" + PluginJar.write(CLUSTERS.dir(), RetentionPolicy.class))
                        .property("alter.config.policy.class.name", RetentionPolicy.class.getName()));
        west = CLUSTERS.manage(new TopicSettings(sites.cluster("west")));
        east = CLUSTERS.manage(new TopicSettings(sites.cluster("east")));
    }

    private static KafkaClusterBuilder prompt() {
        return KafkaCluster.builder()
                .property("log.retention.check.interval.ms", "500")
                .property("log.cleaner.backoff.ms", "500")
                .property("log.initial.task.delay.ms", "500");
    }

    private static void write(String cluster, String topic, int count, int keys, Duration age) {
        long time = System.currentTimeMillis() - age.toMillis();
        Records.write(
                sites.cluster(cluster),
                IntStream.range(0, count)
                        .mapToObj(number ->
                                new ProducerRecord<>(topic, 0, time, new byte[] {(byte) (number % keys)}, new byte[10]))
                        .toList());
    }

    /** Mirrors 500 records of five keys, and five later ones in a second segment. */
    private static void mirror(String topic, Map<String, String> configs, Duration age) {
        Map<String, String> all = new HashMap<>(configs);
        all.put("segment.ms", "3600000");
        Records.create(sites.cluster("west"), new NewTopic(topic, 1, (short) 1).configs(all));
        write("west", topic, 500, 5, age);
        sites.run(ExitCode.OK, "--cluster east create " + topic + " --source west --topics " + topic);
        sites.run(ExitCode.OK, "--cluster east start " + topic);
        awaitEnd("east", topic, 500);
        write("west", topic, 5, 5, Duration.ZERO);
        awaitEnd("east", topic, 505);
    }

    private static void awaitEnd(String cluster, String topic, long end) {
        await(
                topic + " ends at " + end,
                () -> sites.site(cluster)
                                .offsets()
                                .require(new TopicPartition(topic, 0))
                                .highWatermark()
                        >= end);
    }

    private static long logStart(String cluster, String topic) {
        return sites.site(cluster)
                .offsets()
                .require(new TopicPartition(topic, 0))
                .logStart();
    }

    private static void await(String what, BooleanSupplier condition) {
        assertThat(Poll.until(SOON, condition)).as(what).isTrue();
    }

    private static JsonNode json(String line) {
        try {
            return sites.run(line + " -o json").json();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Set<String> reasons(String cluster, String mirror) {
        return json("--cluster " + cluster + " describe " + mirror)
                .at("/mirrors/0/notSyncedCounts")
                .propertyStream()
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private static void awaitReasons(String mirror, String... reasons) {
        assertThat(Poll.until(SOON, () -> reasons("east", mirror).equals(Set.of(reasons))))
                .as(() -> sites.run("--cluster east describe " + mirror).out())
                .isTrue();
    }

    private static void assertBlocked(String move, String reason) {
        Console run = sites.run("--cluster east " + move + " --yes");
        assertThat(run.exitCode()).as(run.out() + run.err()).isNotEqualTo(ExitCode.OK);
        assertThat(run.out() + run.err()).contains(reason, "--accept");
    }

    @Test
    void aFormerSourceKeepsTheKeysOfATopicThatBecameCompactedAfterTheFailover() {
        Records.create(sites.cluster("west"), "keys", 1, 1);
        sites.run(ExitCode.OK, "--cluster east create keys --source west --topics keys --set failover.offset.gap=0");
        sites.run(ExitCode.OK, "--cluster east start keys");

        sites.run(ExitCode.OK, "--cluster east failover keys --yes");
        east.set("keys", Map.of(POLICY, "compact"));
        await("east compacts", () -> east.own("keys").containsKey(POLICY));
        // West's retention would delete them as soon as they arrive.
        write("east", "keys", 100, 100, Duration.ofDays(30));
        String reverse = json("--cluster east failback keys --active east --yes")
                .path("mirror")
                .asText();

        await("west compacts", () -> "compact".equals(west.own("keys").get(POLICY)));
        awaitEnd("west", "keys", 100);
        assertThat(logStart("west", "keys")).isZero();
        sites.run(ExitCode.OK, "--cluster west sync " + reverse);
        assertThat(reasons("west", reverse)).isEmpty();
        sites.run(ExitCode.OK, "--cluster west switchover " + reverse + " --yes");
        sites.run(ExitCode.OK, "--cluster east sync keys");
        assertThat(reasons("east", "keys")).isEmpty();
        assertThat(west.own("keys")).isEqualTo(east.own("keys"));
        assertThat(logStart("west", "keys")).isZero();
    }

    @Test
    void compactionOnTheDestinationIsReportedUntilTheTopicIsReplicatedAgain() throws Exception {
        mirror("events", Map.of(), Duration.ofDays(1));
        east.set("events", Map.of(POLICY, "compact"));
        awaitReasons("events", "RETAINS_LESS", "RECORDS_REMOVED");
        assertThat(sites.run(ExitCode.DIFFERENCES, "--cluster east diff events --only configs"))
                .contains("RETAINS_LESS");
        await(
                "verify finds the loss",
                () -> sites.run("--cluster east verify events").exitCode() == ExitCode.DIFFERENCES);

        east.remove("events", POLICY);
        awaitReasons("events", "RECORDS_REMOVED");
        sites.run(ExitCode.DIFFERENCES, "--cluster east verify events");
        sites.run(ExitCode.OK, "--cluster east sync events");
        assertThat(reasons("east", "events")).containsExactly("RECORDS_REMOVED");
        assertBlocked("promote events", "RECORDS_REMOVED");
        assertBlocked("switchover events", "RECORDS_REMOVED");

        sites.run(ExitCode.OK, "--cluster east stop events --topics events --yes");
        sites.site("east")
                .offsets()
                .admin()
                .deleteTopics(List.of("events"))
                .all()
                .get();
        sites.run(ExitCode.OK, "--cluster east start events --topics events");
        awaitEnd("east", "events", 505);
        awaitReasons("events");
    }

    @Test
    void aPlanKnowsAChangeThatImmediatelyPrecedesIt() {
        mirror("recent", Map.of(), Duration.ZERO);
        assertThat(blockingAPromotion("recent")).isEmpty();

        east.set("recent", Map.of(POLICY, "compact"));
        await("east compacts", () -> east.own("recent").containsKey(POLICY));
        assertThat(blockingAPromotion("recent")).contains("RECORDS_REMOVED");
        assertBlocked("promote recent", "RECORDS_REMOVED");
    }

    private static List<String> blockingAPromotion(String mirror) {
        return json("--cluster east plan promote " + mirror)
                .path("findings")
                .valueStream()
                .filter(finding -> finding.path("effect").asText().equals("BLOCKS"))
                .map(finding -> finding.path("name").asText())
                .toList();
    }

    @Test
    void aRevertedCompactionThatRemovedNothingEndsWithAVerification() {
        mirror("intact", Map.of(POLICY, "delete"), Duration.ZERO);
        east.set("intact", Map.of(POLICY, "compact"));
        awaitReasons("intact", "RECORDS_REMOVED");
        assertThat(east.own("intact")).containsEntry(POLICY, "delete");

        sites.run(ExitCode.OK, "--cluster east verify intact");
        awaitReasons("intact");
    }

    @Test
    void historyThatAShortRetentionDeletedIsReportedAfterTheRepair() {
        mirror("short", Map.of("retention.bytes", "1000000000"), Duration.ofDays(1));
        east.set("short", Map.of(RETENTION, "3600000"));
        awaitReasons("short", "RETAINS_LESS", "HISTORY_DELETED");

        east.remove("short", RETENTION);
        awaitReasons("short", "RECORDS_REMOVED", "HISTORY_DELETED");
        assertBlocked("promote short", "HISTORY_DELETED");
    }

    @Test
    void historyThatWasDeletedBecauseAPolicyRejectsTheRetentionIsReported() {
        Records.create(sites.cluster("west"), "limited", 1, 1);
        sites.run(ExitCode.OK, "--cluster east create limited --source west --topics limited");
        sites.run(ExitCode.OK, "--cluster east start limited");
        west.set("limited", Map.of(RETENTION, "-1"));
        await("west retains everything", () -> west.own("limited").containsKey(RETENTION));
        write("west", "limited", 500, 5, Duration.ofDays(30));
        await("east deletes", () -> logStart("east", "limited") == 500);

        sites.run(ExitCode.OK, "--cluster east sync limited");
        assertThat(reasons("east", "limited"))
                .containsExactlyInAnyOrder("INVALID_VALUE", "RETAINS_LESS", "HISTORY_DELETED");
        assertBlocked("promote limited", "RETAINS_LESS");
    }

    @Test
    void aUserThatOnlyTheSourceHasIsReportedUntilItIsCreated() throws Exception {
        mirror("users", Map.of(), Duration.ZERO);
        List<UserScramCredentialAlteration> user = List.of(new UserScramCredentialUpsertion(
                "ada", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), "secret"));
        sites.site("west")
                .offsets()
                .admin()
                .alterUserScramCredentials(user)
                .all()
                .get();
        awaitReasons("users", "USERS_MISSING");
        sites.site("east")
                .offsets()
                .admin()
                .alterUserScramCredentials(user)
                .all()
                .get();
        awaitReasons("users");
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void aFailoverNamesACompactionThatWasSetAndUndoneWhileTheSourceWasDown() {
        mirror("outage", Map.of(), Duration.ofDays(1));
        sites.cluster("west").close();
        east.set("outage", Map.of(POLICY, "compact"));
        await("noticed", () -> reasons("east", "outage").contains("RETAINS_LESS"));
        east.remove("outage", POLICY);
        await("repaired", () -> !reasons("east", "outage").contains("RETAINS_LESS"));

        assertThat(sites.run(ExitCode.OK, "--cluster east failover outage --yes"))
                .contains("RECORDS_REMOVED");
    }
}
