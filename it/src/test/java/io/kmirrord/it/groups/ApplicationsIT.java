// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.groups;

import static io.kmirrord.it.fixture.AdminAnswers.answer;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.daemon.coordinator.sync.groups.AdminGroups;
import io.kmirrord.daemon.coordinator.sync.groups.GroupType;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.it.fixture.AclTable;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Places;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.ShareGroups;
import io.kmirrord.it.fixture.Sites;
import io.kmirrord.it.fixture.TopicSettings;
import io.kmirrord.model.permission.Role;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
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

/** Tests what applications find on the destination: their groups, their configs and their progress. */
@Tag("sync")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ApplicationsIT {
    private static final Duration SOON = Duration.ofSeconds(90);
    /** Group syncs run only on request. */
    private static final Map<String, String> SETTINGS = Map.of("groups.sync.interval.ms", "86400000");

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static MirrorFixture fixture;
    private static Places there;
    private static Places here;

    @BeforeAll
    static void start() {
        fixture = MirrorFixture.start(
                CLUSTERS,
                Sites.authorizedBroker()
                        .property("allow.everyone.if.no.acl.found", "true")
                        .property("log.message.timestamp.after.max.ms", Long.toString(Long.MAX_VALUE)),
                KafkaCluster.builder().brokers(1),
                List.of(),
                SETTINGS);
        there = CLUSTERS.manage(new Places(fixture.source()));
        here = CLUSTERS.manage(new Places(fixture.destination()));
    }

    private static TopicPartition mirrored(MirrorFixture mirror, String topic, Map<String, String> configs) {
        TopicPartition partition = new TopicPartition(topic, 0);
        Records.create(mirror.source(), new NewTopic(topic, 1, (short) 1).configs(configs));
        Records.write(mirror.source(), partition, 100, 10);
        mirror.startTopics(List.of(topic));
        mirror.awaitMirrored(List.of(topic));
        mirror.mirrors().awaitState(mirror.mirror(), topic, 1, StateName.MIRRORING, SOON);
        return partition;
    }

    private static Console run(String... arguments) {
        return Console.at(fixture.destination(), arguments);
    }

    /** Syncs until a condition holds. */
    private static void syncUntil(MirrorFixture mirror, BooleanSupplier condition) {
        assertThat(Poll.until(
                        SOON, () -> run("sync", mirror.mirror()).exitCode() == ExitCode.OK && condition.getAsBoolean()))
                .as(() -> mirror.notSynced() + mirror.daemonLogs())
                .isTrue();
    }

    private static void stop(String topic) {
        fixture.mirrors().request(fixture.mirror(), List.of(topic), Desired.STOPPED);
        fixture.mirrors().awaitState(fixture.mirror(), topic, 1, StateName.STOPPED, SOON);
    }

    /** Runs first, while the source has neither internal topic. */
    @Test
    @Order(0)
    void checkTestsWhatAConsistentFailoverReads() {
        MirrorFixture mirror = MirrorFixture.between(
                CLUSTERS, "consistent", fixture.source(), fixture.site(), Map.of(MirrorSettings.CONSISTENT, "true"));
        assertThat(run("check", "consistent").out())
                .contains("__transaction_state", "has no such topic")
                .doesNotContain("__consumer_offsets");
        answer(there.admin()
                .fenceProducers(List.of("creates-the-transaction-log"))
                .all());
        assertThat(Poll.until(SOON, () -> run("check", "consistent").exitCode() == ExitCode.OK))
                .isTrue();

        // Only a fetch finds the first, and the second hides its topic.
        AclBinding[] limits = {
            acl(ResourceType.TOPIC, "__transaction_state", PatternType.LITERAL, AclOperation.DESCRIBE),
            acl(ResourceType.TOPIC, "__consumer_offsets", PatternType.LITERAL, AclOperation.DESCRIBE_CONFIGS)
        };
        AclTable acls = CLUSTERS.manage(new AclTable(fixture.source()));
        acls.put(limits);
        try {
            Console denied = run("check", "consistent");
            assertThat(denied.exitCode()).as(denied.toString()).isEqualTo(ExitCode.PARTIAL);
            assertThat(denied.out()).contains("READ on __consumer_offsets, __transaction_state");
            mirror.define(Map.of());
            Console disabled = run("check", "consistent");
            assertThat(disabled.exitCode()).as(disabled.toString()).isEqualTo(ExitCode.OK);
        } finally {
            acls.take(limits);
        }
    }

    @Test
    @Order(1)
    void aPrincipalThatMayDescribeSomeGroupsSyncsThoseAndCanPromote() {
        MirrorFixture mirror = MirrorFixture.between(CLUSTERS, "limited", fixture.source(), fixture.site(), SETTINGS);
        TopicPartition partition = mirrored(mirror, "limited", Map.of());
        there.commit("app-1", partition, 10);
        there.commit("secret", partition, 10);
        AclBinding[] limits = {
            acl(ResourceType.TOPIC, "__consumer_offsets", PatternType.LITERAL, AclOperation.DESCRIBE_CONFIGS),
            acl(ResourceType.GROUP, "*", PatternType.LITERAL, AclOperation.DESCRIBE_CONFIGS),
            acl(ResourceType.GROUP, "app-", PatternType.PREFIXED, AclOperation.DESCRIBE)
        };
        AclTable acls = CLUSTERS.manage(new AclTable(fixture.source()));
        acls.put(limits);
        try {
            syncUntil(
                    mirror,
                    () -> mirror.notSynced().contains("groups.include") && here.offset("app-1", partition) == 10);
            for (Console command : List.of(run("check", "limited"), run("diff", "limited", "--only", "groups"))) {
                assertThat(command.exitCode()).as(command.toString()).isNotEqualTo(ExitCode.OK);
                assertThat(command.out() + command.err()).contains("groups.include");
            }
            mirror.define(Map.of("groups.include", "app-.*"));
            for (Console command : List.of(run("check", "limited"), run("promote", "limited"))) {
                assertThat(command.exitCode()).as(command.toString()).isEqualTo(ExitCode.OK);
            }
        } finally {
            acls.take(limits);
        }
    }

    /** An ACL that allows one operation also ends the access that everyone has to a resource without ACLs. */
    private static AclBinding acl(ResourceType type, String name, PatternType pattern, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(type, name, pattern),
                new AccessControlEntry("User:ANONYMOUS", "*", operation, AclPermissionType.ALLOW));
    }

    @Test
    @Order(2)
    void progressAfterADrillIsKept() {
        TopicPartition partition = mirrored(fixture, "drill", Map.of());
        stop("drill");
        here.commit("idle", partition, 101);
        here.commit("busy", partition, 101);
        Records.write(fixture.source(), partition, 200, 10);
        fixture.startTopics(List.of("drill"), true);
        fixture.awaitMirrored(List.of("drill"));
        try (KafkaConsumer<byte[], byte[]> member = here.consumer("busy")) {
            member.subscribe(List.of("drill"));
            assertThat(Poll.until(
                            SOON, () -> !member.poll(Duration.ofMillis(100)).isEmpty()))
                    .isTrue();
            syncUntil(
                    fixture,
                    () -> here.offset("idle", partition) == 100
                            && fixture.notSynced().contains("busy"));
            member.commitSync(Map.of(partition, new OffsetAndMetadata(300)));
        }
        syncUntil(fixture, () -> !fixture.notSynced().contains("busy"));
        stop("drill");
        assertThat(here.offset("busy", partition)).as("past the mark at 300").isEqualTo(301);
    }

    @Test
    @Order(3)
    void streamsTopicsAreMissedByNameAndPurgedImmediately() {
        String join = "join-KTABLE-FK-JOIN-SUBSCRIPTION-RESPONSE-0000000014-topic";
        Records.create(fixture.source(), "join-store-changelog", 1, 1);
        TopicPartition partition = mirrored(fixture, join, Map.of());
        there.commit("join", partition, 100);
        syncUntil(fixture, () -> fixture.notSynced().contains("join-store-changelog"));
        assertThat(fixture.notSynced()).contains("STREAMS_TOPICS_MISSING");
        answer(there.admin()
                .deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(100)))
                .all());
        AdminGroups logs = new AdminGroups(
                GroupType.CONSUMER,
                Role.DAEMON,
                () -> new Cluster(here.admin(), Duration.ofMinutes(1), Calls::failure));
        assertThat(Poll.until(
                        SOON, () -> logs.logStarts(Set.of(partition)).starts().equals(Map.of(partition, 100L))))
                .isTrue();
    }

    @Test
    @Order(4)
    void groupAndTimestampConfigsApplyAfterTheSourceHasFailed() {
        TopicPartition future = mirrored(fixture, "future", Map.of());
        mirrored(fixture, "stamped", Map.of("message.timestamp.type", "LogAppendTime"));
        ConfigResource group = new ConfigResource(ConfigResource.Type.GROUP, "share");
        ConfigEntry isolation = new ConfigEntry("share.isolation.level", "read_committed");
        CLUSTERS.manage(new ShareGroups(fixture.source())).set("share", future, 10);
        answer(there.admin()
                .incrementalAlterConfigs(Map.of(group, List.of(new AlterConfigOp(isolation, AlterConfigOp.OpType.SET))))
                .all());
        assertThat(Poll.until(
                        SOON,
                        () -> run("diff", fixture.mirror(), "--only", "groups")
                                .out()
                                .contains(isolation.name())))
                .isTrue();
        syncUntil(
                fixture,
                () -> answer(here.admin().describeConfigs(List.of(group)).all()).values().stream()
                        .allMatch(config -> isolation
                                .value()
                                .equals(config.get(isolation.name()).value())));

        fixture.source().brokers().forEach(KafkaNode::kill);
        stop("future");
        stop("stamped");
        long tomorrowMs = System.currentTimeMillis() + Duration.ofDays(1).toMillis();
        for (String topic : List.of("future", "stamped")) {
            Records.write(
                    fixture.destination(), List.of(new ProducerRecord<>(topic, 0, tomorrowMs, null, new byte[1])));
        }
        assertThat(CLUSTERS.manage(new TopicSettings(fixture.destination())).own("stamped"))
                .containsEntry("message.timestamp.type", "LogAppendTime");
    }
}
