// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.permissions;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.cli.server.access.KafkaPermissions;
import io.kmirrord.cli.server.access.Permissions;
import io.kmirrord.it.fixture.AdminAnswers;
import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.permissions.ServedApi.Reply;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.security.TokenAuthority;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The admin API between two clusters with TLS and an authorizer. The server has only an operator's permissions, and no caller has those. */
@Tag("api")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class AdminApiIT {
    /** With the characters that JAAS and Kafka's config providers would interpret. */
    private static final String PASSWORD = "s3cret \"\\; ${x:y}:ü";

    private static final String ADMIN = basic("admin");
    private static final String READER = basic("reader");
    private static final String RED = basic("red");
    private static final String BLUE = basic("blue");

    /** The statuses for an anonymous, a foreign, a reading, an owning and an administrative caller. 409 is the operation's own rejection. */
    private static final String TABLE = """
        401 200 200 200 200 GET mirrors
        401 404 200 200 200 GET mirrors/team-red
        401 404 200 200 200 GET mirrors/team-red/lag
        401 404 200 200 200 GET mirrors/team-red/history
        401 404 200 200 200 GET mirrors/team-red/plans/failover
        401 404 200 200 200 GET mirrors/team-red/plans/promote
        401 403 403 403 200 GET mirrors/team-red/plans/switchover
        401 403 403 403 409 GET mirrors/team-red/plans/failback
        401 403 403 403 200 PUT mirrors/team-new {'source':'west',DRY}
        401 404 403 200 200 PATCH mirrors/team-red {'set':{'on.gap':'fail'},DRY}
        401 404 403 403 200 PATCH mirrors/team-red {'set':{'groups.include':'x'},DRY}
        401 404 403 409 409 DELETE mirrors/team-red {'yes':true,DRY}
        401 404 403 409 409 POST mirrors/team-red/start {'topics':['orders-red'],DRY}
        401 404 403 200 200 POST mirrors/team-red/stop {'yes':true,DRY}
        401 404 403 200 200 POST mirrors/team-red/pause {DRY}
        401 404 403 200 200 POST mirrors/team-red/resume {DRY}
        401 404 403 200 200 POST mirrors/team-red/recover {DRY}
        401 404 403 202 202 POST mirrors/team-red/sync
        401 404 403 202 202 POST mirrors/team-red/check
        401 404 403 202 202 POST mirrors/team-red/verify
        401 404 200 200 200 GET mirrors/team-red/verify
        401 404 403 409 409 POST mirrors/team-red/end-drill {'yes':true,DRY}
        401 404 403 200 200 POST mirrors/team-red/failover {'yes':true,DRY}
        401 404 403 200 200 POST mirrors/team-red/promote {'yes':true,DRY}
        401 403 403 403 200 POST mirrors/team-red/switchover {'yes':true,DRY}
        401 403 403 403 409 POST mirrors/team-red/failback {'yes':true,DRY}
        """;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static SecuredDestination west;
    private static SecuredDestination east;
    private static TokenAuthority tokens;
    private static ServedApi api;

    @BeforeAll
    static void start() throws IOException {
        tokens = TokenAuthority.create(CLUSTERS.dir().resolve("keys.json"));
        Map<String, String> quiet = Map.of("discovery.interval.ms", "5000");
        List<SecuredDestination> both = CLUSTERS.both(
                () -> SecuredDestination.start(CLUSTERS, "west", quiet),
                () -> SecuredDestination.start(CLUSTERS, "east", quiet, AdminApiIT::withTokens),
                (one, two) -> List.of(one, two));
        west = both.get(0);
        east = both.get(1);
        both.forEach(AdminApiIT::addUsers);
        east.acls().put(allow("local", AclOperation.ALTER, ResourceType.CLUSTER, "kafka-cluster"));
        grant("reader", AclOperation.DESCRIBE, "__mirror_acl.team-red", "orders-red");
        grant("red", AclOperation.ALTER, "__mirror_acl.team-red", "orders-red");
        grant("blue", AclOperation.ALTER, "__mirror_acl.team-blue", "orders-blue");
        grant("partial", AclOperation.ALTER, "__mirror_acl.team-red");
        // These wait until the brokers know a later user, and so everything above.
        west.serveAsSourceOf(east);
        east.serveAsSourceOf(west);
        Path file = Files.writeString(
                CLUSTERS.dir().resolve("clusters.properties"),
                west.definition(SecuredDestination.OPERATOR) + east.definition(SecuredDestination.OPERATOR));
        api = CLUSTERS.manage(new ServedApi(CLUSTERS.dir(), file));
        for (String team : List.of("red", "blue", "green")) {
            Records.create(west.cluster(), "orders-" + team, 1, 1);
            Records.write(west.cluster(), "orders-" + team, 1, 10);
            api.succeed(ADMIN, "PUT mirrors/team-" + team + " {'source':'west','topics':['orders-" + team + "']}");
            api.succeed(ADMIN, "POST mirrors/team-" + team + "/start {'timeout':'3m'}");
        }
    }

    private static KafkaClusterBuilder withTokens(KafkaClusterBuilder builder) {
        String listener = "listener.name.sasl_ssl.oauthbearer.sasl.";
        String classes = "org.apache.kafka.common.security.oauthbearer.OAuthBearer";
        return builder.property("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-512,OAUTHBEARER")
                .property(
                        listener + "jaas.config",
                        classes + "LoginModule required unsecuredLoginStringClaim_sub=\"broker\";")
                .property(listener + "server.callback.handler.class", classes + "ValidatorCallbackHandler")
                .property("sasl.oauthbearer.jwks.endpoint.url", tokens.keySetUrl())
                .property("sasl.oauthbearer.expected.audience", TokenAuthority.AUDIENCE)
                .property("sasl.oauthbearer.expected.issuer", TokenAuthority.ISSUER)
                .jvmOption("-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=" + tokens.keySetUrl());
    }

    private static void addUsers(SecuredDestination site) {
        try (Admin admin = site.cluster().admin()) {
            AdminAnswers.answer(admin.alterUserScramCredentials(Stream.of(
                                    "admin", "local", "reader", "red", "blue", "partial")
                            .<UserScramCredentialAlteration>map(user -> new UserScramCredentialUpsertion(
                                    user, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4_096), PASSWORD))
                            .toList())
                    .all());
        }
        site.acls().put(allow("admin", AclOperation.ALTER, ResourceType.CLUSTER, "kafka-cluster"));
    }

    private static void grant(String user, AclOperation operation, String... topics) {
        Stream.of(topics).forEach(topic -> east.acls().put(allow(user, operation, ResourceType.TOPIC, topic)));
    }

    private static AclBinding allow(String user, AclOperation operation, ResourceType type, String name) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW));
    }

    private static String basic(String user) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + PASSWORD).getBytes(StandardCharsets.UTF_8));
    }

    private static String desired(String mirror) {
        return api.send(ADMIN, "GET mirrors/" + mirror)
                .body()
                .at("/mirrors/0/topics/0/desired")
                .asText();
    }

    @Test
    @Order(1)
    void everyRouteForFiveCallers() {
        Reply owned = api.send(RED, "POST mirrors/team-red/sync");
        List<String> callers = List.of("", BLUE, READER, RED, ADMIN);
        Set<String> covered = new HashSet<>();
        SoftAssertions all = new SoftAssertions();
        for (String row :
                (TABLE + "401 404 404 200 200 " + ServedApi.poll(owned)).lines().toList()) {
            String[] cells = row.split(" ", 6);
            covered.add(api.schemas().route(cells[5]).path("operationId").asText());
            for (int column = 0; column < callers.size(); column++) {
                int expected = Integer.parseInt(cells[column]);
                String caller = callers.get(column);
                // A caller who is to be rejected requests the real change.
                Reply reply =
                        api.send(caller, cells[5].replace("DRY", "'dryRun':" + (expected == 200 || expected == 409)));
                all.assertThat(reply.status())
                        .as("column %d of %s: %s", column, row, reply)
                        .isEqualTo(expected);
                if (!caller.equals(ADMIN)) {
                    all.assertThat(reply.text())
                            .as(row)
                            .doesNotContain("green", caller.equals(BLUE) ? "orders-red" : "blue");
                }
            }
        }
        all.assertThat(covered)
                .containsExactlyInAnyOrderElementsOf(api.schemas().routes());
        all.assertThat(api.send(ADMIN, "GET mirrors/team-red/history").body().findValuesAsText("verb"))
                .containsOnly("create", "start", "sync");
        all.assertAll();
    }

    @Test
    @Order(2)
    void aChangeNeedsTheTopicsAndAReversalBothClusters() {
        assertThat(api.send(basic("partial"), "POST mirrors/team-red/pause").status())
                .isEqualTo(403);
        assertThat(api.send(basic("partial"), "GET mirrors/team-red").text())
                .contains("health")
                .doesNotContain("orders");
        assertThat(api.send(basic("local"), "POST mirrors/team-red/switchover {'yes':true}")
                        .text())
                .contains("KM3011", "both clusters");
    }

    @Test
    @Order(3)
    void kafkaJudgesTokensAndPasswordsAndNoneIsLogged() {
        String token = tokens.token("red", Duration.ofHours(1));
        assertThat(api.send("Bearer " + token, "GET mirrors").body().findValuesAsText("mirror"))
                .containsExactly("team-red");
        assertThat(api.send("Bearer " + tokens.token("admin", Duration.ofHours(-1)), "GET mirrors")
                        .status())
                .isEqualTo(401);
        assertThat(api.send(basic(SecuredDestination.OPERATOR), "GET mirrors").status())
                .isEqualTo(401);
        assertThat(api.log())
                .contains("User:red GET /v1/mirrors 200")
                .doesNotContain("s3cret", token, RED.substring("Basic ".length()));
    }

    @Test
    @Order(4)
    void aTeamFailsOverItsOwnMirrorAndNoOther() {
        String failover = "POST mirrors/team-%s/failover {'yes':true,'offsetGap':1000,'accept':['SOURCE_RUNNING']}";
        Reply hidden = api.send(RED, failover.formatted("blue"));
        assertThat(hidden.status()).isEqualTo(404);
        assertThat(hidden.text())
                .isEqualTo(api.send(RED, failover.formatted("none")).text().replace("team-none", "team-blue"));
        // Only the advice differs, because an administrator needs no grant.
        String missing = api.send(ADMIN, failover.formatted("none")).text().replace("team-none", "team-blue");
        assertThat(hidden.text().replaceFirst("\\. If it exists, .*`", "")).isEqualTo(missing);

        JsonNode result = api.succeed(RED, failover.formatted("red"));

        Records.write(east.cluster(), "orders-red", 1, 1);
        assertThat(Committed.read(east.cluster(), "orders-red")).hasSize(11);
        assertThat(desired("team-blue")).isEqualTo("MIRRORING");
        assertThat(east.as(SecuredDestination.VIEWER, "history", "team-red").out())
                .contains("failover team-red by User:red@127.0.0.1");
        api.succeed(ADMIN, "POST mirrors/team-red/failback {'yes':true,'active':'east','timeout':'3m'}");
        assertThat(result.at("/loss/certainty").asText()).as("%s", result).isNotEmpty();
    }

    @Test
    @Order(5)
    void aRequestThatIsRepeatedAfterAKillUndoesNothing() {
        String pause = "POST mirrors/team-blue/pause";
        String promote = "POST mirrors/team-blue/promote {'yes':true,'quietPeriod':'30s','timeout':'5s'}";
        JsonNode paused = api.ended(BLUE, api.send(BLUE, pause, "pause"));
        api.succeed(BLUE, "POST mirrors/team-blue/resume");
        assertThat(api.send(BLUE, promote, "promote").text()).contains("RUNNING");

        api.killAndRestart();

        assertThat(api.send(BLUE, pause, "pause").text()).contains("SUCCEEDED").isEqualTo(paused.toString());
        assertThat(api.ended(BLUE, api.send(BLUE, promote, "promote")).toString())
                .contains("UNKNOWN", "KM5010");
        assertThat(desired("team-blue")).isEqualTo("MIRRORING");
        api.succeed(BLUE, "POST mirrors/team-blue/promote {'yes':true,'quietPeriod':'1s'}");
        Records.write(east.cluster(), "orders-blue", 1, 1);
        assertThat(api.ended(BLUE, api.send(BLUE, "POST mirrors/team-blue/start"))
                        .toString())
                .contains("\"reason\":\"LOCAL_RECORDS\"");
        api.succeed(BLUE, "DELETE mirrors/team-blue {'yes':true}");
    }

    @Test
    @Order(6)
    void anAdministratorOfBothClustersSwitchesOver() {
        JsonNode result = api.succeed(ADMIN, "POST mirrors/team-green/switchover {'yes':true,'timeout':'3m'}");

        assertThat(result.at("/loss/certainty").asText()).isEqualTo("EXACT");
        assertThat(result.at("/loss/offsets").asLong(-1)).isZero();
        assertThat(west.as(SecuredDestination.VIEWER, "history").out())
                .contains("switchover team-green by User:admin@");
    }

    @Test
    @Order(7)
    @Timeout(300)
    void onlyAClusterWithoutAnAuthorizerCanBeEvaluated() {
        assertThat(east.as(SecuredDestination.OPERATOR, "serve", "--evaluation", "--listen", "127.0.0.1:0")
                        .err())
                .contains("KM1041", "has an authorizer");
        String open = CLUSTERS.start("open", KafkaCluster.builder()).bootstrapServers();
        assertThat(Console.run("--bootstrap-server", open, "serve", "--listen", "127.0.0.1:0")
                        .err())
                .contains("KM1041", "has no authorizer");
        try (Permissions anyone = KafkaPermissions.open(StateTopicConfig.of(open), Optional.empty(), false)) {
            assertThat(anyone.isAdministrator()).isTrue();
        }
    }
}
