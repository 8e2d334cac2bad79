// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.rpo;

import static io.kmirrord.it.rpo.LinkedSites.ACCEPTED;
import static io.kmirrord.it.rpo.LinkedSites.CLOSED;
import static io.kmirrord.it.rpo.LinkedSites.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.rpo.RpoEffects;
import io.kmirrord.it.fixture.AdminAnswers;
import io.kmirrord.it.fixture.Metrics;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The ways in which a limit closes a source, and how the source reopens. Each test has its own mirror, with a topic of the same name. */
@Tag("rpo")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class RpoOnCallIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static LinkedSites pair;

    @BeforeAll
    static void start() {
        pair = LinkedSites.link(
                CLUSTERS,
                TwoSites.start(
                        CLUSTERS,
                        KafkaCluster.builder()
                                .property(
                                        "authorizer.class.name",
                                        "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                                .property("allow.everyone.if.no.acl.found", "true"),
                        KafkaCluster.builder(),
                        Map.of("retry.backoff.max.ms", "10000")));
    }

    @AfterEach
    void heal() {
        pair.heal();
    }

    private static JsonNode limited(String name, String mirrorOptions, String limit) {
        Records.create(pair.west(), name, 1, 1);
        pair.mirror(name, name, mirrorOptions);
        return pair.on("east", "rpo set " + name + " --yes --max " + limit);
    }

    private static String stated(String cluster, String mirror, String key) {
        JsonNode report = pair.on(cluster, "failover " + mirror + " --yes");
        assertThat(report.path("details").has(key)).as("%s", report).isTrue();
        return report.path("details").path(key).asText();
    }

    private static void awaitNoRpoFinding(String cluster, String mirror) {
        await(
                "no RPO finding",
                () -> pair.on(cluster, "describe " + mirror).findValuesAsText("code").stream()
                        .noneMatch(code -> code.startsWith("RPO_")));
    }

    private static void awaitMetric(Site site, String code, String mirror, String reason) {
        String series = "kmirrord_findings{code=\"" + code + "\",mirror=\"" + mirror + "\",reason=\"" + reason + "\"}";
        await(series, () -> Metrics.sum(site.daemons().byNode().values(), series) > 0);
    }

    @Test
    @Order(1)
    void thePolicyReportsNewTopicsAndFollowsASwitchoverAndBack() {
        Records.create(pair.west(), "pay-1", 2, 1);
        pair.mirror("west", "pay-.*", "");
        pair.on("east", "rpo set west --topics pay-.* --max 60s --yes");
        Records.create(pair.west(), "pay-2", 1, 1);
        awaitMetric(pair.sites().site("east"), "RPO_NOT_IN_FORCE", "west", "NOT_SET");
        assertThat(pair.on("east", "rpo set west --yes")
                        .at("/details/RPO limit 60 s")
                        .asText())
                .isEqualTo("pay-1,pay-2");
        pair.on("east", "rpo release west --topics pay-2 --yes");
        awaitNoRpoFinding("east", "west");
        pair.on("east", "rpo set west --topics pay-[23] --max 0 --yes");
        Records.create(pair.west(), "pay-3", 1, 1);
        pair.awaitFinding("east", "describe west", "RPO_NOT_IN_FORCE");
        JsonNode definition = pair.on("east", "export west");

        assertThat(pair.on("east", "switchover west --yes").path("notes").toString())
                .contains("limit of 0 is not set for pay-3,");
        pair.on("west", "rpo set east --topics pay-3 --yes --timeout 2m");
        assertThat(pair.on("west", "export east").findValuesAsText("max")).containsExactly("60s", "0s");
        awaitNoRpoFinding("west", "east");
        pair.on("west", "switchover east --yes");
        awaitNoRpoFinding("east", "west");

        assertThat(pair.on("east", "export west")).isEqualTo(definition);
        assertThat(stated("east", "west", "RPO limit 0 s")).isEqualTo("pay-2,pay-3");
        pair.awaitWrite("west", "pay-2", CLOSED);
    }

    @Test
    @Order(2)
    void aFailbackEnforcesTheLimitOnlyOnceItHasCaughtUp() {
        limited("slow", " --set fetch.bytes.per.second=10000", "5s");
        pair.on("east", "failover slow --yes");
        for (int i = 0; i < 10; i++) {
            Records.write(pair.sites().cluster("east"), new TopicPartition("slow", 0), 1, 500_000);
        }
        String reverse = pair.on("east", "failback slow --yes --active east")
                .path("mirror")
                .asText();
        try (WriteLedger ledger = new WriteLedger(pair.sites().cluster("east"), "slow", 1)) {
            ledger.offer(6);
            assertThat(pair.write("east", "slow")).isEqualTo(ACCEPTED);
            assertThat(pair.on("west", "describe " + reverse).findValuesAsText("reason"))
                    .contains("CATCHING_UP");
            pair.on("west", "config " + reverse + " --set fetch.bytes.per.second=0");
            awaitNoRpoFinding("west", reverse);
            assertThat(ledger.finish()).isEmpty();
        }
        assertThat(stated("west", reverse, "RPO limit 5 s")).isEqualTo("slow");
        pair.awaitWrite("east", "slow", CLOSED);
    }

    /** The mirror's first backoff is as long as the default one becomes after some minutes. */
    @Test
    @Order(3)
    void theSourceReopensWithinTenSecondsOfARestoredAcl() {
        assertThat(limited("denied", " --set retry.initial.backoff.ms=120000", "5s")
                        .path("notes")
                        .toString())
                .contains("stopping one destination broker closes the source");
        Admin admin = pair.sites().site("west").offsets().admin();
        AclBinding onlyWrite = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "denied", PatternType.LITERAL),
                new AccessControlEntry("User:*", "*", AclOperation.WRITE, AclPermissionType.ALLOW));
        AdminAnswers.answer(admin.createAcls(List.of(onlyWrite)).all());
        pair.awaitFinding("east", "describe denied", "PARTITION_FAILED");
        pair.awaitWrite("west", "denied", CLOSED);

        AdminAnswers.answer(admin.deleteAcls(List.of(onlyWrite.toFilter())).all());
        long repairedNs = System.nanoTime();
        pair.awaitWrite("west", "denied", ACCEPTED);
        assertThat(Duration.ofNanos(System.nanoTime() - repairedNs)).isLessThan(Duration.ofSeconds(10));
    }

    @Test
    @Order(4)
    void anAutomaticReleaseAlertsEndsWithTheOutageAndVoidsTheBound() {
        limited("available", "", "0 --release-after 10s");
        limited("early", "", "5s --release-after 1h");
        pair.cut();
        pair.awaitWrite("west", "available", CLOSED);
        pair.awaitWrite("west", "available", ACCEPTED);
        awaitMetric(pair.sites().site("west"), "RPO_RELEASED", "available", "ON_SOURCE");
        pair.awaitFinding("west", "list", "RPO_RELEASED");
        pair.awaitFinding("east", "describe available", "RPO_RELEASED");
        assertThat(stated("east", "early", "RPO limit 5 s, until the failover")).isEqualTo("early");

        pair.heal();
        awaitNoRpoFinding("east", "available");
        pair.cut();
        pair.awaitWrite("west", "available", CLOSED);
        pair.awaitWrite("west", "available", ACCEPTED);
        assertThat(pair.sites().run(0, "--cluster east failover available --yes"))
                .contains(RpoEffects.UNPROVEN + ": available", "the source does not stay closed");
    }

    @Test
    @Order(5)
    void withoutTheLinkALimitIsRaisedAndOutlastsARestartOfTheSource() {
        limited("raised", "", "5s");
        limited("daily", "", "24h");
        limited("late", "", "5s");
        pair.cut();
        pair.awaitWrite("west", "raised", CLOSED);
        assertThat(pair.on("east", "rpo set raised --max 1h --yes")
                        .at("/details/RPO limit 3600 s")
                        .asText())
                .isEqualTo("raised");
        assertThat(pair.write("west", "raised")).isEqualTo(ACCEPTED);

        pair.west().node(1).restart();
        pair.awaitWrite("west", "daily", ACCEPTED);

        assertThat(pair.sites()
                        .run(
                                CliError.RPO_FAILED.exitCode(),
                                "--cluster east rpo set late --max 1h --yes --timeout 10s"))
                .as("a low limit records no time")
                .contains("still rejects writes to late");
        assertThat(stated("east", "daily", "RPO limit 86400 s")).isEqualTo("daily");
        pair.heal();
        // The raise has kept the principals, so the new leader gets confirmations.
        await("a confirmation", () -> {
            double used = Metrics.sum(
                    pair.sites().site("west").daemons().byNode().values(),
                    "kmirrord_rpo_used_ratio{mirror=\"raised\"}");
            return used > 0 && used < 0.001;
        });
        assertThat(stated("east", "raised", "RPO limit 3600 s")).isEqualTo("raised");
    }

    @Test
    @Order(6)
    void aRebuiltDestinationReportsTheOldLimitWithTheCommandThatEndsIt() throws Exception {
        limited("orphan", "", "5s");
        limited("stuck", "", "5s");
        pair.sites().site("east").daemons().beside(1).kill();
        pair.sites().cluster("east").node(1).kill();
        Site rebuilt = CLUSTERS.manage(Site.start(CLUSTERS, "rebuilt", KafkaCluster.builder()));
        rebuilt.daemons()
                .profiles()
                .write("west", Map.of("bootstrap.servers", pair.west().bootstrapServers()));
        Files.writeString(
                CLUSTERS.dir().resolve("clusters.properties"),
                "rebuilt.bootstrap.servers=" + rebuilt.cluster().bootstrapServers(),
                StandardOpenOption.APPEND);
        pair.on("rebuilt", "create orphan --source west --topics orphan");
        pair.on("rebuilt", "start orphan --timeout 3m");

        awaitMetric(rebuilt, "RPO_ORPHANED", "orphan", "UNCONFIRMED");
        pair.awaitFinding("rebuilt", "list", "RPO_ORPHANED");
        assertThat(pair.sites().run(0, "--cluster rebuilt describe orphan")).contains("rpo release orphan --force");
        assertThat(pair.sites().run(CliError.RPO_FAILED.exitCode(), "--cluster rebuilt rpo release orphan --yes"))
                .contains("mirrorctl --cluster west rpo release orphan --force");
        assertThat(pair.on("west", "rpo release orphan --force --yes")
                        .path("notes")
                        .toString())
                .contains("the destination was not told");
        assertThat(pair.write("west", "orphan")).isEqualTo(ACCEPTED);
        awaitNoRpoFinding("rebuilt", "orphan");

        pair.sites().site("west").daemons().beside(1).kill();
        AdminAnswers.answer(pair.sites()
                .site("west")
                .offsets()
                .admin()
                .deleteTopics(List.of("__mirror_state"))
                .all());
        assertThat(pair.releaseOnHost("orphan", "--yes").exitCode()).isEqualTo(3);
        assertThat(pair.releaseOnHost("stuck").exitCode()).isEqualTo(7);
        assertThat(pair.write("west", "stuck")).isEqualTo(CLOSED);
        assertThat(pair.releaseOnHost("stuck", "--yes").exitCode()).isZero();
        assertThat(pair.write("west", "stuck")).isEqualTo(ACCEPTED);
    }
}
