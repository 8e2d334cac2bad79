// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.permissions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kmirrord.it.fixture.AdminAnswers;
import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.permissions.ServedApi.Reply;
import io.kmirrord.model.assessment.Risk;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.RecoveryCause;
import io.kmirrord.model.view.SourceProbe;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statetopic.StateTopic;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.StateWriter;
import io.kmirrord.statetopic.client.StateClients;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.security.SiteAcls;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Two teams use two API servers from one address. The servers have the packaged heap, and the daemon a quarter of its own. */
@Tag("api")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ApiServersIT {
    private static final String PASSWORD = "secret";
    private static final String SHOP = basic("shop", PASSWORD);
    private static final String BANK = basic("bank", PASSWORD);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static KafkaCluster west;
    private static SecuredDestination east;
    private static ServedApi one;
    private static ServedApi two;

    @BeforeAll
    static void start() throws IOException {
        west = CLUSTERS.start("west", KafkaCluster.builder());
        east = SecuredDestination.start(CLUSTERS, "east", Map.of("discovery.interval.ms", "5000"));
        east.profiles().write("west", Map.of("bootstrap.servers", west.bootstrapServers()));
        for (String team : List.of("shop", "bank")) {
            try (Admin admin = east.cluster().admin()) {
                AdminAnswers.answer(admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                                team, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4_096), PASSWORD)))
                        .all());
            }
            east.acls()
                    .put(
                            alter(team, "orders-" + team),
                            alter(team, team.equals("bank") ? "_" : "__mirror_acl." + team));
            Records.create(west, "orders-" + team, 1, 1);
            Records.write(west, "orders-" + team, 1, 10);
            operator("create", team, "--source", "west", "--topics", "orders-" + team);
            operator("start", team, "--timeout", "3m");
        }
        // The servers must then find a broad ACL by testing their callers.
        east.acls()
                .take(SiteAcls.bindings(SecuredDestination.OPERATOR, List.of(Permission.DESCRIBE_CLUSTER.onCluster()))
                        .get(0));
        Path file = Files.writeString(
                CLUSTERS.dir().resolve("clusters.properties"), east.definition(SecuredDestination.OPERATOR));
        one = CLUSTERS.manage(
                new ServedApi(Files.createDirectories(CLUSTERS.dir().resolve("one")), file));
        two = CLUSTERS.manage(
                new ServedApi(Files.createDirectories(CLUSTERS.dir().resolve("two")), file));
    }

    static AclBinding alter(String user, String prefix) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, prefix, PatternType.PREFIXED),
                new AccessControlEntry("User:" + user, "*", AclOperation.ALTER, AclPermissionType.ALLOW));
    }

    static String basic(String user, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    private static String operator(String... arguments) {
        Console run = east.as(SecuredDestination.OPERATOR, arguments);
        assertThat(run.exitCode()).as("%s", run).isZero();
        return run.out();
    }

    @Test
    @Order(1)
    void aKeyThatReachesBothServersRunsOnce() {
        for (String key : List.of("a", "b", "c")) {
            CompletableFuture<Reply> first =
                    CompletableFuture.supplyAsync(() -> one.send(SHOP, "POST mirrors/shop/sync", key));
            Reply second = two.send(SHOP, "POST mirrors/shop/sync", key);
            assertThat(two.ended(SHOP, first.join()).toString())
                    .contains("SUCCEEDED")
                    .isEqualTo(one.ended(SHOP, second).toString());
        }
        assertThat(operator("history", "shop").lines())
                .filteredOn(line -> line.contains("sync shop by"))
                .hasSize(3);
    }

    @Test
    @Order(2)
    void aTeamChecksDrillsAndVerifies() {
        assertThat(one.succeed(SHOP, "POST mirrors/shop/check").toString())
                .contains("ok: 1 topic", Risk.NO_DRILL.text())
                .doesNotContain("bank");
        one.succeed(SHOP, "POST mirrors/shop/failover {'yes':true,'drill':true}");
        Records.write(east.cluster(), "orders-shop", 1, 3);

        assertThat(two.send(SHOP, "POST mirrors/shop/end-drill {'dryRun':true}").text())
                .contains("would cut orders-shop-0", "3 records")
                .doesNotContain("withheld");
        assertThat(two.succeed(SHOP, "POST mirrors/shop/end-drill {'yes':true,'timeout':'3m'}")
                        .toString())
                .contains("\"records cut\":\"3 ")
                .doesNotContain("withheld");

        assertThat(Committed.read(east.cluster(), "orders-shop")).hasSize(10);
        assertThat(one.succeed(SHOP, "POST mirrors/shop/verify").path("verdict").asText())
                .isEqualTo("EQUAL");
        assertThat(two.send(SHOP, "GET mirrors/shop/verify").text()).contains("EQUAL");
    }

    @Test
    @Order(3)
    void thousandsOfUnknownNamesAreAnErrorOfTheRequest() {
        for (int count : List.of(1_000, 12_000)) {
            String names =
                    IntStream.range(0, count).mapToObj("'t%d'"::formatted).collect(Collectors.joining(","));
            assertThat(one.send(BANK, "POST mirrors/bank/pause {'topics':[" + names + "]}")
                            .status())
                    .isEqualTo(count > 1_000 ? 400 : 403);
        }
        assertThat(one.log())
                .contains("cannot check for ACLs", "grants User:bank")
                .doesNotContain("grants User:shop");
    }

    @Test
    @Order(4)
    void aTeamLearnsWhyItsCheckAndItsConsistentFailoverFail() throws Exception {
        operator("create", "shop-typo", "--source", "west", "--topics", "orders-shop-typo");
        assertThat(two.ended(SHOP, one.send(SHOP, "POST mirrors/shop-typo/check"))
                        .at("/result/results")
                        .toString())
                .contains(SourceProbe.PATTERNS.cause(), "correct the name")
                .doesNotContain("withheld");
        operator("delete", "shop-typo", "--yes");

        String failover = "POST mirrors/shop/failover {'yes':true,'consistent':true,'accept':['SOURCE_RUNNING']}";
        // The transaction is older than the journal, so there is no recovery point while it is open.
        operator("config", "shop", "--set", "consistent.failover=false");
        try (Producer<String, String> open = Clients.transactional(west.bootstrapServers(), "open", 900_000)) {
            open.beginTransaction();
            Clients.send(open, "orders-shop", 0, "aborted");
            operator("config", "shop", "--set", "consistent.failover=true");
            await().atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofSeconds(3))
                    .untilAsserted(() -> assertThat(
                                    two.ended(SHOP, one.send(SHOP, failover)).toString())
                            .contains("KM2040", "BLOCKED", "orders-shop", RecoveryCause.OPEN_TRANSACTION.text())
                            .doesNotContain("withheld"));
            open.abortTransaction();
        }
        operator("config", "shop", "--set", "consistent.failover=false");
    }

    /** Stores definitions of 260 kB, as 0.4.0 accepted them. */
    private static void storeLongDefinitions(int count) {
        StateTopicConfig config = StateTopicConfig.of(east.client(SecuredDestination.OPERATOR));
        try (StateTopic topic = StateClients.openBriefly(config, false).join();
                StateWriter writer = StateClients.plainWriter(config, topic)) {
            RecordValue.Mirror present =
                    topic.read(view -> view.mirror("bank").orElseThrow()).join();
            int revision = topic.read(view -> view.revision("bank")).join();
            RecordValue.Mirror longer = new RecordValue.Mirror(
                    Map.of("source.profile", "west", "retry.max.attempts", "0".repeat(260_000) + "9"),
                    present.includes(),
                    present.excludes(),
                    present.sourceClusterId(),
                    present.sinceGeneration(),
                    false,
                    System.currentTimeMillis());
            for (int next = revision + 1; next <= revision + count; next++) {
                writer.write(List.of(new StateRecord(new RecordKey.Mirror("bank", next, "old"), longer)))
                        .join();
            }
        }
    }

    @Test
    @Order(5)
    void bothTeamsFailOverDespiteAFullQuotaAndFailedAuthentications() {
        storeLongDefinitions(16);
        one.succeed(BANK, "PATCH mirrors/bank {'set':{'on.gap':'fail'}}");
        assertThat(two.send(BANK, "PATCH mirrors/bank {'set':{'on.gap':'continue'}}")
                        .status())
                .isEqualTo(429);
        storeLongDefinitions(80);
        assertThat(east.as(SecuredDestination.OPERATOR, "config", "bank", "--set", "on.gap=fail")
                        .err())
                .contains("KM2072", "replaced records");
        west.brokers().get(0).kill();
        assertThat(one.send(SHOP, "GET mirrors/shop/plans/failover").status()).isEqualTo(200);
        assertThat(IntStream.range(0, 6)
                        .map(attempt ->
                                one.send(basic("shop", "old"), "GET mirrors").status()))
                .isSubsetOf(401, 429);

        assertThat(two.ended(SHOP, one.send(SHOP, "POST mirrors/shop/failover {'yes':true}"))
                        .toString())
                .contains("SUCCEEDED");
        two.succeed(BANK, "POST mirrors/bank/failover {'yes':true}");

        for (String topic : List.of("orders-shop", "orders-bank")) {
            Records.write(east.cluster(), topic, 1, 1);
            assertThat(Committed.read(east.cluster(), topic)).hasSize(11);
        }
    }
}
